// Finds what a check leaves untested: fields that nothing reads, actions never taken, invariants that hold trivially.
//
//   VacuityTracker vacuity(stepper);
//   vacuity.NoteEnd(BestCandidate(frontier));     // at the end of each run
//   vacuity.Report(result);
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/refine/checkpoint.h"
#include "checker/refine/coverage/antecedents.h"
#include "checker/refine/stepper.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

// The error for a whole trace after which `VacuityTracker::has_observed` is false.
[[nodiscard]] observe::BadInput NothingObservedError(const std::string& spec);

// Raises a doubt if the search for premises has reached its cap, or has found one beyond what an InvariantSet holds.
void DoubtUnexaminedInvariants(const InvariantPremises& premises, CheckResult& result);

class VacuityTracker {
 public:
  // The stepper outlives the object. Without Budget::is_vacuity_wanted no invariant is reported as trivial.
  explicit VacuityTracker(Stepper& stepper);

  // Operations are read only by the search over orders.
  void NoteFields(const trace::Event& event, bool is_operation_read);
  void NoteStep(const observe::ObservedStep& step) {
    has_observed_ = has_observed_ || SaysAnything(step);
    if (!step.rule.is_known()) NoteCompared(step);  // a mapping knows itself which of its values come from the log
  }
  // Counts the premises that held along the behavior of the candidate (null: none).
  void NoteEnd(const Candidate* end);
  void NoteTested(const InvariantSet& tested) { untested_ &= ~tested; }
  [[nodiscard]] const InvariantSet& untested() const { return untested_; }
  // An invariant that was broken is not trivial.
  void NoteBroken(const std::string& name);
  // Whether some step showed a variable, an action or an argument.
  [[nodiscard]] bool has_observed() const { return has_observed_; }

  // Sets `vacuity` and `basis`. Requires: `coverage` and `event_count` are set.
  void Report(CheckResult& report) const;
  void Save(Checkpoint& checkpoint) const;
  void Restore(const Checkpoint& checkpoint);

 private:
  // Fields that no check reads, in the order of their names.
  enum UnreadField : std::uint8_t { kGroup, kHybridNs, kOperation, kOutcome, kTrueNs, kWallNs, kUnreadCount };

  [[nodiscard]] bool SaysAnything(const observe::ObservedStep& step) const;
  void NoteCompared(const observe::ObservedStep& step);

  Stepper& stepper_;
  const program::Program& program_;
  std::vector<ExaminedInvariant> invariants_ = ExaminedInvariants(program_);
  std::array<bool, kUnreadCount> is_unread_present_ = {};
  InvariantSet untested_;
  bool has_seen_state_ = false;
  bool has_observed_ = false;
  observe::Basis basis_;
  // What `basis_` has already, in a form that is fast to test.
  struct NotedArguments {
    std::vector<std::uint8_t> parameters;  // by position
    std::vector<std::string> bound;
  };
  std::vector<std::uint8_t> is_slot_noted_ = std::vector<std::uint8_t>(program_.spec->variables.size());
  std::vector<NotedArguments> noted_arguments_ = std::vector<NotedArguments>(program_.spec->definitions.size());
};

}  // namespace kelpie::refine
