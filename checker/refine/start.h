// Finds the first frontier of a check: the initial states of the spec, or all states that satisfy a predicate.
//
//   Frontier frontier = StartSearch(stepper, symbolic, verdict).FromInit(&init_event_step);
//   if (verdict.is_final()) ...           // there is no such state, or they cannot be listed
#pragma once

#include <vector>

#include "checker/refine/solver/symbolic_frontier.h"
#include "checker/refine/stepper.h"
#include "checker/refine/verdict_builder.h"

namespace kelpie::refine {

// Serves one call.
class StartSearch {
 public:
  StartSearch(Stepper& stepper, SymbolicFrontier& symbolic, VerdictBuilder& verdict)
      : stepper_(stepper), program_(stepper.program()), symbolic_(symbolic), verdict_(verdict) {}

  // `initial`: what an init event shows; null: there is none.
  [[nodiscard]] Frontier FromInit(const observe::ObservedStep* initial);
  // The states that satisfy Budget::start and allow the first event.
  [[nodiscard]] Frontier FromPredicate(const observe::Observation& first, const EventReference& where);

 private:
  // The run is taken to begin in a state that satisfies `predicate`.
  void Assume(const std::string& predicate, const std::string& cause);
  void SearchInit(const observe::ObservedStep* initial);
  void SearchPredicate(const observe::Observation& first, const EventReference& where);
  // Visits the evaluator's initial states, with the values of `shown` (null: none) pinned where that is possible.
  eval::Status Enumerate(eval::Evaluator& evaluator, const observe::ObservedStep* shown,
                         const eval::Evaluator::StateVisitor& visit, std::uint64_t retry_work_max);
  // False: the frontier is too large.
  bool Add(const eval::State& state);
  // Lists the states with `enumerate`, which gives `status`. If they are too many, the solver holds them, or else more
  // are listed for the depth-first search. False: nothing is left to do, because the solver found states or the verdict
  // is final.
  [[nodiscard]] bool Complete(eval::FunctionRef<eval::Status()> enumerate,
                              const std::vector<resolve::ExprId>& conjuncts, const std::vector<observe::Fact>& known,
                              const observe::ObservedStep* initial, const EventReference& where, eval::Status& status);
  void FailAtInfinite(const std::vector<resolve::ExprId>& conjuncts, const eval::EvalError& error,
                      const EventReference& where);

  Stepper& stepper_;
  const program::Program& program_;
  SymbolicFrontier& symbolic_;
  VerdictBuilder& verdict_;
  Frontier frontier_;
  std::uint64_t listed_max_ = stepper_.budget().frontier_max;
  StepResult result_;
};

}  // namespace kelpie::refine
