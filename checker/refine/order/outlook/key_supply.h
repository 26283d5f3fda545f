// Refutes an item that removes an element of a set, or a key of a function, which cannot be there any more.
//
//   if (FindUnsuppliedKey(problem, order, initial_state, horizon) < horizon) ...      // no order gets past that item
//
// An item takes a key if it is rejected without the key, and removes it. Between two such items another one must add
// the key. Every write counts as adding it, unless the text shows that it only removes. Other guards are left out.
#pragma once

#include "checker/refine/order/order_problem.h"
#include "checker/refine/order/part/part_order.h"

namespace kelpie::refine {

// Returns `horizon` if there is none before it, or if the work reaches its limit. Requires: no footprint is everything.
[[nodiscard]] ItemId FindUnsuppliedKey(const OrderProblem& problem, const PartOrder& order, const eval::State& initial,
                                       ItemId horizon);

}  // namespace kelpie::refine
