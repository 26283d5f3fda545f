// The result of `drive`. It belongs to the library interface, checker/kelpie.h; output.h renders it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/report/merged_coverage.h"
#include "checker/report/results.h"
#include "trace/value/event.h"

namespace kelpie::drive {

// The inputs of one action, without those that were sent for shrinking. The last five counts add up to `sent`.
struct InputCounts {
  std::string action;
  std::uint64_t sent = 0;
  std::uint64_t probes = 0;    // of these
  std::uint64_t taken = 0;     // the step happened
  std::uint64_t replaced = 0;  // the system did something else, or nothing
  std::uint64_t refused = 0;
  std::uint64_t failed = 0;
  std::uint64_t unknown = 0;  // also those without an answer
};

// Pairs of a state and an input, up to symmetry, within --depth inputs of the initial state.
struct PairCoverage {
  std::uint64_t state_count = 0;
  std::uint64_t pair_count = 0;
  std::uint64_t tried_count = 0;
  bool is_model_complete = false;  // false: the model has more
  // The run after which the system's answers led to no untried pair any more; 0: there still were some at the end.
  std::uint64_t exhausted_after = 0;
  // If it is exhausted: the untried pairs by action, and some of the nearest as text.
  std::map<std::string, std::uint64_t> unreached;
  std::vector<std::string> unreached_examples;
  std::uint64_t beyond_depth_count = 0;  // untried pairs that only --depth keeps runs from; not among `unreached`
  std::uint64_t depth_max = 0;
};

struct GoalCount {
  enum class Kind : std::uint8_t { kProbe, kPredicate, kGap };
  Kind kind = Kind::kProbe;
  std::string text;   // the guard, the predicate, or the formula that no earlier trace took
  std::string place;  // "Lock.tla:12"; may be empty
  std::uint64_t reached_count = 0;
};

// A run that ended with a violation, a limit or bad input.
struct FailedRun {
  std::uint64_t number = 0;          // from 1; 0: a replay
  std::uint64_t input_count = 0;     // before shrinking
  std::vector<trace::Event> events;  // after shrinking
  std::uint64_t shrunk_input_count = 0;
  std::uint64_t attempt_count = 0;        // runs for shrinking; 0: it was not shrunk
  bool is_shrinking_cut_off = false;      // by --max-shrink, an interrupt, or an adapter that keeps hanging
  std::uint64_t replay_count = 0;         // of `events`, at the end
  std::uint64_t reproduced_count = 0;     // of these
  std::string adapter_exit;               // how the adapter died; empty: it did not
  std::optional<bool> is_confirmed = {};  // a new adapter process reproduced `events`; absent: that was not tried
  std::uint64_t alike_count = 0;          // with --keep-going: later runs that failed for the same reason
};

struct Replay {
  std::string file;
  std::uint64_t sent_count = 0;
  std::vector<std::string> skipped;  // "line 4: Commit(t = t1)"
  std::uint64_t repeat_count = 1;    // a flaky run is sent until it fails, or as often as its rate needs
};

struct DriveResult {
  std::string name;  // in the project file; empty: there is none
  // One for each replay, and then one for all runs together or for the run that failed.
  std::vector<report::CheckCase> cases;
  std::vector<report::MergedCoverage> coverage;  // with --coverage
  std::uint64_t seed = 0;
  std::uint64_t run_count = 0;  // without replays
  double seconds = 0;
  std::vector<InputCounts> inputs;
  std::map<std::string, std::uint64_t> steps;  // by action of the specification, inputs and outputs
  std::optional<PairCoverage> pairs;           // absent with the strategy random
  std::vector<GoalCount> goals;
  std::vector<Replay> replays;
  std::optional<FailedRun> failure;
  std::string log;                   // of the adapter that failed, or else of the first
  bool is_adapter_at_fault = false;  // it died, hung or broke the protocol
  bool is_interrupted = false;
  std::vector<std::string> files;                // that --out or --export wrote
  std::vector<FailedRun> further_failures = {};  // with --keep-going: one for each other reason, each with a case
  std::uint64_t round_count = 0;                 // with several clients
  std::map<std::pair<std::string, std::string>, std::uint64_t> overlaps = {};  // calls open at once, by their actions
  std::vector<std::string> drawn = {};  // the actions whose arguments were drawn from large sets
};

}  // namespace kelpie::drive
