// The partial order of the items of one part, as lanes of items that follow each other.
//
//   PartOrder order(items, ids, nullptr);
//   order.FindAvailable(cut, available);
//
// A cut has one number for each lane: how many of its items have happened. Memory: O(items x lanes).
#pragma once

#include <cstdint>
#include <vector>

#include "checker/refine/order/order_items.h"

namespace kelpie::refine {

using LocalId = std::uint32_t;  // of an item: its index in the part
inline constexpr LocalId kNoLocal = UINT32_MAX;
using Cut = const std::uint32_t*;
// By item and chain: how many items of the chain come before it (OrderItem::clock).
using Clocks = std::vector<NumberList>;

class PartOrder {
 public:
  struct Lane {
    bool is_optional = false;
    bool is_spare = false;  // one effect that need not happen, and that nothing waits for
    std::vector<LocalId> locals = {};
  };
  struct Local {
    ItemId item = kNoItem;
    std::uint32_t lane = 0;
    std::uint32_t position = 0;    // in the lane
    std::uint32_t place = 0;       // by rank
    std::uint64_t early_rank = 0;  // of an effect that of its call
    LocalId closed_by = kNoLocal;  // OrderItem::closed_by
  };

  // `ids`: ascending. `clocks`: null: those that the items have. The items and clocks outlive the object.
  PartOrder(const std::vector<OrderItem>& items, const std::vector<ItemId>& ids, const Clocks* clocks);

  [[nodiscard]] const std::vector<Lane>& lanes() const { return lanes_; }
  [[nodiscard]] std::size_t width() const { return lanes_.size(); }
  [[nodiscard]] LocalId size() const { return static_cast<LocalId>(locals_.size()); }
  [[nodiscard]] const Local& operator[](LocalId local) const { return locals_[local]; }
  [[nodiscard]] bool is_optional(LocalId local) const { return lanes_[locals_[local].lane].is_optional; }
  [[nodiscard]] bool is_spare(LocalId local) const { return lanes_[locals_[local].lane].is_spare; }
  [[nodiscard]] bool has_effects() const { return has_effects_; }
  [[nodiscard]] bool has_spares() const { return has_spares_; }
  [[nodiscard]] LocalId LocalOf(ItemId item) const;

  // The items that precede this one.
  [[nodiscard]] Cut Past(LocalId local) const { return past_.data() + local * width(); }
  // The items that do not follow it, itself included.
  [[nodiscard]] Cut NotFuture(LocalId local) const {
    if (not_future_.empty()) FindFutures();
    return not_future_.data() + local * width();
  }
  [[nodiscard]] bool Has(Cut cut, LocalId local) const { return cut[locals_[local].lane] > locals_[local].position; }
  [[nodiscard]] bool Precedes(LocalId first, LocalId second) const { return Has(Past(second), first); }
  // Does the cut have all of this part that precedes an item of another part?
  [[nodiscard]] bool HasPastOf(Cut cut, ItemId item) const;
  // The first item that must happen and has not; kNoItem: there is none.
  [[nodiscard]] ItemId FirstOutside(Cut cut) const;
  // The items that may be next, by rank.
  void FindAvailable(Cut cut, std::vector<LocalId>& available) const;

 private:
  [[nodiscard]] bool IsBefore(LocalId first, ItemId second) const;
  void PutInLane(LocalId local);
  void FindFutures() const;

  const std::vector<OrderItem>& items_;
  const Clocks* clocks_;
  bool has_effects_ = false;
  bool has_spares_ = false;
  std::vector<Lane> lanes_;
  std::vector<Local> locals_;
  std::vector<std::uint32_t> past_;                // by item, lane by lane
  mutable std::vector<std::uint32_t> not_future_;  // most searches never need it
};

}  // namespace kelpie::refine
