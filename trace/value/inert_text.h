// Finds what a display or the runner of a CI service would obey in printed text, beyond control characters.
//
//   RunnerGuard guard;
//   guard.Disarm(text);   // "##[error]" becomes "##\u005berror]", and "::error" at the start of a line ":\u003aerror"
//
// The escapes are those of JSON, so a JSON document keeps its value.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>

namespace kelpie::trace {

// The bidirectional controls, which reorder the text around them, and the separators of lines and paragraphs.
[[nodiscard]] constexpr bool IsLayoutControl(std::uint32_t code_point) {
  return code_point == 0x61c || code_point == 0x200e || code_point == 0x200f ||
         (code_point >= 0x2028 && code_point <= 0x202e) || (code_point >= 0x2066 && code_point <= 0x2069);
}

// Knows `##NAME[` anywhere, as GitHub Actions, Azure Pipelines and TeamCity read it, and GitHub's `::NAME`.
class RunnerGuard {
 public:
  // Call this with each piece of a stream in turn. Requires: `text` has no zero byte.
  void Disarm(std::string& text) {
    for (std::size_t at = 0; at < text.size(); ++at) {
      if (state_ == State::kText) at += std::strcspn(text.c_str() + at, "#\n");
      if (at == text.size()) break;
      const char c = text[at];
      const bool is_address = text[at + 1] >= '0' && text[at + 1] <= '9';  // ::1
      if (state_ == State::kName && c == '[') text.replace(at, 1, "\\u005b");
      if (state_ == State::kColon && c == ':' && !is_address && !allows_annotations_) text.replace(at, 1, "\\u003a");
      state_ = StateAfter(c);
    }
  }

  // From now on `::NAME` stays.
  void AllowAnnotations() { allows_annotations_ = true; }

 private:
  enum class State : std::uint8_t { kMargin, kColon, kText, kHash, kName };

  [[nodiscard]] State StateAfter(char c) const {
    if (c == '\n') return State::kMargin;
    if (c == '#') return state_ == State::kHash || state_ == State::kName ? State::kName : State::kHash;
    if (state_ == State::kName && ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'))) return State::kName;
    if (state_ != State::kMargin) return State::kText;
    // The runner skips every blank of Unicode.
    if (c == ' ' || c == '\t' || static_cast<unsigned char>(c) >= 0x80) return State::kMargin;
    return c == ':' ? State::kColon : State::kText;
  }

  State state_ = State::kMargin;
  bool allows_annotations_ = false;
};

}  // namespace kelpie::trace
