// The times that the files of a folder cover.
//
//   FileTimes times(options);
//   const std::vector<SpanJoint> joints = JointsOf(times.SpansOf({{"0.log"}, {"1.log"}}));
//
// A log is read only as far as it overlaps the one that begins last, so logs of concurrent nodes cost a few lines each.
// A file that cannot be read says nothing; its reader reports why. Memory: one reader.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/located_event.h"
#include "trace/file/log/time_stamp.h"

namespace kelpie::trace::file {

class IgnoredLines;

// The whole line, or empty if its fields have all of it.
[[nodiscard]] std::string_view TextOfLine(const Event& event);

// Times count from the beginning of the first log that was given.
struct TimeSpan {
  std::size_t index = 0;  // of the log
  std::int64_t begin = 0;
  std::int64_t end = 0;  // at least; exact if it is before the last beginning
};

// How a span lies to those that begin before it.
enum class SpanJoint : std::uint8_t {
  kOverlap,
  kTouch,  // they end at its beginning, or overlap by less than a hundredth
  kGap,
};

// One for each span but the first. Requires: the spans are sorted by their beginning.
[[nodiscard]] std::vector<SpanJoint> JointsOf(const std::vector<TimeSpan>& spans);

class FileTimes {
 public:
  using Parts = std::vector<std::string>;  // the paths of one log, oldest first

  // The lines in `ignored`, which may be null and outlives the object, are skipped.
  explicit FileTimes(ReaderOptions options, IgnoredLines* ignored = nullptr);

  // Nothing if the first origin_lines_max lines have no stamp with a known unit.
  [[nodiscard]] std::optional<TimeStamp> FirstOf(const Parts& parts);
  // Sorted by beginning and end. Logs that have no stamp of the first one's clock are left out.
  [[nodiscard]] std::vector<TimeSpan> SpansOf(const std::vector<Parts>& logs);
  // The time from `first` to the greatest stamp, or to one that is more than `enough` later.
  [[nodiscard]] std::int64_t DurationOf(const Parts& parts, const TimeStamp& first,
                                        std::int64_t enough = INT64_MAX) const;

 private:
  // Calls `visit` for each line, with its stamp if it has one, until it returns false.
  void Scan(const std::string& path, const std::function<bool(const std::optional<TimeStamp>&)>& visit) const;

  ReaderOptions options_;
  IgnoredLines* ignored_;
  std::uint64_t lines_max_;  // lowered once a file has had no stamp in so many lines
  std::map<std::string, std::optional<TimeStamp>> firsts_;
};

}  // namespace kelpie::trace::file
