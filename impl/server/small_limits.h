// Small limits and caches for a real process, so that a short test reaches the code behind them.
//
//   LowerLimits(config.limits_seed, options);
//
// The seed selects which limits are lowered, and how far. The seed 0 changes nothing.
#pragma once

#include <cstdint>

#include "impl/machines/node/node_types.h"
#include "impl/rocks/rocks_store.h"
#include "impl/wal/log.h"

namespace kelpie::server {

// Requires: the options have their TTL.
void LowerLimits(std::uint64_t seed, machines::NodeOptions& options);
void LowerLimits(std::uint64_t seed, wal::LogOptions& options);
void LowerLimits(std::uint64_t seed, store::RocksOptions& options, std::uint64_t& commits_kept_max);

}  // namespace kelpie::server
