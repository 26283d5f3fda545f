// The events that a page shows, with their lines, read again from the trace. report/page/data.js has the format.
//
//   const EventTable events(c, {.first = 1, .last = 500}, named_events);
//   events.Write(first, json);
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <unordered_set>
#include <vector>

#include "checker/observe/mapping.h"
#include "checker/report/results.h"
#include "trace/file/json_builder.h"
#include "trace/file/located_event.h"

namespace kelpie::driver {

// Some lines of a log that are in memory, such as those of one entity.
struct KeptLines {
  struct Line {
    const trace::Event* event = nullptr;
    refine::EventReference where;
    std::optional<std::int64_t> time_ns;
    std::string text;  // empty: the file has it
  };
  std::vector<Line> lines;
  trace::file::ReaderOptions reader;
};

class EventTable {
 public:
  struct Options {
    std::uint64_t first = 1;
    std::uint64_t last = 0;
    const observe::Mapping* mapping = nullptr;  // with one, the fields of a line are no claim
    const KeptLines* kept = nullptr;            // with these, the trace is not read
    trace::file::IsStep is_step = {};           // with it, the text of ignored lines is left out
  };

  // The table is empty for a pipe. `named_events` have a step that names their action, so their claims are left out.
  EventTable(const report::CheckCase& c, const Options& options, const std::unordered_set<std::uint64_t>& named_events);

  // The next three leave out the events before `first`.
  // Adds fields to the open object.
  void Write(std::uint64_t first, trace::file::JsonBuilder& json) const;
  [[nodiscard]] std::string Lines(std::uint64_t first) const;
  [[nodiscard]] std::size_t SizeBytes(std::uint64_t first) const;

 private:
  struct Row {
    std::uint64_t index = 0;
    std::size_t file = 0;
    std::uint64_t offset = 0;
    std::string json;
    std::string line;
    std::optional<std::int64_t> time_ns;
  };

  class RowMaker;

  void ReadLines(const trace::file::ReaderOptions& reader);
  void WriteTimes(std::uint64_t first, trace::file::JsonBuilder& json) const;

  std::string trace_;
  std::vector<std::string> files_;
  std::deque<Row> rows_;
  bool has_later_ = false;
};

}  // namespace kelpie::driver
