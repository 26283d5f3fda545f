// The end of a damaged log is cut off: what is in front of it is kept, all files stay under other names, and a crash in
// the middle leaves a log that can be repaired again.
#include "impl/wal/repair.h"

#include "impl/wal/segment_names.h"
#include "tests/reference_system/parts/wal_script.h"

namespace kelpie::impl_test::wal_repair_test {
namespace {

using wal::RepairPlan;

RepairPlan PlanOf(Disk& disk) {
  RepairPlan plan;
  const Status planned = wal::PlanRepair(disk, Small(), plan);
  EXPECT_TRUE(planned.ok()) << planned.text;
  return plan;
}

// The operations from `first` to `last` and no others, and the log goes on behind them.
void ExpectToGoOnWith(Disk& disk, std::uint64_t first, std::uint64_t last) {
  const Found found = MustScan(disk);
  EXPECT_EQ(found.size(), last + 1 - first);
  for (std::uint64_t i = first; i <= last; ++i) {
    ASSERT_TRUE(found.contains(i)) << i;
    EXPECT_EQ(found.at(i), Payload(i));
  }
  Log log(disk, Small());
  Open(log);
  Fill(log, last + 1, last + 40);
  EXPECT_EQ(MustScan(disk).size(), last + 41 - first);
}

// Some segments of a log of sixty operations, of which 1 to `settled` are.
struct Filled {
  explicit Filled(std::uint64_t settled = 0) {
    Log log(disk, Small());
    Open(log);
    Fill(log, 1, 50);
    if (settled > 0) {
      log.Checkpoint(settled);
      EXPECT_TRUE(log.StartSegment().ok());
    }
    Fill(log, 51, 60);
    names = Names(disk);
    EXPECT_GT(names.size(), 3U);
  }
  Disk disk{Random(3)};
  std::vector<std::string> names;
};

std::uint64_t FirstIn(const std::string& name) { return wal::ParseSegmentName(name)->first; }

TEST(WalRepairTest, AWholeLogIsLeftAlone) {
  Filled log;
  const std::uint64_t changes = log.disk.changes();
  EXPECT_TRUE(PlanOf(log.disk).found.ok());
  EXPECT_EQ(log.disk.changes(), changes);
}

TEST(WalRepairTest, AllInFrontOfTheDamageIsKept) {
  Filled log;
  const std::string& damaged = log.names[1];
  const std::string before = Bytes(log.disk, damaged);
  const std::size_t second = wal::kSegmentHeaderBytes + wal::kRecordHeaderBytes + Payload(FirstIn(damaged)).size();
  log.disk.Damage(damaged, second + 30, '\x20');
  const std::string as_it_was = Bytes(log.disk, damaged);
  const std::uint64_t changes = log.disk.changes();
  const RepairPlan plan = PlanOf(log.disk);
  EXPECT_EQ(log.disk.changes(), changes) << "a plan changes nothing";
  EXPECT_EQ(plan.found.trouble, Trouble::kDamaged);
  EXPECT_EQ(plan.last, FirstIn(damaged));
  EXPECT_EQ(plan.cut_at, damaged + ":" + std::to_string(second));
  EXPECT_EQ(plan.whole_cut, 60 - plan.last - 1) << "all but the damaged one";
  EXPECT_EQ(plan.confirmed_cut, 59 - plan.last) << "of the last one nothing says so";
  ASSERT_TRUE(wal::Repair(log.disk, Small(), plan).ok());
  log.disk.LosePower();
  EXPECT_EQ(Bytes(log.disk, damaged + ".cut"), as_it_was);
  for (const std::string& name : log.names) EXPECT_FALSE(Bytes(log.disk, name + ".cut").empty());
  ExpectToGoOnWith(log.disk, 1, plan.last);
}

// A record whose size is damaged does not hide those behind it.
TEST(WalRepairTest, WhatIsWholeBehindADamagedSizeIsCounted) {
  constexpr std::size_t kSizeAt = 5;
  for (const std::uint64_t settled : {0U, 45U}) {
    Filled log(settled);
    const std::string& damaged = log.names.front();
    const std::uint64_t second = FirstIn(damaged) + 1;
    const std::size_t at = wal::kSegmentHeaderBytes + wal::kRecordHeaderBytes + Payload(FirstIn(damaged)).size();
    log.disk.Damage(damaged, at + kSizeAt, '\x01');
    const RepairPlan plan = PlanOf(log.disk);
    EXPECT_EQ(plan.last, settled > 0 ? 60U : second - 1);
    EXPECT_EQ(plan.whole_cut, settled > 0 ? 0U : 60 - second);
    EXPECT_EQ(plan.confirmed_cut, settled > 0 ? 0U : 59 - plan.last) << "of the last one nothing says so";
  }
}

// Operations that are settled are of no use to anybody: their damage costs none of the others.
TEST(WalRepairTest, DamageOfWhatIsSettledCostsNothing) {
  Filled log(45);
  const std::string& damaged = log.names.front();
  ASSERT_LT(FirstIn(damaged), 45U);
  log.disk.Damage(damaged, wal::kSegmentHeaderBytes + 30, '\x20');
  EXPECT_EQ(ScanStatus(log.disk).trouble, Trouble::kDamaged);
  const RepairPlan plan = PlanOf(log.disk);
  EXPECT_EQ(plan.confirmed_cut + plan.whole_cut + plan.bytes_cut, 0U);
  ASSERT_TRUE(wal::Repair(log.disk, Small(), plan).ok());
  ExpectToGoOnWith(log.disk, 46, 60);
}

TEST(WalRepairTest, AMissingFileEndsTheLog) {
  for (const bool is_newest : {false, true}) {
    Filled log;
    const std::string gone = is_newest ? log.names.back() : log.names[2];
    ASSERT_TRUE(log.disk.Remove(gone).ok());
    const RepairPlan plan = PlanOf(log.disk);
    EXPECT_EQ(plan.found.trouble, Trouble::kMissing);
    EXPECT_EQ(plan.last, FirstIn(gone) - 1);
    ASSERT_TRUE(wal::Repair(log.disk, Small(), plan).ok());
    ExpectToGoOnWith(log.disk, 1, plan.last);
  }
  Filled front;
  ASSERT_TRUE(front.disk.Remove(front.names[0]).ok());
  const std::uint64_t first = FirstIn(front.names[1]);
  const RepairPlan behind = PlanOf(front.disk);
  EXPECT_EQ(behind.confirmed_cut, first - 1);
  ASSERT_TRUE(wal::Repair(front.disk, Small(), behind).ok());
  ExpectToGoOnWith(front.disk, first, 60);

  Filled log;
  ASSERT_TRUE(log.disk.Remove(MarkIn(log.disk)).ok());
  const RepairPlan plan = PlanOf(log.disk);
  EXPECT_EQ(plan.last, 60U) << "only the mark is missing";
  ASSERT_TRUE(wal::Repair(log.disk, Small(), plan).ok());
  ExpectToGoOnWith(log.disk, 1, 60);
}

TEST(WalRepairTest, ALogOfAnotherClusterIsLeftAlone) {
  Filled log;
  LogOptions other = Small();
  other.cluster = "c2";
  RepairPlan plan;
  EXPECT_EQ(wal::PlanRepair(log.disk, other, plan).trouble, Trouble::kForeign);
}

// Of each segment, each kind of place: after a repair the log is whole, and has all that was in front of the damage.
TEST(WalRepairTest, AnyDamageCanBeRepaired) {
  std::uint64_t repaired = 0;
  for (std::size_t segment = 0; segment < Filled().names.size(); ++segment) {
    for (std::size_t at = 0; at < 700; at += 7) {
      Filled log(segment % 2 == 0 ? 0 : 20);
      if (segment >= log.names.size()) continue;
      const std::string& name = log.names[segment];
      if (at >= EndOf(Bytes(log.disk, name)) || (at >= 8 && at < 12)) continue;  // a newer version, for all we know
      log.disk.Damage(name, at, '\x10');
      if (ScanStatus(log.disk).ok()) continue;
      const RepairPlan plan = PlanOf(log.disk);
      EXPECT_GE(plan.last + 1, FirstIn(name)) << name << " " << at;
      ASSERT_TRUE(wal::Repair(log.disk, Small(), plan).ok());
      const Found found = MustScan(log.disk);
      EXPECT_EQ(found.size(), plan.last - plan.checkpoint) << name << " " << at;
      for (const auto& [number, payload] : found) EXPECT_EQ(payload, Payload(number));
      ++repaired;
    }
  }
  EXPECT_GT(repaired, 100U);
}

// Power fails at each change of a repair. Whoever starts the node then is refused, or has all that is kept.
TEST(WalRepairTest, ACrashLeavesALogThatCanBeRepaired) {
  std::uint64_t refused = 0;
  std::uint64_t whole = 0;
  for (const std::size_t segment : {0U, 1U, 4U}) {
    bool is_done = false;
    for (std::uint64_t change = 1; !is_done; ++change) {
      Filled log;
      log.disk.Damage(log.names[segment], wal::kSegmentHeaderBytes + 100, '\x10');
      const RepairPlan plan = PlanOf(log.disk);
      const std::string damaged = Bytes(log.disk, log.names[segment]);
      log.disk.CrashAt(log.disk.changes() + change);
      is_done = wal::Repair(log.disk, Small(), plan).ok();
      log.disk.LosePower();
      const Status scanned = ScanStatus(log.disk);
      ++(scanned.ok() ? whole : refused);
      if (!scanned.ok()) {
        const RepairPlan again = PlanOf(log.disk);
        EXPECT_EQ(again.last, plan.last) << segment << " " << change;
        ASSERT_TRUE(wal::Repair(log.disk, Small(), again).ok());
      }
      EXPECT_EQ(Bytes(log.disk, log.names[segment] + ".cut"), damaged) << segment << " " << change;
      ExpectToGoOnWith(log.disk, 1, plan.last);
      if (::testing::Test::HasFailure()) return;
    }
  }
  EXPECT_GT(refused, 30U);
  EXPECT_GT(whole, 3U);
}

}  // namespace
}  // namespace kelpie::impl_test::wal_repair_test
