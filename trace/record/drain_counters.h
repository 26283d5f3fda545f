// What a drain has written. A recorder and a recovery both report it.
#pragma once

#include <cstdint>

namespace kelpie::trace::record {

struct DrainCounters {
  std::uint64_t event_count = 0;       // taken from rings
  std::uint64_t lost_count = 0;        // reported as lost; the highest ticket count means at least so many
  std::uint64_t hole_count = 0;        // seqs taken by threads that were killed before they published
  std::uint64_t unwritable_count = 0;  // events no format can carry, written as lost(1)
  std::uint64_t torn_bytes = 0;        // cut off from files that end in half a frame
};

}  // namespace kelpie::trace::record
