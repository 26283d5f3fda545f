#include "checker/report/html/html_entities_chart.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include "checker/report/html/html_page.h"
#include "checker/report/phrases.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

constexpr std::size_t kChartedCausesMax = 10;

// The horizontal axis, which all rows share.
class FailureAxis {
 public:
  // Requires: `all` has a bin, and is wide enough for `first` and `last`.
  FailureAxis(const Histogram& all, std::int64_t first, std::int64_t last)
      : is_time_(all.unit() == Histogram::Unit::kMilliseconds),
        width_(all.width()),
        begin_(BeginOfBin(first, width_)),
        end_(BeginOfBin(last, width_) + width_),
        tick_(width_) {
    constexpr std::int64_t kTicksMax = 5;
    while ((end_ - begin_) / tick_ > kTicksMax) {
      const std::int64_t next = all.WidthAfter(tick_);
      const bool may_double = next == 5 * tick_ && (end_ - begin_) / (2 * tick_) <= kTicksMax;
      tick_ = may_double ? 2 * tick_ : next;
    }
  }

  [[nodiscard]] std::vector<std::int64_t> Ticks() const {
    std::vector<std::int64_t> ticks;
    for (std::int64_t at = BeginOfBin(begin_ + tick_ - 1, tick_); at < end_; at += tick_) ticks.push_back(at);
    return ticks;
  }

  [[nodiscard]] double Share(std::int64_t position) const {
    return static_cast<double>(position - begin_) / static_cast<double>(end_ - begin_);
  }

  [[nodiscard]] std::string TickText(std::int64_t position) const {
    if (!is_time_) return std::to_string(position);
    if (!is_dated() || end_ - begin_ <= kDayMs) return ClockText(position, tick_);
    const std::string date = DateText(position);
    return tick_ >= kDayMs ? date : date.substr(date.find('-') + 1) + " " + ClockText(position, tick_);
  }

  // "2026-03-01 10:05" or "event 500"
  [[nodiscard]] std::string PositionText(std::int64_t position) const {
    if (!is_time_) return "event " + std::to_string(std::max<std::int64_t>(position, 1));
    if (is_dated()) return DateText(position) + " " + ClockText(position, width_);
    const std::int64_t day = (position - BeginOfBin(begin_, kDayMs)) / kDayMs;
    return ClockText(position, width_) + (day == 0 ? "" : " on day " + std::to_string(day + 1));
  }

  // "5 minutes" or "100 events"
  [[nodiscard]] std::string WidthText() const {
    using Unit = std::pair<std::int64_t, const char*>;
    constexpr std::array<Unit, 5> kUnits = {
        {{kDayMs, "day"}, {3'600'000, "hour"}, {60'000, "minute"}, {1'000, "second"}, {1, "millisecond"}}};
    const auto [size, name] = is_time_
                                  ? *std::ranges::find_if(kUnits, [&](const Unit& one) { return one.first <= width_; })
                                  : Unit(1, "event");
    return Counted(static_cast<std::uint64_t>(width_ / size), name);
  }

