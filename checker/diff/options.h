// The options of the three comparisons, each with its flag. They belong to the library interface, checker/kelpie.h.
#pragma once

#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "checker/driver/check_options.h"
#include "trace/diff/ignored_fields.h"

namespace kelpie::diff {

// --latency FROM:TO[:ARGUMENT]: the time from a step of FROM to the next step of TO with the same ARGUMENT.
struct NamedLatency {
  std::string from;
  std::string to;
  std::string argument;  // empty: any step of TO

  [[nodiscard]] std::string Title() const;
};

struct SetOptions {
  double false_alarm_rate = 0.01;  // --false-alarm-rate: of a whole comparison
  double change_min_percent = 10;  // --min-change: a smaller change of a latency or a number is not reported
  bool is_same_machine = false;    // --same-machine: a shift of all latencies is a finding, too
  bool fails_faster = false;       // --fail-faster: a shorter latency is a finding, too
};

struct DiffOptions {
  CheckOptions check;                  // specifications, mappings, hidden actions and jobs, as `check` has them
  trace::diff::IgnoredFields ignored;  // --ignore; only args, reads, updates, outcome and times have an effect
  std::set<std::string> id_names;      // --id: arguments and record fields whose values are ids, also integers

  // For two runs.
  std::size_t window_max = 10'000;  // --max-reorder: steps that are read ahead to find a partner
  bool renames = true;              // --no-ids: false

  // For two sets of runs.
  std::vector<NamedLatency> latencies;  // --latency
  bool has_guards = true;               // --no-guards: false
  SetOptions sets;
  std::vector<std::string> noise = {};  // --noise: a second batch of the base
  std::string accepted_file = {};       // --accept

  // Where the comparison reports how far it has come with a run; it may return null. With check.budget.time_limit, a
  // comparison of runs or sets fails with the code kOutOfTime when that is reached.
  std::function<refine::SearchProgress*(const std::string& run)> progress_of = {};
  static constexpr const char* kOutOfTime = "out-of-time";
  // A comparison of sets calls it, on the calling thread, with the modules and model files of each run.
  std::function<void(const tla::SourceMap&)> on_loaded = {};

  // `check`, with the progress of the run.
  [[nodiscard]] CheckOptions CheckOptionsOf(const std::string& run) const {
    CheckOptions own = check;
    if (progress_of) own.budget.progress = progress_of(run);
    return own;
  }
};

}  // namespace kelpie::diff
