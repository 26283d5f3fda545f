// Follows all orders of an entity's lines that their times allow.
//
//   const Orders found = SearchEntityOrders(side, key, lines, start, segment);
//   if (found.frontier.empty() && found.is_complete) ... every order is rejected, found.order last of all ...
//
// Unlike refine/order it begins in any frontier and returns all last states, so that a check can go on from them.
// Limits: 20,000 states beyond 16 for each line, and 64 lines between two that are concurrent.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "checker/entities/entity.h"
#include "checker/entities/entity_side.h"

namespace kelpie::entities {

struct Orders {
  refine::Frontier frontier;       // after all lines
  std::vector<std::size_t> order;  // of all lines: one that leads to `frontier`, or else one that gets furthest
  bool is_complete = true;
};

// `start` has the states of the segment's origin, and `lines` take the place of its own.
[[nodiscard]] Orders SearchEntityOrders(EntitySide& side, const std::string& key, const std::vector<EntityLine>& lines,
                                        const refine::Frontier& start, const Segment& segment);

}  // namespace kelpie::entities
