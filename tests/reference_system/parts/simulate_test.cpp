// The verb: options, exit codes, the directory it leaves behind.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "impl/machines/bugs.h"
#include "impl/main/simulate_verb.h"
#include "tests/support/mentions.h"
#include "tests/support/places.h"
#include "trace/file/run.h"
#include "trace/file/trace_reader.h"

namespace kelpie::impl_test::simulate_test {
namespace {

namespace fs = std::filesystem;

struct Result {
  int exit = 0;
  std::string out;
  std::string err;
};

Result Simulate(const std::vector<std::string>& args) {
  std::vector<const char*> argv = {"simulate"};
  for (const std::string& arg : args) argv.push_back(arg.c_str());
  std::ostringstream out;
  std::ostringstream err;
  Result result;
  result.exit = cluster::RunSimulate(static_cast<int>(argv.size()), argv.data(), out, err);
  result.out = out.str();
  result.err = err.str();
  return result;
}

class SimulateTest : public testing::Test {
 protected:
  void SetUp() override {
    const testing::TestInfo* info = testing::UnitTest::GetInstance()->current_test_info();
    root_ = fs::path(kBinaryDir) / "simulate_test" / info->name();
    fs::remove_all(root_);
    fs::create_directories(root_);
  }
  [[nodiscard]] std::string In(const std::string& name) const { return (root_ / name).string(); }
  // File name -> bytes.
  static std::map<std::string, std::string> Contents(const std::string& directory) {
    std::map<std::string, std::string> contents;
    for (const fs::directory_entry& entry : fs::directory_iterator(directory)) {
      std::ifstream file(entry.path(), std::ios::binary);
      std::ostringstream text;
      text << file.rdbuf();
      contents[entry.path().filename().string()] = text.str();
    }
    return contents;
  }
  fs::path root_;
};

TEST_F(SimulateTest, SameOptionsSameBytes) {
  for (const std::string format : {"jsonl", "ktrace"}) {
    for (const std::string run : {"a", "b"}) {
      const Result result = Simulate({"--seed", "5", "--steps", "500", "--format", format, "--out", In(format + run)});
      ASSERT_EQ(result.exit, 0) << result.err;
      EXPECT_NE(result.out.find("takeovers"), std::string::npos);
    }
    EXPECT_EQ(Contents(In(format + "a")), Contents(In(format + "b")));
  }
  EXPECT_TRUE(Contents(In("jsonla")).contains("n1.1.jsonl"));
  EXPECT_TRUE(Contents(In("jsonla")).contains("world.1.jsonl"));
  EXPECT_TRUE(Contents(In("ktracea")).contains("store.1.ktrace"));
  EXPECT_TRUE(Contents(In("ktracea")).contains("run.json"));
}

TEST_F(SimulateTest, BothFormatsTellTheSame) {
  std::map<std::string, std::vector<trace::Event>> events;
  for (const std::string format : {"jsonl", "ktrace"}) {
    ASSERT_EQ(Simulate({"--seed", "6", "--steps", "400", "--format", format, "--out", In(format)}).exit, 0);
    const auto files = trace::file::OpenRun(In(format));
    ASSERT_TRUE(files.ok());
    for (const std::string& path : files.value()) {
      auto reader = trace::file::TraceReader::Open(path);
      ASSERT_TRUE(reader.ok()) << reader.error().Render();
      while (true) {
        auto event = reader->Next();
        ASSERT_TRUE(event.ok()) << event.error().Render();
        if (!event.value()) break;
        events[format].push_back((*event.value()).event);
      }
    }
  }
  EXPECT_GT(events["jsonl"].size(), 400U);
  EXPECT_EQ(events["jsonl"], events["ktrace"]);
}

TEST_F(SimulateTest, JsonIsOneObjectAndIsKeptWithTheRun) {
  const Result result = Simulate({"--seed", "5", "--steps", "100", "--json", "--out", In("run")});
  ASSERT_EQ(result.exit, 0);
  EXPECT_EQ(result.out, Contents(In("run"))["run.json"]);
  EXPECT_TRUE(result.out.starts_with("{\"format\":\"kelpie.simulate/1\",\"seed\":5,"));
  EXPECT_EQ(std::count(result.out.begin(), result.out.end(), '\n'), 1);
  EXPECT_TRUE(result.err.empty());
}

TEST_F(SimulateTest, ListsBugs) {
  const Result result = Simulate({"--list-bugs"});
  EXPECT_EQ(result.exit, 0);
  EXPECT_EQ(static_cast<std::size_t>(std::count(result.out.begin(), result.out.end(), '\n')),
            machines::AllBugs().size());
  EXPECT_TRUE(result.out.starts_with("heartbeat_ownership  "));
  EXPECT_NE(Simulate({"--list-bugs", "--json"}).out.find("\"action\":\"RequestWrite\""), std::string::npos);
}

// However many threads simulate.
TEST_F(SimulateTest, ASweepIsTheSameWhoeverDoesIt) {
  const auto sweep = [&](const std::string& name, const std::string& jobs) {
    std::string out = Simulate({"--steps", "300", "--runs", "7", "--jobs", jobs, "--json", "--out", In(name)}).out;
    for (std::size_t at = 0; (at = out.find(In(name))) != std::string::npos;) out.erase(at, In(name).size());
    return out;
  };
  const std::string alone = sweep("alone", "1");
  EXPECT_EQ(sweep("three", "3"), alone);
  EXPECT_EQ(std::distance(fs::directory_iterator(In("three")), {}), 7);
  for (const std::string seed : {"/seed-1", "/seed-7"})
    EXPECT_EQ(Contents(In("three") + seed), Contents(In("alone") + seed));
  const Result again = Simulate({"--steps", "300", "--runs", "3", "--jobs", "2", "--out", In("alone")});
  EXPECT_EQ(again.exit, 3);
  EXPECT_EQ(std::count(again.err.begin(), again.err.end(), '\n'), 1) << again.err;
}

TEST_F(SimulateTest, ABugNamesItsSystem) {
  const Result result = Simulate({"--bug", "ack_before_sync", "--steps", "100", "--json", "--out", In("run")});
  EXPECT_EQ(result.exit, 0) << result.err;
  EXPECT_NE(result.out.find("\"system\":\"log\",\"clients\":2"), std::string::npos) << result.out;
  const Result other = Simulate({"--bug", "ack_before_sync", "--system", "lease", "--out", In("other")});
  EXPECT_EQ(other.exit, 3);
  EXPECT_THAT(other.err, Mentions("system log", "--system")) << other.err;
}

// A fault has its name whatever else happens, so a run can be had again with some of them.
TEST_F(SimulateTest, FaultsCanBeKeptByName) {
  const std::vector<std::string> run = {"--seed", "5", "--steps", "600", "--json", "--force", "--out"};
  const auto simulate = [&](const std::string& name, const std::vector<std::string>& more) {
    std::vector<std::string> args = run;
    args.push_back(In(name));
    args.insert(args.end(), more.begin(), more.end());
    return Simulate(args);
  };
  const std::string all = simulate("all", {"--details"}).out;
  const std::string mark = "\"faults\":[\"";
  ASSERT_NE(all.find(mark), std::string::npos) << all;
  std::string names = all.substr(all.find(mark) + mark.size());
  names = names.substr(0, names.find("\"]"));
  for (std::size_t at = 0; (at = names.find("\",\"", at)) != std::string::npos;) names.replace(at, 3, ",");
  ASSERT_NE(names.find(','), std::string::npos) << "more than one fault";

  EXPECT_EQ(simulate("kept", {"--keep-faults", names}).exit, 0);
  EXPECT_EQ(Contents(In("kept"))["n1.1.jsonl"], Contents(In("all"))["n1.1.jsonl"]);
  const std::string first = names.substr(0, names.find(','));
  EXPECT_NE(simulate("one", {"--keep-faults", first, "--details"}).out.find("\"faults\":[\"" + first + "\"]"),
            std::string::npos);
  EXPECT_NE(simulate("none", {"--keep-faults", "none", "--details"}).out.find("\"faults\":[]"), std::string::npos);
  const Result unknown = simulate("unknown", {"--keep-faults", "crash:n9:1"});
  EXPECT_EQ(unknown.exit, 3);
  EXPECT_THAT(unknown.err, Mentions("crash:n9:1", "not happen")) << unknown.err;
  EXPECT_FALSE(fs::exists(In("unknown")) || fs::exists(In("unknown.partial")));
}

TEST_F(SimulateTest, AComparisonCanBeLeftOut) {
  const Result run =
      Simulate({"--steps", "600", "--without", "write:token", "--details", "--json", "--out", In("run")});
  EXPECT_EQ(run.exit, 0) << run.err;
  EXPECT_NE(run.out.find("\"without\":\"write:token\""), std::string::npos);
  EXPECT_NE(run.out.find("\"write:token\","), std::string::npos);
  const Result unknown = Simulate({"--steps", "600", "--without", "write:weather", "--out", In("unknown")});
  EXPECT_EQ(unknown.exit, 3);
  EXPECT_THAT(unknown.err, Mentions("no transaction", "write:weather")) << unknown.err;
}

TEST_F(SimulateTest, AnOptionChangesTheTraceOrIsReported) {
  const std::map<std::string, std::string> options = {
      {"--nodes", "2"}, {"--actors", "2"}, {"--clients", "3"}, {"--ttl-ms", "700"}, {"--rho", "300"}};
  for (const std::string system :
       {"lease", "log", "migration", "membership", "ownership", "registry", "agent", "store"}) {
    const std::vector<std::string> plain = {"--system", system, "--steps", "200", "--force", "--out", In("run")};
    const auto trace = [&] {
      auto files = Contents(In("run"));
      files.erase("run.json");
      return files;
    };
    ASSERT_EQ(Simulate(plain).err, "");
    const auto usual = trace();
    for (const auto& [option, value] : options) {
      std::vector<std::string> args = plain;
      args.insert(args.end(), {option, value});
      const Result result = Simulate(args);
      EXPECT_EQ(result.exit, 0);
      const std::string warning = "simulate: warning: " + option + " has no effect on the system " + system + "\n";
      EXPECT_EQ(result.err, trace() == usual ? warning : "") << system << " " << option;
    }
  }
  EXPECT_EQ(Simulate({"--list-bugs", "--json"}).err, "");
  EXPECT_NE(Simulate({"--list-bugs", "--system", "log"}).err.find("warning"), std::string::npos);
}

TEST_F(SimulateTest, BadOptionsExitWithThree) {
  const std::vector<std::vector<std::string>> bad = {
      {},
      {"--seed", "x", "--out", In("run")},
      {"--nodes", "0", "--out", In("run")},
      {"--rho", "1000", "--out", In("run")},
      {"--format", "xml", "--out", In("run")},
      {"--system", "weather", "--out", In("run")},
      {"--system", "log", "--clients", "0", "--out", In("run")},
      {"--system", "registry", "--clock-fault", "--out", In("run")},
      {"--bug", "hasty_eviction", "--clock-fault", "--out", In("run")},
      {"--system", "registry", "--successors", "--out", In("run")},
      {"--system", "store", "--store-errors", "--out", In("run")},
      {"--no-such-option", "--out", In("run")},
  };
  for (const std::vector<std::string>& args : bad) {
    const Result result = Simulate(args);
    EXPECT_EQ(result.exit, 3);
    EXPECT_FALSE(result.err.empty());
    EXPECT_TRUE(result.out.empty());
  }
  EXPECT_TRUE(fs::is_empty(root_));
}

TEST_F(SimulateTest, AnUnknownBugNamesTheKnownOnes) {
  const Result result = Simulate({"--bug", "gremlins", "--out", In("run")});
  EXPECT_EQ(result.exit, 3);
  EXPECT_NE(result.err.find("gremlins"), std::string::npos);
  EXPECT_NE(result.err.find("no_fencing"), std::string::npos);
}

TEST_F(SimulateTest, NeverWritesIntoWhatIsNotItsOwn) {
  const std::vector<std::string> args = {"--steps", "100", "--out", In("run")};
  ASSERT_EQ(Simulate(args).exit, 0);
  const Result again = Simulate(args);
  EXPECT_EQ(again.exit, 3);
  EXPECT_NE(again.err.find("--force"), std::string::npos);
  std::vector<std::string> forced = args;
  forced.push_back("--force");
  EXPECT_EQ(Simulate(forced).exit, 0);
  std::ofstream(root_ / "run" / "letter.txt") << "dear";
  EXPECT_EQ(Simulate(forced).exit, 3);
  EXPECT_TRUE(fs::exists(root_ / "run" / "letter.txt"));
  std::ofstream(root_ / "file") << "x";
  EXPECT_EQ(Simulate({"--steps", "100", "--out", In("file")}).exit, 3);
}

TEST_F(SimulateTest, AnEmptyDirectoryIsUsedAndNothingPartialStays) {
  fs::create_directories(root_ / "run");
  ASSERT_EQ(Simulate({"--steps", "100", "--out", In("run/")}).exit, 0);
  std::size_t entries = 0;
  for (const fs::directory_entry& entry : fs::directory_iterator(root_)) {
    ++entries;
    EXPECT_EQ(entry.path().filename(), "run");
  }
  EXPECT_EQ(entries, 1U);
}

}  // namespace
}  // namespace kelpie::impl_test::simulate_test
