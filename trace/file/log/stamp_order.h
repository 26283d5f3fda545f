// Orders the lines of a log, or of the logs in a folder, by the time stamps that they have anyway.
//
//   std::optional<StampOrder> order = FindStampOrder("logs", options, is_step);
//   options.stamp_order = std::make_shared<const StampOrder>(*order);   // readers now give each line a hybrid time
//
// Each log has one clock, the most frequent among its first steps. A line without a stamp has the time of the line
// before it, and so has one with a stamp of another clock, which no rule may take. Lines with equal times keep the
// order of their file, unless a stamp decreases between them: a late step continues in another lane.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/located_event.h"
#include "trace/file/log/time_stamp.h"
#include "trace/value/doubt.h"

namespace kelpie::trace::file {

struct Log;  // log_folder.h

struct StampOrder {
  struct Clock {
    TimeStamp first;
    std::int64_t first_ns = 0;  // the same on the scale that all logs share
    bool has_steps = true;      // false: the log is noise, so its clock sets neither the scale nor the tick
    bool has_stamped_steps = true;
    // A reader goes from `first` to the first line, and then forward. Without dates, it may so gain a day or a year.
    std::int64_t lap_ns = 0;
  };

  std::map<std::string, Clock> clocks;  // by the path of a log's oldest part; a log without stamps has none
  std::size_t log_count = 0;            // that have lines
  bool orders_all_steps = true;         // each log with steps has a clock
  std::int64_t tick_ns = 1;             // of the coarsest clock, if there are several logs
  std::int64_t clock_error_ns = 0;      // INT64_MAX: that of the envelope, once a time has shown its unit
  // False: a late line stays in its place, so each order of this reading is also one of the reading without stamps.
  bool sorts_lines = true;
  bool is_declared = false;                      // by LogFields, so no rule may take a line of a log without stamps
  std::function<void(const TimeStamp&)> survey;  // if set, it gets each stamp, and the lines get no times
  std::string process_field;                     // of logs that several processes may share; empty: there is none
  bool separates_processes = false;              // each value of that field is a node
  // If set, the stamp of a line is the `time` of LogFields. A number is on a clock of this kind.
  std::optional<TimeStamp::Clock> stated_clock;
  std::int64_t finest_tick_ns = 1;            // of the logs with steps
  bool learns_clocks = false;                 // a log without a clock gets that of its first steps
  std::set<std::string> unordered_ties = {};  // logs whose steps with equal stamps may have any order
  bool blurs_repeated_hours = false;  // the stamps of an hour that the end of summer time may repeat count as equal
};

// The time that some logs cover, on the scale that all logs share.
struct StampSpan {
  std::int64_t begin_ns = INT64_MAX;
  std::int64_t end_ns = INT64_MIN;

  void Add(const StampSpan& other) { *this = {std::min(begin_ns, other.begin_ns), std::max(end_ns, other.end_ns)}; }

  // If this span is moved by `later_ns`. Negative for a gap. Requires: neither span is empty.
  [[nodiscard]] std::int64_t OverlapWith(const StampSpan& other, std::int64_t later_ns = 0) const {
    return std::min(end_ns + later_ns, other.end_ns) - std::max(begin_ns + later_ns, other.begin_ns);
  }
};

[[nodiscard]] inline bool HasLoggedOrder(const LocatedEvent& line) {
  // The merge empties a clock of plain counters that names no line of another node.
  const Event& event = line.event;
  return line.has_plain_clock || !event.causes.empty() || !event.vclock.empty() || !event.versions.empty();
}

// A clock error, rounded up. No two stamps differ by less than the finest tick, so each line gets the whole of it.
[[nodiscard]] inline std::int64_t InWholeTicks(std::int64_t error_ns, std::int64_t tick_ns) {
  return error_ns > INT64_MAX - tick_ns ? error_ns : (error_ns + tick_ns - 1) / tick_ns * tick_ns;
}

// For a reader that only looks at the lines: it orders none, and gives each stamp to `survey`.
[[nodiscard]] ReaderOptions SurveyOptions(ReaderOptions options, std::function<void(const TimeStamp&)> survey);

// Sets `first_ns` of each clock, and returns the most complete clock of the logs with steps. A stamp without a zone has
// the zone that another log names, or else UTC. A log without dates is taken to begin within 12 hours of the others.
std::optional<TimeStamp::Clock> ShareScale(StampOrder& order);

// Reads the whole log, whose clock that is.
[[nodiscard]] StampSpan FindSpan(const Log& log, const StampOrder::Clock& clock);

// Reads each log up to its 64th step with a stamp, or its 1,024th step if one of those has a stamp. Nothing if no log
// has stamps, if one can be read only once, or if the lines state an order of their own. It keeps
// the `stated_clock` of `options.stamp_order`.
[[nodiscard]] std::optional<StampOrder> FindStampOrder(const std::string& path, const ReaderOptions& options,
                                                       const IsStep& is_step);

// The times of the lines of several logs, given their stamps, on the scale that an order by these stamps would have. A
// line without a stamp of its log's clock has the time of the line before it. Empty unless each log has a clock.
[[nodiscard]] std::vector<std::vector<std::int64_t>> TimesOnOneScale(
    const std::vector<std::vector<std::optional<TimeStamp>>>& logs);

// Applies ReaderOptions::stamp_order to the lines of one log.
class LineStamps {
 public:
  // `options` must outlive this. Requires: `options.stamp_order`.
  LineStamps(const ReaderOptions& options, const std::string& path);

