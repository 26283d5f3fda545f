// Explains the invariant or action property that the end of a counterexample breaks.
#pragma once

#include "checker/explore/explorer.h"
#include "checker/report/stuck.h"

namespace kelpie::driver {

// Appends an explanation without writers. Returns the number of the state whose unprimed values it shows.
std::size_t ExplainBrokenFormula(eval::Evaluator& evaluator, const explore::ExploreResult& result,
                                 report::Stuck& stuck);

}  // namespace kelpie::driver
