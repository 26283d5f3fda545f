// The transition relation of a check: which states an observed step leads to. Every search strategy is built on it.
//
//   Stepper stepper(program, constants, budget, options, guards);
//   StepResult result;
//   stepper.Step(frontier, step, {where}, result, next);
//
// A successor is accepted if it is a step of the claimed action, agrees with what was observed, and breaks no invariant
// and no action property. Successors come from the evaluator, or from the solver as GuardOptions says.
// A Stepper knows no frontier, no position in the trace and no verdict. Between calls it keeps caches and buffers only,
// so several searches can share one.
// Threads: one object, one thread.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/liveness/owed.h"
#include "checker/observe/observation.h"
#include "checker/refine/budget.h"
#include "checker/refine/explain/argument_filter.h"
#include "checker/refine/frontier.h"
#include "checker/refine/inversion.h"
#include "checker/refine/property_checker.h"
#include "checker/refine/solver/guards.h"
#include "checker/refine/verdict.h"
#include "checker/symbolic/unknown_states.h"

namespace kelpie::refine {

class Antecedents;

// What a search tells the Stepper about one step.
struct StepContext {
  const EventReference& where;
  WitnessKind kind = WitnessKind::kStep;  // kObserve: the event shows a state and is no step
  bool is_one_of_many = false;            // the same step is taken from other candidates
  bool may_be_unbounded = false;          // the caller handles StepResult::is_unbounded; otherwise that is a gap

  [[nodiscard]] bool is_observation() const { return kind == WitnessKind::kObserve; }
};

// What happened besides the successors. Calls add to it, so one object can collect the results of a whole event.
struct StepResult {
  eval::Status error;                           // the last error; its branch may have had successors
  std::optional<Gap> gap;                       // some successors may be missing
  std::optional<LimitReached> limit;            // there are too many candidates to go on
  std::optional<observe::Mismatch> impossible;  // a path of the event leads into a value without parts
  std::optional<Check> furthest_failed;         // the highest check that a successor failed
  bool is_unbounded = false;                    // there are too many successors to list

  // The first gap is reported, unless a later one overrides it.
  void AddGap(Gap added) {
    if (!gap || added.overrides) gap = std::move(added);
  }
  void AddGap(const symbolic::Incomplete& incomplete, const EventReference& where);
};

class Stepper {
 public:
  using Pinned = std::vector<std::optional<eval::Value>>;  // by slot, as observe::PinnedValues has them

  Stepper(std::shared_ptr<const program::Program> program, eval::ConstantValues constants, Budget budget,
          eval::EvalOptions options, GuardOptions guards);
  ~Stepper();

  // --- frontiers: successors are appended to `next`, linked to their parents

  // Stops early with StepResult::limit or StepResult::is_unbounded. Equal successors may remain.
  void Step(const Frontier& frontier, const observe::ObservedStep& step, const StepContext& context, StepResult& result,
            Frontier& next);
  // The same from one candidate, without a limit on `next`.
  void StepFrom(const Frontier& frontier, std::uint32_t parent, const observe::ObservedStep& step, const Pinned& pinned,
                const StepContext& context, StepResult& result, Frontier& next);
  // The candidates that agree with an observation.
  void Observe(const Frontier& frontier, const observe::ObservedStep& step, const EventReference& where,
               StepResult& result, Frontier& next);
  // Gives `to` the hidden steps, coverage, liveness obligations and witness path of `from`, one step later.
  void Link(const Candidate& from, WitnessKind kind, const std::optional<eval::ClaimedAction>& claim,
            const EventReference& where, Candidate& to);
  // While it is set, Link adds the claim of each step that no way keeps. Set it before the first step, or never.
  [[nodiscard]] std::optional<ArgumentFilter>& unkept_arguments() { return unkept_arguments_; }
  // From now on, Link evaluates the premises of these invariants for each candidate that has not tested them yet.
  void WatchPremises(const InvariantSet& invariants);
  // Null until a premise is watched.
  [[nodiscard]] const Antecedents* antecedents() const { return antecedents_.get(); }
  // Those of the last call that have a premise.
  [[nodiscard]] const InvariantSet& watched_premises() const { return watched_premises_; }
  // Candidate::tested, and the watched invariants whose premises hold in the candidate's own state.
  [[nodiscard]] InvariantSet TestedBy(const Candidate& candidate);

