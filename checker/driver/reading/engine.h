// What checks a log under a given reading: as one behavior, or entity by entity. An engine makes no guesses.
//
//   const Attempt attempt = RunEngine(engine, reading, options);
//
// An attempt owns its input, so it stays valid while other readings are checked.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "checker/driver/input/trace_input.h"

namespace kelpie::driver {

struct Attempt {
  std::unique_ptr<TraceInput> input = {};  // the sides refer to it
  std::vector<report::CheckCase> cases = {};
  std::vector<SpecSide> sides = {};  // of a whole log: one for each case, if events were read
  bool has_new_files = false;        // a followed run has gained files, without which its verdict is not certain
  bool has_header = false;
  bool is_start_assumed = false;           // the log need not begin with its run
  bool has_unordered_nodes = false;        // nothing that the user stated orders the lines of different nodes
  bool has_left_file_order = false;        // and they were taken out of the order of their one file
  observe::OpenChoices open_choices = {};  // of all its mappings
  bool has_outdated_checkpoint = false;    // it may be refused although the lines that it covers are unchanged
};

[[nodiscard]] inline bool Conforms(const refine::CheckResult& r) { return r.verdict == refine::Verdict::kConforms; }
[[nodiscard]] inline bool Violates(const refine::CheckResult& r) { return r.verdict == refine::Verdict::kViolates; }

[[nodiscard]] bool HasResult(const Attempt& attempt, const auto& is_wanted) {
  return std::ranges::any_of(attempt.cases, is_wanted, &report::CheckCase::result);
}

struct Engine {
  enum class Kind : std::uint8_t {
    kWholeLog,
    kByEntity,  // it needs an order of the nodes, and decides late lines within each key
  };

  Kind kind = Kind::kWholeLog;
  // Opens the input and reads it once. The attempt has no input yet.
  std::function<Attempt(TraceInput&)> check;
  bool has_log_fields = false;  // of kByEntity: the mapping defines LogFields
};

// An input with the shortcuts that the engine can use.
[[nodiscard]] std::unique_ptr<TraceInput> InputFor(const Engine& engine, Reading reading, CheckOptions options,
                                                   InputSource source = {});

// Checks again for as long as the input corrects itself. Ensures: the attempt has at least one case.
[[nodiscard]] Attempt RunEngine(const Engine& engine, std::unique_ptr<TraceInput> input);
// Requires: `options.follow` is not set.
[[nodiscard]] Attempt RunEngine(const Engine& engine, Reading reading, CheckOptions options);

}  // namespace kelpie::driver
