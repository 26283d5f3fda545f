#include "checker/refine/directed/gap_search.h"

#include <algorithm>
#include <array>
#include <functional>
#include <numeric>
#include <optional>
#include <utility>

#include "checker/eval/work_meter.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::MixHash;

namespace {

// A step whose effect the step before has made possible costs 1, unless it repeats that step.
struct StepCosts {
  std::uint64_t repeated;
  std::uint64_t unrelated;
  std::uint64_t without_new_feature;  // in addition
  std::size_t restarts_max;           // how many steps of a level that lead to new distances begin again at cost 0
};
constexpr std::array<StepCosts, GapSearch::kVariantCount> kCostsByVariant = {
    {{3, 20, 10, 0}, {3, 60, 2, 8}, {12, 100, 4, 4}}};
constexpr std::uint64_t kPlateauFactorAfterFall = 4;
constexpr std::uint64_t kExpansionsPerFreshStep = 6;  // following one takes about so many

std::uint64_t LabelOf(std::size_t action, const eval::Successor& successor) {
  std::uint64_t label = action;
  for (const auto& [name, value] : successor.action().arguments) label = MixHash(label, value.hash());
  return label;
}

}  // namespace

void GapSearch::Context::ForEachHiddenStep(
    const eval::State& from, const std::vector<std::uint32_t>& taken, const ItemContent& event,
    eval::FunctionRef<void(const eval::State&, std::uint32_t, std::uint64_t)> visit) {
  const HiddenOptions& options = stepper.budget().hidden;
  if (std::accumulate(taken.begin(), taken.end(), std::uint64_t{0}) >= options.steps_max) return;
  for (std::uint32_t action = 0; action < options.actions.size(); ++action) {
    if (!taken.empty() && taken[action] >= options.actions[action].times_max) continue;
    StepResult ignored;
    steps.hidden().ForEachStep(from, action, event.observation, event.where, ignored,
                               [&](const eval::Successor& next) { visit(next.state, action, LabelOf(action, next)); });
  }
}

std::vector<eval::State> GapSearch::Context::StatesAfter(const eval::State& from, const ItemContent& event) {
  if (!event.observation.is_seen) return {from};
  return StatesOf(steps.After(from, event.observation, event.where, HiddenSteps::Use::kNone));
}

std::vector<HiddenPath> GapSearch::Context::StartsOf(std::vector<eval::State> states) const {
  constexpr std::size_t kStartsMax = 64;
  states.resize(std::min(states.size(), kStartsMax));
  std::vector<HiddenPath> starts;
  starts.reserve(states.size());
  for (eval::State& state : states)
    starts.push_back({{std::move(state)}, std::vector<std::uint32_t>(stepper.budget().hidden.actions.size())});
  return starts;
}

GapSearch::Result GapSearch::Run(std::uint64_t plateau_max, std::uint64_t states_max) {
  fresh_max_ = plateau_max / kExpansionsPerFreshStep;
  for (std::uint32_t i = 0; i < problem_.starts.size() && (i == 0 || nodes_[nearest_].level > 0); ++i) {
    Node start{.state = problem_.starts[i].states.back(), .action = i};
    seen_.insert(HashOfSlots(start.state, context_.slots));
    start.level = LevelOf(start, MeasureConditions(start), kUnreachable);
    ++state_count_;
    Push(std::move(start));
  }
  const GoalDistance first = nodes_[nearest_].level;
  for (std::uint64_t stall = 0; !open_.empty() && state_count_ < states_max; ++stall) {
    const GoalDistance least = nodes_[nearest_].level;
    if (least == 0 || least == kUnreachable || stall >= plateau_max * (least < first ? kPlateauFactorAfterFall : 1))
      break;
    if (context_.must_stop()) break;
    const NodeId id = std::get<2>(open_.top());
    open_.pop();
    if (LastChecked(id).validity != Validity::kBreaksOne) Expand(id);
    if (nodes_[nearest_].level < least) stall = 0;
  }
  return {PathTo(nearest_), nodes_[nearest_].level, nodes_[nearest_].level < first, std::move(after_)};
}

