#include "checker/refine/directed/gap_reviser.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "checker/refine/directed/gap_refill.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

namespace {

// The first refill is brief. Each later one goes back twice as far as the one before.
constexpr std::size_t kFirstRefillGaps = 4;
constexpr std::uint64_t kFirstRefillStatesMax = 1'000;
constexpr std::size_t kRefillGaps = 16;
constexpr std::uint64_t kLaterRefillsMax = 3;
constexpr std::size_t kRevisedGapsMax = 32;  // of those that have steps
constexpr std::uint64_t kRevisionPlateauMax = 20;
constexpr std::uint64_t kNearPlateauMax = 5;  // where the old steps have brought the search close

}  // namespace

std::optional<GapReviser::Revision> GapReviser::Run(std::uint64_t failure_count) {
  if (failure_count == 0) dead_end_limit_ = state_count_ + states_max_;
  Revision draft;
  const auto succeeds = [&](auto method, auto... arguments) {
    method_limit_ = std::min(dead_end_limit_, state_count_ + states_max_ / 2);
    refilled_.clear();
    if (states_left() > 0) draft = (this->*method)(arguments...);
    return is_complete(draft);
  };
  if (failure_count == 0 && (succeeds(&GapReviser::Refill, kFirstRefillGaps, kFirstRefillStatesMax) ||
                             succeeds(&GapReviser::ChooseOtherSteps) || succeeds(&GapReviser::TakeLaterStepsEarlier)))
    return draft;
  if (failure_count == 1 && succeeds(&GapReviser::AvoidHarmfulSteps)) return draft;
  const bool may_refill = failure_count > 0 && failure_count <= kLaterRefillsMax;
  if (may_refill && succeeds(&GapReviser::Refill, kRefillGaps << (failure_count - 1), states_max_)) return draft;
  return std::nullopt;
}

GapReviser::Revision GapReviser::Refill(std::size_t gap_count, std::uint64_t states_max) {
  const DeadEnd::Path& path = dead_end_.path;
  const std::size_t first = path.size() - std::min(path.size(), gap_count);
  std::vector<GapRefill::Event> events;
  for (std::size_t index = first; index <= path.size(); ++index)
    events.push_back({&items_[dead_end_.ItemAt(index)], index == path.size() || !path[index]->path.labels.empty()});
  GapRefill refill(context_, std::move(events));
  Revision draft{first, refill.Run(dead_end_.PointAt(first).starts, std::min(states_left(), states_max))};
  state_count_ += refill.state_count();
  return draft;
}

GapReviser::Revision GapReviser::ChooseOtherSteps() {
  constexpr std::size_t kStepsMax = 4;  // of one gap, each of which is left out in turn
  const Revision none{dead_end_.path.size()};
  for (std::size_t index = none.first, count = 0; index-- > 0 && count < kRevisedGapsMax && states_left() > 0;) {
    const HiddenPath& old = StepsAt(none, index);
    // A gap of one step has no other steps to begin with, and a refill tries the alternatives to that step.
    if (old.labels.size() < 2) continue;
    ++count;
    for (std::size_t left_out = 0; left_out < std::min(old.labels.size(), kStepsMax); ++left_out) {
      Plan others = PlanOf(old);
      others.erase(others.begin() + static_cast<std::ptrdiff_t>(left_out));
      const HiddenPath path = Replay(index, old.states.front(), others);
      GapSearch::Result found = Search(index, {&path, 1}, kNearPlateauMax, dead_end_.blocked.front().conditions);
      // If the old steps remain, the search itself adds the new ones in a better place.
      if (found.distance > 0 || HasAllSteps(found.path, old)) continue;
      if (Revision draft = Redraft(none, index, std::move(found), true); is_complete(draft)) return draft;
    }
  }
  return {};
}

GapReviser::Revision GapReviser::TakeLaterStepsEarlier() {
  Revision draft{dead_end_.path.size()};
  std::map<std::size_t, Plan> moved;  // by gap: the later steps that it has taken
  std::unordered_set<std::uint64_t> tried;
  Plan later;
  for (std::size_t index = draft.end(), count = 0; index-- > 0 && count < kRevisedGapsMax && states_left() > 0;) {
    const HiddenPath& old = StepsAt(draft, index);
    if (old.labels.empty()) continue;
    ++count;
    Plan plan = moved[index];
    plan.insert(plan.end(), later.begin(), later.end());
    std::ranges::copy(PlanOf(old), std::inserter(later, later.begin()));
    const HiddenPath path = Replay(index, old.states.front(), plan, OwnConditions(index, old.states.front()), true);
    if (HasAllSteps(old, path) ||
        !tried.insert(eval::MixHash(index, HashOfSlots(path.states.back(), context_.slots))).second)
      continue;
    GapSearch::Result found = Search(index, {&path, 1}, kRevisionPlateauMax);
    if (found.distance > 0) continue;
    moved[index] = PlanOf(path);
    draft = Redraft(draft, index, std::move(found), false);
    if (is_complete(draft)) break;
    // The later gaps have other steps now, which may belong earlier too.
    index = draft.end();
    count = 0;
    later.clear();
  }
  return draft;
}

