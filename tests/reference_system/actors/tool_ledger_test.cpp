// The tools of a torture run, the runner that starts them, and the check of the agents.
#include "impl/torture/tool_ledger.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include "impl/server/posix.h"
#include "impl/server/run_command.h"
#include "impl/server/tool_runner.h"
#include "tests/support/mentions.h"
#include "tests/support/temp_dir.h"

namespace kelpie::actors_test::tool_ledger_test {
namespace {

using testing::HasSubstr;
using torture::CheckAgents;
using torture::ToolEffect;

bool NeverLate() { return false; }

TEST(ToolLedgerTest, TheToolsRecordEachEffectAndAnswerQueries) {
  const test::TempDir folder;
  const std::string tools = torture::CreateTools(folder.path(), 10);
  const auto run = [&](const char* verb, const char* call) {
    return server::RunCommand({tools, verb, "email", "agent:a", call, "9"}, "7", 100, NeverLate).value().exit;
  };
  EXPECT_EQ(run("query", "1"), 1);
  EXPECT_EQ(run("call", "1"), 0);
  EXPECT_EQ(run("query", "1"), 0);
  EXPECT_EQ(run("query", "3"), 1);
  EXPECT_EQ(CheckAgents({}, torture::ReadToolEffects(folder.path())), "");
  EXPECT_EQ(run("call", "1"), 0);
  EXPECT_THAT(CheckAgents({}, torture::ReadToolEffects(folder.path())),
              Mentions("agent:a: ", "task 7", "email", "twice"));
}

TEST(ToolLedgerTest, AToolThatIsKilledAtItsLimitIsNoAnomaly) {
  const test::TempDir folder;
  const std::string tools = torture::CreateTools(folder.path(), 600'000);
  constexpr std::int64_t kLimitMs = 1500;
  const auto is_late = [deadline_ms = std::optional<std::int64_t>()]() mutable {
    if (!deadline_ms) deadline_ms = server::NowMs() + kLimitMs;
    return server::NowMs() > *deadline_ms;
  };
  ASSERT_EQ(server::RunCommand({tools, "call", "email", "agent:a", "1", "9"}, "7", 100, is_late).error(),
            "the time was up");
  for (int i = 0; i < 6000 && torture::ReadToolKills(folder.path()).empty(); ++i) server::SleepMs(10);
  const std::vector<torture::ToolKill> kills = torture::ReadToolKills(folder.path());
  ASSERT_EQ(kills.size(), 1U);
  EXPECT_EQ(torture::CheckToolKills(kills, kLimitMs), "");
  EXPECT_THAT(torture::CheckToolKills(kills, 600'000), Mentions("agent:a: ", "email", "killed"));
}

TEST(ToolLedgerTest, NamesTheBrokenPromise) {
  const ToolEffect search{"search", "agent:a", "1", "1"};
  const auto replied = [](const std::string& message, const std::string& reply) {
    return std::vector<torture::ClientCall>{{"agent:a", message, "", 0, 1, reply}};
  };
  EXPECT_EQ(CheckAgents(replied("status", "task=1 idle search=done order=unknown"), {search, search}), "");
  EXPECT_THAT(CheckAgents({}, {search, {"search", "agent:a", "2", "1"}}), HasSubstr("got two call ids"));
  const ToolEffect order{"order", "agent:a", "2", "1", 1};
  EXPECT_EQ(CheckAgents({}, {order, order}), "");
  EXPECT_THAT(CheckAgents({}, {order, order, order}), HasSubstr("ran again without"));
  EXPECT_THAT(CheckAgents(replied("status", "task=2 idle search=done"), {search}), HasSubstr("did not happen"));
  EXPECT_EQ(CheckAgents(replied(torture::TaskMessage(2), "task=2"), {}), "");
  EXPECT_THAT(CheckAgents(replied(torture::TaskMessage(2), "task=3"), {}), HasSubstr("started task 3"));
}

TEST(RunCommandTest, HasLimitsOnOutputAndTime) {
  EXPECT_EQ(server::RunCommand({"/bin/cat"}, "abcdef", 4, NeverLate).value().output, "abcd");
  EXPECT_THAT(server::RunCommand({"/absent"}, "", 4, NeverLate).error(), HasSubstr("cannot run /absent"));
  const auto is_late = [deadline_ms = server::NowMs() + 50] { return server::NowMs() > deadline_ms; };
  EXPECT_EQ(server::RunCommand({"/bin/sleep", "1000"}, "", 4, is_late).error(), "the time was up");
}

TEST(RunCommandTest, DoesNotWaitForAChildThatKeepsTheOutputOpen) {
  const auto result =
      server::RunCommand({"/bin/sh", "-c", "echo done; (while echo; do sleep 0.1; done) &"}, "", 4, NeverLate);
  EXPECT_EQ(result.value().output, "done");
}

// The tool is the shell, and a request's argument is its script.
class ToolRunnerTest : public testing::Test {
 protected:
  static constexpr std::int64_t kHangMs = 120'000;

  void Start() {
    const std::string program = folder_.File("tool");
    std::ofstream(program) << "#!/bin/sh\ncd \"${0%/*}\" && eval \"$(cat)\"\n";
    std::filesystem::permissions(program, std::filesystem::perms::owner_all);
    runner_.emplace(
        program, 1, [this](machines::ToolReply reply) { replies_.PushAlways(std::move(reply)); }, log_);
  }
  std::string NextOutcome() {
    const machines::ToolReply reply = replies_.TakeOne(kHangMs).value();
    if (reply.has_failed) return "failed";
    return reply.is_absent ? "absent" : "done";
  }

  test::TempDir folder_;
  std::ostringstream lines_;
  server::EventLog log_{lines_};
  server::WorkQueue<machines::ToolReply> replies_;
  std::optional<server::ToolRunner> runner_;
};

TEST_F(ToolRunnerTest, OnlyAnExplicitAnswerMeansNeverExecuted) {
  Start();
  const auto outcome = [this](bool is_query, const char* script) {
    runner_->Submit({.is_query = is_query, .argument = script, .timeout_ms = kHangMs});
    return NextOutcome();
  };
  EXPECT_EQ(outcome(true, "echo absent; exit 1"), "absent");
  EXPECT_EQ(outcome(true, "echo absent"), "done");
  EXPECT_EQ(outcome(false, "echo absent; exit 1"), "failed");
  for (const char* script : {"exit 1", "echo Traceback; exit 1", "echo absent; exit 2", "echo absent; kill -9 $$"}) {
    EXPECT_EQ(outcome(true, script), "failed") << script;
  }
}

TEST_F(ToolRunnerTest, TheTimeCountsFromTheStartOfTheProgram) {
  Start();
  const std::int64_t begin_ms = server::NowMs();
  for (int i = 0; i < 3; ++i) runner_->Submit({.argument = "sleep 1000", .timeout_ms = 300});
  for (int i = 0; i < 3; ++i) EXPECT_EQ(NextOutcome(), "failed");
  EXPECT_GE(server::NowMs() - begin_ms, 900);
}

TEST_F(ToolRunnerTest, AStopLetsARunningProgramFinish) {
  Start();
  runner_->Submit({.argument = ": >begun; sleep 0.3", .timeout_ms = kHangMs});
  while (!std::filesystem::exists(folder_.File("begun"))) server::SleepMs(1);
  runner_.reset();
  EXPECT_EQ(NextOutcome(), "done");
}

}  // namespace
}  // namespace kelpie::actors_test::tool_ledger_test
