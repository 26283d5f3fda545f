// Refutes a read of several counters that breaks a linear relation which every step keeps, such as the total of a bank.
//
//   if (FindBrokenSum(problem, order, initial_state, horizon) < horizon) ...      // no order gets past that item
//
// A counter is a path to which the items only add known amounts. Each branch of an item adds one vector to the
// counters. So what a read sees differs from the initial state by a sum of such vectors, whichever items have happened.
// Gaussian elimination tests that modulo a prime, which can miss a broken relation and cannot invent one.
#pragma once

#include "checker/refine/order/order_problem.h"
#include "checker/refine/order/part/part_order.h"

namespace kelpie::refine {

// Returns `horizon` if there is none before it, or if the work reaches its limit. Requires: no footprint is everything.
[[nodiscard]] ItemId FindBrokenSum(const OrderProblem& problem, const PartOrder& order, const eval::State& initial,
                                   ItemId horizon);

}  // namespace kelpie::refine
