// A real node with more slow tool calls than it runs at once, under the check that `kelpie torture` applies to kills.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <thread>
#include <vector>

#include "impl/server/cluster_client.h"
#include "impl/torture/local_cluster.h"
#include "impl/torture/tool_ledger.h"
#include "tests/support/mentions.h"
#include "tests/support/places.h"
#include "tests/support/temp_dir.h"

namespace kelpie::tool_time_test {
namespace {

using server::NowMs;

constexpr std::int64_t kHangMs = 300'000;
constexpr std::int64_t kTimeoutMs = 5000;

// Gives each of 20 agents one slow call, and returns the anomaly.
std::string RunBurst(const std::string& bug) {
  const test::TempDir folder;
  const std::string run = folder.File("run");
  torture::LocalCluster cluster({.program = std::string(kBinaryDir) + "/bin/kelpie-node",
                                 .folder = run,
                                 .members = {"n1"},
                                 .actors = {},
                                 .ttl_ms = kTimeoutMs,
                                 .wait_ms_max = kHangMs,
                                 .tools = torture::CreateTools(run, kTimeoutMs),
                                 .is_bare = true,
                                 .bug = bug});
  cluster.Start("n1");
  cluster.Await("n1 to serve", [&] { return cluster.CountLogged("n1", "serving") > 0; });
  const auto run_task = [address = cluster.ClientAddress("n1")](const std::string& agent) {
    server::ClusterClient client(address);
    const std::int64_t deadline_ms = NowMs() + kHangMs;
    ASSERT_EQ(client.Call({agent, "user", 1, "run email=1"}, deadline_ms).outcome, service::Outcome::kCommitted);
    while (client.Call({agent, "", 0, "status"}, deadline_ms).text.find(" idle") == std::string::npos) {
      ASSERT_LT(NowMs(), deadline_ms);
      server::SleepMs(100);
    }
  };
  const std::size_t agent_count = machines::NodeOptions().tools_max + 4;
  {
    std::vector<std::jthread> clients;
    while (clients.size() < agent_count) clients.emplace_back(run_task, "agent:a" + std::to_string(clients.size()));
  }
  const std::size_t failed_count = cluster.CountLogged("n1", "tool_failed");
  cluster.Await("the record of a kill", [&] { return failed_count == 0 || !torture::ReadToolKills(run).empty(); });
  cluster.Shutdown();
  EXPECT_EQ(torture::ReadToolEffects(run).size(), agent_count);
  return torture::CheckToolKills(torture::ReadToolKills(run), kTimeoutMs);
}

TEST(ToolTimeTest, AToolThatWaitedForASlotGetsItsWholeTime) { EXPECT_EQ(RunBurst(""), ""); }

TEST(ToolTimeTest, TheCheckRefusesANodeThatCountsTheWait) {
  EXPECT_THAT(RunBurst("tool_time_includes_wait"), Mentions("email", "killed"));
}

}  // namespace
}  // namespace kelpie::tool_time_test
