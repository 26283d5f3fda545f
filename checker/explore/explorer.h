// All reachable states, breadth first, with TLC's counts.
//
//   ExploreResult r = Explore(evaluator, {});
//   if (r.outcome == Outcome::kInvariant) Print(r.violated, r.trace);
//
// A state that a CONSTRAINT cuts is generated, not distinct, and still checked against the
// invariants; action properties are checked on every generated step. The counterexample is a
// shortest one, for liveness a short way and a cycle; liveness is judged on the way, too (liveness_judge.h). States are
// kept whole, so distinct means distinct. Several workers give the same result as one, byte for byte: each expands some
// of the next states, and what they found is merged in the order of the states (expansion.h).
// Cost: memory O(distinct states); time O(generated states) evaluations of Next.
// Source: Specifying Systems, section 14.3; TLC's ModelChecker for the order of checks.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "checker/eval/evaluator.h"
#include "checker/explore/action_counter.h"
#include "checker/explore/executor.h"
#include "checker/explore/explore_types.h"
#include "checker/explore/state_graph.h"
#include "checker/liveness/liveness.h"

namespace kelpie::explore {

class Monitor;

struct ExploreOptions {
  std::uint64_t states_max = 20'000'000;  // --max-states: distinct; reached: kLimit
  std::uint64_t memory_max = UINT64_MAX;  // --max-memory: in bytes; reached: kLimit
  std::string spill_directory;            // --spill: where tables go that do not fit; empty: nowhere
  std::uint64_t depth_max = UINT64_MAX;   // --depth: levels; reached: kLimit
  std::optional<bool> check_deadlock;     // overrides the model file
  bool check_liveness = true;             // --skip-liveness: false
  bool continues = false;                 // --continue: a violation does not end the exploration
  // --refine-all: of a specification that follows a log (trace_spec.h) the steps that break an action property are
  // violations, as of any other. Else they are left out: the property is asked of the behavior that accepts the log.
  bool refine_all = false;
  std::size_t worker_count = 1;  // --workers
  Executor execute;              // with several workers; absent: one after the other, with the same result
  liveness::LivenessOptions liveness;
  std::function<void(const Progress&)> progress;  // called every 65,536 distinct states
  Monitor* monitor = nullptr;                     // progress by the clock, and checkpoints; may be null
  // For tests: values that nothing needs are given back each time when so many are new, not when memory is short.
  std::uint64_t collect_every = UINT64_MAX;
  // Shown the graph at the end, as far as it was found; absent: no steps are kept.
  std::function<void(const StateGraph&)> show_graph;
  bool is_depth_first = false;  // depth_first_order.h; one worker, and no checkpoints
  // With `continues`: so many violations get an entry and a behavior of their own, also if they are of one kind.
  std::size_t listed_violations_max = 0;
  // Called last, with all states that were found. Their values may belong to the store, which ends after the call.
  std::function<void(const StateStore&, ExploreResult&)> show_end;
  std::uint64_t (*resident_bytes)() = [] { return std::uint64_t{0}; };  // of the process; memory_max bounds its growth
};

// What an error of evaluation makes of an exploration, as TLC has it: an Assert that is false is found like a violated
// invariant; anything else says that the specification has no meaning there.
[[nodiscard]] Outcome OutcomeOf(const eval::EvalError& error);

// Gives the result values of its own, where they were a store's that is about to go.
void CopyValues(ExploreResult& result);

// One more of its kind, which is told with the first.
Violation& CountViolation(ExploreResult& result, Outcome outcome, const std::string& violated);
// Requires: there is one. The result is as if the exploration had ended there.
void TellFirstViolation(ExploreResult& result);

[[nodiscard]] ExploreResult Explore(eval::Evaluator& evaluator, const ExploreOptions& options);

}  // namespace kelpie::explore
