// Follows an order of items that a search has proposed, step by step, with a FrontierSearch.
//
//   OrderWalk walk(setup, claimed_spec, items);
//   walk.Begin();
//   walk.Follow(answer.order, kNoItem);
//   walk.Finish(cuts);
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/refine/frontier_search.h"
#include "checker/refine/order/order_items.h"
#include "checker/refine/order/order_search.h"
#include "checker/refine/order/walk_audit.h"

namespace kelpie::refine {

class OrderWalk {
 public:
  // `setup` and `items` outlive the object.
  OrderWalk(const OrderSetup& setup, const std::string& claimed_spec, OrderItems& items);

  // After the items have changed: none of them has been walked.
  void Begin() { is_done_.assign(items_.all().size(), false); }
  // Before an order that ends in a rejection: keeps its steps, which spares the second check of exact_writers.h.
  void ExpectRejection();
  // From now on it takes only the states that the search has found.
  void FollowStates() { follows_states_ = true; }
  // From now on it takes only the hidden steps that a directed search has found. `blocked`: as OrderAnswer has it.
  void FollowHiddenPaths(std::vector<PlacedItem> blocked) { blocked_ = std::move(blocked); }
  // Walks the order until all required items before `goal` are done, and then the items without a step that are ready.
  // It stops before an item that waits for a step which the order lacks.
  void Follow(const std::vector<PlacedItem>& order, ItemId goal);
  // Walks one item, and then the items without a step that are ready. Requires: its predecessors are done.
  void Take(ItemId id);
  // The item to blame if this one is rejected: another one that is ready and rejected, if its step would enable this
  // one. Else the item itself.
  [[nodiscard]] ItemId FindAwaited(ItemId id);
  // Completes the report of the FrontierSearch, but for its repairs.
  void Finish(std::uint64_t cuts);
  void AddRepairs(CheckResult& result);

  // The first required item from `from` on that is not done, or the number of items.
  [[nodiscard]] ItemId FirstOpen(ItemId from = 0) const;
  [[nodiscard]] const std::vector<bool>& is_done() const { return is_done_; }
  // The walk has only one of several states that the events allow.
  [[nodiscard]] bool is_narrowed() const { return is_narrowed_; }
  // The caller adds the events.
  [[nodiscard]] WalkAudit& audit() { return audit_; }
  [[nodiscard]] FrontierSearch& search() { return search_; }
  [[nodiscard]] const FrontierSearch& search() const { return search_; }

 private:
  // False: a predecessor is a step that is not done.
  [[nodiscard]] bool WalkPredecessors(ItemId id);
  void WalkItem(const PlacedItem& placed);
  void WalkStep(const PlacedItem& placed);
  void WalkReadyPlaces();
  void DropSteps();
  void NoteLost(const OrderItem& item);
  [[nodiscard]] bool is_final() { return search_.verdict().is_final(); }

  Stepper stepper_;
  FrontierSearch search_;
  OrderItems& items_;
  WalkAudit audit_;
  bool follows_states_;  // it takes only the states that the search has found
  bool is_narrowed_ = false;
  std::optional<std::vector<PlacedItem>> blocked_;  // set by FollowHiddenPaths
  std::uint64_t waiting_event_ = 0;                 // these two: as in OrderReport
  std::uint64_t reached_count_ = 0;
  std::optional<std::uint64_t> keepable_count_;  // set while steps are kept: how many more may be
  std::uint64_t last_event_ = 0;                 // that was walked
  bool has_effects_ = false;                     // an operation's events are then no count of steps
  std::vector<bool> is_done_;                    // by item
  std::vector<ItemId> path_;                     // kept for its memory
  std::vector<HiddenUse> lost_;
  std::vector<OrderedEvent> order_;  // if OrderBudget::keeps_order
};

}  // namespace kelpie::refine
