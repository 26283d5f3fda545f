// The log on a simulated disk: what was confirmed is found again.
#include <algorithm>

#include "impl/wal/segment_names.h"
#include "tests/reference_system/parts/wal_script.h"

namespace kelpie::impl_test::wal_log_test {
namespace {

TEST(WalLogTest, WhatWasSyncedIsFoundAgain) {
  Disk disk{Random(1)};
  {
    Log log(disk, Small());
    Open(log);
    Fill(log, 1, 100);
    EXPECT_EQ(log.durable(), 100U);
  }
  EXPECT_GT(Names(disk).size(), 5U) << "the segments are small";
  const Found found = MustScan(disk);
  ASSERT_EQ(found.size(), 100U);
  for (const auto& [number, payload] : found) EXPECT_EQ(payload, Payload(number));
}

TEST(WalLogTest, KillsLoseNothingAndPowerFailuresOnlyWhatWasNotSynced) {
  int losses = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    Disk disk{Random(seed)};
    Log log(disk, Small());
    Open(log);
    Fill(log, 1, 7);
    for (std::uint64_t i = 8; i <= 12; ++i) ASSERT_TRUE(log.Append(Payload(i)).status.ok());
    ASSERT_TRUE(log.Write().ok());
    EXPECT_EQ(MustScan(disk).size(), 12U);
    disk.LosePower();
    const Found found = MustScan(disk);
    EXPECT_GE(found.size(), 7U);
    EXPECT_LE(found.size(), 12U);
    losses += found.size() < 12 ? 1 : 0;
  }
  EXPECT_GT(losses, 100);
}

TEST(WalLogTest, AFailedSyncPoisonsUntilTheLogIsOpenedAgain) {
  Disk disk{Random(3)};
  Log log(disk, Small());
  Open(log);
  Fill(log, 1, 5);
  disk.FailNextSync();
  ASSERT_TRUE(log.Append(Payload(6)).status.ok());
  EXPECT_EQ(log.Sync().trouble, Trouble::kFile);
  EXPECT_EQ(log.durable(), 5U);
  EXPECT_EQ(log.Append(Payload(7)).status.trouble, Trouble::kPoisoned);
  EXPECT_EQ(log.Write().trouble, Trouble::kPoisoned);
  EXPECT_EQ(log.Sync().trouble, Trouble::kPoisoned);
  // Reads see the record. What is begun with it makes it durable.
  Found found;
  ASSERT_TRUE(ScanInto(log, found).ok());
  EXPECT_EQ(found.size(), 6U);
  ASSERT_TRUE(log.Begin().ok());
  disk.LosePower();
  EXPECT_EQ(MustScan(disk).size(), 6U);
}

// The two decisions that a failed sync asks for, each taken out: what was confirmed is then lost.
TEST(WalLogTest, TryingASyncAgainOrGoingOnInPlaceLosesWhatWasConfirmed) {
  int lost_by_retry = 0;
  int lost_in_place = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    {
      Disk disk{Random(seed)};
      LogOptions options = Small();
      options.policy.poisons = false;
      Log log(disk, options);
      Open(log);
      Fill(log, 1, 5);
      disk.FailNextSync();
      ASSERT_TRUE(log.Append(Payload(6)).status.ok());
      EXPECT_FALSE(log.Sync().ok());
      EXPECT_TRUE(log.Sync().ok()) << "which says that six are durable";
      disk.LosePower();
      lost_by_retry += MustScan(disk).size() < 6 ? 1 : 0;
    }
    Disk disk{Random(seed)};
    LogOptions options = Small();
    options.policy.rewrites_tail = false;
    Log log(disk, options);
    Open(log);
    Fill(log, 1, 5);
    disk.FailNextSync();
    ASSERT_TRUE(log.Append(Payload(6)).status.ok());
    EXPECT_FALSE(log.Sync().ok());
    Open(log);
    EXPECT_EQ(log.durable(), 6U);
    disk.LosePower();
    lost_in_place += MustScan(disk).size() < 6 ? 1 : 0;
  }
  EXPECT_GT(lost_by_retry, 5);
  EXPECT_GT(lost_in_place, 5);
}

TEST(WalLogTest, WithoutChecksumsHalfARecordIsAnOperation) {
  Disk disk{Random(1)};
  LogOptions options = Small();
  Log log(disk, options);
  Open(log);
  ASSERT_TRUE(log.Append("all of it").status.ok());
  ASSERT_TRUE(log.Sync().ok());
  const std::string name = Names(disk).front();
  std::string torn = Bytes(disk, name);
  std::fill_n(torn.begin() + static_cast<std::ptrdiff_t>(EndOf(torn) - 4), 4, '\0');
  Replace(disk, name, torn);
  EXPECT_EQ(MustScan(disk, options).size(), 0U);
  options.policy.checksums = wal::Checksums::kIgnored;
  EXPECT_EQ(MustScan(disk, options).at(1), std::string("all o") + std::string(4, '\0'));
}

TEST(WalLogTest, LimitsAndOrderOfCalls) {
  Disk disk{Random(1)};
  LogOptions options = Small();
  options.payload_bytes_max = 10;
  Log log(disk, options);
  EXPECT_EQ(log.Append("x").status.trouble, Trouble::kNotBegun);
  EXPECT_EQ(log.Begin().trouble, Trouble::kNotBegun);
  Open(log);
  EXPECT_EQ(log.Append("01234567890").status.text, "a payload of 11 bytes; at most 10 are taken");
  EXPECT_EQ(log.Append("0123456789").number, 1U);
  EXPECT_EQ(log.Append("").number, 2U);
  ASSERT_TRUE(log.Sync().ok());
  EXPECT_EQ(MustScan(disk, options).at(2), "");
}

TEST(WalLogTest, TheFormatStaysAsItIs) {
  const std::string header = wal::Encode(wal::SegmentHeader{.first = 5, .generation = 2, .durable = 4, .cluster = "c"});
  std::string bytes = header.substr(0, 56);
  wal::AppendRecord({5, 4, "ab"}, bytes);
  std::string hex;
  for (const char c : bytes) {
    constexpr char kDigits[] = "0123456789abcdef";
    hex += kDigits[static_cast<unsigned char>(c) >> 4U];
    hex += kDigits[static_cast<unsigned char>(c) & 15U];
  }
  // Checksums by another program: CRC32C of what stands behind them.
  EXPECT_EQ(hex,
            "4b454c5057414c0a"
            "02000000"
            "38f6be55"
            "0500000000000000"
            "0200000000000000"
            "0400000000000000"
            "0000000000000000"
            "0100000063000000"
            "a98a3888"
            "02000000"
            "0500000000000000"
            "0400000000000000"
            "6162");
}

}  // namespace
}  // namespace kelpie::impl_test::wal_log_test
