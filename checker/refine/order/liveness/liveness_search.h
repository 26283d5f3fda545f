// Searches an order of a whole trace in which some behavior violates no liveness property.
//
//   const LivenessAnswer answer = FindLiveOrder({setup, items, initial_states, is_closed, budget});
//   if (answer.finding == Finding::kFound) walk.Follow(answer.order, kNoItem);
//
// It is an ordinary OrderSearch, whose states have the obligations as one more variable (obligation_slot.h). Each
// conjunct of a property gets an end item, which follows all required items and is accepted if the conjunct is not
// violated. An operation with an unknown outcome that follows must keep it so.
// Limit: --max-cuts for each search. A refutation of several properties takes one more short search for each of them.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/refine/order/order_search.h"
#include "checker/refine/order/schedule.h"

namespace kelpie::refine {

struct LivenessQuestion {
  const OrderSetup& setup;
  const std::vector<OrderItem>& items;  // prepared
  std::vector<eval::State> initial_states;
  bool is_closed = false;  // the run has ended
  CutBudget budget;
};

struct LivenessAnswer {
  Finding finding = Finding::kUndecided;
  std::vector<PlacedItem> order = {};  // of kFound
  std::vector<bool> may_hold = {};     // of kRefuted, by property: it was not refuted by itself
  // kUndecided has one of these two.
  std::optional<LimitReached> limit = std::nullopt;
  eval::Status error = std::nullopt;
  std::optional<std::size_t> wide_property = std::nullopt;  // it reads a whole variable, which joins its writers
  std::uint64_t cuts = 0;
};

// Requires: the model has a liveness property.
[[nodiscard]] LivenessAnswer FindLiveOrder(const LivenessQuestion& question);

}  // namespace kelpie::refine