HiddenPath GapSearch::Replay(std::span<const Planned> plan, bool must_approach) {
  nodes_.push_back({problem_.starts.front().states.back()});
  std::optional<std::vector<Node>> successors;  // of the last node
  for (const auto& [label, effect] : plan) {
    if (!successors) successors = SuccessorsOf(static_cast<NodeId>(nodes_.size() - 1));
    const bool has_choice = effect != 0 && std::ranges::count(*successors, label, &Node::label) > 1;
    for (Node& next : *successors) {
      if (next.label != label) continue;
      if (has_choice && StateChange(nodes_.back().state, next.state, context_.slots).effect != effect) continue;
      const GoalDistance before = TotalDistance(problem_.preserved, nodes_.back().state);
      const GoalDistance after = TotalDistance(problem_.preserved, next.state);
      if (after > before || (must_approach && after == before) || !KeepsProperties(next)) continue;
      nodes_.push_back(std::move(next));
      successors.reset();
      break;
    }
  }
  return PathTo(static_cast<NodeId>(nodes_.size() - 1));
}

std::vector<GapSearch::Node> GapSearch::SuccessorsOf(NodeId id) {
  const HiddenOptions& options = context_.stepper.budget().hidden;
  const bool has_bounds =
      options.steps_max < HiddenAction::kAny || !std::ranges::all_of(options.actions, &HiddenAction::is_unbounded);
  const std::vector<std::uint32_t> taken = has_bounds ? PathTo(id, false).taken : std::vector<std::uint32_t>();
  std::vector<Node> successors;
  context_.ForEachHiddenStep(nodes_[id].state, taken, problem_.event,
                             [&](const eval::State& next, std::uint32_t action, std::uint64_t label) {
                               successors.push_back({next, id, action, label});
                             });
  state_count_ += 1 + successors.size();
  return successors;
}

std::vector<GapSearch::Step> GapSearch::StepsFrom(NodeId id) {
  Node& from = nodes_[id];
  std::vector<Node> successors = SuccessorsOf(id);
  if (problem_.variant > 0)
    std::ranges::stable_sort(successors, {}, [&](const Node& one) { return MixHash(problem_.variant, one.label); });
  for (const Condition* condition : problem_.preserved) {
    const GoalDistance distance = condition->distance(from.state);
    std::erase_if(successors, [&](const Node& one) { return condition->distance(one.state) != distance; });
  }
  std::vector<StateChange> changes;
  for (const Node& node : successors)
    from.effects.push_back(changes.emplace_back(from.state, node.state, context_.slots).effect);
  if (from.parent == kNoNode) context_.ages.Note(changes, problem_.gap);
  const auto ages = changes.size() > fresh_max_ ? context_.ages.Of(changes) : std::vector<std::size_t>(changes.size());
  std::vector<Step> steps;
  for (std::size_t i = 0; i < successors.size(); ++i) {
    const bool is_independent = ages[i] > 0 || from.parent == kNoNode ||
                                std::ranges::binary_search(nodes_[from.parent].effects, changes[i].effect);
    steps.push_back({std::move(successors[i]), std::move(changes[i]), is_independent, ages[i]});
  }
  std::ranges::sort(from.effects);
  std::ranges::stable_sort(steps, {}, &Step::age);
  return steps;
}

void GapSearch::Expand(NodeId id) {
  std::vector<Step> steps = StepsFrom(id);
  for (std::size_t i = 0; i < steps.size() && nodes_[nearest_].level > 0; ++i) {
    const bool is_deferred = i >= fresh_max_ && steps[i].age > 0;
    if (seen_.insert(HashOfSlots(steps[i].node.state, context_.slots)).second)
      Consider(std::move(steps[i]), is_deferred);
  }
}

void GapSearch::Consider(Step step, bool is_deferred) {
  Node& node = step.node;
  const Node& from = nodes_[node.parent];
  const GoalDistance sum = MeasureConditions(node);
  // A deferred step that changes no distance can as well be the first one.
  if (is_deferred && from.parent != kNoNode && node.distances == from.distances) return;
  node.level = LevelOf(node, sum, from.level);
  if (node.level < from.level) {
    if (KeepsProperties(node)) Push(std::move(node));
    return;
  }
  const int novelty = NoveltyOf(node, step.change);
  if (novelty > 2) return;
  const StepCosts& costs = kCostsByVariant.at(problem_.variant % kCostsByVariant.size());
  const std::uint64_t cost = step.is_independent ? costs.unrelated : node.label == from.label ? costs.repeated : 1;
  node.cost = from.cost + cost + (novelty > 1 ? costs.without_new_feature : 0) + (is_deferred ? costs.unrelated : 0);
  // A step that changes a distance works on the right thing, even if it leads away, as the truncation of a log does.
  std::set<std::vector<GoalDistance>>& distances = levels_.at(node.level).distances;
  if (node.distances != from.distances && distances.size() < costs.restarts_max &&
      distances.insert(node.distances).second)
    node.cost = 0;
  Push(std::move(node));
}

