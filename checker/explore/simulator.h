// Random behaviors of a specification, when there are too many states to explore.
//
//   ExploreResult r = Simulate(evaluator, {.behavior_count = 1'000, .seed = 7});
//
// A behavior begins in a random initial state. Each step chooses at random one of the actions (Evaluator::StepGroups)
// that have a step which the constraints allow, and then one of that action's steps. So an action with many successors
// starves no other. The behavior ends when there is no step or it is `depth_max` states long. Invariants, action
// properties and deadlock are judged; then liveness, of what the behavior shows to be possible for ever: it may come
// back to a state that it was in, and go round, or stay where it is. What is fair among that is a behavior of the
// specification and may break a property; that none does decides nothing, so that the result has all other liveness
// properties as undecided. Behavior i is that of seed + i, so that the one that fails can be had alone. Cost:
// O(behaviors x depth) expansions, and an evaluation of fairness for each state that is met again; memory O(depth +
// initial states).
#pragma once

#include "checker/explore/explorer.h"

namespace kelpie::explore {

struct SimulateOptions {
  std::uint64_t behavior_count = 0;       // --simulate
  std::uint64_t seed = 1;                 // --seed
  std::uint64_t depth_max = 100;          // --depth
  std::uint64_t initial_max = 1'000'000;  // --max-states: initial states to choose from; more: kLimit
  std::optional<bool> check_deadlock;     // overrides the model file
  bool check_liveness = true;             // --skip-liveness: false
  liveness::LivenessOptions liveness;
  bool is_called_generate = false;  // TLCGet("config").mode: else "simulate"
  bool is_depth_in_steps = false;   // a behavior has up to depth_max + 1 states
  std::size_t worker_count = 1;     // TLCGet("config").worker; one thread does the work
  Monitor* monitor = nullptr;       // may be null
  std::function<void(const std::vector<TraceState>&)> show_behavior;  // each one that has ended or failed
};

[[nodiscard]] ExploreResult Simulate(eval::Evaluator& evaluator, const SimulateOptions& options);

// Checks the recorded behavior as Simulate checks a random one. The result's depth is the number of its states that are
// steps of the specification, up to a failure.
[[nodiscard]] ExploreResult Replay(eval::Evaluator& evaluator, const RecordedBehavior& recorded,
                                   const SimulateOptions& options);

}  // namespace kelpie::explore
