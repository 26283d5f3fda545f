// `kelpie wal`: a log is read, damage is named, and nothing is changed.
#include "impl/main/wal_verb.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <memory>
#include <sstream>

#include "impl/wal/log.h"
#include "impl/wal/posix_folder.h"
#include "tests/support/golden.h"
#include "tests/support/mentions.h"
#include "tests/support/places.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test::wal_verb_test {
namespace {

struct Ran {
  int exit = 0;
  std::string out;
  std::string err;
};

Ran Wal(std::vector<std::string> args) {
  args.insert(args.begin(), "wal");
  std::vector<const char*> argv;
  for (const std::string& arg : args) argv.push_back(arg.c_str());
  std::ostringstream out;
  std::ostringstream err;
  const int exit = cluster::RunWal(static_cast<int>(argv.size()), argv.data(), out, err);
  return {exit, out.str(), err.str()};
}

class WalVerbTest : public testing::Test {
 protected:
  WalVerbTest() { Fill(false); }
  // Three operations more.
  void Fill(bool closes) const {
    const wal::OpenedFolder opened = wal::OpenFolder(Path());
    wal::LogOptions options;
    options.segment_bytes = 4096;
    wal::Log log(*opened.folder, options);
    EXPECT_TRUE(log.Scan([](const wal::Entry&) {}).ok());
    EXPECT_TRUE(log.Begin().ok());
    for (const char* payload : {"c1 1 d1", "c1 2 d2", "with \"quotes\" and \x01"}) {
      EXPECT_TRUE(log.Append(payload).status.ok());
      EXPECT_TRUE(log.Sync().ok());
    }
    if (!closes) return;
    EXPECT_TRUE(log.Close().ok());
  }
  [[nodiscard]] std::string Path() const { return dir_.File("wal"); }
  [[nodiscard]] std::string Segment() const { return Path() + "/0000000000000001-00000001.wal"; }
  [[nodiscard]] std::string WithoutFolder(const std::string& text) const {
    EXPECT_THAT(text, testing::StartsWith(Path()));
    return "FOLDER" + text.substr(Path().size());
  }
  void Damage(std::streamoff at, const std::string& bytes = "!") const {
    std::fstream file(Segment(), std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(at);
    file.write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  }
  test::TempDir dir_;
};

TEST_F(WalVerbTest, Verify) {
  const Ran text = Wal({"verify", Path()});
  EXPECT_EQ(text.exit, 0) << text.err;
  EXPECT_TRUE(kelpie::test::CompareGolden(
      std::string(kSourceDir) + "/tests/reference_system/parts/testdata/wal_verify.txt", WithoutFolder(text.out)));
  EXPECT_EQ(Wal({"verify", Path(), "--json"}).out,
            "{\"format\":\"kelpie.wal/1\",\"operations\":3,\"payload_bytes\":33,\"last\":3,\"checkpoint\":0,"
            "\"confirmed\":2,\"closed\":false,\"torn_bytes\":0}\n");
}

TEST_F(WalVerbTest, Dump) {
  const Ran text = Wal({"dump", Path()});
  EXPECT_EQ(text.exit, 0) << text.err;
  EXPECT_EQ(text.out, "1  7  c1 1 d1\n2  7  c1 2 d2\n3  19  with \"quotes\" and \\x01\n");
  EXPECT_EQ(Wal({"dump", Path(), "--json"}).out,
            "{\"number\":1,\"bytes\":7,\"payload\":\"c1 1 d1\"}\n{\"number\":2,\"bytes\":7,\"payload\":\"c1 2 d2\"}\n"
            "{\"number\":3,\"bytes\":19,\"payload\":\"with \\\"quotes\\\" and \\\\x01\"}\n");
}

TEST_F(WalVerbTest, AClosedLogIsWhole) {
  Fill(true);
  const Ran text = Wal({"verify", Path()});
  EXPECT_EQ(text.exit, 0) << text.err;
  EXPECT_THAT(text.out, Mentions("it was closed")) << text.out;
}

// The record had been confirmed. Damage that looks like no crash is told as such, and what nobody knows is not claimed.
TEST_F(WalVerbTest, DamageOfTheLastRecordExitsWithThree) {
  Damage(128 + 31 + 31 + 20);
  const Ran text = Wal({"verify", Path()});
  EXPECT_EQ(text.exit, 3);
  EXPECT_THAT(text.err, Mentions("wal: " + Segment() + ":190: record 3 ", "written whole", "kelpie wal repair"));
}

TEST_F(WalVerbTest, ATornEndIsToldAndStays) {
  const auto size = std::filesystem::file_size(Segment());
  Damage(128 + 31 + 31 + 23, std::string(20, '\0'));
  for (int i = 0; i < 2; ++i) {
    const Ran text = Wal({"verify", Path()});
    EXPECT_EQ(text.exit, 0) << text.err;
    EXPECT_NE(text.out.find("2 operations"), std::string::npos) << text.out;
    EXPECT_THAT(text.out, Mentions("behind number 2", "no whole record")) << text.out;
  }
  EXPECT_EQ(std::filesystem::file_size(Segment()), size);
}

TEST_F(WalVerbTest, RepairSaysWhatIsLostAndDoesItWhenTold) {
  EXPECT_EQ(Wal({"repair", Path()}).out, Path() + ": nothing to repair\n");
  Damage(128 + 31 + 20);
  const Ran plan = Wal({"repair", Path()});
  EXPECT_EQ(plan.exit, 0) << plan.err;
  EXPECT_TRUE(kelpie::test::CompareGolden(
      std::string(kSourceDir) + "/tests/reference_system/parts/testdata/wal_repair_plan.txt", WithoutFolder(plan.out)));
  EXPECT_EQ(Wal({"verify", Path()}).exit, 3) << "nothing was changed";
  {
    const wal::OpenedFolder opened = wal::OpenFolder(Path());
    const Ran used = Wal({"repair", Path(), "--apply"});
    EXPECT_EQ(used.exit, 3);
    EXPECT_THAT(used.err, Mentions("another process")) << used.err;
  }
  const Ran done = Wal({"repair", Path(), "--apply", "--json"});
  EXPECT_EQ(done.exit, 0) << done.err;
  EXPECT_NE(done.out.find("\"kept\":1,\"last\":1,\"checkpoint\":0,"), std::string::npos) << done.out;
  EXPECT_NE(done.out.find("\"bytes_cut\":74,\"whole_cut\":1,\"confirmed_cut\":1,\"applied\":true}"), std::string::npos)
      << done.out;
  EXPECT_EQ(Wal({"dump", Path()}).out, "1  7  c1 1 d1\n");
  EXPECT_TRUE(std::filesystem::exists(Segment() + ".cut"));
  EXPECT_FALSE(std::filesystem::exists(Segment()));
  Fill(false);
  EXPECT_NE(Wal({"verify", Path()}).out.find(": 4 operations"), std::string::npos) << "the node goes on";
}

// A folder that lost its log, or never had one, is not a log without damage. Nor does looking at it leave anything
// there.
TEST_F(WalVerbTest, AFolderWithoutALogExitsWithThree) {
  const std::string folder = dir_.File("empty");
  std::filesystem::create_directory(folder);
  for (const char* verb : {"verify", "dump", "repair"}) {
    const Ran text = Wal({verb, folder});
    EXPECT_EQ(text.exit, 3) << verb;
    EXPECT_THAT(text.err, Mentions("wal: " + folder, "no log"));
  }
  EXPECT_TRUE(std::filesystem::is_empty(folder));
}

TEST_F(WalVerbTest, DamageAndWrongFoldersExitWithThree) {
  Damage(140);
  const Ran damaged = Wal({"verify", Path()});
  EXPECT_EQ(damaged.exit, 3);
  EXPECT_THAT(damaged.err, Mentions("wal: " + Segment() + ":128: record 1 ", "durable", "kelpie wal repair"));
  EXPECT_THAT(Wal({"verify", Path() + "x"}).err, Mentions("wal: " + Path() + "x ", "not a folder"));
  EXPECT_FALSE(std::filesystem::exists(Path() + "x"));
  EXPECT_NE(Wal({"dump", Path(), "--cluster", "c2"}).err.find("is of cluster \"kelpie\", not of \"c2\""),
            std::string::npos);
  EXPECT_EQ(Wal({"mend", Path()}).exit, 3);
  EXPECT_EQ(Wal({}).exit, 3);
  const wal::OpenedFolder opened = wal::OpenFolder(Path());
  const Ran used = Wal({"verify", Path()});
  EXPECT_EQ(used.exit, 3);
  EXPECT_THAT(used.err, Mentions("another process")) << used.err;
}

}  // namespace
}  // namespace kelpie::impl_test::wal_verb_test
