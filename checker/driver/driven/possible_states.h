// All states in which a driven system may be after its events so far, also while calls are open.
//
//   PossibleStates possible(side, header);
//   possible.Follow(events);                     // again whenever the run has grown
//   ... choose inputs in possible.States() ...
//   possible.Conclude(events, result);           // of a run that the search accepts
//
// The searches decide whether steps have an order. This class decides only the events of driven_run.h, and
// tests/drive/laws_test.py holds its verdicts to those of the search over orders.
// Cost: exponential in the calls that are open at once, up to --max-frontier states.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "checker/driver/driven/fair_steps.h"
#include "checker/driver/spec_side.h"
#include "checker/refine/event_stepper.h"

namespace kelpie::driver {

class PossibleStates {
 public:
  // The side outlives the object. Requires: it has a checker.
  PossibleStates(SpecSide& side, const trace::Header& header);

  void BeginRun() { settled_ = now_ = {}; }
  // Requires: since the last call, no event has changed that precedes all calls which were open then.
  void Follow(std::span<const trace::Event> events);

  // Distinct states. Empty: none explains the events, or they cannot be listed.
  [[nodiscard]] std::vector<eval::State> States() const;
  // No state is left, and none was missed.
  [[nodiscard]] bool is_refuted() const { return now_.is_complete && now_.candidates.empty(); }
  // Whether in every state some open call is enabled, or has taken effect.
  [[nodiscard]] bool IsReturnDue();
  // Makes `result` a violation if an event of driven_run.h is one. Requires: Follow has had the events.
  void Conclude(std::span<const trace::Event> events, refine::CheckResult& result);

 private:
  struct Candidate {
    eval::State state;
    std::set<std::string> applied;  // the operations of Progress::calls that have taken effect

    // For refine::CutSearch.
    [[nodiscard]] std::uint64_t Hash() const { return eval::HashState(state); }
    [[nodiscard]] bool IsSame(const Candidate& other) const;
    [[nodiscard]] bool IsPreferredTo(const Candidate& /*same*/) const { return false; }
  };
  struct Call {
    trace::Claim request;
    std::optional<observe::Observation> effect;  // with the outputs of its return; absent: it is no step
    bool is_open = true;                         // false: its outcome is unknown, so it may take effect at any time
    // Of a refused call. Its effect is that of an observation, in a state that does not enable this step.
    std::optional<observe::ObservedStep> refused = {};
  };
  struct Progress {
    std::size_t event_count = 0;
    std::vector<Candidate> candidates;
    std::map<std::string, Call> calls;  // by operation
    bool is_complete = true;
    // The last refusal, idle or overdue event that excluded a state, from 1, and why it did.
    std::size_t excluding_event = 0;
    refine::Explanation exclusion;
  };

  [[nodiscard]] observe::Observation Observe(const trace::Event& event, const observe::EventTerms& terms = {});
  [[nodiscard]] observe::Observation ObserveMapped(const EventMapper::Mapped& mapped);
  // The step of a call, with the outputs of its return if there is one.
  [[nodiscard]] observe::Observation ObserveOperation(trace::Event call, std::optional<trace::Event> returned);
  void Start(const observe::Observation& first);
  void Take(const trace::Event& event);
  // `events` begins with the call.
  void Open(std::span<const trace::Event> events);
  void Close(const trace::Event& returned);
  // Adds the states to which the calls may lead, and removes duplicates.
  void ApplyCalls();
  void ExcludeEnabling(const observe::ObservedStep& refused);
  void ExcludeBusy(const trace::Event& idle);
  void ExcludeDue();
  // False if that cannot be decided.
  [[nodiscard]] bool IsEnabled(const eval::State& state, const observe::ObservedStep& input);
  void NoteRefusal(const eval::State& state, const observe::ObservedStep& refused);
  // An open call that is enabled or has taken effect; null: there is none.
  [[nodiscard]] const Call* FindDueCall(const Candidate& candidate);
  void NoteExclusion(const std::string& action, const eval::State& state, std::string remark);
  [[nodiscard]] bool HasFairStep(const eval::State& state, const trace::Claim& claim);

  SpecSide& side_;
  refine::Stepper stepper_;
  refine::EventStepper steps_{stepper_};
  refine::EventStepper trials_{stepper_};  // for calls that have not returned
  refine::Stepper unchecked_stepper_;      // a fair step is enabled even if it would break an invariant
  refine::EventStepper fair_trials_{unchecked_stepper_};
  observe::Observer observer_;
  FairSteps fair_{stepper_.evaluator()};
  std::optional<std::vector<std::string>> own_actions_;
  bool has_undecided_step_ = false;
  refine::EventReference where_;
  Progress settled_;  // after the last event at which no call was open
  Progress now_;
};

}  // namespace kelpie::driver
