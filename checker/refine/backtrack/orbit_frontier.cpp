#include "checker/refine/backtrack/orbit_frontier.h"

#include <utility>

namespace kelpie::refine {

OrbitFrontier::OrbitFrontier(const NameClasses& classes, EventStepper& steps, const std::vector<eval::State>& states,
                             std::uint64_t work_max)
    : classes_(classes), steps_(steps), none_pinned_(classes.name_count()), work_max_(work_max) {
  for (const eval::State& state : states) orbits_.Insert(classes_.Representative(state, none_pinned_));
}

StateSet OrbitFrontier::Placements(const eval::State& state, const std::vector<NameId>& mentioned) {
  StateSet placed;
  placed.Insert(state);
  std::vector<bool> is_placed = none_pinned_;
  for (const NameId name : mentioned) {
    is_placed[name] = true;
    StateSet more;
    for (const eval::State& one : placed.states()) {
      for (const NameId role : classes_.ClassOf(name)) {
        if (role != name && is_placed[role]) continue;
        more.Insert(classes_.Representative(classes_.Swapped(one, name, role), is_placed));
        ++work_;
        if (is_spent()) return {};
      }
    }
    placed = std::move(more);
  }
  return placed;
}

OrbitFrontier::Outcome OrbitFrontier::Advance(const PendingEvent& event, const std::vector<NameId>& mentioned) {
  StateSet next;
  steps_.Reset();
  for (const eval::State& orbit : orbits_.states()) {
    const StateSet placements = Placements(orbit, mentioned);
    for (const eval::State& state : placements.states()) {
      const Frontier successors = steps_.After(state, event.observation, event.where);
      for (const Candidate& successor : successors) next.Insert(classes_.Representative(successor.state, none_pinned_));
      work_ += 1 + successors.size();
    }
    if (is_spent() || steps_.error() || steps_.incomplete() != nullptr) return Outcome::kUndecided;
  }
  orbits_ = std::move(next);
  return orbits_.size() == 0 ? Outcome::kRefuted : Outcome::kPossible;
}

}  // namespace kelpie::refine
