// Parts of a trace that have nothing to do with one another: items of different parts commute in every state.
//
//   std::vector<std::vector<ItemId>> parts = SplitItems(footprints, judged, {});
//
// Two items are in one part when one may write what the other reads or writes, or when both write into what one
// invariant or action property looks at; and so are all that are joined in this way over others.
// Why parts can be searched one by one: order_search.h.
// Cost: O(accesses log accesses).
#pragma once

#include <cstdint>
#include <vector>

#include "checker/refine/order/footprint.h"
#include "checker/refine/order/order_items.h"

namespace kelpie::refine {

// `footprints`: by item. Parts in the order of their first items; items that do not count are in none.
[[nodiscard]] std::vector<std::vector<ItemId>> SplitItems(const std::vector<OrderItem>& items,
                                                          const std::vector<Footprint>& footprints,
                                                          const std::vector<Footprint>& judged,
                                                          OverlookedDependence overlooked);

}  // namespace kelpie::refine
