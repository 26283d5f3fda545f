// Recognizes the lines of stack traces. They quote source code, whose pairs and objects are no fields. Private to this
// library.
//
//   StackTraces traces;
//   traces.Note(R"(  File "x.py", line 3, in f)", false);     // true
//   traces.Note(R"(    unlock(who="a"))", false);             // true
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace kelpie::trace::file {

class StackTraces {
 public:
  // Whether the next line of text is part of a stack trace. In a JSON log, whose events are objects, so is the line of
  // an exception, and an indented call or assignment.
  [[nodiscard]] bool Note(std::string_view line, bool is_json_log);
  // Whether the line is source code below a frame of Python.
  [[nodiscard]] bool IsQuotedSource(std::string_view line) const;

  // The lines of a message that are not part of a stack trace.
  [[nodiscard]] static std::string Remove(std::string_view message);

 private:
  std::optional<std::string> frame_prefix_;  // what stands before `File` in the last frame, without digits
};

}  // namespace kelpie::trace::file
