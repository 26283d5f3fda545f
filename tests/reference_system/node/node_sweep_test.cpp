// Simulated runs of the system `node` under faults. Clean seeds conform to all specifications and keep the promises to
// clients, and the planted bugs of the audit's gaps are caught at the conjunct that they break.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "impl/machines/migration/migration_rows.h"
#include "impl/machines/node/node_rows.h"
#include "impl/main/run_directory.h"
#include "impl/main/system.h"
#include "tests/support/places.h"
#include "tests/support/seeds.h"
#include "tests/support/temp_dir.h"

namespace kelpie::node_sweep_test {
namespace {

using machines::CallOutcome;
using testing::HasSubstr;

cluster::SystemOptions NodeRun(std::uint64_t seed) {
  cluster::SystemOptions options;
  options.system = "node";
  options.lease.seed = seed;
  return options;
}

cluster::SystemOptions CleanRun(std::uint64_t seed) {
  cluster::SystemOptions options = NodeRun(seed);
  options.lease.extra_faults = {seed % 4 == 0, seed % 3 == 0};
  return options;
}

std::string Replay(const cluster::SystemOptions& options) {
  return "replay: kelpie simulate --system node --out run --seed " + std::to_string(options.lease.seed) +
         (options.lease.extra_faults.successors ? " --successors" : "") +
         (options.lease.extra_faults.store_errors ? " --store-errors" : "");
}

struct Checked {
  std::map<std::string, std::uint64_t> counts;
  int exit = 0;
  std::string output;
};

// Against one specification, or against all that the header names.
Checked SimulateAndCheck(const cluster::SystemOptions& options, const std::string& spec = "") {
  const test::TempDir folder;
  cluster::RunDirectory directory({.path = folder.File("run"), .json_lines = false}, HeaderOf(options));
  EXPECT_EQ(directory.Open(), "");
  const cluster::SystemRun run = RunSystem(options, directory);
  const cluster::Summary& summary = run.summary;
  EXPECT_TRUE(run.failure.empty() || options.lease.bug != machines::Bug::kNone) << run.failure;
  EXPECT_EQ(directory.Publish(R"({"format":"kelpie.simulate/1"})"), "");
  const std::string command = "cd '" + folder.path() + "' && '" + kBinaryDir + "/bin/kelpie-checker' check run" +
                              (spec.empty() ? "" : " --spec '" + (kSourceDir + ("/tla/specs/" + spec)) + ".tla'") +
                              " --repairs 0 >output 2>&1";
  const int status = std::system(command.c_str());
  std::ifstream output(folder.File("output"));
  return {{summary.begin(), summary.end()}, WEXITSTATUS(status), {std::istreambuf_iterator<char>(output), {}}};
}

TEST(NodeSweepTest, CleanRunsConform) {
  std::map<std::string, std::uint64_t> totals;
  test::Seeds seeds(1, 12);
  for (const std::uint64_t seed : seeds) {
    SCOPED_TRACE(Replay(CleanRun(seed)));
    const Checked run = SimulateAndCheck(CleanRun(seed));
    ASSERT_EQ(run.exit, 0) << run.output;
    for (const std::string spec : {"NodeLeases", "ClusterMembership", "Ownership", "SingleActivation", "NodeLogs",
                                   "NodeAgents", "NodeCalls", "NodeFences", "NodeRules", "StoreWitness", "Clients"}) {
      // A run without a tool call has no agent. Each of the fixed seeds has one.
      if (spec == "NodeAgents" && !seeds.are_fixed() && run.counts.at("tool_calls") == 0) continue;
      EXPECT_THAT(run.output, HasSubstr("conforms to Kelpie" + spec + "\n"));
    }
    for (const auto& [name, count] : run.counts) totals[name] += count;
  }
  if (!seeds.are_fixed()) return;
  EXPECT_GE(totals["calls_committed"], 50 * seeds.count());
  EXPECT_GE(totals["calls_accepted"], 30 * seeds.count());
  EXPECT_GE(totals["tool_calls"], 8 * seeds.count());
  EXPECT_GE(totals["ActivateTarget"], 3 * seeds.count() / 2);
  for (const char* name : {"crashes", "partitions", "calls_expired", "calls_mismatch", "calls_conflict",
                           "MarkNodeFailed", "NodeLeaveComplete", "ReleaseActor", "AbortMigration"}) {
    EXPECT_GT(totals[name], 0U) << name;
  }
}

TEST(NodeSweepTest, OtherSizesConform) {
  for (const auto& [nodes, actors] : {std::pair(1, 4), std::pair(2, 2), std::pair(6, 12)}) {
    cluster::SystemOptions options = NodeRun(2);
    options.lease.nodes = nodes;
    options.lease.actors = actors;
    const Checked run = SimulateAndCheck(options);
    EXPECT_EQ(run.exit, 0) << nodes << " nodes\n" << run.output;
    EXPECT_GT(run.counts.at("calls_committed"), 10U) << nodes << " nodes";
  }
}

// Here a claim waits for its turn while the holder's last actor goes to a third node.
TEST(NodeSweepTest, AClaimOnAnOutdatedLeaseWritesNoNegativeLoad) {
  cluster::NodeCluster cluster({.seed = 142, .steps = 5000, .nodes = 4, .actors = 6, .extra_faults = {true, true}});
  (void)cluster.Run();
  node::VectorSink sink;
  const auto events =
      node::Projector::Open(cluster.files()).and_then([&sink](const auto& opened) { return opened.Project(sink); });
  EXPECT_TRUE(events.has_value()) << events.error();
}

// The counter a1 replies with its count.
void ExpectOneCounter(const std::vector<cluster::CallRecord>& history) {
  std::map<std::uint64_t, std::pair<std::string, std::uint64_t>> callers;  // by count
  std::map<std::int64_t, std::uint64_t> highest = {{-1, 0}};               // by the time of the result
  for (const auto& [call, result, sent_ms, ended_ms] : history) {
    if (call.actor != "a1" || result.outcome != CallOutcome::kCommitted || call.message.starts_with("deposit"))
      continue;
    const std::uint64_t count = std::stoull(result.reply);
    if (call.sequence == 0) {
      EXPECT_GE(count, std::prev(highest.lower_bound(sent_ms))->second) << "a stale read";
    } else {
      const std::pair caller(call.client, call.sequence);
      EXPECT_EQ(callers.emplace(count, caller).first->second, caller) << "two calls got the count " << count;
    }
    const std::uint64_t newest = std::max(count, highest.rbegin()->second);
    highest[ended_ms] = newest;
  }
}

void ExpectNoWorkLeft(const store::Rows& rows) {
  for (const auto& [key, row] : rows) {
    EXPECT_FALSE(key.starts_with(machines::JournalKey("")) && IsOpen(machines::DecodeJournal(row))) << key;
    EXPECT_FALSE(key.starts_with(machines::DataKey("")) && machines::ParseData(row.value.value()).value().open) << key;
  }
}

// Uses neither the records nor a specification.
TEST(NodeSweepTest, ClientsAndToolsSeeWhatWasPromised) {
  for (const std::uint64_t seed : test::Seeds(1, 12)) {
    SCOPED_TRACE(Replay(CleanRun(seed)));
    cluster::NodeCluster cluster(CleanRun(seed).whole());
    (void)cluster.Run();
    std::map<std::pair<std::string, std::uint64_t>, std::pair<std::string, std::string>> committed;
    for (const auto& [call, result, sent_ms, ended_ms] : cluster.history()) {
      const std::string stream = machines::StreamOf(call);
      if (result.outcome == CallOutcome::kAccepted) {
        auto row = machines::DecodeResults(cluster.store().table().RowAt(machines::ResultsKey(call)), call.client);
        EXPECT_TRUE(row.HasForgotten(call.client) || row.clients[call.client].IsDecided(call.sequence))
            << stream << " " << call.sequence << " was accepted and never decided";
      } else if (result.outcome == CallOutcome::kCommitted && call.sequence != 0) {
        const std::pair outcome(call.message, result.reply);
        EXPECT_EQ(committed.emplace(std::pair(stream, call.sequence), outcome).first->second, outcome);
      }
    }
    ExpectNoWorkLeft(cluster.store().table().rows());
    ExpectOneCounter(cluster.history());
    for (const auto& [call, runs] : cluster.tools().runs()) {
      for (const auto& [step, count] : runs.counts) EXPECT_TRUE(!step.starts_with("email=") || count == 1) << step;
    }
  }
}

struct GapBug {
  int gap;
  const char* name;
  const char* spec;
  const char* conjunct;  // the start of the one that is false
};

constexpr GapBug kGapBugs[] = {
    {1, "heartbeat_ownership", "KelpieNodeLeases", "Believes(n, a)"},
    {1, "deadline_from_reply", "KelpieNodeLeases", "![n].deadline"},
    {2, "elected_by_silence", "KelpieClusterMembership", "Grantable(n)"},
    {3, "move_without_stop", "KelpieNodeLeases", "SourceHasStopped(a)"},
    {3, "snapshot_before_stop", "KelpieOwnership", "Migration!DeactivateSource(n, a, id)"},
    {5, "renew_without_ownership", "KelpieNodeLeases", "request.incarnation = sessions[n].incarnation"},
    {7, "serve_while_recovering", "KelpieNodeLogs", "Serving"},
    {7, "found_is_settled", "KelpieNodeLogs", "Head(wal) \\in completed"},
    {7, "no_index_rebuild", "KelpieNodeLogs", "keyIndex' = Records(WholeRecords)"},
    {8, "check_then_append", "KelpieNodeLogs", "~KnownKey(op)"},
    {9, "overtaken_call_expires", "KelpieNodeLogs", "{op \\in completed' \\ completed"},
    {9, "runs_each_delivery", "KelpieNodeLogs", "~Decided(op)"},
    {11, "token_reset", "KelpieNodeLeases", "UNCHANGED <<otherVars, fencingTokens>>"},
    {11, "move_keeps_token", "KelpieNodeLeases", "fencingTokens' = [fencingTokens EXCEPT ![a] = @ + 1]"},
    {12, "journal_in_memory", "KelpieOwnership", "~IsOpen(a)"},
    {13, "serves_what_it_was_given", "KelpieNodeLeases", "Believes(n, a)"},
    {13, "answers_before_commit", "KelpieNodeLogs", "Decided(op)"},
    {17, "call_before_intent", "KelpieNodeAgents", "HasIntent(Row(n, a))"},
    {17, "call_until_answered", "KelpieNodeAgents", "MayCall(n, a)"},
    {17, "call_for_predecessor", "KelpieNodeAgents", "Intent(n, a).token = Belief(n, a).token"},
    {17, "adopt_any_tool", "KelpieNodeAgents", "Intent(n, a).tool \\notin OnceTools"},
};

class NodeBugTest : public testing::TestWithParam<GapBug> {};

TEST_P(NodeBugTest, IsCaught) {
  const GapBug& bug = GetParam();
  const machines::BugInfo& info = *machines::FindBug(bug.name);
  ASSERT_TRUE(cluster::HasBug("node", info));
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    cluster::SystemOptions options = NodeRun(seed);
    options.lease.bug = info.bug;
    const Checked run = SimulateAndCheck(options, bug.spec);
    if (run.exit == 0) continue;
    EXPECT_EQ(run.exit, 1) << Replay(options) << " --bug " << bug.name << "\n" << run.output;
    EXPECT_THAT(run.output, HasSubstr(std::string("  > ") + bug.conjunct));
    return;
  }
  FAIL() << "not caught in 12 seeds";
}

INSTANTIATE_TEST_SUITE_P(Gaps, NodeBugTest, testing::ValuesIn(kGapBugs), [](const auto& tested) {
  return "gap" + std::to_string(tested.param.gap) + "_" + tested.param.name;
});

}  // namespace
}  // namespace kelpie::node_sweep_test
