// Parts whose orders contradict each other, searched again one after another: what an order found so far says of two
// items that do not commute holds for all parts behind it, so that no circle can arise.
#include <algorithm>
#include <numeric>
#include <queue>

#include "checker/refine/order/order_search.h"

namespace kelpie::refine {

namespace {
constexpr std::size_t kPartsMax = 200;        // of more, the circle alone is searched
constexpr std::uint64_t kEffortMax = 50'000;  // cuts for one part
}  // namespace

struct OrderSearch::Turns {
  const OrderSearch& search;
  std::vector<std::vector<ItemId>> after;  // by item, beside OrderItem::after
  Clocks clocks;
  std::vector<ItemId> order;  // all items, by what comes before them and then by rank
  std::vector<bool> is_taken;

  explicit Turns(const OrderSearch& all) : search(all), after(all.items_.size()), is_taken(all.items_.size(), false) {
    Sort();
  }

  // Items that change nothing may stand anywhere between the same two that may.
  void Obey(const std::vector<PartSearch::Step>& steps) {
    ItemId last = kNoItem;
    std::vector<ItemId> quiet;
    for (const PartSearch::Step& step : steps) {
      is_taken[step.item] = true;
      if (last != kNoItem) after[step.item].push_back(last);
      if (search.is_quiet_[step.item]) {
        quiet.push_back(step.item);
        continue;
      }
      after[step.item].insert(after[step.item].end(), quiet.begin(), quiet.end());
      quiet.clear();
      last = step.item;
    }
    Sort();
  }

  void Sort() {
    const std::vector<OrderItem>& items = search.items_;
    std::vector<std::vector<ItemId>> behind(items.size());
    std::vector<std::size_t> waits_for(items.size());
    std::priority_queue<std::pair<std::uint64_t, ItemId>, std::vector<std::pair<std::uint64_t, ItemId>>, std::greater<>>
        ready;
    clocks.assign(items.size(), {});
    order.clear();
    for (ItemId id = 0; id < items.size(); ++id) {
      for (const ItemId before : items[id].after) behind[before].push_back(id);
      for (const ItemId before : after[id]) behind[before].push_back(id);
      waits_for[id] = items[id].after.size() + after[id].size();
      if (waits_for[id] == 0) ready.emplace(items[id].rank, id);
    }
    while (!ready.empty()) {
      const ItemId id = ready.top().second;
      ready.pop();
      order.push_back(id);
      const std::uint32_t chain = items[id].chain;
      for (const ItemId next : behind[id]) {
        std::vector<std::uint32_t>& clock = clocks[next];
        clock.resize(std::max<std::size_t>({clock.size(), clocks[id].size(), chain + 1}));
        for (std::size_t i = 0; i < clocks[id].size(); ++i) clock[i] = std::max(clock[i], clocks[id][i]);
        clock[chain] = std::max(clock[chain], items[id].position + 1);
        if (--waits_for[next] == 0) ready.emplace(items[next].rank, next);
      }
    }
  }
};

std::optional<std::vector<PlacedItem>> OrderSearch::FindInTurn(const eval::State& initial) {
  if (parts_.size() > kPartsMax) return std::nullopt;
  std::vector<std::size_t> sequence(parts_.size());
  std::iota(sequence.begin(), sequence.end(), 0);
  // A part that cannot obey the others comes first the next time.
  for (std::size_t round = 0; round < 2 * parts_.size() && !budget_.is_spent(); ++round) {
    Turns turns(*this);
    std::size_t turn = 0;
    for (; turn < sequence.size(); ++turn) {
      PartSearch part(items_, ids_[sequence[turn]], &turns.clocks, is_quiet_, find_steps_, budget_);
      const ConfigId root = part.Root(initial);
      if (!part.IsViable(root, kEffortMax).value_or(false)) break;
      turns.Obey(part.LongestFrom(root));
    }
    if (turn == sequence.size()) {
      std::vector<PlacedItem> order;
      for (const ItemId item : turns.order) {
        if (turns.is_taken[item]) order.push_back({item, std::nullopt});
      }
      return order;
    }
    std::rotate(sequence.begin(), sequence.begin() + static_cast<std::ptrdiff_t>(turn),
                sequence.begin() + static_cast<std::ptrdiff_t>(turn) + 1);
  }
  return std::nullopt;
}

}  // namespace kelpie::refine
