// What would make a refused event acceptable: each kind of repair helps where it is said to, which is shown by applying
// it to the trace, and is reported as tried in vain where it does not.
#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::repairs_test {
namespace {

using nlohmann::json;

constexpr const char* kDoor = R"(---- MODULE Door ----
EXTENDS Integers
VARIABLES door, coins
Init == door = "shut" /\ coins = 0
Insert(n) == coins' = coins + n /\ UNCHANGED door
Open == door = "shut" /\ coins >= 2 /\ door' = "open" /\ coins' = coins - 2
Kick == door = "shut" /\ door' = "open" /\ UNCHANGED coins
Shut == door = "open" /\ door' = "shut" /\ UNCHANGED coins
Next == Open \/ Kick \/ Shut \/ \E n \in 1..3 : Insert(n)
Spec == Init /\ [][Next]_<<door, coins>>
NotRich == coins <= 5
====
)";

class RepairsTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Door.tla", kDoor);
    Write("Door.cfg", "SPECIFICATION Spec\nINVARIANT NotRich\n");
  }
  VerbRun Run(const std::vector<std::string>& lines, std::vector<std::string> more = {}) {
    std::string text;
    for (std::size_t i = 0; i < lines.size(); ++i)
      text += R"({"seq":)" + std::to_string(i + 1) + "," + lines[i] + "}\n";
    std::vector<std::string> args{Write("run.jsonl", text), "--spec", Path("Door.tla"), "--json"};
    args.insert(args.end(), more.begin(), more.end());
    return Check(args);
  }
  // The texts of one kind, of a trace that violates.
  std::vector<std::string> Of(const VerbRun& run, const std::string& kind, bool helps) {
    EXPECT_EQ(run.exit, 1) << run.out << run.err;
    std::vector<std::string> texts;
    const json result = run.json();
    for (const json& repair : result["explanations"][0]["repairs"]) {
      EXPECT_EQ(repair["tried"], true);
      if (repair["kind"] == kind && repair["helps"] == helps) texts.push_back(repair["text"]);
    }
    return texts;
  }
  void ExpectConforms(const std::vector<std::string>& lines) {
    const VerbRun run = Run(lines);
    EXPECT_EQ(run.exit, 0) << run.out;
  }
};

using testing::ElementsAre;
using testing::StartsWith;
using Texts = std::vector<std::string>;

const char* const kInsertTwoShowsThree = R"("spec":"Door","action":"Insert","args":{"n":2},"updates":{"coins":3})";
const char* const kOpenShowsOpen = R"("spec":"Door","action":"Open","updates":{"door":"open"})";

TEST_F(RepairsTest, AnotherArgument) {
  const VerbRun run = Run({kInsertTwoShowsThree});
  EXPECT_EQ(Of(run, "argument", true), Texts{"the argument n were 3 instead of 2"});
  EXPECT_EQ(Of(run, "value", true), Texts{"it showed coins = 2 instead of 3"});
  ExpectConforms({R"("spec":"Door","action":"Insert","args":{"n":3},"updates":{"coins":3})"});
  ExpectConforms({R"("spec":"Door","action":"Insert","args":{"n":2})"});
}

TEST_F(RepairsTest, AnUnreportedStepOrAnotherAction) {
  const VerbRun run = Run({kOpenShowsOpen});
  EXPECT_THAT(Of(run, "hidden", true), ElementsAre(StartsWith("Insert(n = 2) ")));
  EXPECT_EQ(Of(run, "other_action", true), Texts{"it were Kick"});
  EXPECT_EQ(Of(run, "value", false).size(), 1U);
  ExpectConforms({R"("spec":"Door","action":"Insert","args":{"n":2})", kOpenShowsOpen});
  ExpectConforms({R"("spec":"Door","action":"Kick","updates":{"door":"open"})"});
}

TEST_F(RepairsTest, TheEventBeforeItLaterOrNotAtAll) {
  const std::string first = R"("spec":"Door","action":"Insert","args":{"n":2})";
  const std::string second = R"("spec":"Door","action":"Insert","args":{"n":1},"reads":[{"path":["coins"],"value":0}])";
  const VerbRun run = Run({first, second});
  EXPECT_EQ(Of(run, "swap", true), Texts{"events 1 (run.jsonl:1) and 2 (run.jsonl:2) were swapped"});
  EXPECT_EQ(Of(run, "without", true), Texts{"event 1 (run.jsonl:1), Insert, had not happened"});
  EXPECT_EQ(Of(run, "value", true), Texts{"it had read coins = 2 instead of 0"});
  EXPECT_EQ(Of(run, "argument", false), Texts{"another value of n"});
  EXPECT_THAT(Of(run, "hidden", true), ElementsAre(StartsWith("Open ")));
  EXPECT_EQ(Of(run, "other_action", false).size(), 1U);
  ExpectConforms({second, first});
  ExpectConforms({second});
}

