// Finds one path of states through a sequence of events, depth first, and extends it event by event.
//
//   PathSearch search(stepper, events, roots);
//   events.push_back(event);
//   if (search.Extend(false) == PathSearch::Outcome::kFound) path = search.Path();
//
// Level i holds the states that were reached before event i. Each state of a level is expanded at most once, so
// failures are remembered, and the order of the expansions affects only the time. Successors that change the least come
// first. After a dead end, plain backtracking takes turns with restarts from the levels that have had the fewest tries.
// Symmetry: a state is set aside if an expanded state of its level differs from it only in interchangeable names that
// no event from there on mentions. It comes back when a new event mentions one of them.
// Memory: O(states reached), at most OrderBudget::cuts_max and the successors of one state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "checker/refine/backtrack/pending_event.h"
#include "checker/refine/backtrack/state_set.h"
#include "checker/refine/backtrack/symmetry.h"
#include "checker/refine/event_stepper.h"

namespace kelpie::refine {

class PathSearch {
 public:
  enum class Outcome : std::uint8_t {
    kFound,
    kRefuted,     // no path exists from any root
    kIncomplete,  // no path was found, but a step had an error() or a gap()
    kSpent,       // the limit on states was reached
  };
  // The state that had the most successors.
  struct Branching {
    const eval::State* state = nullptr;
    const PendingEvent* event = nullptr;
  };

  // The stepper and the events outlive the object; events may only be appended. PendingEvent::after, where it is set,
  // is tried first, and the first root before the others.
  PathSearch(Stepper& stepper, const PendingEvents& events, const std::vector<eval::State>& roots);

  // Extends the path to the last event. `stops_at_gap`: a dead end after a gap ends the search with kIncomplete.
  // Requires: all earlier calls returned kFound.
  [[nodiscard]] Outcome Extend(bool stops_at_gap);
  // A root and the states after each event, for as many events as were explained.
  [[nodiscard]] std::vector<eval::State> Path() const;
  // The states that were reached after those events.
  [[nodiscard]] const std::vector<eval::State>& furthest_states() const { return levels_[reached_].states.states(); }

  [[nodiscard]] std::uint64_t state_count() const { return state_count_; }
  // After kRefuted: whether a frontier of that size would have held all states of every level.
  [[nodiscard]] bool FitsIn(std::uint64_t frontier_max) const;
  [[nodiscard]] Branching widest() const;
  [[nodiscard]] const LimitReached* gap() const { return steps_.incomplete(); }
  [[nodiscard]] const eval::Status& error() const { return steps_.error(); }

 private:
  struct Level {
    StateSet states;
    std::vector<std::uint32_t> parents;  // by state: its number in the level before
    // Each state is in one of these three. The last open one is expanded next.
    std::vector<std::uint32_t> open;
    std::vector<std::uint32_t> expanded;
    std::vector<std::uint32_t> set_aside;
    std::vector<bool> lacks_hidden;  // by state: it is open again, because it was expanded without hidden steps
    std::unique_ptr<StateSet> representatives;  // of the expanded states; null: not needed yet
    std::vector<NameId> mentioned;              // by the event after this level
  };

  [[nodiscard]] Outcome ReachNextLevel(bool stops_at_gap);
  // The deepest level up to `level` that has an open state.
  [[nodiscard]] std::optional<std::size_t> OpenLevel(std::size_t level) const;
  [[nodiscard]] std::size_t RestartLevel(bool prefers_early) const;
  // Expands the next open state of a level, or sets it aside.
  void TakeOpen(std::size_t level);
  void Add(std::size_t level, std::vector<eval::State> states, std::uint32_t parent);
  [[nodiscard]] bool HasExpandedTwin(std::size_t level, std::uint32_t state);
  // Adds the events up to the next level to the symmetry, and reopens the states that they may tell apart.
  void UpdateSymmetry();
  [[nodiscard]] bool IsRefutedByOrbits(std::uint64_t work_max);

  Stepper& stepper_;
  EventStepper steps_;
  const PendingEvents& events_;
  std::vector<Level> levels_;
  std::size_t reached_ = 0;  // the deepest level with a state
  std::uint64_t state_count_ = 0;
  std::uint64_t work_ = 0;  // expansions and their successors
  struct {
    std::size_t level = 0;
    std::uint32_t state = 0;
    std::size_t successor_count = 0;
  } widest_;
  std::optional<Symmetry> symmetry_;       // made at the first dead end
  std::size_t symmetry_event_count_ = 0;   // events that were added to it
  std::vector<std::size_t> pinned_until_;  // by name: the first level from which on no event mentions it
  bool is_reduced_ = false;                // a refutation has relied on the symmetry
};

}  // namespace kelpie::refine
