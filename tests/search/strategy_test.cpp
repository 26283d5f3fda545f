// Without options the search decides traces whose frontier explodes, and its limits say what the log leaves open.
#include <gmock/gmock.h>

#include <string>

#include "tests/search/search_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::strategy_test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class StrategyTest : public SearchTest {
 protected:
  // Workers are numbers, which are never taken for interchangeable.
  void Crew(const std::string& model = "") {
    Spec(R"(VARIABLES open, out
Init == open = TRUE /\ out = {}
Close == open /\ open' = FALSE /\ UNCHANGED out
Leave(w) == ~open /\ out' = out \cup {w} /\ UNCHANGED open
Wait == open /\ UNCHANGED <<open, out>>
Next == Close \/ (\E w \in 1..24 : Leave(w)) \/ Wait
Last == <>(24 \in out /\ 23 \in out))",
         model);
  }
  void Votes(const std::string& more = "TRUE") {
    std::string voters;
    for (int i = 0; i < 20; ++i) voters += (i > 0 ? ", v" : "v") + std::to_string(i);
    Spec(R"(CONSTANT Voter
VARIABLES asked, agreed
Init == asked = {} /\ agreed = {}
Ask(v) == v \notin asked /\ asked' = asked \cup {v} /\ UNCHANGED agreed
Agree(v) == v \in asked /\ agreed' = agreed \cup {v} /\ UNCHANGED asked
Commit == agreed = Voter /\ UNCHANGED <<asked, agreed>> /\ )" +
             more + R"(
Next == Commit \/ \E v \in Voter : Ask(v) \/ Agree(v))",
         "CONSTANT Voter = {" + voters + "}");
  }
  static std::string Steps(const std::string& action, int count) {
    return Repeat(R"({"action":")" + action + "\"}", count) + "\n";
  }
  static std::string ForEachVoter(const std::string& action) {
    std::string lines;
    for (int i = 0; i < 20; ++i)
      lines += R"({"action":")" + action + R"(","args":{"v":"v)" + std::to_string(i) + "\"}}\n";
    return lines;
  }
  static std::string TimedOut(const std::string& action, int count) {
    std::string lines;
    for (int i = 0; i < count; ++i) {
      const std::string id = std::to_string(i);
      lines.append(R"({"kind":"call","operation":"w)").append(id).append(R"(","action":")").append(action);
      lines.append(R"(","args":{"v":)").append(id).append("}}\n");
    }
    return lines;
  }
};

TEST_F(StrategyTest, AnExplodingFrontierGoesOnDepthFirst) {
  Crew();
  const std::string trace = Steps("Close", 1) + Steps("Leave", 12);
  const nlohmann::json result = Result(trace);
  EXPECT_EQ(result["verdict"], "conforms");
  EXPECT_EQ(result["coverage"]["Leave"], 12);
  const VerbRun limited = Text(trace, {"--max-frontier", "100"});
  EXPECT_EQ(limited.exit, 2);
  EXPECT_THAT(limited.out, Mentions("(t.jsonl:3)", " 24, ", "in out", "w of Leave", "value of out"));
}

TEST_F(StrategyTest, ThePathIsAWitness) {
  Crew();
  ASSERT_EQ(Text(Steps("Close", 1) + Steps("Leave", 12), {"--witness", Path("w.jsonl")}).exit, 0);
  const VerbRun run = Call(RunRecheck, {Path("w.jsonl"), "--trace", Path("t.jsonl"), "--spec", Path("S.tla")});
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
}

TEST_F(StrategyTest, StepsThatChangeNothingComeFirst) {
  Crew();
  const VerbRun run =
      Text(Steps("Next", 12) + Steps("Close", 1), {"--depth-first", "--max-cuts", "60", "--max-frontier", "9"});
  EXPECT_EQ(run.exit, 0) << run.out;
  EXPECT_THAT(run.out, Not(HasSubstr("several orders")));
}

TEST_F(StrategyTest, AnEarlyWrongChoiceIsRevised) {
  Spec(R"(VARIABLES mode, sum
Init == mode = 0 /\ sum = 0
Pick == mode' \in 1..3 /\ UNCHANGED sum
Add == \E bit \in 0..1 : sum' = 2 * sum + bit /\ UNCHANGED mode
Next == Pick \/ Add)");
  const std::string trace = Steps("Pick", 1) + Steps("Add", 50) + R"({"kind":"observe","updates":{"mode":3}})";
  EXPECT_EQ(Text(trace, {"--depth-first", "--max-cuts", "5000", "--max-frontier", "9"}).exit, 0);
}

