#include "checker/refine/directed/directed_search.h"

#include <algorithm>
#include <bit>
#include <set>
#include <utility>

#include "checker/base/assert.h"
#include "checker/eval/work_limit.h"
#include "checker/liveness/progress.h"
#include "checker/refine/first_turn.h"
#include "checker/refine/furthest_line.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::MixHash;
using eval::State;

namespace {

constexpr std::uint64_t kFirstPlateauMax = 100;
constexpr std::uint64_t kAttemptsInPlace = 3;  // each quadruples the plateau; later ones begin again further back
// The last gap is searched once for the many that may follow before it.
constexpr std::uint64_t kPlateauFactorAtEnd = 2;
constexpr std::uint64_t kDirectedAttemptsMax = 100;
constexpr int kSubgoalDepthMax = 3;
constexpr std::size_t kSearchedItemsMax = 8;  // of those that are ready together
constexpr std::uint64_t kObligationPlateauMax = 20;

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

// Its distance is 0 in the states in which a behavior that owes only this conjunct may end.
Condition ConditionOfEnd(liveness::Progress& progress, std::uint32_t number, const liveness::Obligations& conjunct,
                         const State& sample) {
  std::set<std::uint32_t> slots;
  for (const eval::StatePath& path : progress.PathsOf(conjunct, sample)) slots.insert(path.variable);
  const auto distance = [&progress, owed = progress.Only({{number, conjunct}})](const State& state) {
    return static_cast<GoalDistance>(std::ranges::count(
        progress.Tell(owed, state, true), liveness::LivenessStatus::kViolated, &liveness::PropertyProgress::status));
  };
  return {distance, {slots.begin(), slots.end()}};
}

}  // namespace

DirectedSearch::DirectedSearch(Stepper& stepper, const std::vector<OrderItem>& items, const CutBudget& budget)
    : context_{stepper, EventStepper(stepper)},
      items_(items),
      budget_(budget),
      stall_max_(std::min(budget.cuts_max / 2, budget.stall_max)),
      finder_(stepper),
      subgoals_(stepper, context_.steps.hidden().claims(), finder_),
      branches_(items.size()),
      ns_at_longest_(eval::WorkMeter::ns()),
      reviser_(context_, items, branches_, best_, budget.stall_max == CutBudget::kUnlimited ? 0 : stall_max_ / 5 * 4) {
  for (ItemId id = 0; id < items.size(); ++id) {
    const OrderItem& item = items[id];
    chains_.resize(std::max<std::size_t>(chains_.size(), item.chain + 1));
    if (item.is_optional || !item.is_chosen()) continue;
    chains_[item.chain].push_back(id);
    branches_[id] = item.observation.is_seen ? finder_.Of(item.observation) : std::vector<Conditions>(1);
  }
  context_.slots = finder_.RelevantSlots();
  context_.must_stop = [this] {
    ReportStall();
    return is_out_of_time();
  };
}

OrderAnswer DirectedSearch::Run(const std::vector<State>& initial_states, bool is_whole_run) {
  end_ = {Cut(chains_.size()), StartsOf(initial_states)};
  for (std::vector<ItemId> ready; !(ready = ReadyItems()).empty();) {
    if (FurthestLine* const furthest = context_.stepper.budget().furthest)
      furthest->Reach(items_[std::ranges::min(ready)].where.index);
    std::vector<Blocked> blocked = Extend(ready);
    if (blocked.empty()) continue;
    const bool is_new = best_.blocked.empty() || path_.size() > best_.path.size();
    NoteDeadEnd(blocked);
    if (is_new && Revise(0)) continue;
    if (states_left() > 0 && CarryBack(std::move(blocked))) continue;
    if (Revise(attempt_ + 1)) continue;
    if (states_left() == 0 || ++attempt_ == kDirectedAttemptsMax)
      return Answer(best_.path, best_.end, OrderAnswer::Kind::kSpent);
    state_count_at_attempt_ = state_count_;
    if (attempt_ >= kAttemptsInPlace) BeginAgain();
  }
  if (is_whole_run && context_.stepper.progress() != nullptr && !path_.empty()) MeetObligations();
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
  std::ranges::sort(ready, {},
                    [&](ItemId id) { return attempt_ < kAttemptsInPlace ? items_[id].rank : MixHash(attempt_, id); });
  return ready;
}

