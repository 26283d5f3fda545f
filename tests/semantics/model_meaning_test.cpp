// What a specification and its model file say is checked as TLC reads it, or is reported as not checked.
#include <gmock/gmock.h>

#include "tests/support/mentions.h"
#include "tests/support/small_spec_fixture.h"

namespace kelpie::cli::model_meaning_test {
namespace {

using ::testing::HasSubstr;

class ModelMeaning : public SmallSpecTest {};

constexpr const char* kCounter = R"(VARIABLE x
Init == x \in {0, 5}
Inc == x' = x + 1
Next == Inc
From(n) == x = n /\ [][Inc]_x
)";

TEST_F(ModelMeaning, TheInitialConditionOfAPropertyIsChecked) {
  const std::vector<std::pair<std::string, std::vector<std::string>>> properties = {
      {"From(0)", {}},
      {"x = 0", {"--accept-doubt", "initial-property"}},
      {"LET start == 0 IN From(start)", {}},
      {"\\A n \\in {0} : From(n)", {}},
      {"From(0) \\/ From(1)", {}},
      {"x >= 0 => From(0)", {}},
      {"From(0) /\\ WF_x(Inc)", {"--accept-doubt", "open-obligation"}}};
  for (const auto& [property, accepted] : properties) {
    SCOPED_TRACE(property);
    Specify(std::string(kCounter) + "Refines == " + property, "PROPERTY Refines");
    EXPECT_EQ(Run("{\"kind\":\"init\",\"updates\":{\"x\":0}}\n{\"action\":\"Inc\"}", accepted).exit, 0);
    const VerbRun run = Run("{\"kind\":\"init\",\"updates\":{\"x\":5}}\n{\"action\":\"Inc\"}");
    EXPECT_EQ(run.exit, 1);
    EXPECT_THAT(run.out, HasSubstr("Refines"));
    EXPECT_EQ(Run(R"({"action":"Inc","updates":{"x":6}})").exit, 1);
  }
}

TEST_F(ModelMeaning, AnInitialStateThatBreaksAPropertyIsAWarningWhileOthersExplainTheTrace) {
  Specify(std::string(kCounter) + "Refines == From(0)", "PROPERTY Refines");
  const VerbRun run = Run(R"({"action":"Inc"})");
  EXPECT_EQ(run.exit, 0);
  EXPECT_THAT(run.out, Mentions("initial state", "breaks Refines"));
}

TEST_F(ModelMeaning, InitialStatesThatCannotBeListedKeepThePropertyToo) {
  Specify("VARIABLE x\nInit == x \\in Nat\nInc == x' = x + 1\nNext == Inc\nRefines == x < 3 /\\ [][Inc]_x",
          "PROPERTY Refines");
  EXPECT_EQ(Run(R"({"action":"Inc","updates":{"x":3}})").exit, 0);
  EXPECT_EQ(Run(R"({"action":"Inc","updates":{"x":4}})").exit, 1);
}

TEST_F(ModelMeaning, AnAssumedStartReportsThatInitialConditionsAreNotChecked) {
  Specify(std::string(kCounter) + "Refines == From(0)\nSmall == x \\in 0..9", "PROPERTY Refines");
  const VerbRun run = Run(R"({"action":"Inc","updates":{"x":8}})", {"--start", "Small"});
  EXPECT_EQ(run.exit, 0);
  EXPECT_THAT(run.out, Mentions("initial", "Refines", "[unchecked-formula]"));
}

TEST_F(ModelMeaning, TemporalConjunctsOfTheSpecificationAreCheckedExceptForFairness) {
  Specify(std::string(kCounter) + R"(Spec == Init /\ [][Next]_x /\ \A n \in {2} : [][x' # n]_x)", "SPECIFICATION Spec");
  ExpectExit(0, R"({"action":"Inc","updates":{"x":1}})");
  ExpectExit(1, "{\"action\":\"Inc\",\"updates\":{\"x\":1}}\n{\"action\":\"Inc\"}");
  Specify(std::string(kCounter) + R"(Spec == Init /\ [][Next]_x /\ \A n \in {2} : WF_x(Inc))", "SPECIFICATION Spec");
  const nlohmann::json fair = Run(R"({"action":"Inc"})", {"--json"}).json();
  EXPECT_EQ(fair["config_ignored"], nlohmann::json({"fairness"}));
  EXPECT_EQ(fair["diagnostics"].size(), 0U);
}

TEST_F(ModelMeaning, InversionRespectsReplacedOperators) {
  Specify(R"(VARIABLE q
Front(s, e) == <<e>> \o s
Init == q = <<1>>
Push(n) == q' = Append(q, n)
Next == \E n \in 1..2 : Push(n))",
          "CONSTANT Append <- Front");
  ExpectExit(0, R"({"action":"Push","updates":{"q":[2,1]}})");
  ExpectExit(1, R"({"action":"Push","updates":{"q":[1,2]}})");
  Specify(R"(VARIABLE x
Twice(a, b) == a - (0 - 2 * b)
Init == x = 0
Add(n) == x' = x + n
Next == \E n \in 1..2 : Add(n))",
          "CONSTANT + <- Twice");
  ExpectExit(0, R"({"action":"Add","updates":{"x":4}})");
  ExpectExit(1, R"({"action":"Add","updates":{"x":1}})");
}

