// The largest cut that some order explains, of a trace that none explains whole: where people look for the reason.
#include <algorithm>
#include <deque>
#include <set>
#include <utility>

#include "checker/refine/order/order_search.h"

namespace kelpie::refine {

namespace {
// Beyond what one order shows, which is mostly right.
constexpr std::size_t kItemsMax = 100;
constexpr std::size_t kTakesMax = 100'000;    // searches for steps
constexpr std::size_t kLooksMax = 4'000'000;  // at chains
}  // namespace

// Events of the cut that an order leads to, and the first item that is outside.
OrderSearch::Extent OrderSearch::ExtentOf(const std::vector<Step>& order) const {
  std::vector<bool> is_done(items_.size(), false);
  for (const Step& step : order) is_done[step.step.item] = true;
  Extent extent = {0, static_cast<ItemId>(items_.size())};
  for (ItemId id = 0; id < items_.size(); ++id) {
    const OrderItem& item = items_[id];
    if (!item.is_chosen()) {
      is_done[id] = std::all_of(item.after.begin(), item.after.end(), [&](ItemId before) { return is_done[before]; });
    }
    const bool is_event = !item.is_effect && !item.is_lost;
    if (is_done[id] && is_event) ++extent.first;
    if (!is_done[id] && !item.is_optional) extent.second = std::min(extent.second, id);
  }
  return extent;
}

// The first item that some part has no way behind; kNoItem: none was refuted. Parts that are hard are searched until
// they are behind that, so that no event of theirs is blamed, and no further.
ItemId OrderSearch::SearchUpToFailure(const eval::State& initial) {
  ItemId failure = kNoItem;
  std::deque<std::pair<PartSearch*, PartSearch::Attempt>> open;
  for (const auto& part : parts_) open.emplace_back(part.get(), part->AttemptFrom(part->Root(initial)));
  for (; !open.empty(); open.pop_front()) {
    auto& [part, attempt] = open.front();
    if (attempt.spent > 0 && part->ReachFrom(attempt.config) > failure) continue;
    if (part->GoOn(attempt)) open.push_back(open.front());
    if (attempt.is_viable == false) failure = std::min(failure, part->ReachFrom(attempt.config));
  }
  return failure;
}

// As those of a history that one observer wrote: then a cut is as large as its first event outside is late.
bool OrderSearch::AreEventsInTurn() const {
  const OrderItem* last = nullptr;
  for (const OrderItem& item : items_) {
    if (item.is_effect || item.is_lost) continue;
    if (last != nullptr && (last->chain >= item.clock.size() || item.clock[last->chain] <= last->position))
      return false;
    last = &item;
  }
  return true;
}

// Each part goes as far as its search went, while the others let it; then whatever is accepted, until nothing is.
std::vector<OrderSearch::Step> OrderSearch::TakeWhatGoes(const eval::State& initial, PartSearch::Measure measure) {
  std::vector<Step> order;
  std::vector<ConfigId> at;
  std::vector<std::vector<PartSearch::Step>> guides;  // last one first
  for (const auto& part : parts_) {
    at.push_back(part->Root(initial));
    guides.push_back(part->LongestFrom(at.back(), measure));
    std::reverse(guides.back().begin(), guides.back().end());
  }
  bool is_guided = true;
  std::vector<std::vector<ItemId>> refused(parts_.size());  // until their part's state is another one
  std::vector<std::size_t> waits_for(items_.size());
  std::set<std::pair<std::uint64_t, ItemId>> ready;
  std::vector<ItemId> happened;
  const auto arrive = [&](ItemId item) {
    if (!items_[item].is_chosen()) {
      happened.push_back(item);
    } else {
      ready.emplace(items_[item].rank, item);
    }
  };
  const auto settle = [&] {
    while (!happened.empty()) {
      const ItemId item = happened.back();
      happened.pop_back();
      for (const ItemId behind : Behind(item)) {
        if (--waits_for[behind] == 0) arrive(behind);
      }
    }
  };
  for (ItemId item = 0; item < items_.size(); ++item) waits_for[item] = items_[item].after.size();
  for (ItemId item = 0; item < items_.size(); ++item) {
    if (items_[item].after.empty()) arrive(item);
  }
  settle();
  const auto again = [&](std::size_t part) {
    for (const ItemId item : std::exchange(refused[part], {})) ready.emplace(items_[item].rank, item);
  };
  while (!ready.empty()) {
    const ItemId item = ready.begin()->second;
    ready.erase(ready.begin());
    const std::size_t part = part_of_[item];
    std::optional<ConfigId> next;
    if (is_guided && !guides[part].empty() && guides[part].back().item == item) {
      next = guides[part].back().next;
      guides[part].pop_back();
    } else if (!is_guided && !items_[item].is_optional) {
      const std::vector<ConfigId> nexts = parts_[part]->Take(at[part], item);
      if (!nexts.empty()) next = nexts.front();
    }
    if (next) {
      at[part] = *next;
      order.push_back({part, {item, *next}});
      again(part);
      happened.push_back(item);
      settle();
    } else {
      refused[part].push_back(item);
    }
    if (!ready.empty() || !is_guided) continue;
    is_guided = false;
    for (std::size_t other = 0; other < parts_.size(); ++other) again(other);
  }
  return order;
}

// Every order, within limits, by cuts that are not looked at twice.
class OrderSearch::AllCuts {
 public:
  explicit AllCuts(OrderSearch& search) : search_(search) {
    for (std::size_t part = 0; part < search.parts_.size(); ++part) all_.parts.push_back(part);
  }

