// The entities of one thread, by key.
//
//   EntityTable::Entry* entry = table.Find(partition, key);
//   if (entry == nullptr) entry = table.Add(partition, key);
//
// An entity is live (it has its states and its last lines), parked (only its states, as bytes that equal entities
// share), or has failed. A parked entity that is done is retired. The limits hold for each of kPartitionCount
// partitions of the keys, so that what is parked or forgotten does not depend on the number of threads.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/driver/entity_options.h"
#include "checker/entities/entity.h"

namespace kelpie::entities {

inline constexpr std::size_t kPartitionCount = 64;

class EntityTable {
 public:
  struct ParkedUse {
    std::size_t count = 0;
    bool is_done = false;
    bool is_marked = false;  // for the caller
  };
  using ParkedStates = std::unordered_multimap<std::string, ParkedUse>;

  struct Slot {
    std::unique_ptr<Entity> live;
    ParkedStates::value_type* parked = nullptr;
    LineTimes times;               // of its lines; after a failure, of that line
    LinePosition last;             // its last own line
    std::uint64_t line_count = 0;  // of a parked entity
    std::uint32_t live_index = 0;
    std::uint8_t partition = 0;
    bool is_due = false;  // the caller holds a pointer to the entry, so it is not forgotten

    [[nodiscard]] bool has_failed() const { return !live && parked == nullptr; }
  };
  using Entries = std::unordered_map<std::string, Slot>;
  using Entry = Entries::value_type;

  explicit EntityTable(const driver::EntityOptions& options);

  [[nodiscard]] Entry* Find(std::size_t partition, const std::string& key) {
    const auto found = partitions_[partition].entries.find(key);
    return found != partitions_[partition].entries.end() ? &*found : nullptr;
  }
  // A full partition forgets the oldest quarter of its retired and failed entities. Null: it has none.
  [[nodiscard]] Entry* Add(std::size_t partition, const std::string& key);

  Entity& MakeLive(Entry& entry, Entity entity);
  void Park(Entry& entry, std::string bytes, bool is_done);
  // Afterwards it counts as failed.
  void Clear(Entry& entry);
  // Empty, or the half of the partition's live entities that have been silent longest, if it has too many.
  [[nodiscard]] std::vector<Entry*> Surplus(std::size_t partition) const;

  [[nodiscard]] std::vector<Entry*> LiveEntries() const;
  [[nodiscard]] std::vector<ParkedStates::value_type*> AllParked();
  // For all entities that share it.
  void ReplaceParked(ParkedStates::value_type& parked, std::string bytes);
  [[nodiscard]] Entries& entries(std::size_t partition) { return partitions_[partition].entries; }
  [[nodiscard]] std::uint64_t& forgotten_count(std::size_t partition) { return partitions_[partition].forgotten_count; }

 private:
  struct Partition {
    Entries entries;
    std::vector<Entry*> live;
    std::uint64_t forgotten_count = 0;
  };

  void Forget(Partition& partition);
  [[nodiscard]] ParkedStates::iterator PlaceOf(const ParkedStates::value_type& parked);

  std::size_t keys_max_;  // of a partition, like the next
  std::size_t live_max_;
  ParkedStates parked_;
  std::array<Partition, kPartitionCount> partitions_;
};

}  // namespace kelpie::entities
