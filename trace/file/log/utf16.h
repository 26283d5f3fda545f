// UTF-16 to UTF-8, piece by piece. Private to this library.
//
//   Utf16Decoder decoder(/*is_big_endian=*/false);
//   decoder.Append(bytes, text);      // again for each piece; a piece may end anywhere
//
// A surrogate without its partner becomes three bytes that are not UTF-8, so the JSON reader reports it at its place.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace kelpie::trace::file {

// As UTF-8.
void AppendCodePoint(std::uint32_t point, std::string& text);

// Whether a line that was decoded from UTF-16 is, from some point on, really UTF-8 or of the other byte order.
[[nodiscard]] bool HasOtherEncoding(std::string_view line, bool is_big_endian);

class Utf16Decoder {
 public:
  explicit Utf16Decoder(bool is_big_endian) : is_big_endian_(is_big_endian) {}

  void Append(std::string_view bytes, std::string& text);
  [[nodiscard]] bool is_big_endian() const { return is_big_endian_; }
  // Whether the bytes so far end inside a character.
  [[nodiscard]] bool is_inside_character() const { return has_byte_ || high_ != 0; }

 private:
  void AppendUnit(std::uint32_t unit, std::string& text);

  bool is_big_endian_;
  bool has_byte_ = false;
  std::uint32_t byte_ = 0;  // the first of a unit
  std::uint32_t high_ = 0;  // a high surrogate that waits for the low one
};

}  // namespace kelpie::trace::file