TEST_F(StrategyTest, InterchangeableNamesAreTriedOnce) {
  Votes();
  EXPECT_EQ(Text(Steps("Ask", 20) + Steps("Agree", 21) + Steps("Commit", 1)).exit, 0);
  const nlohmann::json result = Result(Steps("Ask", 20) + Steps("Agree", 19) + Steps("Commit", 1));
  EXPECT_EQ(result["verdict"], "violates");
  EXPECT_EQ(result["event"]["seq"], 40);
}

TEST_F(StrategyTest, ChooseTellsNamesApart) {
  Votes(R"((CHOOSE v \in agreed : TRUE) \in asked)");
  const nlohmann::json result =
      Result(ForEachVoter("Ask") + Steps("Agree", 19) + Steps("Commit", 1), {"--max-cuts", "3000"});
  EXPECT_EQ(result["limit"]["name"], "max-cuts");
  EXPECT_THAT(result["limit"]["cause"].get<std::string>(), Mentions("v of Agree"));
}

TEST_F(StrategyTest, AViolationBeyondTheWindowIsInconclusiveUnlessTheStateWasShown) {
  Crew();
  const std::vector<std::string> options = {"--depth-first", "--max-backtrack", "2", "--max-frontier", "30"};
  const std::string open = Steps("Close", 1) + Steps("Leave", 20);
  EXPECT_EQ(Text(open, options).exit, 0);
  const nlohmann::json result = Result(open + Steps("Wait", 1), options);
  EXPECT_EQ(result["limit"]["option"], "--max-backtrack");
  EXPECT_THAT(result["limit"]["cause"].get<std::string>(), Mentions("w of Leave"));
  const std::string shown = R"({"kind":"observe","updates":{"open":false,"out":{"#set":[1]}}})";
  EXPECT_EQ(Text(open + shown + "\n" + Steps("Wait", 1), options).exit, 1);
}

class HiddenStrategyTest : public StrategyTest {
 protected:
  // Each event multiplies the frontier, unless `cap` is small.
  void Beats(int cap) {
    Spec(R"(VARIABLES beats, backlog
Init == beats = 0 /\ backlog = [n \in 1..3 |-> 0]
Beat == beats' = beats + 1 /\ UNCHANGED backlog
Queue(n) == backlog[n] < )" +
         std::to_string(cap) + R"( /\ backlog' = [backlog EXCEPT ![n] = @ + 1] /\ UNCHANGED beats
Next == Beat \/ \E n \in 1..3 : Queue(n))");
  }
};

