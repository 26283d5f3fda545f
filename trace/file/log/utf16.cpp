#include "trace/file/log/utf16.h"

#include <algorithm>
#include <utility>

#include "trace/value/event_names.h"

namespace kelpie::trace::file {

namespace {

// Removes the first character from the decoder's output, which may be half of a surrogate pair.
std::uint32_t TakeCodePoint(std::string_view& text) {
  const std::uint32_t first = static_cast<unsigned char>(text[0]);
  const std::size_t size = std::min<std::size_t>(first < 0x80   ? 1
                                                 : first < 0xE0 ? 2
                                                 : first < 0xF0 ? 3
                                                                : 4,
                                                 text.size());
  std::uint32_t point = size == 1 ? first : first & (0x7FU >> size);
  for (const char c : text.substr(1, size - 1)) point = point << 6U | (static_cast<unsigned char>(c) & 0x3FU);
  text.remove_prefix(size);
  return point;
}

// Two letters of a narrow encoding make one ideograph. Real ideographs seldom keep to such bytes for long, and hardly
// ever have both a separator and a line feed among them.
bool IsMisreadText(std::string_view bytes, bool is_line_start) {
  constexpr std::size_t kLineBytesMin = 10;
  constexpr std::size_t kUnendedBytesMin = 16;
  if (bytes.size() < kLineBytesMin) return false;
  // In the other byte order every second byte is zero.
  if (2 * std::ranges::count(bytes, '\0') + 2 >= std::ssize(bytes)) return true;
  const auto is_control = [](char c) {
    return static_cast<unsigned char>(c) < ' ' && c != '\t' && c != '\r' && c != '\n' && c != '\x1B';
  };
  std::string_view text(bytes.begin(), std::ranges::find_if(bytes, is_control));
  text = text.substr(0, ValidUtf8Prefix(text));
  const bool has_line_end = text.find('\n') != std::string_view::npos;
  return text.find_first_of(" =\",;\t") != std::string_view::npos && (has_line_end || text.size() == bytes.size()) &&
         text.size() >= (has_line_end && is_line_start ? kLineBytesMin : kUnendedBytesMin);
}

}  // namespace

bool HasOtherEncoding(std::string_view line, bool is_big_endian) {
  std::string bytes;
  for (bool is_line_start = true; !line.empty();) {
    const std::uint32_t point = TakeCodePoint(line);
    if (point > 0xFF) {
      bytes += static_cast<char>(is_big_endian ? point >> 8U : point);
      bytes += static_cast<char>(is_big_endian ? point : point >> 8U);
    }
    if (point > 0xFF && !line.empty()) continue;
    if (IsMisreadText(bytes, is_line_start)) return true;
    bytes.clear();
    is_line_start = false;
  }
  return false;
}

void AppendCodePoint(std::uint32_t point, std::string& text) {
  if (point < 0x80) {
    text += static_cast<char>(point);
    return;
  }
  const unsigned more = point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
  text += static_cast<char>((0xFF80U >> more) | (point >> (6 * more)));
  for (unsigned i = more; i-- > 0;) text += static_cast<char>(0x80U | ((point >> (6 * i)) & 0x3FU));
}

void Utf16Decoder::Append(std::string_view bytes, std::string& text) {
  for (const char c : bytes) {
    const std::uint32_t byte = static_cast<unsigned char>(c);
    if (has_byte_) AppendUnit(is_big_endian_ ? byte_ << 8U | byte : byte << 8U | byte_, text);
    byte_ = byte;
    has_byte_ = !has_byte_;
  }
}

void Utf16Decoder::AppendUnit(std::uint32_t unit, std::string& text) {
  const std::uint32_t high = std::exchange(high_, 0);
  if (high != 0 && (unit & 0xFC00U) == 0xDC00U) {
    AppendCodePoint(0x10000U + ((high & 0x3FFU) << 10U | (unit & 0x3FFU)), text);
    return;
  }
  if (high != 0) AppendCodePoint(high, text);
  if ((unit & 0xFC00U) == 0xD800U) {
    high_ = unit;
  } else {
    AppendCodePoint(unit, text);
  }
}

}  // namespace kelpie::trace::file
