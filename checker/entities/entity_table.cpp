#include "checker/entities/entity_table.h"

#include <algorithm>
#include <tuple>

#include "checker/base/assert.h"

namespace kelpie::entities {

namespace {

constexpr std::size_t kKeysPerLive = 64;
// The size of a generation of ForgottenKeys.
constexpr std::size_t kHashesPerKey = 4;
constexpr std::size_t kHashesMin = 4'096;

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

EntityTable::Entry* EntityTable::Find(std::uint64_t hash, const std::string& key) const {
  const std::vector<Cell>& cells = partitions_[PartitionOf(hash)].cells;
  std::size_t at = hash & (cells.size() - 1);
  while (cells[at].entry && (cells[at].hash != hash || cells[at].entry->first != key))
    at = (at + 1) & (cells.size() - 1);
  return cells[at].entry.get();
}

void EntityTable::Prefetch(std::uint64_t hash, std::size_t step) const {
  constexpr std::size_t kLineBytes = 64;
  const auto fetch = [](const void* begin, std::size_t size) {
    for (std::size_t at = 0; at < size; at += kLineBytes) __builtin_prefetch(static_cast<const char*>(begin) + at);
  };
  const std::vector<Cell>& cells = partitions_[PartitionOf(hash)].cells;
  std::size_t at = hash & (cells.size() - 1);
  if (step == 0) return fetch(&cells[at], 1);
  while (cells[at].entry && cells[at].hash != hash) at = (at + 1) & (cells.size() - 1);
  const Entry* const entry = cells[at].entry.get();
  if (entry == nullptr) return;
  if (step == 1) return fetch(entry, sizeof(Entry));
  const Entity* const entity = entry->second.live.get();
  if (step == 2) fetch(entry->first.data(), 1);
  if (entity == nullptr) return;
  if (step == 2) return fetch(entity, sizeof(Entity));
  if (entity->frontier.empty()) return;
  if (step == 4) return fetch(entity->frontier.front().state.data(), kLineBytes + 1);
  fetch(entity->frontier.data(), sizeof(refine::Candidate));
  fetch(entity->kept.lines.data() + entity->kept.lines.size(), 1);
}

void EntityTable::Place(Cell cell, Partition& partition) {
  std::vector<Cell>& cells = partition.cells;
  std::size_t at = cell.hash & (cells.size() - 1);
  while (cells[at].entry) at = (at + 1) & (cells.size() - 1);
  cells[at] = std::move(cell);
}

EntityTable::Entry& EntityTable::Insert(std::uint64_t hash, std::string key) {
  Partition& partition = partitions_[PartitionOf(hash)];
  if (4 * ++partition.size > 3 * partition.cells.size()) {
    for (Cell& cell : std::exchange(partition.cells, std::vector<Cell>(2 * partition.cells.size()))) {
      if (cell.entry) Place(std::move(cell), partition);
    }
  }
  auto entry = std::make_unique<Entry>(std::move(key), Slot{.partition = static_cast<std::uint8_t>(PartitionOf(hash))});
  Entry& added = *entry;
  Place({hash, std::move(entry)}, partition);
  return added;
}

EntityTable::Entry* EntityTable::Add(std::uint64_t hash, const std::string& key) {
  const bool is_full = partitions_[PartitionOf(hash)].size >= keys_max_ && !Forget(PartitionOf(hash));
  return is_full ? nullptr : &Insert(hash, key);
}

std::vector<EntityTable::Entry*> EntityTable::EntriesOf(std::size_t partition) const {
  std::vector<Entry*> entries;
  for (const Cell& cell : partitions_[partition].cells) {
    if (cell.entry) entries.push_back(cell.entry.get());
  }
  return entries;
}

bool EntityTable::Forget(std::size_t number) {
  Partition& partition = partitions_[number];
  std::vector<Entry*> ended = EntriesOf(number);
  std::erase_if(ended, [](const Entry* entry) {
    const Slot& slot = entry->second;
    return slot.is_due || slot.live || (slot.parked != nullptr && !slot.parked->second.is_done);
  });
  // Finding them costs a look at all, so a few are not worth it.
  if (ended.size() <= partition.size / 16) return false;
  KeepOldest(std::max(ended.size() / 4, partition.size / 16) + 1, ended);
  std::ranges::sort(ended);
  std::vector<std::uint64_t>& hashes = partition.forgotten.newer;
  if (hashes.size() >= std::max(kHashesPerKey * keys_max_, kHashesMin))
    partition.forgotten.older = std::exchange(hashes, {});
  hashes.reserve(hashes.size() + ended.size());
  for (Cell& cell : std::exchange(partition.cells, std::vector<Cell>(partition.cells.size()))) {
    if (!cell.entry) continue;
    if (std::ranges::binary_search(ended, cell.entry.get())) {
      Clear(*cell.entry);
      DropTimer(*cell.entry);
      hashes.push_back(cell.hash);
    } else {
      Place(std::move(cell), partition);
    }
  }
  const auto added = hashes.end() - std::ssize(ended);
  std::sort(added, hashes.end());
  std::inplace_merge(hashes.begin(), added, hashes.end());
  partition.size -= ended.size();
  partition.forgotten.count += ended.size();
  return true;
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
  const bool has_timer = entry.second.timer != nullptr;
  ParkedStates& parked = has_timer ? parked_with_timers_ : parked_;
  auto shared = parked.find(bytes);
  if (shared == parked.end())
    shared = parked.emplace(std::move(bytes), ParkedUse{.is_done = is_done, .has_timers = has_timer});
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
  if (slot.parked != nullptr && --slot.parked->second.count == 0)
    (slot.parked->second.has_timers ? parked_with_timers_ : parked_).erase(PlaceOf(*slot.parked));
  if (slot.parked != nullptr) slot.own_state.reset();
  slot.parked = nullptr;
}

EntityTable::ParkedStates::iterator EntityTable::PlaceOf(const ParkedStates::value_type& parked) {
  auto place = (parked.second.has_timers ? parked_with_timers_ : parked_).equal_range(parked.first).first;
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

void EntityTable::Regroup(const std::function<void(Entry&, const ParkedStates::value_type&)>& park) {
  const ParkedStates dissolved = std::exchange(parked_, {});
  for (std::size_t partition = 0; partition < kPartitionCount; ++partition) {
    for (Entry* const entry : EntriesOf(partition)) {
      ParkedStates::value_type*& group = entry->second.parked;
      if (group != nullptr && !group->second.has_timers) park(*entry, *std::exchange(group, nullptr));
    }
  }
}

std::size_t EntityTable::size() const {
  std::size_t count = 0;
  for (const Partition& partition : partitions_) count += partition.size;
  return count;
}

// The node keeps its address, so the slots need not be visited.
void EntityTable::ReplaceParked(ParkedStates::value_type& parked, std::string bytes) {
  if (bytes == parked.first) return;
  ParkedStates::node_type node = parked_.extract(PlaceOf(parked));
  node.key() = std::move(bytes);
  parked_.insert(std::move(node));
}

EntityTable::Timer& EntityTable::SetTimer(Entry& entry, std::int64_t low, std::int64_t high) {
  std::unique_ptr<Timer>& timer = entry.second.timer;
  if (!timer) timer = std::make_unique<Timer>(Timer{.low = lows_.end(), .high = highs_.emplace(high, &entry)});
  if (timer->low != lows_.end()) lows_.erase(timer->low);
  timer->low = low == INT64_MIN ? lows_.end() : lows_.emplace(low, &entry);
  if (timer->high->first == high) return *timer;
  TimerQueue::node_type node = highs_.extract(timer->high);
  node.key() = high;
  timer->high = highs_.insert(std::move(node));
  return *timer;
}

void EntityTable::DropTimer(Entry& entry) {
  const std::unique_ptr<Timer> timer = std::move(entry.second.timer);
  if (timer && timer->low != lows_.end()) lows_.erase(timer->low);
  if (timer) highs_.erase(timer->high);
}

std::vector<EntityTable::Entry*> EntityTable::DueEntries(std::int64_t time, bool goes_back) const {
  std::vector<Entry*> due;
  for (auto high = highs_.begin(); high != highs_.end() && high->first <= time; ++high) due.push_back(high->second);
  for (auto low = lows_.upper_bound(time); low != lows_.end() && (goes_back || low->first != Timer::kWhenBack); ++low) {
    if (low->second->second.timer->high->first > time) due.push_back(low->second);
  }
  return due;
}

}  // namespace kelpie::entities
