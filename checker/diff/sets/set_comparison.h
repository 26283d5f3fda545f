// Compares a head set of runs with a base set (docs/diff.md, "Two sets of runs").
//
//   Result<SetComparison> comparison = CompareSets(base, head, {});
//   if (!comparison->findings.empty()) ...
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/diff/sets/run_set.h"

namespace kelpie::diff {

struct SetOptions {
  double false_alarm_rate = 0.01;  // --false-alarm-rate: of a whole comparison
  double change_min_percent = 10;  // --min-change: a smaller change of a latency or a number is not reported
};

struct Finding {
  enum class Change : std::uint8_t { kLost, kGained, kHigher, kLower };
  struct Side {
    std::vector<double> values;  // of the runs that have the measure; a share is a fraction of 1
    std::size_t occurrence_count = 0;
    double center = 0;  // the median of levels, else the mean
  };

  MeasureKey measure;
  std::string outcome;
  Change change = Change::kGained;
  std::array<Side, 2> sides;  // base, head
  double correlation = 0;
  double p_value = 1;      // adjusted for all features
  ExamplePointer example;  // of the base if it was lost, else of the head; may be null
};

struct SetComparison {
  std::array<std::size_t, 2> run_counts{};  // base, head
  std::vector<std::string> specs;
  SetOptions options;
  std::size_t feature_count = 0;  // that vary between runs
  std::size_t noise_count = 0;
  std::vector<Finding> findings;  // by kind, then by p-value
  std::vector<Finding> actions;   // the share of every action, significant or not
  std::vector<std::string> notes;
  trace::file::ReadWarnings warnings;
};

// Fails if no data could be significant with so few runs.
[[nodiscard]] Result<void> CheckRunCounts(std::size_t base_count, std::size_t head_count, double false_alarm_rate);

// Fails if the sets are of different specifications or settings, or if these runs could not show even a feature that
// all of one side have and none of the other. Requires: ForgetNoise(base).
[[nodiscard]] Result<SetComparison> CompareSets(const RunSet& base, const RunSet& head, const SetOptions& options);

}  // namespace kelpie::diff
