// Damaged and missing files of a log on a simulated disk: told from what a crash leaves, and never missed in silence.
#include <algorithm>

#include "impl/wal/segment_names.h"
#include "tests/reference_system/parts/wal_script.h"
#include "tests/support/mentions.h"

namespace kelpie::impl_test::wal_damage_test {
namespace {

LogOptions OneSegment() {
  LogOptions options = Small();
  options.segment_bytes = 1 << 16;
  return options;
}

// What the disk has of a log of five records in one segment.
struct FiveRecords {
  explicit FiveRecords(Disk& disk) : name(Names(disk).front()), whole(Bytes(disk, name)) {}
  const std::string name;
  const std::string whole;
  const std::size_t end = EndOf(whole);
  const std::size_t last_begin = end - wal::kRecordHeaderBytes - Payload(5).size();
};

// A segment cut off anywhere has the whole records in front of the cut; nothing else is made of the rest.
TEST(WalDamageTest, ATornTailIsCutAtEveryByte) {
  Disk disk{Random(1)};
  const LogOptions options = OneSegment();
  Log log(disk, options);
  Open(log);
  std::vector<std::size_t> ends;
  for (std::uint64_t i = 1; i <= 6; ++i) {  // one group: none of them says of another that it is durable
    ASSERT_TRUE(log.Append(Payload(i)).status.ok());
    ends.push_back(log.bytes());
  }
  ASSERT_TRUE(log.Sync().ok());
  const std::string name = Names(disk).front();
  const std::string whole = Bytes(disk, name);
  for (std::size_t cut = wal::kSegmentHeaderBytes; cut <= ends.back(); ++cut) {
    std::string torn = whole;
    std::fill(torn.begin() + static_cast<std::ptrdiff_t>(cut), torn.end(), '\0');
    Replace(disk, name, torn);
    const Found found = MustScan(disk, options);
    std::size_t expected = 0;
    // The last byte of a payload may be the zero that the cut leaves there; these end in none.
    while (expected < ends.size() && ends[expected] <= cut) ++expected;
    EXPECT_EQ(found.size(), expected) << "cut at " << cut;
  }
}

// Every bit counts: damage in front of a record that vouches is an error. Of the last record it is one, too, as long as
// its size and number still say that all of it was written.
TEST(WalDamageTest, DamageOfWhatWasDurableIsAnError) {
  Disk disk{Random(1)};
  const LogOptions options = OneSegment();
  Log log(disk, options);
  Open(log);
  Fill(log, 1, 5);
  const auto& [name, whole, end, last_begin] = FiveRecords(disk);
  for (std::size_t at = 0; at < end; ++at) {
    Replace(disk, name, whole);
    disk.Damage(name, at, '\x10');
    const Status scanned = ScanStatus(disk, options);
    if (at >= last_begin + 4 && at < last_begin + 16) {
      EXPECT_TRUE(scanned.ok()) << at << ": " << scanned.text;
      EXPECT_EQ(MustScan(disk, options).size(), 4U);
    } else {
      EXPECT_EQ(scanned.trouble, at >= 8 && at < 12 ? Trouble::kNewer : Trouble::kDamaged) << at << scanned.text;
    }
  }
  Replace(disk, name, whole);
  disk.Damage(name, wal::kSegmentHeaderBytes + 30, '\x01');
  EXPECT_THAT(ScanStatus(disk, options).text, Mentions(name + ":128: record 1 ", "durable", "kelpie wal repair"));
  Replace(disk, name, whole);
  disk.Damage(name, end - 1, '\x01');
  EXPECT_THAT(ScanStatus(disk, options).text,
              Mentions(name + ":" + std::to_string(last_begin) + ": record 5 ", "written whole", "kelpie wal repair"));
}

// Whatever the disk does to synced bytes: a scan tells it, or finds everything. Only what it did to the very end, with
// nothing whole behind it, may be taken for a write that a crash cut off: one record, or those of a sector.
TEST(WalDamageTest, DecayIsToldOrHasHitTheVeryEnd) {
  constexpr std::size_t kSectorRecordsMax = 512 / (wal::kRecordHeaderBytes + 11) + 2;
  int told = 0;
  int cut = 0;
  for (std::uint64_t seed = 1; seed <= 3000; ++seed) {
    Disk disk{Random(seed)};
    Random random(seed);
    const std::uint64_t last = 1 + seed % 40;
    Log log(disk, Small());
    Open(log);
    Fill(log, 1, last);
    const std::string place = disk.Decay(random);
    Log again(disk, Small());
    Found found;
    const Status scanned = ScanInto(again, found);
    if (!scanned.ok()) {
      ++told;
      EXPECT_NE(scanned.text.find(place.substr(0, place.find(':'))), std::string::npos) << scanned.text << place;
      continue;
    }
    cut += found.size() < last ? 1 : 0;
    if (found.size() < last) {
      EXPECT_TRUE(place.starts_with(Names(disk).back())) << seed << " " << place;
    }
    EXPECT_GE(found.size() + (place.ends_with("bit") ? 1 : kSectorRecordsMax), last) << seed << " " << place;
    for (const auto& [number, payload] : found) EXPECT_EQ(payload, Payload(number)) << seed << " " << place;
  }
  EXPECT_GT(told, 2500);
  EXPECT_LT(cut, 300);
}

// What a crash leaves of a write never looks like damage: also where the record is longer than a sector, and has zeros.
TEST(WalDamageTest, WhatACrashLeavesOfALongRecordIsATornTail) {
  const LogOptions options = OneSegment();
  int torn = 0;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    Disk disk{Random(seed)};
    Log log(disk, options);
    Open(log);
    Fill(log, 1, seed % 5);
    const std::uint64_t last = log.durable();
    std::string payload(100 + seed * 7, 'x');
    for (std::size_t at = seed % 11; at < payload.size(); at += 97) payload[at] = '\0';
    ASSERT_TRUE(log.Append(payload).status.ok());
    ASSERT_TRUE(log.Append(payload).status.ok());
    ASSERT_TRUE(log.Write().ok());
    disk.LosePower();
    torn += MustScan(disk, options).size() < last + 2 ? 1 : 0;
  }
  EXPECT_GT(torn, 200);
}

// After Close the log knows where it ended: any damage is an error, and so is an end that is gone altogether.
TEST(WalDamageTest, AClosedLogKnowsItsEnd) {
  Disk disk{Random(1)};
  const LogOptions options = OneSegment();
  Log log(disk, options);
  Open(log);
  Fill(log, 1, 5);
  ASSERT_TRUE(log.Close().ok());
  EXPECT_EQ(log.Append("x").status.trouble, Trouble::kNotBegun);
  disk.LosePower();
  EXPECT_EQ(MustScan(disk, options).size(), 5U);
  const auto& [name, whole, end, last_begin] = FiveRecords(disk);
  for (std::size_t at = last_begin; at < end; ++at) {
    Replace(disk, name, whole);
    disk.Damage(name, at, '\x10');
    EXPECT_EQ(ScanStatus(disk, options).trouble, Trouble::kDamaged) << at;
  }
  std::string cut = whole;
  std::fill(cut.begin() + static_cast<std::ptrdiff_t>(last_begin), cut.end(), '\0');
  Replace(disk, name, cut);
  EXPECT_EQ(ScanStatus(disk, options).trouble, Trouble::kDamaged);
  Replace(disk, name, whole);
  Open(log);
  EXPECT_TRUE(log.was_closed());
  Fill(log, 6, 6);
  EXPECT_EQ(MustScan(disk, options).size(), 6U) << "and goes on";
}

// A segment that was begun with records says so: of these the last one is vouched for, too.
TEST(WalDamageTest, DamageOfTheLastRecordIsAnErrorOnceTheLogWasBegunWithIt) {
  Disk disk{Random(1)};
  Log log(disk, Small());
  Open(log);
  Fill(log, 1, 3);
  Open(log);
  const std::string name = Names(disk).front();
  disk.Damage(name, EndOf(Bytes(disk, name)) - 1, '\x04');
  EXPECT_EQ(ScanStatus(disk).trouble, Trouble::kDamaged);
}

// Pages of one group reach the disk in any order: a whole record behind a hole is no proof of damage.
TEST(WalDamageTest, AHoleInWhatWasNeverConfirmedIsATornTail) {
  Disk disk{Random(1)};
  const LogOptions options = OneSegment();
  Log log(disk, options);
  Open(log);
  Fill(log, 1, 3);
  const std::uint64_t begin = log.bytes();
  for (std::uint64_t i = 4; i <= 6; ++i) ASSERT_TRUE(log.Append(Payload(i)).status.ok());
  ASSERT_TRUE(log.Write().ok());
  const std::string name = Names(disk).front();
  std::string bytes = Bytes(disk, name);
  std::fill_n(bytes.begin() + static_cast<std::ptrdiff_t>(begin), wal::kRecordHeaderBytes, '\0');
  Replace(disk, name, bytes);
  EXPECT_EQ(MustScan(disk, options).size(), 3U);
}

TEST(WalDamageTest, AMissingOrForeignSegmentIsAnError) {
  const auto filled = [](Disk& disk) {
    Log log(disk, Small());
    Open(log);
    Fill(log, 1, 60);
  };
  for (std::size_t missing = 0;; ++missing) {
    Disk disk{Random(1)};
    filled(disk);
    const std::vector<std::string> names = Names(disk);
    if (missing + 1 >= names.size()) break;
    ASSERT_TRUE(disk.Remove(names[missing]).ok());
    const Status scanned = ScanStatus(disk);
    EXPECT_EQ(scanned.trouble, Trouble::kMissing) << names[missing];
    EXPECT_NE(scanned.text.find("a segment before " + names[missing + 1].substr(0, 16) + " is not there"),
              std::string::npos)
        << scanned.text;
  }
  Disk disk{Random(1)};
  filled(disk);
  const std::vector<std::string> names = Names(disk);
  const std::string last = Bytes(disk, names.back());
  ASSERT_TRUE(disk.Remove(names.back()).ok());
  EXPECT_EQ(ScanStatus(disk).trouble, Trouble::kMissing);
  EXPECT_THAT(ScanStatus(disk).text,
              Mentions(names.back() + ": ", "newest segment", MarkIn(disk), "kelpie wal repair"));
  Replace(disk, names.back(), last);
  LogOptions other = Small();
  other.cluster = "c2";
  EXPECT_EQ(ScanStatus(disk, other).trouble, Trouble::kForeign);
  EXPECT_THAT(ScanStatus(disk, other).text, Mentions(names[0] + ": ", "\"kelpie\"", "\"c2\""));

  std::string newer = Bytes(disk, names[1]);
  newer[8] = 3;
  Replace(disk, names[1], newer);
  EXPECT_THAT(ScanStatus(disk).text, Mentions(names[1] + ": ", "format 3", "is 2"));
  newer[8] = 2;
  Replace(disk, names[1], newer);
  EXPECT_TRUE(ScanStatus(disk).ok());

  const std::string renamed = wal::SegmentName(7, 99);
  ASSERT_TRUE(disk.Publish(names[1], renamed).ok());
  EXPECT_EQ(ScanStatus(disk).trouble, Trouble::kDamaged);
  ASSERT_TRUE(disk.Publish(renamed, names[1]).ok());
  Replace(disk, names[2], "");
  EXPECT_THAT(ScanStatus(disk).text, Mentions(names[2] + ": ", "128 bytes", "header"));
}

// Whatever one file it is, also the only segment of a log whose other records are settled.
TEST(WalDamageTest, NoFileGoesMissingInSilence) {
  Disk disk{Random(1)};
  Log log(disk, Small());
  Open(log);
  Fill(log, 1, 60);
  log.Checkpoint(60);
  ASSERT_TRUE(log.StartSegment().ok());
  Fill(log, 61, 61);
  ASSERT_EQ(Names(disk).size(), 1U);
  const std::string name = Names(disk).front();
  const std::string bytes = Bytes(disk, name);
  ASSERT_TRUE(disk.Remove(name).ok());
  EXPECT_EQ(ScanStatus(disk).trouble, Trouble::kMissing);
  Replace(disk, name, bytes);
  EXPECT_EQ(MustScan(disk).size(), 1U);
  const std::string mark = MarkIn(disk);
  ASSERT_TRUE(disk.Remove(mark).ok());
  EXPECT_THAT(ScanStatus(disk).text, Mentions(name + ": ", "*.newest", "*.closed", "kelpie wal repair"));
}

// Logs of version 1 had no mark. They are read, and have one from the next start on.
TEST(WalDamageTest, ALogOfVersionOneIsReadAndGoneOnWith) {
  Disk disk{Random(1)};
  {
    Log log(disk, Small());
    Open(log);
    Fill(log, 1, 60);
  }
  ASSERT_TRUE(disk.Remove(MarkIn(disk)).ok());
  for (const std::string& name : Names(disk)) {
    std::string bytes = Bytes(disk, name);
    bytes[8] = 1;
    Replace(disk, name, bytes);
  }
  EXPECT_EQ(MustScan(disk).size(), 60U);
  const std::uint64_t before = disk.changes();
  Log log(disk, Small());
  Open(log);
  const std::uint64_t after = disk.changes();
  Fill(log, 61, 62);
  EXPECT_EQ(MustScan(disk).size(), 62U);
  EXPECT_NE(MarkIn(disk), "");
  EXPECT_GT(after, before);
}

TEST(WalDamageTest, AnInnerSegmentThatIsCutShortIsAnError) {
  Disk disk{Random(1)};
  Log log(disk, Small());
  Open(log);
  Fill(log, 1, 60);
  const std::vector<std::string> names = Names(disk);
  std::string cut = Bytes(disk, names[1]);
  cut.resize(EndOf(cut) - 3);
  Replace(disk, names[1], cut);
  EXPECT_EQ(ScanStatus(disk).trouble, Trouble::kDamaged);
}

}  // namespace
}  // namespace kelpie::impl_test::wal_damage_test