GapReviser::Revision GapReviser::AvoidHarmfulSteps() {
  constexpr std::size_t kGapsMax = 64;
  const std::size_t count = dead_end_.path.size();
  const Conditions& kept = OwnConditions(count, dead_end_.blocked.front().nearest.path.states.back());
  Revision draft{count - std::min(count, kGapsMax)};
  for (; draft.first < count; ++draft.first) {
    const std::vector<eval::State>& states = StepsAt(draft, draft.first).states;
    if (TotalDistance(kept, states.back()) > TotalDistance(kept, states.front())) break;
  }
  if (draft.first == count) return {};
  while (!is_complete(draft) && states_left() > 0) {
    const std::size_t stuck = draft.end();
    const std::vector<HiddenPath> starts =
        draft.gaps.empty() ? dead_end_.PointAt(stuck).starts : context_.StartsOf(draft.gaps.back().after);
    GapSearch::Result found = Search(stuck, starts, kRevisionPlateauMax, {}, stuck < count ? kept : Conditions());
    Conditions wanted = OwnConditions(stuck, starts.front().states.front());
    std::erase_if(wanted, [&](const Condition* one) { return one->distance(found.path.states.back()) == 0; });
    std::size_t index = stuck;
    while (found.distance > 0 && index > 0 && stuck - index < kGapsMax && states_left() > 0) {
      --index;
      found = Search(index, {&StepsAt(draft, index), 1}, kNearPlateauMax, wanted, kept);
    }
    if (found.distance > 0) break;
    draft = Redraft(draft, index, std::move(found), true, kept);
    if (draft.end() <= stuck) break;
  }
  return draft;
}

GapReviser::Revision GapReviser::Redraft(const Revision& draft, std::size_t index, GapSearch::Result found,
                                         bool keeps_steps, const Conditions& preserved) {
  Revision next{std::min(draft.first, index)};
  next.gaps.assign(draft.gaps.begin(), draft.gaps.begin() + static_cast<std::ptrdiff_t>(index - next.first));
  while (found.distance == 0) {
    next.gaps.push_back(std::exchange(found, {{}, kUnreachable}));
    if (is_complete(next)) break;
    const std::uint64_t count_before = state_count_;
    const bool is_last = ++index == dead_end_.path.size();
    const std::vector<HiddenPath> starts = context_.StartsOf(next.gaps.back().after);
    if (keeps_steps && !is_last) {
      const HiddenPath path = Replay(index, starts.front().states.front(), PlanOf(StepsAt(draft, index)), preserved);
      found = Search(index, {&path, 1}, 0);
    }
    if (found.distance > 0) found = Search(index, starts, kRevisionPlateauMax, {}, is_last ? Conditions() : preserved);
    if (found.distance > 0 || !refilled_.insert(index).second) continue;
    dead_end_limit_ += state_count_ - count_before;
    method_limit_ += state_count_ - count_before;
  }
  return next;
}

GapSearch::Result GapReviser::Search(std::size_t index, std::span<const HiddenPath> starts, std::uint64_t plateau_max,
                                     const Conditions& carried, const Conditions& preserved) {
  const Conditions& own = OwnConditions(index, starts.front().states.back());
  GapSearch search(context_, {index, starts, items_[dead_end_.ItemAt(index)], own, carried, preserved});
  GapSearch::Result result = search.Run(plateau_max, states_left());
  state_count_ += search.state_count();
  return result;
}

HiddenPath GapReviser::Replay(std::size_t index, const eval::State& from, const Plan& plan, const Conditions& preserved,
                              bool must_approach) {
  const std::vector<HiddenPath> start = context_.StartsOf({from});
  const Conditions none;
  GapSearch replay(context_, {index, start, items_[dead_end_.ItemAt(index)], none, none, preserved});
  HiddenPath path = replay.Replay(plan, must_approach);
  state_count_ += replay.state_count();
  return path;
}

GapReviser::Plan GapReviser::PlanOf(const HiddenPath& path) const {
  Plan plan(path.labels.size());
  for (std::size_t i = 0; i < plan.size(); ++i)
    plan[i] = {path.labels[i], StateChange(path.states[i], path.states[i + 1], context_.slots).effect};
  return plan;
}

bool GapReviser::HasAllSteps(const HiddenPath& path, const HiddenPath& of) const {
  const Plan plan = PlanOf(path);
  return std::ranges::all_of(PlanOf(of), [&](const auto& step) { return std::ranges::count(plan, step) > 0; });
}

const HiddenPath& GapReviser::StepsAt(const Revision& draft, std::size_t index) const {
  return index >= draft.first && index < draft.end() ? draft.gaps[index - draft.first].path
                                                     : dead_end_.path[index]->path;
}

std::uint64_t GapReviser::states_left() const {
  return state_count_ >= method_limit_ || context_.must_stop() ? 0 : method_limit_ - state_count_;
}

}  // namespace kelpie::refine
