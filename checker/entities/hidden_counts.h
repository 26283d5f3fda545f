// How often the behavior of a candidate took each hidden action.
//
//   candidate.hidden = TrailOf(CountsOf(candidate.hidden));  // one link for each action
//
// A later line may show that another candidate was the right one, so each has counts of its own. They travel in its
// trail, because the steppers hand that on, and keep the shorter one of two that lead to the same state.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "checker/refine/frontier.h"

namespace kelpie::entities {

using HiddenCounts = std::map<std::string, std::uint64_t>;  // no count is 0

// Requires: the trail skips only steps of the action of the link that follows them.
[[nodiscard]] HiddenCounts CountsOf(const refine::HiddenTrail& trail);
// `before`: the event that the last step came before.
[[nodiscard]] refine::HiddenTrail TrailOf(const HiddenCounts& counts, std::uint64_t before = 0);
// Takes the steps that `counted` and all candidates have in common out of each of them.
void DropCommonSteps(refine::Frontier& frontier, HiddenCounts& counted);

}  // namespace kelpie::entities
