// Looks for hidden steps after which one event can happen, best first.
//
//   GapSearch search(steps, slots, work);
//   const GapSearch::Result result = search.Run({.starts = states, .event = &item, .own = conditions}, 100);
//
// It expands the cheapest state since the distance last fell, so the distance may rise in between. A step is cheap if
// the step before made its effect possible, which follows a message to its end. States that have no new atom
// (state_change.h) cost more, and those without a new pair of atoms are dropped, as in the width-based planners of
// Lipovetzky and Geffner. A failure therefore proves nothing.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <queue>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <unordered_set>
#include <vector>

#include "checker/refine/directed/preconditions.h"
#include "checker/refine/directed/state_change.h"
#include "checker/refine/event_stepper.h"
#include "checker/refine/order/item_reader.h"

namespace kelpie::refine {

// Hidden steps in a row.
struct HiddenPath {
  std::vector<eval::State> states;         // the first one is the state before them
  std::vector<std::uint32_t> taken;        // by declared action
  std::vector<std::uint64_t> labels = {};  // of each step: a hash of its action and arguments
};

// One object runs one search.
class GapSearch {
 public:
  static constexpr std::size_t kVariantCount = 3;

  struct Problem {
    std::span<const HiddenPath> starts;  // the search continues one of them
    const ItemContent& event;
    const Conditions& own;      // the event's preconditions
    const Conditions& carried;  // of later events
    const Conditions& frozen;   // no step may change their distances
    bool needs_event = true;    // false: only the conditions count
    std::uint64_t variant = 0;  // each one weighs the steps differently, and breaks ties in another way
  };
  struct Result {
    HiddenPath path;        // to the nearest state
    GoalDistance distance;  // 0: the conditions hold there, and the event can happen
    bool has_fallen = false;
    std::string obstacle = {};  // an invariant or a property that a nearer step would break
  };

  // All arguments outlive the object. `slots`: the variables that tell states apart.
  GapSearch(Stepper& stepper, EventStepper& steps, std::span<const std::uint32_t> slots, const Problem& problem)
      : stepper_(stepper), steps_(steps), slots_(slots), problem_(problem) {}

  // Gives up after `patience` expansions without a fall of the distance, or four times as many once it has fallen, and
  // when state_count() reaches `states_max`.
  [[nodiscard]] Result Run(std::uint64_t patience, std::uint64_t states_max);
  // Continues the first start by those of the steps that are possible and take no frozen condition further away.
  [[nodiscard]] HiddenPath Replay(std::span<const std::uint64_t> labels);
  // The states that were generated.
  [[nodiscard]] std::uint64_t state_count() const { return state_count_; }

 private:
  using NodeId = std::uint32_t;
  static constexpr NodeId kNoNode = UINT32_MAX;

  struct Node {
    eval::State state;
    NodeId parent = kNoNode;
    std::uint32_t action = 0;                  // of the step to it; of a start, its index
    std::uint64_t label = 0;                   // of that step, with its arguments
    std::uint64_t cost = 0;                    // of the steps since the distance last fell
    GoalDistance level = 0;                    // the least distance on the way here
    std::vector<GoalDistance> distances = {};  // by condition
    std::vector<std::uint64_t> effects = {};   // of its own steps, once it is expanded
  };
  // What the states of one level have shown.
  struct Novelty {
    NodeId first = kNoNode;
    std::unordered_set<std::uint64_t> tuples;  // atoms, and pairs of them
    std::set<std::vector<GoalDistance>> distances = {};
  };
  using Entry = std::tuple<GoalDistance, std::uint64_t, NodeId>;  // level, cost

  [[nodiscard]] std::vector<Node> SuccessorsOf(NodeId id);
  void Expand(NodeId id);
  void Consider(Node node, const StateChange& change);
  // The distance, or `bound` if it is no less.
  [[nodiscard]] GoalDistance Measure(Node& node, GoalDistance bound);
  // 1: the node has a new atom; 2: a new pair of atoms; 3: neither.
  [[nodiscard]] int NoveltyOf(const Node& node, const StateChange& change);
  [[nodiscard]] bool KeepsProperties(const Node& node);
  void NoteObstacle(const Node& node);
  void Push(Node node);
  [[nodiscard]] HiddenPath PathTo(NodeId id, bool has_states = true) const;

  Stepper& stepper_;
  EventStepper& steps_;
  std::span<const std::uint32_t> slots_;
  Problem problem_;
  std::deque<Node> nodes_;
  std::priority_queue<Entry, std::vector<Entry>, std::greater<>> open_;
  std::unordered_set<std::uint64_t> seen_;
  std::map<GoalDistance, Novelty> levels_;
  NodeId nearest_ = kNoNode;
  std::string obstacle_;  // as in Result
  std::uint64_t state_count_ = 0;
};

}  // namespace kelpie::refine
