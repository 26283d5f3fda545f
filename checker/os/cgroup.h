// The memory limit that Linux's control groups, of version 1 or 2, put on this process.
#pragma once

#include <cstdint>
#include <string>

namespace kelpie::os {

// The lowest limit of the process's group and of the groups above it; UINT64_MAX if there is none.
// `root` is put before the paths /proc and /sys.
[[nodiscard]] std::uint64_t CgroupMemoryBytesMax(const std::string& root = "");

}  // namespace kelpie::os
