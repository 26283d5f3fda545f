// The store's insert hints beside DeleteRange, on RocksDB itself.
#include "impl/rocks/insert_hints.h"

#include <gtest/gtest.h>
#include <rocksdb/db.h>

#include <memory>
#include <string>
#include <vector>

#include "impl/rocks/entries.h"
#include "impl/rocks/open_database.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test::insert_hints_test {
namespace {

using store::CommitsKey;

TEST(InsertHintsTest, RowsHaveHints) {
  EXPECT_TRUE(store::InsertHints().InDomain(store::RowKey("c/1")));
  EXPECT_TRUE(store::InsertHints().InDomain(store::kCommitKey));
}

TEST(InsertHintsTest, ADeletedRangeOfCommitsMayBeginAtAKey) {
  const test::TempDir folder;
  rocksdb::Options options;
  options.create_if_missing = true;
  options.allow_concurrent_memtable_write = false;
  options.memtable_insert_with_hint_prefix_extractor = std::make_shared<store::InsertHints>();
  std::unique_ptr<rocksdb::DB> db;
  ASSERT_TRUE(store::OpenDatabase(options, folder.File("store"), db).ok());
  for (std::uint64_t place = 1; place <= 3; ++place) ASSERT_TRUE(db->Put({}, CommitsKey(place), "record").ok());
  ASSERT_TRUE(db->DeleteRange({}, db->DefaultColumnFamily(), CommitsKey(1), CommitsKey(3)).ok());
  std::vector<std::string> keys;
  const std::unique_ptr<rocksdb::Iterator> each(db->NewIterator({}));
  for (each->SeekToFirst(); each->Valid(); each->Next()) keys.push_back(each->key().ToString());
  EXPECT_EQ(keys, std::vector{CommitsKey(3)});
}

}  // namespace
}  // namespace kelpie::impl_test::insert_hints_test