TEST_F(HiddenStrategyTest, HiddenStepsThatNoEventNeedsAreNotTaken) {
  Beats(1'000'000);
  const nlohmann::json result = Result(Steps("Beat", 9'000), {"--hidden", "Queue"});
  EXPECT_EQ(result["verdict"], "conforms");
  EXPECT_EQ(result["hidden_steps"], 0);
  EXPECT_EQ(result["coverage"]["Beat"], 9'000);
}

TEST_F(HiddenStrategyTest, HiddenStepsAreFoundAtADeadEnd) {
  Beats(1'000'000);
  const std::string shown = R"({"kind":"observe","updates":{"backlog":[0,3,0]}})";
  const nlohmann::json result = Result(Steps("Beat", 300) + shown, {"--hidden", "Queue"});
  EXPECT_EQ(result["verdict"], "conforms");
  EXPECT_EQ(result["hidden_steps"], 3);
}

TEST_F(HiddenStrategyTest, AViolationIsProvedAlthoughStatesWereDroppedEarly) {
  Beats(5);
  // Only the bound rules this out, so the proof of the first turn does not.
  const std::string trace = Steps("Beat", 59) + R"({"action":"Beat","updates":{"backlog":[0,0,0]}})" + "\n" +
                            R"({"action":"Beat","updates":{"backlog":[2,0,0]}})";
  const nlohmann::json result = Result(trace, {"--hidden", "Queue", "--max-backtrack", "3"});
  EXPECT_EQ(result["verdict"], "violates");
  EXPECT_EQ(result["event"]["seq"], 61);
  EXPECT_EQ(result["explanations"], Result(trace, {"--hidden", "Queue", "--max-frontier", "999"})["explanations"]);
}

TEST_F(HiddenStrategyTest, TheFirstTurnProvesAViolationAsTheFrontierDoes) {
  Beats(5);
  const std::string trace = Steps("Beat", 60) + R"({"action":"Beat","updates":{"beats":7}})";
  const nlohmann::json result = Result(trace, {"--hidden", "Queue", "--max-backtrack", "3"});
  EXPECT_EQ(result["verdict"], "violates");
  EXPECT_EQ(result["event"]["seq"], 61);
  const nlohmann::json by_frontier = Result(trace, {"--hidden", "Queue", "--max-frontier", "999"});
  for (const char* field : {"conjuncts", "expected", "found"})
    EXPECT_EQ(result["explanations"][0][field], by_frontier["explanations"][0][field]) << field;
}

TEST_F(StrategyTest, ManyInitialStatesAreSearchedDepthFirst) {
  Spec(R"(VARIABLE up
Init == up \in SUBSET (1..14)
Fail(n) == n \in up /\ up' = up \ {n}
Wait == UNCHANGED up
Next == Wait \/ \E n \in 1..14 : Fail(n))");
  const auto fail = [](int node) { return R"({"action":"Fail","args":[)" + std::to_string(node) + "]}\n"; };
  EXPECT_EQ(Text(fail(1) + fail(14), {"--hidden", "Wait"}).exit, 0);
  const nlohmann::json twice = Result(fail(14) + fail(14), {"--hidden", "Wait"});
  EXPECT_EQ(twice["verdict"], "violates");
  EXPECT_EQ(twice["event"]["seq"], 2);
  // With a limit on the frontier only the solver can hold them.
  EXPECT_EQ(Text(fail(1), {"--hidden", "Wait", "--max-frontier", "10000"}).exit, 0);
  EXPECT_EQ(Result(fail(1), {"--hidden", "Wait", "--max-frontier", "10000", "--guards", "concrete"})["limit"]["name"],
            "max-frontier");
  // Only some of the states fit, which can explain a trace but not refute one.
  const std::vector<std::string> few = {"--hidden", "Wait", "--max-cuts", "22000"};
  EXPECT_EQ(Text(fail(1), few).exit, 0);
  std::string all;
  for (int node = 1; node <= 14; ++node) all += fail(node);
  const nlohmann::json undecided = Result(all, few);
  EXPECT_EQ(undecided["verdict"], "inconclusive");
  EXPECT_THAT(undecided["limit"]["cause"].get<std::string>(), HasSubstr("more than 11000 initial states"));
}

TEST_F(StrategyTest, OnePathDoesNotViolateALivenessProperty) {
  Crew("PROPERTY Last");
  const VerbRun run = Text(Steps("Close", 1) + Steps("Leave", 12) + R"({"kind":"end"})");
  EXPECT_EQ(run.exit, 2) << run.out;
}

TEST_F(StrategyTest, TimedOutWritesThatNobodyReadAreLeftOut) {
  Spec(R"(VARIABLE cell
Init == cell = -1
Get(r) == cell = r /\ UNCHANGED cell
Set(v) == cell' = v
Next == \E v \in Int : Get(v) \/ Set(v))");
  const auto get = [](int value) { return R"({"action":"Get","args":{"r":)" + std::to_string(value) + "}}\n"; };
  const std::string trace = TimedOut("Set", 40) + get(30) + get(1) + get(17);
  EXPECT_EQ(Text(trace, {"--max-cuts", "20000"}).exit, 0);
  EXPECT_EQ(Text(trace + get(30), {"--max-cuts", "20000"}).exit, 1);
}

TEST_F(StrategyTest, TheFewestTimedOutOperationsAreTriedFirst) {
  Spec(R"(VARIABLE list
Init == list = <<>>
Get(r) == list = r /\ UNCHANGED list
Add(v) == list' = Append(list, v)
Next == Get(list) \/ \E v \in Int : Add(v))");
  const std::string calls = TimedOut("Add", 25);
  EXPECT_EQ(Text(calls + R"({"kind":"observe","updates":{"list":[20,3]}})").exit, 0);
  EXPECT_EQ(Text(calls + R"({"kind":"observe","updates":{"list":[99]}})", {"--max-cuts", "2000"}).exit, 1);
  const std::string entry = R"({"kind":"observe","updates":[{"path":["list",2],"value":99}]})";
  EXPECT_EQ(Text(calls + entry, {"--max-cuts", "2000"}).exit, 1);
  // The look-ahead cannot use a single entry of the list, and computed values are not merged.
  Spec("VARIABLE list\nInit == list = <<>>\nAdd(v) == list' = Append(list, 2 * v)\nNext == \\E v \\in Int : Add(v)");
  const VerbRun run = Text(calls + entry, {"--max-cuts", "2000"});
  EXPECT_EQ(run.exit, 2);
  EXPECT_THAT(run.out, Mentions("25 operations", "unknown", "event 1"));
}

}  // namespace
}  // namespace kelpie::cli::strategy_test
