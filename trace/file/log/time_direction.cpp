#include "trace/file/log/time_direction.h"

#include <filesystem>

#include "trace/file/log/step_lines.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::trace::file {

namespace {

std::string LatenessText(std::int64_t ns) {
  constexpr std::int64_t kMsPerSecond = 1'000;
  const std::int64_t ms = ns / kNsPerMs;
  if (ms == 0) return "";
  return ms < kMsPerSecond ? std::to_string(ms) + " ms " : std::to_string(ms / kMsPerSecond) + " s ";
}

}  // namespace

TimeDirection::TimeDirection(const ReaderOptions& options)
    : options_(options),
      is_file_order_(options.envelope ? !options.envelope->is_causal : options.is_file_order || options.is_verbatim) {}

void TimeDirection::Note(const LocatedEvent& line, const std::string& file, const Record& record) {
  // Clocks, counters and times that sort the lines make their order in the file irrelevant.
  if (line.is_sorted_by_time || (!is_file_order_ && (line.has_plain_clock || line.counter))) return;
  const bool has_clock_error = line.time && options_.envelope && options_.envelope->time_decrease_max;
  // The records of a batch were merged by their own times, not by those in their text.
  const std::string_view text = record.source.resource == 0 ? record.text : std::string_view();
  const TimeStamp* const stated = options_.envelope && !has_clock_error ? options_.envelope->last_stamp : nullptr;
  std::optional<TimeStamp> stamp = stated != nullptr ? std::optional(*stated)
                                   : line.time       ? std::nullopt
                                                     : stamps_.FindIn(file, line.event, text);
  if (!stamp && line.time) stamp = {TimeStamp::Clock::kStated, *line.time};
  if (!stamp || (line.event.log && !line.event.log->lack.empty())) return;
  Series& series = SeriesOf(line.event.id.node, *stamp, file);
  const std::int64_t step = series.count == 0 ? 0 : TimeBetween(series.last_stamp, *stamp);
  // An ignored line neither is late nor ends a row of late lines.
  if ((step < 0 || series.last < series.greatest) && IsIgnored(line, file)) [[unlikely]]
    return;
  if (series.count++ == 0) series.first_part = file;
  const bool is_reset = step < 0 && MayEndSummerTime(series.last_stamp, *stamp);
  series.last_stamp = stamp->value;
  if (is_reset) {
    series.last = series.greatest;
  } else if (__builtin_add_overflow(series.last, step, &series.last)) {
    series.last = series.greatest = 0;
  }
  series.rise_count += step > 0 ? 1 : 0;
  constexpr std::uint64_t kFirstLinesMax = 16;
  if (step < 0 && series.first_lines.size() + 1 == series.count) {
    RecountFirstRises(series);
  } else if (line.line <= kFirstLinesMax && series.fall_count == 0 && options_.is_step) {
    series.first_lines.emplace_back(line, series.last).first.file = file;
  }
  if (series.last < series.greatest) [[unlikely]] {
    // A counter that increases confirms the order of its node.
    if (!line.counter || line.event.id.node != series.greatest_node) {
      const Place place{.file = file, .line = line.line, .offset = line.offset};
      if (step < 0 && series.fall_count++ == 0) series.first_fall = place;
      if (series.late_count == 0) series.late_begin = place;
      return NoteLate(series, *stamp, line, record.source);
    }
  }
  series.greatest = series.last;
  series.greatest_line = line.line;
  series.greatest_source = record.source;
  if (line.counter) series.greatest_node = line.event.id.node;
  series.late_count = series.far_count = 0;
}

void TimeDirection::RecountFirstRises(Series& series) const {
  series.rise_count = 0;
  std::optional<std::int64_t> last;
  for (const auto& [line, time] : std::exchange(series.first_lines, {})) {
    if (IsIgnored(line, line.file)) continue;
    if (!last) series.first = time;
    series.rise_count += last && time > *last ? 1 : 0;
    last = time;
  }
}

bool TimeDirection::IsIgnored(LocatedEvent line, const std::string& file) const {
  line.file = file;
  return options_.is_step && IsIgnoredLine(line, options_.is_step);
}

