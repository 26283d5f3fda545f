// `explore` against TLC's recorded answers: the same result for every model, the same counts
// where it is ok, a counterexample of the same length where it is not.
#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"
#include "tests/support/places.h"

namespace kelpie::cli::explore_test {
namespace {

using nlohmann::json;

json Models() {
  std::ifstream in(std::string(kSourceDir) + "/tests/testdata/tlc_counts.json");
  return json::parse(in)["models"];
}

// Larger models wait for the night (KELPIE_EXPLORE_ALL); half a million generated states take some seconds, under
// sanitizers many times that, so that the bound is set there.
std::uint64_t GeneratedMax() {
  const char* text = std::getenv("KELPIE_EXPLORE_GENERATED_MAX");
  return text != nullptr ? std::stoull(text) : 500'000;
}

struct Model {
  std::string name;
  json facts;
};

std::vector<Model> Selected(bool is_nightly) {
  std::vector<Model> models;
  for (const json& facts : Models()) {
    const bool is_large = facts["states_generated"].is_number() && facts["states_generated"] > GeneratedMax();
    if (is_large != is_nightly) continue;
    std::string name = std::filesystem::path(facts["config"].get<std::string>()).stem().string();
    std::replace_if(
        name.begin(), name.end(), [](char c) { return std::isalnum(static_cast<unsigned char>(c)) == 0; }, '_');
    models.push_back({name, facts});
  }
  return models;
}

// Where we differ on purpose; see docs/tlc.md and checker/tlc/differences.md.
const std::map<std::string, std::string> kDeliberate = {
    {"bad_level", "bad_input"},      // TLC notices a primed invariant only when it evaluates it
    {"error_overflow", "deadlock"},  // TLC's integers end at 32 bits
};

class ExploreTable : public CliTest, public ::testing::WithParamInterface<Model> {
 protected:
  static void CheckModel(const std::string& name, const json& facts) {
    const std::string root = std::string(kSourceDir) + "/";
    const VerbRun run = Explore(
        {root + facts["spec"].get<std::string>(), "--config", root + facts["config"].get<std::string>(), "--json",
         "--accept-doubt", "nothing-checked,no-behavior"});  // TLC passes with these
    const json ours = run.json();
    const auto deliberate = kDeliberate.find(name);
    const std::string expected =
        deliberate != kDeliberate.end() ? deliberate->second : facts["result"].get<std::string>();
    EXPECT_EQ(ours["result"], expected) << run.out.substr(0, 3000);
    if (expected == "bad_input") {
      EXPECT_EQ(run.exit, 3);
      return;
    }
    if (facts["violated"].is_string() && (expected == "invariant" || expected == "property")) {
      EXPECT_EQ(ours["violated"], facts["violated"]);
    }
    if (expected == "ok") {
      EXPECT_EQ(run.exit, 0);
      EXPECT_EQ(ours["states_generated"], facts["states_generated"]);
      EXPECT_EQ(ours["states_distinct"], facts["states_distinct"]);
      EXPECT_EQ(ours["depth"], facts["depth"]);
    } else if (facts["trace_length"].is_number() && expected == facts["result"] && expected != "evaluation") {
      EXPECT_EQ(ours["trace"].size(), facts["trace_length"]) << run.out.substr(0, 3000);
    }
  }
};

TEST_P(ExploreTable, AgreesWithTlc) { CheckModel(GetParam().name, GetParam().facts); }

INSTANTIATE_TEST_SUITE_P(Tlc, ExploreTable, ::testing::ValuesIn(Selected(false)),
                         [](const auto& tested) { return tested.param.name; });

class ExploreLarge : public ExploreTable {};

TEST_P(ExploreLarge, AgreesWithTlc) {
  if (std::getenv("KELPIE_EXPLORE_ALL") == nullptr) GTEST_SKIP() << "runs under the label nightly";
  CheckModel(GetParam().name, GetParam().facts);
}

INSTANTIATE_TEST_SUITE_P(Tlc, ExploreLarge, ::testing::ValuesIn(Selected(true)),
                         [](const auto& tested) { return tested.param.name; });

TEST(ExploreTableItself, IsWorthTheName) {
  EXPECT_GE(Selected(false).size(), 60U);
  EXPECT_FALSE(Selected(true).empty());
}

class ExploreLimits : public CliTest {};

TEST_F(ExploreLimits, ReachingOneIsNoPass) {
  const std::string spec = std::string(kSourceDir) + "/tests/testdata/explore/queue.tla";
  const VerbRun states = Explore({spec, "--max-states", "10", "--json"});
  EXPECT_EQ(states.exit, 2);
  EXPECT_EQ(states.json()["result"], "limit");
  EXPECT_EQ(states.json()["limit"]["option"], "--max-states");
  const VerbRun depth = Explore({spec, "--depth", "2", "--json"});
  EXPECT_EQ(depth.exit, 2);
  EXPECT_EQ(depth.json()["limit"]["option"], "--depth");
}

TEST_F(ExploreLimits, DeepRecursionEndsInAnError) {
  Write("Deep.tla",
        "---- MODULE Deep ----\nEXTENDS Integers\nVARIABLE x\nRECURSIVE Down(_)\nDown(n) == Down(n + 1)\n"
        "Init == x = 0\nNext == x' = Down(x)\n====\n");
  Write("Deep.cfg", "INIT Init\nNEXT Next\n");
  const VerbRun run = Explore({Path("Deep.tla"), "--json"});
  EXPECT_EQ(run.exit, 3);
  EXPECT_EQ(run.json()["diagnostics"][0]["code"], "evaluation-max-depth");
}

TEST_F(ExploreLimits, ALargeSetEndsInAnError) {
  Write("Large.tla",
        "---- MODULE Large ----\nEXTENDS Integers\nVARIABLE x\nInit == x = {y \\in 1..100000000 : y > 3}\n"
        "Next == UNCHANGED x\n====\n");
  Write("Large.cfg", "INIT Init\nNEXT Next\n");
  const VerbRun run = Explore({Path("Large.tla"), "--json"});
  EXPECT_EQ(run.exit, 3);
  EXPECT_EQ(run.json()["diagnostics"][0]["code"], "evaluation-max-set");
}

TEST_F(ExploreLimits, AFalsePostconditionIsNoPass) {
  Write("Post.tla", "---- MODULE Post ----\nVARIABLE x\nInit == x = 0\nNext == UNCHANGED x\nDone == FALSE\n====\n");
  Write("Post.cfg", "INIT Init\nNEXT Next\nPOSTCONDITION Done\n");
  const VerbRun run = Explore({Path("Post.tla"), "--json"});
  EXPECT_EQ(run.exit, 1);
  EXPECT_EQ(run.json()["result"], "postcondition");
  EXPECT_EQ(run.json()["violated"], "Done");
}

// There may be many, or no end of them.
TEST_F(ExploreLimits, InitialStatesAreStatesToo) {
  Write("Many.tla",
        "---- MODULE Many ----\nEXTENDS Integers\nVARIABLES x, y\nInit == x \\in 1..3000 /\\ y \\in 1..3000\n"
        "Next == UNCHANGED <<x, y>>\n====\n");
  Write("Many.cfg", "INIT Init\nNEXT Next\n");
  for (const char* limit : {"--max-states", "--max-memory"}) {
    const VerbRun run = Explore({Path("Many.tla"), "--json", limit, "10"});
    EXPECT_EQ(run.exit, 2) << run.out;
    EXPECT_EQ(run.json()["limit"]["option"], limit);
    EXPECT_LT(run.json()["states_generated"], 1'000'000);
  }
}

TEST_F(ExploreLimits, PostconditionsAreAskedInTheirOrder) {
  Write("Post.tla",
        "---- MODULE Post ----\nVARIABLE x\nInit == x = 0\nNext == UNCHANGED x\nGood == TRUE\nBad == FALSE\n"
        "Worse == x = <<>>[1]\n====\n");
  Write("Post.cfg", "INIT Init\nNEXT Next\nPOSTCONDITIONS Good\nPOSTCONDITION Bad, Worse\n");
  const VerbRun run = Explore({Path("Post.tla"), "--json", "--junit", Path("post.xml")});
  EXPECT_EQ(run.exit, 1);
  EXPECT_EQ(run.json()["violated"], "Bad");
  std::ifstream file(Path("post.xml"));
  const std::string xml{std::istreambuf_iterator<char>(file), {}};
  EXPECT_NE(xml.find("failures=\"1\" errors=\"0\" skipped=\"1\""), std::string::npos) << xml;
}

TEST_F(ExploreLimits, TakesTheOptionsOfTlc) {
  Write("Ends.tla", "---- MODULE Ends ----\nVARIABLE x\nInit == x = 0\nNext == x = 0 /\\ x' = 1\n====\n");
  Write("Model.cfg", "INIT Init\nNEXT Next\n");
  const std::vector<std::string> given = {"-workers", "2",         "-metadir", "/nowhere", "-config",   Path("Model"),
                                          "-cleanup", "-coverage", "1",        "--json",   Path("Ends")};
  const VerbRun run = Explore(given);
  EXPECT_EQ(run.json()["result"], "deadlock") << run.err;
  EXPECT_THAT(run.err, Mentions("-metadir ", "ignored\n-cleanup ", "ignored\n"));
  std::vector<std::string> unchecked = given;
  unchecked.insert(unchecked.begin(), {"-deadlock", "--accept-doubt", "nothing-checked"});
  EXPECT_EQ(Explore(unchecked).json()["result"], "ok");
  unchecked.insert(unchecked.begin(), {"-simulate", "num=7,file=" + Path("behavior"), "-depth", "5"});
  EXPECT_EQ(Explore(unchecked).json()["behaviors"], 7);
  EXPECT_EQ(Explore({"-deadlock", "-view", "-generate", "num=3", "--json", Path("Ends.tla"), "-config", Path("Model")})
                .json()["behaviors"],
            3);
  Write("Asks.tla",
        "---- MODULE Asks ----\nEXTENDS TLC\nVARIABLE x\nASSUME TLCGet(\"config\").mode = \"generate\"\nInit == x = 0\n"
        "Next == x' = x\n====\n");
  const std::string asks = Path("Asks.tla");
  EXPECT_EQ(Explore({"-generate", "num=3", asks, "-config", Path("Model")}).exit, 0);
  EXPECT_EQ(Explore({"--generate", "3", asks, "--config", Path("Model.cfg")}).exit, 0);
  EXPECT_EQ(Explore({"--simulate", "3", asks, "--config", Path("Model.cfg")}).exit, 1);
  EXPECT_EQ(Explore({"-dfid", "3", Path("Ends.tla")}).exit, 3);
  EXPECT_EQ(Explore({"-workers", "many", Path("Ends.tla")}).exit, 3);
}

// Modules that several specifications share stand in a folder of their own.
TEST_F(ExploreLimits, ModulesMayBeElsewhere) {
  std::filesystem::create_directories(Path("shared"));
  Write("shared/Counting.tla", "---- MODULE Counting ----\nEXTENDS Naturals\nUp(n) == n + 1\n====\n");
  Write("Steps.tla",
        "---- MODULE Steps ----\nEXTENDS Counting\nVARIABLE x\nInit == x = 0\nNext == x < 3 /\\ x' = Up(x)\n====\n");
  Write("Steps.cfg", "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n");
  EXPECT_EQ(Explore({Path("Steps.tla")}).exit, 3);
  EXPECT_EQ(Explore({Path("Steps.tla"), "--library", Path("shared"), "--json"}).json()["states_distinct"], 4);
  EXPECT_EQ(Explore({Path("Steps.tla"), "--library", Path("nowhere")}).exit, 3);
  // What stands beside the specification comes first.
  Write("Counting.tla", "---- MODULE Counting ----\nEXTENDS Naturals\nUp(n) == n + 3\n====\n");
  EXPECT_EQ(Explore({Path("Steps.tla"), "--library", Path("shared"), "--json"}).json()["states_distinct"], 2);
}

TEST_F(ExploreLimits, AnAlgorithmWithAWrongHeaderIsNoSpecification) {
  Write("Adds.tla",
        "---- MODULE Adds ----\nEXTENDS Naturals\n(*\n--algorithm Adds Up {\n variable x = 0;\n { x := x + 1 "
        "}\n}\n*)\n====\n");
  const VerbRun run = Explore({Path("Adds.tla")});
  EXPECT_EQ(run.exit, 3);
  EXPECT_NE(run.err.find("Adds.tla:4:1: error: the PlusCal algorithm was not translated"), std::string::npos)
      << run.err;
}

TEST_F(ExploreLimits, AnAlgorithmBesideVariablesIsOnlyAComment) {
  const std::string algorithm = "(* --algorithm Adds { variable x = 0; { x := x + 1 } } *)\n";
  Write("Store.tla", "---- MODULE Store ----\nVARIABLE x\n====\n");
  Write("Below.tla",
        "---- MODULE Below ----\nEXTENDS Store\n" + algorithm + "Init == x = 0\nNext == x = 0 /\\ x' = 1\n====\n");
  Write("Below.cfg", "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n");
  const VerbRun extended = Explore({Path("Below.tla"), "--accept-doubt", "nothing-checked"});
  EXPECT_EQ(extended.exit, 0) << extended.err;
  Write("Indented.tla",
        "---- MODULE Indented ----\n" + algorithm + "  VARIABLES x\nInit == x = 0\nNext == x = 0 /\\ x' = 1\n====\n");
  const VerbRun indented =
      Explore({"--config", Path("Below.cfg"), Path("Indented.tla"), "--accept-doubt", "nothing-checked"});
  EXPECT_EQ(indented.exit, 0) << indented.err;
}

TEST_F(ExploreLimits, NoInitialStateIsSaid) {
  Write("None.tla",
        "---- MODULE None ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0 /\\ 1 > 2\nSome == x = 0\n"
        "Next == UNCHANGED x\nNever == FALSE\n====\n");
  Write("None.cfg", "INIT Init\nNEXT Next\nINVARIANT Never\n");
  const VerbRun none = Explore({Path("None.tla")});
  EXPECT_EQ(none.exit, 2);
  EXPECT_THAT(none.out, Mentions("no state", "initial predicate")) << none.out;
  Write("None.cfg", "INIT Some\nNEXT Next\n");
  const VerbRun some = Explore({Path("None.tla")});
  EXPECT_EQ(some.out.find("no state satisfies"), std::string::npos) << some.out;
}

TEST_F(ExploreLimits, AnAliasIsShownAsItIsWritten) {
  Write("Up.tla",
        "---- MODULE Up ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 1\nLow == x < 1\n"
        "Shown == [x |-> x, next |-> x', even |-> x % 2 = 0]\n====\n");
  Write("Up.cfg", "INIT Init\nNEXT Next\nINVARIANT Low\nALIAS Shown\n");
  const VerbRun run = Explore({Path("Up.tla")});
  EXPECT_NE(run.out.find("state 2: Next   "), std::string::npos) << run.out;
  const std::string second = run.out.substr(run.out.find("state 2"));
  EXPECT_LT(second.find("x = 1"), second.find("next = "));
  EXPECT_LT(second.find("next = "), second.find("even = "));
}

// The text that specifies FiniteSets cannot be evaluated, and lies beside many specifications.
TEST_F(ExploreLimits, ACopyOfAStandardModuleMeansTheBuiltIns) {
  const std::string cardinality = "Cardinality(S) == CHOOSE n \\in Nat : n = S\n";
  Write("Counts.tla",
        "---- MODULE Counts ----\nEXTENDS FiniteSets\nASSUME Cardinality({1, 2}) = 2 /\\ IsFiniteSet({})\n====\n");
  Write("FiniteSets.tla", "---- MODULE FiniteSets ----\nLOCAL INSTANCE Naturals\nLOCAL Own == 1\n" + cardinality +
                              "IsFiniteSet(S) == \\E n \\in Nat : n = S\n====\n");
  EXPECT_EQ(Explore({Path("Counts.tla")}).exit, 0);
  // What has more is a module of its author's own.
  Write("FiniteSets.tla", "---- MODULE FiniteSets ----\nLOCAL INSTANCE Naturals\n" + cardinality +
                              "IsFiniteSet(S) == TRUE\nHalf(S) == Cardinality(S) \\div 2\n====\n");
  EXPECT_EQ(Explore({Path("Counts.tla")}).exit, 3);
}

// --- _POSSIBLE and _PERIODIC

class ExplorePossible : public CliTest {
 protected:
  // x counts to 3 and is cut off there; y tells whether it was ever turned.
  VerbRun Count(const std::string& model, std::vector<std::string> options = {}) {
    Write(
        "Count.tla",
        "---- MODULE Count ----\nEXTENDS Integers, TLC\nCONSTANTS a, b\nVARIABLES x, y\nInit == x = 0 /\\ y \\in {a, "
        "b}\n"
        "Next == \\/ x' = x + 1 /\\ UNCHANGED y\n        \\/ x = 2 /\\ y' \\in {a, b} /\\ UNCHANGED x\nLow == x <= 3\n"
        "Two == x = 2\nFour == x = 4\nTurned == y = b /\\ y' = a\nBack == x' < x\nIsB == y = b /\\ x = 2\n"
        "View == x\nNever == FALSE\nOften == TLCGet(\"distinct\") > 0\nWrong == x = \"\"\n====\n");
    Write("Count.cfg", "CONSTANTS a = a b = b\nINIT Init\nNEXT Next\nCONSTRAINT Low\n" + model);
    options.insert(options.begin(), Path("Count.tla"));
    options.emplace_back("--json");
    return Explore(options);
  }
};

TEST_F(ExplorePossible, StatesAndStepsAreMet) {
  EXPECT_EQ(Count("_POSSIBLE Two Turned").json()["result"], "ok");
  EXPECT_EQ(Count("_POSSIBLE Two Turned", {"--simulate", "50"}).json()["result"], "ok");
  // What SYMMETRY and VIEW take for one may be what was asked for.
  EXPECT_EQ(Count("VIEW View _POSSIBLE IsB, Two").json()["result"], "ok");
}

TEST_F(ExplorePossible, WhatIsNeverMetIsTold) {
  for (const std::vector<std::string>& options : {std::vector<std::string>{}, {"--simulate", "50"}}) {
    const VerbRun cut = Count("_POSSIBLE Two Four", options);  // generated, and cut off by the constraint
    EXPECT_EQ(cut.exit, 1);
    EXPECT_EQ(cut.json()["result"], "postcondition");
    EXPECT_EQ(cut.json()["violated"], "Four");
    EXPECT_EQ(Count("_POSSIBLE Back Two", options).json()["violated"], "Back");
  }
  EXPECT_EQ(Count("_POSSIBLE Wrong").json()["result"], "evaluation");
  EXPECT_EQ(Count("_POSSIBLE Four INVARIANT Two").json()["violated"], "Two");
  EXPECT_EQ(Count("_POSSIBLE Four").exit, 1);
  EXPECT_THAT(Explore({Path("Count.tla")}).out, Mentions("Four", "never true", "_POSSIBLE"));
}

// Asked every 65,536 states or 1,000 behaviors: of a small model never, as by TLC, which asks every minute.
TEST_F(ExplorePossible, PeriodicIsAskedOnTheWay) {
  EXPECT_EQ(Count("_PERIODIC Never").json()["result"], "ok");
  EXPECT_EQ(Count("_PERIODIC Often", {"--simulate", "2000"}).json()["result"], "evaluation");  // it has no `distinct`
  const VerbRun run = Count("_PERIODIC Never", {"--simulate", "2000"});
  EXPECT_EQ(run.json()["result"], "assumption");
  EXPECT_EQ(run.json()["violated"], "Never");
  EXPECT_EQ(run.json()["behaviors"], 1000);
  Write("Large.tla",
        "---- MODULE Large ----\nEXTENDS Integers, TLC\nVARIABLE x\nInit == x = 0\nNext == x' = (x + 1) % 70000\n"
        "Few == TLCGet(\"distinct\") < 65536\nMany == TLCGet(\"distinct\") = 65536\n====\n");
  Write("Large.cfg", "INIT Init\nNEXT Next\n_PERIODIC Few\n");
  EXPECT_EQ(Explore({Path("Large.tla"), "--json"}).json()["violated"], "Few");
  Write("Large.cfg", "INIT Init\nNEXT Next\n_PERIODIC Many\n");
  EXPECT_EQ(Explore({Path("Large.tla"), "--json"}).json()["result"], "ok");
}

// A hidden timer and a clock of reals: of a SPECIFICATION they limit no step, and as a PROPERTY nothing decides them.
TEST_F(ExploreLimits, RealTimeIsReadAndNotDecided) {
  Write("Timed.tla",
        "---- MODULE Timed ----\nEXTENDS RealTime\nVARIABLE x\nInit == x = 0 /\\ now = 0\n"
        "Next == \\/ x < 3 /\\ x' = x + 1 /\\ UNCHANGED now\n        \\/ now < 2 /\\ now' = now + 1 /\\ UNCHANGED x\n"
        "Bound == RTBound(x' = x + 1, x, 1, 5)\nClock == RTnow(x)\n"
        "Spec == Init /\\ [][Next]_<<x, now>> /\\ Bound\n====\n");
  const std::string rest = "\nCHECK_DEADLOCK FALSE\n";
  Write("Timed.cfg", "SPECIFICATION Spec" + rest);
  EXPECT_EQ(Explore({Path("Timed.tla"), "--json"}).json()["states_distinct"], 12);
  for (const char* property : {"Bound", "Clock"}) {
    Write("Timed.cfg", std::string("INIT Init NEXT Next PROPERTY ") + property + rest);
    EXPECT_EQ(Explore({Path("Timed.tla"), "--json"}).json()["result"], "evaluation") << property;
  }
}

TEST_F(ExploreLimits, AChoiceThatFailsTellsItsSetAndNames) {
  Write("Chosen.tla",
        "---- MODULE Chosen ----\nEXTENDS Integers\nVARIABLE x\nInit == x = 0\n"
        "Best(n) == CHOOSE y \\in 1..3 : y > n /\\ \\A z \\in {1} : z < y\n"
        "Next == \\E k \\in {7} : x' = Best(k + x) + (CHOOSE y \\in 1..90 : y > 90)\n====\n");
  Write("Chosen.cfg", "INIT Init NEXT Next");
  const std::string message = Explore({Path("Chosen.tla"), "--json"}).json()["diagnostics"][0]["message"];
  EXPECT_EQ(message, "CHOOSE found no element of {1, 2, 3} with the property, n = 7");
}

TEST_F(ExploreLimits, AnErrorTellsWhatOperatorsWereAppliedTo) {
  Write("Stack.tla",
        "---- MODULE Stack ----\nEXTENDS Sequences, Integers\nVARIABLE x\nInit == x = 0\n"
        "Pop(s, n) == IF n = 0 THEN s ELSE Tail(s)\n"
        "RECURSIVE Drop(_, _)\nDrop(s, n) == IF n = 0 THEN Head(s) ELSE Drop(s, n - 1)\n"
        "Popped == x # Pop(<<>>, 1)\nDropped == x = 0 \\/ Drop(<<>>, x) = 3\nNext == x' = x + 1\n====\n");
  Write("Stack.cfg", "INIT Init NEXT Next INVARIANT Popped");
  const std::string inlined = Explore({Path("Stack.tla")}).out;
  EXPECT_NE(inlined.find("in Pop(<<>>, 1), applied at"), std::string::npos) << inlined;
  Write("Stack.cfg", "INIT Init NEXT Next INVARIANT Dropped");
  const std::string called = Explore({Path("Stack.tla")}).out;
  EXPECT_NE(called.find("in Drop(<<>>, 0), applied at"), std::string::npos) << called;
  EXPECT_NE(called.find("in Drop(<<>>, 1), applied at"), std::string::npos) << called;
}

TEST_F(ExploreLimits, TheTextShowsActionsAndChanges) {
  const std::string folder = std::string(kSourceDir) + "/tests/testdata/explore/";
  const VerbRun run = Explore({folder + "counter_limit.tla"});
  EXPECT_EQ(run.exit, 1);
  EXPECT_NE(run.out.find("invariant Below is violated"), std::string::npos) << run.out;
  EXPECT_NE(run.out.find("state 1: initial"), std::string::npos);
}

}  // namespace
}  // namespace kelpie::cli::explore_test
