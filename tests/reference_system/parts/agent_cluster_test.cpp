// Agents that call tools, in a simulated world: repeatable, all its faults happen, agents go on after the last one, and
// users can rely on what they are told. The oracle here reads the tools' own history and what users heard; it knows
// nothing of the specification, of rows or of traces.
#include "impl/cluster/agent_cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <map>
#include <set>
#include <string>

#include "tests/reference_system/parts/complaints/complaints.h"
#include "tests/reference_system/parts/event_digest.h"

namespace kelpie::impl_test::agent_cluster_test {
namespace {

using cluster::AgentCluster;
using cluster::AgentClusterOptions;

AgentClusterOptions Options(std::uint64_t seed) { return OptionsFor<AgentClusterOptions>(seed, machines::Bug::kNone); }

TEST(AgentClusterTest, TheSameSeedGivesTheSameEvents) {
  node::VectorSink first;
  node::VectorSink second;
  const auto summary = AgentCluster(Options(3), first).Run();
  EXPECT_EQ(AgentCluster(Options(3), second).Run(), summary);
  EXPECT_EQ(first.events(), second.events());
  EXPECT_EQ(first.events().size(), summary.events);
}

TEST(AgentClusterTest, EverythingThatIsCountedHappens) {
  std::map<std::string, std::vector<std::uint64_t>> counts;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    node::VectorSink sink;
    for (const auto& [name, count] : Named(AgentCluster(Options(seed), sink).Run())) counts[name].push_back(count);
  }
  for (auto& [name, values] : counts) {
    std::sort(values.begin(), values.end());
    EXPECT_GT(values.back(), 0U) << name;
    std::cout << "  " << name << ": median " << values[values.size() / 2] << "\n";
  }
  const auto median = [&](const char* name) { return counts.at(name)[20]; };
  EXPECT_GE(median("takeovers_in_calls"), 3U);
  EXPECT_GE(median("crashes_in_calls"), 1U);
  EXPECT_GE(median("results_unknown"), 3U);
  EXPECT_GE(median("unknown_commits"), 2U);
}

TEST(AgentClusterTest, WithoutFaultsOfTheClusterNothingIsUnknownToIt) {
  node::VectorSink sink;
  AgentClusterOptions options = Options(1);
  options.faults = sim::NoFaults(50);
  const auto summary = AgentCluster(options, sink).Run();
  EXPECT_EQ(summary.unknown_outcomes, 0U);
  EXPECT_EQ(summary.results.contains("failed"), false);
  EXPECT_GT(summary.answers, 20U);
}

// A store takes rows of limited size, and a checkpoint writes the agent's.
TEST(AgentClusterTest, RowsDoNotGrowWithTheAgent) {
  node::VectorSink sink;
  AgentClusterOptions options = Options(4);
  options.steps = 20'000;
  AgentCluster cluster(options, sink);
  ASSERT_GT(cluster.Run().commits.at("CommitAnswer"), 200U);
  for (const std::string& agent : cluster.names().agents) {
    EXPECT_LT(cluster.store().table().RowAt(machines::AgentKey(agent)).value.value().size(), 150U) << agent;
  }
}

// Also: once faults are over, every message that was accepted is answered.
TEST(AgentClusterTest, UsersCanRelyOnWhatTheyAreTold) {
  for (std::uint64_t seed = 1; seed <= 60; ++seed)
    EXPECT_EQ(ComplaintAboutAgents(seed, machines::Bug::kNone), "") << seed;
}

TEST(AgentClusterTest, UsersNoticeMostBugsToo) {
  std::set<std::string> noticed;
  for (const machines::BugInfo& info : machines::AllBugs()) {
    if (info.spec != "KelpieAgentActor") continue;
    for (std::uint64_t seed = 1; seed <= 20 && !noticed.contains(std::string(info.name)); ++seed) {
      const std::string complaint = ComplaintAboutAgents(seed, info.bug);
      if (complaint.empty()) continue;
      noticed.insert(std::string(info.name));
      std::cout << "  " << info.name << ", seed " << seed << ": " << complaint << "\n";
    }
  }
  EXPECT_TRUE(noticed.contains("call_before_intent")) << "mail is sent, its process dies, and it is sent again";
  EXPECT_GE(noticed.size(), 6U);
}

}  // namespace
}  // namespace kelpie::impl_test::agent_cluster_test
