#include "checker/refine/directed/directed_search.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/eval/work_limit.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;

namespace {

constexpr std::uint64_t kFirstPatience = 100;
constexpr std::uint64_t kEffortGrowth = 4;
constexpr std::uint64_t kEffortMax = 16;
constexpr std::uint64_t kRoundsMax = 8;
constexpr std::size_t kSearchedItemsMax = 8;  // of those that are ready together
constexpr std::size_t kStartsMax = 64;        // of the states that one item leads to

bool HaveOneSubject(const Condition* a, const Condition* b) {
  return a == b || (a->subject != 0 && a->subject == b->subject);
}

// Of two conditions with one subject, that of `first` stays.
Conditions JoinConditions(Conditions first, const Conditions& second) {
  for (const Condition* added : second) {
    if (std::ranges::none_of(first, [&](const Condition* known) { return HaveOneSubject(known, added); }))
      first.push_back(added);
  }
  return first;
}

Conditions WithoutSubjectsOf(Conditions conditions, const Conditions& others) {
  std::erase_if(conditions, [&](const Condition* one) {
    return std::ranges::any_of(others, [&](const Condition* other) { return HaveOneSubject(one, other); });
  });
  return conditions;
}

}  // namespace

DirectedSearch::DirectedSearch(Stepper& stepper, const std::vector<OrderItem>& items, const CutBudget& budget)
    : stepper_(stepper), steps_(stepper), items_(items), budget_(budget), finder_(stepper), branches_(items.size()) {
  for (ItemId id = 0; id < items.size(); ++id) {
    const OrderItem& item = items[id];
    chains_.resize(std::max<std::size_t>(chains_.size(), item.chain + 1));
    if (item.is_optional || !item.is_chosen()) continue;
    chains_[item.chain].push_back(id);
    branches_[id] = item.observation.is_seen ? finder_.Of(item.observation) : std::vector<Conditions>(1);
  }
  slots_ = finder_.RelevantSlots();
}

OrderAnswer DirectedSearch::Run(const std::vector<State>& initial_states) {
  end_ = {Cut(chains_.size()), StartsOf(initial_states)};
  for (std::vector<ItemId> ready; !(ready = ReadyItems()).empty();) {
    std::vector<Blocked> blocked = Extend(ready);
    if (blocked.empty()) continue;
    NoteDeadEnd(blocked);
    if (states_left() > 0 && CarryBack(std::move(blocked))) continue;
    if (states_left() == 0 || (effort_ == kEffortMax && round_ == kRoundsMax))
      return Answer(best_path_, best_end_, OrderAnswer::Kind::kSpent);
    if (effort_ < kEffortMax) {
      effort_ *= kEffortGrowth;
    } else {
      BeginAgain();
    }
  }
  return Answer(path_, end_, OrderAnswer::Kind::kFound);
}

// --- forwards

bool DirectedSearch::IsReady(ItemId item, const Cut& cut) const {
  const NumberList& clock = items_[item].clock;
  for (std::size_t chain = 0; chain < clock.size() && chain < chains_.size(); ++chain) {
    if (cut[chain] < chains_[chain].size() && items_[chains_[chain][cut[chain]]].position < clock[chain]) return false;
  }
  return true;
}

std::vector<ItemId> DirectedSearch::ReadyItems() const {
  std::vector<ItemId> ready;
  bool is_complete = true;
  for (std::size_t chain = 0; chain < chains_.size(); ++chain) {
    if (end_.cut[chain] == chains_[chain].size()) continue;
    const ItemId next = chains_[chain][end_.cut[chain]];
    is_complete = is_complete && next >= budget_.horizon;
    if (IsReady(next, end_.cut)) ready.push_back(next);
  }
  if (is_complete) return {};
  KELPIE_ASSERT(!ready.empty(), "a partial order has a least item");
  std::ranges::sort(ready, {}, [&](ItemId id) { return round_ == 0 ? items_[id].rank : MixHashes(round_, id); });
  return ready;
}

std::vector<DirectedSearch::Blocked> DirectedSearch::Extend(const std::vector<ItemId>& ready) {
  std::vector<Blocked> blocked;
  const auto take = [&](ItemId item, std::uint64_t patience) {
    const Conditions carried = WithoutSubjectsOf(carried_[item], OwnConditions(item, end_.starts[0].states[0]));
    GapSearch::Result found = Search(end_.starts, item, carried, patience);
    if (found.distance > 0 && patience > 0 && !std::exchange(carried_[item], {}).empty())
      found = Search(end_.starts, item, {}, patience);
    if (found.distance == 0) {
      Place(path_.size(), item, std::move(found.path));
      return true;
    }
    if (patience > 0) blocked.push_back({item, std::move(found), OwnConditions(item, end_.starts[0].states[0])});
    return false;
  };
  // An item that waits for another one would waste a search, so those that need no hidden step come first.
  if (ready.size() > 1 && std::ranges::any_of(ready, [&](ItemId item) { return take(item, 0); })) return {};
  for (std::size_t i = 0; i < std::min(ready.size(), kSearchedItemsMax); ++i) {
    if (take(ready[i], patience())) return {};
  }
  return blocked;
}

