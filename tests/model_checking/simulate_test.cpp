// `explore --simulate`: random behaviors from a seed; a failing one can be had alone. And what `explore` says about
// actions that were never taken.
#include <set>

#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"
#include "tests/support/places.h"

namespace kelpie::cli::simulate_test {
namespace {

using nlohmann::json;

std::string Explored(const std::string& name) { return std::string(kSourceDir) + "/tests/testdata/explore/" + name; }

class Simulate : public CliTest {
 protected:
  // Two counters; one of them is wrong once it is 7.
  std::string Counters(const std::string& more_of_model) {
    Write("Two.cfg", "INIT Init\nNEXT Next\n" + more_of_model);
    return Write("Two.tla",
                 "---- MODULE Two ----\nEXTENDS Integers\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\n"
                 "Left == x' = x + 1 /\\ UNCHANGED y\nRight == y < 3 /\\ y' = y + 1 /\\ UNCHANGED x\n"
                 "Never == y > 3 /\\ y' = 0 /\\ UNCHANGED x\nNext == Left \\/ Right \\/ Never\n"
                 "Below == x < 7\nSmall == x < 3\nNotBoth == ~(x = 2 /\\ y = 2)\n"
                 "Up == [][x' >= x /\\ x' + y' < 6]_<<x, y>>\n====\n");
  }
  static json WithoutSeconds(json result) {
    result.erase("seconds");
    return result;
  }
};

TEST_F(Simulate, OneSeedGivesOneResult) {
  const std::string spec = Explored("queue.tla");
  const json once = Explore({spec, "--simulate", "20", "--seed", "7", "--depth", "12", "--json"}).json();
  const json again = Explore({spec, "--simulate", "20", "--seed", "7", "--depth", "12", "--json"}).json();
  EXPECT_EQ(once["result"], "ok");
  EXPECT_EQ(once["behaviors"], 20);
  EXPECT_EQ(WithoutSeconds(once), WithoutSeconds(again));
}

TEST_F(Simulate, SeedsDiffer) {
  const std::string spec = Counters("INVARIANT NotBoth\n");
  std::set<std::string> traces;
  for (int seed = 1; seed <= 20; ++seed) {
    const json run = Explore({spec, "--simulate", "50", "--seed", std::to_string(seed * 1000), "--json"}).json();
    ASSERT_EQ(run["result"], "invariant");
    traces.insert(run["trace"].dump());
  }
  EXPECT_GT(traces.size(), 2U);
}

TEST_F(Simulate, AFailureIsReplayedAlone) {
  const std::string spec = Counters("INVARIANT NotBoth\n");
  const json all = Explore({spec, "--simulate", "100", "--seed", "3", "--json"}).json();
  ASSERT_EQ(all["result"], "invariant");
  EXPECT_EQ(all["violated"], "NotBoth");
  const std::string seed = std::to_string(all["seed"].get<std::uint64_t>());
  const VerbRun alone = Explore({spec, "--simulate", "1", "--seed", seed, "--json"});
  EXPECT_EQ(alone.exit, 1);
  EXPECT_EQ(alone.json()["trace"], all["trace"]);
  EXPECT_EQ(alone.json()["behaviors"], 1);
  const VerbRun text = Explore({spec, "--simulate", "100", "--seed", "3"});
  EXPECT_THAT(text.out, Mentions("replay: ", "--simulate 1 --seed " + seed)) << text.out;
}

TEST_F(Simulate, EachStepOfATraceIsAStep) {
  const json run = Explore({Counters("INVARIANT Below\n"), "--simulate", "5", "--json"}).json();
  ASSERT_EQ(run["result"], "invariant");
  const json& trace = run["trace"];
  for (std::size_t i = 1; i < trace.size(); ++i) {
    const json& before = trace[i - 1]["state"];
    const json& after = trace[i]["state"];
    const std::string changed = trace[i]["action"]["name"] == "Left" ? "x" : "y";
    const std::string same = changed == "x" ? "y" : "x";
    EXPECT_NE(before[changed], after[changed]);
    EXPECT_EQ(before[same], after[same]);
  }
}

TEST_F(Simulate, AnActionPropertyIsJudged) {
  const json run = Explore({Counters("PROPERTY Up\n"), "--simulate", "1", "--json"}).json();
  EXPECT_EQ(run["result"], "property");
  EXPECT_EQ(run["violated"], "Up");
  EXPECT_EQ(run["trace"].size(), 7U);
}

TEST_F(Simulate, ADeadlockIsFoundUnlessItIsAllowed) {
  Write("End.cfg", "INIT Init\nNEXT Next\n");
  const std::string spec = Write("End.tla",
                                 "---- MODULE End ----\nEXTENDS Integers\nVARIABLE x\nInit == x = 0\n"
                                 "Next == x < 4 /\\ x' = x + 1\n====\n");
  const VerbRun dead = Explore({spec, "--simulate", "1", "--json"});
  EXPECT_EQ(dead.exit, 1);
  EXPECT_EQ(dead.json()["result"], "deadlock");
  EXPECT_EQ(dead.json()["trace"].size(), 5U);
  EXPECT_EQ(Explore({spec, "--simulate", "3", "--deadlock", "off", "--accept-doubt", "nothing-checked"}).exit, 0);
}

TEST_F(Simulate, ConstraintsEndABehavior) {
  const json run = Explore({Counters("CONSTRAINT Small\nINVARIANT Below\n"), "--simulate", "30", "--json"}).json();
  EXPECT_EQ(run["result"], "ok");
  EXPECT_EQ(run["depth"], 6);  // two steps to the left, three to the right, and the first state
}

TEST_F(Simulate, DepthIsTheLengthOfABehavior) {
  const json run = Explore({Counters(""), "--simulate", "3", "--depth", "9", "--json"}).json();
  EXPECT_EQ(run["result"], "ok");
  EXPECT_EQ(run["depth"], 9);
}

TEST_F(Simulate, TooManyInitialStatesAreALimit) {
  Write("Wide.cfg", "INIT Init\nNEXT Next\n");
  const std::string spec = Write("Wide.tla",
                                 "---- MODULE Wide ----\nEXTENDS Integers\nVARIABLE x\nInit == x \\in 1..1000\n"
                                 "Next == UNCHANGED x\n====\n");
  const VerbRun run = Explore({spec, "--simulate", "3", "--max-states", "100", "--json"});
  EXPECT_EQ(run.exit, 2);
  EXPECT_EQ(run.json()["limit"]["option"], "--max-states");
  EXPECT_EQ(Explore({spec, "--simulate", "3", "--max-states", "1000", "--json"}).exit, 0);
}

TEST_F(Simulate, AnErrorEndsItWithTheBehavior) {
  Write("Err.cfg", "INIT Init\nNEXT Next\n");
  const std::string spec = Write("Err.tla",
                                 "---- MODULE Err ----\nEXTENDS Integers\nVARIABLE x\nInit == x = 3\n"
                                 "Next == x' = x - (1 \\div x) * 0 - 1\n====\n");
  const VerbRun run = Explore({spec, "--simulate", "3", "--json"});
  EXPECT_EQ(run.exit, 3);
  EXPECT_EQ(run.json()["result"], "evaluation");
  EXPECT_EQ(run.json()["trace"].size(), 4U);
}

// --- liveness: what a random behavior can go on with for ever

class SimulatedLiveness : public Simulate {
 protected:
  // It turns between 0 and 1 until it ends, which it can from 1 alone.
  json Run(const std::string& fairness, std::vector<std::string> options = {}, const std::string& model = "") {
    Write("Turn.tla",
          "---- MODULE Turn ----\nEXTENDS Integers\nVARIABLE x\nInit == x = 0\n"
          "Turn == x < 2 /\\ x' = 1 - x\nEnd == x = 1 /\\ x' = 2\nNext == Turn \\/ End\n"
          "Spec == Init /\\ [][Next]_x" +
              fairness + "\nEnds == <>(x = 2)\nBack == []<>(x < 2)\nOpen == x < 2\n====\n");
    Write("Turn.cfg", "SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\nPROPERTY Ends\n" + model);
    // A simulation cannot show that a liveness property holds.
    options.insert(options.begin(),
                   {Path("Turn.tla"), "--simulate", "40", "--json", "--accept-doubt", "nothing-checked,undecided-property"});
    json run = WithoutSeconds(Explore(options).json());
    run.erase("doubts");
    return run;
  }
};

TEST_F(SimulatedLiveness, WithoutFairnessItMayStay) {
  const json run = Run("");
  EXPECT_EQ(run["result"], "property");
  EXPECT_EQ(run["violated"], "Ends");
  EXPECT_EQ(run["loop_to"], run["trace"].back()["index"]);
  EXPECT_EQ(run["properties_undecided"], json::array());
}

TEST_F(SimulatedLiveness, WeakFairnessLetsItGoRound) {
  const json run = Run(" /\\ WF_x(Next) /\\ WF_x(End)");
  ASSERT_EQ(run["result"], "property");
  const json& trace = run["trace"];
  EXPECT_EQ(run["loop_to"], trace[trace.size() - 2]["index"]) << run.dump();
  for (const json& entry : trace) EXPECT_LT(entry["state"]["x"], 2);
}

TEST_F(SimulatedLiveness, WhatStrongFairnessForbidsIsNotReported) {
  const json run = Run(" /\\ WF_x(Next) /\\ SF_x(End)");
  EXPECT_EQ(run["result"], "ok");
  EXPECT_EQ(run["properties_undecided"], json({"Ends"}));
}

// Where a behavior was cut off there is more to come: only what it was in before counts.
TEST_F(SimulatedLiveness, TheLengthOfABehaviorIsNoEnd) {
  const json run = Run(" /\\ WF_x(Next)", {"--depth", "2"});
  EXPECT_EQ(run["result"], "ok");
}

TEST_F(SimulatedLiveness, TheOtherPropertiesStayUndecided) {
  const json run = Run(" /\\ WF_x(Next) /\\ SF_x(End)", {}, "PROPERTY Back\n");
  EXPECT_EQ(run["violated"], "Back");
  EXPECT_EQ(run["properties_undecided"], json({"Ends"}));
}

TEST_F(SimulatedLiveness, AFailureIsReplayedAlone) {
  const std::string fairness = " /\\ WF_x(Next) /\\ WF_x(End)";
  const json all = Run(fairness, {"--seed", "5"});
  EXPECT_EQ(all, Run(fairness, {"--seed", "5"}));
  const std::string seed = std::to_string(all["seed"].get<std::uint64_t>());
  const json alone = Explore({Path("Turn.tla"), "--simulate", "1", "--seed", seed, "--json"}).json();
  EXPECT_EQ(alone["trace"], all["trace"]);
  EXPECT_EQ(alone["loop_to"], all["loop_to"]);
}

TEST_F(SimulatedLiveness, EverythingElseIsJudgedAsWithoutIt) {
  const std::string fairness = " /\\ WF_x(Next) /\\ SF_x(End)";
  EXPECT_EQ(Run(fairness), Run(fairness, {"--skip-liveness"}));
  const json broken = Run(fairness, {}, "INVARIANT Open\n");
  EXPECT_EQ(broken["result"], "invariant");
  EXPECT_EQ(broken, Run(fairness, {"--skip-liveness"}, "INVARIANT Open\n"));
  EXPECT_EQ(Run("", {"--skip-liveness"})["result"], "ok");
}

// An automaton that is too large is no limit of the simulation.
TEST_F(SimulatedLiveness, APropertyThatIsTooLargeIsLeftOut) {
  const json run = Run("", {"--max-tableau", "1"});
  EXPECT_EQ(run["result"], "ok");
  EXPECT_EQ(run["properties_undecided"], json({"Ends"}));
}

// --- what a specification draws

// Four variables: a subset drawn at the beginning, an element drawn by each step, and two uses of a drawn constant.
class Draws : public Simulate {
 protected:
  json Run(std::vector<std::string> options, const std::string& model = "INVARIANT Fine\n") {
    Write("Draw.tla",
          "---- MODULE Draw ----\nEXTENDS Integers, FiniteSets, TLC, Randomization\nVARIABLES s, x, c, n\n"
          "Lucky == RandomElement(1..1000000)\nGrids == [1..8 -> 1..100]\n"
          "Init == s \\in RandomSubset(3, Grids) /\\ x = 0 /\\ c = Lucky /\\ n = 0\n"
          "Roll == n < 5 /\\ n' = n + 1 /\\ x' = RandomElement(1..1000000) /\\ c' = Lucky /\\ UNCHANGED s\n"
          "Next == Roll\nFine == c = Lucky /\\ s \\in Grids /\\ n \\in 0..5\nLast == n < 5\nEnds == n = 5\n====\n");
    Write("Draw.cfg", "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n" + model);
    options.insert(options.begin(), {Path("Draw.tla"), "--json"});
    return Explore(options).json();
  }
};

TEST_F(Draws, AnExplorationDrawsOnceForEachState) {
  const json run = Run({});
  EXPECT_EQ(run["result"], "ok") << run.dump();
  EXPECT_EQ(run["states_distinct"], 18);  // three beginnings, and one way on from each state
  EXPECT_EQ(run["states_generated"], 18);
}

// TLC does not judge it there, and specifications begin where only a simulation may.
TEST_F(Draws, APropertyOfTheFirstStateIsADoubtOfASimulation) {
  const json run = Run({"--simulate", "1", "--accept-doubt", "initial-property"}, "PROPERTY Last Ends\n");
  EXPECT_EQ(run["result"], "limit");
  EXPECT_EQ(run["doubts"].back()["code"], "undecided-property");
  EXPECT_EQ(run["properties_undecided"], json({"the initial predicate of Ends"}));
  const json all = Run({}, "PROPERTY Last Ends\n");
  EXPECT_EQ(all["result"], "property");
  EXPECT_EQ(all["violated"], "Ends");
}

TEST_F(Draws, OneSeedGivesOneRun) {
  const auto trace = [this](std::vector<std::string> options) {
    const json run = Run(std::move(options), "INVARIANT Last\n");
    EXPECT_EQ(run["trace"].size(), 6U) << run.dump();
    for (std::size_t i = 1; i < run["trace"].size(); ++i) EXPECT_FALSE(run["trace"][i]["action"].is_null());
    return run["trace"].dump();
  };
  EXPECT_EQ(trace({"--seed", "3"}), trace({"--seed", "3", "--workers", "2"}));
  EXPECT_NE(trace({"--seed", "3"}), trace({"--seed", "4"}));
  EXPECT_EQ(trace({"--simulate", "1", "--seed", "3"}), trace({"--simulate", "9", "--seed", "3"}));
  EXPECT_NE(trace({"--simulate", "1", "--seed", "3"}), trace({"--simulate", "1", "--seed", "4"}));
}

// --- actions

TEST_F(Simulate, CoverageNamesTheActionThatIsNeverTaken) {
  const VerbRun run = Explore({Counters("CONSTRAINT Small\n"), "--coverage"});
  EXPECT_EQ(run.exit, 0) << run.out;
  EXPECT_NE(run.out.find("never taken: Never"), std::string::npos) << run.out;
  EXPECT_NE(run.out.find("Left"), std::string::npos);
}

TEST_F(Simulate, ActionsAddUpToTheCounts) {
  const json run = Explore({Explored("queue.tla"), "--json"}).json();
  std::uint64_t generated = 1;  // the initial state
  std::uint64_t distinct = 1;
  for (const json& action : run["actions"]) {
    generated += action["generated"].get<std::uint64_t>();
    distinct += action["distinct"].get<std::uint64_t>();
  }
  EXPECT_EQ(run["states_generated"], generated);
  EXPECT_EQ(run["states_distinct"], distinct);
}

TEST_F(Simulate, TakenStepsAddUpToTheLengths) {
  const json run = Explore({Counters(""), "--simulate", "1", "--depth", "30", "--json"}).json();
  std::uint64_t taken = 0;
  for (const json& action : run["actions"]) taken += action["distinct"].get<std::uint64_t>();
  EXPECT_EQ(taken, 29U);
}

}  // namespace
}  // namespace kelpie::cli::simulate_test
