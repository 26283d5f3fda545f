// Migrations and agents go on after a failure although nobody calls them, and tools are not started without their time.
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "impl/machines/node/node_rows.h"
#include "tests/reference_system/node/node_fixture.h"

namespace kelpie::node_test {
namespace {

using machines::MigrationPhase;

class ResumeTest : public NodeTest {
 protected:
  [[nodiscard]] machines::JournalRow Journal(const std::string& actor) const {
    return machines::DecodeJournal(Row(machines::JournalKey(actor)));
  }
  void MoveUntil(const std::string& actor, const std::string& target, MigrationPhase phase) {
    At("n1").Move(actor, target);
    for (int steps = 0; steps < 1000 && Journal(actor).phase != phase; ++steps) stage_.world.RunNext();
    ASSERT_EQ(Journal(actor).phase, phase);
  }
  [[nodiscard]] std::string StateOf(const std::string& actor) const {
    return machines::ParseData(Row(machines::DataKey(actor)).value.value_or("")).value_or(machines::DataRow{}).state;
  }
  // The owners get an answer to each further request, after half its time.
  void RunWithTools(std::int64_t ms) {
    for (std::int64_t passed_ms = 0; passed_ms < ms; passed_ms += kTtlMs / 2) {
      const std::size_t count = tool_requests_.size();
      Run(kTtlMs / 2);
      for (; answered_ < count; ++answered_) Answer(tool_requests_[answered_]);
    }
  }
  void Answer(const machines::ToolRequest& request, bool has_failed = false) {
    stage_.Post(OwnerOf(request.actor), [request, has_failed](env::Process& process) {
      static_cast<node::Node&>(process).OnTool(
          {request.actor, request.call, request.token, request.attempt, false, "ok", has_failed});
    });
  }
  void StartAgent(const std::string& task) {
    options_.tool_timeout_ms = 5 * kTtlMs;
    StartAll();
    ASSERT_EQ(Primary(), "n1");
    ASSERT_EQ(Reply("n2", {"agent:x", "c", 1, task}), "task=1");
  }

  std::size_t answered_ = 0;
};

struct Failure {
  std::set<std::string> nodes;
  bool restarts = false;
};

class FailureTest : public ResumeTest, public testing::WithParamInterface<std::tuple<MigrationPhase, Failure>> {};

// n1 is the primary, n2 the source and n3 the target.
TEST_P(FailureTest, TheMigrationEndsAndTheAgentFinishes) {
  const auto& [phase, failure] = GetParam();
  StartAgent("run search=a search=b");
  if (phase != MigrationPhase::kIdle) MoveUntil("agent:x", "n3", phase);
  answered_ = tool_requests_.size();
  for (const std::string& node : failure.nodes) Crash(node);
  for (const std::string& node : failure.restarts ? failure.nodes : std::set<std::string>{}) Start(node);
  RunWithTools(12 * kTtlMs);
  EXPECT_FALSE(IsOpen(Journal("agent:x")));
  EXPECT_EQ(StateOf("agent:x"), "1 2 search=done search=done");
}

INSTANTIATE_TEST_SUITE_P(Resume, FailureTest,
                         testing::Combine(testing::Values(MigrationPhase::kIdle, MigrationPhase::kPreparing,
                                                          MigrationPhase::kTransferring, MigrationPhase::kCompleting),
                                          testing::Values(Failure{{"n1"}}, Failure{{"n2"}}, Failure{{"n3"}},
                                                          Failure{{"n2"}, true}, Failure{{"n3"}, true},
                                                          Failure{{"n1", "n2"}}, Failure{{"n1", "n3"}},
                                                          Failure{{"n1", "n2", "n3"}, true})));

TEST_F(ResumeTest, WithThePlantedBugTheyWaitForACall) {
  options_.bug = machines::Bug::waits_for_call;
  StartAgent("run search=a");
  MoveUntil("agent:x", "n3", MigrationPhase::kTransferring);
  Crash("n1");
  RunWithTools(12 * kTtlMs);
  EXPECT_TRUE(IsOpen(Journal("agent:x")));
  EXPECT_EQ(StateOf("agent:x"), "1 0 search=a");
}

TEST_F(ResumeTest, OnlyActorsWithWorkAreTakenOver) {
  StartAgent("run search=a");
  ASSERT_EQ(CallMany("n2", 1, 150), 150);
  Crash("n2");
  Run(5 * kTtlMs);
  EXPECT_NE(OwnerOf("agent:x"), "n2");
  EXPECT_EQ(OwnerOf("a1"), "n2");
}

TEST_F(ResumeTest, ADrainRepeatsNoToolAndLosesNoResult) {
  StartAgent("run order=a email=b search=c search=d email=e");
  At("n2").Wish(false);
  RunWithTools(15 * kTtlMs);
  EXPECT_EQ(StateOf("agent:x"), "1 5 order=done email=done search=done search=done email=done");
  EXPECT_EQ(tool_requests_.size(), 5U);
  EXPECT_NE(OwnerOf("agent:x"), "n2");
}

TEST_F(ResumeTest, ARequestWaitsAtItsActorUntilItCanRun) {
  options_.tools_max = 2;
  options_.tool_timeout_ms = 2 * kTtlMs;
  StartAll();
  for (int i = 0; i < 12; ++i) ASSERT_EQ(Reply("n2", {"agent:" + std::to_string(i), "c", 1, "run email=x"}), "task=1");
  EXPECT_EQ(tool_requests_.size(), 2U);
  RunWithTools(8 * kTtlMs);
  EXPECT_EQ(tool_requests_.size(), 12U);
  for (int i = 0; i < 12; ++i) EXPECT_EQ(StateOf("agent:" + std::to_string(i)), "1 1 email=done") << i;
}

TEST_F(ResumeTest, AFailedQueryIsNoAnswer) {
  options_.tool_grace_ms = 100 * kTtlMs;
  StartAgent("run order=a");
  Run(10 * kTtlMs);
  for (std::size_t attempt = 0; attempt < options_.tool_attempts_max; ++attempt) {
    ASSERT_EQ(tool_requests_.size(), attempt + 1);
    EXPECT_EQ(tool_requests_.back().is_query, attempt > 0);
    Answer(tool_requests_.back(), true);
    Run(6 * kTtlMs);
  }
  EXPECT_EQ(StateOf("agent:x"), "1 1 order=unknown");
}

}  // namespace
}  // namespace kelpie::node_test
