// Operations on plain text that the standard library lacks.
#pragma once

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <functional>
#include <numeric>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kelpie::trace {

// The classes of characters and the cases are those of ASCII, whatever the locale.
[[nodiscard]] constexpr bool IsDigit(char c) { return c >= '0' && c <= '9'; }
[[nodiscard]] constexpr bool IsUpper(char c) { return c >= 'A' && c <= 'Z'; }
[[nodiscard]] constexpr bool IsLower(char c) { return c >= 'a' && c <= 'z'; }
[[nodiscard]] constexpr bool IsLetter(char c) { return IsLower(c) || IsUpper(c); }
[[nodiscard]] constexpr bool IsLetterOrDigit(char c) { return IsLetter(c) || IsDigit(c); }
[[nodiscard]] constexpr bool IsNameCharacter(char c) { return IsLetterOrDigit(c) || c == '_'; }
[[nodiscard]] constexpr char ToLower(char c) { return IsUpper(c) ? static_cast<char>(c - 'A' + 'a') : c; }

[[nodiscard]] inline std::string LowerCase(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) c = ToLower(c);
  return lower;
}

[[nodiscard]] inline bool EqualsIgnoringCase(std::string_view one, std::string_view other) {
  return std::ranges::equal(one, other, [](char a, char b) { return ToLower(a) == ToLower(b); });
}

// Without the characters of `blanks` at either end.
[[nodiscard]] constexpr std::string_view Trimmed(std::string_view text, std::string_view blanks = " \t\r\n") {
  text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
  return text.substr(0, text.find_last_not_of(blanks) + 1);
}

// {"a", "", "b"} for "a,,b" and for "a,,b,": a separator ends a part, as in std::getline. An empty text has no parts.
[[nodiscard]] inline std::vector<std::string> SplitAt(std::string_view text, char separator) {
  std::vector<std::string> parts;
  for (std::size_t begin = 0; begin < text.size(); begin += parts.back().size() + 1)
    parts.emplace_back(text.substr(begin, text.find(separator, begin) - begin));
  return parts;
}

// "1 event", "2 events". `plural` is for a noun that does not just take an s.
[[nodiscard]] inline std::string Counted(std::uint64_t count, std::string_view noun, std::string_view plural = {}) {
  std::string text = std::to_string(count) + " ";
  if (count == 1) return text.append(noun);
  return plural.empty() ? text.append(noun).append("s") : text.append(plural);
}

// "a, b". Empty texts at the beginning get no separator. `items` may be a list in braces.
template <typename Items = std::vector<std::string>, typename ToText = std::identity>
[[nodiscard]] std::string Joined(const Items& items, std::string_view separator = ", ", ToText to_text = {}) {
  std::string text;
  for (const auto& item : items) text.append(text.empty() ? "" : separator).append(std::invoke(to_text, item));
  return text;
}

// "a, b and 3 more".
template <typename Items, typename ToText = std::identity>
[[nodiscard]] std::string JoinedAtMost(const Items& items, std::size_t shown_max, ToText to_text = {}) {
  std::string text;
  std::size_t count = 0;
  for (const auto& item : items) {
    if (count == shown_max) return text + " and " + std::to_string(items.size() - count) + " more";
    text.append(count++ == 0 ? "" : ", ").append(std::invoke(to_text, item));
  }
  return text;
}

// The last `digit_count` hexadecimal digits of `bits`, in lower case.
[[nodiscard]] inline std::string HexText(std::uint64_t bits, std::size_t digit_count) {
  std::string text(digit_count, '0');
  for (; digit_count > 0; bits >>= 4U) text[--digit_count] = "0123456789abcdef"[bits & 15U];
  return text;
}

// "a%20b". Letters, digits and the characters of `kept` stay as they are.
[[nodiscard]] inline std::string PercentEncoded(std::string_view text, std::string_view kept) {
  constexpr std::string_view kHexDigits = "0123456789ABCDEF";
  std::string encoded;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_kept = IsLetterOrDigit(c) || kept.find(c) != std::string_view::npos;
    encoded += is_kept ? std::string{c} : std::string{'%', kHexDigits[byte >> 4U], kHexDigits[byte & 15U]};
  }
  return encoded;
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
