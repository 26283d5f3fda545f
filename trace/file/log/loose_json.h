// Reads JSON as logging libraries write it. The strict parser builds the values; only a value that it refuses is first
// rewritten as JSON that it accepts. Private to this library.
//
//   LooseJson json(R"({"n":NaN,"a":1,"a":1})", 200, ambiguous);
//   if (json.Members(fields)) ChooseValues(fields, ambiguous);      // n: "NaN", a: 1
//
// It accepts NaN and Infinity, repeated keys, keys that begin with `#`, and in strings control characters, halves of
// surrogate pairs and Windows-1252. Everything else that RFC 8259 forbids is a failure. Cost: O(size * depth).
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/file/log/field_list.h"

namespace kelpie::trace::file {

class LooseJson {
 public:
  // `ambiguous` gets the keys that nested objects repeat with different values.
  LooseJson(std::string_view text, int depth_max, std::vector<std::string>& ambiguous)
      : text_(text), depth_max_(depth_max), ambiguous_(ambiguous) {}

  // Each reads the next value. `field` has its key.
  [[nodiscard]] bool Read(LogField& field);
  // Appends to `out`; after a failure, the complete members.
  [[nodiscard]] bool Members(FieldList& out);
  // Appends the rewritten text to `out`.
  [[nodiscard]] bool Any(std::string& out);

  // Skips white space. After a failure: whether the text is right as far as it goes.
  [[nodiscard]] bool IsAtEnd();
  [[nodiscard]] std::size_t position() const { return at_; }

 private:
  bool Take(char c);
  template <typename ReadValue>
  bool ReadMembers(FieldList& out, const ReadValue& read_value);
  bool Key(std::string& key);
  bool Object(std::string& out);
  bool Array(std::string& out);
  bool Scalar(std::string& out);
  bool String(std::string& out);
  bool Escape(std::string& out);

  std::string_view text_;
  std::size_t at_ = 0;
  int depth_max_;  // of values
  int depth_left_ = JsonBracketsMax(depth_max_);
  std::vector<std::string>& ambiguous_;
};

// The text of a JSON string; nothing for any other JSON.
[[nodiscard]] std::optional<std::string> StringOfJson(std::string_view json);

}  // namespace kelpie::trace::file
