// One process runs sessions, membership, actors and migrations at once: repeatable, everything that is counted happens,
// who leaves is drained, and clients can rely on what they are told. Nothing here knows the specifications.
#include "impl/cluster/ownership_cluster.h"

#include <gtest/gtest.h>

#include <iostream>
#include <map>
#include <set>
#include <string>

#include "impl/machines/lease/lease_rows.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/registry/registry_rows.h"
#include "tests/reference_system/parts/complaints/complaints.h"
#include "tests/support/mentions.h"

namespace kelpie::impl_test::ownership_cluster_test {
namespace {

using cluster::OwnershipCluster;
using cluster::OwnershipClusterOptions;

OwnershipClusterOptions Options(std::uint64_t seed) {
  return OptionsFor<OwnershipClusterOptions>(seed, machines::Bug::kNone);
}

store::Row RowIn(OwnershipCluster& cluster, const store::Key& key) { return cluster.store().table().RowAt(key); }

machines::MemberState StateOf(OwnershipCluster& cluster, const std::string& node) {
  return machines::DecodeMember(RowIn(cluster, machines::MemberKey(node))).state;
}

std::map<std::string, std::uint64_t> ActorsByNode(OwnershipCluster& cluster) {
  std::map<std::string, std::uint64_t> actors;
  for (const std::string& actor : cluster.names().actors) {
    const auto lease = machines::DecodeLease(RowIn(cluster, machines::LeaseKey(actor)));
    if (lease && !lease->holder.empty()) ++actors[lease->holder];
  }
  return actors;
}

TEST(OwnershipClusterTest, TheSameSeedGivesTheSameEvents) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    node::VectorSink first;
    node::VectorSink second;
    const auto summary = OwnershipCluster(Options(seed), first).Run();
    EXPECT_EQ(OwnershipCluster(Options(seed), second).Run(), summary);
    EXPECT_EQ(first.events(), second.events());
    EXPECT_EQ(first.events().size(), summary.events);
  }
}

TEST(OwnershipClusterTest, EverythingThatIsCountedHappens) {
  std::map<std::string, std::uint64_t> totals;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    node::VectorSink sink;
    OwnershipCluster cluster(Options(seed), sink);
    for (const auto& [name, count] : Named(cluster.Run())) totals[name] += count;
    for (const auto& [node, count] : ActorsByNode(cluster)) {
      EXPECT_LE(count, cluster.capacity()) << "seed " << seed << ", " << node;
      EXPECT_EQ(count, machines::DecodeCount(RowIn(cluster, machines::LoadKey(node)))) << "seed " << seed;
    }
  }
  for (const auto& [name, count] : totals) EXPECT_GT(count, 0U) << name;
}

// The last node has left by then, and what it had is with the others.
TEST(OwnershipClusterTest, WhoLeavesIsDrained) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    node::VectorSink sink;
    OwnershipCluster cluster(Options(seed), sink);
    cluster.Run();
    cluster.Settle(20'000);
    const machines::MemberState last = StateOf(cluster, "n3");  // it left, or was silent for too long before that
    EXPECT_TRUE(last == machines::MemberState::kLeft || last == machines::MemberState::kFailed) << "seed " << seed;
    const auto actors = ActorsByNode(cluster);
    EXPECT_FALSE(actors.contains("n3")) << "seed " << seed;
    std::uint64_t placed = 0;
    for (const auto& [node, count] : actors) placed += count;
    EXPECT_EQ(placed, cluster.names().actors.size()) << "seed " << seed;
  }
}

TEST(OwnershipClusterTest, FewNodesHaveRoomForAll) {
  for (const std::size_t nodes : {1, 2}) {
    node::VectorSink sink;
    OwnershipClusterOptions options = Options(3);
    options.nodes = nodes;
    options.actors = 7;
    OwnershipCluster cluster(options, sink);
    cluster.Run();
    cluster.Settle(20'000);
    EXPECT_EQ(ActorsByNode(cluster)["n1"], 7U) << nodes << " nodes, of which the last one leaves others";
  }
}

TEST(OwnershipClusterTest, DataOfAnotherClusterTakePartInNothing) {
  node::VectorSink sink;
  OwnershipClusterOptions options = Options(1);
  options.faults = sim::NoFaults(50);
  options.data = {{"n2", "c7"}};
  OwnershipCluster cluster(options, sink);
  cluster.Run();
  EXPECT_GT(cluster.workload().calls().size(), 50U);
  EXPECT_EQ(StateOf(cluster, "n2"), machines::MemberState::kLeft);
  std::set<std::string> refusals;
  for (const cluster::MembershipAnswer& answer : cluster.members().answers()) refusals.insert(answer.status.refusal);
  EXPECT_EQ(refusals, (std::set<std::string>{"", "the data of n2 are of the cluster c7, and the store is that of c1"}));
}

TEST(OwnershipClusterTest, NobodyFoundsASecondCluster) {
  machines::MembershipOptions options = machines::MembershipOptionsFor(1000, 50);
  options.node = "n1";
  options.nodes = {"n1"};
  options.is_founder = true;
  machines::MemberMachine member(options);
  const auto answer = [](const machines::MembershipOutputs& outputs) {
    store::ReadReply reply{outputs.reads.front().operation, store::Outcome::kOk, {}};
    for (const store::Key& key : outputs.reads.front().keys) reply.rows[key];
    reply.rows[machines::kClusterKey].value = "c1";
    return reply;
  };
  // It hears so before it writes anything: not even a session is opened.
  const auto outputs = member.Step({1, 0}, answer(member.Step({0, 0}, machines::MemberLookInput{})));
  EXPECT_TRUE(outputs.transactions.empty());
  EXPECT_THAT(member.StatusAt(1).refusal, Mentions("already, c1: ", "without the flag"));
}

TEST(OwnershipClusterTest, ClientsCanRelyOnWhatTheyAreTold) {
  for (std::uint64_t seed = 1; seed <= 40; ++seed)
    EXPECT_EQ(ComplaintAboutOwnership(seed, machines::Bug::kNone), "") << seed;
}

}  // namespace
}  // namespace kelpie::impl_test::ownership_cluster_test
