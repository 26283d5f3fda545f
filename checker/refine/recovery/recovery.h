// The states from which a search goes on after a rejected step. Later events decide among them.
//
//   frontier = RecoverFrom(stepper, frontier, step, context, &explanation, false, further);
//
// For each candidate they are, in this rank: the step without its false conjuncts, with the logged values written into
// the state (adopted); the same with the specification's values (forced); and no step (skipped). A skipped state hides
// later faults if no event refutes it, so it is kept only for a repeated event, or if the forced step is in doubt.
#pragma once

#include "checker/refine/stepper.h"

namespace kelpie::refine {

// Whether both name the same false conjunct or place in the state.
[[nodiscard]] bool IsSameFault(const Explanation& a, const Explanation& b);

// `why`: may be null. `further` gets the other guards and comparisons that the step fails.
// Requires and ensures: the frontier is not empty.
[[nodiscard]] Frontier RecoverFrom(Stepper& stepper, const Frontier& frontier, const observe::ObservedStep& step,
                                   const StepContext& context, const Explanation* why, bool is_repeated,
                                   std::vector<Explanation>& further);

}  // namespace kelpie::refine
