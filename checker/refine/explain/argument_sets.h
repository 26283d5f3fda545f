// Why Next never applies the claimed operator to the claimed arguments: a set of an \E around it is empty, or lacks
// one.
//
//   ExplainArgumentSets(stepper, *step.action, state, explanation);
//
// Only sets that depend on no other bound name are examined. Cost: O(Next), and one evaluation of each such set.
#pragma once

#include "checker/refine/stepper.h"

namespace kelpie::refine {

// Sets `formula` and extends `remark`, if every application of the operator has such a set.
void ExplainArgumentSets(Stepper& stepper, const eval::ClaimedAction& claim, const eval::State& state,
                         Explanation& explanation);

}  // namespace kelpie::refine
