// The steps of a claimed action, for an explanation, where Next also binds a variable that this action does not need.
//
//   Next == \E k \in Keys, v \in Nat : Put(k, v) \/ Delete(k)
//
// The evaluator cannot list Nat, and so never comes to the conjuncts of Delete. It does in a copy of the specification
// whose Next has only the disjuncts that lead to Delete, and only the variables that these use.
// Cost: that of Evaluator::Successors; after an infinite set also that of compiling the copy.
#pragma once

#include "checker/refine/stepper.h"

namespace kelpie::refine {

// As Evaluator::Successors. A set whose variable is left out is taken to have an element.
[[nodiscard]] eval::Status ForEachClaimedStep(Stepper& stepper, const eval::State& state,
                                              const eval::SuccessorRequest& request,
                                              const eval::Evaluator::SuccessorVisitor& visit);

}  // namespace kelpie::refine
