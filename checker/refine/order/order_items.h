// The items that a search over orders holds, with their partial order: all of a trace, or a window of it.
//
//   for (NewItem& item : added) items.Add(std::move(item));      // from an ItemReader
//   items.Prepare(reader.is_in_time(), {}, where);
//   for (const OrderItem& item : items.all()) ...
//
// Invariants: an item's predecessors have smaller numbers; items of one chain are totally ordered; `clock` says of each
// chain how many of its items come before the item.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/refine/order/item_reader.h"
#include "checker/refine/order/number_list.h"

namespace kelpie::refine {

using ItemId = std::uint32_t;
inline constexpr ItemId kNoItem = UINT32_MAX;

struct OrderItem : ItemContent {
  explicit OrderItem(ItemContent&& content) : ItemContent(std::move(content)) {}

  std::uint64_t number = 0;    // ItemStamp::number
  NumberList after;            // direct predecessors
  ItemId closed_by = kNoItem;  // of a lost one: cannot happen behind this item
  bool is_closing = false;
  std::uint32_t chain = 0;
  std::uint32_t position = 0;        // in its chain
  NumberList clock;                  // by chain; chains behind its end have none before it
  std::uint64_t rank = 0;            // where a search puts it first

  [[nodiscard]] bool Follows(const OrderItem& other) const {
    return other.chain < clock.size() && clock[other.chain] > other.position;
  }
  [[nodiscard]] bool is_chosen() const { return observation.is_seen || is_closing; }  // else it happens once it can
};

class OrderItems {
 public:
  // A predecessor that is not held counts as having happened.
  void Add(NewItem&& added);
  // Before a search: groups and ranks. An error is `where`. With groups no item may be added afterwards.
  [[nodiscard]] std::optional<observe::BadInput> Prepare(bool is_in_time, const std::vector<Overtaking>& overtakings,
                                                         EventReference& where);
  // By item. The others get new ids. Requires: no item that stays precedes one that goes.
  void Drop(const std::vector<bool>& is_dropped);

  // How many items of each chain come before whatever follows one of these items. Nothing: what is here may still
  // change.
  [[nodiscard]] std::optional<std::vector<std::uint32_t>> SettledBy(const std::vector<ItemRef>& last_items) const;
  // Is an event from that index on among them?
  [[nodiscard]] bool IsAnySettled(const std::vector<std::uint32_t>& settled, std::uint64_t index) const;
  // After Prepare(): the others need not happen.
  void LeaveOpen(const std::vector<std::uint32_t>& settled);

  [[nodiscard]] const std::vector<OrderItem>& all() const { return items_; }
  // Once it is placed: what it says, of which only whether the spec saw it stays here.
  [[nodiscard]] observe::Observation TakeObservation(ItemId id) { return std::move(items_[id].observation); }
  // After Prepare(): can what is seen happen in this order alone?
  [[nodiscard]] bool is_one_order() const;
  [[nodiscard]] bool has_groups() const { return !groups_.empty(); }
  [[nodiscard]] bool IsBefore(ItemId first, ItemId second) const { return items_[second].Follows(items_[first]); }

 private:
  // kNoItem: it is not held.
  [[nodiscard]] ItemId Find(const ItemStamp& stamp) const;
  void Place(OrderItem& item);
  [[nodiscard]] std::optional<observe::BadInput> JoinGroups(EventReference& where);
  void Renumber(const std::vector<ItemId>& order);

  std::vector<OrderItem> items_;
  std::map<std::string, std::vector<ItemId>> groups_;  // the last one is the step
  std::vector<std::uint32_t> chain_lengths_;
  std::vector<std::uint8_t> is_chain_optional_;
};

}  // namespace kelpie::refine