std::vector<DirectedSearch::Blocked> DirectedSearch::Extend(const std::vector<ItemId>& ready) {
  std::vector<Blocked> blocked;
  const auto take = [&](ItemId item, std::uint64_t plateau_max) {
    const Conditions& own = OwnConditions(item, end_.starts[0].states[0]);
    const Conditions carried = WithoutSubjectsOf(carried_[item], own);
    const Conditions preserved = WithoutSubjectsOf(preserved_, own);
    const bool may_use_subgoal = plateau_max > 0 && attempt_ == 0 && carried.empty();
    const bool is_subgoal_first = may_use_subgoal && has_subgoal_helped_;
    if (is_subgoal_first && ExtendBySubgoal(item, own)) return true;
    GapSearch::Result found = Search(path_.size(), end_.starts, item, {carried, preserved}, plateau_max);
    if (found.distance > 0 && plateau_max > 0 && !(carried.empty() && preserved.empty())) {
      carried_.erase(item);
      found = Search(path_.size(), end_.starts, item, {{}, {}}, plateau_max);
    }
    if (found.distance == 0) {
      Place(path_.size(), item, std::move(found));
      return true;
    }
    if (plateau_max == 0) return false;
    if (may_use_subgoal && !is_subgoal_first && ExtendBySubgoal(item, own)) return true;
    // What the search has met here need not be met earlier, unless the two exclude each other.
    Conditions wanted = own;
    const auto is_met = [&](const Condition* one) { return one->distance(found.path.states.back()) == 0; };
    if (attempt_ % 2 == 0) std::erase_if(wanted, is_met);
    if (TotalDistance(wanted, found.path.states.front()) == 0) wanted = own;
    blocked.push_back({item, std::move(found), std::move(wanted)});
    return false;
  };
  // An item that waits for another one would waste a search, so those that need no hidden step come first.
  if (ready.size() > 1 && std::ranges::any_of(ready, [&](ItemId item) { return take(item, 0); })) return {};
  for (std::size_t i = 0; i < std::min(ready.size(), kSearchedItemsMax); ++i) {
    if (take(ready[i], attempt_ == 0 ? plateau_max_of_attempt() : kPlateauFactorAtEnd * plateau_max_of_attempt()))
      return {};
  }
  return blocked;
}

bool DirectedSearch::ExtendBySubgoal(ItemId item, const Conditions& own) {
  const std::optional<HiddenPath> path = PathToSubgoal(item, own, kSubgoalDepthMax);
  if (!path) return false;
  has_subgoal_helped_ = FillGap(path_.size(), {&*path, 1}, item, plateau_max_of_attempt());
  return has_subgoal_helped_;
}

std::optional<HiddenPath> DirectedSearch::PathToSubgoal(ItemId item, const Conditions& goal, int depth) {
  const HiddenPath& start = end_.starts.front();
  const Conditions subgoal = subgoals_.Of(goal, start.states.back());
  state_count_ += subgoals_.TakeStateCount();
  if (subgoal.empty()) return std::nullopt;
  GapSearch::Result found = Search(path_.size(), {&start, 1}, item, {subgoal, {}, false}, plateau_max_of_attempt());
  if (found.distance > 0 && depth > 1) {
    if (const std::optional<HiddenPath> path = PathToSubgoal(item, subgoal, depth - 1))
      found = Search(path_.size(), {&*path, 1}, item, {subgoal, {}, false}, plateau_max_of_attempt());
  }
  if (found.distance == 0) return std::move(found.path);
  has_subgoal_helped_ = false;
  return std::nullopt;
}

GapSearch::Result DirectedSearch::Search(std::size_t index, std::span<const HiddenPath> starts, ItemId item,
                                         const Goal& goal, std::uint64_t plateau_max) {
  const Conditions own = goal.needs_event ? OwnConditions(item, starts.front().states.back()) : Conditions();
  GapSearch::Result nearest{{}, kUnreachable + 1};
  // A search that has come nearer without arriving is worth repeating with other costs.
  for (std::uint64_t variant = attempt_; variant < attempt_ + GapSearch::kVariantCount; ++variant) {
    GapSearch search(context_,
                     {index, starts, items_[item], own, goal.carried, goal.preserved, goal.needs_event, variant});
    GapSearch::Result result = search.Run(plateau_max, states_left_in_attempt());
    state_count_ += search.state_count();
    const bool is_promising = result.has_fallen && result.distance > 0 && goal.needs_event && attempt_ > 0;
    if (result.distance < nearest.distance) nearest = std::move(result);
    if (!is_promising) break;
  }
  return nearest;
}

