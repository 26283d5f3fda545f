// A line of a log as its kind and its values, whatever its notation and without any mapping.
//
//   std::optional<LogLine> line = DescribeLine(event, options);   // 10:00:01 INFO paid id=k7 in 12 ms
//   line->kind;     // "* INFO paid id=* in * ms"
//   line->values;   // id: the name k7; value1: a duration of 12,000,000 ns
//
// The kind of a text is its template (trace/value/line_template.h). That of a record consists of its labels, such as
// `level` and `msg`, or else of its keys. Both depend on the line alone. Cost: linear in the line.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checker/diff/options.h"
#include "trace/value/event.h"

namespace kelpie::diff {

struct LineValue {
  enum class Form : std::uint8_t {
    kWord,      // without a digit, or the template of a text or a path
    kName,      // with a digit; it may be an id
    kNumber,    // an amount
    kDuration,  // in nanoseconds
    kElapsed,   // a duration of an unknown unit
    kMissing,   // None, null and the like
    kVolatile,  // it belongs to the machine or the build, as a pid or a line of the source code does
  };
  std::string name;  // its key, or "value2" in a text that gives none
  bool has_key = true;
  Form form = Form::kWord;
  std::string text;
  double number = 0;
  enum class Role : std::uint8_t {
    kNone,
    kRoute,    // the path or the method of a request
    kStatus,   // its result
    kSetting,  // a time that is configured and not measured, if it never varies
    kBacklog,  // the length of a queue, which is an amount even while it keeps growing
  };
  Role role = Role::kNone;
};

struct LogLine {
  static constexpr std::size_t kDepthMax = 4;      // a deeper record has no values
  static constexpr std::size_t kElementsMax = 16;  // of an array; further values of a text also count as its 16th

  std::string kind;
  std::vector<LineValue> values;  // without labels, time stamps and what --ignore names
  bool is_text = false;
  bool is_record = true;        // false: the exception of a stack trace, which has only words
  std::string deep_field = {};  // one whose parts are beyond kDepthMax
  std::string long_field = {};  // one with more than kElementsMax elements
};

// Nothing for a line without content, and for the frames of a stack trace, which change with every edit of the program.
[[nodiscard]] std::optional<LogLine> DescribeLine(const trace::Event& event, const DiffOptions& options);

// The form that a value has by its text alone.
[[nodiscard]] LineValue::Form FormOfText(const std::string& text);

// Whether the kind has the level of an error or a warning, or names an exception.
[[nodiscard]] bool IsErrorKind(const std::string& kind);

}  // namespace kelpie::diff
