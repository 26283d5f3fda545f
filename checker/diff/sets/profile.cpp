#include "checker/diff/sets/profile.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace kelpie::diff {

namespace {

constexpr std::array<std::string_view, 9> kKindNames = {"action", "latency",  "sequence", "guard", "value",
                                                        "number", "relation", "ignored",  "line"};

std::int64_t ThreeDigits(std::int64_t value) {
  std::int64_t scale = 1;
  while (value / scale >= 1000 || value / scale <= -1000) scale *= 10;
  return value / scale * scale;
}

}  // namespace

std::string_view NameOf(MeasureKind kind) { return kKindNames[static_cast<std::size_t>(kind)]; }

std::optional<MeasureKind> FindMeasureKind(std::string_view name) {
  const auto* const found = std::ranges::find(kKindNames, name);
  if (found == kKindNames.end()) return std::nullopt;
  return static_cast<MeasureKind>(found - kKindNames.begin());
}

const ExamplePointer& LazyExample::Get() {
  constexpr std::size_t kTextBytesMax = 110;
  if (!example_) {
    example_ = std::make_shared<const Example>(
        step_ != nullptr ? Example{PlaceText(where_), where_.index, StepText(*step_, kTextBytesMax)}
                         : Example{PlaceText(where_), 0, ""});
  }
  return example_;
}

MeasureKey StepCountKeyOf(const std::string& spec) {
  return {spec, MeasureKind::kNumber, "", std::string(kStepCountTitle), MeasureAspect::kStepCount};
}

MeasureKey RunTimeKeyOf(const std::string& spec) {
  return {spec, MeasureKind::kLine, "", "time of a run", MeasureAspect::kRunTime, false, MeasureSource::kLines};
}

std::string_view SuffixOf(MeasureAspect aspect) {
  switch (aspect) {
    case MeasureAspect::kTail: return kTailTitle;
    case MeasureAspect::kShortest: return kShortestTitle;
    case MeasureAspect::kThousandths: return kThousandthsTitle;
    case MeasureAspect::kIds: return kIdsTitle;
    default: return "";
  }
}

MeasureKey WithAspect(MeasureKey key, MeasureAspect aspect) {
  key.title += SuffixOf(aspect);
  key.aspect = aspect;
  return key;
}

MeasureKey IdKeyOf(MeasureKey key) { return WithAspect(std::move(key), MeasureAspect::kIds); }

MeasureKey SignKeyOf(MeasureKey key) {
  key.kind = MeasureKind::kValue;
  key.title += kSignTitle;
  key.is_sign = true;
  return key;
}

double UnitOf(const MeasureKey& key) {
  if (key.kind == MeasureKind::kLatency || key.kind == MeasureKind::kRelation) return 1;
  if (key.aspect == MeasureAspect::kThousandths) return 1000;
  const bool is_whole = key.source == MeasureSource::kSteps || key.aspect == MeasureAspect::kStepCount;
  return key.kind == MeasureKind::kNumber && is_whole ? 1 : kWholeShare;
}

std::string ShownTitleOf(const MeasureKey& key) {
  if (key.aspect != MeasureAspect::kThousandths && key.aspect != MeasureAspect::kIds) return key.title;
  return key.title.substr(0, key.title.size() - SuffixOf(key.aspect).size());
}

std::uint64_t CountOf(const std::map<std::string, Tally>& tallies) {
  std::uint64_t total = 0;
  for (const auto& [name, tally] : tallies) total += tally.count;
  return total;
}

MeasureKey MedianKeyOf(MeasureKey key) {
  if (key.aspect != MeasureAspect::kTail && key.aspect != MeasureAspect::kShortest) return key;
  key.title.resize(key.title.size() - SuffixOf(key.aspect).size());
  key.aspect = MeasureAspect::kPlain;
  return key;
}

void Profile::AddShares(const MeasureKey& key, const std::map<std::string, Tally>& tallies) {
  const std::uint64_t total = CountOf(tallies);
  for (const auto& [name, tally] : tallies) {
    if (tally.count == 0) continue;
    const auto share = static_cast<std::int64_t>(tally.count * kWholeShare / total);
    AddLevel(key, name, std::max<std::int64_t>(share, 1), tally.example);
  }
}

void Profile::AddLevel(const MeasureKey& key, const std::string& outcome, std::int64_t value, ExamplePointer example) {
  measures[key][outcome] = {ThreeDigits(value), std::move(example)};
}

void Sample::Add(std::int64_t value, LazyExample& step) {
  constexpr std::size_t kExamplesMax = 8;
  if (examples_.size() < kExamplesMax) {
    examples_.emplace_back(value, step.Get());
  } else if (value / 2 > examples_.back().first) {  // a tail gets an example, and a counter only a few
    examples_.back() = {value, step.Get()};
  }
  // The hash keeps a period in the stream from lining up with the stride.
  if (stride_ > 1 && (eval::MixHash(count_++, 1) >> 20U) % stride_ != 0) return;
  values_.push_back(value);
  if (values_.size() < kSizeMax) return;
  for (std::size_t i = 0; i < kSizeMax / 2; ++i) values_[i] = values_[2 * i + (eval::MixHash(stride_, i) >> 20U) % 2];
  values_.resize(kSizeMax / 2);
  stride_ *= 2;
}

std::int64_t Sample::Percentile(int percent) const {
  std::vector<std::int64_t> sorted = values_;
  const auto at = sorted.begin() + static_cast<std::ptrdiff_t>(sorted.size()) * percent / 100;
  std::nth_element(sorted.begin(), at, sorted.end());
  return *at;
}

std::int64_t Sample::TailMean() const {
  std::vector<std::int64_t> sorted = values_;
  const auto first = sorted.begin() + std::ssize(sorted) * 95 / 100;
  std::nth_element(sorted.begin(), first, sorted.end());
  std::int64_t mean = 0;
  for (auto one = first; one != sorted.end(); ++one) mean += *one / (sorted.end() - first);  // a sum could overflow
  return mean;
}

ExamplePointer Sample::ExampleNear(std::int64_t value) const {
  const auto distance = [value](const auto& one) {
    return std::abs(static_cast<double>(one.first) - static_cast<double>(value));
  };
  return std::ranges::min_element(examples_, {}, distance)->second;
}

bool Sample::is_growing() const {
  const std::size_t half = values_.size() / 2;
  std::size_t above_count = 0;
  for (std::size_t i = 0; i < half; ++i) above_count += values_[half + i] > values_[i] ? 1 : 0;
  return half > 0 && 4 * above_count >= 3 * half;
}

}  // namespace kelpie::diff
