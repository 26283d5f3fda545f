// Turns lines that have a start and an end into calls and returns in the order of their times.
//
//   TimeSort sort(openers, {});
//   Status noted = sort.Note(file, std::move(line));     // the first reading: every line of every file
//   Result<TimeSort::Line> event = sort.Next();          // the second reading; null at the end
//
// The lines of a file pass through a window that sorts them. A line that comes too late for the window is kept from the
// first reading, so the result is exact for any order of lines. Memory: the window, the late lines and the open
// operations.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <queue>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "trace/file/trace_reader.h"

namespace kelpie::trace::order {

class TimeSort {
 public:
  using Line = std::unique_ptr<file::LocatedEvent>;
  // Opens a file again. It is null for a pipe, all of whose lines are kept.
  using Opener = std::function<Result<file::TraceReader>()>;
  struct Options {
    std::int64_t clock_error = 0;
    std::size_t window_lines = 4'096;        // of all files together
    std::size_t held_lines_max = 2'000'000;  // more is kTooManyBuffered
    bool has_intervals = true;               // false: calls and returns are lines of their own
  };

  TimeSort(std::vector<Opener> files, const Options& options);

  // Requires: the lines of each file come in its order, and all of them before the first call of Next.
  [[nodiscard]] Status Note(std::size_t file, Line line);
  // The events of each node are numbered from 1. On a node whose operations do not overlap, one that starts when
  // another ends follows it. Among lines without a node, times within `clock_error` order no two operations.
  [[nodiscard]] Result<Line> Next();
  // The returns that were made so far, each of a line with an end.
  [[nodiscard]] std::uint64_t return_count() const { return return_count_; }
  // The greatest number of lines that were in memory at once.
  [[nodiscard]] std::size_t held_peak() const { return held_peak_; }

 private:
  using Interval = std::pair<std::int64_t, std::int64_t>;
  using LineKey = std::tuple<Interval, std::size_t, std::uint64_t>;  // then the file, and the index in it
  using Lines = std::map<LineKey, Line>;

  // Decides from the starts alone which lines of a file are late, so both readings agree on them.
  class Window {
   public:
    explicit Window(std::size_t size) : size_(size) {}
    // False: the line is late.
    [[nodiscard]] bool Admit(std::optional<std::int64_t> start);
    // No line that is admitted from now on starts earlier.
    [[nodiscard]] std::int64_t floor() const { return floor_; }

   private:
    std::size_t size_;
    std::priority_queue<std::int64_t, std::vector<std::int64_t>, std::greater<>> starts_;
    std::int64_t floor_ = INT64_MIN;
  };
  struct Source {
    Opener open;
    Window window;
    std::uint64_t line_count = 0;  // in the first reading
    std::uint64_t read_count = 0;  // in the present one
    std::string path = {};
    std::optional<file::TraceReader> reader = {};
  };
  struct Node {
    std::optional<Interval> last;
    bool has_overlap = false;
    bool is_out_of_order = false;  // so an overlap may have gone unnoticed
    std::uint64_t event_count = 0;
  };

  void NoteInterval(const file::LocatedEvent& line);
  [[nodiscard]] Status Hold(std::size_t file, std::uint64_t index, Line line);
  [[nodiscard]] Status Begin();
  [[nodiscard]] Status FindOverlaps();
  void Rewind();
  // Reads until the first of lines_ is the next line, or all files have ended.
  [[nodiscard]] Status ReadAhead();
  [[nodiscard]] Status ReadLine(std::size_t file);
  [[nodiscard]] Line TakeFirstLine();

  Options options_;
  std::size_t window_size_;
  std::vector<Source> sources_;
  std::multimap<std::int64_t, std::size_t> unread_;  // the files that have more lines, by their floor
  std::map<std::string, Node> nodes_;
  Lines lines_;
  // By time, then by whether a call at the same time precedes them, then in the order of their calls.
  std::map<std::tuple<std::int64_t, bool, std::uint64_t>, Line> returns_;
  std::uint64_t call_count_ = 0;
  std::uint64_t return_count_ = 0;
  std::size_t held_peak_ = 0;
  bool has_begun_ = false;
};

}  // namespace kelpie::trace::order
