// The end of a local refutation: searches all orders of the items around the focus, from where a Refuter has stopped.
//
//   if (SearchAroundFocus(items, frontier, steps, budget) == false) ...
//
// Many items race there, so it uses the search of a part with its reductions. An order has to reach the near items
// only.
#pragma once

#include <optional>
#include <vector>

#include "checker/refine/order/order_problem.h"
#include "checker/refine/order/refute/factored_frontier.h"

namespace kelpie::refine {

// Whether some order explains the near items of the focus's part. Nothing: that is not decided.
// One cut may need thousands of hidden steps, so the budget also ends after `hidden_max` of those.
// Requires: `pending` is sorted by number, has the focus as its last near item, and has all items of that part that
// have not happened in all configurations and may precede a near one.
[[nodiscard]] std::optional<bool> SearchAroundFocus(std::vector<PendingItem*> pending, const FactoredFrontier& frontier,
                                                    PendingStepper& steps, CutBudget& budget,
                                                    std::uint64_t hidden_max = UINT64_MAX);

}  // namespace kelpie::refine
