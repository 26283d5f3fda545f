#include "trace/file/decompressor.h"

#include <isa-l/igzip_lib.h>
#include <zstd.h>

#include <algorithm>
#include <cstdint>

namespace kelpie::trace::file {

namespace {

class GzipDecompressor final : public Decompressor {
 public:
  GzipDecompressor() { BeginMember(); }

  std::string Run(std::string_view& packed, char* out, std::size_t size, std::size_t& written) override {
    constexpr std::size_t kPieceBytesMax = 1U << 30U;  // the library counts in 32 bits
    written = 0;
    if (is_complete_) {
      packed.remove_prefix(std::min(packed.find_first_not_of('\0'), packed.size()));  // gzip allows padding
      if (packed.empty()) return "";
      BeginMember();
    }
    const auto offered = static_cast<std::uint32_t>(std::min(packed.size(), kPieceBytesMax));
    const auto room = static_cast<std::uint32_t>(std::min(size, kPieceBytesMax));
    state_.next_in = reinterpret_cast<std::uint8_t*>(const_cast<char*>(packed.data()));
    state_.avail_in = offered;
    state_.next_out = reinterpret_cast<std::uint8_t*>(out);
    state_.avail_out = room;
    int code = has_header_ ? ISAL_DECOMP_OK : isal_read_gzip_header(&state_, &header_);
    has_header_ = code == ISAL_DECOMP_OK;
    if (has_header_) code = isal_inflate(&state_);
    packed.remove_prefix(offered - state_.avail_in);
    written = room - state_.avail_out;
    is_complete_ = has_header_ && state_.block_state == ISAL_BLOCK_FINISH;
    if (code == ISAL_DECOMP_OK || code == ISAL_END_INPUT) return "";
    return code == ISAL_INCORRECT_CHECKSUM ? "gzip: the checksum is wrong" : "gzip: the data is invalid";
  }

 private:
  void BeginMember() {
    isal_inflate_init(&state_);
    state_.crc_flag = ISAL_GZIP_NO_HDR_VER;
    header_ = {};
    isal_gzip_header_init(&header_);
    has_header_ = false;
  }

  inflate_state state_{};
  isal_gzip_header header_{};
  bool has_header_ = false;
};

class ZstdDecompressor final : public Decompressor {
 public:
  explicit ZstdDecompressor(std::size_t prefix_bytes) : prefix_bytes_(prefix_bytes), prefix_left_(prefix_bytes) {}

  std::string Run(std::string_view& packed, char* out, std::size_t size, std::size_t& written) override {
    written = 0;
    if (!context_) return "zstd: no memory";
    if (is_complete_ && packed.empty()) return "";
    const std::size_t passed = std::min(prefix_left_, packed.size());
    packed.remove_prefix(passed);
    prefix_left_ -= passed;
    is_complete_ = false;
    if (prefix_left_ > 0) return "";
    ZSTD_inBuffer from{packed.data(), packed.size(), 0};
    ZSTD_outBuffer to{out, size, 0};
    const std::size_t code = ZSTD_decompressStream(context_.get(), &to, &from);
    if (ZSTD_isError(code) != 0) return std::string("zstd: ") + ZSTD_getErrorName(code);
    packed.remove_prefix(from.pos);
    written = to.pos;
    is_complete_ = code == 0;
    if (is_complete_) prefix_left_ = prefix_bytes_;
    return "";
  }

 private:
  std::size_t prefix_bytes_;  // before each frame
  std::size_t prefix_left_;
  std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> context_{ZSTD_createDCtx(), &ZSTD_freeDCtx};
};

}  // namespace

std::unique_ptr<Decompressor> Decompressor::For(std::string_view first_bytes) {
  if (first_bytes.starts_with("\x1F\x8B\x08")) return std::make_unique<GzipDecompressor>();
  // The second begins a skippable frame, which pzstd writes first.
  if (first_bytes.starts_with("\x28\xB5\x2F\xFD") || first_bytes.starts_with("\x50\x2A\x4D\x18"))
    return std::make_unique<ZstdDecompressor>(0);
  if (first_bytes.starts_with('\0') && first_bytes.find("\x28\xB5\x2F\xFD") == kLengthBytes)
    return std::make_unique<ZstdDecompressor>(kLengthBytes);
  return nullptr;
}

}  // namespace kelpie::trace::file
