// The profile of a run: a few hundred numbers that do not depend on its ids, its clocks' origin or its length.
//
// A measure is a question about the run, such as "which step follows Pay for the same b?". It has a number for each
// outcome. A run lacks a measure if the question does not arise in it, and then says nothing about it. An outcome that
// a run lacks while it has the measure is 0.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checker/diff/results.h"
#include "checker/diff/step.h"

namespace kelpie::diff {

[[nodiscard]] std::string_view NameOf(MeasureKind kind);
[[nodiscard]] std::optional<MeasureKind> FindMeasureKind(std::string_view name);
[[nodiscard]] inline bool IsLevel(MeasureKind kind) {
  return kind == MeasureKind::kLatency || kind == MeasureKind::kNumber;
}

inline constexpr std::string_view kStepCountTitle = "steps in a run";
inline constexpr std::string_view kArgumentsTitle = "arguments of ";                      // before an action
inline constexpr std::string_view kPreviousTitle = ", compared with its previous value";  // after a field
// After a latency of one step. It is a measure of its own, because short runs and older baselines lack it.
inline constexpr std::string_view kTailTitle = " (tail)";
inline constexpr std::string_view kShortestTitle = " (shortest)";  // likewise
inline constexpr std::string_view kSameNodeTitle = " on the same node";
inline constexpr std::string_view kThousandthsTitle = ", times 1000";  // after a field
inline constexpr std::string_view kIdsTitle = " (ids)";                // likewise
inline constexpr std::string_view kSignTitle = ", by sign";            // likewise
inline constexpr std::string_view kSettingTitle = ", a setting";       // likewise
inline constexpr std::string_view kRouteTitle = ", for the request ";  // between a field and a path
inline constexpr std::string_view kLowTail = "5th percentile";         // an outcome of the tail of an amount
inline constexpr std::string_view kHighTail = "95th percentile";
// An outcome beside kHighTail of a time. It is tested, and its p-value counts for the percentile.
inline constexpr std::string_view kTailMean = "mean of the slowest 5 %";
// Outcomes of MeasureAspect::kIds, besides the spellings of a missing value.
inline constexpr std::string_view kVaryingValues = "(varying)";
inline constexpr std::string_view kFewValues = "(too few values)";  // to be either varying or mostly one
inline constexpr std::string_view kOneValue = "(mostly one value)";

inline constexpr std::size_t kExtremeValuesMin = 20;  // of a latency whose tail and shortest time are measured

[[nodiscard]] MeasureKey StepCountKeyOf(const std::string& spec);
[[nodiscard]] MeasureKey RunTimeKeyOf(const std::string& spec);
// The end of the title for kTail, kShortest, kThousandths and kIds. It is empty for the other aspects.
[[nodiscard]] std::string_view SuffixOf(MeasureAspect aspect);
// From the plain key of the same field or latency.
[[nodiscard]] MeasureKey WithAspect(MeasureKey key, MeasureAspect aspect);
// From the key of a field's values.
[[nodiscard]] MeasureKey IdKeyOf(MeasureKey key);
// Of the shares of a field's negative, zero and positive values, from a key that has the field's title.
[[nodiscard]] MeasureKey SignKeyOf(MeasureKey key);
[[nodiscard]] inline const char* SignOf(double number) {
  return number < 0 ? "negative" : number > 0 ? "positive" : "zero";
}
[[nodiscard]] inline bool IsSign(const MeasureKey& key) { return key.is_sign; }
// Of the values of a logged time, from a key that has the field's title.
[[nodiscard]] inline MeasureKey SettingKeyOf(MeasureKey key) {
  key.kind = MeasureKind::kValue;
  key.title += kSettingTitle;
  key.is_setting = true;
  return key;
}
[[nodiscard]] inline bool IsSetting(const MeasureKey& key) { return key.is_setting; }
[[nodiscard]] inline bool IsOfRoute(const MeasureKey& key) { return !key.route.empty(); }
// What a stored value of the measure is divided by.
[[nodiscard]] double UnitOf(const MeasureKey& key);
// The title without what only keeps it apart in a baseline.
[[nodiscard]] std::string ShownTitleOf(const MeasureKey& key);

// Of a tail or a shortest time: the key of the median of the same latency. Any other key as it is.
[[nodiscard]] MeasureKey MedianKeyOf(MeasureKey key);

[[nodiscard]] inline bool IsLoggedDuration(const MeasureKey& key) {
  return key.source == MeasureSource::kLoggedDuration;
}
[[nodiscard]] inline bool IsTimeBetweenSteps(const MeasureKey& key) {
  return key.kind == MeasureKind::kLatency && !IsLoggedDuration(key);
}

// Whether the outcomes are the values of a field.
[[nodiscard]] inline bool IsFieldValue(const MeasureKey& key) {
  return key.kind == MeasureKind::kValue && key.aspect == MeasureAspect::kPlain;
}

// Makes the example of a step when the first outcome asks for it.
class LazyExample {
 public:
  explicit LazyExample(const Step& step) : where_(step.where), step_(&step) {}
  // Of a line, which its place shows best.
  explicit LazyExample(const refine::EventReference& where) : where_(where) {}
  [[nodiscard]] const ExamplePointer& Get();

