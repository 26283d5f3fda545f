// Compares a head set of runs with a base set (docs/diff.md, "Two sets of runs").
//
//   Result<SetComparison> comparison = CompareSets(base, head, {});
//   if (!comparison->findings.empty()) ...
#pragma once

#include <string>
#include <vector>

#include "checker/diff/results.h"
#include "checker/diff/sets/run_set.h"

namespace kelpie::diff {

// Fails if no data could be significant with so few runs.
[[nodiscard]] Result<void> CheckRunCounts(std::size_t base_count, std::size_t head_count, double false_alarm_rate);

// Fails if the sets are of different specifications or settings, or if these runs could not show even a feature that
// all of one side have and none of the other. Requires: ForgetNoise(base).
[[nodiscard]] Result<SetComparison> CompareSets(const RunSet& base, const RunSet& head, const SetOptions& options);

// Reads the runs that `paths` name (ListRuns) as a base for `head_count` runs; 0: as many as it has itself.
[[nodiscard]] Result<RunSet> MeasureBase(const std::vector<std::string>& paths, std::size_t head_count,
                                         const DiffOptions& options);
// Reads the runs that `paths` name as the head, and compares the two sets.
[[nodiscard]] Result<SetComparison> CompareWithBase(const RunSet& base, const std::vector<std::string>& paths,
                                                    const DiffOptions& options);

}  // namespace kelpie::diff
