// Chooses among the meanings of stamps such as 03/04/2026, 10:00:00 CST and Mar 1, by all stamps of their log.
//
//   options.stamp_meanings = std::make_shared<StampMeanings>("logs", options);
//   StampFinder(options).FindIn(file, event, text);   // TimeStamp::guess says whether another meaning is left
//
// One stamp such as 03/16/2026 settles a log with its rotated parts. The first stamp with several meanings therefore
// starts a scan of each log, which ends once that log is settled. A pipe is settled only by the lines that it has
// given so far. Threads: any.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "trace/file/log/log_folder.h"
#include "trace/file/log/time_stamp.h"

namespace kelpie::trace::file {

class StampMeanings {
 public:
  // `choice` is 0 for the most plausible meaning, 1 for the next, and so on; a log that has fewer takes its last.
  // With an empty path, nothing is scanned.
  StampMeanings(std::string path, ReaderOptions options, std::size_t choice = 0);

  // `stamp` is a stamp of `file` as `meaning` reads it. If the log has another meaning, this changes `meaning` and
  // calls `read_again`. Returns the stamp with its `guess`.
  [[nodiscard]] std::optional<TimeStamp> Choose(const std::string& file, const TimeStamp& stamp, StampMeaning& meaning,
                                                const std::function<std::optional<TimeStamp>()>& read_again);
  // What a date with slashes or the zone adds to the first stamp that Choose has got. The times in the checkpoints and
  // witnesses of earlier releases lack it.
  [[nodiscard]] std::int64_t added_ns() const { return added_ns_ == kNoStamp ? 0 : added_ns_.load(); }

 private:
  // The meanings that all stamps so far allow, as in TimeStamp.
  struct Allowed {
    std::uint8_t date_orders = 0b111;
    std::uint8_t zones = 0b111;

    void Narrow(const TimeStamp& stamp);
  };
  static constexpr std::int64_t kNoStamp = INT64_MIN;
  using Ranking = std::array<std::uint8_t, StampMeaning::kChoiceCount>;

  void Scan(const std::string& path);
  [[nodiscard]] Allowed ScanLog(const Log& log);

  std::string path_;
  ReaderOptions options_;
  std::size_t choice_;
  std::atomic<std::int64_t> added_ns_ = kNoStamp;
  std::mutex mutex_;
  std::map<std::string, Allowed> allowed_;  // by file
  // By date order: the logs that rule it out, and the seconds by which their stamps move. Less is more plausible.
  std::array<std::pair<std::size_t, double>, StampMeaning::kChoiceCount> costs_ = {};
  Ranking date_orders_ = {0, 1, 2};
};

}  // namespace kelpie::trace::file
