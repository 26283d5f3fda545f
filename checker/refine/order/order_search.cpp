#include "checker/refine/order/order_search.h"

#include <algorithm>
#include <deque>
#include <numeric>
#include <queue>
#include <set>
#include <utility>

namespace kelpie::refine {

OrderSearch::OrderSearch(const OrderProblem& problem, const std::vector<std::vector<ItemId>>& parts, CutBudget budget)
    : problem_(problem),
      items_(problem.items),
      ids_(parts),
      budget_(budget),
      part_of_(items_.size()),
      behind_first_(items_.size() + 2) {
  const std::vector<OrderItem>& items = items_;
  for (const std::vector<ItemId>& part : parts) {
    for (const ItemId item : part) part_of_[item] = parts_.size();
    parts_.push_back(std::make_unique<PartSearch>(problem, part, nullptr, budget_));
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
  budget_.has_choices = budget_.has_choices || initial_states.size() > 1;
  for (const eval::State& initial : initial_states) {
    answer.kind = FindFrom(initial, answer.order);
    if (answer.kind != Kind::kNone) break;
  }
  answer.cuts = budget_.cuts;
  answer.is_at_limit = budget_.is_spent() || budget_.has_stalled;
  if (answer.kind != Kind::kFound) FindLargest(initial_states, answer);
  return answer;
}

OrderAnswer OrderSearch::Refute(const std::vector<eval::State>& initial_states) {
  const auto has_none = [&](const eval::State& initial) { return SearchEach(initial) == Kind::kNone; };
  const bool is_none = std::ranges::all_of(initial_states, has_none);
  return {.kind = is_none ? Kind::kNone : Kind::kSpent, .cuts = budget_.cuts};
}

// By turns: one without an order refutes all, however long the others would take.
OrderSearch::Kind OrderSearch::SearchEach(const eval::State& initial) {
  std::deque<std::pair<PartSearch*, PartSearch::Attempt>> open;
  for (const auto& part : parts_) open.emplace_back(part.get(), part->AttemptFrom(initial));
  Kind kind = Kind::kFound;
  for (; !open.empty(); open.pop_front()) {
    auto& [part, attempt] = open.front();
    if (part->GoOn(attempt)) {
      open.push_back(std::move(open.front()));
    } else if (attempt.is_viable == false) {
      return Kind::kNone;
    } else if (!attempt.is_viable.has_value()) {
      kind = Kind::kSpent;
      if (budget_.is_spent()) break;
    }
  }
  return kind;
}

void OrderSearch::JoinStates(eval::State state, std::vector<PlacedItem>& order) const {
  for (PlacedItem& placed : order) {
    for (const Access& access : problem_.footprints[placed.item].accesses) {
      if (access.is_write)
        SetPath(access.key, ValueOfPath((*placed.state)[access.slot], access.key), state[access.slot]);
    }
    placed.state = state;
  }
}

std::vector<PlacedItem> OrderSearch::PlacedOrder(const eval::State& initial, const std::vector<Step>& steps) const {
  std::vector<PlacedItem> order;
  order.reserve(steps.size());
  for (const auto& [part, step] : steps) {
    order.push_back({step.item, std::nullopt});
    if (budget_.has_choices || items_[step.item].is_lost) order.back().state = parts_[part]->StateOf(step.next);
  }
  if (budget_.has_choices && parts_.size() > 1) JoinStates(initial, order);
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
    std::vector<Step> steps;
    const std::optional<std::vector<std::size_t>> stuck = PutTogether(groups, steps);
    if (!stuck) {
      order = PlacedOrder(initial, steps);
      return Kind::kFound;
    }
    budget_.Shorten(8 * budget_.stall_max);  // a search over several parts has no measure of its progress
    const std::vector<std::size_t>& circle = *stuck;
    if (circle.size() < 2) return Kind::kSpent;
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

std::optional<std::vector<std::size_t>> OrderSearch::PutTogether(const std::vector<Group>& groups,
                                                                 std::vector<Step>& order) const {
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
    order.push_back(step);
    finish(step.step.item);
    look_at(group);
  }
  for (ItemId item = 0; item < std::min<std::size_t>(items_.size(), budget_.goal); ++item) {
    if (!is_done[item] && !items_[item].is_optional) return FindCircle(groups, at, group_of, is_done);
  }
  return std::nullopt;
}

// Each group's next item waits for one of another group, which stands behind that group's next item: follow them until
// a group comes again.
std::vector<std::size_t> OrderSearch::FindCircle(const std::vector<Group>& groups, const std::vector<std::size_t>& at,
                                                 const std::vector<std::size_t>& group_of,
                                                 const std::vector<bool>& is_done) const {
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
    if (at[group] == groups[group].order.size()) return {};
  }
  path.erase(path.begin(), std::find(path.begin(), path.end(), group));
  std::sort(path.begin(), path.end());
  return path;
}

// --- parts in turn
//
// Parts whose orders contradict each other, searched again one after another: what an order found so far says of two
// items that do not commute holds for all parts behind it, so that no circle can arise.

namespace {
constexpr std::size_t kPartsMax = 200;        // of more, the circle alone is searched
constexpr std::uint64_t kEffortMax = 50'000;  // cuts for one part
}  // namespace

struct OrderSearch::Turns {
  const OrderSearch& search;
  std::vector<std::vector<ItemId>> after;  // by item, beside OrderItem::after
  Clocks clocks;
  std::vector<ItemId> order;  // all items, by what comes before them and then by rank
  std::vector<std::optional<eval::State>> states;  // by item that is taken: of its part

