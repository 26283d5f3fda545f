// Looks for hidden steps after which one event can happen, best first.
//
//   const GapSearch::Result result = GapSearch(context, problem).Run(100, states_max);
//
// It expands the cheapest state since the distance last fell, so the distance may rise in between. A step is cheap if
// the step before made its effect possible, which follows a message to its end. States that have no new feature
// (state_change.h) cost more, and those without a new pair of features are dropped, as in the width-based planners of
// Lipovetzky and Geffner. Steps that earlier gaps did not need come last (step_ages.h). A failure proves nothing.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <queue>
#include <set>
#include <span>
#include <tuple>
#include <unordered_set>
#include <vector>

#include "checker/refine/directed/preconditions.h"
#include "checker/refine/directed/state_change.h"
#include "checker/refine/directed/step_ages.h"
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

  // What all searches of one trace share.
  struct Context {
    Stepper& stepper;
    EventStepper steps;
    DistanceMeter::Slots slots = {};  // the variables that tell states apart
    StepAges ages = {};
    std::function<bool()> must_stop = nullptr;  // asked before each expansion

    // Visits the hidden steps that the bounds allow after those of `taken`, with their actions and labels.
    // `taken` may be empty if there are no bounds.
    void ForEachHiddenStep(const eval::State& from, const std::vector<std::uint32_t>& taken, const ItemContent& event,
                           eval::FunctionRef<void(const eval::State&, std::uint32_t, std::uint64_t)> visit);
    // Without hidden steps.
    [[nodiscard]] std::vector<eval::State> StatesAfter(const eval::State& from, const ItemContent& event);
    // Paths without steps, from the first 64 of the states.
    [[nodiscard]] std::vector<HiddenPath> StartsOf(std::vector<eval::State> states) const;
  };
  struct Problem {
    std::size_t gap;                     // how many events come before
    std::span<const HiddenPath> starts;  // the search continues one of them
    const ItemContent& event;
    const Conditions& own;        // the event's preconditions
    const Conditions& carried;    // of later events
    const Conditions& preserved;  // no step may change their distances
    bool needs_event = true;      // false: only the conditions count
    std::uint64_t variant = 0;    // each one weighs the steps differently, and breaks ties in another way
  };
  // A step of one path, to be taken again in another.
  struct Planned {
    std::uint64_t label = 0;
    std::uint64_t effect = 0;  // as StateChange has it; it chooses among several steps with the label. 0: any of them

    bool operator==(const Planned&) const = default;
  };
  struct Result {
    HiddenPath path;        // to the nearest state
    GoalDistance distance;  // 0: the conditions hold there, and the event can happen
    bool has_fallen = false;
    std::vector<eval::State> after = {};  // the event, if it is needed and the distance is 0
  };

  // The context, and all that the problem refers to, outlive the object.
  GapSearch(Context& context, const Problem& problem) : context_(context), problem_(problem) {}

  // Gives up after `plateau_max` expansions without a fall of the distance, or four times as many once it has fallen,
  // and when state_count() reaches `states_max`.
  [[nodiscard]] Result Run(std::uint64_t plateau_max, std::uint64_t states_max);
  // Continues the first start by those of the steps that are possible and take no preserved condition further away.
  // `must_approach`: each has to bring them nearer.
  [[nodiscard]] HiddenPath Replay(std::span<const Planned> plan, bool must_approach = false);
  // The states that were generated.
  [[nodiscard]] std::uint64_t state_count() const { return state_count_; }

 private:
  using NodeId = std::uint32_t;
  static constexpr NodeId kNoNode = UINT32_MAX;

  enum class Validity : std::uint8_t { kUnknown, kKeepsProperties, kBreaksOne };
  struct Node {
    eval::State state;
    NodeId parent = kNoNode;
    std::uint32_t action = 0;                  // of the step to it; of a start, its index
    std::uint64_t label = 0;                   // of that step, with its arguments
    std::uint64_t cost = 0;                    // of the steps since the distance last fell
    GoalDistance level = 0;                    // the least distance on the way here
    std::vector<GoalDistance> distances = {};  // by condition
    std::vector<std::uint64_t> effects = {};   // of its own steps, sorted, once it is expanded
    Validity validity = Validity::kUnknown;    // of the steps from the start to here
  };
  // What the states of one level have shown.
  struct Novelty {
    NodeId first = kNoNode;
    std::unordered_set<std::uint64_t> tuples;  // features, and pairs of them
    std::set<std::vector<GoalDistance>> distances = {};
  };
  struct Step {
    Node node;
    StateChange change;
    bool is_independent = false;  // it was already possible before the step to its parent
    std::size_t age = 0;
  };
  using Entry = std::tuple<GoalDistance, std::uint64_t, NodeId>;  // level, cost

  [[nodiscard]] std::vector<Node> SuccessorsOf(NodeId id);
  // In the order in which they are tried.
  [[nodiscard]] std::vector<Step> StepsFrom(NodeId id);
  void Expand(NodeId id);
  void Consider(Step step, bool is_deferred);
  // Sets Node::distances, and returns their sum.
  GoalDistance MeasureConditions(Node& node) const;
  // That sum, and one more while the event cannot happen; `bound` if that is no less.
  [[nodiscard]] GoalDistance LevelOf(const Node& node, GoalDistance sum, GoalDistance bound);
  // 1: the node has a new feature; 2: a new pair of features; 3: neither.
  [[nodiscard]] int NoveltyOf(const Node& node, const StateChange& change);
  // Whether all steps to the node do. Most nodes lead nowhere, so only those that come nearer are asked.
  [[nodiscard]] bool KeepsProperties(Node& node);
  // The nearest node at or before this one whose validity is known, or else its start.
  [[nodiscard]] const Node& LastChecked(NodeId id) const;
  void Push(Node node);
  [[nodiscard]] HiddenPath PathTo(NodeId id, bool has_states = true) const;

  Context& context_;
  Problem problem_;
  std::deque<Node> nodes_;
  std::priority_queue<Entry, std::vector<Entry>, std::greater<>> open_;
  std::unordered_set<std::uint64_t> seen_;
  std::map<GoalDistance, Novelty> levels_;
  std::size_t fresh_max_ = 0;  // of the steps from one state; the older ones are deferred
  NodeId nearest_ = kNoNode;
  std::vector<eval::State> after_;  // the event, where it was tried last
  std::uint64_t state_count_ = 0;
};

}  // namespace kelpie::refine