GoalDistance GapSearch::MeasureConditions(Node& node) const {
  const Node* const from = node.parent == kNoNode ? nullptr : &nodes_[node.parent];
  const auto is_kept = [&](std::uint32_t slot) { return node.state[slot].is_same_object(from->state[slot]); };
  GoalDistance sum = 0;
  for (const Conditions* conditions : {&problem_.own, &problem_.carried}) {
    for (const Condition* condition : *conditions) {
      const bool is_known = from != nullptr && std::ranges::all_of(condition->slots, is_kept);
      node.distances.push_back(is_known ? from->distances[node.distances.size()] : condition->distance(node.state));
      sum = AddDistances(sum, node.distances.back());
    }
  }
  return sum;
}

// The event itself is tried only where its conditions hold and the result matters, because it costs the most.
GoalDistance GapSearch::LevelOf(const Node& node, GoalDistance sum, GoalDistance bound) {
  if (sum >= bound) return bound;
  if (!std::ranges::all_of(std::span(node.distances).first(problem_.own.size()), std::logical_not<>())) return sum + 1;
  after_ =
      problem_.needs_event ? context_.StatesAfter(node.state, problem_.event) : std::vector<eval::State>{node.state};
  return after_.empty() ? sum + 1 : sum;
}

int GapSearch::NoveltyOf(const Node& node, const StateChange& change) {
  Novelty& known = levels_.at(node.level);
  const std::vector<std::uint64_t> changed =
      StateChange(nodes_[known.first].state, node.state, context_.slots).features;
  eval::WorkMeter::Count(eval::Work::kFeature, (1 + change.features.size()) * changed.size());
  int novelty = 3;
  for (const std::uint64_t feature : change.features) {
    if (std::ranges::count(changed, feature) > 0 && known.tuples.insert(feature).second) novelty = 1;
    for (const std::uint64_t other : changed) {
      if (other != feature && known.tuples.insert(feature + other).second) novelty = std::min(novelty, 2);
    }
  }
  return novelty;
}

bool GapSearch::KeepsProperties(Node& node) {
  std::vector<Node*> unchecked;
  for (Node* at = &node; at->parent != kNoNode && at->validity == Validity::kUnknown; at = &nodes_[at->parent])
    unchecked.push_back(at);
  for (; !unchecked.empty(); unchecked.pop_back()) {
    Node& next = *unchecked.back();
    const Node& from = nodes_[next.parent];
    eval::Status error;
    const bool holds =
        from.validity != Validity::kBreaksOne && context_.stepper.properties().Holds(from.state, next.state, error);
    next.validity = holds ? Validity::kKeepsProperties : Validity::kBreaksOne;
  }
  return node.validity != Validity::kBreaksOne;
}

const GapSearch::Node& GapSearch::LastChecked(NodeId id) const {
  while (nodes_[id].parent != kNoNode && nodes_[id].validity == Validity::kUnknown) id = nodes_[id].parent;
  return nodes_[id];
}

void GapSearch::Push(Node node) {
  const auto id = static_cast<NodeId>(nodes_.size());
  levels_.try_emplace(node.level, Novelty{id, {}});
  open_.emplace(node.level, node.cost, id);
  if (nearest_ == kNoNode || node.level < nodes_[nearest_].level) nearest_ = id;
  nodes_.push_back(std::move(node));
}

HiddenPath GapSearch::PathTo(NodeId id, bool has_states) const {
  std::vector<NodeId> steps;
  for (; nodes_[id].parent != kNoNode; id = nodes_[id].parent) steps.push_back(id);
  const HiddenPath& start = problem_.starts[nodes_[id].action];
  HiddenPath path{has_states ? start.states : std::vector<eval::State>(), start.taken, start.labels};
  std::ranges::reverse(steps);
  for (const NodeId step : steps) {
    ++path.taken[nodes_[step].action];
    path.labels.push_back(nodes_[step].label);
    if (has_states) path.states.push_back(nodes_[step].state);
  }
  return path;
}

}  // namespace kelpie::refine
