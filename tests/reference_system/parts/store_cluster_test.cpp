// Clients and a store with one committer, in a simulated world: repeatable, all its faults happen, and the rows at the
// end are those of the transactions that clients were told of. What a run means is for the specification to say, and
// for the judge of histories (tests/reference_system/serial).
#include "impl/cluster/store_cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/reference_system/parts/complaints/complaints.h"

namespace kelpie::impl_test::store_cluster_test {
namespace {

using cluster::StoreCluster;
using cluster::StoreClusterOptions;
using machines::Committer;
using machines::CommitterOutputs;
using store::Outcome;

StoreClusterOptions Options(std::uint64_t seed) {
  StoreClusterOptions options;
  options.seed = seed;
  options.steps = 1000;
  return options;
}

TEST(StoreClusterTest, TheSameSeedGivesTheSameEvents) {
  node::VectorSink first;
  node::VectorSink second;
  const auto summary = StoreCluster(Options(3), first).Run();
  EXPECT_EQ(StoreCluster(Options(3), second).Run(), summary);
  EXPECT_EQ(first.events(), second.events());
  EXPECT_EQ(first.events().size(), summary.events);
}

TEST(StoreClusterTest, EverythingThatIsCountedHappens) {
  std::map<std::string, std::uint64_t> totals;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    node::VectorSink sink;
    for (const auto& [name, count] : Named(StoreCluster(Options(seed), sink).Run())) totals[name] += count;
  }
  for (const auto& [name, count] : totals) EXPECT_GT(count, 0U) << name;
  EXPECT_LT(2 * totals["syncs"], 3 * totals["committed"]) << "few syncs serve more than one";
}

TEST(StoreClusterTest, WithoutFaultsNothingIsUnknown) {
  node::VectorSink sink;
  StoreClusterOptions options = Options(1);
  options.faults = sim::NoFaults(50);
  const auto summary = StoreCluster(options, sink).Run();
  EXPECT_EQ(summary.told.at("unknown_outcomes"), 0U);
  EXPECT_GT(summary.told.at("committed"), 40U);
  EXPECT_GT(summary.told.at("conflicts"), 10U);
}

// A read is told after the answer came, and stands where the store made it.
TEST(StoreClusterTest, ReadsStandWhereTheStoreMadeThem) {
  node::VectorSink sink;
  StoreCluster(Options(2), sink).Run();
  std::uint64_t version = 0;
  std::int64_t time_ns = 0;
  for (const trace::Event& event : sink.events()) {
    EXPECT_EQ(event.versions.at("world"), ++version);
    EXPECT_GE(event.true_ns, time_ns);
    time_ns = event.true_ns.value_or(0);
  }
}

TEST(StoreClusterTest, ClientsCanRelyOnWhatTheyAreTold) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed)
    EXPECT_EQ(ComplaintAboutStore(seed, machines::Bug::kNone), "") << seed;
}

TEST(StoreClusterTest, ClientsNoticeMostBugsToo) {
  std::set<std::string> noticed;
  for (const machines::BugInfo& info : machines::AllBugs()) {
    if (info.spec != "KelpieFDBTransaction") continue;
    for (std::uint64_t seed = 1; seed <= 20 && !noticed.contains(std::string(info.name)); ++seed) {
      const std::string complaint = ComplaintAboutStore(seed, info.bug);
      if (complaint.empty()) continue;
      noticed.insert(std::string(info.name));
      std::cout << "  " << info.name << ", seed " << seed << ": " << complaint.substr(0, complaint.find('\n')) << "\n";
    }
  }
  EXPECT_GE(noticed.size(), 8U);
}

class CommitterTest : public ::testing::Test {
 protected:
  static store::Transaction Add(const std::string& client, std::uint64_t version) {
    return {machines::CommitId(client, 1), "commit", {{"a", version}}, {{"a", client}}};
  }
  Committer committer_{{.ranges = {"q"}}, store::MemoryStore({}, {"q"})};
};

TEST_F(CommitterTest, NobodyIsToldOrShownBeforeTheSync) {
  CommitterOutputs out = committer_.Step(Add("c1", 0));
  EXPECT_TRUE(out.wants_sync);
  EXPECT_TRUE(out.replies.empty());
  EXPECT_EQ(committer_.Step(store::ReadRequest{{"c2", 1, 1}, {"a"}}).rows.at(0).rows.at("a").version, 0U);
  out = committer_.Step(machines::BatchSyncedInput{});
  ASSERT_EQ(out.replies.size(), 1U);
  EXPECT_EQ(out.replies[0].outcome, Outcome::kOk);
  EXPECT_FALSE(out.wants_sync);
  EXPECT_EQ(committer_.Step(store::ReadRequest{{"c2", 1, 1}, {"a"}}).rows.at(0).rows.at("a").version, 1U);
}

TEST_F(CommitterTest, ABatchIsComparedWithItself) {
  (void)committer_.Step(Add("c1", 0));
  EXPECT_TRUE(committer_.Step(Add("c2", 1)).facts.empty()) << "a sync is under way";
  EXPECT_TRUE(committer_.Step(Add("c3", 1)).facts.empty());
  EXPECT_EQ(committer_.waiting().size(), 2U);
  CommitterOutputs out = committer_.Step(machines::BatchSyncedInput{});
  EXPECT_EQ(out.replies.size(), 1U);
  EXPECT_TRUE(out.wants_sync);
  out = committer_.Step(machines::BatchSyncedInput{});
  ASSERT_EQ(out.replies.size(), 2U);
  EXPECT_EQ(out.replies[0].outcome, Outcome::kOk);
  EXPECT_EQ(out.replies[1].outcome, Outcome::kFailed);
}

TEST_F(CommitterTest, WhoIsRefusedAloneNeedsNoSync) {
  const CommitterOutputs out = committer_.Step(Add("c1", 7));
  EXPECT_FALSE(out.wants_sync);
  ASSERT_EQ(out.replies.size(), 1U);
  EXPECT_EQ(out.replies[0].conflicts, std::vector<store::Key>{"a"});
}

}  // namespace
}  // namespace kelpie::impl_test::store_cluster_test
