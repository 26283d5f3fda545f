// Cleans the text of another program's log. Private to this library.
//
//   std::string line = "\x1B[32mcaf\xE9\x1B[0m";
//   DropColourCodes(line);       // "caf\xE9"
//   AppendAsUtf8(line, text);    // "café"
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "trace/value/value.h"

namespace kelpie::trace::file {

// By the value of a byte.
using ByteSet = std::array<bool, 256>;

[[nodiscard]] constexpr ByteSet ByteSetOf(std::string_view bytes) {
  ByteSet set = {};
  for (const char c : bytes) set[static_cast<unsigned char>(c)] = true;
  return set;
}

// Removes the escape sequences with which programs colour the text on a terminal (ECMA-48).
void DropColourCodes(std::string& text);

// A byte that is not part of UTF-8 is read as Windows-1252, which includes the letters of Latin-1.
void AppendAsUtf8(std::string_view text, std::string& out);

[[nodiscard]] bool IsJsonNumber(std::string_view text);
// Requires: the text is a number, true, false or null. False if no value can hold the number.
[[nodiscard]] bool ReadJsonLiteral(std::string_view text, Value& value);
[[nodiscard]] std::string_view TrimBlanks(std::string_view text);

}  // namespace kelpie::trace::file
