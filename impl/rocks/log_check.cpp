#include "impl/rocks/log_check.h"

#include <isa-l/crc.h>

#include <bit>
#include <cstddef>
#include <optional>

namespace kelpie::store {
namespace {

constexpr std::size_t kLogBlockBytes = 32768;
constexpr std::size_t kFragmentHeaderBytes = 7;  // checksum (4), size (2), type (1)
constexpr std::uint32_t kChecksumMask = 0xa282ead8;

enum FragmentType : std::uint8_t { kFull = 1, kFirst = 2, kMiddle = 3, kLast = 4 };

struct Fragment {
  std::size_t end = 0;
  bool starts_batch = false;
  bool ends_batch = false;
};

std::uint32_t LittleEndian(std::string_view bytes) {
  std::uint32_t number = 0;
  for (std::size_t i = 0; i < bytes.size(); ++i) number |= std::uint32_t{static_cast<std::uint8_t>(bytes[i])} << 8 * i;
  return number;
}

std::optional<Fragment> FragmentAt(std::string_view bytes, std::size_t offset) {
  const std::string_view rest = bytes.substr(offset, kLogBlockBytes - offset % kLogBlockBytes);
  if (rest.size() < kFragmentHeaderBytes) return std::nullopt;
  const std::size_t size_bytes = LittleEndian(rest.substr(4, 2));
  const std::uint32_t type = LittleEndian(rest.substr(6, 1));
  if (type < kFull || type > kLast || kFragmentHeaderBytes + size_bytes > rest.size()) return std::nullopt;
  auto* covered = reinterpret_cast<unsigned char*>(const_cast<char*>(rest.data() + 6));
  const std::uint32_t checksum = ~crc32_iscsi(covered, static_cast<int>(size_bytes + 1), ~0U);
  if (std::rotr(checksum, 15) + kChecksumMask != LittleEndian(rest.substr(0, 4))) return std::nullopt;
  return Fragment{offset + kFragmentHeaderBytes + size_bytes, type == kFull || type == kFirst,
                  type == kFull || type == kLast};
}

}  // namespace

LogEnd FindLogEnd(std::string_view bytes) {
  LogEnd end;
  std::size_t offset = 0;
  while (offset < bytes.size()) {
    const std::size_t left_in_block = kLogBlockBytes - offset % kLogBlockBytes;
    if (left_in_block < kFragmentHeaderBytes) {
      offset += left_in_block;
      continue;
    }
    const std::optional<Fragment> fragment = FragmentAt(bytes, offset);
    if (!fragment) break;
    offset = fragment->end;
    if (fragment->ends_batch) end.whole_bytes = offset;
  }
  for (; offset < bytes.size() && !end.has_later_batch; ++offset) {
    const std::optional<Fragment> fragment = FragmentAt(bytes, offset);
    end.has_later_batch = fragment && fragment->starts_batch;
  }
  return end;
}

}  // namespace kelpie::store
