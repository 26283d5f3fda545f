#include "checker/refine/order/part/part_order.h"

#include <algorithm>
#include <utility>

namespace kelpie::refine {

namespace {

// For each item the cut of those that it `has`. What an item has, the rest of its lane has too.
template <typename Has>
std::vector<std::uint32_t> CutsOfItems(const PartOrder& order, const Has& has) {
  std::vector<std::uint32_t> cuts(order.size() * order.width());
  for (const PartOrder::Lane& own : order.lanes()) {
    for (std::size_t lane = 0; lane < order.width(); ++lane) {
      const std::vector<LocalId>& others = order.lanes()[lane].locals;
      std::uint32_t count = 0;
      for (const LocalId local : own.locals) {
        while (count < others.size() && has(local, others[count])) ++count;
        cuts[local * order.width() + lane] = count;
      }
    }
  }
  return cuts;
}

}  // namespace

PartOrder::PartOrder(const std::vector<OrderItem>& items, const std::vector<ItemId>& ids, const Clocks* clocks)
    : items_(items), clocks_(clocks) {
  std::vector<std::pair<std::uint64_t, LocalId>> by_rank;
  locals_.reserve(ids.size());
  by_rank.reserve(ids.size());
  for (const ItemId id : ids) {
    const OrderItem& item = items_[id];
    by_rank.emplace_back(item.rank, size());
    const bool is_effect = item.is_effect && !item.is_optional;
    has_effects_ = has_effects_ || is_effect;
    const std::uint64_t first_rank = item.after.empty() ? 0 : items_[item.after[0]].rank;  // its call may be gone
    locals_.push_back({.item = id, .early_rank = item.is_effect ? first_rank : item.rank});
  }
  for (LocalId local = 0; local < size(); ++local) {
    PutInLane(local);
    const ItemId closing = items_[locals_[local].item].closed_by;
    if (closing != kNoItem) locals_[local].closed_by = LocalOf(closing);
  }
  if (!std::ranges::is_sorted(by_rank)) std::ranges::sort(by_rank);
  for (std::uint32_t i = 0; i < size(); ++i) locals_[by_rank[i].second].place = i;
  past_ = CutsOfItems(*this, [this](LocalId local, LocalId other) { return IsBefore(other, locals_[local].item); });
  for (std::size_t at = 0; at < width(); ++at) {
    Lane& lane = lanes_[at];
    lane.is_spare = lane.is_optional && lane.locals.size() == 1 &&
                    items_[locals_[lane.locals.front()].item].is_effect &&
                    std::ranges::all_of(lanes_, [&](const Lane& other) { return Past(other.locals.back())[at] == 0; });
    has_spares_ = has_spares_ || lane.is_spare;
  }
}

bool PartOrder::IsBefore(LocalId first, ItemId second) const {
  const OrderItem& one = items_[locals_[first].item];
  const auto& clock = clocks_ != nullptr ? (*clocks_)[second] : items_[second].clock;
  return one.chain < clock.size() && clock[one.chain] > one.position;
}

LocalId PartOrder::LocalOf(ItemId item) const {
  return static_cast<LocalId>(std::ranges::lower_bound(locals_, item, {}, &Local::item) - locals_.begin());
}

void PartOrder::PutInLane(LocalId local) {
  const ItemId item = locals_[local].item;
  const bool is_optional = items_[item].is_optional;
  auto lane = std::ranges::find_if(
      lanes_, [&](const Lane& one) { return one.is_optional == is_optional && IsBefore(one.locals.back(), item); });
  if (lane == lanes_.end()) lane = lanes_.insert(lane, Lane{.is_optional = is_optional});
  locals_[local].lane = static_cast<std::uint32_t>(lane - lanes_.begin());
  locals_[local].position = static_cast<std::uint32_t>(lane->locals.size());
  lane->locals.push_back(local);
}

void PartOrder::FindFutures() const {
  not_future_ = CutsOfItems(*this, [this](LocalId local, LocalId other) { return !Precedes(local, other); });
}

bool PartOrder::HasPastOf(Cut cut, ItemId item) const {
  for (std::size_t lane = 0; lane < width(); ++lane) {
    const std::vector<LocalId>& locals = lanes_[lane].locals;
    if (cut[lane] < locals.size() && IsBefore(locals[cut[lane]], item)) return false;
  }
  return true;
}

ItemId PartOrder::FirstOutside(Cut cut) const {
  LocalId first = kNoLocal;
  for (std::size_t lane = 0; lane < width(); ++lane) {
    const std::vector<LocalId>& locals = lanes_[lane].locals;
    if (!lanes_[lane].is_optional && cut[lane] < locals.size()) first = std::min(first, locals[cut[lane]]);
  }
  return first == kNoLocal ? kNoItem : locals_[first].item;
}

void PartOrder::FindAvailable(Cut cut, std::vector<LocalId>& available) const {
  available.clear();
  const std::size_t lane_count = width();
  std::size_t blocking = 0;  // the lane that kept the last item waiting mostly keeps the next one waiting
  for (std::size_t lane = 0; lane < lane_count; ++lane) {
    if (cut[lane] == lanes_[lane].locals.size()) continue;
    const LocalId local = lanes_[lane].locals[cut[lane]];
    const Cut past = Past(local);
    if (past[blocking] > cut[blocking]) continue;
    std::size_t other = 0;
    while (other < lane_count && past[other] <= cut[other]) ++other;
    if (other < lane_count) {
      blocking = other;
    } else if (locals_[local].closed_by == kNoLocal || !Has(cut, locals_[local].closed_by)) {
      available.push_back(local);
    }
  }
  std::ranges::sort(available, {}, [&](LocalId local) { return locals_[local].place; });
}

}  // namespace kelpie::refine
