// A path of the directed search after which no item can happen. A gap is the place of the hidden steps before an item.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "checker/refine/directed/gap_search.h"
#include "checker/refine/order/order_items.h"

namespace kelpie::refine {

struct DeadEnd {
  using Cut = std::vector<std::uint32_t>;  // by chain: how many of its steps have happened

  // The situation before an item.
  struct Point {
    Cut cut;
    std::vector<HiddenPath> starts;  // the possible states, without steps
  };
  struct Gap {
    Point point;
    ItemId item = kNoItem;
    HiddenPath path;
  };
  using Path = std::vector<std::shared_ptr<const Gap>>;
  // An item that cannot happen, with the conditions that earlier hidden steps might meet.
  struct Blocked {
    ItemId item = kNoItem;
    GapSearch::Result nearest;
    Conditions conditions = {};
    Conditions conflicting = {};  // of items in between, which have seen other values than the conditions want
  };

  // After the path comes the first blocked item.
  [[nodiscard]] ItemId ItemAt(std::size_t index) const {
    return index < path.size() ? path[index]->item : blocked.front().item;
  }
  [[nodiscard]] const Point& PointAt(std::size_t index) const { return index < path.size() ? path[index]->point : end; }

  Path path;
  Point end;
  std::vector<Blocked> blocked;
};

}  // namespace kelpie::refine
