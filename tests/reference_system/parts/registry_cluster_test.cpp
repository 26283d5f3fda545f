// Actors that are found, placed and served, in a simulated world: repeatable, all that can happen does, nobody has more
// than there is room for, and clients can rely on what they are told. The oracle reads what clients heard; it knows
// nothing of the specifications, and nothing of the store.
#include "impl/cluster/registry_cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <map>
#include <set>
#include <string>

#include "impl/machines/registry/registry_rows.h"
#include "tests/reference_system/parts/complaints/complaints.h"
#include "tests/reference_system/parts/event_digest.h"

namespace kelpie::impl_test::registry_cluster_test {
namespace {

using cluster::RegistryCluster;
using cluster::RegistryClusterOptions;

RegistryClusterOptions Options(std::uint64_t seed) {
  return OptionsFor<RegistryClusterOptions>(seed, machines::Bug::kNone);
}

TEST(RegistryClusterTest, TheSameSeedGivesTheSameEvents) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    node::VectorSink first;
    node::VectorSink second;
    const auto summary = RegistryCluster(Options(seed), first).Run();
    EXPECT_EQ(RegistryCluster(Options(seed), second).Run(), summary);
    EXPECT_EQ(first.events(), second.events());
    EXPECT_EQ(first.events().size(), summary.events);
  }
}

TEST(RegistryClusterTest, EverythingThatIsCountedHappens) {
  std::map<std::string, std::vector<std::uint64_t>> counts;
  for (std::uint64_t seed = 1; seed <= 25; ++seed) {
    node::VectorSink sink;
    for (const auto& [name, count] : Named(RegistryCluster(Options(seed), sink).Run())) counts[name].push_back(count);
  }
  for (auto& [name, values] : counts) {
    std::sort(values.begin(), values.end());
    EXPECT_GT(values.back(), 0U) << name;
    std::cout << "  " << name << ": median " << values[values.size() / 2] << "\n";
  }
  const auto median = [&](const char* name) { return counts.at(name)[counts.at(name).size() / 2]; };
  EXPECT_GE(median("moves"), 3U);
  EXPECT_GE(median("stale_routes"), 3U);
  EXPECT_GE(median("deactivate"), 1U);
}

TEST(RegistryClusterTest, WithoutFaultsNobodyIsEvictedAndMostCallsAreDone) {
  node::VectorSink sink;
  RegistryClusterOptions options = Options(1);
  options.faults = sim::NoFaults(50);
  const auto summary = RegistryCluster(options, sink).Run();
  EXPECT_FALSE(summary.commits.contains("evict"));
  EXPECT_EQ(summary.unknown_outcomes, 0U);
  EXPECT_GE(summary.calls_done * 10, summary.calls * 6);
}

// The rows say it, at any moment: a node's load is the number of its actors, and within its capacity.
TEST(RegistryClusterTest, NobodyHasMoreThanThereIsRoomFor) {
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    node::VectorSink sink;
    RegistryClusterOptions options = Options(seed);
    options.actors = 6;
    RegistryCluster cluster(options, sink);
    cluster.Run();
    std::map<std::string, std::uint64_t> actors;
    for (const std::string& actor : cluster.machine().actors) {
      ++actors[machines::DecodePlacement(cluster.store().table().RowAt(machines::PlacementKey(actor))).node];
    }
    for (const std::string& node : cluster.machine().nodes) {
      EXPECT_EQ(machines::DecodeCount(cluster.store().table().RowAt(machines::LoadKey(node))), actors[node]) << seed;
      EXPECT_LE(actors[node], cluster.machine().capacity) << seed;
    }
  }
}

TEST(RegistryClusterTest, ClientsCanRelyOnWhatTheyAreTold) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed)
    EXPECT_EQ(ComplaintAboutRegistry(seed, machines::Bug::kNone), "") << seed;
}

// Most of the mistakes are kept from doing harm by what the others still compare; those that are not are noticed.
TEST(RegistryClusterTest, ClientsNoticeSomeBugsToo) {
  std::set<std::string> noticed;
  for (const machines::BugInfo& info : machines::AllBugs()) {
    if (info.spec != "KelpieRegistry" && info.spec != "KelpieActorLifecycle") continue;
    for (std::uint64_t seed = 1; seed <= 6 && !noticed.contains(std::string(info.name)); ++seed) {
      const std::string complaint = ComplaintAboutRegistry(seed, info.bug);
      if (complaint.empty()) continue;
      noticed.insert(std::string(info.name));
      std::cout << "  " << info.name << ", seed " << seed << ": " << complaint << "\n";
    }
  }
  EXPECT_GE(noticed.size(), 2U);
}

}  // namespace
}  // namespace kelpie::impl_test::registry_cluster_test
