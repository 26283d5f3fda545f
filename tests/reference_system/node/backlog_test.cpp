// Calls that a node accepts while it cannot reach the store.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "impl/machines/wal/wal_machine.h"
#include "tests/reference_system/node/node_fixture.h"

namespace kelpie::node_test {
namespace {

class BacklogTest : public NodeTest {
 protected:
  void BeginOutage() {
    is_store_down_ = true;
    Run(2 * kTtlMs);
  }
  void EndOutage() { is_store_down_ = false; }
  // Sends the calls `first` to `first + count - 1`, which go to the counters in turn, and returns how many were
  // accepted.
  int Accept(int first, int count, int counters) {
    accepted_ = 0;
    for (int i = first; i < first + count; ++i) {
      At("n1").Call(
          {"a" + std::to_string(i % counters), "c", static_cast<std::uint64_t>(1 + i / counters), "", true},
          [this](const CallResult& result) { accepted_ += result.outcome == CallOutcome::kAccepted ? 1 : 0; });
      if (i % 1000 == 999) Run(100);
    }
    Run(100);
    return accepted_;
  }
  void ExpectDrained(int counters, int count_of_each) {
    for (int ttls = 0; ttls < 600 && At("n1").undecided_in_log() != 0U; ++ttls) Run(kTtlMs);
    ASSERT_EQ(At("n1").undecided_in_log(), 0U);
    for (int i = 0; i < counters; ++i)
      ASSERT_EQ(Reply("n1", {.actor = "a" + std::to_string(i), .message = "get"}), std::to_string(count_of_each)) << i;
    EXPECT_TRUE(dropped_.empty());
  }

