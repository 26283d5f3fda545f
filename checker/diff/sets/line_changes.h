// Decides which significant changes in the measures of lines are large enough to be findings.
//
//   const LineChanges lines(base, head, options);
//   if (key.source != MeasureSource::kSteps && lines.IsLargeEnough(finding)) ...
//
// A log also says much about its machine: how long things took, and how often a timer fired. So these measures must
// change by half, and by that much more than the machine or the workload explains. An amount needs only --min-change.
#pragma once

#include <vector>

#include "checker/diff/results.h"

namespace kelpie::diff {

class LineChanges {
 public:
  // All three outlive this object.
  LineChanges(const RunSet& base, const RunSet& head, const SetOptions& options)
      : base_(base), head_(head), options_(options) {}

  // False if one side lacks the measure, which is then a finding of the action or of the kind of line.
  [[nodiscard]] bool IsComparable(const MeasureKey& key) const;
  // Whether the field has a few names with digits on each side, and none on both, as a host or a version has.
  [[nodiscard]] bool IsRenamed(const MeasureKey& key) const;
  [[nodiscard]] bool IsLargeEnough(const Finding& finding) const;
  // Whether the count of a line that is no error changed only as the time of a run did, as that of a heartbeat does.
  [[nodiscard]] bool FollowsRunTime(const Finding& finding) const;
  // Whether a logged duration changed only as the latencies of other lines and steps did.
  [[nodiscard]] bool FollowsOtherLatencies(const Finding& finding) const;

 private:
  // Of the medians over the runs of the measure's first outcome. 0 if a side lacks it.
  [[nodiscard]] double FactorOf(const MeasureKey& key) const;
  // Of the latencies and durations with this aspect that belong to other lines and steps than `changed`.
  [[nodiscard]] std::vector<double> OtherFactorsOf(const MeasureKey& changed, MeasureAspect aspect) const;
  // Whether `factor` is far enough beyond both 1 and `explained`.
  [[nodiscard]] bool Exceeds(double factor, double explained) const;

  const RunSet& base_;
  const RunSet& head_;
  const SetOptions& options_;
};

}  // namespace kelpie::diff
