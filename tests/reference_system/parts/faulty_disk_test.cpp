// What a real process finds after a power loss or a failing call. Python makes the calls.
#include "impl/disk/faulty_disk.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <map>
#include <set>
#include <string>

#include "impl/server/posix.h"
#include "impl/sim/random.h"
#include "impl/torture/child_process.h"
#include "tests/support/places.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test::faulty_disk_test {
namespace {

namespace fs = std::filesystem;
using Files = std::map<std::string, std::string>;

constexpr const char* kPrelude = R"(
import os, sys
os.chdir(sys.argv[1])
def put(name, text, at=0, flags=0):
    file = os.open(name, os.O_WRONLY | os.O_CREAT | flags)
    return os.pwrite(file, text.encode(), at)
def sync(*names):
    for name in names: os.fsync(os.open(name, os.O_RDONLY))
def fails(function, *arguments):
    try: function(*arguments)
    except OSError: return
    assert False
)";

class Machine {
 public:
  Machine() { fs::create_directory(folder_); }

  void Run(const std::string& script) {
    const std::string log = parent_.File("log" + std::to_string(++runs_));
    const int exit = torture::ChildProcess({"/usr/bin/python3", "-IS", "-c", kPrelude + script, folder_}, log, -1,
                                           disk_.Environment())
                         .Wait();
    EXPECT_EQ(exit, 0) << server::ReadWholeFile(log).value_or("");
  }

  [[nodiscard]] disk::FaultyDisk& disk() { return disk_; }

  Files LosePower(const disk::Survival& survives = [] { return false; }) {
    disk_.LosePower(survives);
    Files files;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder_)) {
      files[entry.path().lexically_relative(folder_)] = server::ReadWholeFile(entry.path()).value_or("folder");
    }
    return files;
  }

 private:
  test::TempDir parent_;
  std::string folder_ = parent_.File("data");
  int runs_ = 0;
  disk::FaultyDisk disk_{std::string(kBinaryDir) + "/bin/" + disk::kLibraryName, folder_};
};

Files After(const std::string& script) {
  Machine machine;
  machine.Run("put('a', 'old'); sync('a', '.')");
  machine.Run(script);
  return machine.LosePower();
}

TEST(FaultyDiskTest, ContentNeedsASyncOfItsFile) {
  EXPECT_EQ(After("put('a', 'longer', 1); sync('.')"), (Files{{"a", "old"}}));
  EXPECT_EQ(After("put('a', 'n'); sync('a'); put('a', 'ewer', 1)"), (Files{{"a", "nld"}}));
  EXPECT_EQ(After("put('a', 'x', 0, os.O_TRUNC)"), (Files{{"a", "old"}}));
  EXPECT_EQ(After("os.ftruncate(os.open('a', os.O_WRONLY), 1)"), (Files{{"a", "old"}}));
  EXPECT_EQ(After("put('a', 'x', 0, os.O_TRUNC); sync('a')"), (Files{{"a", "x"}}));
}

TEST(FaultyDiskTest, ANameNeedsASyncOfItsFolder) {
  EXPECT_EQ(After("put('b', 'new'); sync('b'); os.rename('b', 'a')"), (Files{{"a", "old"}}));
  EXPECT_EQ(After("put('b', 'new'); sync('b', '.'); os.rename('b', 'a')"), (Files{{"a", "old"}, {"b", "new"}}));
  EXPECT_EQ(After("put('b', 'new'); os.rename('b', 'a'); sync('.')"), (Files{{"a", ""}}));
  EXPECT_EQ(After("put('b', 'new'); sync('b'); os.rename('b', 'a'); sync('.')"), (Files{{"a", "new"}}));
  EXPECT_EQ(After("put('a', 'new'); os.unlink('a'); put('a', 'other'); sync('a')"), (Files{{"a", "old"}}));
  EXPECT_EQ(After("os.mkdir('d'); put('d/b', 'new'); sync('d/b', 'd')"), (Files{{"a", "old"}}));
}

TEST(FaultyDiskTest, NoLaterSyncSavesWhatAFailedOneLost) {
  Machine machine;
  machine.Run("put('a', 'old'); sync('a', '.')");
  machine.disk().Inject(disk::Fault::kFailedSyncs);
  machine.Run("put('a', 'new'); fails(sync, 'a'); put('a', 'x', 512); sync('a'); assert open('a').read(3) == 'new'");
  EXPECT_EQ(machine.disk().hit_count(), 1U);
  EXPECT_EQ(machine.LosePower([] { return true; }), (Files{{"a", "old" + std::string(509, '\0') + "x"}}));
}

TEST(FaultyDiskTest, AFullDiskReservesNoSpace) {
  Machine machine;
  machine.disk().Inject(disk::Fault::kNoSpace, "a");
  machine.Run(
      "put('a', 'old'); put('b', 'old'); reserve = lambda name: os.posix_fallocate(os.open(name, os.O_RDWR), 0, 8)\n"
      "reserve('b')\ntry: reserve('a')\nexcept OSError as error: assert error.errno == 28\nelse: assert False");
  EXPECT_EQ(machine.disk().hit_count(), 1U);
}

TEST(FaultyDiskTest, AFailingWriteLeavesHalfOfItsBytes) {
  Machine machine;
  machine.disk().Inject(disk::Fault::kFailedWrite, "a");
  machine.Run("assert put('b', 'text') == 4; assert put('a', 'text') == 2; fails(put, 'a', 'xt', 2); put('a', '!', 2)");
  EXPECT_EQ(machine.LosePower([] { return true; }), (Files{{"a", "te!"}, {"b", "text"}}));
}

TEST(FaultyDiskTest, APartialLossKeepsAnySectorsInPlaceAndAPrefixOfAppendsAndNames) {
  std::set<std::string> in_place;
  std::set<std::size_t> sizes;
  std::set<std::size_t> counts;
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    Machine machine;
    machine.Run(
        "put('a', 'o' * 1024); put('b', 'n'); sync('a', 'b', '.'); put('a', 'n' * 1024); put('b', 'n' * 1100, 1); "
        "put('c', ''); put('d', '')");
    sim::Random random(seed);
    Files files = machine.LosePower([&random] { return random.Chance(400); });
    EXPECT_EQ(files["a"], std::string(512, files["a"].at(0)) + std::string(512, files["a"].at(512)));
    EXPECT_EQ(files["b"], std::string(files["b"].size(), 'n'));
    EXPECT_GE(files.count("c"), files.count("d"));
    in_place.insert({files["a"].at(0), files["a"].at(512)});
    sizes.insert(files["b"].size());
    counts.insert(files.size());
  }
  EXPECT_EQ(in_place, (std::set<std::string>{"nn", "no", "on", "oo"}));
  EXPECT_EQ(sizes, (std::set<std::size_t>{1, 512, 1024, 1101}));
  EXPECT_EQ(counts, (std::set<std::size_t>{2, 3, 4}));
}

}  // namespace
}  // namespace kelpie::impl_test::faulty_disk_test
