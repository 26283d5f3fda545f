// Text from traces, specifications and command lines, made safe to show.
//
//   PrintableLine("n\x1b[31m1\n")     // n\x1b[31m1\n, with visible backslashes
//   QuotedString("say \"hi\"")        // "say \"hi\""
//   Utf8Prefix(text, 40)              // at most 40 bytes, and no part of a character
//
// The control characters are C0 (U+0000 to U+001F), DEL and C1 (U+007F to U+009F).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace kelpie::trace {

struct CodePoint {
  std::uint32_t value = 0;
  std::size_t size_bytes = 0;  // 0: the bytes are not UTF-8
};

// Overlong forms, surrogates and values above U+10FFFF are not UTF-8. Requires: `text` is not empty.
[[nodiscard]] CodePoint FirstCodePoint(std::string_view text);

[[nodiscard]] constexpr bool IsControl(std::uint32_t code_point) {
  return code_point < 0x20 || (code_point >= 0x7f && code_point <= 0x9f);
}

// The longest prefix of at most `size_bytes_max` bytes that does not end inside a character.
[[nodiscard]] std::string_view Utf8Prefix(std::string_view text, std::size_t size_bytes_max);

// Replaces each control character and each byte that is not UTF-8 by an escape: \n, \t, \r, \x1b, \u009b, \xe9.
[[nodiscard]] std::string PrintableLine(std::string_view text);

// PrintableLine in double quotes, with a backslash before each quote and backslash of `text`.
[[nodiscard]] std::string QuotedString(std::string_view text);

// Appends whole lines of output, text or JSON, to `out`. Line feeds and tabs stay. Other C0 characters become \x1b, DEL
// and C1 become \u009b, and a byte that is not UTF-8 becomes U+FFFD, so a JSON document keeps its value.
// Returns the number of bytes consumed: all, except for an unfinished last character when `may_continue` is set.
std::size_t AppendForTerminal(std::string_view text, bool may_continue, std::string& out);

}  // namespace kelpie::trace
