// Says why a search has many candidates, and what a log would have to show to prevent that (LimitReached::cause).
#pragma once

#include <string>
#include <vector>

#include "checker/refine/order/order_items.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

// What the event leaves open, in that one of the first few states from which it has the most successors. Empty: it has
// at most one from each.
[[nodiscard]] std::string DescribeBranching(Stepper& stepper, const std::vector<eval::State>& states,
                                            const observe::Observation& event, const EventReference& where);
// The variables in which the states differ. Empty: they do not.
[[nodiscard]] std::string DescribeCandidates(const program::Program& program, const std::vector<eval::State>& states);
// What allows several orders of the items. Empty: nothing does.
[[nodiscard]] std::string DescribeOrders(const std::vector<OrderItem>& items);

}  // namespace kelpie::refine
