// Opening a store in files: what is missing, damaged, somebody else's or in use is told, and nothing is lost on the
// way.
#include <rocksdb/db.h>

#include <algorithm>
#include <fstream>
#include <utility>
#include <vector>

#include "impl/rocks/open_database.h"
#include "tests/reference_system/parts/rocks_steps.h"
#include "tests/support/mentions.h"

namespace kelpie::impl_test::rocks_opening_test {
namespace {

// Nor does one while a store is opened again, which replaces its log.
TEST_F(RocksStoreTest, NoPowerFailureAtOpeningLosesACommit) {
  for (std::uint64_t change = 1;; ++change) {
    for (const Tail tail : {Tail::kNothing, Tail::kHalf, Tail::kAll}) {
      SCOPED_TRACE("power failure at change " + std::to_string(change));
      Clear();
      { ASSERT_EQ(TakeSteps(*Open(std::make_shared<LossyFiles>()), 10), 10U); }
      const auto files = std::make_shared<LossyFiles>();
      files->CrashAt(change);
      const bool is_over = RocksStore::Open(Options(files)).store != nullptr && files->changes() < change;
      files->LoseUnsynced(tail);
      const auto store = Open(std::make_shared<LossyFiles>());
      ASSERT_TRUE(store);
      EXPECT_EQ(StepsIn(*store), 10U);
      if (!is_over) continue;
      EXPECT_GT(change, 10U);
      return;
    }
  }
}

TEST_F(RocksStoreTest, AnotherClustersStoreIsNotOpened) {
  { ASSERT_TRUE(Open()); }
  RocksOptions options = Options();
  options.cluster = "other";
  const OpenedStore opened = RocksStore::Open(options);
  EXPECT_FALSE(opened.store);
  EXPECT_THAT(opened.error, Mentions(options.path, "cluster kelpie", "not to other"));
}

TEST_F(RocksStoreTest, AStoreInUseIsNotOpened) {
  const auto store = Open();
  const OpenedStore second = RocksStore::Open(Options());
  EXPECT_FALSE(second.store);
  EXPECT_NE(second.error.find("cannot be opened"), std::string::npos) << second.error;
}

class StoreWithEntries : public RocksStoreTest {
 protected:
  // The error of opening a database that has just these entries, or those beside what a new store has.
  std::string ErrorWith(const std::vector<std::pair<std::string, std::string>>& entries) {
    rocksdb::Options options;
    options.create_if_missing = true;
    std::unique_ptr<rocksdb::DB> db;
    EXPECT_TRUE(store::OpenDatabase(options, Options().path, db).ok());
    for (const auto& [key, value] : entries) EXPECT_TRUE(db->Put({}, key, value).ok());
    db.reset();
    const OpenedStore opened = RocksStore::Open(Options());
    EXPECT_FALSE(opened.store);
    return opened.error;
  }
};

TEST_F(StoreWithEntries, ForeignDatabase) { EXPECT_THAT(ErrorWith({{"x", "y"}}), Mentions("not a store")); }

TEST_F(StoreWithEntries, NewerFormat) {
  { ASSERT_TRUE(Open()); }
  const std::string error = ErrorWith({{"m/format", "kelpie.store/2"}});
  EXPECT_NE(error.find("has format kelpie.store/2, this program reads kelpie.store/1"), std::string::npos) << error;
}

TEST_F(StoreWithEntries, DamagedCommitVersion) {
  { ASSERT_TRUE(Open()); }
  EXPECT_NE(ErrorWith({{"m/commit", "seven"}}).find("damaged"), std::string::npos);
}

// Taken for the first epoch, the store would give out versions a second time.
TEST_F(StoreWithEntries, DamagedEpoch) {
  { ASSERT_TRUE(Open()); }
  EXPECT_NE(ErrorWith({{"m/epoch", "seven"}}).find("damaged"), std::string::npos);
}

// A row that cannot be read decides nothing: the store says so and closes, and nothing of the batch is written.
TEST_F(RocksStoreTest, ARowThatIsNoRowClosesTheStore) {
  { ASSERT_EQ(TakeSteps(*Open(), 3), 3U); }
  std::unique_ptr<rocksdb::DB> db;
  ASSERT_TRUE(store::OpenDatabase({}, Options().path, db).ok());
  ASSERT_TRUE(db->Put({}, "r/last", "\x02later").ok());
  db.reset();
  const auto store = Open();
  EXPECT_EQ(store->Read({{"r", 1, 1}, {"last"}}).outcome, Outcome::kFailed);
  const TransactionReply reply = store->Commit(Step(4));
  EXPECT_EQ(reply.outcome, Outcome::kFailed);
  EXPECT_EQ(reply.refusal, Refusal::kUnavailable);
  EXPECT_THAT(store->failure(), Mentions("row last", "format 1"));
}

TEST_F(RocksStoreTest, ADamagedLogIsAnErrorOrATail) {
  { ASSERT_EQ(TakeSteps(*Open(), 50), 50U); }
  // In the middle of the only log: later batches are behind it, so it is no tail.
  for (const auto& entry : std::filesystem::directory_iterator(Options().path)) {
    if (entry.path().extension() != ".log" || std::filesystem::file_size(entry) == 0) continue;
    std::fstream file(entry.path(), std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(static_cast<std::streamoff>(std::filesystem::file_size(entry) / 2));
    file.write("\xff\xff\xff\xff\xff\xff\xff\xff", 8);
  }
  const OpenedStore opened = RocksStore::Open(Options());
  EXPECT_FALSE(opened.store);
  EXPECT_NE(opened.error.find("cannot be opened: Corruption"), std::string::npos) << opened.error;
}

// Whatever one file it is, of a store that was opened once or again: opening tells it, or everything is there.
TEST_F(RocksStoreTest, NoFileGoesMissingInSilence) {
  for (const std::uint64_t openings : {1, 2}) {
    std::vector<std::string> left = {""};
    std::size_t told = 0;
    for (std::size_t i = 0; i < left.size(); ++i) {
      Clear();
      std::uint64_t steps = 0;
      for (std::uint64_t opening = 0; opening < openings; ++opening) {
        const auto store = Open();
        for (int n = 0; n < 10; ++n) ASSERT_EQ(store->Commit(Step(++steps)).outcome, Outcome::kOk);
      }
      if (i == 0) {
        left.clear();
        for (const auto& entry : std::filesystem::directory_iterator(Options().path)) {
          const std::string name = entry.path().filename().string();
          if (!name.starts_with("LOG")) left.push_back(name);  // RocksDB's notes, named by the time
        }
        std::sort(left.begin(), left.end());
      }
      SCOPED_TRACE(left[i]);
      ASSERT_TRUE(std::filesystem::remove(Options().path + "/" + left[i]));
      const OpenedStore opened = RocksStore::Open(Options());
      if (opened.store) {
        EXPECT_EQ(StepsIn(*opened.store), steps);
      } else {
        ++told;
        EXPECT_NE(opened.error.find("cannot be opened: "), std::string::npos) << opened.error;
      }
    }
    EXPECT_GE(told, 3U) << "the log, CURRENT and what it names";
  }
}

// RocksDB begins a new log when it has 32 MiB in memory.
TEST_F(RocksStoreTest, TheNewestLogIsKnownWhileTheStoreGoesOn) {
  const auto newest = [this] {
    std::string name;
    for (const auto& entry : std::filesystem::directory_iterator(Options().path)) {
      if (entry.path().extension() == ".log") name = std::max(name, entry.path().string());
    }
    return name;
  };
  std::string first;
  {
    RocksOptions options = Options();
    options.sync = false;
    const OpenedStore opened = RocksStore::Open(options);
    first = newest();
    for (std::uint64_t n = 1; n <= 40; ++n) {
      const Transaction large{{"c", 1, n}, "", {}, {{"k", std::string(1'000'000, 'x')}}};
      ASSERT_EQ(opened.store->Commit(large).outcome, Outcome::kOk);
    }
  }
  const std::string last = newest();
  ASSERT_GT(last, first);
  std::filesystem::remove(last);
  const std::string told = std::filesystem::path(last).filename().string() + " is not there, and was its newest log";
  EXPECT_NE(RocksStore::Open(Options()).error.find(told), std::string::npos);
}

// The message says how to go on without.
TEST_F(RocksStoreTest, AStoreWithoutItsNewestLogIsOpenedOnDemand) {
  { ASSERT_EQ(TakeSteps(*Open(), 3), 3U); }
  const auto remove = [this](const std::string& ending) {
    std::string name;
    for (const auto& entry : std::filesystem::directory_iterator(Options().path)) {
      if (entry.path().extension() == ending) name = entry.path().filename().string();
    }
    std::filesystem::remove(Options().path + "/" + name);
    return name;
  };
  const std::string log = remove(".log");
  EXPECT_THAT(RocksStore::Open(Options()).error,
              Mentions(Options().path, log, "newest log", log.substr(0, 6) + ".newest", "new epoch"));
  remove(".newest");
  RocksOptions options = Options();
  options.epoch = 1;
  const OpenedStore opened = RocksStore::Open(options);
  ASSERT_TRUE(opened.store) << opened.error;
  EXPECT_EQ(opened.store->epoch(), 1U);
}

}  // namespace
}  // namespace kelpie::impl_test::rocks_opening_test
