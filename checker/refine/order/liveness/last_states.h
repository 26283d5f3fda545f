// Refutes liveness properties by the states in which the orders of an ended run may end.
//
//   Refuter refuter(setup, {.window = 8'192, .relaxation = {.checks_at_end = true}});   // reads the whole trace
//   const std::vector<bool> may_hold = FindPossibleProperties(setup, refuter);
//
// The last state repeats forever. So it alone refutes `[]<>P`, `<>[]P`, and `P ~> Q` where P still holds and Q does
// not. What a formula says about earlier states is assumed to be true. The cost is that of the Refuter, which depends
// on the races and not on the number of orders.
#pragma once

#include <vector>

#include "checker/refine/order/refute/refuter.h"

namespace kelpie::refine {

// By liveness property; false: every order violates it. Requires: the run has ended, it has no hidden actions, and the
// refuter has finished.
[[nodiscard]] std::vector<bool> FindPossibleProperties(const OrderSetup& setup, const Refuter& refuter);

}  // namespace kelpie::refine