GapSearch::Result DirectedSearch::Search(std::span<const HiddenPath> starts, ItemId item, const Conditions& carried,
                                         std::uint64_t patience) {
  const Conditions& own = OwnConditions(item, starts.front().states.back());
  GapSearch search(stepper_, steps_, slots_, {starts, items_[item], own, carried});
  GapSearch::Result result = search.Run(patience, states_left());
  state_count_ += search.state_count();
  return result;
}

const Conditions& DirectedSearch::OwnConditions(ItemId item, const State& state) const {
  const std::vector<Conditions>& branches = branches_[item];
  if (branches.size() == 1 || round_ % 2 == 1) return branches[MixHashes(round_, item) % branches.size()];
  return *std::ranges::min_element(branches, {}, [&](const Conditions& one) { return DistanceOf(one, state); });
}

void DirectedSearch::Place(std::size_t index, ItemId item, HiddenPath path) {
  const OrderItem& placed = items_[item];
  std::vector<State> after = {path.states.back()};
  if (placed.observation.is_seen)
    after = StatesOf(steps_.After(after.front(), placed.observation, placed.where, HiddenSteps::Use::kNone));
  // A limit on work or a random choice can make the second answer differ from the first.
  if (after.empty()) {
    budget_.cuts_max = 0;
    after = {path.states.back()};
  }
  auto gap = std::make_shared<const Gap>(Gap{PointAt(index), item, std::move(path)});
  end_ = {gap->point.cut, StartsOf(std::move(after))};
  ++end_.cut[placed.chain];
  path_.resize(index);
  path_.push_back(std::move(gap));
  if (path_.size() <= longest_) return;
  longest_ = path_.size();
  state_count_at_longest_ = state_count_;
  effort_ = 1;
  round_ = 0;
  if (budget_.progress != nullptr) budget_.progress->set_event(placed.where.index);
}

std::vector<HiddenPath> DirectedSearch::StartsOf(std::vector<State> states) const {
  if (round_ > 0)
    std::ranges::sort(states, {}, [&](const State& one) { return MixHashes(round_, HashOfSlots(one, slots_)); });
  states.resize(std::min(states.size(), kStartsMax));
  std::vector<HiddenPath> starts;
  starts.reserve(states.size());
  for (State& state : states)
    starts.push_back({{std::move(state)}, std::vector<std::uint32_t>(stepper_.budget().hidden.actions.size())});
  return starts;
}

// --- backwards

bool DirectedSearch::CarryBack(std::vector<Blocked> blocked) {
  for (std::size_t index = path_.size(); index-- > 0 && !blocked.empty() && states_left() > 0;) {
    for (auto one = blocked.begin(); one != blocked.end();) {
      const bool is_concurrent = IsReady(one->item, PointAt(index).cut);
      if (is_concurrent && MoveBefore(index, one->item)) return true;
      const bool may_help = PassOver(index, *one);
      if (may_help && MeetInGap(index, *one)) return true;
      one = may_help || is_concurrent ? one + 1 : blocked.erase(one);
    }
  }
  return false;
}

bool DirectedSearch::PassOver(std::size_t index, Blocked& blocked) {
  const Gap& gap = *path_[index];
  const State& before = gap.path.states.back();
  std::erase_if(blocked.conditions,
                [&](const Condition* one) { return one->distance(before) != one->distance(StateAfter(index)); });
  ++state_count_;
  // The item of the gap has seen another value.
  const Conditions& own = OwnConditions(gap.item, before);
  const auto is_contradicted = [&](const Condition* one) {
    return std::ranges::any_of(own, [&](const Condition* seen) { return HaveOneSubject(one, seen); }) &&
           one->distance(before) > 0;
  };
  if (DistanceOf(blocked.conditions, before) > 0 && std::ranges::none_of(blocked.conditions, is_contradicted))
    return true;
  blocked.conditions.clear();
  return false;
}

