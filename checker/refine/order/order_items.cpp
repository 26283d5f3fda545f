#include "checker/refine/order/order_items.h"

#include <algorithm>
#include <numeric>
#include <queue>
#include <utility>

#include "checker/base/assert.h"

namespace kelpie::refine {

namespace {

// By number, but an item that overtakes another one stands just before it.
std::uint64_t RankAmong(const std::vector<Overtaking>& overtakings, std::uint64_t number) {
  constexpr std::uint64_t kTurnCount = 128;
  const auto own = std::ranges::lower_bound(overtakings, number, {}, &Overtaking::item);
  const bool overtakes = own != overtakings.end() && own->item == number;
  return overtakes ? own->before * kTurnCount + own->turn : (number + 1) * kTurnCount - 1;
}

}  // namespace

void OrderItems::Add(NewItem&& added) {
  const auto id = static_cast<ItemId>(items_.size());
  // Items are costly to move, and a few more than a window are the usual number.
  constexpr std::size_t kFewItems = 256;
  constexpr std::size_t kUsualItems = 8'500;
  if (id == kFewItems) items_.reserve(kUsualItems);
  OrderItem& item = items_.emplace_back(std::move(static_cast<ItemContent&>(added)));
  item.number = added.stamp->number;
  item.is_closing = !added.closes.empty();
  for (const ItemRef& before : added.after) {
    if (const ItemId held = Find(*before); held != kNoItem) item.after.push_back(held);
  }
  Place(item);
  for (const ItemRef& lost : added.closes) {
    if (const ItemId step = Find(*lost); step != kNoItem) items_[step].closed_by = id;
  }
  if (!added.group.empty()) groups_[added.group].push_back(id);
}

ItemId OrderItems::Find(const ItemStamp& stamp) const {
  if (items_.empty()) return kNoItem;
  const std::uint64_t age = items_.back().number - stamp.number;  // recent items have consecutive numbers
  if (age < items_.size() && items_[items_.size() - 1 - age].number == stamp.number)
    return static_cast<ItemId>(items_.size() - 1 - age);
  const auto found = std::ranges::lower_bound(items_, stamp.number, {}, &OrderItem::number);
  return found != items_.end() && found->number == stamp.number ? static_cast<ItemId>(found - items_.begin()) : kNoItem;
}

void OrderItems::Drop(const std::vector<bool>& is_dropped) {
  std::vector<ItemId> kept;
  for (ItemId id = 0; id < items_.size(); ++id) {
    if (!is_dropped[id]) kept.push_back(id);
    for (const ItemId before : items_[id].after)
      KELPIE_ASSERT(is_dropped[before] || !is_dropped[id], "no item that stays precedes one that goes");
  }
  Renumber(kept);
}

// Into a chain of which all items come before it, if there is one.
void OrderItems::Place(OrderItem& item) {
  item.after.SortUnique();
  KELPIE_ASSERT(item.after.empty() || item.after[item.after.size() - 1] + std::size_t{1} < items_.size(),
                "an item's predecessors have smaller numbers");
  item.clock.resize(0);
  item.clock.resize(chain_lengths_.size());
  std::uint32_t* const clock = item.clock.begin();
  for (const ItemId before : item.after) {
    const OrderItem& one = items_[before];
    std::transform(one.clock.begin(), one.clock.end(), clock, clock, std::ranges::max);
    clock[one.chain] = std::max(clock[one.chain], one.position + 1);
  }
  const auto fits = [&](std::uint32_t chain) {
    return clock[chain] == chain_lengths_[chain] && (is_chain_optional_[chain] != 0) == item.is_optional;
  };
  item.chain = 0;
  while (item.chain < chain_lengths_.size() && !fits(item.chain)) ++item.chain;
  if (item.chain == chain_lengths_.size()) {
    chain_lengths_.push_back(0);
    is_chain_optional_.push_back(item.is_optional);
  }
  item.position = chain_lengths_[item.chain]++;
}

bool OrderItems::is_one_order() const {
  ItemId last = kNoItem;
  for (ItemId id = 0; id < items_.size(); ++id) {
    if (!items_[id].observation.is_seen) continue;
    if (last != kNoItem && !IsBefore(last, id)) return false;
    last = id;
  }
  return true;
}

std::optional<observe::BadInput> OrderItems::Prepare(bool is_in_time, const std::vector<Overtaking>& overtakings,
                                                     EventReference& where) {
  // Without clocks the canonical order is node after node: how much must come before an event says more of its time.
  std::vector<std::uint64_t> levels(items_.size());
  for (std::size_t i = 0; i < items_.size(); ++i) {
    for (const ItemId before : items_[i].after) levels[i] = std::max(levels[i], levels[before] + 1);
  }
  constexpr std::uint64_t kLast = UINT64_MAX / 2;
  for (std::size_t i = 0; i < items_.size(); ++i) {
    // An operation is as urgent as its return, the item behind the effect.
    const std::uint64_t level = levels[items_[i].is_effect && !items_[i].is_optional ? i + 1 : i];
    items_[i].rank = is_in_time ? i : (level << 32U) + i;
    if (!overtakings.empty()) items_[i].rank = RankAmong(overtakings, items_[i].number);
    if (items_[i].is_optional) items_[i].rank = kLast + i;
  }
  return JoinGroups(where);
}

// --- groups
//
// Events of several nodes that are one step: where it stands among the others.
//
// The step is at the last event of its group. Which that is nobody knows of events that nothing orders; so it comes
// behind all that precedes any of them, and before all that follows one of them that could be the last.

std::optional<observe::BadInput> OrderItems::JoinGroups(EventReference& where) {
  std::vector<ItemId> step_of(items_.size(), kNoItem);  // by event that could be the last of its group
  bool is_any_open = false;
  for (const auto& [name, members] : groups_) {
    const ItemId step = members.back();
    for (const ItemId member : members) {
      const bool is_last =
          std::none_of(members.begin(), members.end(), [&](ItemId one) { return IsBefore(member, one); });
      if (!is_last || member == step) continue;
      step_of[member] = step;
      is_any_open = true;
    }
  }
  if (!is_any_open) return std::nullopt;
  std::vector<std::vector<ItemId>> behind(items_.size());
  std::vector<std::size_t> waits_for(items_.size());
  std::priority_queue<ItemId, std::vector<ItemId>, std::greater<>> ready;
  for (ItemId id = 0; id < items_.size(); ++id) {
    NumberList& after = items_[id].after;
    for (std::size_t i = 0, count = after.size(); i < count; ++i) {
      if (step_of[after[i]] != kNoItem) after.push_back(step_of[after[i]]);
    }
  }
  for (ItemId member = 0; member < items_.size(); ++member) {
    if (step_of[member] != kNoItem) items_[step_of[member]].after.push_back(member);
  }
  for (ItemId id = 0; id < items_.size(); ++id) {
    NumberList& after = items_[id].after;
    after.SortUnique();
    for (const ItemId before : after) behind[before].push_back(id);
    waits_for[id] = after.size();
    if (after.empty()) ready.push(id);
  }
  std::vector<ItemId> order;
  while (!ready.empty()) {
    const ItemId id = ready.top();
    ready.pop();
    order.push_back(id);
    for (const ItemId next : behind[id]) {
      if (--waits_for[next] == 0) ready.push(next);
    }
  }
  if (order.size() == items_.size()) {
    Renumber(order);
    return std::nullopt;
  }
  for (const auto& [name, members] : groups_) {
    if (waits_for[members.back()] == 0) continue;
    where = items_[members.back()].where;
    return observe::BadInput{
        "group", "the group " + name + " is no one step: others have to come both before and after it", name,
        "events that can happen at once", "see what stands between its events, and which groups that is in"};
  }
  return std::nullopt;
}

// Predecessors have smaller numbers again. Items that are not in the order are dropped.
void OrderItems::Renumber(const std::vector<ItemId>& order) {
  std::vector<ItemId> number(items_.size(), kNoItem);
  for (ItemId id = 0; id < order.size(); ++id) number[order[id]] = id;
  std::vector<OrderItem> items;
  items.reserve(order.size());
  for (const ItemId id : order) items.push_back(std::move(items_[id]));
  items_.clear();
  chain_lengths_.clear();
  is_chain_optional_.clear();
  for (OrderItem& item : items) {
    for (ItemId& before : item.after) before = number[before];
    item.after.resize(std::remove(item.after.begin(), item.after.end(), kNoItem) - item.after.begin());
    if (item.closed_by != kNoItem) item.closed_by = number[item.closed_by];
    Place(items_.emplace_back(std::move(item)));
  }
}

// --- items that no later event can precede

std::optional<std::vector<std::uint32_t>> OrderItems::SettledBy(const std::vector<ItemRef>& last_items) const {
  // What joins events may change what is here.
  if (has_groups()) return std::nullopt;
  std::vector<std::uint32_t> settled = chain_lengths_;
  for (const ItemRef& last : last_items) {
    const ItemId id = Find(*last);
    if (id == kNoItem) return std::nullopt;
    const OrderItem& item = items_[id];
    for (std::uint32_t chain = 0; chain < settled.size(); ++chain) {
      std::uint32_t before = chain < item.clock.size() ? item.clock[chain] : 0;
      if (chain == item.chain) before = item.position + 1;
      settled[chain] = std::min(settled[chain], before);
    }
  }
  return settled;
}

bool OrderItems::IsAnySettled(const std::vector<std::uint32_t>& settled, std::uint64_t index) const {
  return std::any_of(items_.begin(), items_.end(), [&](const OrderItem& item) {
    return item.where.index >= index && !item.is_optional && item.position < settled[item.chain];
  });
}

void OrderItems::LeaveOpen(const std::vector<std::uint32_t>& settled) {
  for (OrderItem& item : items_) {
    const bool is_settled = item.chain < settled.size() && item.position < settled[item.chain];
    item.is_optional = item.is_optional || !is_settled;
  }
  std::vector<ItemId> order(items_.size());
  std::iota(order.begin(), order.end(), 0);
  Renumber(order);  // chains are optional or not
}

}  // namespace kelpie::refine
