// Sorts the lines of several logs by their times in one reading, as far as they are only a little late.
//
//   TimeWindow window(log_count, options, clock_error_ns, late_lines, read, await);
//   window.Admit(log, std::move(line));                  // those that were read already
//   Result<TimeWindow::Line> line = window.Next();       // null at the end
//
// It holds a line until each log has passed its time by 5 s or by the clock error, whichever is greater, and holds at
// most 200,000 lines. The order is that of time_sort.h. A line that comes too late raises LateLines::reach and fails
// the reading. If the log cannot be read again, that line is taken at once, with a doubt.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "trace/file/log/step_lines.h"
#include "trace/value/doubt.h"

namespace kelpie::trace::order {

class TimeWindow {
 public:
  using Line = std::unique_ptr<file::LocatedEvent>;
  // The next line of a log, or null at its end.
  using Read = std::function<Result<Line>(std::size_t log)>;
  // As TraceReader::AwaitLine.
  using Await = std::function<bool(std::size_t log)>;

  // `options` outlives the object. `late`: null if the logs cannot be read again.
  TimeWindow(std::size_t log_count, const file::ReaderOptions& options, std::int64_t clock_error_ns,
             file::LateLines* late, Read read, Await await);

  [[nodiscard]] Status Admit(std::size_t log, Line line);
  // The error of a log comes after the lines that were read before it.
  [[nodiscard]] Result<Line> Next();
  // About the first line that was taken too late.
  [[nodiscard]] const std::optional<Doubt>& doubt() const { return doubt_; }

 private:
  struct Log {
    std::int64_t latest_ns = INT64_MIN;
    std::int64_t floor_ns = INT64_MIN;    // it holds back no earlier line
    std::uint64_t advanced_at = 0;        // the `pause_count_` when `latest_ns` last grew
    std::int64_t ignored_ns = INT64_MIN;  // of its last ignored line, if it is followed
    bool has_late_line = false;
  };
  struct Held {
    std::tuple<std::int64_t, std::size_t, std::uint64_t> key;  // time, log, number
    Line line;
    bool operator>(const Held& other) const { return key > other.key; }
  };

  [[nodiscard]] std::int64_t WidthAt(std::int64_t time_ns) const;
  void RaiseFloor(std::size_t log, std::int64_t floor_ns);
  [[nodiscard]] Status ReadLine(std::size_t log);
  [[nodiscard]] Line Release(std::int64_t floor_ns);

  const file::ReaderOptions& options_;
  std::int64_t clock_error_ns_;
  file::LateLines* late_;
  bool is_empty_;  // it has no width, because no stamp is expected to decrease
  Read read_;
  Await await_;
  std::vector<Log> logs_;
  std::set<std::pair<std::int64_t, std::size_t>> unread_;  // the logs that have not ended, by their floors
  std::vector<Held> held_;                                 // a heap
  std::uint64_t count_ = 0;
  std::uint64_t pause_count_ = 0;
  std::int64_t released_ns_ = INT64_MIN;
  std::int64_t cut_ns_ = INT64_MAX;  // after a signal: the earliest time that a further line might have had
  std::optional<Error> error_;
  std::optional<Doubt> doubt_;
};

}  // namespace kelpie::trace::order