  int accepted_ = 0;
};

TEST_F(BacklogTest, AnOutageSubmitsAWindowAndRecordsEachCallOnce) {
  StartAll();
  BeginOutage();
  ASSERT_EQ(Accept(0, 3000, 1500), 3000);
  for (int ttls = 0; ttls < 7; ++ttls) {
    Run(kTtlMs);
    EXPECT_LE(At("n1").open_calls(), 512U);
  }
  EXPECT_EQ(submissions_, 3000U);
  EndOutage();
  ExpectDrained(1500, 2);
}

TEST_F(BacklogTest, ARestartLosesNothing) {
  StartAll();
  BeginOutage();
  ASSERT_EQ(Accept(0, 8000, 100), 8000);
  Crash("n1");
  Start("n1");
  Run(kTtlMs);
  ASSERT_EQ(Accept(8000, 100, 100), 100);
  EndOutage();
  ExpectDrained(100, 81);
}

TEST_F(BacklogTest, AFullBacklogRefusesNewCallsUntilItDrains) {
  options_.backlog_max = 100;
  StartAll();
  BeginOutage();
  ASSERT_EQ(Accept(0, 150, 10), 100);
  const ClientCall further{"a0", "c", 11, "", true};
  const CallResult refused = Call("n1", further);
  EXPECT_TRUE(refused.is_refused);
  EXPECT_EQ(refused.outcome, CallOutcome::kUnknown);
  EXPECT_EQ(Reply("n1", {"a0", "c", 10, "", true}), "accepted");
  EndOutage();
  ExpectDrained(10, 10);
  EXPECT_EQ(Reply("n1", further), "accepted");
}

TEST_F(BacklogTest, AFullDiskRefusesCalls) {
  StartAll();
  disks_.at("n1").SetFull(true);
  ClientCall call{"a0", "c", 1, std::string(16'000, 'x'), true};
  CallResult result = Call("n1", call);
  for (; result.outcome == CallOutcome::kAccepted && call.sequence < 10; result = Call("n1", call)) ++call.sequence;
  EXPECT_TRUE(result.is_refused);
  disks_.at("n1").SetFull(false);
  Run(kTtlMs);
  EXPECT_EQ(Reply("n1", call), "accepted");
}

// The repeat waits while the first request's append fails. The disk has space again when its turn comes.
class RefusedRepeatTest : public BacklogTest {
 protected:
  // Returns how often a call was executed although both of its requests were refused.
  std::string CountAfterTwoRefusals() {
    StartAll();
    disks_.at("n1").SetFull(true);
    ClientCall filler{"a0", "c", 1, std::string(16'000, 'x'), true};
    while (filler.sequence < 10 && Call("n1", filler).outcome == CallOutcome::kAccepted) ++filler.sequence;
    int refusal_count = 0;
    for (int copy = 0; copy < 2; ++copy) {
      At("n1").Call({"a1", "c", 1, "add", true}, [&](const CallResult& result) {
        refusal_count += result.is_refused ? 1 : 0;
        disks_.at("n1").SetFull(false);
      });
    }
    Run(3 * kTtlMs);
    EXPECT_EQ(refusal_count, 2);
    return Reply("n1", {.actor = "a1", .message = "get"});
  }
};

TEST_F(RefusedRepeatTest, HasNoEffect) { EXPECT_EQ(CountAfterTwoRefusals(), "0"); }

TEST_F(RefusedRepeatTest, IsExecutedWithThePlantedBug) {
  options_.bug = machines::Bug::refused_repeat_is_logged;
  EXPECT_EQ(CountAfterTwoRefusals(), "1");
}

TEST_F(BacklogTest, AnActorThatTakesNoCallsDoesNotHoldUpTheOthers) {
  options_.tool_timeout_ms = 1000 * kTtlMs;
  StartAll();
  ASSERT_EQ(Call("n1", {"agent:stuck", "c", 1, "run search=x"}).outcome, CallOutcome::kCommitted);
  for (int i = 0; i < 1000; ++i)
    At("n1").Call({"agent:stuck", "c" + std::to_string(i), 1, "run search=x", true}, [](const auto&) {});
  ASSERT_EQ(Accept(0, 5, 1), 5);
  Run(kTtlMs);
  EXPECT_EQ(Reply("n1", {.actor = "a0", .message = "get"}), "5");
  EXPECT_EQ(At("n1").undecided_in_log(), 1000U);
}

TEST(WalWindowTest, OnlyTheOldestUndecidedOperationsAreSubmittedAgain) {
  machines::WalMachine machine({.resubmit_window = 3});
  machines::ScannedInput scanned{.ok = true};
  for (std::uint64_t key = 1; key <= 10; ++key) scanned.entries.push_back({key, {"c", key, "d"}});
  (void)machine.Step({}, machines::WalStartInput{});
  (void)machine.Step({}, scanned);
  EXPECT_EQ(machine.Step({}, machines::BegunInput{true}).submissions.size(), 10U);
  (void)machine.Step({}, machines::AnswerInput{{"c", 1, "d"}});
  const std::vector<machines::Operation> window = {{"c", 2, "d"}, {"c", 3, "d"}, {"c", 4, "d"}};
  EXPECT_EQ(machine.Step({.reading_ms = 1000}, machines::WalWakeInput{}).submissions, window);
  EXPECT_EQ(machine.CountUndecided(), 9U);
}

TEST(WalReplayTest, ANewOperationDoesNotDelayItsEnd) {
  machines::WalMachine machine({.resubmit_window = 3});
  (void)machine.Step({}, machines::WalStartInput{});
  EXPECT_FALSE(machine.HasReplayed());
  (void)machine.Step({}, machines::ScannedInput{.ok = true, .entries = {{1, {"c", 1, "d"}}}});
  (void)machine.Step({}, machines::BegunInput{true});
  (void)machine.Step({}, machines::AppendedInput{.entries = {{2, {"c", 2, "d"}}}});
  EXPECT_FALSE(machine.HasReplayed());
  (void)machine.Step({}, machines::AnswerInput{{"c", 1, "d"}});
  EXPECT_TRUE(machine.HasReplayed());
  EXPECT_EQ(machine.CountUndecided(), 1U);
}

}  // namespace
}  // namespace kelpie::node_test