  // --- single states

  // Appends the accepted successors to `next`, with their states and actions alone.
  void Expand(const eval::State& state, const observe::ObservedStep& step, const Pinned& pinned,
              const StepContext& context, StepResult& result, Frontier& next);
  // The step as it is in the state `before`: a mapping may compute arguments and facts from that state, into `memory`.
  // Null: the state disagrees with what the step read, or a term has no value.
  [[nodiscard]] static const observe::ObservedStep* Bind(const eval::State& before, const observe::ObservedStep& step,
                                                         std::optional<observe::ObservedStep>& memory,
                                                         StepResult& result);
  [[nodiscard]] static bool IsObservedIn(const eval::State& state, const observe::ObservedStep& step,
                                         StepResult& result);
  // The check that a successor fails, if it fails one. Requires: the step is bound in `state`.
  [[nodiscard]] std::optional<Check> CheckSuccessor(const eval::State& state, const observe::ObservedStep& step,
                                                    const eval::State& next, StepResult& result);
  // Adds a gap if the evaluator has tried only some outcomes of a random choice.
  void NoteSampledDraw(const EventReference& where, StepResult& result) const;
  // Takes the memory of a state that is no longer needed, for the next successor.
  void Recycle(eval::State& state) { spare_state_.swap(state); }

  // --- the solver, which is made when it is first needed

  [[nodiscard]] bool may_solve() const { return guard_options_.engine != GuardEngine::kConcrete; }
  [[nodiscard]] Guards& Solver();
  [[nodiscard]] symbolic::UnknownStates MakeUnknownStates(const symbolic::GuardLimits& limits);
  // As Guards::Suppose.
  void Suppose(std::vector<eval::Value> likely);
  [[nodiscard]] symbolic::SolverCounts solver_counts() const {
    return guards_ ? guards_->counts() : symbolic::SolverCounts();
  }
  [[nodiscard]] bool is_interrupted() const { return guards_ && guards_->counts().is_interrupted; }

  [[nodiscard]] const program::Program& program() const { return *program_; }
  [[nodiscard]] const std::shared_ptr<const program::Program>& shared_program() const { return program_; }
  [[nodiscard]] const eval::ConstantValues& constants() const { return constants_; }
  [[nodiscard]] const Budget& budget() const { return budget_; }
  [[nodiscard]] const GuardOptions& guard_options() const { return guard_options_; }
  [[nodiscard]] eval::Evaluator& evaluator() { return evaluator_; }
  [[nodiscard]] Inversion& inversion() { return inversion_; }
  [[nodiscard]] PropertyChecker& properties() { return properties_; }
  // Null: the model has no liveness property.
  [[nodiscard]] liveness::Progress* progress() { return progress_.get(); }

 private:
  void Solve(const eval::State& state, const observe::ObservedStep& step, const Pinned& pinned,
             const StepContext& context, StepResult& result, Frontier& next);
  void CompareEngines(const eval::State& state, const observe::ObservedStep& step, const Pinned& pinned,
                      const EventReference& where);

  std::shared_ptr<const program::Program> program_;
  eval::ConstantValues constants_;
  Budget budget_;
  GuardOptions guard_options_;
  eval::Evaluator evaluator_;
  Inversion inversion_;
  PropertyChecker properties_;
  std::unique_ptr<liveness::Progress> progress_;
  std::unique_ptr<Antecedents> antecedents_;  // null until a premise is watched
  InvariantSet watched_premises_;
  std::unique_ptr<Guards> guards_;
  std::vector<eval::Value> likely_;
  std::optional<ArgumentFilter> unkept_arguments_;
  Pinned pinned_;  // this and the next are kept for their memory
  eval::State spare_state_;
};

[[nodiscard]] inline LimitReached FrontierLimit(const Budget& budget) {
  return {"max-frontier", budget.frontier_max, "--max-frontier"};
}

// "event 41, Sell", for the solver's queries and messages.
[[nodiscard]] std::string QueryName(const EventReference& where, const observe::ObservedStep& step);

}  // namespace kelpie::refine
