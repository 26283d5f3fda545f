// Is a predicate inductive? It holds in every initial state, and a step from any state in which it holds keeps it.
//
//   InductionResult result = CheckInductive(evaluator, constants, conjuncts, {}, counts);
//   if (result.kind == InductionResult::Kind::kStep) ... result.states, result.action ...
//
// Such a predicate holds in every reachable state, however many there are. A counterexample to induction is a state in
// which it holds and a step to one in which it does not; the first may not be reachable. Both were evaluated again.
// Cost: a query for each way through Next.
#pragma once

#include <optional>
#include <vector>

#include "checker/symbolic/unknown_states.h"

namespace kelpie::symbolic {

// Requires: predicates of states. Throws std::logic_error when a witness of the solver is none: an error of ours.
[[nodiscard]] InductionResult CheckInductive(std::shared_ptr<const program::Program> program,
                                             eval::Evaluator& evaluator, const std::vector<eval::ExprId>& conjuncts,
                                             const GuardLimits& limits, SolverCounts& counts);

}  // namespace kelpie::symbolic
