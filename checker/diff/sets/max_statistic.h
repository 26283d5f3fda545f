// Tests many features for a difference between two groups of runs, with one false-alarm rate for all of them.
//
//   PermutationTest test(20, 20);
//   feature = test.AddFeature(values, is_present);        // the base runs first
//   test.Run(0.01);
//   if (test.PValueOf(test.CorrelationOf(feature)) <= 0.01) ...
//
// A feature's statistic is the correlation between its ranks and the group of the run. The runs are regrouped many
// times, and the largest statistic of all features is noted each time (Westfall and Young's max-T). A feature's
// p-value is the share of regroupings whose largest statistic reaches its own. If all runs are exchangeable, the
// probability that any p-value is at most `rate` is at most `rate`, however the features depend on each other.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

namespace kelpie::diff {

// The smallest p-value that any data of these sizes can have.
[[nodiscard]] double SmallestPValue(std::size_t base_count, std::size_t head_count);

class PermutationTest {
 public:
  PermutationTest(std::size_t base_count, std::size_t head_count) : base_count_(base_count), head_count_(head_count) {}

  // Returns the feature's index. A run that lacks the feature gets the middle rank, so it counts for neither group.
  std::size_t AddFeature(const std::vector<std::int64_t>& values, const std::vector<bool>& is_present);
  // Uses all regroupings if there are at most 50 / rate, and else that many random ones with a fixed seed.
  // Cost: O(regroupings x features x runs of the smaller group).
  void Run(double rate);

  // From -1, where the feature is higher in the base, to 1.
  [[nodiscard]] double CorrelationOf(std::size_t feature) const;
  // After Run. The correlation 1 is that of a feature that all runs of one group have, and none of the other.
  [[nodiscard]] double PValueOf(double correlation) const;
  // The features that are not the same in all runs.
  [[nodiscard]] std::size_t varying_count() const { return varying_count_; }

 private:
  std::size_t base_count_;
  std::size_t head_count_;
  std::map<std::vector<std::int32_t>, double>
      scales_;  // by centered ranks: what turns a group's sum into a correlation
  std::vector<double> correlations_;
  std::size_t varying_count_ = 0;
  std::vector<double> maxima_;  // sorted; those of the regroupings and that of the real groups
};

}  // namespace kelpie::diff
