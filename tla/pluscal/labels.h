// The labelling rules, which divide an algorithm into atomic steps.
#pragma once

#include "tla/pluscal/algorithm.h"
#include "tla/pluscal/options.h"

namespace kelpie::pluscal {

// Adds the labels that the rules demand, if the options say so or the algorithm has neither processes nor labels.
// Otherwise a missing label throws a Rejection. Requires: the macros are expanded.
void CompleteLabels(Algorithm& algorithm, const Options& options);

// True if a step can end inside the statement: it holds a label, or is or holds a jump.
[[nodiscard]] bool MayEndStep(const Statement& statement);

// The `return` or `goto` that makes one step with the `call` at block[index]; else null.
[[nodiscard]] const Statement* JumpAfterCall(const Block& block, std::size_t index);

}  // namespace kelpie::pluscal
