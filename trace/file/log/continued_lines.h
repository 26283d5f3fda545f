// Finds the lines of text that continue the record before them, as those of a stack trace do. Private to this library.
//
//   ContinuedLines lines;
//   lines.Note("10:00:01 ERROR failed").role;              // kRecord
//   lines.Note(R"(  File "x.py", line 3, in f)").role;     // kFrame
//   lines.Note(R"(    unlock(who="a"))").role;             // kTrace
//
// A record begins with a time stamp or a level, which is its prefix. A program may also print steps without one, so
// such a line stays a record unless it belongs to an error. Cost: linear. Memory: the beginnings of two lines.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "trace/file/log/inner_lines.h"

namespace kelpie::trace::file {

// Finds what a runtime prints above or below a stack trace, as Python does "Traceback (most recent call last):". Such a
// line stays a record, because a rule may take it for a crash. Without a frame nearby it is a line like any other.
class TraceMargins {
 public:
  // The reader note of such a line.
  static constexpr std::string_view kNote = "#margin";

  // Takes each line of text. `ahead` has the bytes of the file from this line on, as far as they have been read.
  [[nodiscard]] bool Note(std::string_view line, Continuation continuation, std::string_view ahead);
  // Whether Note would look at the bytes behind the line.
  [[nodiscard]] static bool LooksAhead(std::string_view line);

 private:
  bool is_in_trace_ = false;
};

class ContinuedLines {
 public:
  // Takes the next line of text.
  [[nodiscard]] Continuation Note(std::string_view line);
  // The last line was a JSON object, which Note did not get.
  void NoteObject() {
    last_ = Last::kStructure;
    margin_.reset();
    is_in_goroutine_ = false;
  }
  // Whether the line is indented below a frame that may quote source code.
  [[nodiscard]] bool IsQuotedSource(std::string_view line) const;

  // The lines of one message, without its stack traces.
  [[nodiscard]] static std::string WithoutTraces(std::string_view message);

 private:
  enum class Last : std::uint8_t { kNone, kPrefixed, kStructure };

  [[nodiscard]] bool NoteFrame(std::string_view line);
  [[nodiscard]] bool NoteGoroutine(std::string_view line);
  [[nodiscard]] bool FollowsError();
  [[nodiscard]] Continuation::Role RoleOfUnprefixed(std::string_view line, bool is_after_trace);

  Last last_ = Last::kNone;       // the last line that is a record for certain
  std::string record_;            // its beginning, if it has a prefix
  std::optional<bool> is_error_;  // whether that has the level of an error or a warning; known on demand
  // In a stack trace: the template of what stands before the indentation of its frames, such as the name of a
  // container.
  std::optional<std::string> margin_;
  bool quotes_source_ = false;  // the last frame may
  bool is_in_goroutine_ = false;
};

}  // namespace kelpie::trace::file
