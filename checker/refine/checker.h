// Checks a trace in its canonical order: does some behavior of the spec explain the events?
//
//   Checker checker(program, header, constants, {}, {});
//   while (event = trace.Next()) if (!checker.Feed(event, where)) break;
//   CheckResult result = checker.Finish();
//
// Definition: docs/semantics.md. The Observer turns each event into an observation, and a FrontierSearch follows the
// observations with a Stepper. order/all_orders.h is the counterpart for traces with several orders.
// Source: Abadi & Lamport, The Existence of Refinement Mappings (1991).
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/observe/observer.h"
#include "checker/refine/budget.h"
#include "checker/refine/checkpoint.h"
#include "checker/refine/solver/guards.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

class AdaptiveSearch;
class FrontierSearch;
class Stepper;

class Checker {
 public:
  Checker(std::shared_ptr<const program::Program> program, const trace::Header& header, eval::ConstantValues constants,
          Budget budget, eval::EvalOptions options, GuardOptions guards = {});
  // For many short checks, which then share the compiled specification and the solver.
  Checker(std::shared_ptr<Stepper> stepper, const trace::Header& header);
  ~Checker();

  // Events in canonical order; `terms`: what a mapping says beside the event. False when the verdict is final and no
  // event can say more about it: behind a refused one a few are looked at, to know what explains them, too.
  bool Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms = {});
  // The verdict. `bad_input` of the trace itself, if it could not be read to its end.
  [[nodiscard]] CheckResult Finish();
  // As AdaptiveSearch::AllowShortcuts.
  void AllowEarlyNarrowing(bool& has_narrowed);
  // Finish then returns a violation without repairs, so that the caller can report it first.
  void DeferRepairs();
  // Requires: `result` is the violation that Finish has returned.
  void AddRepairs(CheckResult& result);
  // Before the first event: allows ExplainWithSteps.
  void KeepBlameWindow();
  // After a violation: its explanations with exact writers, as far as the last few hundred events show them.
  // explain/blame_window.h says when there are none.
  [[nodiscard]] std::optional<CheckResult> ExplainWithSteps(std::uint64_t step_count_max);
  // The next two check many runs with one compiled specification. They require Strategy::kFrontier.
  // Decides the liveness of the present run. False: the run does not conform, and Finish says why.
  [[nodiscard]] bool EndRun();
  // The next event is the first of another run. Counts, warnings, coverage and vacuity go on; the verdict does not.
  void BeginRun();
  [[nodiscard]] bool is_final() const;
  [[nodiscard]] bool wants_more() const;
  // The states that explain the events so far; after a violation those in front of the refused one. Unless the
  // strategy is kFrontier they may be only some, and lag behind until Finish().
  [[nodiscard]] std::vector<eval::State> States() const;
  // Between two events: whether States() are all that explain the events so far. Requires: Strategy::kFrontier.
  // `may_solve`: if they are a sample, the solver may be asked for the others.
  [[nodiscard]] bool HasAllStates(bool may_solve);
  // Whether the frontier has held all states, and neither the solver nor a depth-first search.
  [[nodiscard]] bool can_list_states() const;
  // Between two events, of a checker that has come to no verdict; checkpoint.h says what is in it. Cost: O(places of
  // the state that were ever written). Requires: Strategy::kFrontier.
  [[nodiscard]] Checkpoint Remember() const;
  // After Finish: the invariants whose premises never held.
  [[nodiscard]] const InvariantSet& untested_invariants() const;
  // Before the first event.
  void GoOnFrom(Checkpoint known);
  [[nodiscard]] std::uint64_t event_count() const;  // that the spec saw
  // As the evaluator has it.
  [[nodiscard]] std::uint64_t asked_count() const;
  // There are operations that take time, or losses: what one order cannot say (order_check.h).
  [[nodiscard]] bool needs_orders() const { return needs_orders_; }
  // Into `where`: the action and the arguments that the event claims for this specification.
  void DescribeClaim(const trace::Event& event, EventReference& where) const;

 private:
  void FeedEvent(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms);
  void AdvanceByExchange(const trace::Event& event, const EventReference& where);
  void LookAhead(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms);

  std::shared_ptr<Stepper> stepper_;
  observe::Observer observer_;
  std::unique_ptr<FrontierSearch> search_;
  std::unique_ptr<AdaptiveSearch> adaptive_;  // decides when `search_` takes each event
  observe::Observation observation_;  // reused, so that a fully observed event allocates nothing but values
  EventReference last_where_;  // of `observation_`, once the verdict is final
  bool needs_orders_ = false;
};

}  // namespace kelpie::refine
