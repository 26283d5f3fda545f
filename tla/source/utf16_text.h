// Source text that an editor saved as UTF-16.
//
//   if (auto utf8 = DecodeUtf16Text(bytes)) bytes = std::move(*utf8);
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace kelpie::tla {

// The UTF-8 form of bytes that begin with a byte order mark of UTF-16, without the mark; nullopt for all other bytes.
// Half a character becomes bytes that are not UTF-8, so the lexer reports it at its place. O(bytes).
[[nodiscard]] inline std::optional<std::string> DecodeUtf16Text(std::string_view bytes) {
  const bool is_big_endian = bytes.starts_with("\xFE\xFF");
  if (!is_big_endian && !bytes.starts_with("\xFF\xFE")) return std::nullopt;
  const auto unit_at = [&](std::size_t at) {
    const std::uint32_t first = static_cast<unsigned char>(bytes[at]);
    const std::uint32_t second = static_cast<unsigned char>(bytes[at + 1]);
    return is_big_endian ? first << 8U | second : second << 8U | first;
  };
  std::string text;
  for (std::size_t at = 2; at + 1 < bytes.size(); at += 2) {
    std::uint32_t point = unit_at(at);
    if ((point & 0xFC00U) == 0xD800U && at + 3 < bytes.size() && (unit_at(at + 2) & 0xFC00U) == 0xDC00U) {
      at += 2;
      point = 0x10000U + ((point & 0x3FFU) << 10U | (unit_at(at) & 0x3FFU));
    }
    const unsigned more = point < 0x80 ? 0 : point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
    text += static_cast<char>(more == 0 ? point : (0xFF80U >> more) | (point >> (6 * more)));
    for (unsigned i = more; i-- > 0;) text += static_cast<char>(0x80U | ((point >> (6 * i)) & 0x3FU));
  }
  if (bytes.size() % 2 != 0) text += '\xFF';
  return text;
}

}  // namespace kelpie::tla
