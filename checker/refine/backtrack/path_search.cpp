#include "checker/refine/backtrack/path_search.h"

#include <algorithm>
#include <utility>

#include "checker/refine/backtrack/orbit_frontier.h"

namespace kelpie::refine {

PathSearch::PathSearch(Stepper& stepper, const PendingEvents& events, const std::vector<eval::State>& roots)
    : stepper_(stepper), steps_(stepper), events_(events), levels_(1) {
  Add(0, roots, 0);
}

PathSearch::Outcome PathSearch::Extend(bool stops_at_gap) {
  for (; reached_ < events_.size(); ++reached_) {
    if (const Outcome outcome = ReachNextLevel(stops_at_gap); outcome != Outcome::kFound) return outcome;
  }
  return Outcome::kFound;
}

PathSearch::Outcome PathSearch::ReachNextLevel(bool stops_at_gap) {
  constexpr std::size_t kTurnLength = 32;       // states, beyond those that lead back to the last level
  constexpr std::uint64_t kOrbitWork = 10'000;  // at least, for one try
  levels_.emplace_back();
  TakeOpen(reached_);
  if (levels_.back().states.size() == 0) UpdateSymmetry();
  const std::uint64_t work_before = work_;
  std::uint64_t orbit_work = stepper_.budget().orbit_work_min;
  std::size_t cursor = reached_;
  std::size_t turn = 0;
  std::size_t turn_left = kTurnLength;
  while (levels_.back().states.size() == 0) {
    if (stops_at_gap && gap() != nullptr) return Outcome::kIncomplete;
    std::optional<std::size_t> level = OpenLevel(cursor);
    if (!level) level = OpenLevel(reached_);
    if (!level) return gap() != nullptr || error() ? Outcome::kIncomplete : Outcome::kRefuted;
    if (state_count_ > stepper_.budget().orders.cuts_max) return Outcome::kSpent;
    TakeOpen(*level);
    cursor = std::min(*level + 1, reached_);
    if (levels_.back().states.size() > 0) break;
    if (work_ - work_before > orbit_work) {
      if (IsRefutedByOrbits(std::max(kOrbitWork, orbit_work / 2))) return Outcome::kRefuted;
      orbit_work *= 4;
    }
    if (--turn_left > 0) continue;
    // A restart gets enough states to come back to the last level, and plain backtracking as many.
    const std::size_t restart = RestartLevel(++turn % 4 < 2);
    cursor = turn % 2 == 1 ? restart : reached_;
    turn_left = kTurnLength + 2 * (reached_ - restart);
  }
  return Outcome::kFound;
}

std::optional<std::size_t> PathSearch::OpenLevel(std::size_t level) const {
  for (std::size_t i = level + 1; i-- > 0;) {
    if (!levels_[i].open.empty()) return i;
  }
  return std::nullopt;
}

std::size_t PathSearch::RestartLevel(bool prefers_early) const {
  std::size_t best = reached_;
  std::size_t fewest = SIZE_MAX;
  for (std::size_t i = 0; i <= reached_; ++i) {
    const std::size_t tries = levels_[i].expanded.size();
    if (levels_[i].open.empty() || tries > fewest || (tries == fewest && prefers_early)) continue;
    best = i;
    fewest = tries;
  }
  return best;
}

void PathSearch::TakeOpen(std::size_t level) {
  Level& own = levels_[level];
  const std::uint32_t state = own.open.back();
  own.open.pop_back();
  ++work_;
  const bool is_again = own.lacks_hidden[state];
  if (!is_again && HasExpandedTwin(level, state)) return own.set_aside.push_back(state);
  own.expanded.push_back(state);
  const PendingEvent& event = events_[level];
  std::vector<eval::State> successors;
  const auto hidden = is_again ? HiddenSteps::Use::kAny : HiddenSteps::Use::kNone;
  for (Candidate& next : steps_.After(own.states.states()[state], event.observation, event.where, hidden))
    successors.push_back(std::move(next.state));
  // Hidden steps are tried only after a dead end, or where an earlier path took them.
  if (!is_again && steps_.has_hidden_steps()) {
    own.lacks_hidden[state] = true;
    own.open.push_back(state);
    const auto is_hinted = [&](const eval::State& next) {
      return event.after.empty() || eval::SameState(next, event.after);
    };
    if (std::ranges::none_of(successors, is_hinted)) return TakeOpen(level);
  }
  if (!event.after.empty()) {
    std::stable_partition(successors.begin(), successors.end(),
                          [&](const eval::State& next) { return eval::SameState(next, event.after); });
  }
  work_ += successors.size();
  if (successors.size() > widest_.successor_count) widest_ = {level, state, successors.size()};
  Add(level + 1, std::move(successors), state);
}

void PathSearch::Add(std::size_t level, std::vector<eval::State> states, std::uint32_t parent) {
  Level& own = levels_[level];
  const auto open_count = static_cast<std::ptrdiff_t>(own.open.size());
  for (eval::State& state : states) {
    const auto [id, is_new] = own.states.Insert(std::move(state));
    if (!is_new) continue;
    own.parents.push_back(parent);
    own.lacks_hidden.push_back(false);
    own.open.push_back(id);
    ++state_count_;
  }
  std::reverse(own.open.begin() + open_count, own.open.end());
  if (SearchProgress* const progress = stepper_.budget().progress) progress->set_state_count(state_count_);
}

// --- symmetry

bool PathSearch::HasExpandedTwin(std::size_t level, std::uint32_t state) {
  Level& own = levels_[level];
  if (own.expanded.empty() || !symmetry_ || symmetry_->classes().is_trivial()) return false;
  const NameClasses& classes = symmetry_->classes();
  std::vector<bool> is_pinned(classes.name_count());
  for (NameId name = 0; name < classes.name_count(); ++name) is_pinned[name] = level < pinned_until_[name];
  const auto add = [&](std::uint32_t id) {
    return own.representatives->Insert(classes.Representative(own.states.states()[id], is_pinned)).second;
  };
  if (!own.representatives) {
    own.representatives = std::make_unique<StateSet>();
    for (const std::uint32_t id : own.expanded) add(id);
  }
  return !add(state);
}

void PathSearch::UpdateSymmetry() {
  Symmetry& symmetry =
      symmetry_ ? *symmetry_ : symmetry_.emplace(stepper_.evaluator(), levels_.front().states.states().front());
  if (symmetry.classes().is_trivial()) return;
  pinned_until_.resize(symmetry.classes().name_count());
  const std::size_t class_count = symmetry.classes().class_count();
  std::size_t first_changed = reached_;
  for (std::size_t& i = symmetry_event_count_; i <= reached_; ++i) {
    levels_[i].mentioned = symmetry.AddEvent(events_[i].observation);
    for (const NameId name : levels_[i].mentioned)
      first_changed = std::min(first_changed, std::exchange(pinned_until_[name], i + 1));
  }
  if (symmetry.classes().class_count() != class_count) first_changed = 0;
  for (std::size_t i = first_changed; i <= reached_; ++i) {
    Level& level = levels_[i];
    level.representatives.reset();
    level.open.insert(level.open.begin(), level.set_aside.rbegin(), level.set_aside.rend());
    level.set_aside.clear();
  }
}

bool PathSearch::IsRefutedByOrbits(std::uint64_t work_max) {
  if (!symmetry_ || symmetry_->classes().is_trivial()) return false;
  // States that no real path reaches may have errors, which must not count for this search.
  EventStepper steps(stepper_);
  OrbitFrontier orbits(symmetry_->classes(), steps, levels_.front().states.states(), work_max);
  auto outcome = OrbitFrontier::Outcome::kPossible;
  for (std::size_t i = 0; i <= reached_ && outcome == OrbitFrontier::Outcome::kPossible; ++i)
    outcome = orbits.Advance(events_[i], levels_[i].mentioned);
  is_reduced_ = outcome == OrbitFrontier::Outcome::kRefuted && !error() && gap() == nullptr;
  return is_reduced_;
}

// --- results

std::vector<eval::State> PathSearch::Path() const {
  std::vector<eval::State> path(reached_ + 1);
  std::uint32_t state = 0;
  for (std::size_t level = reached_ + 1; level-- > 0;) {
    path[level] = levels_[level].states.states()[state];
    state = levels_[level].parents[state];
  }
  return path;
}

bool PathSearch::FitsIn(std::uint64_t frontier_max) const {
  return !is_reduced_ && std::ranges::all_of(levels_, [&](const Level& level) {
    return level.set_aside.empty() && level.states.size() <= frontier_max;
  });
}

PathSearch::Branching PathSearch::widest() const {
  return {&levels_[widest_.level].states.states()[widest_.state], &events_[widest_.level]};
}

}  // namespace kelpie::refine
