// Scenarios of calls, placement and membership.
#include <gtest/gtest.h>

#include <array>
#include <set>
#include <string>

#include "impl/machines/registry/registry_rows.h"
#include "tests/reference_system/node/node_fixture.h"

namespace kelpie::node_test {
namespace {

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
