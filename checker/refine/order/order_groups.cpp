// Events of several nodes that are one step: where it stands among the others.
//
// The step is at the last event of its group. Which that is nobody knows of events that nothing orders; so it comes
// behind all that precedes any of them, and before all that follows one of them that could be the last.
#include <algorithm>
#include <queue>

#include "checker/refine/order/order_items.h"

namespace kelpie::refine {

bool OrderItems::IsBefore(ItemId first, ItemId second) const {
  const OrderItem& one = items_[first];
  const std::vector<std::uint32_t>& clock = items_[second].clock;
  return one.chain < clock.size() && clock[one.chain] > one.position;
}

bool OrderItems::has_open_groups() const {
  return std::any_of(groups_.begin(), groups_.end(),
                     [&](const auto& group) { return !items_[group.second.back()].observation.is_seen; });
}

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
  for (ItemId id = 0; id < items_.size(); ++id) {
    std::vector<ItemId>& after = items_[id].after;
    for (std::size_t i = 0, count = after.size(); i < count; ++i) {
      if (step_of[after[i]] != kNoItem) after.push_back(step_of[after[i]]);
    }
  }
  for (ItemId member = 0; member < items_.size(); ++member) {
    if (step_of[member] != kNoItem) items_[step_of[member]].after.push_back(member);
  }
  for (ItemId id = 0; id < items_.size(); ++id) {
    std::vector<ItemId>& after = items_[id].after;
    std::sort(after.begin(), after.end());
    after.erase(std::unique(after.begin(), after.end()), after.end());
    for (const ItemId before : after) behind[before].push_back(id);
    waits_for[id] = after.size();
  }
  std::priority_queue<ItemId, std::vector<ItemId>, std::greater<>> ready;
  for (ItemId id = 0; id < items_.size(); ++id) {
    if (waits_for[id] == 0) ready.push(id);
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

// Predecessors have smaller numbers again.
void OrderItems::Renumber(const std::vector<ItemId>& order) {
  std::vector<ItemId> number(items_.size());
  for (ItemId id = 0; id < order.size(); ++id) number[order[id]] = id;
  std::vector<OrderItem> items;
  for (const ItemId id : order) items.push_back(std::move(items_[id]));
  items_.clear();
  chain_lengths_.clear();
  is_chain_optional_.clear();
  for (OrderItem& item : items) {
    for (ItemId& before : item.after) before = number[before];
    if (item.closed_by != kNoItem) item.closed_by = number[item.closed_by];
    Push(std::move(item));
  }
}

}  // namespace kelpie::refine
