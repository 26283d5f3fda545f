// The text of a log, cut at its events, so that any subset of them can be written as a log of the same form.
//
//   LogPieces pieces;
//   if (std::string error = pieces.Read(path, reading, events_max); !error.empty()) ...
//   auto written = pieces.Write(folder, is_kept);
//
// A unit is an event, a call with its return, or a group. What precedes the first event of a file is always kept, and
// so is the bracket that closes an array. Memory: the unpacked text of the log.
#pragma once

#include <cstdint>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "trace/order/merged_trace.h"

namespace kelpie::minimize {

class LogPieces {
 public:
  struct Written {
    std::vector<std::string> names;  // of the files
    std::string marked_name;         // where the marked event stands now
    std::uint64_t marked_offset = 0;
  };

  // Reads at most `events_max` events; the rest is dropped. The error, or empty.
  [[nodiscard]] std::string Read(const std::string& path, const trace::order::MergeOptions& reading,
                                 std::uint64_t events_max);
  // Replaces the files of an earlier call. `is_kept`: by unit. `marked`: the 1-based index of an event.
  [[nodiscard]] tl::expected<Written, std::string> Write(const std::string& folder, const std::vector<bool>& is_kept,
                                                         std::uint64_t marked) const;

  // Units are numbered in the canonical order of their first events.
  [[nodiscard]] std::size_t unit_count() const { return unit_count_; }
  [[nodiscard]] const std::vector<std::size_t>& unit_of_event() const { return unit_of_event_; }

 private:
  struct Piece {
    std::uint64_t offset = 0;  // in File::text
    std::uint64_t index = 0;   // of the event; 0: it is beyond events_max
  };
  struct File {
    std::string path;
    std::string text = {};
    std::string closing = {};
    std::vector<Piece> pieces = {};  // by offset
  };

  static std::string ReadText(File& file, const trace::file::ReaderOptions& options);

  std::vector<File> files_;
  std::vector<std::size_t> unit_of_event_;
  std::size_t unit_count_ = 0;
};

}  // namespace kelpie::minimize