  // False: a limit was reached.
  bool Look(const eval::State& initial, Extent& largest, std::vector<Step>& order) {
    Configs roots;
    for (const auto& part : search_.parts_) roots.push_back(part->Root(initial));
    struct Cut {
      Configs at;
      std::vector<Step> choices;
    };
    std::vector<Cut> stack;
    std::vector<Step> taken;
    const auto begin = [&](Configs at) {
      Cut cut{std::move(at), {}};
      cut.choices = StepsFrom(cut.at);
      if (cut.choices.empty()) {
        const Extent extent = search_.ExtentOf(taken);
        if (extent > largest) {
          largest = extent;
          order = taken;
        }
      }
      stack.push_back(std::move(cut));
    };
    if (seen_.insert(roots).second) begin(std::move(roots));
    while (!stack.empty()) {
      if (takes_ > kTakesMax || looks_ > kLooksMax) return false;
      Cut& top = stack.back();
      if (top.choices.empty()) {
        stack.pop_back();
        if (!taken.empty()) taken.pop_back();
        continue;
      }
      const Step step = top.choices.back();
      top.choices.pop_back();
      Configs next = top.at;
      next[step.part] = step.step.next;
      if (!seen_.insert(next).second) continue;
      taken.push_back(step);
      begin(std::move(next));
    }
    return true;
  }

 private:
  std::vector<Step> StepsFrom(const Configs& at) {
    std::vector<Step> steps;
    for (const std::size_t part : all_.parts) {
      for (const ItemId item : search_.parts_[part]->Available(at[part])) {
        looks_ += all_.parts.size();
        if (!search_.IsNext(all_, at, part, item)) continue;
        ++takes_;
        for (const ConfigId next : search_.parts_[part]->Take(at[part], item)) steps.push_back({part, {item, next}});
      }
    }
    return steps;
  }

  OrderSearch& search_;
  Group all_;
  std::set<Configs> seen_;
  std::size_t takes_ = 0;
  std::size_t looks_ = 0;
};

void OrderSearch::FindLargest(const std::vector<eval::State>& initial_states, OrderAnswer& answer) {
  std::vector<Step> order;
  Extent largest = {0, 0};
  ItemId failure = 0;  // no order from any initial state gets behind it
  for (const eval::State& initial : initial_states) {
    failure = std::max(failure, SearchUpToFailure(initial));
    for (const auto measure : {PartSearch::Measure::kCount, PartSearch::Measure::kFirstOutside}) {
      std::vector<Step> one = TakeWhatGoes(initial, measure);
      const Extent extent = ExtentOf(one);
      if (extent <= largest) continue;
      largest = extent;
      order = std::move(one);
    }
  }
  answer.is_largest = answer.kind == Kind::kNone;
  // What is reached from two initial states counts for the first alone.
  const bool is_at_failure = initial_states.size() == 1 && largest.second == failure && AreEventsInTurn();
  if (is_at_failure || items_.size() > kItemsMax) {
    // A single part was searched to its end, and where it has no effects its items are the events.
    const bool is_counted = parts_.size() == 1 && std::none_of(items_.begin(), items_.end(),
                                                               [](const OrderItem& item) { return item.is_effect; });
    answer.is_largest = answer.is_largest && (is_at_failure || is_counted);
    answer.order = PlacedOrder(order);
    return;
  }
  AllCuts cuts(*this);
  for (const eval::State& initial : initial_states) {
    answer.is_largest = answer.is_largest && cuts.Look(initial, largest, order);
    if (!answer.is_largest) break;
  }
  answer.order = PlacedOrder(order);
}

}  // namespace kelpie::refine
