// The numbers of states: who led to which one, at which level, and where it lies.
//
//   StateOrder order(false, &memory);
//   const std::uint32_t number = order.Add(parent, level, place);
//
// Where several threads add states, places follow the order in which they came, and numbers the order that is wanted;
// else a state's place is its number, and is not kept. Threads: one adds; others may ask meanwhile for states that were
// there before, where MakeRoom had been told of all that are added.
#pragma once

#include <algorithm>
#include <cstdint>

#include "checker/explore/store/large_table.h"

namespace kelpie::explore {

inline constexpr std::uint32_t kNoParent = UINT32_MAX;

class StateOrder {
 public:
  StateOrder(bool has_places, LargeMemory* memory) : has_places_(has_places), nodes_(memory), places_(memory) {}

  [[nodiscard]] std::size_t size() const { return nodes_.size(); }
  [[nodiscard]] std::uint32_t parent(std::uint32_t i) const { return nodes_[i].parent; }
  [[nodiscard]] std::uint32_t level(std::uint32_t i) const { return nodes_[i].level; }
  [[nodiscard]] std::uint32_t place(std::uint32_t i) const { return has_places_ ? places_[i] : i; }

  std::uint32_t Add(std::uint32_t parent, std::uint32_t level, std::uint32_t place) {
    const auto number = static_cast<std::uint32_t>(nodes_.size());
    nodes_.push_back({parent, level});
    if (has_places_) places_.push_back(place);
    return number;
  }
  // For so many more, without moving.
  void MakeRoom(std::size_t count) {
    const std::size_t wanted = size() + count;
    if (wanted <= nodes_.capacity()) return;
    const std::size_t room = std::max(wanted, nodes_.next_capacity());
    nodes_.reserve(room);
    if (has_places_) places_.reserve(room);
  }

  // Calls visit(table) with each table.
  template <typename Visit>
  void VisitTables(const Visit& visit) {
    visit(nodes_);
    visit(places_);
  }
  template <typename Visit>
  void VisitTables(const Visit& visit) const {
    visit(nodes_);
    visit(places_);
  }

 private:
  struct Node {
    std::uint32_t parent;
    std::uint32_t level;
  };
  bool has_places_;
  LargeTable<Node> nodes_;
  LargeTable<std::uint32_t> places_;  // by number
};

}  // namespace kelpie::explore
