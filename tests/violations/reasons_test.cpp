// The right reason: which clause of an action is wrong, who wrote the value, which element breaks an invariant, and
// what would have been nearest.
#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::reasons_test {
namespace {

using nlohmann::json;

// Shelves of boxes; a box has a weight, and a shelf bears so much.
constexpr const char* kShelves = R"(---- MODULE Shelves ----
EXTENDS Naturals, FiniteSets
VARIABLES weight, sealed
vars == <<weight, sealed>>
Shelf == {"low", "mid", "top"}
Init == weight = [s \in Shelf |-> 0] /\ sealed = {}
Put(s, n) == s \notin sealed /\ weight' = [weight EXCEPT ![s] = @ + n] /\ UNCHANGED sealed
Move(from, to, n) ==
  /\ {from, to} \cap sealed = {}
  /\ weight[from] >= n
  /\ weight' = [weight EXCEPT ![from] = @ - n, ![to] = @ + n]
  /\ UNCHANGED sealed
Seal(s) == sealed' = sealed \cup {s} /\ UNCHANGED weight
Level == LET heavy == {s \in Shelf : weight[s] > 5} IN Cardinality(heavy) < 2 /\ UNCHANGED vars
Same == (\A s \in Shelf : weight[s] = 0) /\ UNCHANGED vars
Next ==
  \/ Level \/ Same
  \/ \E s \in Shelf : Seal(s) \/ \E n \in {1, 2, 3, 6, 47} : Put(s, n)
  \/ \E from, to \in Shelf, n \in 1..9 : from # to /\ Move(from, to, n)
Spec == Init /\ [][Next]_vars
Bears == \A s \in Shelf : s # "low" => weight[s] <= 9
NoneSealed == ~(\E s \in sealed : weight[s] > 8)
Lighter == [][weight'["top"] <= weight["top"] + 6]_vars
====
)";

class Reasons : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Shelves.tla", kShelves);
    Model("");
  }
  void Model(const std::string& more) { Write("Shelves.cfg", "SPECIFICATION Spec\n" + more + "\n"); }
  VerbRun Run(const std::vector<std::string>& lines, std::vector<std::string> more = {}) {
    std::string text;
    for (const std::string& line : lines) text += "{" + line + "}\n";
    std::vector<std::string> args{Write("run.jsonl", text), "--spec", Path("Shelves.tla")};
    args.insert(args.end(), more.begin(), more.end());
    return Check(args);
  }
  json Why(const std::vector<std::string>& lines) {
    const VerbRun run = Run(lines, {"--json"});
    EXPECT_EQ(run.exit, 1) << run.out << run.err;
    return run.json()["explanations"][0];
  }
  static std::string Put(const char* shelf, int n) {
    return R"("action":"Put","args":{"s":")" + std::string(shelf) + R"(","n":)" + std::to_string(n) + "}";
  }
  static json FalseOne(const json& explanation) {
    for (const json& conjunct : explanation["conjuncts"]) {
      if (conjunct["value"] == false) return conjunct;
    }
    return {};
  }
};

TEST_F(Reasons, TheClauseIsThatOfTheKey) {
  const std::string move = R"("action":"Move","args":{"from":"low","to":"top","n":2},"updates":[{"path":["weight",)";
  const json to = FalseOne(Why({Put("low", 6), move + R"("top"],"value":3}])"}));
  EXPECT_EQ(to["text"], "![to] = @ + n");
  EXPECT_EQ(to["bindings"]["to"], "top");
  EXPECT_EQ(to["bindings"]["@"], 0);
  EXPECT_EQ(to["bindings"]["n"], 2);
  EXPECT_EQ(FalseOne(Why({Put("low", 6), move + R"("low"],"value":3}])"}))["text"], "![from] = @ - n");
}

// All that an event shows of a variable is wrong in one place, and that was not written last.
TEST_F(Reasons, OfAWholeVariableThePlaceThatDiffersIsTold) {
  const json why = Why({Put("low", 6), Put("mid", 2),
                        R"("action":"Seal","args":{"s":"top"},"updates":{"weight":{"low":5,"mid":2,"top":0}})"});
  EXPECT_EQ(why["found"], json::parse(R"({"weight.low":5})"));
  EXPECT_EQ(why["expected"], json::parse(R"({"weight.low":6})"));
  EXPECT_EQ(why["written_by"]["weight.low"]["index"], 1);
  const json two = Why({Put("low", 6), R"("kind":"observe","updates":{"weight":{"low":5,"mid":2,"top":0}})"});
  EXPECT_EQ(two["found"], json::parse(R"({"weight.low":5,"weight.mid":2})"));
}

TEST_F(Reasons, ABrokenInvariantNamesTheElementItsValuesAndWhoWroteThem) {
  Model("INVARIANT Bears");
  const VerbRun text = Run({Put("mid", 6), Put("top", 6), Put("mid", 6)});
  EXPECT_EQ(text.exit, 1);
  EXPECT_NE(text.out.find("because weight[s] <= 9"), std::string::npos) << text.out;
  EXPECT_NE(text.out.find("= 12   set by this event"), std::string::npos) << text.out;
  const json why = Why({Put("mid", 6), Put("top", 6), Put("mid", 6)});
  EXPECT_EQ(why["name"], "Bears");
  const json conjunct = FalseOne(why);
  EXPECT_EQ(conjunct["text"], R"(\A s \in Shelf : s # "low" => weight[s] <= 9)");
  const json values = conjunct["causes"].back()["bindings"];
  EXPECT_EQ(values["s"], "mid");
  EXPECT_EQ(values["weight[s]"], 12);
  EXPECT_EQ(why["written_by"]["weight.mid"]["index"], 3);
  Model("INVARIANT NoneSealed");
  const json none = Why({Put("top", 6), Put("top", 3), Put("low", 1), R"("action":"Seal","args":{"s":"top"})"});
  EXPECT_EQ(FalseOne(none)["causes"].back()["bindings"]["s"], "top");
  EXPECT_EQ(none["written_by"]["weight.top"]["index"], 2);
}

