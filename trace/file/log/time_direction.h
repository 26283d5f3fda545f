// Notices a log whose newest line comes first. Private to this library.
//
//   TimeDirection direction;
//   if (direction.is_watching()) direction.Note(line, text);     // for each line
//   if (direction.warning()) report(*direction.warning());
//
// The time of a line is that of LogFields, or else a field with a usual name, or the time stamp with which its text
// begins. The watch ends at the first time that increases, so an ordinary log pays for two lines.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "trace/file/located_event.h"
#include "trace/file/read_warning.h"

namespace kelpie::trace::file {

class TimeDirection {
 public:
  [[nodiscard]] bool is_watching() const { return lines_left_ > 0; }
  void Note(const LocatedEvent& line, std::string_view text);
  // Present if the time has decreased at least twice, and has never increased.
  [[nodiscard]] std::optional<ReadWarning> warning() const;

 private:
  std::uint64_t lines_left_ = 1'000;
  std::string last_;  // in a form that is ordered as text
  std::uint64_t decrease_count_ = 0;
  Place first_decrease_;
};

}  // namespace kelpie::trace::file
