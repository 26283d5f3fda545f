// The sizes, limits and times of simulated nodes, as a seed draws them.
//
//   const RunSettings run = DrawRunSettings(random);
//   DrawLimits(random.Split("n1/2"), options);
//
// Every draw is a legal configuration. A limit is small in a minority of draws, so that short runs reach it, and most
// runs still make progress.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "impl/machines/node/node_types.h"
#include "impl/sim/random.h"
#include "impl/wal/log.h"

namespace kelpie::cluster {

struct RunSettings {
  std::size_t window = 0;  // all nodes of a cluster have the same
  bool has_mixed_ttls = false;
  bool has_many_founders = false;  // as on etcd, every node founds the cluster if the store has none
};

[[nodiscard]] RunSettings DrawRunSettings(sim::Random random);
// Of one process in a run with mixed TTLs.
[[nodiscard]] std::int64_t DrawTtlMs(sim::Random random, std::int64_t ttl_ms_max);
// Of one process. Requires: options.ttl_ms is set.
void DrawLimits(sim::Random random, machines::NodeOptions& options);
// Of one node's disk.
[[nodiscard]] wal::LogOptions DrawLogOptions(sim::Random random, const std::string& cluster);

}  // namespace kelpie::cluster
