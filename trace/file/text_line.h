// Finds the structure in a log line that does not begin with JSON. Private to this library.
//
//   ReadTextLine(R"(10:00 INFO {"op":"lock"})", 200, record, translated, failure);   // prefix "10:00 INFO "
//   ReadTextLine("op=lock who=a", 200, record, translated, failure);                 // {"op":"lock","who":"a"}
//
// A line that has the beginning or the end of an event and is damaged is a failure, never text. Cost: linear.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "trace/file/json_cursor.h"

namespace kelpie::trace::file {

// One entry of a text file as a JSON object, whatever its notation.
struct Record {
  enum class Form : std::uint8_t {
    kJson,  // `json` is a part of the file, and begins where `prefix` ends
    kEdn,
    kLogfmt,
    kText,  // {"text": line}, and the pairs key=value at the end of the line
  };
  Form form = Form::kJson;
  std::string_view json;
  std::string_view prefix;
  bool has_pairs = false;  // of kText
};

// `record` refers to `line` and `translated`.
[[nodiscard]] bool ReadTextLine(std::string_view line, int depth_max, Record& record, std::string& translated,
                                JsonFailure& failure);

}  // namespace kelpie::trace::file