  explicit Turns(const OrderSearch& all) : search(all), after(all.items_.size()), states(all.items_.size()) {
    Sort();
  }

  // Items that change nothing may stand anywhere between the same two that may.
  void Obey(const PartSearch& part, ConfigId root) {
    ItemId last = kNoItem;
    std::vector<ItemId> quiet;
    for (const PartSearch::Step& step : part.LongestFrom(root)) {
      states[step.item] = part.StateOf(step.next);
      if (last != kNoItem) after[step.item].push_back(last);
      if (search.problem_.is_quiet[step.item]) {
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
        NumberList& clock = clocks[next];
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
      PartSearch part(problem_, ids_[sequence[turn]], &turns.clocks, budget_);
      const ConfigId root = part.Root(initial);
      if (!part.IsViable(root, kEffortMax).value_or(false)) break;
      turns.Obey(part, root);
    }
    if (turn == sequence.size()) {
      std::vector<PlacedItem> order;
      for (const ItemId item : turns.order) {
        if (turns.states[item]) order.push_back({item, std::move(turns.states[item])});
      }
      JoinStates(initial, order);
      return order;
    }
    std::rotate(sequence.begin(), sequence.begin() + static_cast<std::ptrdiff_t>(turn),
                sequence.begin() + static_cast<std::ptrdiff_t>(turn) + 1);
  }
  return std::nullopt;
}

// --- the largest cut
//
// The largest cut that some order explains, of a trace that none explains whole: where people look for the reason.

namespace {
// Beyond what one order shows, which is mostly right.
constexpr std::size_t kItemsMax = 100;
constexpr std::size_t kTakesMax = 100'000;    // searches for steps
constexpr std::size_t kLooksMax = 4'000'000;  // at chains
constexpr std::size_t kApproachCutsMax = 20'000;  // for each horizon, beside four for each item
}  // namespace

// Events of the cut that an order leads to, without the ignored ones, and the first item that is outside.
OrderSearch::Extent OrderSearch::ExtentOf(const std::vector<Step>& order) const {
  std::vector<bool> is_done(items_.size(), false);
  for (const Step& step : order) is_done[step.step.item] = true;
  Extent extent = {0, static_cast<ItemId>(items_.size())};
  for (ItemId id = 0; id < items_.size(); ++id) {
    const OrderItem& item = items_[id];
    if (!item.is_chosen()) {
      is_done[id] = std::all_of(item.after.begin(), item.after.end(), [&](ItemId before) { return is_done[before]; });
    }
    const bool is_event = !item.is_effect && !item.is_lost && !item.is_ignored;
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
  for (const auto& part : parts_) open.emplace_back(part.get(), part->AttemptFrom(initial));
  for (; !open.empty(); open.pop_front()) {
    auto& [part, attempt] = open.front();
    if (attempt.spent > 0 && part->ReachFrom(attempt.config) > failure) continue;
    if (part->GoOn(attempt)) {
      open.push_back(std::move(open.front()));
    } else if (part->Approach(attempt.config, failure) && attempt.is_viable == false) {
      failure = std::min(failure, part->ReachFrom(attempt.config));
    }
  }
  return failure;
}

// As those of a history that one observer wrote: then a cut is as large as its first event outside is late.
bool OrderSearch::AreEventsInTurn() const {
  const OrderItem* last = nullptr;
  for (const OrderItem& item : items_) {
    if (item.is_effect || item.is_lost) continue;
    if (last != nullptr && !item.Follows(*last)) return false;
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
    Configs roots = RootsOf(search_, initial);
    struct Node {
      Configs at;
      std::vector<Step> choices;
    };
    std::vector<Node> stack;
    std::vector<Step> taken;
    const auto begin = [&](Configs at) {
      Node cut{std::move(at), {}};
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
      Node& top = stack.back();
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

  // The parts' own orders may contradict each other long before the fault. This bisects for the latest item that an
  // order of the whole reaches, which is at most `high`. False: a limit was reached, so a later one may be reached too.
  bool Approach(const eval::State& initial, ItemId high, Extent& largest, std::vector<Step>& order) {
    bool is_refuted = true;  // no order gets past `high`
    for (int round = 0; largest.second < high; ++round) {
      CutBudget budget = search_.budget_;
      budget.Shorten(kApproachCutsMax + 4 * search_.items_.size());
      const ItemId next = largest.second + 1;
      budget.goal = budget.horizon = round == 0 ? next : round == 1 ? high : std::midpoint(next, high);
      OrderSearch prefix(search_.problem_, search_.ids_, budget);
      std::vector<PlacedItem> placed;
      Kind kind = prefix.FindFrom(initial, placed);
      std::vector<Step> steps = Follow(initial, placed);
      // A part may need an item beyond the horizon that another part holds up.
      if (kind != Kind::kNone && search_.ExtentOf(steps).second < budget.goal && all_.parts.size() <= kPartsMax) {
        Group whole = all_;
        kind = prefix.SolveTogether(whole, RootsOf(prefix, initial));
        steps = Follow(initial, prefix.PlacedOrder(initial, whole.order));
      }
      const Extent extent = search_.ExtentOf(steps);
      if (extent.second < budget.goal) std::tie(high, is_refuted) = std::pair(budget.goal - 1, kind == Kind::kNone);
      if (extent.second > largest.second) std::tie(largest, order) = std::pair(extent, std::move(steps));
    }
    return is_refuted;
  }

 private:
  static Configs RootsOf(OrderSearch& search, const eval::State& initial) {
    Configs roots;
    for (const auto& part : search.parts_) roots.push_back(part->Root(initial));
    return roots;
  }

  // The items of `guide` that are accepted, and then each further one that is.
  std::vector<Step> Follow(const eval::State& initial, const std::vector<PlacedItem>& guide) {
    Configs at = RootsOf(search_, initial);
    std::vector<Step> steps;
    const auto take = [&](ItemId item) {
      const std::size_t part = search_.part_of_[item];
      PartSearch& own = *search_.parts_[part];
      if (std::ranges::count(own.Available(at[part]), item) == 0 || !search_.IsNext(all_, at, part, item)) return;
      const std::vector<ConfigId> nexts = own.Take(at[part], item);
      if (!nexts.empty()) steps.push_back({part, {item, at[part] = nexts.front()}});
    };
    for (const PlacedItem& placed : guide) take(placed.item);
    for (std::size_t pass = 0, size = 0; pass < kItemsMax && std::exchange(size, steps.size()) < steps.size(); ++pass) {
      for (ItemId item = 0; item < search_.items_.size(); ++item) {
        if (search_.items_[item].is_chosen() && !search_.items_[item].is_optional) take(item);
      }
    }
    return steps;
  }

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
  const eval::State* start = &initial_states.front();  // of that order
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
      start = &initial;
    }
  }
  answer.is_largest = answer.kind == Kind::kNone;
  // What is reached from two initial states counts for the first alone.
  const bool is_at_failure = initial_states.size() == 1 && largest.second == failure && AreEventsInTurn();
  if (is_at_failure || items_.size() > kItemsMax) {
    // A single part was searched to its end, and where it has no effects its items are the events.
    const bool is_counted = parts_.size() == 1 && !parts_.front()->has_looked_ahead() &&
                            std::ranges::none_of(items_, &OrderItem::is_effect);
    answer.is_largest = answer.is_largest && (is_at_failure || is_counted);
  } else {
    AllCuts cuts(*this);
    for (const eval::State& initial : initial_states) {
      const Extent known = largest;
      answer.is_largest = answer.is_largest && cuts.Look(initial, largest, order);
      if (largest > known) start = &initial;
      if (!answer.is_largest) break;
    }
  }
  if (answer.kind == Kind::kNone && !answer.is_largest) {
    const ItemId high = std::min({failure, budget_.horizon, static_cast<ItemId>(items_.size() - 1)});
    answer.is_at_limit =
        parts_.size() > 1 && !AreEventsInTurn() && !AllCuts(*this).Approach(*start, high, largest, order);
  }
  answer.order = PlacedOrder(*start, order);
}

}  // namespace kelpie::refine
