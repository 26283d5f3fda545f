// Takes files with acknowledged data from a node that is down. A correct node refuses to start, and then gets them
// back.
//
//   if (RefusesWithoutWal(cluster, "n2")) cluster.Start("n2");
//
// A node that does start keeps the loss, so that its clients see it. Each function requires that the node has no
// process, and that its FaultyDisk has no unsynced change.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "impl/sim/random.h"
#include "impl/torture/local_cluster.h"

namespace kelpie::torture {

struct StoreLog {
  std::filesystem::path path;
  std::uint64_t size_bytes = 0;
};

// Returns RocksDB's newest log in a data directory. The node may be running.
[[nodiscard]] StoreLog NewestStoreLog(const std::filesystem::path& data);

// Throws std::system_error.
void Overwrite(const std::filesystem::path& path, const std::string& bytes);

// False: the node runs.
[[nodiscard]] bool RefusesWithoutWal(LocalCluster& cluster, const std::string& node);

// Takes the whole store, its newest log, the end of that log, and some bytes within it, one at a time. Throws
// CrashedError if the node starts. Requires: the store has acknowledged the first `log.size_bytes` of its newest log.
void RequireRefusalsWithoutStoreFiles(LocalCluster& cluster, const std::string& node, const StoreLog& log,
                                      sim::Random& random);

}  // namespace kelpie::torture
