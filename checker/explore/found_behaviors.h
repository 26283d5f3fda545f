// Behaviors of an exploration, written down for its result: the states were kept, the actions between them are found
// again.
//
//   FoundBehaviors behaviors(evaluator, running, store);
//   behaviors.WriteTo(parent, &next, result.trace);     // from an initial state to `parent`, and on to `next`
#pragma once

#include <vector>

#include "checker/eval/running.h"
#include "checker/explore/explorer.h"
#include "checker/explore/store/state_store.h"

namespace kelpie::explore {

class FoundBehaviors {
 public:
  FoundBehaviors(eval::Evaluator& evaluator, eval::RunningExploration& running, const StateStore& store)
      : evaluator_(evaluator), running_(running), store_(store) {}

  // From an initial state to `index`, unless that is kNoParent, and on to `next`, unless that is null. Cost: O(level)
  // evaluations of Next.
  void WriteTo(std::uint32_t index, const eval::State* next, std::vector<TraceState>& trace);
  // One state more.
  void Add(eval::State state, std::vector<TraceState>& trace);

 private:
  eval::Evaluator& evaluator_;
  eval::RunningExploration& running_;
  const StateStore& store_;
};

}  // namespace kelpie::explore
