// What TLCGet tells of an exploration while it runs, and what TLCSet asks of it.
//
//   options.running = std::make_shared<RunningExploration>();
//   options.running->LookAt(3);     // before a state of level 3 is looked at: TLCGet("level") is 3 there
//   if (options.running->is_exit_wanted) ...
//
// Names, and what is counted when, are those of TLC with one worker (tests/testdata/README.md). Threads: read and
// written where effects are seen, by one worker.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::eval {

// What TLC's command line tells the evaluator.
struct TlcSettings {
  std::map<std::string, std::string> properties = {};  // of -DKEY=VALUE, by -DKEY
  std::size_t stack_bytes = 0;                         // -Xss: the threads have this much more stack for recursions
  bool has_coverage = false;                           // -coverage: TLCGet("spec") has counts
};

struct RunningExploration {
  // Levels of the state that is looked at and of the one that primes mean. Initial states have level 1; 0 is no state:
  // an assumption, an initial predicate, a postcondition. Nothing: there is a state, and nobody knows its level.
  std::optional<std::uint64_t> level = 0;
  std::optional<std::uint64_t> next_level = 0;
  std::uint64_t diameter = 1;  // the greatest level so far
  std::uint64_t distinct_count = 0;
  std::uint64_t generated_count = 0;
  std::uint64_t initial_count = 0;
  std::uint64_t queue_count = 0;
  std::optional<std::uint64_t> behavior_count;  // of a simulation: those that are over; absent: not a simulation
  bool is_exit_wanted = false;                  // TLCSet("exit", TRUE)
  std::uint64_t seed = 0;                       // of what is drawn: of the run, or of a simulation's behavior

  // The first states of the behavior that is looked at, up to that level; absent: nobody knows. Cost: O(states).
  std::function<std::vector<State>(std::uint64_t level)> behavior;
  std::function<std::vector<State>()> counterexample;  // all of it, while its ALIAS is evaluated
  std::function<std::optional<std::uint32_t>(std::string_view name)> slot_of;  // beside counterexample
  std::function<Value()> action;          // TLCGet("action"): that led to the state looked at; absent: nobody knows
  Value failure;                          // CounterExample; no record: nothing failed
  Value config;                           // TLCGet("config")
  std::function<Value()> spec;            // TLCGet("spec"); absent: refused
  std::function<std::int64_t()> seconds;  // since the beginning; absent: none. All else is the same in each run
  TlcSettings tlc = {};
  std::size_t cached_items_max = SIZE_MAX;  // that --max-memory grants to each cache of an evaluator

  // A state of this level is looked at, and steps that lead to the next.
  void LookAt(std::uint64_t at) {
    level = at;
    next_level = at == 0 ? 0 : at + 1;
  }
  void LookAtUnknown() { level = next_level = std::nullopt; }
};

// The action of which nothing is known, as TLC writes it.
[[nodiscard]] Value UnknownAction();
// CounterExample: [state |-> {<<number, state>>, ...}, action |-> {<<numbered state, action, numbered state>>, ...}],
// both empty when nothing failed; null: nothing runs.
[[nodiscard]] Value CounterExampleOf(const RunningExploration* running);
// ToTrace: its states in the order of their numbers; nothing when it is no such record.
[[nodiscard]] std::optional<Value> StatesOf(const Value& counterexample);

}  // namespace kelpie::eval
