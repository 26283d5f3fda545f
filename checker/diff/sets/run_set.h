// The profiles of several runs as one table. It is all that a comparison knows of them, and what a baseline stores.
//
//   Result<RunSet> base = ReadRunSet({"runs/"}, options);
//   ForgetNoise(*base);
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/diff/failure.h"
#include "checker/diff/options.h"
#include "checker/diff/sets/profile.h"
#include "checker/diff/sets/sequence_measures.h"

namespace kelpie::diff {

struct ProfileOptions {
  ReadOptions read;
  std::vector<NamedLatency> latencies;  // --latency
  bool has_guards = true;               // --no-guards: false
  std::size_t jobs = 1;                 // --jobs

  // The options that change what is measured, as they are typed. Two sets are comparable only if these agree.
  [[nodiscard]] std::string SettingsText() const;
};

struct Series {
  std::vector<std::int64_t> values;  // by run; 0 where the run lacks the measure
  ExamplePointer example;            // of the first run that has one; may be null
};

struct Measure {
  std::vector<bool> is_present;  // by run
  std::map<std::string, Series> outcomes;
};

struct RunSet {
  std::size_t run_count = 0;
  std::set<std::string> specs;
  std::string settings;
  std::map<MeasureKey, Measure> measures;
  std::size_t unfollowed_count = 0;  // runs without guard measures, because the checker could not follow them
  std::size_t noise_count = 0;       // fields whose values ForgetNoise dropped

  // Not stored in a baseline.
  std::set<MeasureKey> overflowed;  // in any run
  trace::file::ReadWarnings warnings;
};

// The runs that the paths name, sorted. A folder without trace files stands for its subfolders. A run that is named
// twice is an error, because it is not independent of itself.
[[nodiscard]] Result<std::vector<std::string>> ListRuns(const std::vector<std::string>& paths);

// Cost: one pass over a run for each of its specifications. Memory does not grow with the length of a run.
[[nodiscard]] Result<RunSet> ReadRunSet(const std::vector<std::string>& runs, const ProfileOptions& options);

// Makes the set a base. It drops the values of each field that looks like an id or a counter: it has too many values
// in a run, or most of its values occur in one run only. It also drops the examples that no finding would show.
void ForgetNoise(RunSet& base);

}  // namespace kelpie::diff
