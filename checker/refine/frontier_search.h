// Follows one order of events, breadth first: a frontier holds all states that explain the events so far.
//
//   FrontierSearch search(stepper, claimed_spec);
//   for (...) search.Advance(observation, where);         // until search.verdict().is_final()
//   search.Finish();
//   CheckResult result = search.verdict().Build();
//
// Every verdict comes from here: another search strategy proposes an order, and this class follows it.
// Invariants: every state of the frontier explains all events so far; equal candidates are merged; an empty frontier is
// a violation only if no candidate was dropped for a limit or an error.
// Cost: O(frontier x branches of Next) an event; memory O(frontier), and its first hidden steps.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "checker/observe/name_table.h"
#include "checker/refine/checkpoint.h"
#include "checker/refine/coverage/coverage_tracker.h"
#include "checker/refine/coverage/sensitivity.h"
#include "checker/refine/coverage/vacuity.h"
#include "checker/refine/explain/history.h"
#include "checker/refine/hidden_steps.h"
#include "checker/refine/liveness_monitor.h"
#include "checker/refine/solver/symbolic_frontier.h"
#include "checker/refine/stepper.h"
#include "checker/refine/verdict_builder.h"

namespace kelpie::refine {

class FrontierSearch {
 public:
  // What adds up over several runs of a system.
  struct Totals {
    explicit Totals(Stepper& stepper)
        : coverage(stepper.shared_program(), stepper.constants(), stepper.evaluator()), vacuity(stepper) {}
    CoverageTracker coverage;
    VacuityTracker vacuity;
  };

  // The stepper outlives the object. The counts of its evaluator and solver become those of the result. `earlier`: from
  // TakeTotals of a search with the same stepper.
  FrontierSearch(Stepper& stepper, const std::string& claimed_spec, std::unique_ptr<Totals> earlier = nullptr);

  // Before the first event: the nodes without whose ends the trace is not closed.
  void ExpectNodes(const trace::Header& header) { liveness_.ExpectNodes(header); }
  // For every event of the trace, in canonical order, also those that the spec does not see.
  void NoteEvent(const trace::Event& event, const EventReference& where, bool is_operation_read) {
    vacuity_.NoteFields(event, is_operation_read);
    liveness_.NoteEvent(event, where);
  }
  // Finds the first frontier. Advance does this if nobody has.
  [[gnu::cold]] void Start(const observe::Observation& first, const EventReference& where);
  // Takes the hidden steps before an event, and its own. Leaves an earlier step in the place of the one that it keeps.
  // `kind`: what a witness calls the steps.
  // Requires: the verdict is not final.
  void Advance(observe::Observation& observation, const EventReference& where, WitnessKind kind = WitnessKind::kStep) {
    Take(observation, where, kind, nullptr);
  }
  // The same, unless the frontier would outgrow its limit: then it returns false, and the frontier stays as it was.
  [[nodiscard]] bool TryAdvance(observe::Observation& observation, const EventReference& where,
                                WitnessKind kind = WitnessKind::kStep);
  // As HiddenSteps has it.
  void set_closure_max(std::uint64_t count) { hidden_.set_closure_max(count); }
  // Advances to one state that another search has found after the event.
  void AdvanceTo(const eval::State& after, const observe::Observation& observation, const EventReference& where,
                 WitnessKind kind = WitnessKind::kStep, HiddenSteps::Use hidden = HiddenSteps::Use::kAny);
  // Takes the hidden steps that another search has found, through the states of `path`, and then the event: to `after`,
  // or without it to all its successors. Requires: a candidate has the first state of the path.
  void AdvanceAlong(std::span<const eval::State> path, const std::optional<eval::State>& after,
                    const observe::Observation& observation, const EventReference& where, WitnessKind kind);
  // Drops the candidates with another state, if some candidate has this one.
  void Narrow(const eval::State& state);
  // Adds states that another search has found. They serve only to explain the next event, which all of them reject.
  void AddCandidates(const std::vector<eval::State>& states);
  // Goes on from these candidates, also after a verdict. Their coverage is that of the first present one.
  [[gnu::cold]] void Resume(Frontier frontier);
  // Keeps the steps from here on, so that an explanation can name the event behind each value. `event_count`: of the
  // events so far. Requires: the budget asks for no witness and no kept steps.
  [[gnu::cold]] void KeepSteps(std::uint64_t event_count);
  // Undoes KeepSteps.
  [[gnu::cold]] void DropSteps();
  // Replaces a sample by all states, if the solver finds that they are few.
  void CompleteSample() {
    if (is_sample()) symbolic_.ListLastStates(frontier_);
  }
  // Gives an event that is no step its position in the witness.
  void NotePlace(const EventReference& where);
  // The event is explained.
  void NoteCut(const trace::EventId& id);
  // Keeps the candidates that do not enable an input which the system has refused.
  void RefuseInput(const observe::ObservedStep& input, const EventReference& where);
  // Ends the search, so that the next run goes on with its coverage and vacuity.
  [[nodiscard]] std::unique_ptr<Totals> TakeTotals();
  // Decides liveness, without the rest of Finish. Requires: the verdict is not final.
  void FinishConforming();
  // Decides liveness or looks for repairs, and completes the report.
  void Finish();
  // Finish leaves the repairs to AddRepairs.
  void DeferRepairs() { defers_repairs_ = true; }
  void AddRepairs(CheckResult& report);