TimeDirection::Series& TimeDirection::SeriesOf(const std::string& node, const TimeStamp& stamp,
                                               const std::string& file) {
  if (stamp.clock == TimeStamp::Clock::kTimeOfDay && options_.log.has_dated_parts && file != file_) {
    file_ = file;
    End();
    std::erase_if(series_, [](const auto& one) { return one.first.second == TimeStamp::Clock::kTimeOfDay; });
    current_ = nullptr;
  }
  if (current_ == nullptr || current_->first.second != stamp.clock ||
      (!is_file_order_ && current_->first.first != node))
    current_ = &*series_.try_emplace({is_file_order_ ? "" : node, stamp.clock}).first;
  return current_->second;
}

void TimeDirection::NoteLate(Series& series, const TimeStamp& stamp, const LocatedEvent& line,
                             const RecordSource& source) {
  const std::int64_t lateness = TimeBetween(series.last, {TimeStamp::Clock::kNumber, series.greatest});
  const std::optional<std::int64_t> clock_error =
      line.time && options_.envelope ? options_.envelope->time_decrease_max : std::nullopt;
  if (clock_error && lateness <= *clock_error) {
    series.late_count = 0;
    return;
  }
  if (series.late_count++ == 0) {
    series.lateness_ns = stamp.has_unit() ? lateness : 0;
    series.is_before_first = true;
  }
  series.is_before_first = series.is_before_first && series.last < series.first;
  const bool is_far = stamp.has_unit() && lateness / kNsPerMs > options_.log_limits.late_run_ms_max;
  series.far_count = is_far ? series.far_count + 1 : 0;
  if (clock_error || options_.reports_each_late_line || IsTooLate(series, stamp, source)) Report(series);
}

bool TimeDirection::IsTooLate(const Series& series, const TimeStamp& stamp, const RecordSource& source) const {
  constexpr std::uint64_t kBlockLinesMin = 4;
  constexpr std::int64_t kThreadMsMax = 50;
  const LogLimits& limits = options_.log_limits;
  const std::int64_t lateness_ms = stamp.has_unit() ? (series.greatest - series.last) / kNsPerMs : 0;
  // A collector sends the records of each process apart, and may do so for each logger.
  if (source.resource != series.greatest_source.resource) return true;
  if (source.scope != series.greatest_source.scope && lateness_ms > kThreadMsMax) return true;
  const bool is_earlier_block = series.is_before_first && series.late_count >= kBlockLinesMin &&
                                series.count - series.late_count >= kBlockLinesMin;
  return lateness_ms > limits.late_ms_max || series.far_count > 1 || series.late_count > limits.late_lines_max ||
         is_earlier_block;
}

// After late lines of threads the time goes on. After an older part at the end it does not.
void TimeDirection::End() {
  for (const auto& [key, series] : series_) {
    const bool is_older_part = series.is_before_first && (series.late_count > 1 || series.far_count > 0);
    if (series.late_count > 0 && (is_older_part || 4 * series.late_count > options_.log_limits.late_lines_max))
      Report(series);
  }
}

void TimeDirection::Report(const Series& series) {
  // Ignored lines can hide this from the listing of the parts. A doubt without a line is about the order of parts.
  const bool is_older_part = series.is_before_first && series.late_begin.file != series.first_part;
  if (goes_back_ && (!is_older_part || goes_back_->place.line == 0)) return;
  if (is_older_part) {
    const std::string first = std::filesystem::path(series.first_part).filename().string();
    goes_back_ = {DoubtKind::kTimeGoesBack,
                  {.file = series.late_begin.file},
                  "this part was read after " + first + ", but it has earlier time stamps"};
    return;
  }
  const std::string before = series.late_begin.line > series.greatest_line
                                 ? "line " + std::to_string(series.greatest_line)
                                 : "a line that was read earlier";
  goes_back_ = {DoubtKind::kTimeGoesBack, series.late_begin,
                "the time stamp of this line is " + LatenessText(series.lateness_ns) + "before that of " + before +
                    (options_.reports_each_late_line ? "" : ", so the lines may have been checked in the wrong order")};
}

std::optional<ReadWarning> TimeDirection::warning() const {
  for (const auto& [key, series] : series_) {
    if (series.fall_count < 2 || series.rise_count > series.fall_count / 8) continue;
    return ReadWarning{DoubtKind::kRunsBackwards, series.first_fall,
                       "the log runs backwards: from this line on its time stamps decrease; put the oldest line "
                       "first, for example with `tac`"};
  }
  return goes_back_;
}

}  // namespace kelpie::trace::file
