// Liveness of a finite trace: satisfied, pending or violated, with what is owed and since which event.
#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::owed_test {
namespace {

using nlohmann::json;

class OwedTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Desk.tla",
          "---- MODULE Desk ----\nEXTENDS Naturals\nVARIABLES asked, done\nvars == <<asked, done>>\n"
          "Init == asked = {} /\\ done = {}\n"
          "Ask(m) == asked' = asked \\cup {m} /\\ UNCHANGED done\n"
          "Do(m) == m \\in asked /\\ done' = done \\cup {m} /\\ UNCHANGED asked\n"
          "Next == \\E m \\in 1..9 : Ask(m) \\/ Do(m)\nSpec == Init /\\ [][Next]_vars\n"
          "Answered == \\A m \\in 1..3 : m \\in asked ~> m \\in done\n"
          "Begun == <>(asked # {})\n"
          "Quiet == [](1 \\in done => [](2 \\notin asked))\n"
          "AgainAndAgain == []<>(1 \\in asked)\n"
          "Settles == <>[](1 \\in asked)\n"
          "Fair == WF_vars(\\E m \\in 1..9 : Do(m) /\\ done' # done)\n====\n");
  }
  VerbRun Run(const std::string& property, const std::vector<std::string>& lines,
              std::vector<std::string> options = {}) {
    Write("Desk.cfg", "SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\nPROPERTY " + property + "\n");
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    options.insert(options.begin(), {Write("run.jsonl", text), "--spec", Path("Desk.tla")});
    return Check(std::move(options));
  }
  json Told(const std::string& property, const std::vector<std::string>& lines) {
    const VerbRun run = Run(property, lines, {"--json"});
    const json result = run.json();
    EXPECT_EQ(result["liveness"].size(), 1U) << run.out;
    const json& told = result["liveness"][0];
    EXPECT_EQ(run.exit, told["result"] == "violated" ? 1 : told["owed"].empty() ? 0 : 2) << run.out;
    return told;
  }
  static std::string Ask(int m) { return R"({"action":"Ask","args":{"m":)" + std::to_string(m) + "}}"; }
  static std::string Do(int m) { return R"({"action":"Do","args":{"m":)" + std::to_string(m) + "}}"; }
};

const std::string kEnd = R"({"kind":"end"})";

TEST_F(OwedTest, WhatIsAskedIsOwedUntilItIsDone) {
  const json open = Told("Answered", {Ask(1), Ask(2), Do(1), Ask(3)});
  EXPECT_EQ(open["result"], "pending");
  ASSERT_EQ(open["owed"].size(), 2U) << open.dump(2);
  EXPECT_EQ(open["owed"][0]["text"], "m \\in done");
  EXPECT_EQ(open["owed"][0]["since"], 2);
  EXPECT_EQ(open["owed"][0]["bound"], json::parse(R"({"m":2})"));
  EXPECT_EQ(open["owed"][1]["bound"], json::parse(R"({"m":3})"));
  EXPECT_EQ(open["owed"][1]["since"], 4);
  const json closed = Told("Answered", {Ask(1), Ask(2), Do(1), kEnd});
  EXPECT_EQ(closed["result"], "violated");
  EXPECT_EQ(closed["owed"][0]["since"], 2);
  EXPECT_EQ(Told("Answered", {Ask(1), Do(1)})["result"], "pending") << "somebody may ask again";
  EXPECT_EQ(Told("Answered", {Ask(1), Do(1)})["owed"], json::array());
  EXPECT_EQ(Told("Answered", {Ask(1), Do(1), kEnd})["result"], "satisfied");
}

