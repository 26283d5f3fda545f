// Scenarios of nodes in a world without faults, but for those that a test injects.
#include "impl/node/node.h"

#include <gtest/gtest.h>

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "impl/cluster/stage.h"
#include "impl/machines/membership/membership_rows.h"
#include "impl/machines/registry/registry_rows.h"
#include "impl/node/log_worker.h"
#include "impl/sim/disk.h"

namespace kelpie::node_test {
namespace {

using machines::CallOutcome;
using machines::CallResult;
using machines::ClientCall;

constexpr std::int64_t kTtlMs = 1000;

class NodeTest : public testing::Test {
 protected:
  NodeTest() {
    stage_.store.OnRead([this](const store::ReadRequest& read) { keys_read_ += read.keys.size(); });
    stage_.store.OnDecided([](const store::Transaction&) {},
                           [this](const store::Decision& decision) {
                             ++(decision.reply.outcome == store::Outcome::kOk ? commits_ : conflicts_);
                           });
  }

  void Start(const std::string& name) {
    sim::Host& host = *stage_.hosts.at(name);
    host.Start([&](env::Env& env, std::uint64_t process) {
      machines::NodeOptions options = options_;
      options.node = name;
      options.address = name + "/" + std::to_string(process);
      options.process = process;
      options.is_founder = name == "n1";
      sim::Disk& disk = disks_.try_emplace(name, sim::Random(1)).first->second;
      const auto worker = std::make_shared<node::LogWorker>(options, disk, options.cluster);
      node::NodeHooks hooks;
      hooks.disk = [this, name, worker](const machines::DiskCommand& command) {
        stage_.world.Schedule(stage_.world.now_ms() + 1, [=, this] { At(name).OnDisk(worker->Execute(command)); });
      };
      hooks.tool = [this](const machines::ToolRequest& request) { tool_requests_.push_back(request); };
      return std::make_unique<node::Node>(options, env, hooks);
    });
  }
  void StartAll() {
    for (const char* name : {"n1", "n2", "n3"}) Start(name);
    Run(3 * kTtlMs);
  }
  void Crash(const std::string& name) { stage_.hosts.at(name)->Crash(); }
  void Run(std::int64_t ms) { stage_.world.RunFor(ms); }
  node::Node& At(const std::string& name) { return static_cast<node::Node&>(*stage_.hosts.at(name)->process()); }

  CallResult Call(const std::string& name, const ClientCall& call) {
    std::optional<CallResult> result;
    At(name).Call(call, [&result](const CallResult& ended) { result = ended; });
    while (!result && stage_.world.RunNext()) {
    }
    return result.value_or(CallResult{});
  }
  std::string Reply(const std::string& name, const ClientCall& call) {
    const CallResult result = Call(name, call);
    return result.outcome == CallOutcome::kCommitted ? result.reply : ToString(result.outcome);
  }
  // Calls the counters a<first> to a<last> all at once, and returns how many calls were committed.
  int CallMany(const std::string& name, int first, int last) {
    int committed = 0;
    for (int i = first; i <= last; ++i) {
      At(name).Call({"a" + std::to_string(i), "c", 1, ""}, [&committed](const CallResult& result) {
        committed += result.outcome == CallOutcome::kCommitted ? 1 : 0;
      });
    }
    Run(options_.call_timeout_ms + 1);
    return committed;
  }

  [[nodiscard]] store::Row Row(const store::Key& key) const { return stage_.store.table().RowAt(key); }
  [[nodiscard]] std::string OwnerOf(const std::string& actor) const {
    return machines::DecodeLease(Row(machines::LeaseKey(actor))).value_or(machines::LeaseRow{}).holder;
  }
  [[nodiscard]] std::string Primary() const { return machines::DecodeElection(Row(machines::kElectionKey)).holder; }

