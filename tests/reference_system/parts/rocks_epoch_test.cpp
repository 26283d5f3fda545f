// A store that forgets: backups that are restored, and commits that were answered before they were synced. What was
// granted or read in the time that is forgotten must fit nothing afterwards.
#include <gtest/gtest.h>

#include <string>

#include "impl/rocks/rocks_store.h"
#include "tests/reference_system/parts/lossy_files.h"
#include "tests/support/mentions.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test::rocks_epoch_test {
namespace {

using store::OpenedStore;
using store::Outcome;
using store::Refusal;
using store::RocksOptions;
using store::RocksStore;

class RocksEpochTest : public testing::Test {
 protected:
  [[nodiscard]] std::unique_ptr<RocksStore> Open(const RocksOptions& options) const {
    OpenedStore opened = RocksStore::Open(options);
    EXPECT_TRUE(opened.store) << opened.error;
    return std::move(opened.store);
  }
  // The next version of x, compared with the one that is given; 0: refused.
  std::uint64_t Grant(store::Store& on, std::uint64_t version) {
    const store::TransactionReply reply = on.Commit({{"c", 1, ++number_}, "", {{"x", version}}, {{"x", "mine"}}});
    return reply.outcome == Outcome::kOk ? reply.versions.at("x") : 0;
  }

  const test::TempDir folder_;
  const std::string path_ = folder_.File("store");
  const std::string backup_ = folder_.File("backup");
  std::uint64_t number_ = 0;
};

TEST(VersionTest, EpochsComeFirstAndCountersGoOn) {
  const std::uint64_t third = store::NextVersion(2, 0);
  EXPECT_EQ(third, 3U);
  const std::uint64_t next = store::NextVersion(third, 7);
  EXPECT_EQ(store::EpochOf(next), 7U);
  EXPECT_EQ(store::CounterOf(next), 4U);
  EXPECT_GT(next, store::NextVersion(1000, 6));
  EXPECT_EQ(store::EpochOf(store::NextVersion(1, store::kEpochMax)), store::kEpochMax);
}

TEST_F(RocksEpochTest, NoVersionComesTwiceAfterARestore) {
  std::uint64_t kept = 0;
  std::uint64_t forgotten = 0;
  {
    const auto store = Open({.path = path_});
    kept = Grant(*store, 0);
    ASSERT_EQ(store->Backup(backup_), "");
    forgotten = Grant(*store, kept);
    ASSERT_GT(forgotten, kept);
  }
  const auto restored = Open({.path = backup_, .epoch = 1});
  EXPECT_EQ(restored->epoch(), 1U);
  EXPECT_EQ(Grant(*restored, forgotten), 0U);
  const std::uint64_t next = Grant(*restored, kept);  // what the store still knows goes on
  EXPECT_GT(next, forgotten);
  EXPECT_EQ(store::CounterOf(next), store::CounterOf(forgotten)) << "by its counter alone it would be the same";
  EXPECT_EQ(Grant(*restored, forgotten), 0U);
}

TEST_F(RocksEpochTest, ABackupIsNoStoreUntilAnEpochIsNamed) {
  { ASSERT_EQ(Open({.path = path_, .epoch = 4})->Backup(backup_), ""); }
  EXPECT_THAT(RocksStore::Open({.path = backup_}).error, Mentions("is a backup", "epoch"));
  EXPECT_NE(RocksStore::Open({.path = backup_, .epoch = 4}).error.find("at least 5 is needed"), std::string::npos);
  EXPECT_NE(RocksStore::Open({.path = backup_, .epoch = store::kEpochMax + 1}).error.find("has no epoch above"),
            std::string::npos);
  { EXPECT_EQ(Open({.path = backup_, .epoch = 5})->epoch(), 5U); }
  EXPECT_EQ(Open({.path = backup_})->epoch(), 5U) << "it is a store now, and has its epoch";
  EXPECT_FALSE(RocksStore::Open({.path = backup_, .epoch = 3}).store);
}

TEST_F(RocksEpochTest, ABackupHasTheCommitsOfItsMomentAndTheStoreGoesOn) {
  const auto store = Open({.path = path_});
  std::uint64_t version = 0;
  for (int i = 0; i < 20; ++i) version = Grant(*store, version);
  ASSERT_EQ(store->Backup(backup_), "");
  EXPECT_NE(store->Backup(backup_).find("it is there already"), std::string::npos);
  EXPECT_EQ(Grant(*store, version), 21U);
  const auto restored = Open({.path = backup_, .epoch = 1});
  EXPECT_EQ(restored->commit_version(), 20U);
  EXPECT_EQ(restored->Read({{"r", 1, 1}, {"x"}}).rows.at("x").version, 20U);
}

// Whoever was told of a backup finds it after a loss of power.
TEST_F(RocksEpochTest, ABackupSurvivesALossOfPower) {
  const auto files = std::make_shared<LossyFiles>();
  {
    const auto store = Open({.path = path_, .files = files});
    ASSERT_EQ(Grant(*store, 0), 1U);
    ASSERT_EQ(store->Backup(backup_), "");
    files->CrashAt(0);
  }
  files->LoseUnsynced(Tail::kNothing);
  const auto restored = Open({.path = backup_, .epoch = 1});
  ASSERT_TRUE(restored);
  EXPECT_EQ(restored->commit_version(), 1U);
}

// Without a sync a power failure is a restore that nobody has asked for.
TEST_F(RocksEpochTest, ALostCommitIsNotMistakenForItsSuccessor) {
  std::uint64_t lost = 0;
  const auto files = std::make_shared<LossyFiles>();
  {
    const auto store = Open({.path = path_, .sync = false, .files = files});
    lost = Grant(*store, 0);
    ASSERT_GT(lost, 0U);
    files->CrashAt(files->changes() + 1);
  }
  files->LoseUnsynced(Tail::kNothing);
  const auto store = Open({.path = path_});
  ASSERT_EQ(store->Read({{"r", 1, 1}, {"x"}}).rows.at("x").version, 0U) << "nothing was lost";
  const std::uint64_t next = Grant(*store, 0);
  EXPECT_GT(next, lost);
  EXPECT_EQ(Grant(*store, lost), 0U);
}

// A store that may have lost commits needs another epoch, and there is none behind the last one.
TEST_F(RocksEpochTest, BehindTheLastEpochThereIsNone) {
  { ASSERT_TRUE(Open({.path = path_, .sync = false, .epoch = store::kEpochMax})); }
  const OpenedStore opened = RocksStore::Open({.path = path_});
  EXPECT_FALSE(opened.store);
  EXPECT_NE(opened.error.find("has no epoch above"), std::string::npos) << opened.error;
}

}  // namespace
}  // namespace kelpie::impl_test::rocks_epoch_test
