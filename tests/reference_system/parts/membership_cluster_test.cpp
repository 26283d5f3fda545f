// Nodes that join, leave, are elected and evicted, in a simulated world: repeatable, all its faults happen, wishes are
// fulfilled, and operators can rely on what they are told. The oracle here reads what nodes answered; it knows nothing
// of the specification.
#include "impl/cluster/membership_cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/reference_system/parts/complaints/complaints.h"

namespace kelpie::impl_test::membership_cluster_test {
namespace {

using cluster::MembershipCluster;
using cluster::MembershipClusterOptions;

MembershipClusterOptions Options(std::uint64_t seed) {
  return OptionsFor<MembershipClusterOptions>(seed, machines::Bug::kNone);
}

TEST(MembershipClusterTest, TheSameSeedGivesTheSameEvents) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    node::VectorSink first;
    node::VectorSink second;
    const auto summary = MembershipCluster(Options(seed), first).Run();
    EXPECT_EQ(MembershipCluster(Options(seed), second).Run(), summary);
    EXPECT_EQ(first.events(), second.events());
    EXPECT_EQ(first.events().size(), summary.events);
  }
}

TEST(MembershipClusterTest, EverythingThatIsCountedHappens) {
  std::map<std::string, std::vector<std::uint64_t>> counts;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    node::VectorSink sink;
    for (const auto& [name, count] : Named(MembershipCluster(Options(seed), sink).Run())) counts[name].push_back(count);
  }
  for (auto& [name, values] : counts) {
    std::sort(values.begin(), values.end());
    EXPECT_GT(values.back(), 0U) << name << " never happened";
  }
  for (const char* name : {"NodeJoinComplete", "elections", "MarkNodeFailed"}) {
    EXPECT_GE(counts[name][counts[name].size() / 2], 1U) << "a median run has " << name;
  }
}

TEST(MembershipClusterTest, WithoutFaultsNobodyIsEvictedAndNoCommandIsLate) {
  node::VectorSink sink;
  MembershipClusterOptions options = Options(1);
  options.faults = sim::NoFaults(50);
  const auto summary = MembershipCluster(options, sink).Run();
  EXPECT_EQ(summary.unknown_outcomes, 0U);
  EXPECT_EQ(summary.late_commands, 0U);
  EXPECT_FALSE(summary.commits.contains("MarkNodeFailed"));
  EXPECT_GT(summary.commits.at("NodeJoinComplete"), 3U);
}

TEST(MembershipClusterTest, OperatorsCanRelyOnWhatTheyAreTold) {
  for (std::uint64_t seed = 1; seed <= 60; ++seed)
    EXPECT_EQ(ComplaintAboutMembership(seed, machines::Bug::kNone), "") << seed;
}

TEST(MembershipClusterTest, OperatorsCanRelyOnNodesWhoseTtlsDiffer) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    MembershipClusterOptions options = Options(seed);
    options.node_ttls_ms = {{"n2", 3000}};
    EXPECT_EQ(ComplaintAboutMembership(options), "") << seed;
  }
}

TEST(MembershipClusterTest, OperatorsCanRelyOnNodesWithTwoProcesses) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    MembershipClusterOptions options = Options(seed);
    options.extra_faults = {.successors = true, .store_errors = true};
    EXPECT_EQ(ComplaintAboutMembership(options), "") << seed;
  }
}

// Some mistakes are kept from doing harm by what is still compared; those that are not are noticed.
TEST(MembershipClusterTest, OperatorsNoticeMostBugsToo) {
  std::set<std::string> noticed;
  for (const machines::BugInfo& info : machines::AllBugs()) {
    if (info.spec != "KelpieClusterMembership") continue;
    for (std::uint64_t seed = 1; seed <= 20 && !noticed.contains(std::string(info.name)); ++seed) {
      const std::string complaint = ComplaintAboutMembership(seed, info.bug);
      if (complaint.empty()) continue;
      noticed.insert(std::string(info.name));
      std::cout << "  " << info.name << ", seed " << seed << ": " << complaint << "\n";
    }
  }
  EXPECT_GE(noticed.size(), 8U);
}

}  // namespace
}  // namespace kelpie::impl_test::membership_cluster_test
