#include "trace/order/time_window.h"

#include <algorithm>
#include <string>

#include "trace/file/follower.h"
#include "trace/order/lanes.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::trace::order {

namespace {

constexpr std::int64_t kWindowSeconds = 5;
constexpr std::uint64_t kIdlePauses = 250;  // a follower pauses for 20 ms
constexpr std::size_t kWindowLinesMax = 200'000;

std::int64_t EarlierBy(std::int64_t time_ns, std::int64_t duration_ns) {
  return __builtin_sub_overflow(time_ns, duration_ns, &time_ns) ? INT64_MIN : time_ns;
}

}  // namespace

TimeWindow::TimeWindow(std::size_t log_count, const file::ReaderOptions& options, std::int64_t clock_error_ns,
                       file::LateLines* late, Read read, Await await)
    : options_(options),
      clock_error_ns_(clock_error_ns),
      late_(late),
      is_empty_(late != nullptr && late->reach == file::LateLines::Reach::kNone),
      read_(std::move(read)),
      await_(std::move(await)),
      logs_(log_count) {
  for (std::size_t log = 0; log < log_count; ++log) unread_.emplace(INT64_MIN, log);
}

// A `time` that is a number is taken for seconds, unless it counts milliseconds or less since 1970.
std::int64_t TimeWindow::WidthAt(std::int64_t time_ns) const {
  constexpr std::int64_t kSecondNs = 1'000'000'000;
  const bool may_be_number = options_.envelope && time_ns < kSecondNs * kSecondNs;
  return std::max(clock_error_ns_, kWindowSeconds * (may_be_number ? options_.envelope->time_scale : kSecondNs));
}

void TimeWindow::RaiseFloor(std::size_t log, std::int64_t floor_ns) {
  if (floor_ns <= logs_[log].floor_ns) return;
  auto entry = unread_.extract({std::exchange(logs_[log].floor_ns, floor_ns), log});
  entry.value().first = floor_ns;
  unread_.insert(std::move(entry));
}

Status TimeWindow::Admit(std::size_t log, Line line) {
  using Reach = file::LateLines::Reach;
  std::optional<std::int64_t>& time_ns = line->event.hybrid_ns;
  Log& own = logs_[log];
  if (line->is_ignored && options_.wait) {
    own.ignored_ns = line->settled_ns.value_or(INT64_MIN);
    if (time_ns) time_ns = std::max(*time_ns, released_ns_);
  }
  if (time_ns && *time_ns < (is_empty_ ? own.latest_ns : released_ns_)) [[unlikely]] {
    const std::string message = "the time stamp of this line is before that of a line which was checked already";
    if (late_ != nullptr) {
      const bool is_near = is_empty_ && *time_ns >= EarlierBy(own.latest_ns, WidthAt(*time_ns));
      late_->reach = std::max(late_->reach, is_near ? Reach::kWindow : Reach::kAny);
      return Error{.kind = ErrorKind::kTimeOrder, .place = PlaceOf(*line), .message = message};
    }
    if (!doubt_) doubt_.emplace(DoubtKind::kTimeGoesBack, PlaceOf(*line), message + ", so it was checked too late");
    doubt_->cure = "check the finished log as a file, or raise `clock_error` to the greatest delay of a line";
    time_ns = released_ns_;
  }
  own.has_late_line = own.has_late_line || (time_ns && *time_ns < own.latest_ns);
  if (time_ns > own.latest_ns && !(line->is_ignored && options_.wait)) {
    own.latest_ns = *time_ns;
    own.advanced_at = pause_count_;
    RaiseFloor(log, is_empty_ ? *time_ns : EarlierBy(*time_ns, WidthAt(*time_ns)));
  }
  held_.push_back({{time_ns.value_or(INT64_MIN), log, count_++}, std::move(line)});
  std::ranges::push_heap(held_, std::greater<>());
  return {};
}

Status TimeWindow::ReadLine(std::size_t log) {
  Log& own = logs_[log];
  if (options_.wait && !held_.empty()) {
    // The heartbeats of a log without further steps let the other logs go on.
    const std::int64_t heartbeat_ns = logs_.size() > 1 ? EarlierBy(own.ignored_ns, WidthAt(own.ignored_ns)) : INT64_MIN;
    const std::int64_t idle_floor_ns = std::max(std::min(own.latest_ns, INT64_MAX - 1) + 1, heartbeat_ns);
    if (own.floor_ns < idle_floor_ns && !await_(log)) {
      if (++pause_count_ - own.advanced_at >= kIdlePauses) RaiseFloor(log, idle_floor_ns);
      return {};
    }
  }
  Result<Line> line = read_(log);
  if (!line.ok()) {
    error_ = line.TakeError();
    unread_.clear();
    return {};
  }
  if (*line) return Admit(log, std::move(*line));
  unread_.erase({own.floor_ns, log});
  const file::Follower* const follower = file::Follower::Of(options_.wait);
  if (follower == nullptr || !follower->is_stopped()) return {};
  // A writer of a log with late lines may still have some in its buffer.
  if (own.has_late_line && own.floor_ns <= own.latest_ns) cut_ns_ = std::min(cut_ns_, own.floor_ns);
  if (logs_.size() > 1) cut_ns_ = std::min(cut_ns_, own.latest_ns);
  return {};
}

TimeWindow::Line TimeWindow::Release(std::int64_t floor_ns) {
  std::ranges::pop_heap(held_, std::greater<>());
  Line line = std::move(held_.back().line);
  held_.pop_back();
  released_ns_ = std::max(released_ns_, line->event.hybrid_ns.value_or(INT64_MIN));
  if (!options_.wait) return line;
  // A single log that is idle has no further line that belongs among these.
  const bool is_idle = logs_.size() == 1 && floor_ns > logs_[0].latest_ns;
  line->settled_ns = std::min(
      {is_idle ? INT64_MAX : floor_ns, cut_ns_, held_.empty() ? INT64_MAX : std::get<std::int64_t>(held_.front().key)});
  return line;
}

Result<TimeWindow::Line> TimeWindow::Next() {
  while (!unread_.empty()) {
    const auto [floor_ns, log] = *unread_.begin();
    const std::int64_t first_ns = held_.empty() ? INT64_MAX : std::get<std::int64_t>(held_.front().key);
    if (first_ns < floor_ns || first_ns == INT64_MIN || held_.size() > kWindowLinesMax) return Release(floor_ns);
    if (Status read = ReadLine(log); !read.ok()) return read.TakeError();
  }
  if (!held_.empty()) return Release(INT64_MAX);
  return error_ ? Result<Line>(*error_) : Line();
}

}  // namespace kelpie::trace::order