bool DirectedSearch::FillGap(std::size_t index, std::span<const HiddenPath> starts, ItemId item,
                             std::uint64_t plateau_max) {
  GapSearch::Result found = Search(index, starts, item, {{}, {}}, plateau_max);
  if (found.distance > 0) return false;
  Place(index, item, std::move(found));
  return true;
}

const Conditions& DirectedSearch::OwnConditions(ItemId item, const State& state) const {
  const std::vector<Conditions>& branches = branches_[item];
  return attempt_ % 2 == 1 ? branches[MixHash(attempt_, item) % branches.size()] : NearestBranch(branches, state);
}

void DirectedSearch::Place(std::size_t index, ItemId item, GapSearch::Result found) {
  KELPIE_ASSERT(found.distance == 0 && !found.after.empty(), "the item can happen after the hidden steps");
  const OrderItem& placed = items_[item];
  auto gap = std::make_shared<const Gap>(Gap{PointAt(index), item, std::move(found.path)});
  end_ = {gap->point.cut, StartsOf(std::move(found.after))};
  ++end_.cut[placed.chain];
  path_.resize(index);
  path_.push_back(std::move(gap));
  if (path_.size() <= longest_) return;
  longest_ = path_.size();
  RenewBudget();
  attempt_ = 0;
  preserved_.clear();
  if (budget_.progress != nullptr) budget_.progress->set_event(placed.where.index);
}

void DirectedSearch::RenewBudget() {
  state_count_at_longest_ = state_count_at_attempt_ = state_count_;
  ns_at_longest_ = eval::WorkMeter::ns();
}

std::vector<HiddenPath> DirectedSearch::StartsOf(std::vector<State> states) const {
  if (attempt_ > 0)
    std::ranges::sort(states, {},
                      [&](const State& one) { return MixHash(attempt_, HashOfSlots(one, context_.slots)); });
  return context_.StartsOf(std::move(states));
}

// --- backwards

