// Searches an order of a whole trace in which some behavior violates no liveness property.
//
//   const LivenessAnswer answer = FindLiveOrder(setup, items, initial_states, is_closed);
//   if (answer.finding == Finding::kFound) walk.Follow(answer.order, kNoItem);
//
// A configuration is a cut, a state and its liveness obligations. The search is breadth first, so it holds the
// obligations of two layers only. Its one reduction rests on TLA+ formulas being invariant under stuttering: an item
// that writes nothing is taken as soon as it is accepted.
// Limits: --max-frontier configurations in one layer, and --max-cuts in all.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/refine/order/order_search.h"
#include "checker/refine/order/schedule.h"

namespace kelpie::refine {

struct LivenessAnswer {
  Finding finding = Finding::kUndecided;
  std::vector<PlacedItem> order = {};  // of kFound
  std::vector<bool> may_hold = {};     // of kRefuted, by property: some order satisfies it, and violates another
  // kUndecided has one of these two.
  std::optional<LimitReached> limit = std::nullopt;
  eval::Status error = std::nullopt;
  std::uint64_t cuts = 0;
};

// `is_closed`: the run has ended. Requires: the items are prepared, and the model has a liveness property.
[[nodiscard]] LivenessAnswer FindLiveOrder(const OrderSetup& setup, const std::vector<OrderItem>& items,
                                           const std::vector<eval::State>& initial_states, bool is_closed);

}  // namespace kelpie::refine
