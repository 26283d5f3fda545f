// The entities of one partition of the table as bytes, for a checkpoint. Timekeeper saves their timers.
//
//   SavePartition(table, partition, stepper, io);
//   for (Entry* entry : RestorePartition(io, is_own, stepper, table)) ...
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "checker/entities/entity_table.h"
#include "checker/refine/stepper.h"

namespace kelpie::entities {

void SavePartition(EntityTable& table, std::size_t partition, refine::Stepper& stepper, ByteWriter& io);

// Reads one partition. If `is_own` holds for its number, the table gets its entities, and the result lists them.
[[nodiscard]] std::vector<EntityTable::Entry*> RestorePartition(ByteReader& io,
                                                                const std::function<bool(std::size_t)>& is_own,
                                                                refine::Stepper& stepper, EntityTable& table);

}  // namespace kelpie::entities
