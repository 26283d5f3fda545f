// What events say of places, as the solver is told it.
#pragma once

#include <vector>

#include "checker/refine/solver/guards.h"

namespace kelpie::refine {

// `is_step`: the facts are about two states. `is_told` is cleared where one cannot be told.
[[nodiscard]] std::vector<symbolic::PlaceFact> KnownPlaces(const std::vector<observe::Fact>& facts, bool is_step,
                                                           bool& is_told);

}  // namespace kelpie::refine
