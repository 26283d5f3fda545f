#include "impl/torture/lost_files.h"

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <system_error>

#include "impl/server/posix.h"

namespace kelpie::torture {
namespace {

constexpr std::size_t kDamagedBytes = 8;  // more than the padding at the end of a block of RocksDB's log

bool RefusesWithout(LocalCluster& cluster, const std::string& node, const std::filesystem::path& path,
                    bool is_recorded) {
  const std::filesystem::path hidden = std::filesystem::path(cluster.DataPath(node)) / "taken";
  std::filesystem::rename(path, hidden);
  const bool has_refused = cluster.RefusesToStart(node, is_recorded);
  if (has_refused) std::filesystem::rename(hidden, path);
  return has_refused;
}

}  // namespace

void Overwrite(const std::filesystem::path& path, const std::string& bytes) {
  std::ofstream file(path, std::ios::binary);
  if (!(file << bytes << std::flush)) throw std::system_error(errno, std::generic_category(), path);
}

StoreLog NewestStoreLog(const std::filesystem::path& data) {
  std::filesystem::path newest;
  for (const std::filesystem::directory_entry& entry : std::filesystem::directory_iterator(data / "store")) {
    if (entry.path().extension() == ".log") newest = std::max(newest, entry.path());
  }
  std::error_code error;
  const std::uint64_t size_bytes = std::filesystem::file_size(newest, error);
  return {newest, error ? 0 : size_bytes};
}

bool RefusesWithoutWal(LocalCluster& cluster, const std::string& node) {
  return RefusesWithout(cluster, node, cluster.DataPath(node) + "/wal", true);
}

// A node that records compares the store with its records. These processes do not, so that only the node's own guards
// can stop them.
void RequireRefusalsWithoutStoreFiles(LocalCluster& cluster, const std::string& node, const StoreLog& log,
                                      sim::Random& random) {
  const auto require = [&node](bool has_refused, const std::string& loss) {
    if (!has_refused) throw CrashedError(node + " started although " + loss);
  };
  require(RefusesWithout(cluster, node, log.path.parent_path(), false), "its store was missing");
  require(RefusesWithout(cluster, node, log.path, false), log.path.string() + " was missing");
  const auto whole = server::ReadWholeFile(log.path);
  if (!whole) throw StalledError(whole.error());
  const std::size_t offset = random.Below(log.size_bytes);
  Overwrite(log.path, whole->substr(0, offset));
  require(cluster.RefusesToStart(node, false), log.path.string() + " was cut off at byte " + std::to_string(offset));
  std::string damaged = *whole;
  for (std::size_t at = offset; at < std::min(offset + kDamagedBytes, damaged.size()); ++at) {
    damaged[at] = static_cast<char>(~damaged[at]);
  }
  Overwrite(log.path, damaged);
  require(cluster.RefusesToStart(node, false), log.path.string() + " was damaged at byte " + std::to_string(offset));
  Overwrite(log.path, *whole);
}

}  // namespace kelpie::torture
