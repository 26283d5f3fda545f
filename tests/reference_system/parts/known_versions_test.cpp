// Decisions need versions only, and nobody else writes: what the committer has looked up or written it knows.
#include "impl/rocks/known_versions.h"

#include <gtest/gtest.h>

#include "impl/rocks/rocks_store.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test::known_versions_test {
namespace {

constexpr std::uint64_t kKeys = 7;
constexpr std::uint64_t kRounds = 6;

// Each key is written in turn, and compared with the version that the round before gave it. How many rows were looked
// up for it.
std::uint64_t LookupsWith(std::size_t known_rows_max) {
  const test::TempDir folder;
  const store::OpenedStore opened =
      store::RocksStore::Open({.path = folder.File("store"), .sync = false, .known_rows_max = known_rows_max});
  if (!opened.store) return 0;
  std::uint64_t number = 0;
  for (std::uint64_t round = 0; round < kRounds; ++round) {
    for (std::uint64_t i = 0; i < kKeys; ++i) {
      const store::Key key = "k" + std::to_string(i);
      const auto commit = [&](std::uint64_t version) {
        return opened.store->Commit({{"c", 1, ++number}, "write", {{key, version}}, {{key, "value"}}});
      };
      EXPECT_EQ(commit(round + 1).refusal, store::Refusal::kConflict) << key;
      EXPECT_EQ(commit(round).versions[key], round + 1) << key;
    }
  }
  return opened.store->counts().lookups;
}

TEST(KnownVersionsTest, ARowIsLookedUpOnce) { EXPECT_EQ(LookupsWith(kKeys), kKeys); }

TEST(KnownVersionsTest, WhatIsForgottenIsLookedUpAgain) { EXPECT_EQ(LookupsWith(2), kRounds * kKeys); }

TEST(KnownVersionsTest, WhoCameFirstGoesFirst) {
  store::KnownVersions versions(2);
  for (const char* key : {"a", "b", "c"}) versions.Add(key, 5);
  EXPECT_NE(versions.Find("a"), nullptr) << "until Trim";
  versions.Trim();
  EXPECT_EQ(versions.Find("a"), nullptr);
  ASSERT_NE(versions.Find("c"), nullptr);
  EXPECT_EQ(*versions.Find("c"), 5U);
}

}  // namespace
}  // namespace kelpie::impl_test::known_versions_test
