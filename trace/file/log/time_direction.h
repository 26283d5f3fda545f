// Compares the time stamps of a log with the order in which its lines are read. Private to this library.
//
//   TimeDirection direction(options);
//   direction.Note(line, file, record);      // for each line
//   direction.End();
//   if (direction.warning()) report(*direction.warning());
//
// A line is late if an earlier one has a greater time. Threads make single lines a little late; a log that runs
// backwards, or whose parts were joined in the wrong order, has lines that are late by much or in a row. Nodes that are
// concurrent are compared only with themselves. Memory: constant for each node.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "trace/file/located_event.h"
#include "trace/file/log/record.h"
#include "trace/file/log/time_stamp.h"
#include "trace/file/read_warning.h"

namespace kelpie::trace::file {

class TimeDirection {
 public:
  // `options` must outlive this.
  explicit TimeDirection(const ReaderOptions& options);

  // Whether the order of the file holds between lines of different nodes.
  [[nodiscard]] bool is_file_order() const { return is_file_order_; }
  // `file` is the part of the log that has the line.
  void Note(const LocatedEvent& line, const std::string& file, const Record& record);
  void End();
  [[nodiscard]] std::optional<ReadWarning> warning() const;

 private:
  // The stamps of one clock, in lines whose order is that of the file. Times count from the first of them.
  struct Series {
    std::int64_t last_stamp = 0;
    std::int64_t first = 0;  // of the first line; in a short log, of the first step
    std::string first_part;  // the file of that line
    std::int64_t last = 0;
    std::int64_t greatest = 0;
    std::uint64_t greatest_line = 0;
    RecordSource greatest_source;
    std::string greatest_node;  // kept only for lines with a counter
    std::uint64_t count = 0;
    std::uint64_t rise_count = 0;
    std::uint64_t fall_count = 0;
    Place first_fall;
    std::vector<std::pair<LocatedEvent, std::int64_t>> first_lines;  // with their times, if the file has just begun
    // The late lines in a row up to the last one:
    std::uint64_t late_count = 0;
    std::uint64_t far_count = 0;   // the last of them that are late by more than late_run_ms_max
    bool is_before_first = false;  // all are earlier than the first line
    std::int64_t lateness_ns = 0;  // of the first; 0: the unit is unknown
    Place late_begin;
  };

  [[nodiscard]] bool IsIgnored(LocatedEvent line, const std::string& file) const;
  [[nodiscard]] Series& SeriesOf(const std::string& node, const TimeStamp& stamp, const std::string& file);
  // In a short log, one rise from an ignored line would hide that the steps run backwards, and an ignored first line
  // that a step is earlier than all others.
  void RecountFirstRises(Series& series) const;
  void NoteLate(Series& series, const TimeStamp& stamp, const LocatedEvent& line, const RecordSource& source);
  [[nodiscard]] bool IsTooLate(const Series& series, const TimeStamp& stamp, const RecordSource& source) const;
  void Report(const Series& series);

  const ReaderOptions& options_;
  bool is_file_order_;
  StampFinder stamps_{options_};
  std::map<std::pair<std::string, TimeStamp::Clock>, Series> series_;
  decltype(series_)::value_type* current_ = nullptr;
  std::string file_;  // of the last line, if the parts are dated
  std::optional<ReadWarning> goes_back_;
};

}  // namespace kelpie::trace::file
