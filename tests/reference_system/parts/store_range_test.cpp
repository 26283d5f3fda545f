// Declared ranges, held to every form of the store: a range is read at one point, and a transaction that compares its
// witness has read all of it.
#include <gtest/gtest.h>

#include <atomic>
#include <string>
#include <thread>

#include "impl/rocks/rocks_store.h"
#include "tests/reference_system/parts/store_forms.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test::store_range_test {
namespace {

using store::Outcome;
using store::RangeReply;
using store::Refusal;
using store::Row;
using store::Transaction;
using store::TransactionReply;
using store::WitnessOf;

class StoreRangeTest : public testing::TestWithParam<Form> {
 protected:
  StoreRangeTest() : store_(GetParam().make({.range_rows_max = 3, .range_size_bytes_max = 40}, {"a/", "b/", "b/x/"})) {}
  TransactionReply Commit(std::vector<store::Compare> compares, std::vector<store::Write> writes) {
    return store_->Commit({{"c", 1, ++number_}, "test", std::move(compares), std::move(writes)});
  }
  RangeReply Range(const store::Key& prefix) { return store_->ReadRange({{"c", 1, ++number_}, prefix}); }
  std::uint64_t VersionOf(const store::Key& prefix) { return Range(prefix).version; }

  std::unique_ptr<store::Store> store_;
  std::uint64_t number_ = 0;
};

TEST_P(StoreRangeTest, HasItsRowsAndNoOthers) {
  ASSERT_EQ(Commit({}, {{"a", "0"}, {"a/1", "1"}, {"a/2", "2"}, {"a0", "3"}, {"b/1", "4"}}).outcome, Outcome::kOk);
  ASSERT_EQ(Commit({}, {{"a/2", std::nullopt}}).outcome, Outcome::kOk);
  const RangeReply reply = Range("a/");
  ASSERT_EQ(reply.outcome, Outcome::kOk);
  EXPECT_EQ(reply.rows, (store::Rows{{"a/1", Row{1, "1", {"c", 1, 1}}}, {"a/2", Row{2, std::nullopt, {"c", 1, 2}}}}));
  EXPECT_EQ(reply.rows, store_->Read({{"c", 1, ++number_}, {"a/1", "a/2"}}).rows);
}

TEST_P(StoreRangeTest, EachCommitThatWritesInItRaisesTheWitnessOnce) {
  const std::uint64_t a = VersionOf("a/");
  const std::uint64_t b = VersionOf("b/");
  const TransactionReply reply = Commit({}, {{"a/1", "1"}, {"a/2", "2"}, {"c", "3"}});
  EXPECT_EQ(reply.versions.at(WitnessOf("a/")), a + 1);
  EXPECT_EQ(reply.versions.size(), 4U);
  EXPECT_EQ(VersionOf("a/"), a + 1);
  EXPECT_EQ(VersionOf("b/"), b);
  ASSERT_EQ(Commit({}, {{"a/1", std::nullopt}}).outcome, Outcome::kOk);
  EXPECT_EQ(VersionOf("a/"), a + 2);
  EXPECT_EQ(store_->Read({{"c", 1, ++number_}, {WitnessOf("a/")}}).rows.at(WitnessOf("a/")).version, a + 2);
}

TEST_P(StoreRangeTest, WhatIsRefusedOrWritesElsewhereRaisesNothing) {
  const std::uint64_t a = VersionOf("a/");
  EXPECT_EQ(Commit({{"x", 7}}, {{"a/1", "1"}}).outcome, Outcome::kFailed);
  EXPECT_EQ(Commit({{"a/1", 0}}, {{"a", "1"}}).outcome, Outcome::kOk);
  EXPECT_EQ(VersionOf("a/"), a);
}

// The phantom: no row that was read has changed, and yet the range has.
TEST_P(StoreRangeTest, ARowThatAppearsIsAConflict) {
  ASSERT_EQ(Commit({}, {{"a/1", "1"}}).outcome, Outcome::kOk);
  const RangeReply seen = Range("a/");
  const store::Compare range{WitnessOf("a/"), seen.version};
  ASSERT_EQ(Commit({}, {{"a/2", "2"}}).outcome, Outcome::kOk);
  const TransactionReply reply = Commit({{"a/1", seen.rows.at("a/1").version}, range}, {{"sum", "1"}});
  EXPECT_EQ(reply.refusal, Refusal::kConflict);
  EXPECT_EQ(reply.conflicts, (std::vector<store::Key>{WitnessOf("a/")}));
}

// Write skew over a range: each finds it empty, and each puts a row of its own there.
TEST_P(StoreRangeTest, OfTwoThatFoundItEmptyOneFails) {
  const std::uint64_t empty = VersionOf("a/");
  EXPECT_EQ(Commit({{WitnessOf("a/"), empty}}, {{"a/1", "mine"}}).outcome, Outcome::kOk);
  EXPECT_EQ(Commit({{WitnessOf("a/"), empty}}, {{"a/2", "mine"}}).refusal, Refusal::kConflict);
  EXPECT_EQ(Range("a/").rows.size(), 1U);
}

TEST_P(StoreRangeTest, RangesMayLieInEachOther) {
  const std::uint64_t outer = VersionOf("b/");
  const std::uint64_t inner = VersionOf("b/x/");
  ASSERT_EQ(Commit({}, {{"b/1", "1"}}).outcome, Outcome::kOk);
  EXPECT_EQ(VersionOf("b/x/"), inner);
  ASSERT_EQ(Commit({}, {{"b/x/1", "1"}}).outcome, Outcome::kOk);
  EXPECT_EQ(VersionOf("b/x/"), inner + 1);
  EXPECT_EQ(VersionOf("b/"), outer + 2);
  EXPECT_EQ(Range("b/").rows.size(), 2U);
  EXPECT_EQ(Range("b/x/").rows.size(), 1U);
}

// A range that nobody watches would compare as unchanged for ever.
TEST_P(StoreRangeTest, WhatIsNotDeclaredIsNeitherReadNorCompared) {
  EXPECT_EQ(Range("c/").refusal, Refusal::kUndeclared);
  EXPECT_EQ(Range("a/1").refusal, Refusal::kUndeclared);
  EXPECT_EQ(Range("").refusal, Refusal::kUndeclared);
  EXPECT_EQ(Commit({{WitnessOf("c/"), 0}}, {{"x", "1"}}).refusal, Refusal::kUndeclared);
}

TEST_P(StoreRangeTest, OnlyTheStoreWritesWitnesses) {
  const std::uint64_t a = VersionOf("a/");
  EXPECT_EQ(Commit({}, {{WitnessOf("a/"), "1"}}).refusal, Refusal::kWitness);
  EXPECT_EQ(Commit({}, {{WitnessOf("c/"), std::nullopt}}).refusal, Refusal::kWitness);
  EXPECT_EQ(VersionOf("a/"), a);
}

// Never a part of a range: that would be an answer about rows that nobody has seen.
TEST_P(StoreRangeTest, BeyondALimitThereIsNoAnswerAndItsReason) {
  ASSERT_EQ(Commit({}, {{"a/1", "1"}, {"a/2", "2"}, {"a/3", "3"}}).outcome, Outcome::kOk);
  EXPECT_EQ(Range("a/").rows.size(), 3U);
  ASSERT_EQ(Commit({}, {{"a/4", "4"}}).outcome, Outcome::kOk);
  const RangeReply many = Range("a/");
  EXPECT_EQ(many.outcome, Outcome::kFailed);
  EXPECT_EQ(many.refusal, Refusal::kTooMany);
  EXPECT_TRUE(many.rows.empty());
  ASSERT_EQ(Commit({}, {{"b/1", std::string(37, 'v')}}).outcome, Outcome::kOk);
  EXPECT_EQ(Range("b/").rows.size(), 1U);
  ASSERT_EQ(Commit({}, {{"b/1", std::string(38, 'v')}}).outcome, Outcome::kOk);
  EXPECT_EQ(Range("b/").refusal, Refusal::kTooLarge);
}

// Under the default limits, these rows are more than one reply of etcd can hold.
TEST_P(StoreRangeTest, ARangeOfSeventyMegabytesIsTooLarge) {
  store_ = GetParam().make({}, {"a/"});
  for (int row = 0; row < 70; ++row)
    ASSERT_EQ(Commit({}, {{"a/" + std::to_string(row), std::string(1'000'000, 'v')}}).outcome, Outcome::kOk);
  EXPECT_EQ(Range("a/").refusal, Refusal::kTooLarge);
}

// A page of etcd has 32 rows.
TEST_P(StoreRangeTest, EveryNumberOfRowsUpToTheLimitIsReadWhole) {
  store_ = GetParam().make({.range_rows_max = 70}, {"a/"});
  for (std::size_t count = 1; count <= 70; ++count) {
    ASSERT_EQ(Commit({}, {{"a/" + std::to_string(count), "v"}}).outcome, Outcome::kOk);
    EXPECT_EQ(Range("a/").rows.size(), count);
  }
  ASSERT_EQ(Commit({}, {{"a/71", "v"}}).outcome, Outcome::kOk);
  EXPECT_EQ(Range("a/").refusal, Refusal::kTooMany);
}

INSTANTIATE_TEST_SUITE_P(Forms, StoreRangeTest, testing::ValuesIn(Forms()), NameOf);

// Each commit writes all rows, so they have the version of the witness at every point.
TEST(EtcdRangeTest, ThePagesOfARangeAreReadAtOnePoint) {
  const auto etcd = InEtcd({}, {"a/"});
  std::vector<store::Write> writes(90);
  for (std::size_t row = 0; row < writes.size(); ++row) writes[row] = {"a/" + std::to_string(row), "v"};
  std::atomic<bool> is_done = false;
  const std::jthread writer([&] {
    for (std::uint64_t number = 1; number <= 40; ++number)
      EXPECT_EQ(etcd->Commit({{"w", 1, number}, "test", {}, writes}).outcome, Outcome::kOk);
    is_done = true;
  });
  for (std::uint64_t number = 1; !is_done; ++number) {
    const RangeReply reply = etcd->ReadRange({{"r", 1, number}, "a/"});
    ASSERT_EQ(reply.outcome, Outcome::kOk);
    ASSERT_EQ(reply.rows.size(), reply.version == 0 ? 0 : writes.size());
    for (const auto& [key, row] : reply.rows) ASSERT_EQ(row.version, reply.version) << key;
  }
}

TEST(RangesTest, SomePrefixesCannotBeDeclared) {
  EXPECT_EQ(store::Ranges::Problem({"a/", "a/b"}), "");
  EXPECT_NE(store::Ranges::Problem({""}).find("empty prefix"), std::string::npos);
  EXPECT_NE(store::Ranges::Problem({"a/", "b/", "a/"}).find("a/ is declared twice"), std::string::npos);
  for (const char* prefix : {"r", "range:", "range:a/"}) {
    EXPECT_NE(store::Ranges::Problem({prefix}).find("would hold the witnesses"), std::string::npos) << prefix;
  }
  const test::TempDir folder;
  EXPECT_FALSE(store::RocksStore::Open({.path = folder.File("store"), .ranges = {""}}).store);
}

// An opening that does not declare the range raises no witness; what was read before it must not pass after it.
TEST(RocksRangeTest, WhatWasReadBeforeAnOpeningConflictsAfterIt) {
  const test::TempDir folder;
  const auto open = [&folder](std::vector<store::Key> ranges) {
    store::OpenedStore opened = store::RocksStore::Open({.path = folder.File("store"), .ranges = std::move(ranges)});
    EXPECT_TRUE(opened.store) << opened.error;
    return std::move(opened.store);
  };
  auto store = open({"a/"});
  ASSERT_EQ(store->Commit({{"c", 1, 1}, "", {}, {{"a/1", "1"}}}).outcome, Outcome::kOk);
  const std::uint64_t seen = store->ReadRange({{"c", 1, 2}, "a/"}).version;
  store.reset();
  store = open({});
  ASSERT_EQ(store->Commit({{"c", 1, 3}, "", {}, {{"a/2", "2"}}}).outcome, Outcome::kOk);
  store.reset();
  store = open({"a/"});
  EXPECT_EQ(store->Commit({{"c", 1, 4}, "", {{WitnessOf("a/"), seen}}, {{"x", "1"}}}).refusal, Refusal::kConflict);
  const RangeReply again = store->ReadRange({{"c", 1, 5}, "a/"});
  EXPECT_EQ(again.rows.size(), 2U);
  EXPECT_GT(again.version, seen);
}

}  // namespace
}  // namespace kelpie::impl_test::store_range_test
