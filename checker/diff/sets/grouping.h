// Groups the findings that follow from one slower step (docs/diff.md, "Groups").
//
//   FindCauses(head, findings, has_own_reason);
//   for (const std::size_t effect : EffectsOf(findings, findings.front())) ...
//
// A slower time has a cause if the slower times within it explain its rise. Its cause is the one that explains the
// most. A cause has no cause itself, so a group has two levels.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "checker/diff/results.h"

namespace kelpie::diff {

inline constexpr std::size_t kGroupedTimesMax = 1'000;  // further slower times stay findings without a cause

// Whether the rise of a time is still a finding if other findings explain so many nanoseconds of it.
using HasOwnReason = std::function<bool(const Finding&, double explained_ns)>;

// Sets Finding::cause. Cost: quadratic in the number of slower times.
void FindCauses(const RunSet& head, std::vector<Finding>& findings, const HasOwnReason& has_own_reason);

// The indexes of the findings whose cause is `cause`. Requires: it is an element of `findings`.
[[nodiscard]] std::vector<std::size_t> EffectsOf(const std::vector<Finding>& findings, const Finding& cause);

// Removes and returns the findings that are chosen or whose cause is. One that leaves its cause behind loses it.
[[nodiscard]] std::vector<Finding> TakeWithEffects(std::vector<Finding>& findings,
                                                   const std::function<bool(const Finding&)>& is_chosen);

}  // namespace kelpie::diff
