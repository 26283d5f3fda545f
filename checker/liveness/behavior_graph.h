// The states of a specification that were expanded, and the steps between them, as a graph.
//
//   for (std::uint64_t i = graph.offsets[s]; i < graph.offsets[s + 1]; ++i) Visit(graph.targets[i]);
//
// A behavior of the specification is an infinite path from an initial state; at every state it may also stay where it
// is (a stuttering step), which no entry of `targets` stands for. Threads: read only.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::liveness {

// A search needs more than BehaviorGraph::bytes_left.
struct MemoryLimitReached {};

struct BehaviorGraph {
  std::function<void(std::uint32_t, eval::State&)> load;  // a state by its number; cost: O(variables)
  std::vector<std::uint32_t> initial;
  std::vector<std::uint64_t> offsets{0};  // by state and one more: where its steps begin in `targets`
  std::vector<std::uint32_t> targets;     // different ones for one state
  // Where a VIEW takes states for one, a step may arrive at another state of the same view: by step, its number for
  // `arrival`, or kAtTarget. Empty: all are at their targets.
  static constexpr std::uint32_t kAtTarget = UINT32_MAX;
  std::vector<std::uint32_t> arrivals;
  std::function<eval::State(std::uint32_t)> arrival;
  // How much memory a search of the graph may take, given how much it asks for. Absent: any amount.
  std::function<std::uint64_t(std::uint64_t)> bytes_left;

  [[nodiscard]] eval::State state(std::uint32_t number) const {
    eval::State loaded;
    load(number, loaded);
    return loaded;
  }
  [[nodiscard]] std::uint32_t size() const { return static_cast<std::uint32_t>(offsets.size() - 1); }
  [[nodiscard]] std::uint64_t step_count() const { return targets.size(); }
};

}  // namespace kelpie::liveness
