// The tools of a torture run, the runner that starts them, and the check of the agents.
#include "impl/torture/tool_ledger.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "impl/server/posix.h"
#include "impl/server/run_command.h"
#include "tests/support/temp_dir.h"

namespace kelpie::actors_test::tool_ledger_test {
namespace {

using testing::HasSubstr;
using torture::CheckAgents;
using torture::ToolEffect;

bool NeverLate() { return false; }

TEST(ToolLedgerTest, TheToolsRecordEachEffectAndAnswerQueries) {
  const test::TempDir folder;
  const std::string tools = torture::CreateTools(folder.path());
  const auto run = [&](const char* verb, const char* call) {
    return server::RunCommand({tools, verb, "email", "agent:a", call, "9"}, "7", 100, NeverLate).value().exit;
  };
  EXPECT_EQ(run("query", "1"), 1);
  EXPECT_EQ(run("call", "1"), 0);
  EXPECT_EQ(run("query", "1"), 0);
  EXPECT_EQ(run("query", "2"), 1);
  EXPECT_EQ(CheckAgents({}, torture::ReadToolEffects(folder.path())), "");
  EXPECT_EQ(run("call", "1"), 0);
  EXPECT_EQ(CheckAgents({}, torture::ReadToolEffects(folder.path())), "agent:a: in task 7, the tool email ran twice");
}

TEST(ToolLedgerTest, NamesTheBrokenPromise) {
  const ToolEffect search{"search", "agent:a", "1", "1"};
  const auto replied = [](const std::string& message, const std::string& reply) {
    return std::vector<torture::ClientCall>{{"agent:a", message, "", 0, 1, reply}};
  };
  EXPECT_EQ(CheckAgents(replied("status", "task=1 idle search=done order=unknown"), {search, search}), "");
  EXPECT_THAT(CheckAgents({}, {search, {"search", "agent:a", "2", "1"}}), HasSubstr("got two call ids"));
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

}  // namespace
}  // namespace kelpie::actors_test::tool_ledger_test
