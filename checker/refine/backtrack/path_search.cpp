#include "checker/refine/backtrack/path_search.h"

#include <algorithm>
#include <span>
#include <utility>

#include "checker/refine/furthest_line.h"
#include "checker/refine/time_limit.h"

namespace kelpie::refine {

PathSearch::PathSearch(Stepper& stepper, const PendingEvents& events, const std::vector<eval::State>& roots)
    : stepper_(stepper), steps_(stepper), events_(events), levels_(1), nodes_(1) {
  Link(kTop, 0, roots, false);
  search_.main().frames.push_back({kTop});
}

PathSearch::Outcome PathSearch::Extend(bool stops_at_gap) {
  for (; reached_ < events_.size(); ++reached_) {
    if (const Outcome outcome = ReachNextLevel(stops_at_gap); outcome != Outcome::kFound) return outcome;
  }
  return Outcome::kFound;
}

PathSearch::Outcome PathSearch::ReachNextLevel(bool stops_at_gap) {
  levels_.emplace_back();
  has_dead_end_ = false;
  diversion_count_ = 0;
  diverted_level_ = reached_;
  const auto is_at_gap = [&] { return stops_at_gap && gap() != nullptr; };
  const auto is_spent = [&] {
    return state_count_ > stepper_.budget().orders.cuts_max || TimeLimit::IsReached(stepper_.budget().time_limit);
  };
  // A state of the next level counts even if it is beyond a limit.
  const auto is_stuck = [&] { return has_dead_end_ && levels_.back().states.size() == 0; };
  const auto must_pause = [&] { return is_stuck() && (is_at_gap() || is_spent()); };
  for (;;) {
    const SearchAnswer answer = search_.TakeTurn(*this, must_pause);
    if (answer == SearchAnswer::kFound) return Outcome::kFound;
    if (answer == SearchAnswer::kFailed) return gap() != nullptr || error() ? Outcome::kIncomplete : Outcome::kRefuted;
    if (!is_stuck()) continue;
    const PendingEvent& event = events_[reached_];
    if (FurthestLine* const furthest = stepper_.budget().furthest;
        furthest != nullptr && furthest->WantsRejection(event.where.index))
      furthest->OfferRejection(stepper_, furthest_states().front(), event.observation, event.where);
    if (is_at_gap()) return Outcome::kIncomplete;
    if (is_spent()) return Outcome::kSpent;
  }
}

// --- the graph

bool PathSearch::IsGoal(const Descent& descent) const { return nodes_[descent.frames.back().node].level > reached_; }

bool PathSearch::Advance(Descent& descent) {
  Frame& top = descent.frames.back();
  Node& node = nodes_[top.node];
  if (node.has_failed) return false;
  if (!node.is_expanded) {
    const NodeId* const twin = TwinOf(top.node);
    if (twin != nullptr && nodes_[*twin].has_failed) {
      is_reduced_ = true;
      return false;
    }
    Expand(top.node);
    return true;
  }
  while (top.taken_count < node.edge_count) {
    const NodeId next = edges_[node.first_edge + top.taken_count++];
    if (nodes_[next].has_failed) continue;
    descent.frames.push_back({next});
    return true;
  }
  return false;
}

void PathSearch::Fail(const Descent& descent) {
  const NodeId id = descent.frames.back().node;
  if (!std::exchange(has_dead_end_, true)) UpdateSymmetry();
  if (std::exchange(nodes_[id].has_failed, true) || !nodes_[id].is_expanded) return;
  if (levels_[nodes_[id].level].twins) (void)TwinOf(id);
}

bool PathSearch::Divert(Descent& descent) {
  const bool prefers_early = diversion_count_++ % 2 == 0;
  std::optional<NodeId> first;
  while (!first) {
    Level* best = nullptr;
    for (Level& level : std::span(levels_).first(reached_ + 1)) {
      while (!level.open.empty() && !nodes_[level.open.back()].is_open()) level.open.pop_back();
      if (level.open.empty()) continue;
      if (best == nullptr || level.try_count < best->try_count + (prefers_early ? 0 : 1)) best = &level;
    }
    if (best == nullptr) return false;
    first = TakeOpen(*best);
  }
  diverted_level_ = nodes_[*first].level;
  descent.frames = {{*first}};
  while (descent.frames.back().node != kTop) descent.frames.push_back({nodes_[descent.frames.back().node].parent});
  std::ranges::reverse(descent.frames);
  return true;
}

std::optional<PathSearch::NodeId> PathSearch::TakeOpen(Level& level) {
  while (!level.open.empty()) {
    const NodeId id = level.open.back();
    level.open.pop_back();
    if (!nodes_[id].is_open()) continue;
    const NodeId* const twin = TwinOf(id);
    if (twin == nullptr || *twin == id) return id;
    level.set_aside.push_back(id);
  }
  return std::nullopt;
}

// The side descent gets enough states to come back to the last level.
std::uint64_t PathSearch::TurnLength() const {
  constexpr std::size_t kSlack = 32;
  return kSlack + 2 * (reached_ - diverted_level_);
}

void PathSearch::Expand(NodeId id) {
  const Node node = nodes_[id];
  Level& own = levels_[node.level];
  ++own.try_count;
  const PendingEvent& event = events_[node.level];
  std::vector<eval::State> successors;
  const auto hidden = node.takes_hidden ? HiddenSteps::Use::kAny : HiddenSteps::Use::kNone;
  for (Candidate& next : steps_.After(own.states.states()[node.state], event.observation, event.where, hidden))
    successors.push_back(std::move(next.state));
  const auto is_hinted = [&](const eval::State& next) {
    return event.after.empty() || eval::SameState(next, event.after);
  };
  // Hidden steps are tried only after a dead end, or where an earlier path took them.
  const bool has_hidden = !node.takes_hidden && steps_.has_hidden_steps();
  if (has_hidden && std::ranges::none_of(successors, is_hinted)) successors.clear();  // the hidden node has them too
  if (!event.after.empty()) std::stable_partition(successors.begin(), successors.end(), is_hinted);
  if (successors.size() > widest_.successor_count) widest_ = {node.level, node.state, successors.size()};
  Link(id, node.level + 1, std::move(successors), has_hidden);
  // A turn must not end between a goal's discovery and its visit.
  if (levels_.back().states.size() == 0) ++expansion_count_;
}

void PathSearch::Link(NodeId id, std::uint32_t level, std::vector<eval::State> states, bool has_hidden) {
  const auto add = [this](const Node& node) {
    nodes_.push_back(node);
    levels_[node.level].open.push_back(static_cast<NodeId>(nodes_.size() - 1));
    return levels_[node.level].open.back();
  };
  const std::size_t first_edge = edges_.size();
  Level& own = levels_[level];
  const auto open_count = static_cast<std::ptrdiff_t>(own.open.size());
  for (eval::State& state : states) {
    const auto [number, is_new] = own.states.Insert(std::move(state));
    if (is_new) own.nodes.push_back(add({.level = level, .state = number, .parent = id}));
    state_count_ += is_new ? 1 : 0;
    if (!nodes_[own.nodes[number]].has_failed) edges_.push_back(own.nodes[number]);
  }
  std::reverse(own.open.begin() + open_count, own.open.end());
  if (has_hidden)
    edges_.push_back(add({.level = level - 1, .state = nodes_[id].state, .parent = id, .takes_hidden = true}));
  nodes_[id].first_edge = first_edge;
  nodes_[id].edge_count = static_cast<std::uint32_t>(edges_.size() - first_edge);
  nodes_[id].is_expanded = true;
  if (SearchProgress* const progress = stepper_.budget().progress) progress->set_state_count(state_count_);
}

// --- symmetry

PathSearch::NodeId* PathSearch::TwinOf(NodeId id) {
  if (id == kTop || nodes_[id].takes_hidden || !symmetry_ || symmetry_->classes().is_trivial()) return nullptr;
  const std::size_t level = nodes_[id].level;
  Level& own = levels_[level];
  if (own.try_count == 0) return nullptr;
  const NameClasses& classes = symmetry_->classes();
  std::vector<bool> is_pinned(classes.name_count());
  for (NameId name = 0; name < classes.name_count(); ++name) is_pinned[name] = level < pinned_until_[name];
  const auto enter = [&](NodeId node) {
    const auto [number, is_new] =
        own.twins->representatives.Insert(classes.Representative(own.states.states()[nodes_[node].state], is_pinned));
    if (is_new) own.twins->nodes.push_back(node);
    NodeId& twin = own.twins->nodes[number];
    if (nodes_[node].has_failed) twin = node;
    return &twin;
  };
  if (!own.twins) {
    own.twins = std::make_unique<Twins>();
    for (const NodeId node : own.nodes) {
      if (nodes_[node].is_expanded) enter(node);
    }
  }
  return enter(id);
}

void PathSearch::UpdateSymmetry() {
  Symmetry& symmetry =
      symmetry_ ? *symmetry_ : symmetry_.emplace(stepper_.evaluator(), levels_.front().states.states().front());
  if (symmetry.classes().is_trivial()) return;
  pinned_until_.resize(symmetry.classes().name_count());
  const std::size_t class_count = symmetry.classes().class_count();
  std::size_t first_changed = reached_;
  for (std::size_t& i = symmetry_event_count_; i <= reached_; ++i) {
    for (const NameId name : symmetry.AddEvent(events_[i].observation))
      first_changed = std::min(first_changed, std::exchange(pinned_until_[name], i + 1));
  }
  if (symmetry.classes().class_count() != class_count) first_changed = 0;
  for (std::size_t i = first_changed; i <= reached_; ++i) {
    Level& level = levels_[i];
    level.twins.reset();
    level.open.insert(level.open.begin(), level.set_aside.rbegin(), level.set_aside.rend());
    level.set_aside.clear();
  }
}

// --- results

std::vector<eval::State> PathSearch::Path() const {
  std::vector<eval::State> path(reached_ + 1);
  for (NodeId id = levels_[reached_].nodes.front(); id != kTop; id = nodes_[id].parent)
    path[nodes_[id].level] = levels_[nodes_[id].level].states.states()[nodes_[id].state];
  return path;
}

bool PathSearch::FitsIn(std::uint64_t frontier_max) const {
  return !is_reduced_ &&
         std::ranges::all_of(levels_, [&](const Level& level) { return level.states.size() <= frontier_max; });
}

PathSearch::Branching PathSearch::widest() const {
  return {&levels_[widest_.level].states.states()[widest_.state], &events_[widest_.level]};
}

}  // namespace kelpie::refine
