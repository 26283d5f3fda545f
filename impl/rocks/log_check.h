// Distinguishes a torn write at the end of RocksDB's log from damage to an acknowledged batch.
//
//   const LogEnd end = FindLogEnd(bytes);
//   if (end.has_later_batch || end.whole_bytes < acknowledged_bytes) ...   // damaged; otherwise at most torn
//
// The store writes a batch only after the one before it is synced. A bad record that precedes another batch was
// therefore acknowledged. The format is LevelDB's log format, which RocksDB uses unless it recycles logs.
#pragma once

#include <cstdint>
#include <string_view>

namespace kelpie::store {

struct LogEnd {
  std::uint64_t whole_bytes = 0;  // the log consists of whole batches up to this offset
  bool has_later_batch = false;   // another batch starts after the first bad record
};

// O(bytes), and one checksum for each offset after the first bad record that looks like the start of a batch.
[[nodiscard]] LogEnd FindLogEnd(std::string_view bytes);

}  // namespace kelpie::store
