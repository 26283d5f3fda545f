// Which branch of a mapping a rejected line most likely was.
//
//   const std::optional<BranchSearch::Miss> miss = FindNearestBranch(stepper, line, context, frontier);
//
// A branch comes last if Next never applies its action to its arguments. Of the others, those whose conditions hold
// come first, and among them the one whose action changes what the line changed, even if it is not enabled.
#pragma once

#include <optional>

#include "checker/refine/branch_search.h"

namespace kelpie::refine {

// Nothing: no branch ended at a place that can be shown. Requires: the line has branches, and none leads anywhere.
[[nodiscard]] std::optional<BranchSearch::Miss> FindNearestBranch(Stepper& stepper, const observe::ObservedStep& line,
                                                                  const StepContext& context, const Frontier& frontier);

}  // namespace kelpie::refine
