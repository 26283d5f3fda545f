// The log in a simulated world: repeatable, all its faults happen, and clients can rely on what they are told. The
// oracle here reads what clients heard and what the actor did; it knows nothing of the specification.
#include "impl/cluster/log_cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>

#include "tests/reference_system/parts/complaints/complaints.h"
#include "tests/reference_system/parts/event_digest.h"
#include "tests/support/mentions.h"

namespace kelpie::impl_test::log_cluster_test {
namespace {

using cluster::LogCluster;
using cluster::LogClusterOptions;

LogClusterOptions Options(std::uint64_t seed) {
  LogClusterOptions options;
  options.seed = seed;
  options.steps = 2000;
  return options;
}

TEST(LogClusterTest, TheSameSeedGivesTheSameEvents) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    node::VectorSink first;
    node::VectorSink second;
    const auto summary = LogCluster(Options(seed), first).Run();
    EXPECT_EQ(LogCluster(Options(seed), second).Run(), summary);
    EXPECT_EQ(first.events(), second.events());
    EXPECT_EQ(first.events().size(), summary.events);
  }
}

TEST(LogClusterTest, EverythingThatIsCountedHappens) {
  std::map<std::string, std::uint64_t> totals;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    node::VectorSink sink;
    LogCluster cluster(Options(seed), sink);
    const auto summary = cluster.Run();
    for (const auto& [name, count] : Named(summary)) totals[name] += count;
    totals["reordered"] += summary.faults.reordered;
    totals["held"] += summary.faults.held;
    totals["restarts"] += summary.faults.restarts;
    totals["to_the_dead"] += summary.faults.to_the_dead;
    EXPECT_TRUE(cluster.out_of_service().empty()) << seed << ": " << cluster.out_of_service().front();
  }
  for (const auto& [name, count] : totals) EXPECT_GT(count, 0U) << name;
  EXPECT_GE(totals["torn_records"] * 2, totals["power_failures"]) << "power fails when the disk has nothing to do";
}

TEST(LogClusterTest, WithoutFaultsEverythingIsCommittedOrALegalRefusal) {
  node::VectorSink sink;
  LogClusterOptions options = Options(1);
  options.faults = sim::NoFaults(50);
  LogCluster cluster(options, sink);
  const auto summary = cluster.Run();
  EXPECT_EQ(summary.recoveries, 1U);
  EXPECT_EQ(summary.reopened, 0U);
  EXPECT_EQ(summary.unknown_outcomes, 0U);
  EXPECT_GT(summary.committed, 100U);
}

// Each process says once what is wrong with its log, and then leaves it alone.
TEST(LogClusterTest, ANodeWithADamagedLogSaysSoAndGoesOutOfService) {
  node::VectorSink sink;
  LogClusterOptions options = Options(1);
  options.faults = sim::NoFaults(sim::kRhoPerThousand);
  options.faults->crash_gap_ms = 1000;
  LogCluster cluster(options, sink);
  std::set<std::string> damaged;
  const std::function<void()> damage = [&] {
    std::vector<std::string> names;
    ASSERT_TRUE(cluster.disk().List(names).ok());
    for (const std::string& name : names) {
      if (name.ends_with(".wal") && damaged.insert(name).second) cluster.disk().Damage(name, 8, '\x10');
    }
    cluster.world().Schedule(cluster.world().now_ms() + 1, damage);
  };
  cluster.world().Schedule(3000, damage);
  const auto summary = cluster.Run();
  ASSERT_FALSE(cluster.out_of_service().empty());
  for (const std::string& why : cluster.out_of_service()) {
    EXPECT_TRUE(damaged.contains(why.substr(0, why.find(':')))) << why;
    EXPECT_THAT(why, Mentions(".wal: ", "format 18", "is 2")) << why;
  }
  EXPECT_LE(cluster.out_of_service().size(), summary.faults.restarts);
  const std::size_t said = cluster.out_of_service().size();
  cluster.Settle(5000);
  const auto steps = [&] { return cluster.world().steps() - cluster.clients().requests(); };
  const std::uint64_t before = steps();
  cluster.Settle(10'000);
  EXPECT_LE(cluster.out_of_service().size(), said + 1) << "the last process may have been down";
  EXPECT_LT(steps() - before, 100U) << "the owner wakes now and then; a scan every 20 ms would be some 600";
}

// A disk that changes what was synced may cost what was accepted. It never makes anybody execute what was not asked
// for, or believe in what was not done; and who finds the damage says where it is, and serves no more.
TEST(LogClusterTest, ADiskThatDecaysCostsNobodyTheTruth) {
  std::size_t refused = 0;
  std::size_t decayed = 0;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    node::VectorSink sink;
    LogClusterOptions options = Options(seed);
    options.faults = sim::Swarm(sim::Random(seed).Split("swarm"), 400, sim::kRhoPerThousand);
    options.faults->decay_gap_ms = 3000;
    options.faults->crash_gap_ms = 1000;
    LogCluster cluster(options, sink);
    cluster.Run();
    cluster.Settle(3000);
    decayed += cluster.decayed().size();
    refused += cluster.out_of_service().empty() ? 0 : 1;
    for (const std::string& why : cluster.out_of_service()) {
      const bool is_decayed = std::any_of(cluster.decayed().begin(), cluster.decayed().end(), [&](const auto& place) {
        return why.substr(0, why.find(':')) == place.substr(0, place.find(':'));
      });
      EXPECT_TRUE(is_decayed) << seed << ": " << why;
    }
    EXPECT_EQ(UntrueOfLog(cluster), "") << seed;
  }
  EXPECT_GT(decayed, 60U);
  EXPECT_GT(refused, 20U);
}

TEST(LogClusterTest, ClientsCanRelyOnWhatTheyAreTold) {
  for (std::uint64_t seed = 1; seed <= 60; ++seed) EXPECT_EQ(ComplaintAboutLog(seed, machines::Bug::kNone), "") << seed;
}

// Some bugs cost nobody anything here: what was answered too early was safe all the same, or was never confirmed. The
// specification sees all of them.
TEST(LogClusterTest, ClientsNoticeMostBugsToo) {
  std::set<std::string> noticed;
  for (const machines::BugInfo& info : machines::AllBugs()) {
    if (info.spec != "KelpieWAL") continue;
    for (std::uint64_t seed = 1; seed <= 100 && !noticed.contains(std::string(info.name)); ++seed) {
      const std::string complaint = ComplaintAboutLog(seed, info.bug);
      if (complaint.empty()) continue;
      noticed.insert(std::string(info.name));
      std::cout << "  " << info.name << ", seed " << seed << ": " << complaint << "\n";
    }
  }
  EXPECT_GE(noticed.size(), 12U);
}

}  // namespace
}  // namespace kelpie::impl_test::log_cluster_test
