#include "checker/diff/sets/max_statistic.h"

#include <algorithm>
#include <cmath>

#include "checker/eval/chance.h"

namespace kelpie::diff {

namespace {

double GroupingCount(std::size_t base_count, std::size_t head_count) {
  double count = 1;
  for (std::size_t i = 1; i <= std::min(base_count, head_count); ++i)
    count = count * static_cast<double>(std::max(base_count, head_count) + i) / static_cast<double>(i);
  return count;
}

}  // namespace

double SmallestPValue(std::size_t base_count, std::size_t head_count) {
  // With groups of one size, exchanging them gives the same statistic.
  return (base_count == head_count ? 2 : 1) / GroupingCount(base_count, head_count);
}

std::size_t PermutationTest::AddFeature(const std::vector<std::int64_t>& values, const std::vector<bool>& is_present) {
  std::vector<std::int64_t> sorted;
  for (std::size_t run = 0; run < values.size(); ++run) {
    if (is_present[run]) sorted.push_back(values[run]);
  }
  std::sort(sorted.begin(), sorted.end());
  // The runs below minus the runs above: twice the centered midrank.
  std::vector<std::int32_t> ranks(values.size());
  double square_sum = 0;
  double head_sum = 0;
  for (std::size_t run = 0; run < values.size() && !sorted.empty() && sorted.front() != sorted.back(); ++run) {
    if (!is_present[run]) continue;
    const auto [first, last] = std::equal_range(sorted.begin(), sorted.end(), values[run]);
    ranks[run] = static_cast<std::int32_t>((first - sorted.begin()) - (sorted.end() - last));
    square_sum += static_cast<double>(ranks[run]) * ranks[run];
    if (run >= base_count_) head_sum += ranks[run];
  }
  double scale = 0;
  if (square_sum > 0) {
    scale =
        std::sqrt(static_cast<double>(values.size()) / (square_sum * static_cast<double>(base_count_ * head_count_)));
    scales_.emplace(std::move(ranks), scale);
    ++varying_count_;
  }
  correlations_.push_back(head_sum * scale);
  return correlations_.size() - 1;
}

void PermutationTest::Run(double rate) {
  const std::size_t run_count = base_count_ + head_count_;
  const std::size_t feature_count = scales_.size();
  std::vector<std::int32_t> ranks(run_count * feature_count);  // run after run
  std::vector<double> scales;
  for (const auto& [column, scale] : scales_) {
    for (std::size_t run = 0; run < run_count; ++run) ranks[run * feature_count + scales.size()] = column[run];
    scales.push_back(scale);
  }
  // The ranks sum to 0, so the smaller group gives the statistic of both.
  const bool is_head_smaller = head_count_ < base_count_;
  std::vector<char> is_chosen(run_count);
  for (std::size_t run = 0; run < run_count; ++run) is_chosen[run] = (run >= base_count_) == is_head_smaller ? 1 : 0;
  std::vector<std::int32_t> sums(feature_count);
  const auto add_maximum = [&] {
    std::fill(sums.begin(), sums.end(), 0);
    std::int32_t* const sum = sums.data();
    for (std::size_t run = 0; run < run_count; ++run) {
      if (is_chosen[run] == 0) continue;
      const std::int32_t* const row = ranks.data() + run * feature_count;
      for (std::size_t i = 0; i < feature_count; ++i) sum[i] += row[i];
    }
    double maximum = 0;
    for (std::size_t i = 0; i < feature_count; ++i) maximum = std::max(maximum, std::abs(sum[i]) * scales[i]);
    maxima_.push_back(maximum);
  };
  const double regrouping_count = std::round(50 / rate);
  maxima_.clear();
  if (GroupingCount(base_count_, head_count_) <= regrouping_count) {
    std::sort(is_chosen.begin(), is_chosen.end());
    do {
      add_maximum();
    } while (std::next_permutation(is_chosen.begin(), is_chosen.end()));
  } else {
    eval::Chance random;
    while (static_cast<double>(maxima_.size()) < regrouping_count) {
      add_maximum();  // the real groups are the first
      for (std::size_t i = run_count - 1; i > 0; --i) std::swap(is_chosen[i], is_chosen[random.Below(i + 1)]);
    }
  }
  std::sort(maxima_.begin(), maxima_.end());
}

double PermutationTest::CorrelationOf(std::size_t feature) const { return correlations_[feature]; }

double PermutationTest::PValueOf(double correlation) const {
  constexpr double kRoundingError = 1e-9;
  const auto first = std::lower_bound(maxima_.begin(), maxima_.end(), std::abs(correlation) - kRoundingError);
  return static_cast<double>(maxima_.end() - first) / static_cast<double>(maxima_.size());
}

}  // namespace kelpie::diff
