// Finds the actors that exist, which are those that have ever had an owner.
//
//   const auto status = StatusOfAll(client, deadline_ms);
//
// The store has no list of them, so this reads the grants of every node (impl/machines/node/node_rows.h), newest first.
// Cost: one read for every 100 grants and releases.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "impl/server/cluster_client.h"

namespace kelpie::server {

// What a cluster has stored that was founded without --actors. These are listed only if they exist.
[[nodiscard]] inline std::vector<std::string> DefaultFoundingActors() { return {"a1", "a2", "a3", "a4"}; }

// Lists the actors of `kelpie node --actors`, and then the others by name.
// Stops at wire::kActorsMax actors, or when half of the time is up. Requires: the client is open.
[[nodiscard]] RequestResult<ClusterStatus> StatusOfAll(ClusterClient& client, std::int64_t deadline_ms);

}  // namespace kelpie::server
