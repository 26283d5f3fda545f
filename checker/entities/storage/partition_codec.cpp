#include "checker/entities/storage/partition_codec.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "checker/base/assert.h"
#include "checker/entities/storage/state_codec.h"

namespace kelpie::entities {

using Entry = EntityTable::Entry;

void SavePartition(EntityTable& table, std::size_t partition, refine::Stepper& stepper, ByteWriter& io) {
  const std::vector<Entry*> entries = table.EntriesOf(partition);
  io(partition, table.forgotten(partition), entries.size());
  for (const Entry* const entry : entries) {
    const auto& [key, slot] = *entry;
    KELPIE_ASSERT(!slot.own_state, "a group that is saved has the whole states of its entities");
    io(key, slot.times, slot.last, slot.line_count, slot.is_due, slot.live != nullptr, slot.parked != nullptr);
    if (slot.live) io(*slot.live, EncodeStatesOf(*slot.live, stepper));
    if (slot.parked != nullptr) io(slot.parked->first, slot.parked->second.is_done);
  }
}

std::vector<Entry*> RestorePartition(ByteReader& io, const std::function<bool(std::size_t)>& is_own,
                                     refine::Stepper& stepper, EntityTable& table) {
  const std::size_t partition = io.Read<std::size_t>() % kPartitionCount;
  const bool is_kept = is_own(partition);
  if (auto forgotten = io.Read<ForgottenKeys>(); is_kept) table.forgotten(partition) = std::move(forgotten);
  std::vector<Entry*> entries;
  for (auto left = io.Read<std::size_t>(); left > 0; --left) {
    std::string key;
    EntityTable::Slot slot{.partition = static_cast<std::uint8_t>(partition)};
    bool is_live = false;
    bool is_parked = false;
    Entity entity;
    std::string_view states;
    io(key, slot.times, slot.last, slot.line_count, slot.is_due, is_live, is_parked);
    if (is_live) io(entity, states);
    if (is_parked) io(states, entity.is_done);
    if (!is_kept) continue;
    Entry& entry = *entries.emplace_back(&table.Insert(HashOfKey(key), key));
    entry.second = std::move(slot);
    if (is_parked) table.Park(entry, std::string(states), entity.is_done);
    if (is_live) DecodeStatesOf(states, stepper, table.MakeLive(entry, std::move(entity)));
  }
  return entries;
}

}  // namespace kelpie::entities