bool DirectedSearch::MeetInGap(std::size_t index, const Blocked& blocked) {
  const std::shared_ptr<const Gap> gap = path_[index];
  const State& before = gap->path.states.back();
  // Another start, or other steps, may be needed in place of those that the gap has.
  const bool has_choice = gap->point.starts.size() > 1 || DistanceOf(blocked.conditions, gap->path.states.front()) <
                                                              DistanceOf(blocked.conditions, before);
  // An item that only adds or removes elements seldom disables a step, so the next gap was as good as this one.
  const bool may_disable = effort_ == kEffortMax || StateChange(before, StateAfter(index), slots_).overwrites;
  if ((!has_choice && !may_disable) || !IsNew(index, blocked.item, 0)) return false;
  const Conditions carried = JoinConditions(blocked.conditions, carried_[gap->item]);
  GapSearch::Result found{{}, kUnreachable};
  if (may_disable) found = Search({&gap->path, 1}, gap->item, carried, patience());
  if (found.distance > 0 && has_choice) found = Search(gap->point.starts, gap->item, carried, patience());
  if (found.distance > 0) return false;
  carried_[gap->item] = JoinConditions(carried_[gap->item], blocked.conditions);
  Place(index, gap->item, std::move(found.path));
  return true;
}

bool DirectedSearch::MoveBefore(std::size_t index, ItemId item) {
  if (!IsNew(index, item, 1)) return false;
  GapSearch::Result found = Search(PointAt(index).starts, item, {}, patience());
  if (found.distance == 0) Place(index, item, std::move(found.path));
  return found.distance == 0;
}

bool DirectedSearch::IsNew(std::size_t index, ItemId item, std::uint64_t kind) {
  std::uint64_t attempt = HashOfSlots(path_[index]->path.states.back(), slots_);
  for (const std::uint64_t part : {std::uint64_t{path_[index]->item}, std::uint64_t{item}, kind, effort_})
    attempt = MixHashes(attempt, part);
  return tried_.insert(attempt).second;
}

void DirectedSearch::BeginAgain() {
  constexpr std::size_t kFirstStepsBack = 8;
  ++round_;
  const std::size_t kept = path_.size() - std::min(path_.size(), kFirstStepsBack << (2 * round_));
  Point point = PointAt(kept);
  std::ranges::rotate(point.starts, point.starts.end() - 1);
  end_ = std::move(point);
  path_.resize(kept);
  carried_.clear();
  tried_.clear();
  effort_ = 1;
}

// --- results

void DirectedSearch::NoteDeadEnd(const std::vector<Blocked>& blocked) {
  const auto least = [](const std::vector<Blocked>& all) {
    return std::ranges::min(all, {}, [](const Blocked& one) { return one.nearest.distance; }).nearest.distance;
  };
  if (!best_blocked_.empty() && (path_.size() < best_path_.size() ||
                                 (path_.size() == best_path_.size() && least(blocked) >= least(best_blocked_))))
    return;
  best_path_ = path_;
  best_end_ = end_;
  best_blocked_ = blocked;
}

OrderAnswer DirectedSearch::Answer(const Path& path, const Point& end, OrderAnswer::Kind kind) const {
  const bool is_found = kind == OrderAnswer::Kind::kFound;
  OrderAnswer answer{.kind = kind, .order = {}, .is_largest = false, .cuts = state_count_};
  answer.is_at_limit = !is_found && states_left() == 0;
  const State& last = is_found ? end.starts.front().states.front() : best_blocked_.front().nearest.path.states.front();
  for (std::size_t i = 0; i < path.size(); ++i)
    answer.order.push_back(
        {path[i]->item, i + 1 < path.size() ? path[i + 1]->path.states.front() : last, path[i]->path.states});
  for (std::size_t i = 0; !is_found && i < best_blocked_.size(); ++i) {
    const std::vector<State>& states = best_blocked_[i].nearest.path.states;
    if (eval::SameState(states.front(), last)) answer.blocked.push_back({best_blocked_[i].item, std::nullopt, states});
  }
  return answer;
}

const DirectedSearch::Point& DirectedSearch::PointAt(std::size_t index) const {
  return index == path_.size() ? end_ : path_[index]->point;
}

const State& DirectedSearch::StateAfter(std::size_t index) const {
  return index + 1 == path_.size() ? end_.starts.front().states.front() : path_[index + 1]->path.states.front();
}

std::uint64_t DirectedSearch::patience() const { return kFirstPatience * effort_ * (1 + round_); }

std::uint64_t DirectedSearch::states_left() const {
  if (TimeLimit::IsReached(budget_.time_limit) || eval::WorkLimit::is_reached()) return 0;
  const std::uint64_t limit = budget_.cuts_max / 4;
  return limit - std::min(limit, state_count_ - state_count_at_longest_);
}

}  // namespace kelpie::refine