TEST_F(Reasons, ABrokenActionPropertyShowsBothStates) {
  Model("PROPERTY Lighter");
  const json conjunct = FalseOne(Why({Put("top", 3), Put("top", 47)}));
  EXPECT_EQ(conjunct["text"], R"(weight'["top"] <= weight["top"] + 6)");
  EXPECT_EQ(conjunct["bindings"][R"(weight["top"])"], 3);
}

TEST_F(Reasons, AFalseGuardNamesTheElementAndWhatALetCalls) {
  const json all = FalseOne(Why({Put("mid", 2), R"("action":"Same")"}));
  EXPECT_EQ(all["causes"].back()["bindings"]["weight[s]"], 2) << all.dump(1);
  EXPECT_EQ(all["causes"].back()["bindings"]["s"], "mid");
  const json let = FalseOne(Why({Put("mid", 6), Put("top", 6), R"("action":"Level")"}));
  EXPECT_EQ(let["bindings"]["heavy"], json::parse(R"({"#set":["mid","top"]})")) << let.dump(1);
}

TEST_F(Reasons, TheNearestValueIsProposed) {
  const VerbRun run = Run({R"("updates":[{"path":["weight","low"],"value":46}])"});
  EXPECT_THAT(run.out, Mentions("accepted if", "weight.low = 47 instead of 46\n")) << run.out;
  EXPECT_NE(run.out.find("the spec has    47"), std::string::npos) << run.out;
}

// Which action it was nobody said. One would show exactly this, if the shelf were open.
TEST_F(Reasons, AStepWithoutAnActionIsTakenForTheOneThatShowsIt) {
  const json why = Why({Put("low", 3), Put("mid", 2), R"("action":"Seal","args":{"s":"mid"})",
                        R"("updates":{"weight":{"low":1,"mid":4,"top":0}})"});
  EXPECT_EQ(why["check"], 3);
  EXPECT_EQ(why["remark"],
            R"(no action is claimed; it would be Move(from = "low", to = "mid", n = 2), if that were enabled)");
  EXPECT_EQ(FalseOne(why)["text"], R"({from, to} \cap sealed = {})");
}

// How much was put there is open; each amount is refused in the same way, and that is said once.
TEST_F(Reasons, WhatEarlierEventsLeaveOpenIsToldOnce) {
  const std::vector<std::string> lines = {R"("action":"Put","args":{"s":"low"})",
                                          R"("kind":"observe","updates":[{"path":["weight","low"],"value":7}])"};
  const json result = Run(lines, {"--json"}).json();
  ASSERT_EQ(result["explanations"].size(), 1U);
  EXPECT_EQ(result["explanations"][0]["alike"], 4);
  EXPECT_EQ(result["explanations"][0]["expected"]["weight.low"], 6) << "the nearest of them";
  EXPECT_EQ(result["open_arguments"], json::parse(R"([{"event":1,"event_id":null,"action":"Put","name":"n","values":[1,2,3,6,47]}])"));
  EXPECT_NE(Run(lines).out.find("event 1 (run.jsonl:1), Put: n = 1, 2, 3, 6 or 47"), std::string::npos);
}

// An invariant that never came to a conclusion says nothing, whatever form its antecedent has.
TEST_F(Reasons, InvariantsThatSaidNothingAreNamed) {
  std::string spec = kShelves;
  spec.insert(spec.find("===="), R"(
Direct == sealed # {} => weight["low"] = 0
Inner == \A s \in Shelf : s \in sealed => weight[s] < 9
Over == \A s \in sealed : weight[s] < 9
Negated == ~\E s \in sealed : weight[s] >= 9
Light(s) == s \in sealed => weight[s] < 9
Applied == \A s \in Shelf : Light(s)
Chosen == IF sealed = {} THEN TRUE ELSE weight["low"] = 0
Named == LET open == Shelf \ sealed IN \A s \in Shelf : s \notin open => weight[s] < 9
Always == \A s \in Shelf : weight[s] < 100
)");
  Write("Shelves.tla", spec);
  const std::vector<std::string> all = {"Direct", "Inner", "Over", "Negated", "Applied", "Chosen", "Named", "Always"};
  std::string model = "INVARIANTS";
  for (const std::string& name : all) model += " " + name;
  Model(model);
  const auto trivial = [&](const std::vector<std::string>& lines) {
    const VerbRun run = Run(lines, {"--json"});
    EXPECT_EQ(run.exit, 0) << run.out;
    return run.json()["vacuity"]["trivial_invariants"];
  };
  EXPECT_EQ(trivial({Put("mid", 2), Put("mid", 2)}), json(std::vector<std::string>(all.begin(), all.end() - 1)));
  EXPECT_EQ(trivial({Put("mid", 2), R"("action":"Seal","args":{"s":"top"})", Put("mid", 2)}), json::array());
  EXPECT_EQ(Run({Put("mid", 2)}, {"--strict"}).exit, 2);
}

}  // namespace
}  // namespace kelpie::cli::reasons_test
