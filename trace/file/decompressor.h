// Decompresses a gzip or zstd stream piece by piece. Private to this library.
//
//   if (auto decompressor = Decompressor::For(first_bytes)) decompressor->Run(packed, out, size, written);
//
// Members and frames that follow each other are one stream. Memory: the window of the format, at most 128 MiB.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace kelpie::trace::file {

class Decompressor {
 public:
  static constexpr std::size_t kMagicBytes = 4;
  static constexpr std::size_t kLengthBytes = 4;  // before each zstd frame of OpenTelemetry's file exporter

  // Null if the bytes begin neither format.
  [[nodiscard]] static std::unique_ptr<Decompressor> For(std::string_view first_bytes);
  Decompressor() = default;
  Decompressor(const Decompressor&) = delete;
  Decompressor& operator=(const Decompressor&) = delete;
  virtual ~Decompressor() = default;

  // Removes bytes from the front of `packed` and writes at most `size` bytes. If it writes none and leaves `packed`
  // empty, it needs more input. Returns what is wrong with the data, or an empty string.
  [[nodiscard]] virtual std::string Run(std::string_view& packed, char* out, std::size_t size,
                                        std::size_t& written) = 0;
  // Whether the stream may end here.
  [[nodiscard]] bool is_complete() const { return is_complete_; }

 protected:
  bool is_complete_ = false;
};

}  // namespace kelpie::trace::file
