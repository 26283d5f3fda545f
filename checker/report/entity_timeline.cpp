#include "checker/report/entity_timeline.h"

#include <algorithm>
#include <array>
#include <utility>

namespace kelpie::report {

std::int64_t BeginOfBin(std::int64_t position, std::int64_t width) {
  return position - (position % width + width) % width;
}

std::optional<Histogram> Histogram::Restore(Unit unit, std::int64_t width, const Bins& bins) {
  Histogram restored(unit);
  while (restored.width_ < std::min(width, kPositionMax)) restored.width_ = restored.WidthAfter(restored.width_);
  const auto is_sound = [width](const auto& bin) {
    return bin.second > 0 && bin.first % width == 0 && bin.first >= -kPositionMax && bin.first <= kPositionMax;
  };
  if (restored.width_ != width || !std::ranges::all_of(bins, is_sound)) return std::nullopt;
  restored.bins_ = bins;
  restored.Fit(width);
  return restored.width_ == width ? std::optional(std::move(restored)) : std::nullopt;
}

std::int64_t Histogram::WidthAfter(std::int64_t width) const {
  constexpr std::int64_t kMinuteMs = 60'000;
  constexpr std::array<std::int64_t, 10> kClockMs = {
      kMinuteMs / 2,  kMinuteMs,       5 * kMinuteMs,   10 * kMinuteMs,  30 * kMinuteMs,
      60 * kMinuteMs, 180 * kMinuteMs, 360 * kMinuteMs, 720 * kMinuteMs, 1'440 * kMinuteMs};
  if (unit_ == Unit::kMilliseconds && width >= 10'000)
    return width < kClockMs.back() ? *std::ranges::upper_bound(kClockMs, width) : 2 * width;
  std::int64_t first_digit = width;
  while (first_digit >= 10) first_digit /= 10;
  return first_digit == 1 ? 5 * width : 2 * width;
}

void Histogram::Widen(std::int64_t width_min, std::int64_t first, std::int64_t last) {
  std::int64_t width = width_;
  while (width < width_min || (BeginOfBin(last, width) - BeginOfBin(first, width)) / width >= kBinsMax)
    width = WidthAfter(width);
  if (std::exchange(width_, width) == width) return;
  for (const auto& [begin, count] : std::exchange(bins_, {})) bins_[BeginOfBin(begin, width)] += count;
}

void Histogram::Fit(std::int64_t width_min) {
  if (!bins_.empty()) Widen(width_min, bins_.begin()->first, bins_.rbegin()->first);
}

void Histogram::Add(std::int64_t position) {
  ++bins_[BeginOfBin(position, width_)];
  Fit(width_);
}

void Histogram::operator+=(const Histogram& other) {
  for (const auto& [begin, count] : other.bins_) bins_[BeginOfBin(begin, width_)] += count;
  Fit(other.width_);
}

std::uint64_t Histogram::Total() const {
  std::uint64_t total = 0;
  for (const auto& [begin, count] : bins_) total += count;
  return total;
}

void FailureTimeline::Add(std::uint64_t index, std::optional<std::int64_t> time_ms) {
  by_index.Add(static_cast<std::int64_t>(std::min<std::uint64_t>(index, Histogram::kPositionMax)));
  if (time_ms) by_time.Add(*time_ms);
}

void FailureTimeline::operator+=(const FailureTimeline& other) {
  by_index += other.by_index;
  by_time += other.by_time;
}

void LogExtent::Include(const LogExtent& other) {
  index = std::max(index, other.index);
  time_ms = std::max(time_ms, other.time_ms);
}

}  // namespace kelpie::report