 private:
  const refine::EventReference& where_;
  const Step* step_ = nullptr;
  ExamplePointer example_;
};

struct Tally {
  std::uint64_t count = 0;
  ExamplePointer example;  // the first

  void Add(LazyExample& step) {
    if (count++ == 0) example = step.Get();
  }
};

[[nodiscard]] std::uint64_t CountOf(const std::map<std::string, Tally>& tallies);

struct Outcome {
  std::int64_t value = 0;  // three significant digits
  ExamplePointer example;  // may be null
};

struct Profile {
  std::map<MeasureKey, std::map<std::string, Outcome>> measures;
  std::set<MeasureKey> overflowed;  // fields with too many values to be a measure
  std::set<MeasureKey> amounts;     // as in RunSet; also the times that may be settings
  std::map<MeasureKey, LatencySpan> spans;
  std::map<MeasureKey, StepPath> paths = {};  // the most frequent one of a latency

  // Each outcome gets its share of the total. Adds nothing if the total is 0.
  void AddShares(const MeasureKey& key, const std::map<std::string, Tally>& tallies);
  void AddLevel(const MeasureKey& key, const std::string& outcome, std::int64_t value, ExamplePointer example);
};

// An evenly spaced sample of a stream of numbers, at most kSizeMax of them.
class Sample {
 public:
  static constexpr std::size_t kSizeMax = 512;

  void Add(std::int64_t value, LazyExample& step);
  [[nodiscard]] bool empty() const { return values_.empty(); }
  [[nodiscard]] std::size_t size() const { return values_.size(); }
  // Requires: not empty.
  [[nodiscard]] std::int64_t Percentile(int percent) const;
  // The mean of the values from the 95th percentile on. Requires: not empty.
  [[nodiscard]] std::int64_t TailMean() const;
  // Of the first few values and a much greater later one, the one that is nearest to `value`.
  [[nodiscard]] ExamplePointer ExampleNear(std::int64_t value) const;
  // A minimum far below the median says nothing about the usual value. Requires: not empty.
  [[nodiscard]] bool has_usual_minimum() const { return Percentile(0) > Percentile(50) / 4; }
  // Whether the second half is mostly above the first, as of a counter or a clock.
  [[nodiscard]] bool is_growing() const;

 private:
  std::vector<std::int64_t> values_;
  std::vector<std::pair<std::int64_t, ExamplePointer>> examples_;
  std::uint64_t count_ = 0;
  std::uint64_t stride_ = 1;
};

}  // namespace kelpie::diff
