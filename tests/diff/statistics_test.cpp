// The permutation test against exact values, and its false-alarm rate on data without a difference.
#include <gtest/gtest.h>

#include <vector>

#include "checker/diff/sets/max_statistic.h"
#include "tests/support/chance.h"

namespace kelpie::diff::statistics_test {
namespace {

double PValueOfOne(std::size_t base_count, const std::vector<std::int64_t>& values) {
  PermutationTest test(base_count, values.size() - base_count);
  test.AddFeature(values, std::vector<bool>(values.size(), true));
  test.Run(0.01);
  return test.PValueOf(test.CorrelationOf(0));
}

TEST(PermutationTestTest, OneFeatureHasTheExactTwoSidedPValue) {
  // Rank sums: of the 252 groupings, 2 are as extreme as the first and 4 as the second.
  EXPECT_DOUBLE_EQ(PValueOfOne(5, {1, 2, 3, 4, 5, 6, 7, 8, 9, 10}), 2.0 / 252);
  EXPECT_DOUBLE_EQ(PValueOfOne(5, {1, 2, 3, 4, 6, 5, 7, 8, 9, 10}), 4.0 / 252);
  // Fisher's test of 0 in 5 against 4 in 5.
  EXPECT_DOUBLE_EQ(PValueOfOne(5, {0, 0, 0, 0, 0, 1, 1, 1, 1, 0}), 2.0 * 6 / 252);
  EXPECT_DOUBLE_EQ(PValueOfOne(5, std::vector<std::int64_t>(10, 7)), 1);
  EXPECT_DOUBLE_EQ(PValueOfOne(6, {0, 0, 0, 0, 0, 0, 1, 1, 1}), SmallestPValue(6, 3));
}

TEST(PermutationTestTest, MissingRunsCountForNeitherSide) {
  PermutationTest test(4, 4);
  test.AddFeature({1, 2, 3, 4, 99, 99, 99, 99}, {true, true, true, true, false, false, false, false});
  EXPECT_EQ(test.CorrelationOf(0), 0);
}

// The features share a level in each run, have ties and are often missing. Tested one by one at this rate, they would
// raise an alarm in most trials.
TEST(PermutationTestTest, TheRateHoldsForAllFeaturesTogether) {
  constexpr int kTrials = 1'000;
  constexpr std::size_t kFeatures = 40;
  constexpr double kRate = 0.1;
  test::Choices random(7);
  int alarm_count = 0;
  for (int trial = 0; trial < kTrials; ++trial) {
    PermutationTest test(9, 7);
    std::vector<std::uint64_t> levels(16);
    for (std::uint64_t& level : levels) level = random.Below(4);
    for (std::size_t feature = 0; feature < kFeatures; ++feature) {
      std::vector<std::int64_t> values;
      std::vector<bool> is_present;
      for (const std::uint64_t level : levels) {
        values.push_back(static_cast<std::int64_t>(level + random.Below(2 + feature)));
        is_present.push_back(random.Below(5) > 0);
      }
      test.AddFeature(values, is_present);
    }
    test.Run(kRate);
    bool is_alarm = false;
    for (std::size_t i = 0; i < kFeatures; ++i) is_alarm = is_alarm || test.PValueOf(test.CorrelationOf(i)) <= kRate;
    alarm_count += is_alarm ? 1 : 0;
  }
  EXPECT_NEAR(alarm_count, kTrials * kRate, 30);  // three standard deviations
}

}  // namespace
}  // namespace kelpie::diff::statistics_test
