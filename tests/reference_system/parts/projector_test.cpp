// The projector is trusted code. Here each simulated run is traced twice, by the simulator's emitter and from raw
// records, and the checker must say the same about both traces.
#include "impl/node/projector.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "impl/main/run_directory.h"
#include "impl/main/system.h"
#include "tests/support/mentions.h"
#include "tests/support/places.h"
#include "tests/support/seeds.h"
#include "tests/support/temp_dir.h"

namespace kelpie::impl_test::projector_test {
namespace {

using testing::HasSubstr;
using Files = std::vector<node::RecordFile>;

cluster::SystemOptions OwnershipRun(std::uint64_t seed, machines::Bug bug = machines::Bug::kNone) {
  cluster::SystemOptions options;
  options.system = "ownership";
  options.lease.seed = seed;
  options.lease.bug = bug;
  return options;
}

Files RecordsOf(const cluster::SystemOptions& options) {
  node::VectorSink unused;
  return cluster::OwnershipCluster(options.ownership(), unused).Record();
}

// The exit code, the verdict of each specification, and of a violation the action, its arguments and the false
// conjunct. `model_line` is added to the model file of KelpieOwnership.
std::string VerdictOn(const trace::Header& header, const std::function<void(node::EventSink&)>& write,
                      const std::string& model_line = "") {
  const test::TempDir folder;
  if (!model_line.empty()) {
    std::filesystem::copy(std::string(kBinaryDir) + "/share/kelpie/specs", folder.File("specs"));
    std::ofstream(folder.File("specs/KelpieOwnership.trace.cfg"), std::ios::app) << model_line << "\n";
  }
  cluster::RunDirectory directory({.path = folder.File("run"), .json_lines = false}, header);
  EXPECT_EQ(directory.Open(), "");
  write(directory);
  EXPECT_EQ(directory.Publish(R"({"format":"kelpie.simulate/1"})"), "");
  const int status = std::system(("cd '" + folder.path() + "' && KELPIE_SPECS=specs '" + kBinaryDir +
                                  "/bin/kelpie-checker' check run --repairs 0 >output 2>&1")
                                     .c_str());
  std::string verdict = "exit " + std::to_string(WEXITSTATUS(status)) + "\n";
  std::ifstream output(folder.File("output"));
  for (std::string line; std::getline(output, line);) {
    if (line.starts_with("run: ") || line.starts_with("  the event claims") || line.starts_with("  > ")) {
      verdict += line.substr(0, line.find(" at event")) + "\n";
    }
  }
  return verdict;
}

std::string CommonVerdict(const cluster::SystemOptions& options) {
  const auto simulate = [&](node::EventSink& sink) { (void)RunSystem(options, sink); };
  std::string direct = VerdictOn(HeaderOf(options), simulate);
  const auto projector = node::Projector::Open(RecordsOf(options));
  if (!projector) return projector.error();
  const std::string projected = VerdictOn(projector->header(), [&](node::EventSink& sink) {
    const auto events = projector->Project(sink);
    EXPECT_TRUE(events.has_value()) << events.error();
  });
  // The guard IsSettled rejects a write that may still commit. The projector knows which writes never do, and drops
  // them at once. Without the guard, the direct trace still violates if that write commits.
  if (projected != direct && direct.find("> IsSettled(a)") != std::string::npos)
    direct = VerdictOn(HeaderOf(options), simulate, "CONSTANT IsSettled = TRUE");
  EXPECT_EQ(projected, direct) << "seed " << options.lease.seed;
  return direct;
}

TEST(ProjectorTest, CleanRunsConformBothWays) {
  for (const std::uint64_t seed : test::Seeds(1, 8)) {
    cluster::SystemOptions options = OwnershipRun(seed);
    options.lease.extra_faults = {seed % 2 == 0, seed % 4 >= 2};
    EXPECT_EQ(CommonVerdict(options),
              "exit 0\nrun: conforms to KelpieClusterMembership\nrun: conforms to KelpieOwnership\n"
              "run: conforms to KelpieSingleActivation\nrun: conforms to KelpieStoreWitness\n")
        << "seed " << seed;
  }
}

// The node also runs the machines of the systems `membership` and `migration`, and so can have their bugs. Only those
// of `ownership` are certain to show in its workload.
TEST(ProjectorTest, EveryBugHasTheSameVerdictBothWays) {
  int caught = 0;
  test::Seeds seeds(1, 1);
  for (const std::uint64_t first : seeds) {
    for (const machines::BugInfo& info : machines::AllBugs()) {
      const std::string system = cluster::SystemOf(info);
      if (system != "ownership" && system != "membership" && system != "migration") continue;
      SCOPED_TRACE(info.name);
      const bool must_show = system == "ownership" && seeds.are_fixed();
      bool is_caught = false;
      for (std::uint64_t seed = first; !is_caught && seed < first + (must_show ? 8 : 1); ++seed)
        is_caught = CommonVerdict(OwnershipRun(seed, info.bug)).starts_with("exit 1");
      EXPECT_TRUE(is_caught || !must_show);
      caught += is_caught ? 1 : 0;
    }
  }
  if (!seeds.are_fixed()) return;
  EXPECT_GE(caught, 15);
  RecordProperty("caught", caught);
}

TEST(ProjectorTest, OnlyTheDirectTraceRejectsAnActivationBesideAWriteThatNeverCommits) {
  const cluster::SystemOptions options = OwnershipRun(202'701'020'000'001, machines::Bug::write_of_the_dead);
  EXPECT_THAT(VerdictOn(HeaderOf(options), [&](node::EventSink& sink) { (void)RunSystem(options, sink); }),
              HasSubstr("> IsSettled(a)"));
  EXPECT_THAT(CommonVerdict(options), testing::StartsWith("exit 0"));
}

// About one seed in a hundred shows this bug in the system `ownership` without the guard.
TEST(ProjectorTest, AWriteOfTheDeadViolatesWithoutTheGuardIsSettled) {
  for (const std::uint64_t seed : {69U, 309U, 375U}) {
    const cluster::SystemOptions options = OwnershipRun(seed, machines::Bug::write_of_the_dead);
    const auto simulate = [&](node::EventSink& sink) { (void)RunSystem(options, sink); };
    const std::string verdict = VerdictOn(HeaderOf(options), simulate, "CONSTANT IsSettled = TRUE");
    EXPECT_THAT(verdict, HasSubstr("KelpieOwnership violated")) << "seed " << seed;
    EXPECT_EQ(CommonVerdict(options), verdict) << "seed " << seed;
  }
}

std::string ErrorOf(Files files) {
  node::VectorSink sink;
  const auto events =
      node::Projector::Open(std::move(files)).and_then([&sink](const auto& opened) { return opened.Project(sink); });
  return events ? "" : events.error();
}

// Leaves a free nanosecond after each record.
std::vector<wire::Record> SpacedRecordsOf(const node::RecordFile& file) {
  std::vector<wire::Record> records;
  for (wire::RecordReader reader(file.bytes); std::optional<wire::Record> record = reader.Next().value();) {
    record->time_ns += record->time_ns % 1'000'000;
    records.push_back(std::move(*record));
  }
  return records;
}

std::vector<trace::Event> EventsOf(Files files) {
  node::VectorSink sink;
  const auto count =
      node::Projector::Open(std::move(files)).and_then([&sink](const auto& opened) { return opened.Project(sink); });
  EXPECT_TRUE(count.has_value()) << count.error();
  return sink.events();
}

// The order by causes can put any record of one node between a reply or a transaction of another and its facts.
TEST(ProjectorTest, RecordsOfAnotherProcessWithinAStepChangeNoEvent) {
  cluster::SystemOptions options = OwnershipRun(1);
  options.lease.steps = 500;
  const Files files = RecordsOf(options);
  const std::vector<trace::Event> expected = EventsOf(files);
  for (const wire::RecordBody& other :
       {wire::RecordBody(wire::Requests()), wire::RecordBody(store::TransactionReply{.operation = {"n2", 1, 1'000'000},
                                            .outcome = store::Outcome::kUnknown})}) {
    Files mixed = files;
    for (std::size_t i = 0; i < files.size(); ++i) {
      std::vector<wire::Record> records = SpacedRecordsOf(files[i]);
      for (const wire::Record& record : i == 2 ? SpacedRecordsOf(files[1]) : std::vector<wire::Record>()) {
        if (record.time_ns > records.front().time_ns) records.push_back({record.time_ns + 1, other});
      }
      std::ranges::stable_sort(records, {}, &wire::Record::time_ns);
      mixed[i].bytes.clear();
      for (const wire::Record& record : records) wire::AppendRecord(record, mixed[i].bytes);
    }
    EXPECT_TRUE(EventsOf(mixed) == expected) << "with records of kind " << other.index();
  }
}

TEST(ProjectorTest, IncompleteOrMixedRecordsAreAnError) {
  cluster::SystemOptions options = OwnershipRun(1);
  options.lease.steps = 500;
  const Files files = RecordsOf(options);
  EXPECT_EQ(ErrorOf(files), "");
  EXPECT_EQ(ErrorOf({}), "there are no records");
  EXPECT_THAT(ErrorOf({files.begin() + 1, files.end()}), Mentions("records lack commit"));

  Files altered = files;
  altered.erase(altered.begin() + 1);
  EXPECT_THAT(ErrorOf(altered), Mentions("no process", "request n1."));
  altered = files;
  altered[0].bytes.resize(altered[0].bytes.size() / 2);
  EXPECT_THAT(ErrorOf(altered), Mentions("records lack commit"));
  altered = files;
  altered.push_back(files[0]);
  EXPECT_THAT(ErrorOf(altered), HasSubstr("commit 1 follows commit 1"));
  altered = files;
  altered[1].bytes[200] = static_cast<char>(~altered[1].bytes[200]);
  EXPECT_THAT(ErrorOf(altered), HasSubstr(files[1].name + ": byte "));

  options.lease.rho_per_thousand *= 2;
  altered = files;
  altered[1] = RecordsOf(options)[1];
  EXPECT_THAT(ErrorOf(altered), HasSubstr("has another clock bound"));
  wire::RecordStart start{.clock = "other", .cluster = {"c1", {"n1", "n2", "n3"}, {"a1", "a2", "a3"}}, .capacity = 2};
  start.ttl_ms = options.lease.ttl_ms;
  start.rho_per_thousand = options.lease.rho_per_thousand / 2;
  altered[1].bytes.clear();
  wire::AppendRecord({0, start}, altered[1].bytes);
  EXPECT_THAT(ErrorOf(altered), Mentions("another machine"));
}

}  // namespace
}  // namespace kelpie::impl_test::projector_test
