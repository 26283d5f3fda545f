// The lower case of a key or a word of a log. Only ASCII letters change, whatever the locale.
#pragma once

#include <string>
#include <string_view>

namespace kelpie::trace::file {

[[nodiscard]] inline std::string LowerCase(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return lower;
}

}  // namespace kelpie::trace::file
