// `explore --coverage`: what was never reached or never true, and only what says why. Counting changes no result.
#include "tests/support/cli_fixture.h"
#include "tests/support/places.h"

#include <regex>

namespace kelpie::cli::coverage_test {
namespace {

using nlohmann::json;

class Coverage : public CliTest {
 protected:
  std::string Spec(const std::string& definitions, const std::string& more_of_model = "") {
    Write("Cover.cfg", "INIT Init\nNEXT Next\n" + more_of_model);
    return Write("Cover.tla", "---- MODULE Cover ----\nEXTENDS Integers\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\n" +
                                  definitions + "====\n");
  }
  // The lines about dead places: "never true: Cover.tla:6 text", without the space between.
  std::vector<std::string> Dead(const std::string& spec) {
    const VerbRun run = Explore({spec, "--coverage", "--deadlock", "off"});
    std::istringstream in(run.out);
    std::vector<std::string> lines;
    for (std::string line; std::getline(in, line);) {
      if (line.find("  never true:") != 0 && line.find("  never reached:") != 0) continue;
      std::string words;
      std::istringstream parts(line);
      for (std::string word; parts >> word;) words += (words.empty() ? "" : " ") + word;
      lines.push_back(words);
    }
    return lines;
  }
  using Lines = std::vector<std::string>;
};

TEST_F(Coverage, AGuardThatIsNeverTrue) {
  EXPECT_EQ(Dead(Spec("Up == x < 3 /\\ x' = x + 1 /\\ UNCHANGED y\n"
                      "Never == x > 5 /\\ y = 0 /\\ y' = 1 /\\ UNCHANGED x\nNext == Up \\/ Never\n")),
            (Lines{"never true: Cover.tla:6 x > 5"}));
}

TEST_F(Coverage, TheApplicationIsToldWhereTheBodyDoesNotSayWhy) {
  EXPECT_EQ(Dead(Spec("Up == x < 3 /\\ x' = x + 1 /\\ UNCHANGED y\nNone == FALSE\nNext == Up \\/ None\n")),
            (Lines{"never true: Cover.tla:7 None"}));
}

TEST_F(Coverage, ABranchThatIsNeverTaken) {
  EXPECT_EQ(
      Dead(Spec("Next == /\\ x < 3\n        /\\ IF y = 0 THEN x' = x + 1 ELSE x' = x - 1\n        /\\ UNCHANGED y\n")),
      (Lines{"never reached: Cover.tla:6 x' = x - 1"}));
}

TEST_F(Coverage, AnArmThatIsNeverTaken) {
  EXPECT_EQ(Dead(Spec("Next == /\\ x < 3\n        /\\ CASE y = 0 -> x' = x + 1\n             [] y = 1 -> x' = 7\n"
                      "             [] OTHER -> x' = 8\n        /\\ UNCHANGED y\n")),
            (Lines{"never reached: Cover.tla:7 x' = 7", "never reached: Cover.tla:8 x' = 8"}));
}

TEST_F(Coverage, AnInvariantThatIsTrueForNothing) {
  EXPECT_EQ(Dead(Spec("Next == x < 3 /\\ x' = x + 1 /\\ UNCHANGED y\nInv == y = 1 => x > 10\n", "INVARIANT Inv\n")),
            (Lines{"never true: Cover.tla:6 y = 1 (invariant Inv)"}));
}

TEST_F(Coverage, AQuantifierOverNothing) {
  EXPECT_EQ(Dead(Spec("Next == x < 3 /\\ x' = x + 1 /\\ UNCHANGED y\nInv == \\A k \\in 1..y : k > 0 /\\ k < 3\n",
                      "INVARIANT Inv\n")),
            (Lines{"never reached: Cover.tla:6 k > 0 (invariant Inv)"}));
}

// Nobody combines them with anything: the branches are truth values all the same, those of Low are not.
TEST_F(Coverage, BranchesThatAreAWholeDefinition) {
  EXPECT_EQ(Dead(Spec("Next == IF y = 0 THEN x < 3 /\\ x' = x + 1 /\\ UNCHANGED y ELSE y' = 7 /\\ UNCHANGED x\n"
                      "Low == IF y = 0 THEN x ELSE 9\nInv == IF x = 8 THEN y > 5 ELSE Low < 8\n"
                      "Late == CASE x < 9 -> TRUE [] OTHER -> y > 6\n",
                      "INVARIANTS Inv Late\n")),
            (Lines{"never reached: Cover.tla:5 y' = 7", "never reached: Cover.tla:7 y > 5 (invariant Inv)",
                   "never reached: Cover.tla:8 y > 6 (invariant Late)"}));
}

TEST_F(Coverage, WhatIsBehindADeadGuardIsNotTold) {
  EXPECT_EQ(
      Dead(Spec(
          "Next == \\/ x < 3 /\\ x' = x + 1 /\\ UNCHANGED y\n"
          "        \\/ /\\ x = 9\n           /\\ \\E k \\in 1..2 : y' = k /\\ k > 1\n           /\\ UNCHANGED x\n")),
      (Lines{"never true: Cover.tla:6 x = 9"}));
}

TEST_F(Coverage, AnOperatorThatIsNeverAppliedIsToldWhereItWouldBe) {
  EXPECT_EQ(Dead(Spec("Far(k) == k > 3 /\\ k < 9\nUp == x < 3 /\\ x' = x + 1 /\\ UNCHANGED y\n"
                      "Next == Up \\/ (x = 9 /\\ Far(x) /\\ UNCHANGED <<x, y>>)\n")),
            (Lines{"never true: Cover.tla:7 x = 9"}));
}

TEST_F(Coverage, NothingIsDeadWhereAllIsReached) {
  const std::string spec = Spec(
      "Next == \\/ x < 3 /\\ x' = x + 1 /\\ UNCHANGED y\n        \\/ x = 3 /\\ x' = 0 /\\ UNCHANGED y\n"
      "Inv == x > 2 => x = 3\n",
      "INVARIANT Inv\n");
  EXPECT_EQ(Dead(spec), Lines{});
  const VerbRun run = Explore({spec, "--coverage"});
  EXPECT_NE(run.out.find("10 of 10 guards, branches and conditions"), std::string::npos) << run.out;
}

TEST_F(Coverage, CountsAreThoseOfTheSearch) {
  const json run =
      Explore({Spec("Next == \\/ x < 3 /\\ x' = x + 1 /\\ UNCHANGED y\n        \\/ x = 9 /\\ UNCHANGED <<x, y>>\n"),
               "--coverage", "--deadlock", "off", "--json"})
          .json();
  std::map<std::pair<int, int>, std::pair<int, int>> counts;
  for (const json& condition : run["conditions"]) {
    counts[{condition["place"]["line"], condition["place"]["column"]}] = {condition["evaluated"], condition["true"]};
  }
  EXPECT_EQ((counts[{5, 12}]), (std::pair(4, 3)));  // x < 3, in each of four states
  EXPECT_EQ((counts[{6, 12}]), (std::pair(4, 0)));  // x = 9
  EXPECT_EQ((counts[{6, 22}]), (std::pair(0, 0)));  // what is behind it
}

TEST_F(Coverage, ASimulationCountsToo) {
  const VerbRun run =
      Explore({Spec("Next == \\/ x < 3 /\\ x' = x + 1 /\\ UNCHANGED y\n        \\/ x = 9 /\\ UNCHANGED <<x, y>>\n"),
               "--coverage", "--deadlock", "off", "--simulate", "3"});
  EXPECT_NE(run.out.find("taken"), std::string::npos);
  EXPECT_NE(run.out.find("never true:    Cover.tla:6"), std::string::npos) << run.out;
}

TEST_F(Coverage, WithoutItNothingIsCounted) {
  const json run =
      Explore({Spec("Next == x < 3 /\\ x' = x + 1 /\\ UNCHANGED y\n"), "--deadlock", "off", "--json"}).json();
  EXPECT_TRUE(run["conditions"].empty());
}

TEST_F(Coverage, CountingChangesNoResult) {
  std::ifstream in(std::string(kSourceDir) + "/tests/testdata/tlc_counts.json");
  const json table = json::parse(in);
  std::size_t compared = 0;
  for (const json& facts : table["models"]) {
    if (facts["states_generated"].is_number() && facts["states_generated"] > 2'000) continue;
    const std::string root = std::string(kSourceDir) + "/";
    const std::string spec = root + facts["spec"].get<std::string>();
    const std::string config = root + facts["config"].get<std::string>();
    json without = Explore({spec, "--config", config, "--json"}).json();
    json with = Explore({spec, "--config", config, "--json", "--coverage"}).json();
    for (json* result : {&without, &with}) {
      result->erase("seconds");
      result->erase("conditions");
      result->erase("pairs");
    }
    // The step cache builds values for up to 16 queued states in advance, and a failure leaves them unused.
    if (without["result"] != "ok" && without["values"]["count"] > with["values"]["count"]) {
      with["values"] = without["values"];
      with["memory_bytes"] = without["memory_bytes"];
    }
    EXPECT_EQ(without, with) << config;
    ++compared;
  }
  EXPECT_GT(compared, 50U);
}

// A refinement that holds because the other specification is hardly ever asked to do anything says little: each action
// in the steps of the abstract module must be what some step of the concrete one is, and one that changes something.
struct Refinement {
  std::string spec;
  std::vector<std::string> configs;
  std::string abstract;
  std::size_t action_count;  // in the part that is refined
  std::string instance;      // of the abstract module
  std::string steps;         // the part; `!' stands for the instance
  // Where the concrete module takes steps of the abstract one, its own are counted in a copy, which is made from this.
  std::string copied = "";
};

class RefinementCoverage : public CliTest, public ::testing::WithParamInterface<Refinement> {
 protected:
  static std::string FileOf(const std::string& path) {
    std::ifstream in(path);
    return {std::istreambuf_iterator<char>(in), {}};
  }
  // Lines of `Next` and of operators whose name ends in `Step`. Where a mapping lists the steps that it is to, they are
  // its own.
  static std::map<std::size_t, std::string> StepLines(const std::string& path) {
    std::ifstream in(path);
    std::map<std::size_t, std::string> lines;
    static const std::regex definition(R"(^(\w+)(\([^)]*\))? ==.*)");
    bool is_step = false;
    std::smatch match;
    std::size_t number = 0;
    for (std::string line; std::getline(in, line);) {
      ++number;
      if (std::regex_match(line, match, definition)) is_step = match[1] == "Next" || match[1].str().ends_with("Step");
      if (is_step) lines[number] = line;
    }
    return lines;
  }
  // A module that asks for the steps of the refinement only where they change something.
  std::string WriteTaken(const Refinement& refinement) {
    std::string copy;
    if (!refinement.copied.empty()) {
      std::string text = FileOf(kFolder + refinement.abstract + ".tla");
      text = std::regex_replace(text, std::regex("MODULE " + refinement.abstract), "MODULE Copy");
      Write("Copy.tla", std::regex_replace(text, std::regex("\nKeys == Nat "), "\nKeys == {1} "));
      copy = refinement.instance + " == INSTANCE Copy " + refinement.copied + "\n";
    }
    const std::string vars = refinement.instance + "!vars";
    const std::string steps = std::regex_replace(refinement.steps, std::regex("!"), refinement.instance + "!");
    return Write("Taken.tla", "---- MODULE Taken ----\nEXTENDS " + refinement.spec + "\n" + copy + "Taken == [][" +
                                  vars + "' # " + vars + " /\\ (" + steps + ")]_(" + vars + ")\n====\n");
  }

  const std::string kFolder = std::string(kSourceDir) + "/tla/specs/";
};

TEST_P(RefinementCoverage, EveryAbstractActionIsTaken) {
  const Refinement& refinement = GetParam();
  const std::string taken_module = WriteTaken(refinement);
  const bool is_copied = !refinement.copied.empty();
  const std::string abstract = is_copied ? Path("Copy.tla") : kFolder + refinement.abstract + ".tla";
  const std::map<std::size_t, std::string> lines = StepLines(abstract);
  static const std::regex application(R"((\w+!)?\w+(\([^()]*\))?)");
  static const std::regex asked(R"(\b(PROPERTY|PROPERTIES)\s[\s\S]*?(?=CONSTRAINT))");
  std::map<std::string, std::uint64_t> taken;
  for (const std::string& config : refinement.configs) {
    const std::string model = std::regex_replace(FileOf(kFolder + config + ".cfg"), asked, "PROPERTY Taken\n");
    // The first states will do. That the refinement holds in all of them is explore_test's.
    const json run = Explore({taken_module, "--config", Write("Taken.cfg", model), "--library", kFolder, "--coverage",
                              "--max-states", "6000", "--json"})
                         .json();
    ASSERT_TRUE(run["result"] == "limit" || run["result"] == "ok") << run.dump().substr(0, 3000);
    for (const json& condition : run["conditions"]) {
      const json& place = condition["place"];
      const auto line = lines.find(place["line"].get<std::size_t>());
      if (!std::filesystem::equivalent(place["file"].get<std::string>(), abstract) || line == lines.end()) continue;
      if (place["line"] != place["end_line"]) continue;
      const std::size_t column = place["column"].get<std::size_t>() - 1;
      const std::string text = line->second.substr(column, place["end_column"].get<std::size_t>() - 1 - column);
      if (std::regex_match(text, application)) taken[text] += condition["true"].get<std::uint64_t>();
    }
  }
  // These steps of KelpieWAL need the switch SharedOwner, which only the node's traces and KelpieWAL_Shared.cfg set.
  for (const char* action : {"ExecuteForOther(c, key, data)", "ExecuteLate(c, key, data)", "ForgetClient(c, key)"}) {
    EXPECT_EQ(taken[action], 0U) << action;
    taken.erase(action);
  }
  EXPECT_EQ(taken.size(), refinement.action_count);
  for (const auto& [action, count] : taken) EXPECT_GT(count, 0U) << "no step is " << action;
}

constexpr char kWithoutMigration[] = "!TimeStep \\/ !LeaseStep \\/ !ActivationStep";

INSTANTIATE_TEST_SUITE_P(
    Ownership, RefinementCoverage,
    ::testing::Values(
        Refinement{"KelpieOwnership", {"KelpieOwnership_Migration"}, "KelpieMigration", 13, "Migration", "!Next"},
        Refinement{
            "KelpieOwnershipMigration", {"KelpieOwnershipMigration"}, "KelpieMigration", 13, "Processes", "!Next"},
        Refinement{"KelpieOwnershipSingleActivation",
                   {"KelpieOwnershipSingleActivation"},
                   "KelpieSingleActivation",
                   22,
                   "Claims",
                   "!Next"},
        Refinement{"KelpieOwnershipRegistry", {"KelpieOwnershipRegistry"}, "KelpieRegistry", 18, "Registry", "!Next"},
        Refinement{"KelpieWALOwnership", {"KelpieWALOwnership"}, "KelpieWAL", 18, "Log", "!Next", " "},
        Refinement{"KelpieWALOwnership",
                   {"KelpieWALOwnership"},
                   "KelpieOwnership",
                   8,
                   "Owners",
                   "!LeaseStep \\/ !ActivationStep",
                   "WITH Actors <- {Actor}, WaitsAreLong <- TRUE, Unheard <- 0"},
        Refinement{"KelpieLeaseOwnership",
                   {"KelpieLeaseOwnership", "KelpieLeaseOwnership_Restart"},
                   "KelpieOwnership",
                   10,
                   "Ownership",
                   kWithoutMigration},
        Refinement{"KelpieActorLifecycleOwnership",
                   {"KelpieActorLifecycleOwnership"},
                   "KelpieOwnership",
                   10,
                   "Ownership",
                   kWithoutMigration},
        Refinement{"KelpieSingleActivationOwnership",
                   {"KelpieSingleActivationOwnership"},
                   "KelpieOwnership",
                   9,
                   "Ownership",
                   "!LeaseStep \\/ !ActivationStep \\/ !ShortWaitStep"},
        Refinement{"KelpieRegistryOwnership",
                   {"KelpieRegistryOwnership"},
                   "KelpieOwnership",
                   4,
                   "Ownership",
                   "!TimeStep \\/ !LeaseStep"},
        Refinement{"KelpieClusterMembershipOwnership",
                   {"KelpieClusterMembershipOwnership", "KelpieClusterMembershipOwnership_Restart"},
                   "KelpieClusterMembershipOwnership",
                   7,
                   "Ownership",
                   "ElectionStep"},
        Refinement{"KelpieAgentActorOwnership",
                   {"KelpieAgentActorOwnership"},
                   "KelpieAgentActorOwnership",
                   5,
                   "Ownership",
                   "CheckpointStep"},
        Refinement{"KelpieFDBTransactionOwnership",
                   {"KelpieFDBTransactionOwnership"},
                   "KelpieFDBTransactionOwnership",
                   6,
                   "Ownership",
                   "TransactionStep"}),
    [](const auto& tested) { return tested.param.spec + "_" + tested.param.abstract; });

}  // namespace
}  // namespace kelpie::cli::coverage_test
