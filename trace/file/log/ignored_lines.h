// Which lines of a folder's logs no rule takes, found only as far as they are asked for.
//
//   IgnoredLines ignored(logs, is_step);
//   if (!ignored.Contains("logs/app.log", 7)) ...
//
// The guesses about whole files mostly need the first steps of each, so they do not ask about every line.
// Memory: a reader for each log that was asked about, and one bit for each line that it has read.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "trace/file/log/log_folder.h"
#include "trace/file/trace_reader.h"

namespace kelpie::trace::file {

class IgnoredLines {
 public:
  IgnoredLines(const std::vector<Log>& logs, IsStep is_step);

  // Whether no step has a part in the line. A line on which no record begins counts with the record before it.
  // False for a file of no log, and for what lies behind an error.
  [[nodiscard]] bool Contains(const std::string& file, std::uint64_t line);

 private:
  struct Cursor {
    Log log;
    std::optional<TraceReader> reader = {};
    std::size_t part = 0;  // of the last record, counted from the oldest
    bool has_ended = false;
  };
  struct File {
    std::size_t cursor = 0;
    std::size_t part = 0;
    std::vector<bool> ignored = {true};  // by line, up to the last record that was read
  };

  void ReadRecord(Cursor& cursor);

  IsStep is_step_;
  std::vector<Cursor> cursors_;
  std::map<std::string, File> files_;
  LocatedEvent record_;
};

}  // namespace kelpie::trace::file
