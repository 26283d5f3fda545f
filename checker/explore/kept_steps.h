// The steps between the states of an exploration, for who wants them: liveness, and whoever draws the graph.
//
//   KeptSteps kept(true, false, false);
//   kept.Add(from, to, action);  ...  kept.EndState();     // all steps from one state, then the next one's
//
// What a step says is judged by the state that it arrives at, which is told where a VIEW takes it for its target.
// Memory: 4 bytes a step for liveness, 12 for the graph, two bits a state and action for pairs; nothing for what is not
// wanted.
#pragma once

#include <algorithm>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "checker/explore/action_pairs.h"
#include "checker/explore/state_graph.h"
#include "checker/explore/store/state_store.h"
#include "checker/liveness/behavior_graph.h"

namespace kelpie::explore {

class KeptSteps {
 public:
  KeptSteps(bool is_for_liveness, bool is_for_graph, bool is_for_pairs)
      : is_for_liveness_(is_for_liveness), is_for_graph_(is_for_graph), pairs_(is_for_pairs) {}

  // `elsewhere`: the state that it arrives at, unless that is the target.
  void Add(std::uint32_t from, std::uint32_t to, resolve::DefinitionId definition,
           const eval::State* elsewhere = nullptr) {
    if (is_for_liveness_) AddForLiveness(to, elsewhere);
    if (is_for_graph_) steps_.push_back({from, to, definition});
    pairs_.Add(from, to, definition);
  }
  // The steps of one more state are complete: each target once, and in the graph once an action.
  void EndState() {
    if (is_for_graph_) EndGraphState();
    if (!is_for_liveness_) return;
    if (behavior_.arrivals.empty()) {
      const auto first = behavior_.targets.begin() + static_cast<std::ptrdiff_t>(behavior_.offsets.back());
      std::sort(first, behavior_.targets.end());
      behavior_.targets.erase(std::unique(first, behavior_.targets.end()), behavior_.targets.end());
    } else {
      SortArrivals(behavior_.offsets.back());
    }
    behavior_.offsets.push_back(behavior_.targets.size());
  }

  // States that are no targets have values, which others may have as well (eval::FrozenValues).
  void MarkValues() const {
    if (arrivals_) arrivals_->values().VisitValues(eval::FrozenValues::Mark);
  }

  // For checkpoints. States that are no targets, by their numbers in BehaviorGraph::arrivals.
  [[nodiscard]] std::size_t arrival_count() const { return arrivals_ ? arrivals_->size() : 0; }
  std::uint32_t AddArrival(const eval::State& state) {
    if (!arrivals_) {
      arrivals_.emplace(state.size());
      behavior_.arrival = [this](std::uint32_t i) { return arrivals_->state(i); };
    }
    (void)arrivals_->Put(probe_, state, nullptr, kNoParent, nullptr, 1);
    return probe_.found;
  }
  void RestoreSteps(std::vector<GraphStep> steps) {
    steps_ = std::move(steps);
    state_begin_ = steps_.size();
  }

  [[nodiscard]] std::uint64_t memory_bytes() const {
    const auto bytes = [](const auto& list) { return list.capacity() * sizeof(list[0]); };
    return bytes(steps_) + bytes(behavior_.initial) + bytes(behavior_.offsets) + bytes(behavior_.targets) +
           bytes(behavior_.arrivals) + (arrivals_ ? arrivals_->memory_bytes() : 0);
  }
  [[nodiscard]] std::span<const GraphStep> steps() const { return steps_; }
  [[nodiscard]] const ActionPairs& pairs() const { return pairs_; }
  [[nodiscard]] liveness::BehaviorGraph& behavior() { return behavior_; }
  [[nodiscard]] const liveness::BehaviorGraph& behavior() const { return behavior_; }

 private:
  void AddForLiveness(std::uint32_t to, const eval::State* elsewhere) {
    std::vector<std::uint32_t>& arrivals = behavior_.arrivals;
    if (elsewhere != nullptr && !arrivals_) arrivals.assign(behavior_.targets.size(), liveness::BehaviorGraph::kAtTarget);
    behavior_.targets.push_back(to);
    if (elsewhere == nullptr && !arrivals_) return;
    arrivals.push_back(elsewhere != nullptr ? AddArrival(*elsewhere) : liveness::BehaviorGraph::kAtTarget);
  }
  void SortArrivals(std::uint64_t first) {
    std::vector<std::uint32_t>& targets = behavior_.targets;
    std::vector<std::uint32_t>& arrivals = behavior_.arrivals;
    ends_.clear();
    for (std::uint64_t i = first; i < targets.size(); ++i) ends_.emplace_back(targets[i], arrivals[i]);
    std::sort(ends_.begin(), ends_.end());
    ends_.erase(std::unique(ends_.begin(), ends_.end()), ends_.end());
    targets.resize(first);
    arrivals.resize(first);
    for (const auto& [target, arrival] : ends_) {
      targets.push_back(target);
      arrivals.push_back(arrival);
    }
  }
  void EndGraphState() {
    const auto first = steps_.begin() + static_cast<std::ptrdiff_t>(state_begin_);
    std::stable_sort(first, steps_.end(), [](const GraphStep& a, const GraphStep& b) {
      return a.to != b.to ? a.to < b.to : a.definition.index < b.definition.index;
    });
    steps_.erase(std::unique(first, steps_.end()), steps_.end());
    state_begin_ = steps_.size();
  }

  bool is_for_liveness_;
  bool is_for_graph_;
  ActionPairs pairs_;
  std::vector<GraphStep> steps_;
  std::size_t state_begin_ = 0;  // in steps_
  liveness::BehaviorGraph behavior_;
  std::optional<StateStore> arrivals_;  // states that are no targets
  StateStore::Probe probe_;
  std::vector<std::pair<std::uint32_t, std::uint32_t>> ends_;  // of one state's steps; kept for its memory
};

}  // namespace kelpie::explore