  [[nodiscard]] Checkpoint Save() const;
  void Restore(Checkpoint checkpoint);

  // After a violation: the frontier before the rejected event.
  [[nodiscard]] const Frontier& frontier() const { return frontier_; }
  // The size of the frontier, or of the one that hidden steps made before the last event, if that was larger.
  [[nodiscard]] std::size_t width() const { return std::max(frontier_.size(), closure_size_); }
  [[nodiscard]] bool is_started() const { return is_started_; }
  // The frontier is only a sample of the states that explain the events.
  [[nodiscard]] bool is_sample() const { return symbolic_.is_active(); }
  [[nodiscard]] VerdictBuilder& verdict() { return verdict_; }
  [[nodiscard]] VacuityTracker& vacuity() { return vacuity_; }
  [[nodiscard]] History& history() { return history_; }

 private:
  using Position = std::pair<std::uint64_t, std::uint64_t>;  // incarnation, seq

  enum class Overflow : std::uint8_t { kIsLimit, kIsAllowed, kHasHappened };

  // `reported`: the last step as the trace has it, if the caller has added facts.
  void Take(observe::Observation& observation, const EventReference& where, WitnessKind kind,
            const observe::ObservedStep* reported, HiddenSteps::Use hidden = HiddenSteps::Use::kAny);
  // Hands the gap and the limit of a step to the verdict. True: the event cannot go on.
  [[nodiscard]] bool StopsAtLimit(StepResult& result, const EventReference& where);
  [[nodiscard]] bool is_stopped() const { return verdict_.is_final() || overflow_ == Overflow::kHasHappened; }
  void TakeHidden(const EventReference& where, const observe::Observation* next_event, StepResult& result);
  void Step(const observe::ObservedStep& step, const observe::ObservedStep& reported, StepContext context,
            StepResult& result);
  // The solver has listed only some successors of a step with a mapping's formulas. True: it has decided the step.
  [[gnu::cold]] bool SolveWithFormulas(const observe::ObservedStep& step, const StepContext& context,
                                       StepResult& result);
  // A line for which the mapping has branches.
  void StepBranches(const observe::ObservedStep& line, const observe::ObservedStep& reported,
                    const StepContext& context, StepResult& result);
  [[gnu::cold]] void RejectBranches(const observe::ObservedStep& line, const StepContext& context);
  void MoveOn();
  [[gnu::cold]] void StartWays(std::uint64_t event_count);
  // Sets WayStep::open_slots, if the frontier has all possible states.
  [[gnu::cold]] void NoteOpenSlots();
  void Conclude(SymbolicFrontier::Outcome outcome, const observe::ObservedStep& step, const StepContext& context,
                StepResult& result);
  // The step has no successor.
  [[gnu::cold]] void RejectIfComplete(const StepResult& result, const EventReference& where,
                                      eval::FunctionRef<void()> reject);
  [[gnu::cold]] void Reject(const observe::ObservedStep& step, const StepContext& context, const StepResult& result);
  [[gnu::cold]] void Violate(const observe::ObservedStep& step, const StepContext& context, const StepResult& result);
  // `from`: the candidates that the explanation is about.
  [[gnu::cold]] void Explain(const Frontier& from, const observe::ObservedStep& step, const StepContext& context,
                             std::optional<Check> furthest_failed);

  Stepper& stepper_;
  HiddenSteps hidden_;
  VerdictBuilder verdict_;
  std::unique_ptr<Totals> totals_;
  CoverageTracker& coverage_ = totals_->coverage;
  VacuityTracker& vacuity_ = totals_->vacuity;
  History history_;
  LivenessMonitor liveness_;
  SymbolicFrontier symbolic_;
  std::optional<SensitivityProbe> probe_;
  Frontier frontier_;
  Frontier next_;  // empty between steps; kept for its memory
  std::size_t closure_size_ = 0;
  bool is_started_ = false;
  bool defers_repairs_ = false;
  bool keeps_ways_ = stepper_.budget().kept_steps_min > 0;
  bool is_narrowed_ = false;  // another search has chosen among the states
  Overflow overflow_ = Overflow::kIsLimit;
  std::map<std::string, Position> cut_;        // by node: its last event that is explained
  observe::NameTable<Position*> cut_of_node_;  // in cut_
};

}  // namespace kelpie::refine
