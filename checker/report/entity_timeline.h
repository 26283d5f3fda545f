// When the entities of a log have failed, in a size that does not grow with the log.
//
//   timeline.Add(index, time_ms);
//   whole += timeline;
//
// The bins depend only on the set of failures, so threads, shards and resumed checks arrive at those of one run.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

namespace kelpie::report {

// Counts in bins that begin at the multiples of their width.
class Histogram {
 public:
  enum class Unit : std::uint8_t { kEvents, kMilliseconds };
  using Bins = std::map<std::int64_t, std::uint64_t>;  // by their beginning; none is empty

  static constexpr std::int64_t kBinsMax = 120;  // from the first to the last one; beyond that, the bins get wider
  static constexpr std::int64_t kPositionMax = std::int64_t{1} << 53U;

  explicit Histogram(Unit unit) : unit_(unit) {}
  // Nothing if no histogram has that width and those bins.
  [[nodiscard]] static std::optional<Histogram> Restore(Unit unit, std::int64_t width, const Bins& bins);

  // Requires of this and the next: no position is further than kPositionMax from 0.
  void Add(std::int64_t position);
  // Widens the bins until they are at least `width_min` wide, and at most kBinsMax reach from `first` to `last`.
  void Widen(std::int64_t width_min, std::int64_t first, std::int64_t last);
  // Requires: both have the same unit.
  void operator+=(const Histogram& other);

  // The next round width, which is a multiple of the given one.
  [[nodiscard]] std::int64_t WidthAfter(std::int64_t width) const;
  [[nodiscard]] std::uint64_t Total() const;
  [[nodiscard]] Unit unit() const { return unit_; }
  [[nodiscard]] std::int64_t width() const { return width_; }
  [[nodiscard]] const Bins& bins() const { return bins_; }

 private:
  void Fit(std::int64_t width_min);

  Unit unit_;
  std::int64_t width_ = 1;
  Bins bins_;
};

// The greatest multiple of `width` up to `position`.
[[nodiscard]] std::int64_t BeginOfBin(std::int64_t position, std::int64_t width);

// The failures of one cause. It lacks those that an earlier release has counted, but not listed.
struct FailureTimeline {
  Histogram by_index{Histogram::Unit::kEvents};
  Histogram by_time{Histogram::Unit::kMilliseconds};  // of those whose line has a time

  void Add(std::uint64_t index, std::optional<std::int64_t> time_ms);
  void operator+=(const FailureTimeline& other);
};

// How far the log was read.
struct LogExtent {
  std::uint64_t index = 0;                   // of its last event; 0: unknown
  std::optional<std::int64_t> time_ms = {};  // its latest time

  void Include(const LogExtent& other);
};

}  // namespace kelpie::report