  // Stamps without a year count from 1970.
  [[nodiscard]] bool is_dated() const { return is_time_ && begin_ >= 1'100 * kDayMs; }
  [[nodiscard]] std::int64_t width() const { return width_; }

 private:
  static constexpr std::int64_t kDayMs = 86'400'000;

  // "2026-03-01"
  static std::string DateText(std::int64_t time_ms) {
    constexpr std::int64_t kCycleDays = 146'097;  // of 400 years, after which the calendar repeats
    std::int64_t day = BeginOfBin(time_ms, kDayMs) / kDayMs;
    std::int64_t year = 1970 + BeginOfBin(day, kCycleDays) / kCycleDays * 400;
    day -= BeginOfBin(day, kCycleDays);
    for (;; ++year) {
      const bool is_leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
      std::int64_t month = 0;
      for (const int length : {31, is_leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31}) {
        ++month;
        if (day < length) return fmt::format("{}-{:02}-{:02}", year, month, day + 1);
        day -= length;
      }
    }
  }

  static std::string ClockText(std::int64_t time_ms, std::int64_t precision_ms) {
    const std::int64_t ms = time_ms - BeginOfBin(time_ms, kDayMs);
    std::string text = fmt::format("{:02}:{:02}", ms / 3'600'000, ms / 60'000 % 60);
    if (precision_ms < 60'000) text += fmt::format(":{:02}", ms / 1'000 % 60);
    if (precision_ms < 1'000) text += fmt::format(".{:03}", ms % 1'000);
    return text;
  }

  bool is_time_;
  std::int64_t width_;
  std::int64_t begin_;
  std::int64_t end_;
  std::int64_t tick_;
};

std::string ChartPercent(double share) { return FixedText(100 * share, 2) + "%"; }

// It ends the label of the row, which the caller has opened.
void WriteFailureBars(Histogram failures, const FailureAxis& axis, const std::string& classes, HtmlWriter& html) {
  constexpr double kHeightMin = 0.06;  // so that one failure shows beside thousands
  failures.Widen(axis.width(), 0, 0);
  std::uint64_t peak = 0;
  for (const auto& [begin, count] : failures.bins()) peak = std::max(peak, count);
  html.Put("span", "soft", std::to_string(failures.Total()) + " in all, highest bar " + std::to_string(peak)).Close();
  html.Open("svg", classes, {{"role", "img"}, {"aria-label", Counted(failures.Total(), "failure")}});
  for (const std::int64_t tick : axis.Ticks()) {
    const std::string x = ChartPercent(axis.Share(tick));
    html.Put("line", "", "", {{"x1", x}, {"x2", x}, {"y2", "100%"}});
  }
  for (const auto& [begin, count] : failures.bins()) {
    const double height = std::max(static_cast<double>(count) / static_cast<double>(peak), kHeightMin);
    html.Open("rect", "",
              {{"x", ChartPercent(axis.Share(begin))},
               {"y", ChartPercent(1 - height)},
               {"width", ChartPercent(0.9 * (axis.Share(begin + axis.width()) - axis.Share(begin)))},
               {"height", ChartPercent(height)}});
    html.Put("title", "", Counted(count, "failure") + " from " + axis.PositionText(begin)).Close();
  }
  html.Close();
}

void WriteFailureTicks(const FailureAxis& axis, HtmlWriter& html) {
  html.Open("svg", "ticks");
  for (const std::int64_t tick : axis.Ticks()) {
    const double share = axis.Share(tick);
    const char* const anchor = share < 0.1 ? "start" : share > 0.9 ? "end" : "middle";
    html.Put("text", "", axis.TickText(tick), {{"x", ChartPercent(share)}, {"y", "14"}, {"text-anchor", anchor}});
  }
  html.Close();
}

void WriteFailureRows(const EntityReport& report, const Histogram& all, const FailureAxis& axis, HtmlWriter& html) {
  std::vector<const EntityCause*> causes;
  for (const EntityCause& cause : report.causes) {
    if (!cause.timeline.by_index.bins().empty()) causes.push_back(&cause);
  }
  std::ranges::stable_sort(causes, {}, [](const EntityCause* one) { return std::pair(one->is_accepted, ~one->count); });
  const bool has_sum = causes.size() > 1;
  html.Open("div", "failure-chart");
  if (has_sum) {
    WriteFailureBars(all, axis, "bars tall sum", html.Open("p").Put("b", "", "All causes"));
    WriteFailureTicks(axis, html);
  }
  for (std::size_t i = 0; i < std::min(causes.size(), kChartedCausesMax); ++i) {
    const EntityCause& cause = *causes[i];
    html.Open("p").Put("code", "", trace::PrintableLine(cause.title) + (cause.is_accepted ? " (accepted)" : ""));
    const std::string color = cause.is_accepted ? "soft" : ColorOf(cause.verdict);
    WriteFailureBars(all.unit() == Histogram::Unit::kEvents ? cause.timeline.by_index : cause.timeline.by_time, axis,
                     (has_sum ? "bars " : "bars tall ") + color, html);
  }
  WriteFailureTicks(axis, html);
  html.Close();
  if (causes.size() <= kChartedCausesMax) return;
  html.Put(
      "p", "soft",
      "Only the first row counts the failures of " + Counted(causes.size() - kChartedCausesMax, "further cause") + ".");
}

}  // namespace

void WriteFailureChart(const EntityReport& report, HtmlWriter& html) {
  FailureTimeline sum;
  std::uint64_t count = 0;
  for (const EntityCause& cause : report.causes) {
    sum += cause.timeline;
    count += cause.count;
  }
  const std::uint64_t charted_count = sum.by_index.Total();
  if (charted_count == 0) return;
  const bool is_time = sum.by_time.Total() == charted_count;
  Histogram& all = is_time ? sum.by_time : sum.by_index;
  const std::int64_t first = is_time ? all.bins().begin()->first : 1;
  const std::int64_t end =
      is_time ? report.extent.time_ms.value_or(first) : static_cast<std::int64_t>(report.extent.index);
  const std::int64_t last = std::max(end, all.bins().rbegin()->first);
  all.Widen(1, first, last);
  const FailureAxis axis(all, first, last);

  std::string caption = "Each bar stands for " + axis.WidthText() + ". The axis ";
  caption += is_time ? "runs from the first bar, at " + axis.PositionText(BeginOfBin(first, all.width())) + ", to "
                     : "counts the events of all files, up to ";
  caption += report.extent.index == 0 ? "the last failure." : "the last line read, at " + axis.PositionText(last) + ".";
  if (axis.is_dated()) caption += " Stamps with a time zone are shown in UTC.";
  if (!is_time && !sum.by_time.bins().empty())
    caption += " The time of " + Counted(charted_count - sum.by_time.Total(), "failure") + " is not known.";
  html.Put("h3", "", is_time ? "Failures over time" : "Failures along the log").Put("p", "soft", caption);
  if (charted_count < count) {
    html.Put("p", "open",
             "The chart lacks " + std::to_string(count - charted_count) + " of the " + std::to_string(count) +
                 " failures, because an earlier release has written the result or the checkpoint. Check the log "
                 "again to see them all.");
  }
  WriteFailureRows(report, all, axis, html);
}

}  // namespace kelpie::report