  machines::NodeOptions options_{.cluster = "c1", .ttl_ms = kTtlMs, .tool_timeout_ms = kTtlMs};
  std::map<std::string, sim::Disk> disks_;
  cluster::Stage stage_{1, sim::NoFaults(10), {"n1", "n2", "n3"}};
  std::vector<machines::ToolRequest> tool_requests_;
  std::uint64_t keys_read_ = 0;
  std::uint64_t commits_ = 0;
  std::uint64_t conflicts_ = 0;
};

TEST_F(NodeTest, ACallIsExecutedOnceWhereverItIsRepeated) {
  StartAll();
  ClientCall call{"account:ann", "c1", 1, "deposit 5"};
  for (const char* name : {"n1", "n2", "n3", "n1"}) EXPECT_EQ(Reply(name, call), "ok entry=1 balance=5");
  EXPECT_EQ(Reply("n2", {"account:ann", "c1", 1, "deposit 6"}), "mismatch");
  EXPECT_EQ(Reply("n2", {"account:ann", "c2", 1, "deposit 5"}), "ok entry=2 balance=10");
  for (call.sequence = 2; call.sequence <= options_.window + 1; ++call.sequence) (void)Call("n3", call);
  EXPECT_EQ(Reply("n1", {"account:ann", "c1", 1, "deposit 5"}), "expired");
  EXPECT_EQ(Reply("n1", {"account:ann", "c1", 2, "deposit 5"}), "ok entry=3 balance=15");
  EXPECT_EQ(Reply("n1", {"nosuchtype:x", "c1", 1, ""}), "rejected");
  EXPECT_EQ(Reply("n1", {"a1", "", 0, "add"}), "rejected");
}

TEST_F(NodeTest, ManyClientsOfOneActorShareCommits) {
  StartAll();
  ASSERT_EQ(Reply("n1", {"a1", "c", 1, ""}), "1");
  for (int client = 0; client < 99; ++client) {
    At("n2").Call({"a1", "c" + std::to_string(client), 1, ""}, [](const CallResult&) {});
  }
  Run(kTtlMs);
  EXPECT_EQ(Reply("n3", {.actor = "a1", .message = "get"}), "100");
  EXPECT_LE(machines::DecodeActorState(Row(machines::StateKey("a1"))).version, 15U);
}

TEST_F(NodeTest, IdleActorsCostNothing) {
  StartAll();
  const auto cost = [this] {
    Run(kTtlMs);
    keys_read_ = commits_ = 0;
    const std::uint64_t steps = stage_.world.steps();
    Run(10 * kTtlMs);
    return std::array{keys_read_, commits_, stage_.world.steps() - steps};
  };
  ASSERT_EQ(CallMany("n1", 1, 1), 1);
  const auto of_one = cost();
  conflicts_ = 0;
  ASSERT_EQ(CallMany("n1", 2, 300), 299);
  EXPECT_EQ(conflicts_, 0U) << "claims take turns";
  const auto of_many = cost();
  EXPECT_EQ(At("n1").CountActiveActors(), 300U);
  // Renewals have jitter.
  for (std::size_t i = 0; i < of_one.size(); ++i) EXPECT_LE(of_many[i], of_one[i] + of_one[i] / 10) << i;
  EXPECT_EQ(Reply("n2", {"a300", "c", 2, ""}), "2");
}

TEST_F(NodeTest, TheFirstCallTakesOverFromADeadNode) {
  StartAll();
  ASSERT_EQ(Reply("n2", {"a1", "c", 1, ""}), "1");
  ASSERT_EQ(Reply("n3", {"a1", "c", 2, ""}), "2");
  Crash("n2");
  const std::int64_t crashed_ms = stage_.world.now_ms();
  EXPECT_EQ(Reply("n3", {"a1", "c", 3, ""}), "3");
  EXPECT_LE(stage_.world.now_ms() - crashed_ms, 3 * kTtlMs / 2);
  EXPECT_EQ(Reply("n1", {"a1", "c", 2, ""}), "2");
}

TEST_F(NodeTest, AnAcceptedCallSurvivesItsProcess) {
  StartAll();
  ASSERT_EQ(Reply("n1", {"a1", "c", 1, ""}), "1");
  Crash("n1");
  for (std::uint64_t sequence = 2; sequence <= 41; ++sequence) {
    ASSERT_EQ(Reply("n2", {"a1", "c", sequence, "", true}), "accepted");
  }
  EXPECT_EQ(Reply("n2", {"a1", "c", 2, "add", true}), "conflict");
  EXPECT_EQ(At("n2").undecided_in_log(), 40U);
  Crash("n2");
  disks_.at("n2").LosePower();
  Start("n2");
  Run(5 * kTtlMs);
  EXPECT_EQ(At("n2").undecided_in_log(), 0U);
  EXPECT_EQ(Reply("n3", {.actor = "a1", .message = "get"}), "41");
}

TEST_F(NodeTest, ALeavingNodeReleasesTheLeasesOfAllItsProcesses) {
  StartAll();
  ASSERT_EQ(CallMany("n2", 1, 100), 100);
  Crash("n2");
  Start("n2");
  Run(kTtlMs);
  ASSERT_EQ(CallMany("n2", 101, 150), 50);
  ASSERT_EQ(Reply("n3", {"moved", "c", 1, ""}), "1");
  At("n3").Move("moved", "n2");
  Run(kTtlMs);
  ASSERT_EQ(OwnerOf("moved"), "n2");
  At("n2").Wish(false);
  Run(5 * kTtlMs);
  EXPECT_EQ(machines::DecodeMember(Row(machines::MemberKey("n2"))).state, machines::MemberState::kLeft);
  EXPECT_EQ(machines::DecodeCount(Row(machines::LoadKey("n2"))), 0U);
  EXPECT_EQ(Reply("n2", {"a7", "c", 2, ""}), "2");
  EXPECT_NE(OwnerOf("a7"), "n2");
}

TEST_F(NodeTest, ACallFinishesTheMigrationOfADeadPrimary) {
  StartAll();
  ASSERT_EQ(Primary(), "n1");
  ASSERT_EQ(Reply("n2", {"a1", "c", 1, ""}), "1");
  At("n3").Move("a1", "n3");
  const auto phase = [this] { return machines::DecodeJournal(Row(machines::JournalKey("a1"))).phase; };
  for (int steps = 0; steps < 1000 && phase() != machines::MigrationPhase::kTransferring; ++steps)
    stage_.world.RunNext();
  Crash("n1");
  Run(5 * kTtlMs);
  ASSERT_EQ(phase(), machines::MigrationPhase::kTransferring);
  EXPECT_EQ(Reply("n2", {"a1", "c", 2, ""}), "2");
  EXPECT_EQ(OwnerOf("a1"), "n3");
}

TEST_F(NodeTest, ASuccessorRepeatsOnlyTheToolsThatAllowIt) {
  StartAll();
  for (const std::string tool : {"email", "order", "search"}) {
    ASSERT_EQ(Reply("n2", {"agent:" + tool, "c", 1, "run " + tool + "=x"}), "task=1");
  }
  ASSERT_EQ(tool_requests_.size(), 3U);
  Crash("n2");
  for (const std::string tool : {"email", "order", "search"}) (void)Call("n3", {"agent:" + tool, "", 0, "status"});
  Run(100);
  ASSERT_EQ(tool_requests_.size(), 5U);
  const machines::ToolRequest query = tool_requests_[3];
  EXPECT_TRUE(query.tool == "order" && query.is_query);
  EXPECT_TRUE(tool_requests_[4].tool == "search" && !tool_requests_[4].is_query);
  EXPECT_EQ(query.call, tool_requests_[1].call);
  EXPECT_GT(query.token, tool_requests_[1].token);
  At("n3").OnTool({query.actor, query.call, query.token, query.attempt, false, "ok"});
  Run(100);
  EXPECT_NE(Reply("n1", {"agent:order", "", 0, "status"}).find("order=done"), std::string::npos);
  EXPECT_NE(Reply("n1", {"agent:email", "", 0, "status"}).find("email=unknown"), std::string::npos);
}

TEST_F(NodeTest, ACounterWithoutDataGoesOnFromItsVersion) {
  (void)stage_.store.table().Commit({{"old", 1, 1}, "", {}, {{machines::StateKey("a1"), "1 version=7 token=0"}}});
  StartAll();
  EXPECT_EQ(Reply("n1", {.actor = "a1", .message = "get"}), "7");
  EXPECT_EQ(Reply("n1", {"a1", "c", 1, ""}), "8");
}

TEST_F(NodeTest, ANodeBeyondTheLimitOfNamesSaysSo) {
  std::set<std::string> names;
  while (names.size() < machines::kNodeNamesMax) names.insert("x" + std::to_string(names.size()));
  (void)stage_.store.table().Commit({{"old", 1, 1}, "", {}, {{machines::kRosterKey, machines::EncodeNames(names)}}});
  Start("n2");
  Run(kTtlMs);
  EXPECT_NE(At("n2").Ask().refusal.find("64 node names"), std::string::npos);
}

}  // namespace
}  // namespace kelpie::node_test
