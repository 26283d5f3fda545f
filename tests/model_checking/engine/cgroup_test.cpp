// The memory limit of control groups, read from a folder that stands in for the system's files.
#include "checker/os/cgroup.h"

#include <gtest/gtest.h>

#include "tests/support/temp_dir.h"

namespace kelpie::os::cgroup_test {
namespace {

TEST(CgroupTest, TheLowestLimitAboveTheProcessCounts) {
  const test::TempDir root;
  root.Write("proc/self/cgroup", "0::/outer/job:1\n");
  root.Write("sys/fs/cgroup/outer/job:1/memory.max", "max\n");
  root.Write("sys/fs/cgroup/other/memory.max", "1000\n");
  EXPECT_EQ(CgroupMemoryBytesMax(root.path()), UINT64_MAX);
  root.Write("sys/fs/cgroup/outer/job:1/memory.max", "3000\n");
  EXPECT_EQ(CgroupMemoryBytesMax(root.path()), 3000U);
  root.Write("sys/fs/cgroup/outer/memory.max", "2000\n");
  EXPECT_EQ(CgroupMemoryBytesMax(root.path()), 2000U);
}

TEST(CgroupTest, Version1IsReadInsideAndOutsideAContainer) {
  const test::TempDir root;
  root.Write("proc/self/cgroup", "4:memory:/job\n3:cpu,cpuacct:/other\n0::/\n");
  root.Write("sys/fs/cgroup/memory/other/memory.limit_in_bytes", "1000\n");
  root.Write("sys/fs/cgroup/memory/memory.limit_in_bytes", "3000\n");
  EXPECT_EQ(CgroupMemoryBytesMax(root.path()), 3000U);
  root.Write("sys/fs/cgroup/memory/job/memory.limit_in_bytes", "2000\n");
  EXPECT_EQ(CgroupMemoryBytesMax(root.path()), 2000U);
}

TEST(CgroupTest, TheTopGroupCountsWithoutAListOfGroups) {
  const test::TempDir root;
  EXPECT_EQ(CgroupMemoryBytesMax(root.path()), UINT64_MAX);
  root.Write("sys/fs/cgroup/memory.max", "3000\n");
  EXPECT_EQ(CgroupMemoryBytesMax(root.path()), 3000U);
}

}  // namespace
}  // namespace kelpie::os::cgroup_test
