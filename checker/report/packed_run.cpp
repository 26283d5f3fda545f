#include "checker/report/packed_run.h"

#include <zlib.h>

#include <new>

namespace kelpie::report {

namespace {

std::vector<std::uint8_t> Deflate(std::string_view text) {
  uLongf size_bytes = compressBound(text.size());
  std::vector<std::uint8_t> packed(size_bytes);
  // With a buffer of this size, only an allocation can fail.
  if (compress(packed.data(), &size_bytes, reinterpret_cast<const Bytef*>(text.data()), text.size()) != Z_OK)
    throw std::bad_alloc();
  packed.resize(size_bytes);
  return packed;
}

}  // namespace

std::string PackText(std::string_view text) {
  constexpr std::string_view kDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  const std::vector<std::uint8_t> bytes = Deflate(text);
  std::string packed;
  packed.reserve(bytes.size() / 3 * 4 + 4);
  for (std::size_t at = 0; at < bytes.size(); at += 3) {
    std::uint32_t bits = 0;
    for (std::size_t i = at; i < at + 3; ++i) bits = bits << 8U | (i < bytes.size() ? bytes[i] : 0U);
    for (std::size_t i = 0; i < 4; ++i) packed += at + i <= bytes.size() ? kDigits[bits >> (18 - 6 * i) & 63U] : '=';
  }
  return packed;
}

}  // namespace kelpie::report
