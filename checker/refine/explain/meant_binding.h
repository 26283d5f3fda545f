// Which element an action with \E m \in msgs was meant to take, and which of its disjuncts.
//
//   if (std::optional<eval::NearestMiss> meant = FindMeantBinding(stepper, step, state, meter)) ...
//
// It is the element with which the action would give the logged values if it had no guards. A guard that reads no
// variable, such as m.type = "ack", selects the element, and so it has to hold.
#pragma once

#include <optional>

#include "checker/refine/explain/nearness.h"

namespace kelpie::refine {

// The conjuncts of the action for that element. It tries the likeliest 32 of at most 100,000 elements. Requires: the
// step claims an action.
[[nodiscard]] std::optional<eval::NearestMiss> FindMeantBinding(Stepper& stepper, const observe::ObservedStep& step,
                                                                const eval::State& state, NearnessMeter& meter);
// The conjuncts of the disjunct that would give the logged values, if one of its guards is false.
[[nodiscard]] std::vector<eval::ConjunctValue> FindMeantDisjunct(Stepper& stepper, const observe::ObservedStep& step,
                                                                 const eval::State& state);

}  // namespace kelpie::refine