TEST_F(OwedTest, WhatCameTrueIsSatisfiedForGood) {
  EXPECT_EQ(Told("Begun", {Ask(1)})["result"], "satisfied");
  const json owed = Told("Begun", {R"({"kind":"observe","updates":{"asked":{"#set":[]}}})"});
  EXPECT_EQ(owed["result"], "pending");
  EXPECT_EQ(owed["owed"][0]["since"], 0);
}

TEST_F(OwedTest, WhatNoContinuationMendsIsViolatedAtOnce) {
  const json broken = Told("Quiet", {Ask(1), Do(1), Ask(3), Ask(2), Do(3)});
  EXPECT_EQ(broken["result"], "violated");
  EXPECT_EQ(broken["settled_at"], 4);
  EXPECT_EQ(Told("Quiet", {Ask(1), Do(1), Ask(3)})["result"], "pending");
}

TEST_F(OwedTest, OfARunThatGoesOnRecurrenceIsPendingAtBest) {
  for (const char* property : {"AgainAndAgain", "Settles", "Fair"}) {
    EXPECT_EQ(Told(property, {Ask(1), Do(1)})["result"], "pending") << property;
    EXPECT_EQ(Told(property, {Ask(1), Do(1), kEnd})["result"], "satisfied") << property;
  }
  EXPECT_EQ(Told("AgainAndAgain", {Ask(2), kEnd})["result"], "violated");
  EXPECT_EQ(Told("Settles", {Ask(2), kEnd})["result"], "violated");
  EXPECT_EQ(Told("Fair", {Ask(2), kEnd})["result"], "violated") << "2 could be done for ever";
}

TEST_F(OwedTest, TheTextSaysWhatIsOwed) {
  const VerbRun run = Run("Answered", {Ask(1), Ask(2), Do(1), kEnd});
  EXPECT_EQ(run.exit, 1) << run.out;
  EXPECT_NE(run.out.find("Desk violated at event 4"), std::string::npos) << run.out;
  EXPECT_NE(run.out.find("property Answered: violated"), std::string::npos) << run.out;
  EXPECT_NE(run.out.find("pending since event 2 (run.jsonl:2), Ask(m = 2) for m = 2: m \\in done"), std::string::npos) << run.out;
  EXPECT_THAT(run.out, Mentions("violated, ", "over")) << run.out;
  EXPECT_EQ(run.out.find("  check "), std::string::npos) << run.out;
  const std::string of = R"({"node":"n1","incarnation":1,"seq":1,)" + Ask(2).substr(1);
  const json told = Told("Answered", {of});
  EXPECT_EQ(told["owed"][0]["since_id"], "n1/1/1") << told.dump(2);
  EXPECT_EQ(told["owed"][0]["since_event"], "Ask(m = 2)");
}

// One behavior that keeps the promise is enough: which message was done nobody said.
TEST_F(OwedTest, TheBehaviorThatOwesLeastIsTold) {
  EXPECT_EQ(Told("Answered", {Ask(1), Ask(7), R"({"action":"Do"})", kEnd})["result"], "satisfied");
  EXPECT_EQ(Told("Answered", {Ask(1), Ask(2), R"({"action":"Do"})", kEnd})["result"], "violated");
}

// One path that violates a property is no violation while another may satisfy it.
TEST_F(OwedTest, WhatOneOfSeveralWaysOwesIsNoViolation) {
  const std::string ask = R"({"action":"Ask"})";  // 1, or 7, which nobody has to do
  EXPECT_EQ(Told("Answered", {ask, kEnd})["result"], "satisfied");
  const VerbRun run = Run("Answered", {ask, kEnd}, {"--depth-first", "--assume-order", "--json"});
  EXPECT_EQ(run.exit, 2) << run.out;
  EXPECT_EQ(run.json()["liveness"][0]["result"], "violated") << run.out;
  EXPECT_EQ(run.json()["limit"]["option"], "a check without --depth-first");
  const std::string lost = R"({"kind":"lost","lost_count":1})";  // 1 was asked, or 3
  const std::vector<std::string> lossy = {lost, R"({"action":"Do"})", Ask(2), kEnd};
  for (const char* more : {"--assume-order", "--json"})
    EXPECT_EQ(Run("Quiet", lossy, {"--json", more, "--accept-doubt", "lost-events"}).exit, 0);
  // The call may have had its effect.
  const std::string call = R"({"kind":"call","operation":"o","claims":[{"action":"Ask","args":{"m":1}}]})";
  EXPECT_EQ(Run("AgainAndAgain", {call, Ask(2), kEnd}, {"--json", "--assume-order"}).exit, 0);
}

}  // namespace
}  // namespace kelpie::cli::owed_test
