// Inputs that a system did not accept: whether the specification enables them, and how the violation is explained.
//
//   if (IsInputEnabled(stepper, state, input, where, result) == false) ...      // the refusal is right in this state
#pragma once

#include <optional>

#include "checker/refine/stepper.h"

namespace kelpie::refine {

// Whether Next has a step of the input, for some value of its other arguments. As with ENABLED, the step may break an
// invariant. Nothing: that could not be decided, and `result` has the error or the gap.
[[nodiscard]] std::optional<bool> IsInputEnabled(Stepper& stepper, const eval::State& state,
                                                 const observe::ObservedStep& input, const EventReference& where,
                                                 StepResult& result);

// Requires: every candidate enables the input.
[[nodiscard]] Explanation ExplainRefusal(const program::Program& program, const observe::ObservedStep& input,
                                         const Frontier& frontier);
// The system ended before it answered.
[[nodiscard]] Explanation ExplainDeath(const program::Program& program, const observe::ObservedStep& input);

}  // namespace kelpie::refine
