// The log in files of the system: does it ask for every sync that it needs? A loss of power cannot be had here, so the
// log is looked for in what its syncs saw.
#include <gtest/gtest.h>

#include <filesystem>
#include <string>

#include "impl/wal/log.h"
#include "impl/wal/posix_folder.h"
#include "tests/reference_system/parts/synced_files.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test::wal_synced_test {
namespace {

TEST(WalSyncedTest, WhatTheSyncsSawHasAllThatWasConfirmed) {
  const test::TempDir dir;
  const test::TempDir left;
  wal::LogOptions options;
  options.segment_bytes = 1000;
  std::filesystem::create_directory(dir.File("data"));
  const SyncedFiles synced;
  const wal::OpenedFolder opened = wal::OpenFolder(dir.File("data/wal"));
  ASSERT_NE(opened.folder, nullptr) << opened.error;
  wal::Log log(*opened.folder, options);
  ASSERT_TRUE(log.Scan([](const wal::Entry&) {}).ok());
  ASSERT_TRUE(log.Begin().ok());
  for (std::uint64_t number = 1; number <= 60; ++number) {
    ASSERT_TRUE(log.Append("operation " + std::to_string(number)).status.ok());
    ASSERT_TRUE(log.Sync().ok());
    if (number == 40) log.Checkpoint(30);
    const std::string copy = left.File(std::to_string(number));
    synced.Restore(dir.File("data"), copy);
    ASSERT_TRUE(std::filesystem::exists(copy + "/wal")) << "the folder itself has to be durable";
    const wal::OpenedFolder after = wal::OpenFolder(copy + "/wal");
    ASSERT_NE(after.folder, nullptr) << after.error;
    wal::Log found(*after.folder, options);
    const wal::Status scanned = found.Scan([](const wal::Entry&) {});
    ASSERT_TRUE(scanned.ok()) << scanned.text;
    ASSERT_EQ(found.last(), number);
  }
  EXPECT_GT(log.counts().segments_made, 2U);
  EXPECT_GT(log.checkpoint(), 0U);
}

}  // namespace
}  // namespace kelpie::impl_test::wal_synced_test
