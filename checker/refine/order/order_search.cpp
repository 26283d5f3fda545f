#include "checker/refine/order/order_search.h"

#include <algorithm>
#include <deque>
#include <numeric>
#include <set>
#include <utility>

namespace kelpie::refine {

OrderSearch::OrderSearch(const std::vector<OrderItem>& items, const std::vector<std::vector<ItemId>>& parts,
                         const std::vector<bool>& is_quiet, const PartSearch::FindSteps& find_steps,
                         std::uint64_t cuts_max)
    : items_(items),
      ids_(parts),
      is_quiet_(is_quiet),
      find_steps_(find_steps),
      budget_{cuts_max, 0},
      part_of_(items.size()),
      behind_first_(items.size() + 2) {
  for (const std::vector<ItemId>& part : parts) {
    for (const ItemId item : part) part_of_[item] = parts_.size();
    parts_.push_back(std::make_unique<PartSearch>(items, part, nullptr, is_quiet, find_steps, budget_));
  }
  // Counted two places behind their own, the places come to stand where they belong as they are filled.
  for (const OrderItem& item : items) {
    for (const ItemId before : item.after) ++behind_first_[before + 2];
  }
  std::partial_sum(behind_first_.begin(), behind_first_.end(), behind_first_.begin());
  behind_.resize(behind_first_.back());
  for (ItemId item = 0; item < items.size(); ++item) {
    for (const ItemId before : items[item].after) behind_[behind_first_[before + 1]++] = item;
  }
}

OrderAnswer OrderSearch::Run(const std::vector<eval::State>& initial_states) {
  OrderAnswer answer;
  for (const eval::State& initial : initial_states) {
    const Kind kind = FindFrom(initial, answer.order);
    if (kind == Kind::kNone) continue;
    answer.kind = kind;
    break;
  }
  answer.cuts = budget_.cuts;
  if (answer.kind != Kind::kFound) FindLargest(initial_states, answer);
  return answer;
}

OrderAnswer OrderSearch::Refute(const std::vector<eval::State>& initial_states) {
  OrderAnswer answer;
  const bool is_none = std::all_of(initial_states.begin(), initial_states.end(),
                                   [&](const eval::State& initial) { return SearchEach(initial) == Kind::kNone; });
  answer.kind = is_none ? Kind::kNone : Kind::kSpent;
  answer.cuts = budget_.cuts;
  return answer;
}

// By turns: one without an order refutes all, however long the others would take.
OrderSearch::Kind OrderSearch::SearchEach(const eval::State& initial) {
  std::deque<std::pair<PartSearch*, PartSearch::Attempt>> open;
  for (const auto& part : parts_) open.emplace_back(part.get(), part->AttemptFrom(part->Root(initial)));
  for (; !open.empty(); open.pop_front()) {
    auto& [part, attempt] = open.front();
    if (part->GoOn(attempt)) {
      open.push_back(open.front());
    } else if (attempt.is_viable != true) {
      return attempt.is_viable.has_value() ? Kind::kNone : Kind::kSpent;
    }
  }
  return Kind::kFound;
}

PlacedItem OrderSearch::Placed(const Step& step) const {
  PlacedItem placed{step.step.item, std::nullopt};
  if (items_[step.step.item].is_lost || parts_.size() == 1) placed.state = parts_[step.part]->StateOf(step.step.next);
  return placed;
}

std::vector<PlacedItem> OrderSearch::PlacedOrder(const std::vector<Step>& steps) const {
  std::vector<PlacedItem> order;
  for (const Step& step : steps) order.push_back(Placed(step));
  return order;
}

OrderSearch::Kind OrderSearch::FindFrom(const eval::State& initial, std::vector<PlacedItem>& order) {
  if (const Kind kind = SearchEach(initial); kind != Kind::kFound) return kind;
  Configs roots;
  std::vector<Group> groups;
  for (std::size_t part = 0; part < parts_.size(); ++part) {
    roots.push_back(parts_[part]->Root(initial));
    groups.push_back({{part}, {}});
    for (const PartSearch::Step& step : parts_[part]->LongestFrom(roots.back()))
      groups.back().order.push_back({part, step});
  }
  while (true) {
    order.clear();
    const std::vector<std::size_t> circle = PutTogether(groups, order);
    if (circle.empty()) return Kind::kFound;
    if (groups.size() == parts_.size()) {
      if (auto in_turn = FindInTurn(initial)) {
        order = std::move(*in_turn);
        return Kind::kFound;
      }
    }
    Group joined;
    for (const std::size_t group : circle) {
      joined.parts.insert(joined.parts.end(), groups[group].parts.begin(), groups[group].parts.end());
    }
    std::sort(joined.parts.begin(), joined.parts.end());
    for (auto group = circle.rbegin(); group != circle.rend(); ++group) {
      groups.erase(groups.begin() + static_cast<std::ptrdiff_t>(*group));
    }
    if (const Kind kind = SolveTogether(joined, roots); kind != Kind::kFound) return kind;
    groups.push_back(std::move(joined));
  }
}

bool OrderSearch::IsNext(const Group& group, const Configs& at, std::size_t part, ItemId item) const {
  return std::all_of(group.parts.begin(), group.parts.end(),
                     [&](std::size_t other) { return other == part || parts_[other]->IsBehind(at[other], item); });
}

// First the steps that the parts' own searches found, since mostly these do; then, by rank, all that can be next.
OrderSearch::Frame OrderSearch::Begin(const Group& group, Configs at) const {
  Frame frame{std::move(at), {}, {}, {}};
  const auto is_later = [&](const Choice& a, const Choice& b) { return items_[a.item].rank > items_[b.item].rank; };
  for (const std::size_t part : group.parts) {
    for (const ItemId item : parts_[part]->Available(frame.at[part])) {
      if (IsNext(group, frame.at, part, item)) frame.choices.push_back({part, item});
    }
  }
  std::stable_sort(frame.choices.begin(), frame.choices.end(), is_later);
  std::vector<Choice> known;
  for (const std::size_t part : group.parts) {
    const auto next = parts_[part]->NextOf(frame.at[part]);
    if (next && IsNext(group, frame.at, part, next->item)) known.push_back({part, next->item});
  }
  std::stable_sort(known.begin(), known.end(), is_later);
  frame.choices.insert(frame.choices.end(), known.begin(), known.end());
  return frame;
}

// The next step behind which each part can still be explained by itself. What takes long to decide comes last.
std::optional<OrderSearch::Step> OrderSearch::NextHopeful(Frame& frame) {
  constexpr std::uint64_t kEffort = 1'000;
  while (!budget_.is_spent()) {
    if (!frame.nexts.empty()) {
      const Step step = frame.nexts.back();
      frame.nexts.pop_back();
      const bool is_last = frame.choices.empty();
      const std::optional<bool> is_viable = parts_[step.part]->IsViable(step.step.next, is_last ? UINT64_MAX : kEffort);
      if (is_viable.value_or(false)) return step;
      if (!is_viable && !is_last) frame.doubtful.push_back(step);
    } else if (!frame.choices.empty()) {
      const Choice choice = frame.choices.back();
      frame.choices.pop_back();
      for (const ConfigId next : parts_[choice.part]->Take(frame.at[choice.part], choice.item))
        frame.nexts.push_back({choice.part, {choice.item, next}});
    } else if (!frame.doubtful.empty()) {
      frame.nexts = std::exchange(frame.doubtful, {});
    } else {
      return std::nullopt;
    }
  }
  return std::nullopt;
}

OrderSearch::Kind OrderSearch::SolveTogether(Group& group, const Configs& roots) {
  std::set<Configs> seen;
  std::vector<Frame> stack;
  std::vector<Step> taken;
  stack.push_back(Begin(group, roots));
  while (!stack.empty()) {
    const bool is_done = std::all_of(group.parts.begin(), group.parts.end(),
                                     [&](std::size_t part) { return parts_[part]->IsDone(stack.back().at[part]); });
    if (is_done) {
      group.order = std::move(taken);
      return Kind::kFound;
    }
    const std::optional<Step> step = NextHopeful(stack.back());
    if (budget_.is_spent()) return Kind::kSpent;
    if (!step) {
      stack.pop_back();
      if (!taken.empty()) taken.pop_back();
      continue;
    }
    Configs next = stack.back().at;
    next[step->part] = step->step.next;
    if (!seen.insert(next).second) continue;
    ++budget_.cuts;
    taken.push_back(*step);
    stack.push_back(Begin(group, std::move(next)));
  }
  return Kind::kNone;
}

std::vector<std::size_t> OrderSearch::PutTogether(const std::vector<Group>& groups,
                                                  std::vector<PlacedItem>& order) const {
  std::vector<std::size_t> waits_for(items_.size());
  std::vector<bool> is_done(items_.size(), false);
  std::vector<std::size_t> at(groups.size(), 0);
  std::vector<std::size_t> group_of(parts_.size());
  std::set<std::pair<std::uint64_t, std::size_t>> ready;  // rank of a group's next item, group
  for (std::size_t group = 0; group < groups.size(); ++group) {
    for (const std::size_t part : groups[group].parts) group_of[part] = group;
  }
  const auto next_of = [&](std::size_t group) {
    return at[group] < groups[group].order.size() ? groups[group].order[at[group]].step.item : kNoItem;
  };
  const auto look_at = [&](std::size_t group) {
    const ItemId next = next_of(group);
    if (next != kNoItem && waits_for[next] == 0) ready.emplace(items_[next].rank, group);
  };
  std::vector<ItemId> pending;
  const auto finish = [&](ItemId first) {
    pending.push_back(first);
    while (!pending.empty()) {
      const ItemId item = pending.back();
      pending.pop_back();
      is_done[item] = true;
      for (const ItemId behind : Behind(item)) {
        if (--waits_for[behind] > 0) continue;
        if (!items_[behind].is_chosen()) {
          pending.push_back(behind);
        } else if (next_of(group_of[part_of_[behind]]) == behind) {
          look_at(group_of[part_of_[behind]]);
        }
      }
    }
  };
  for (ItemId item = 0; item < items_.size(); ++item) waits_for[item] = items_[item].after.size();
  for (ItemId item = 0; item < items_.size(); ++item) {
    if (items_[item].after.empty() && !items_[item].is_chosen()) finish(item);
  }
  ready.clear();
  for (std::size_t group = 0; group < groups.size(); ++group) look_at(group);
  while (!ready.empty()) {
    const std::size_t group = ready.begin()->second;
    ready.erase(ready.begin());
    const Step& step = groups[group].order[at[group]++];
    order.push_back(Placed(step));
    finish(step.step.item);
    look_at(group);
  }
  const bool is_all = std::all_of(groups.begin(), groups.end(), [&](const Group& group) {
    return at[static_cast<std::size_t>(&group - groups.data())] == group.order.size();
  });
  return is_all ? std::vector<std::size_t>() : FindCircle(groups, at, is_done);
}

// Each group's next item waits for one of another group, which stands behind that group's next item: follow them until
// a group comes again.
std::vector<std::size_t> OrderSearch::FindCircle(const std::vector<Group>& groups, const std::vector<std::size_t>& at,
                                                 const std::vector<bool>& is_done) const {
  std::vector<std::size_t> group_of(parts_.size());
  for (std::size_t group = 0; group < groups.size(); ++group) {
    for (const std::size_t part : groups[group].parts) group_of[part] = group;
  }
  std::size_t group = 0;
  while (at[group] == groups[group].order.size()) ++group;
  std::vector<std::size_t> path;
  while (std::find(path.begin(), path.end(), group) == path.end()) {
    path.push_back(group);
    ItemId item = groups[group].order[at[group]].step.item;
    do {
      const auto& after = items_[item].after;
      item = *std::find_if(after.begin(), after.end(), [&](ItemId before) { return !is_done[before]; });
    } while (!items_[item].is_chosen());
    group = group_of[part_of_[item]];
  }
  path.erase(path.begin(), std::find(path.begin(), path.end(), group));
  std::sort(path.begin(), path.end());
  return path;
}

}  // namespace kelpie::refine