TEST_F(ModelMeaning, UnchangedOfANameAssignsTheVariablesThatItStandsFor) {
  for (const char* kept : {"UNCHANGED Kept", "LET mine == <<a, b>> IN UNCHANGED mine", "UNCHANGED <<Kept>>", "Keep"}) {
    SCOPED_TRACE(kept);
    Specify(std::string(R"(VARIABLES a, b, t
Kept == 0
Both == <<a, b>>
Keep == TRUE
KeepBoth == UNCHANGED Both
Init == a = 0 /\ b = 0 /\ t = 0
Next == t < 3 /\ t' = t + 1 /\ )") +
                kept,
            "CONSTANT Kept <- Both Keep <- KeepBoth\nCHECK_DEADLOCK FALSE");
    EXPECT_EQ(Explore({Path("T.tla"), "--json"}).json()["states_distinct"], 4);
    ExpectExit(1, R"({"updates":{"a":1}})");
  }
}

TEST_F(ModelMeaning, AnInvariantReadsWhatAReplacedBuiltinReads) {
  Specify(R"(VARIABLES x, top
Init == x = 2 /\ top = 3
Shrink == top' = top - 1 /\ UNCHANGED x
Next == Shrink
UpToTop == 0..top
Fits == x \in Nat)",
          "CONSTANT Nat <- UpToTop\nINVARIANT Fits");
  EXPECT_EQ(Run(R"({"action":"Shrink"})").exit, 0);
  EXPECT_EQ(Run("{\"action\":\"Shrink\"}\n{\"action\":\"Shrink\"}").exit, 1);
}

TEST_F(ModelMeaning, ChooseTakesTheFirstStringOfTheModelFile) {
  const std::string spec = R"(CONSTANT Node
VARIABLE leader
Init == leader = "nobody"
Next == leader' = CHOOSE n \in Node : TRUE
Unused == leader = "bob")";
  Specify(spec, R"(CONSTANT Node = {"cleo", "bob", "alice"})");
  ExpectExit(0, R"({"updates":{"leader":"cleo"}})");
  ExpectExit(1, R"({"updates":{"leader":"bob"}})");
}

TEST_F(ModelMeaning, ARandomElementMayBeAnyElement) {
  for (const char* roll :
       {"x' = RandomElement(1..6)", "x' = RandomElement(0..5) + 1", "LET r == RandomElement(1..6) IN r > 0 /\\ x' = r",
        "x' = Die(6)", "x' = RandomElement(1..2) + 2 * RandomElement(0..2)", "x' \\in RandomSubset(2, 1..6)"}) {
    SCOPED_TRACE(roll);
    Specify(std::string("VARIABLE x\nDie(n) == RandomElement(1..n)\nInit == x = Die(2)\nNext == ") + roll);
    std::string trace = R"({"kind":"init","updates":{"x":2}})";
    for (const char* face : {"3", "3", "1", "6", "2", "5", "4"})
      trace += "\n{\"updates\":{\"x\":" + std::string(face) + "}}";
    EXPECT_EQ(Run(trace, {"--witness", Path("w.jsonl")}).exit, 0);
    EXPECT_EQ(Call(RunRecheck, {Path("w.jsonl")}).exit, 0);
    EXPECT_EQ(Run(trace, {"--depth-first"}).exit, 0);
    EXPECT_EQ(Run(R"({"updates":{"x":7}})").exit, 1);
  }
}

TEST_F(ModelMeaning, DrawsThatAreNotAllTriedRefuteNothing) {
  for (const char* text : {"Drawn == RandomElement(1..100)\nInit == x = 0\nNext == x' = Drawn",
                           "Drawn == RandomElement(1..100)\nInit == x = Drawn\nNext == x' = x",
                           "Init == x = 0\nNext == x' = 1 + RandomElement(1..1000000)"}) {
    SCOPED_TRACE(text);
    Specify(std::string("VARIABLE x\n") + text);
    const nlohmann::json result = Run(R"({"updates":{"x":0}})", {"--json"}).json();
    EXPECT_EQ(result["verdict"], "inconclusive");
    EXPECT_EQ(result["limit"]["name"], "random");
    EXPECT_TRUE(result["limit"]["option"].get<std::string>().starts_with("\\E or \\in in place of the random choice"));
  }
  Specify("VARIABLE x\nDrawn == RandomElement(1..100)\nInit == x = Drawn\nNext == x' = x");
  EXPECT_EQ(Run(R"({"kind":"init","updates":{"x":0}})").exit, 2);
}

}  // namespace
}  // namespace kelpie::cli::model_meaning_test
