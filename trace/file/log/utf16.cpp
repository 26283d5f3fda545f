#include "trace/file/log/utf16.h"

#include <utility>

namespace kelpie::trace::file {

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
