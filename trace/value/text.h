// Operations on plain text that the standard library lacks.
#pragma once

#include <algorithm>
#include <charconv>
#include <functional>
#include <numeric>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kelpie::trace {

// "a, b". Empty texts at the beginning get no separator.
template <typename Items, typename ToText = std::identity>
[[nodiscard]] std::string Joined(const Items& items, std::string_view separator = ", ", ToText to_text = {}) {
  std::string text;
  for (const auto& item : items) text.append(text.empty() ? "" : separator).append(std::invoke(to_text, item));
  return text;
}

// False unless all of `text` is a decimal number that fits.
template <typename Number>
[[nodiscard]] bool ParseNumber(std::string_view text, Number& number) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size();
}

// The Levenshtein distance, in bytes.
[[nodiscard]] inline std::size_t EditDistance(std::string_view from, std::string_view to) {
  std::vector<std::size_t> row(to.size() + 1);
  std::iota(row.begin(), row.end(), 0);
  for (const char c : from) {
    std::size_t diagonal = row[0]++;
    for (std::size_t i = 1; i < row.size(); ++i)
      diagonal = std::exchange(row[i], std::min({row[i] + 1, row[i - 1] + 1, diagonal + (c == to[i - 1] ? 0 : 1)}));
  }
  return row.back();
}

}  // namespace kelpie::trace
