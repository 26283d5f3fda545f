// The entities of one thread, by key.
//
//   EntityTable::Entry* entry = table.Find(HashOfKey(key), key);
//   if (entry == nullptr) entry = table.Add(HashOfKey(key), key);
//
// An entity is live (it has its states and its last lines), parked (only its states, as bytes that equal entities
// share), or has failed. A parked entity that is done is retired. The limits hold for each of kPartitionCount
// partitions of the keys, so that what is parked or forgotten does not depend on the number of threads.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/driver/entity_options.h"
#include "checker/entities/entity.h"

namespace kelpie::entities {

inline constexpr std::size_t kPartitionCount = 64;

// From the StableHash of a key, whose high bits vary little between keys that differ at their ends.
[[nodiscard]] inline std::uint64_t MixedHash(std::uint64_t hash) {
  hash *= 0x9e3779b97f4a7c15U;
  return hash ^ (hash >> 32U);
}
[[nodiscard]] inline std::uint64_t HashOfKey(std::string_view key) { return MixedHash(StableHash(key)); }
[[nodiscard]] inline std::size_t PartitionOf(std::uint64_t hash) { return (hash >> 32U) % kPartitionCount; }

// The hashes of the keys that a partition has forgotten last, in two generations. Each is sorted.
struct ForgottenKeys {
  std::uint64_t count = 0;  // also of those that are in neither
  std::vector<std::uint64_t> newer;
  std::vector<std::uint64_t> older;

  [[nodiscard]] bool Contains(std::uint64_t hash) const {
    return std::ranges::binary_search(newer, hash) || std::ranges::binary_search(older, hash);
  }
  [[nodiscard]] bool has_all() const { return count == newer.size() + older.size(); }
};

template <typename Io, OfType<ForgottenKeys> T>
void Transfer(Io& io, T& keys) {
  io(keys.count, keys.newer, keys.older);
}

class EntityTable {
 public:
  struct ParkedUse {
    std::size_t count = 0;
    bool is_done = false;
    bool is_marked = false;  // for the caller
    bool has_timers = false;
  };
  using ParkedStates = std::unordered_multimap<std::string, ParkedUse>;

  struct Slot;
  using Entry = std::pair<const std::string, Slot>;
  using TimerQueue = std::multimap<std::int64_t, Entry*>;
  // The entity is due at a time below `low`, or from `high` on. The other fields are for timekeeper.h.
  struct Timer {
    static constexpr std::int64_t kWhenBack = INT64_MAX;  // as `low`: at any time that goes back

    TimerQueue::iterator low;
    TimerQueue::iterator high;
    std::uint64_t seen = 0;             // the index of the last line that the entity has taken
    std::int64_t time = INT64_MIN;      // with EntityTick: of the last tick that it has taken, or at which it began
    std::optional<std::int64_t> clock;  // of a parked entity, whose states have 0 in its place
    bool has_ticked = false;            // its last line was a tick
  };

  struct Slot {
    std::unique_ptr<Entity> live;
    ParkedStates::value_type* parked = nullptr;
    std::unique_ptr<Timer> timer;
    LineTimes times;                               // of its lines; after a failure, of that line
    LinePosition last;                             // its last own line
    std::uint64_t line_count = 0;                  // of a parked entity
    std::int64_t unchecked_ns = LineTimes::kNone;  // of a failed entity: the latest of its lines
    std::uint32_t live_index = 0;
    std::uint16_t cause = 0;  // of a failed entity, as FailedEntities numbers it
    std::uint8_t partition = 0;
    bool is_due = false;  // the caller holds a pointer to the entry, so it is not forgotten
    // Of a parked entity whose group lacks some of its variables (parked_groups.h).
    std::unique_ptr<std::string> own_state = {};

    [[nodiscard]] bool has_failed() const { return !live && parked == nullptr; }
  };

  explicit EntityTable(const driver::EntityOptions& options);

  [[nodiscard]] Entry* Find(std::uint64_t hash, const std::string& key) const;
  // A full partition forgets the oldest quarter of its retired and failed entities. Null: it has too few of those.
  [[nodiscard]] Entry* Add(std::uint64_t hash, const std::string& key);
  // The same without a limit. Requires: the key is new.
  Entry& Insert(std::uint64_t hash, std::string key);
  // Asks the processor for the memory that a line of this key will need. It lies behind a chain of kPrefetchSteps
  // pointers, and each step needs what the one before has fetched.
  static constexpr std::size_t kPrefetchSteps = 5;
  void Prefetch(std::uint64_t hash, std::size_t step) const;

  Entity& MakeLive(Entry& entry, Entity entity);
  void Park(Entry& entry, std::string bytes, bool is_done);
  // Afterwards it counts as failed.
  void Clear(Entry& entry);
  // Empty, or the half of the partition's live entities that have been silent longest, if it has too many.
  [[nodiscard]] std::vector<Entry*> Surplus(std::size_t partition) const;

  [[nodiscard]] std::vector<Entry*> LiveEntries() const;
  // Of the entities without a timer. Equal ones are adjacent.
  [[nodiscard]] std::vector<ParkedStates::value_type*> AllParked();
  // Dissolves these groups. `park` gets each entity with the group that it had, and must park it again.
  void Regroup(const std::function<void(Entry&, const ParkedStates::value_type&)>& park);
  [[nodiscard]] std::size_t size() const;
  // For all entities that share it.
  void ReplaceParked(ParkedStates::value_type& parked, std::string bytes);
  [[nodiscard]] std::vector<Entry*> EntriesOf(std::size_t partition) const;
  [[nodiscard]] ForgottenKeys& forgotten(std::size_t partition) { return partitions_[partition].forgotten; }

  // An entity gets or loses its timer only while it is not parked, or just before it is parked again.
  Timer& SetTimer(Entry& entry, std::int64_t low, std::int64_t high);
  void DropTimer(Entry& entry);
  [[nodiscard]] std::int64_t LowOf(const Timer& timer) const {
    return timer.low == lows_.end() ? INT64_MIN : timer.low->first;
  }
  [[nodiscard]] std::vector<Entry*> DueEntries(std::int64_t time, bool goes_back) const;
  [[nodiscard]] std::vector<Entry*> EntriesWithTimers() const { return DueEntries(INT64_MAX, false); }

 private:
  struct Cell {
    std::uint64_t hash = 0;
    std::unique_ptr<Entry> entry;
  };
  struct Partition {
    std::vector<Cell> cells = std::vector<Cell>(16);  // open addressing; a power of two
    std::size_t size = 0;
    std::vector<Entry*> live;
    ForgottenKeys forgotten;
  };

  static void Place(Cell cell, Partition& partition);
  // False: it has forgotten none.
  [[nodiscard]] bool Forget(std::size_t number);
  [[nodiscard]] ParkedStates::iterator PlaceOf(const ParkedStates::value_type& parked);

  std::size_t keys_max_;  // of a partition, like the next
  std::size_t live_max_;
  ParkedStates parked_;
  ParkedStates parked_with_timers_;
  TimerQueue lows_;  // without those that are INT64_MIN
  TimerQueue highs_;
  std::array<Partition, kPartitionCount> partitions_;
};

}  // namespace kelpie::entities
