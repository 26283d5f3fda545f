// Separates a change of one latency from a shift of all of them, as a slower or faster machine causes it.
//
//   std::vector<LatencyChange> all = ...;        // of one percentile, significant or not
//   if (IsExplainedByShift(changed, all, 10)) ...
//
// A machine multiplies a latency by a factor, and adds a constant for each step that it spans. For one
// latency, both are fitted to the other latencies of a similar size, by least absolute deviations. Those that end in
// the same action or span several steps are left out, because one slow step shows in all of them. If "no shift" fits
// about as well as any shift, or most other latencies have not moved, nothing is explained. Otherwise the latency may
// lie anywhere between its old value and the largest prediction of a plausible fit, since a machine does not move a
// timer.
#pragma once

#include <vector>

#include "checker/diff/results.h"

namespace kelpie::diff {

struct LatencyChange {
  LatencySpan span;     // without an action if no machine can have moved the latency
  double base_ns = 0;   // the median over the runs
  double head_ns = 0;   // the same
  double error_ns = 0;  // the standard error of their difference

  // Requires: both sides have a value.
  [[nodiscard]] static LatencyChange Of(const Finding& latency, LatencySpan span);
};

// Whether enough of them end in other actions.
[[nodiscard]] bool CanFitShift(const LatencyChange& changed, const std::vector<LatencyChange>& latencies);
// Whether `latencies` show any shift in the direction of `changed`.
[[nodiscard]] bool HasShift(const LatencyChange& changed, const std::vector<LatencyChange>& latencies);
// `change_min_percent`: by how much the latency must exceed the shift. Cost: O(n log n) in the size of `latencies`.
[[nodiscard]] bool IsExplainedByShift(const LatencyChange& changed, const std::vector<LatencyChange>& latencies,
                                      double change_min_percent);

}  // namespace kelpie::diff