bool DirectedSearch::CarryBack(std::vector<Blocked> blocked) {
  for (std::size_t index = path_.size(); index-- > 0 && !blocked.empty() && may_go_back();) {
    for (auto one = blocked.begin(); one != blocked.end();) {
      const bool is_concurrent = IsReady(one->item, PointAt(index).cut);
      if (is_concurrent && MoveBefore(index, one->item)) return true;
      const bool may_help = PassOver(index, *one);
      if (may_help && (one->conflicting.empty() ? MeetInGap(index, *one) : PrepareInGap(index, *one))) return true;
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
  // What the hidden steps of the next gap have met, they can meet again.
  if (index + 1 < path_.size()) {
    const std::vector<State>& later = path_[index + 1]->path.states;
    std::erase_if(blocked.conditions, [&](const Condition* one) {
      return one->distance(later.front()) > 0 && one->distance(later.back()) == 0;
    });
  }
  const auto is_unmet = [&](const Condition* one) { return one->distance(before) > 0; };
  for (const Condition* seen : OwnConditions(gap.item, before)) {
    const auto is_contradicted = [&](const Condition* one) { return HaveOneSubject(one, seen) && is_unmet(one); };
    if (std::ranges::any_of(blocked.conditions, is_contradicted))
      blocked.conflicting = JoinConditions({seen}, blocked.conflicting);
  }
  if (std::ranges::any_of(blocked.conditions, is_unmet) && (blocked.conflicting.empty() || attempt_ % 2 == 1))
    return true;
  blocked.conditions.clear();
  return false;
}

// Steps that only add or remove elements seldom disable one, so the next gap was then as good as this one.
bool DirectedSearch::MayDisableSteps(std::size_t index) const {
  const State& later = index + 1 < path_.size() ? path_[index + 1]->path.states.back() : StateAfter(index);
  return attempt_ + 1 >= kAttemptsInPlace ||
         StateChange(path_[index]->path.states.back(), later, context_.slots).overwrites;
}

bool DirectedSearch::MeetInGap(std::size_t index, const Blocked& blocked) {
  const std::shared_ptr<const Gap> gap = path_[index];
  // Another start, or other steps, may be needed in place of those that the gap has.
  const bool has_choice =
      gap->point.starts.size() > 1 || TotalDistance(blocked.conditions, gap->path.states.front()) !=
                                          TotalDistance(blocked.conditions, gap->path.states.back());
  const bool may_disable = MayDisableSteps(index);
  if ((!has_choice && !may_disable) || !IsNew(index, blocked.item, 0)) return false;
  const Conditions carried = JoinConditions(blocked.conditions, carried_[gap->item]);
  GapSearch::Result found{{}, kUnreachable};
  if (may_disable) found = Search(index, {&gap->path, 1}, gap->item, {carried, {}}, plateau_max_of_attempt());
  if (found.distance > 0 && has_choice)
    found = Search(index, gap->point.starts, gap->item, {carried, {}}, plateau_max_of_attempt());
  if (found.distance > 0) return false;
  for (std::size_t later = index; later < path_.size(); ++later)
    carried_[path_[later]->item] = JoinConditions(carried_[path_[later]->item], blocked.conditions);
  Place(index, gap->item, std::move(found));
  return true;
}

bool DirectedSearch::PrepareInGap(std::size_t index, const Blocked& blocked) {
  if (!MayDisableSteps(index) || !IsNew(index, blocked.item, 0)) return false;
  const std::shared_ptr<const Gap> gap = path_[index];
  const GapSearch::Result plan =
      Search(index, {&gap->path, 1}, gap->item, {blocked.conditions, {}, false}, kFirstPlateauMax);
  if (plan.distance > 0) return false;
  const Conditions none;
  GapSearch replay(context_, {index, {&gap->path, 1}, items_[gap->item], none, none, blocked.conflicting});
  std::vector<GapSearch::Planned> added;
  for (const std::uint64_t label : std::span(plan.path.labels).subspan(gap->path.labels.size()))
    added.push_back({label});
  const HiddenPath path = replay.Replay(added);
  state_count_ += replay.state_count();
  return path.labels.size() != gap->path.labels.size() && FillGap(index, {&path, 1}, gap->item, 0);
}

bool DirectedSearch::MoveBefore(std::size_t index, ItemId item) {
  return IsNew(index, item, 1) && FillGap(index, PointAt(index).starts, item, plateau_max_of_attempt());
}

bool DirectedSearch::IsNew(std::size_t index, ItemId item, std::uint64_t kind) {
  std::uint64_t attempt = HashOfSlots(path_[index]->path.states.back(), context_.slots);
  for (const std::uint64_t part : {std::uint64_t{path_[index]->item}, std::uint64_t{item}, kind, attempt_})
    attempt = MixHash(attempt, part);
  return tried_.insert(attempt).second;
}

bool DirectedSearch::Revise(std::uint64_t failure_count) {
  std::optional<GapReviser::Revision> revision = reviser_.Run(failure_count);
  if (!revision) return false;
  path_ = best_.path;
  end_ = best_.end;
  carried_.clear();
  for (std::size_t index = revision->first; index < revision->end(); ++index)
    Place(index, best_.ItemAt(index), std::move(revision->gaps[index - revision->first]));
  return true;
}

// Most attempts go back a little, and every second one twice as far. They begin from the longest path.
void DirectedSearch::BeginAgain() {
  constexpr std::size_t kFewestStepsBack = 8;
  const std::size_t back = kFewestStepsBack << std::countr_zero(attempt_ + 1 - kAttemptsInPlace);
  path_ = best_.path;
  end_ = best_.end;
  const std::size_t kept = path_.size() - std::min(path_.size(), back);
  Point point = PointAt(kept);
  if (const std::size_t first = attempt_ % point.starts.size(); first > 0)
    std::swap(point.starts.front(), point.starts[first]);
  end_ = std::move(point);
  path_.resize(kept);
  const Blocked& first = best_.blocked.front();
  preserved_ = attempt_ % 3 == 2 ? Conditions() : OwnConditions(first.item, first.nearest.path.states.back());
  if (attempt_ % 4 == 0) carried_.clear();
}

// --- liveness

void DirectedSearch::MeetObligations() {
  std::optional<std::vector<Obligation>> unmet = UnmetObligations();
  for (const bool is_quick : {true, false}) {
    if (!unmet || unmet->empty()) return;
    Conditions all;
    std::set<std::uint32_t> slots(context_.slots.begin(), context_.slots.end());
    for (const Obligation& one : *unmet) {
      all.push_back(&one.condition);
      slots.insert(one.condition.slots.begin(), one.condition.slots.end());
    }
    context_.slots.assign(slots.begin(), slots.end());
    // The walk itself takes the hidden steps after the last item.
    const GapSearch::Result after_last =
        Search(path_.size(), {end_.starts.data(), 1}, path_.back()->item, {all, {}, false}, kObligationPlateauMax);
    if (after_last.distance == 0) return;
    Path old = path_;
    Point old_end = end_;
    RenewBudget();
    const Plans added = PlanObligations(old, *unmet, is_quick);
    RenewBudget();
    auto left = !added.empty() && FollowWith(old, added, old.size()) ? UnmetObligations() : std::nullopt;
    if (left && left->size() < unmet->size()) {
      unmet = std::move(left);
    } else {
      path_ = std::move(old);
      end_ = std::move(old_end);
    }
  }
}

std::optional<std::vector<DirectedSearch::Obligation>> DirectedSearch::UnmetObligations() {
  liveness::Progress& progress = *context_.stepper.progress();
  liveness::Owed owed = progress.Begin();
  for (std::size_t index = 0; index < path_.size(); ++index) {
    const std::vector<State>& states = path_[index]->path.states;
    for (std::size_t i = 0; i < states.size(); ++i)
      owed = progress.After(owed, states[i], i + 1 < states.size() ? states[i + 1] : StateAfter(index), index);
  }
  const State& last = StateAfter(path_.size() - 1);
  owed = progress.After(owed, last, last, path_.size());  // the last state may raise obligations too
  std::vector<Obligation> unmet;
  for (const liveness::PropertyState& property : owed->of_property) {
    if (owed->error || property.violated_at) return std::nullopt;
    property.conjuncts.ForEach([&](std::uint64_t number, const liveness::Obligations& conjunct) {
      Obligation one{ConditionOfEnd(progress, static_cast<std::uint32_t>(number), conjunct, last)};
      for (const liveness::FormulaId id : conjunct.front()) {
        if (const auto* const since = property.since.Find(id))
          one.since = std::max<std::size_t>(one.since, since->event);
      }
      if (one.condition.distance(last) > 0) unmet.push_back(std::move(one));
    });
  }
  return unmet;
}

DirectedSearch::Plans DirectedSearch::PlanObligations(const Path& old, std::vector<Obligation> unmet, bool is_quick) {
  constexpr std::size_t kQuickItemsMax = 16;
  Plans added;
  for (std::size_t index = old.size(); index-- > 0 && !unmet.empty() && states_left_in_attempt() > 0;) {
    const std::vector<HiddenPath> start = context_.StartsOf({old[index]->path.states.front()});
    Conditions wanted;
    for (const Obligation& one : unmet) wanted.push_back(&one.condition);
    const GapSearch::Result found =
        Search(index, start, old[index]->item, {wanted, {}, false}, is_quick ? 1 : kObligationPlateauMax);
    const Plans own = {{index, reviser_.PlanOf(found.path)}};
    const std::size_t last = is_quick ? std::min(old.size(), index + kQuickItemsMax) : old.size();
    const bool fits = found.has_fallen && FollowWith(old, own, last);
    if (fits) added.insert(*own.begin());
    const State& reached = fits ? found.path.states.back() : found.path.states.front();
    std::erase_if(unmet,
                  [&](const Obligation& one) { return one.since >= index || one.condition.distance(reached) == 0; });
    if (is_quick || fits) RenewBudget();
  }
  return added;
}

bool DirectedSearch::FollowWith(const Path& old, const Plans& added, std::size_t last) {
  const std::size_t first = added.begin()->first;
  path_.assign(old.begin(), old.begin() + static_cast<std::ptrdiff_t>(first));
  end_ = {old[first]->point.cut, context_.StartsOf({old[first]->path.states.front()})};
  const Conditions none;
  for (std::size_t index = first; index < last && !is_out_of_time(); ++index) {
    const ItemId item = old[index]->item;
    GapReviser::Plan plan = reviser_.PlanOf(old[index]->path);
    if (const auto more = added.find(index); more != added.end())
      plan.insert(plan.begin(), more->second.begin(), more->second.end());
    GapSearch replay(context_, {index, end_.starts, items_[item], none, none, none});
    const HiddenPath path = replay.Replay(plan);
    if (FillGap(index, {&path, 1}, item, kObligationPlateauMax)) continue;
    if (end_.starts.size() < 2 || !FillGap(index, end_.starts, item, kObligationPlateauMax)) break;
  }
  return path_.size() == last;
}

// --- results

void DirectedSearch::NoteDeadEnd(const std::vector<Blocked>& blocked) {
  const auto least = [](const std::vector<Blocked>& all) {
    return std::ranges::min(all, {}, [](const Blocked& one) { return one.nearest.distance; }).nearest.distance;
  };
  if (!best_.blocked.empty() && (path_.size() < best_.path.size() ||
                                 (path_.size() == best_.path.size() && least(blocked) >= least(best_.blocked))))
    return;
  best_ = {path_, end_, blocked};
}

void DirectedSearch::ReportStall() {
  FurthestLine* const furthest = context_.stepper.budget().furthest;
  if (furthest == nullptr) return;
  furthest->Tick();
  const bool is_at_dead_end = !best_.blocked.empty() && best_.path.size() == longest_;
  if (!is_at_dead_end && path_.size() < longest_) return;
  const Blocked* const first = is_at_dead_end ? &*std::ranges::min_element(best_.blocked, {}, &Blocked::item) : nullptr;
  const std::vector<ItemId> ready = first != nullptr ? std::vector{first->item} : ReadyItems();
  if (ready.empty()) return;
  const OrderItem& item = items_[std::ranges::min(ready)];
  if (!furthest->WantsRejection(item.where.index)) return;
  const HiddenPath& nearest = first != nullptr ? first->nearest.path : end_.starts.front();
  furthest->OfferRejection(context_.stepper, nearest.states.back(), item.observation, item.where);
}

OrderAnswer DirectedSearch::Answer(const Path& path, const Point& end, OrderAnswer::Kind kind) const {
  const bool is_found = kind == OrderAnswer::Kind::kFound;
  OrderAnswer answer{.kind = kind, .order = {}, .is_largest = false, .cuts = state_count_ + reviser_.state_count()};
  answer.is_at_limit = !is_found && states_left() == 0;
  const State& last = is_found ? end.starts.front().states.front() : best_.blocked.front().nearest.path.states.front();
  for (std::size_t i = 0; i < path.size(); ++i)
    answer.order.push_back(
        {path[i]->item, i + 1 < path.size() ? path[i + 1]->path.states.front() : last, path[i]->path.states});
  for (std::size_t i = 0; !is_found && i < best_.blocked.size(); ++i) {
    const std::vector<State>& states = best_.blocked[i].nearest.path.states;
    if (eval::SameState(states.front(), last)) answer.blocked.push_back({best_.blocked[i].item, std::nullopt, states});
  }
  return answer;
}

const DirectedSearch::Point& DirectedSearch::PointAt(std::size_t index) const {
  return index == path_.size() ? end_ : path_[index]->point;
}

const State& DirectedSearch::StateAfter(std::size_t index) const {
  return index + 1 == path_.size() ? end_.starts.front().states.front() : path_[index + 1]->path.states.front();
}

std::uint64_t DirectedSearch::plateau_max_of_attempt() const {
  return attempt_ < kAttemptsInPlace ? kFirstPlateauMax << (2 * attempt_) : kFirstPlateauMax + 10 * attempt_;
}

bool DirectedSearch::is_out_of_time() const {
  if (TimeLimit::IsReached(budget_.time_limit) || eval::WorkLimit::is_reached()) return true;
  return budget_.turn_begin_ns &&
         eval::WorkMeter::ns() - ns_at_longest_ > FirstTurn::PatienceNs(*budget_.turn_begin_ns, ns_at_longest_);
}

std::uint64_t DirectedSearch::states_left() const {
  if (is_out_of_time()) return 0;
  return stall_max_ - std::min(stall_max_, state_count_ - state_count_at_longest_);
}

// The attempts in place leave a fifth of the states to those that begin again with other choices.
std::uint64_t DirectedSearch::states_left_in_attempt() const {
  return states_left() - std::min(states_left(), attempt_ < kAttemptsInPlace ? stall_max_ / 5 : 0);
}

// The way back through a long run must leave states for the later attempts.
bool DirectedSearch::may_go_back() const {
  return states_left_in_attempt() > 0 && state_count_ - state_count_at_attempt_ < budget_.cuts_max / 10;
}

}  // namespace kelpie::refine
