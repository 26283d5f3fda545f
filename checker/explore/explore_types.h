// The progress and the result of an exploration. Reports need only this header, not the library.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/eval_error.h"
#include "checker/eval/eval_types.h"

namespace kelpie::explore {

enum class Outcome : std::uint8_t {
  kOk,
  kInvariant,
  kProperty,
  kDeadlock,
  kAssert,
  kAssumption,
  kPostcondition,
  kEvaluation,
  kLimit,
};

[[nodiscard]] constexpr const char* NameOf(Outcome outcome) {
  switch (outcome) {
    case Outcome::kOk: return "ok";
    case Outcome::kInvariant: return "invariant";
    case Outcome::kProperty: return "property";
    case Outcome::kDeadlock: return "deadlock";
    case Outcome::kAssert: return "assert";
    case Outcome::kAssumption: return "assumption";
    case Outcome::kPostcondition: return "postcondition";
    case Outcome::kEvaluation: return "evaluation";
    case Outcome::kLimit: return "limit";
  }
  return "?";
}

// How often the steps of one operator that names an action were met.
struct ActionCount {
  std::string name;
  std::uint64_t generated_count = 0;  // steps, each way to one counted
  std::uint64_t distinct_count = 0;   // states that such a step found first; in a simulation, steps that were taken
};

struct Progress {
  // The occasion of a report to a Monitor.
  enum class Event : std::uint8_t {
    kPeriodic,
    kAssumptionsHold,   // the initial states are next
    kInitialStates,     // all of them were found
    kResumed,           // in place of kInitialStates: a checkpoint was read
    kCheckpoint,        // one was written
    kCheckpointFailed,  // the search goes on without it
    kSearchEnded,       // every state was expanded; liveness and the postcondition are next
  };
  std::uint64_t generated_count = 0;
  std::uint64_t distinct_count = 0;
  std::uint64_t queue_count = 0;
  std::uint64_t depth = 0;
  std::uint64_t behavior_count = 0;  // of a simulation
  Event event = Event::kPeriodic;
  double seconds = 0;  // since this run began
  // Since the previous periodic report.
  double generated_per_second = 0;
  double distinct_per_second = 0;
  std::string failure = {};          // kCheckpointFailed: why
  std::uint64_t liveness_count = 0;  // evaluations by the last check of liveness, which follows the search
  std::uint64_t audited_count = 0;   // visits to states by the search for doubts, which comes last
};

// A behavior of which only a test of each state is known, such as a counterexample in a file.
struct RecordedBehavior {
  std::size_t state_count = 0;
  std::function<bool(std::size_t index, const eval::State& state)> matches;
};

struct TraceState {
  eval::State state;
  std::optional<eval::ActionInstance> action;  // absent for the initial state
  std::optional<eval::Value> alias;            // a record: what the model's ALIAS shows in its place
};

// One invariant, property or deadlock that was violated, and how to get there.
struct Violation {
  Outcome outcome = Outcome::kInvariant;
  std::string violated;
  std::uint64_t count = 0;  // states and steps
  std::vector<TraceState> trace;
};

struct ExploreResult {
  Outcome outcome = Outcome::kOk;
  std::string violated;                             // invariant, property, assumption or postcondition
  std::vector<TraceState> trace;                    // of a failure
  std::optional<std::size_t> loop_to;               // after the last state of the trace comes this one again
  std::optional<eval::ActionInstance> loop_action;  // of that step; absent where it stutters
  std::vector<std::string> undecided;               // liveness properties that were not checked to the end
  std::vector<std::string> unmet_at_first;          // of a simulation: properties whose initial predicate did not hold
  std::optional<eval::EvalError> error;             // kAssert, kEvaluation
  std::string limit_name;                           // kLimit: the option that raises it
  std::uint64_t limit_value = 0;
  std::uint64_t generated_count = 0;
  std::uint64_t distinct_count = 0;
  std::uint64_t behavior_count = 0;      // of a simulation: how many were begun
  std::optional<std::uint64_t> seed;     // of a simulation: of the behavior that failed
  std::vector<ActionCount> actions;      // in text order of Next
  std::vector<eval::TruthCount> truths;  // EvalOptions::counts_truths: in the order of the text
  // EvalOptions::counts_truths: actions that follow one another.
  std::set<std::pair<std::string, std::string>> pairs;
  std::uint64_t left_out_count = 0;    // steps that break an action property, beside the path that accepts a log
  std::string left_out;                // that property
  std::vector<Violation> violations;   // --continue: each kind once, in the order they were found
  bool is_complete = false;            // every state that can be reached within the constraints was expanded
  bool is_stopped = false;             // by TLCSet("exit", TRUE)
  bool is_one_worker = false;          // although there were to be more: it has effects, or truths are counted
  std::uint64_t depth = 0;             // levels, the initial states being the first
  std::uint64_t queue_count = 0;       // left unexplored
  std::uint64_t memory_bytes = 0;      // of states and values, at the end
  std::uint64_t spilled_bytes = 0;     // of tables in files
  std::uint64_t value_count = 0;       // that have a number at the end
  std::uint64_t value_bytes = 0;       // of those and their parts, in memory_bytes
  std::uint64_t collected_count = 0;   // values that were given back, because no state needed them any more
  std::uint64_t collection_count = 0;  // how often
  bool is_safety_violation = false;    // with `loop_to`: a finite part of the behavior already breaks the property
  bool lacks_fair_behavior = false;    // the liveness properties hold, but no behavior of the model is fair
  bool fails_strict = false;           // kLimit: nothing was violated, but --strict rejects a doubt
};

}  // namespace kelpie::explore
