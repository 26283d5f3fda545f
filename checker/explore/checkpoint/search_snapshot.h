// Everything that a breadth-first search needs to go on after its process has ended.
//
//   SearchSnapshot{evaluator, store, ...}.Save(writer);
//   SearchSnapshot{evaluator, empty_store, ...}.Restore(reader, add_state);
//
// States are saved in the order of their numbers, with their parents. A restored search therefore finds the same states
// in the same order, with any number of workers. Caches and hash tables are not saved.
// Requires: the expanded states are merged, and no worker is at work. Cost: O(states + values + kept steps).
#pragma once

#include <cstdint>
#include <functional>

#include "checker/explore/checkpoint/value_stream.h"
#include "checker/explore/found_behaviors.h"
#include "checker/explore/kept_steps.h"
#include "checker/explore/tlc/left_out_steps.h"

namespace kelpie::explore {

struct SearchSnapshot {
  // Adds the next state to the store. False: the search has reached a limit.
  using AddState = std::function<bool(eval::State state, std::uint32_t parent)>;

  void Save(ValueWriter& out) const;
  // False: `add` refused a state. Throws BadCheckpoint.
  [[nodiscard]] bool Restore(ValueReader& in, const AddState& add) const;

  eval::Evaluator& evaluator;
  const StateStore& store;
  ExploreResult& result;
  ActionCounter& actions;
  KeptSteps& kept;
  LeftOutSteps& left_out;
  FoundBehaviors& behaviors;
  std::uint64_t& next_liveness_size;
  std::size_t& expanded_count;
};

}  // namespace kelpie::explore
