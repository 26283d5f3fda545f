#include "checker/os/cgroup.h"

#include <algorithm>
#include <fstream>

namespace kelpie::os {

namespace {

// A container may see its own group at `mount`, so the folders of `group` need not exist.
std::uint64_t LowestGroupLimit(const std::string& mount, std::string group, const char* file) {
  std::uint64_t lowest = UINT64_MAX;
  while (true) {
    std::uint64_t limit = 0;  // the file may say "max", which is no number
    if (std::ifstream((mount + group).append(file)) >> limit) lowest = std::min(lowest, limit);
    const std::size_t slash = group.rfind('/');
    if (slash == std::string::npos) return lowest;
    group.resize(slash);
  }
}

}  // namespace

std::uint64_t CgroupMemoryBytesMax(const std::string& root) {
  std::string version1_group;
  std::string version2_group;
  std::ifstream groups(root + "/proc/self/cgroup");
  for (std::string id, controllers, group;
       std::getline(groups, id, ':') && std::getline(groups, controllers, ':') && std::getline(groups, group);) {
    if (controllers.empty()) version2_group = group;
    if (controllers.find("memory") != std::string::npos) version1_group = group;
  }
  return std::min(LowestGroupLimit(root + "/sys/fs/cgroup/memory", version1_group, "/memory.limit_in_bytes"),
                  LowestGroupLimit(root + "/sys/fs/cgroup", version2_group, "/memory.max"));
}

}  // namespace kelpie::os