// Of an event that is several steps nothing is said about the one before it, for it would have to go in between.
TEST_F(RepairsTest, AnEventOfSeveralStepsIsNotSwapped) {
  const VerbRun run = Run({R"("spec":"Door","action":"Insert","args":{"n":2})",
                           R"("claims":[{"spec":"Door","steps":[{"action":"Kick"},{"action":"Kick"}]}])"});
  for (const char* kind : {"swap", "without"}) {
    EXPECT_EQ(Of(run, kind, true), Texts{}) << kind;
    EXPECT_EQ(Of(run, kind, false), Texts{}) << kind;
  }
  EXPECT_THAT(Of(run, "hidden", true), ElementsAre(StartsWith("Shut ")));
}

TEST_F(RepairsTest, OfAnObservation) {
  const VerbRun run = Run({R"("spec":"Door","action":"Insert","args":{"n":1})",
                           R"("kind":"observe","claims":[{"spec":"Door","updates":{"door":"open"}}])"});
  EXPECT_THAT(Of(run, "hidden", true), ElementsAre(StartsWith("Kick ")));
  EXPECT_EQ(Of(run, "value", true), Texts{"it showed door = \"shut\" instead of \"open\""});
  EXPECT_EQ(Of(run, "swap", true), Texts{});
}

// Many things would mend one event; those behind it tell which of them happened.
TEST_F(RepairsTest, WhatExplainsTheRestComesFirst) {
  const auto insert = [](int n, int coins) {
    return R"("spec":"Door","action":"Insert","args":{"n":)" + std::to_string(n) + R"(},"updates":{"coins":)" +
           std::to_string(coins) + "}";
  };
  const json wrong_value = Run({insert(1, 1), insert(1, 3), insert(1, 3)}).json()["explanations"][0]["repairs"];
  EXPECT_EQ(wrong_value[0]["text"], "it showed coins = 2 instead of 3");
  EXPECT_EQ(wrong_value[0]["refused_then"], nullptr);
  const json wrong_argument = Run({insert(1, 1), insert(1, 3), insert(1, 4)}).json()["explanations"][0]["repairs"];
  EXPECT_EQ(wrong_argument[0]["text"], "the argument n were 2 instead of 1");
  // The refused event is right, and one before it was not.
  const std::string silent = R"("spec":"Door","action":"Insert","args":{"n":3})";
  const Texts earlier = Of(Run({silent, insert(1, 2), insert(1, 3)}), "argument", true);
  EXPECT_THAT(earlier, ElementsAre(Mentions("argument n ", "(run.jsonl:1)", "1 instead of 3")));
}

// A repair that breaks an invariant is none: with five coins no other number of them will do.
TEST_F(RepairsTest, KeepsInvariants) {
  const std::string three = R"("spec":"Door","action":"Insert","args":{"n":3})";
  const std::string two = R"("spec":"Door","action":"Insert","args":{"n":2})";
  const VerbRun run = Run({three, two, two});
  EXPECT_EQ(run.json()["check"], 6);
  EXPECT_THAT(Of(run, "hidden", true), ElementsAre(StartsWith("Open ")));
  EXPECT_EQ(Of(run, "argument", false), Texts{"another value of n"});
  EXPECT_EQ(Of(run, "other_action", true), (Texts{"it were Kick", "it were Open"}));
  ExpectConforms({three, two, R"("spec":"Door","action":"Open")", two});
}

TEST_F(RepairsTest, ALimitIsSaidAndZeroTriesNothing) {
  const VerbRun limited = Run({kOpenShowsOpen}, {"--repairs", "1"});
  EXPECT_EQ(limited.exit, 1);
  EXPECT_NE(limited.out.find("raise it with --repairs"), std::string::npos) << limited.out;
  const VerbRun none = Run({kOpenShowsOpen}, {"--repairs", "0"});
  EXPECT_EQ(none.exit, 1);
  EXPECT_EQ(none.json()["explanations"][0]["repairs"], json::array());
  EXPECT_EQ(none.out.find("--repairs"), std::string::npos) << none.out;
}

TEST_F(RepairsTest, PeopleReadThemBehindTheReason) {
  const VerbRun run =
      Check({Write("run.jsonl", std::string(R"({"seq":1,)") + kOpenShowsOpen + "}\n"), "--spec", Path("Door.tla")});
  EXPECT_EQ(run.exit, 1);
  EXPECT_THAT(run.out, Mentions("accepted if Insert(n = 2) ", "\n  accepted if", "Kick\n", "not help: ", "value"))
      << run.out;
}

// One event for two steps: what it shows is so behind both. Said where nothing simpler would do.
TEST_F(RepairsTest, AnEventThatIsTwoActions) {
  std::string door = kDoor;
  door.replace(door.find("door' = \"shut\" /\\ UNCHANGED coins"), 33, "door' = \"shut\" /\\ coins' = coins + 4 ");
  Write("Door.tla", door);
  EXPECT_EQ(Of(Run({R"("action":"Kick","updates":{"door":"shut","coins":4})"}), "other_action", true),
            Texts{"it were Kick, then Shut"});
}

}  // namespace
}  // namespace kelpie::cli::repairs_test
