// FNV-1a of 64 bits, to notice that a text has changed by accident. It is no defence against forgery.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "trace/value/text.h"

namespace kelpie::trace {

class Digest {
 public:
  void Add(std::string_view text) {
    for (const char c : text) bits_ = (bits_ ^ static_cast<unsigned char>(c)) * 1'099'511'628'211U;
  }
  // 16 hexadecimal digits.
  [[nodiscard]] std::string Text() const { return HexText(bits_, 16); }

 private:
  std::uint64_t bits_ = 14'695'981'039'346'656'037U;
};

[[nodiscard]] inline std::string DigestOf(std::string_view text) {
  Digest digest;
  digest.Add(text);
  return digest.Text();
}

}  // namespace kelpie::trace
