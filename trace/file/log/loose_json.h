// Reads JSON as logging libraries write it, and rewrites it as JSON that the strict parser accepts. Private to this
// library.
//
//   LooseJson json(R"({"n":NaN,"a":1,"a":1})", 200, ambiguous);
//   if (json.Members(fields)) JoinFields(fields, ambiguous);      // {"n":"NaN","a":1}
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
      : text_(text), depth_left_(depth_max), ambiguous_(ambiguous) {}

  // Each reads the next value and appends to `out`. After a failure `Members` has appended the complete members.
  [[nodiscard]] bool Any(std::string& out);
  [[nodiscard]] bool Members(FieldList& out);

  // Skips white space. After a failure: whether the text is right as far as it goes.
  [[nodiscard]] bool IsAtEnd();
  [[nodiscard]] std::size_t position() const { return at_; }

 private:
  bool Take(char c);
  bool Object(std::string& out);
  bool Array(std::string& out);
  bool Scalar(std::string& out);
  bool String(std::string& out);
  bool Escape(std::string& out);

  std::string_view text_;
  std::size_t at_ = 0;
  int depth_left_;
  std::vector<std::string>& ambiguous_;
};

// The text of a JSON string; nothing for any other JSON.
[[nodiscard]] std::optional<std::string> StringOfJson(std::string_view json);

}  // namespace kelpie::trace::file
