// Orders the lines of a log, or of the logs in a folder, by the time stamps that they have anyway.
//
//   std::optional<StampOrder> order = FindStampOrder("logs", options, is_step);
//   options.stamp_order = std::make_shared<const StampOrder>(*order);   // readers now give each line a hybrid time
//
// Each log has one clock, the most frequent among its first steps. A line without a stamp has the time of the line
// before it, and so has one with a stamp of another clock, which no rule may take. Lines with equal times keep the
// order of their file, unless a stamp decreases between them.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/located_event.h"
#include "trace/file/log/time_stamp.h"
#include "trace/value/doubt.h"

namespace kelpie::trace::file {

struct StampOrder {
  struct Clock {
    TimeStamp first;
    std::int64_t first_ns = 0;  // the same on the scale that all logs share
    bool has_steps = true;      // false: the log is noise, so its clock sets neither the scale nor the tick
    bool is_used = true;        // false: nothing orders the log against the others
    bool has_stamped_steps = true;
  };

  std::map<std::string, Clock> clocks;  // by the path of a log's oldest part; a log without stamps has none
  std::size_t log_count = 0;            // that have lines
  bool orders_all_steps = true;         // each log with steps has a clock
  std::int64_t tick_ns = 1;             // of the coarsest clock; times are rounded down to it
  std::int64_t clock_error_ns = 0;
  // False: a late line stays in its place, so each order of this reading is also one of the reading without stamps.
  bool sorts_lines = true;
  bool is_declared = false;                      // by LogFields, so no rule may take a line of a log without stamps
  std::function<void(const TimeStamp&)> survey;  // if set, it gets each stamp, and the lines get no times
  std::string process_field;                     // of logs that several processes may share; empty: there is none
  bool separates_processes = false;              // each value of that field is a node
  // If set, the stamp of a line is the `time` of LogFields. A number is on a clock of this kind.
  std::optional<TimeStamp::Clock> stated_clock;
  // If not null, a reader sets it when a stamp decreases, which lets lines with equal stamps change places.
  std::shared_ptr<std::atomic<bool>> has_decrease;
};

[[nodiscard]] inline bool HasLoggedOrder(const Event& event) {
  return !event.causes.empty() || !event.vclock.empty() || !event.versions.empty();
}

// Reads each log up to its 64th step with a stamp, or its 1,024th step if one of those has a stamp. Nothing if no log
// has stamps, if one can be read only once, or if the lines state an order of their own. It keeps
// the `stated_clock` of `options.stamp_order`.
[[nodiscard]] std::optional<StampOrder> FindStampOrder(const std::string& path, const ReaderOptions& options,
                                                       const IsStep& is_step);

// Whether the first steps of the logs have a field by which StampOrder::separates_processes could tell them apart.
[[nodiscard]] bool HasProcessField(const std::string& path, const ReaderOptions& options, const IsStep& is_step);

// The times of the lines of several logs, given their stamps, on the scale that an order by these stamps would have. A
// line without a stamp of its log's clock has the time of the line before it. Empty unless each log has a clock.
[[nodiscard]] std::vector<std::vector<std::int64_t>> TimesOnOneScale(
    const std::vector<std::vector<std::optional<TimeStamp>>>& logs);

// Applies ReaderOptions::stamp_order to the lines of one log.
class LineStamps {
 public:
  // `options` must outlive this. Requires: `options.stamp_order`.
  LineStamps(const ReaderOptions& options, const std::string& path);

  // `is_numbered`: the line's seq confirms its place on its node. `is_ignored`: it stays with the line before it.
  void Apply(LocatedEvent& line, std::string_view text, bool is_numbered, bool is_ignored);
  // The last stamp that has ordered a line.
  [[nodiscard]] const std::optional<TimeStamp>& last() const { return used_; }
  // Notes about the caps that have ordered lines which might be concurrent. They can only cause a violation.
  [[nodiscard]] Doubts ReachedCaps() const;

 private:
  // The lines of one process. Within a lane, time does not decrease.
  struct Lanes {
    std::string suffix;  // of the node
    std::vector<std::int64_t> ends_ns;
    std::size_t current = 0;
    std::int64_t last_ns = INT64_MIN;  // of the last step, before it was rounded
  };

  void Advance(const TimeStamp& stamp);
  [[nodiscard]] Lanes& LanesOf(const Event& event);
  // Chooses the lane for the present line. `is_late`: its stamp decreases, although rounding may hide that.
  void TakeLane(Lanes& lanes, std::int64_t time_ns, bool is_late) const;

  const ReaderOptions& options_;
  const StampOrder& order_;
  std::string path_;
  StampFinder finder_{options_};
  std::optional<TimeStamp> used_;
  bool is_file_order_;
  bool may_rename_;
  bool is_clock_used_ = true;
  std::optional<TimeStamp> last_;  // absent: the log has no clock
  std::int64_t first_ns_ = 0;
  std::int64_t last_ns_ = 0;
  std::map<std::string, std::int64_t> greatest_ns_;  // by node, where lines stay in their places
  Lanes lanes_;
  std::map<std::string, Lanes> process_lanes_;  // by the value of the process field
};

}  // namespace kelpie::trace::file