  // `is_numbered`: the line's seq confirms its place on its node. `is_ignored`: it is never late, and makes no line so.
  void Apply(LocatedEvent& line, std::string_view text, bool is_numbered, bool is_ignored);
  // The log has no clock yet, or its next stamps may still show a finer tick.
  [[nodiscard]] bool is_learning() const { return learned_count_max_ > 0; }
  [[nodiscard]] std::int64_t clock_error_ns() const;
  // The last stamp that has ordered a line.
  [[nodiscard]] const std::optional<TimeStamp>& last() const { return used_; }
  // About a step that contradicts the declared order, and about the caps that have ordered concurrent lines.
  [[nodiscard]] Doubts Warnings() const;
  // After the last line.
  void End() const;

 private:
  // The lines of one process. Within a lane, time does not decrease.
  struct Lanes {
    std::string suffix;  // of the node
    std::vector<std::int64_t> ends_ns;
    std::size_t current = 0;
    std::int64_t last_ns = INT64_MIN;  // of the last step, before it was rounded
    bool has_operations = false;       // of a named node; its calls and returns pair by that name, so it has one lane
  };

  [[nodiscard]] std::optional<TimeStamp> Find(const LocatedEvent& line, std::string_view text);
  void Learn(const TimeStamp& stamp);
  // Moves the log's clock to the line, and returns its time. Requires: the log has a clock.
  [[nodiscard]] std::int64_t Advance(const std::optional<TimeStamp>& stamp, LocatedEvent& line);
  void KeepPlace(LocatedEvent& line, std::int64_t time_ns);
  void Sort(LocatedEvent& line, std::int64_t time_ns, bool names_node);
  [[nodiscard]] std::int64_t SortedTimeOf(const Event& event, const Lanes& lanes, std::int64_t time_ns);
  [[nodiscard]] std::int64_t finest_tick_ns() const;
  [[nodiscard]] Lanes& LanesOf(const Event& event, bool names_node);
  // Chooses the lane for a step. `is_late`: its stamp decreases, although rounding may hide that.
  void TakeLane(Lanes& lanes, const Event& step, bool is_late) const;
  void EndLanes(const Lanes& lanes, bool names_node, Event& end) const;

  const ReaderOptions& options_;
  const StampOrder& order_;
  std::string path_;
  StampFinder finder_{options_};
  std::optional<TimeStamp> used_;
  bool is_file_order_;
  bool may_rename_;
  bool has_released_lanes_;
  int learned_count_max_ = 0;      // of further stamps
  std::optional<TimeStamp> last_;  // absent: the log has no clock
  std::int64_t tick_ns_ = 1;
  std::int64_t last_ns_ = 0;
  std::int64_t last_step_ns_ = INT64_MIN;
  std::int64_t greatest_step_ns_ = INT64_MIN;
  std::uint64_t rise_count_ = 0;  // from one step to the next
  std::uint64_t fall_count_ = 0;
  Doubts contradictions_;                            // only the first
  std::map<std::string, std::int64_t> greatest_ns_;  // of the steps, by node
  Lanes lanes_;
  std::map<std::string, Lanes> process_lanes_;  // by the value of the process field
  std::map<std::string, Lanes> node_lanes_;     // by the node that the lines name
};

}  // namespace kelpie::trace::file
