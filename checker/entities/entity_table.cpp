#include "checker/entities/entity_table.h"

#include <algorithm>
#include <tuple>

#include "checker/base/assert.h"

namespace kelpie::entities {

namespace {

constexpr std::size_t kKeysPerLive = 64;

// Keeps those that have been silent longest.
void KeepOldest(std::size_t count, std::vector<EntityTable::Entry*>& entries) {
  std::ranges::sort(entries, {},
                    [](const EntityTable::Entry* entry) { return std::tie(entry->second.last.index, entry->first); });
  entries.resize(std::min(count, entries.size()));
}

}  // namespace

EntityTable::EntityTable(const driver::EntityOptions& options)
    : keys_max_((options.keys_max + kPartitionCount - 1) / kPartitionCount),
      live_max_(std::max<std::size_t>(keys_max_ / kKeysPerLive, 1)) {}

EntityTable::Entry* EntityTable::Add(std::size_t partition, const std::string& key) {
  Partition& own = partitions_[partition];
  const std::size_t size = own.entries.size();
  if (size >= keys_max_) Forget(own);
  if (size >= keys_max_ && own.entries.size() == size) return nullptr;
  Entry& entry = *own.entries.try_emplace(key).first;
  entry.second.partition = static_cast<std::uint8_t>(partition);
  return &entry;
}

void EntityTable::Forget(Partition& partition) {
  std::vector<Entry*> ended;
  for (Entry& entry : partition.entries) {
    const Slot& slot = entry.second;
    if (!slot.is_due && !slot.live && (slot.parked == nullptr || slot.parked->second.is_done)) ended.push_back(&entry);
  }
  // Finding them costs a look at all, so a few are not worth it.
  if (ended.size() < partition.entries.size() / 16) return;
  KeepOldest(std::max(ended.size() / 4, partition.entries.size() / 16) + 1, ended);
  for (Entry* const entry : ended) {
    Clear(*entry);
    partition.entries.erase(partition.entries.find(entry->first));
  }
  partition.forgotten_count += ended.size();
}

Entity& EntityTable::MakeLive(Entry& entry, Entity entity) {
  Clear(entry);
  Slot& slot = entry.second;
  std::vector<Entry*>& live = partitions_[slot.partition].live;
  slot.live_index = static_cast<std::uint32_t>(live.size());
  live.push_back(&entry);
  slot.live = std::make_unique<Entity>(std::move(entity));
  return *slot.live;
}

void EntityTable::Park(Entry& entry, std::string bytes, bool is_done) {
  Clear(entry);
  auto shared = parked_.find(bytes);
  if (shared == parked_.end()) shared = parked_.emplace(std::move(bytes), ParkedUse{.is_done = is_done});
  ++shared->second.count;
  entry.second.parked = &*shared;
}

void EntityTable::Clear(Entry& entry) {
  Slot& slot = entry.second;
  if (slot.live) {
    std::vector<Entry*>& live = partitions_[slot.partition].live;
    KELPIE_ASSERT(live[slot.live_index] == &entry, "a live entity knows its place in the list");
    live.back()->second.live_index = slot.live_index;
    live[slot.live_index] = live.back();
    live.pop_back();
    slot.live.reset();
  }
  if (slot.parked != nullptr && --slot.parked->second.count == 0) parked_.erase(PlaceOf(*slot.parked));
  slot.parked = nullptr;
}

EntityTable::ParkedStates::iterator EntityTable::PlaceOf(const ParkedStates::value_type& parked) {
  auto place = parked_.equal_range(parked.first).first;
  while (&*place != &parked) ++place;
  return place;
}

std::vector<EntityTable::Entry*> EntityTable::Surplus(std::size_t partition) const {
  const std::vector<Entry*>& live = partitions_[partition].live;
  if (live.size() <= live_max_) return {};
  std::vector<Entry*> oldest = live;
  KeepOldest(live.size() / 2, oldest);
  return oldest;
}

std::vector<EntityTable::Entry*> EntityTable::LiveEntries() const {
  std::vector<Entry*> live;
  for (const Partition& partition : partitions_) live.insert(live.end(), partition.live.begin(), partition.live.end());
  return live;
}

std::vector<EntityTable::ParkedStates::value_type*> EntityTable::AllParked() {
  std::vector<ParkedStates::value_type*> all;
  all.reserve(parked_.size());
  for (ParkedStates::value_type& parked : parked_) all.push_back(&parked);
  return all;
}

// The node keeps its address, so the slots need not be visited.
void EntityTable::ReplaceParked(ParkedStates::value_type& parked, std::string bytes) {
  if (bytes == parked.first) return;
  ParkedStates::node_type node = parked_.extract(PlaceOf(parked));
  node.key() = std::move(bytes);
  parked_.insert(std::move(node));
}

}  // namespace kelpie::entities
