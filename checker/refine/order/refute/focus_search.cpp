#include "checker/refine/order/refute/focus_search.h"

#include <algorithm>
#include <iterator>

#include "checker/refine/order/order_split.h"
#include "checker/refine/order/part_search.h"

namespace kelpie::refine {

namespace {

// Keeps the items that may precede a near one. Those that must come first; returns their number.
ItemId SortByNeed(std::vector<PendingItem*>& pending) {
  std::vector<PendingItem*> near;
  std::ranges::copy_if(pending, std::back_inserter(near), &PendingItem::is_near);
  std::erase_if(pending, [&](const PendingItem* item) {
    return std::ranges::all_of(near, [&](const PendingItem* one) { return item->stamp->Follows(*one->stamp); });
  });
  const auto rest = std::stable_partition(pending.begin(), pending.end(), [&](const PendingItem* item) {
    return item->is_near ||
           std::ranges::any_of(near, [&](const PendingItem* one) { return one->stamp->Follows(*item->stamp); });
  });
  return static_cast<ItemId>(rest - pending.begin());
}

OrderItem OrderItemOf(const PendingItem& pending) {
  OrderItem item{ItemContent(pending)};
  item.chain = pending.stamp->chain;
  item.position = pending.stamp->position;
  for (const std::uint32_t count : pending.stamp->clock) item.clock.push_back(count);
  item.rank = item.number = pending.stamp->number;
  return item;
}

}  // namespace

std::optional<bool> SearchAroundFocus(std::vector<PendingItem*> pending, const FactoredFrontier& frontier,
                                      PendingStepper& steps, CutBudget& budget, std::uint64_t hidden_max) {
  budget.horizon = SortByNeed(pending);
  std::vector<OrderItem> items;
  OrderProblem problem{.setup = steps.setup(), .items = items};
  for (const PendingItem* item : pending) {
    items.push_back(OrderItemOf(*item));
    problem.footprints.push_back(item->footprint);
    problem.is_quiet.push_back(item->is_quiet);
    problem.is_relaxed.push_back(!item->is_near);
  }
  problem.find_steps = [&, before = steps.hidden_step_count()](const eval::State& state, ItemId item) {
    if (steps.hidden_step_count() - before <= hidden_max) return steps.After(state, *pending[item]);
    budget.cuts_max = 0;  // so the missing successors refute nothing
    return Frontier();
  };
  const auto parts = SplitItems(items, problem.footprints, {}, steps.setup().overlooked);
  const std::vector<ItemId>& ids = *std::ranges::find_if(
      parts, [&](const auto& part) { return std::ranges::binary_search(part, budget.horizon - 1); });
  std::vector<PendingItem*> members;
  members.reserve(ids.size());
  for (const ItemId id : ids) members.push_back(pending[id]);
  const std::optional<FactoredFrontier::Starts> starts = frontier.StartsOf(members);
  if (!starts) return std::nullopt;
  steps.Reset();
  for (const auto& start : *starts) {
    std::vector<ItemId> left = ids;
    std::erase_if(left, [&](ItemId id) { return std::ranges::count(start.first, items[id].number) > 0; });
    budget.cuts += left.size();
    PartSearch search(problem, left, nullptr, budget);
    for (const eval::State& state : start.second) {
      const std::optional<bool> is_viable = search.IsViable(search.Root(state));
      if (is_viable != false) return is_viable;
      if (!steps.is_exact() || budget.is_spent()) return std::nullopt;
    }
  }
  return false;
}

}  // namespace kelpie::refine
