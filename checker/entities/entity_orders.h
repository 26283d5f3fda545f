// Follows all orders of an entity's lines that their times allow.
//
//   const Orders found = SearchEntityOrders(side, key, lines, start, 0);
//   if (found.frontier.empty() && found.is_complete) ... every order is rejected, found.order last of all ...
//
// Unlike refine/order it begins in any frontier and returns all last states, so that a check can go on from them.
// Limits: 20,000 states beyond 16 for each line, and 64 lines between two that are concurrent.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "checker/entities/entity_side.h"

namespace kelpie::entities {

struct Orders {
  refine::Frontier frontier;       // after all lines
  std::vector<std::size_t> order;  // of all lines: one that leads to `frontier`, or else one that gets furthest
  bool is_complete = true;
};

// An entity begins at the time of its first line. If a late line may precede that one, this sets the clock of `start`
// back to the time of the late line. False: it has changed nothing.
[[nodiscard]] bool BeginBeforeLateLines(EntitySide& side, const std::string& key, refine::Frontier& start,
                                        const std::vector<EntityLine>& lines);

// A late line may precede a tick of EntityTick, and then happens at its own time. This adds the tick of that time, and
// that of a line which was read first but is later than `start`.
void AddTicksOfLateLines(EntitySide& side, const std::string& key, const refine::Frontier& start,
                         std::vector<EntityLine>& lines);

// `earlier_count`: the entity's lines before these.
[[nodiscard]] Orders SearchEntityOrders(EntitySide& side, const std::string& key, const std::vector<EntityLine>& lines,
                                        const refine::Frontier& start, std::uint64_t earlier_count);

}  // namespace kelpie::entities
