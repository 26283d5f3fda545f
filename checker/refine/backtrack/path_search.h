// Finds one path of states through a sequence of events, depth first, and extends it event by event.
//
//   PathSearch search(stepper, events, roots);
//   events.push_back(event);
//   if (search.Extend(false) == PathSearch::Outcome::kFound) path = search.Path();
//
// This is the graph that DepthFirstSearch walks. Level i holds the states that were reached before event i, and each is
// expanded at most once. Successors that change the least come first, and those behind hidden steps last. The side
// descent begins each turn at a new state of a level that has had the fewest tries.
// Symmetry: a state fails with a failed one of its level that differs from it only in interchangeable names which no
// event from there on mentions.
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
#include "checker/refine/depth_first_search.h"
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
  using NodeId = std::uint32_t;
  static constexpr NodeId kTop = 0;  // has no state; its successors are the roots

  struct Node {
    std::uint32_t level = 0;
    std::uint32_t state = 0;  // in its level
    NodeId parent = kTop;     // that reached it first
    std::uint32_t edge_count = 0;
    std::size_t first_edge = 0;  // its successors are a range of `edges_`
    bool takes_hidden = false;   // it stands for the hidden steps from the state of its parent
    bool is_expanded = false;
    bool has_failed = false;

    [[nodiscard]] bool is_open() const { return !is_expanded && !has_failed; }
  };
  // One node for each class of symmetric states that the search has entered. A failed one is preferred.
  struct Twins {
    StateSet representatives;
    std::vector<NodeId> nodes;
  };
  struct Level {
    StateSet states;
    std::vector<NodeId> nodes;      // by state
    std::vector<NodeId> open;       // where the side descent may begin, the last one first; some are expanded by now
    std::vector<NodeId> set_aside;  // taken from those because a twin is expanded
    std::size_t try_count = 0;
    std::unique_ptr<Twins> twins;  // null: not needed yet
  };
  struct Frame {
    NodeId node = kTop;
    std::uint32_t taken_count = 0;  // of its successors
  };
  struct Descent {
    std::vector<Frame> frames;
  };

  friend class DepthFirstSearch<Descent>;
  [[nodiscard]] bool IsGoal(const Descent& descent) const;
  [[nodiscard]] bool Advance(Descent& descent);
  void Fail(const Descent& descent);
  [[nodiscard]] bool Divert(Descent& descent);
  [[nodiscard]] std::uint64_t TurnLength() const;
  [[nodiscard]] std::uint64_t work() const { return expansion_count_; }

  [[nodiscard]] Outcome ReachNextLevel(bool stops_at_gap);
  void Expand(NodeId id);
  // Makes the states, which belong to `level`, the successors of a node.
  void Link(NodeId id, std::uint32_t level, std::vector<eval::State> states, bool has_hidden);
  // The next open node of the level that has no twin.
  [[nodiscard]] std::optional<NodeId> TakeOpen(Level& level);
  // The node that stands for the class of this one, which is this one if it is the first. Null: symmetry does not
  // apply.
  [[nodiscard]] NodeId* TwinOf(NodeId id);
  // Adds the events up to the next level to the symmetry, and reopens the states that they may tell apart.
  void UpdateSymmetry();

  Stepper& stepper_;
  EventStepper steps_;
  const PendingEvents& events_;
  std::vector<Level> levels_;
  std::vector<Node> nodes_;
  std::vector<NodeId> edges_;
  DepthFirstSearch<Descent> search_;
  std::size_t reached_ = 0;  // the deepest level with a state
  std::uint64_t state_count_ = 0;
  std::uint64_t expansion_count_ = 0;
  // Of the search for the next level.
  bool has_dead_end_ = false;
  std::size_t diversion_count_ = 0;
  std::size_t diverted_level_ = 0;
  struct {
    std::size_t level = 0;
    std::uint32_t state = 0;
    std::size_t successor_count = 0;
  } widest_;
  std::optional<Symmetry> symmetry_;       // made at the first dead end
  std::size_t symmetry_event_count_ = 0;   // events that were added to it
  std::vector<std::size_t> pinned_until_;  // by name: the first level from which on no event mentions it
  bool is_reduced_ = false;                // a failure has relied on the symmetry
};

}  // namespace kelpie::refine
