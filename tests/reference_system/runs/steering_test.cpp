// The way round: runs are checked, what none of them exercised is written down, and the next runs are chosen for it.
#include <algorithm>

#include "impl/main/simulate_verb.h"
#include "tests/support/cli_fixture.h"

namespace kelpie::cli::steering_test {
namespace {

using nlohmann::json;

class Steering : public CliTest {
 protected:
  // The folders of the runs.
  std::vector<std::string> Simulate(const std::string& folder, const std::vector<std::string>& more) {
    std::vector<std::string> args = {"--system", "migration", "--json", "--out", Path(folder)};
    args.insert(args.end(), more.begin(), more.end());
    const VerbRun run = Call(cluster::RunSimulate, args);
    EXPECT_EQ(run.exit, 0) << run.err;
    std::vector<std::string> runs;
    const json result = run.json();
    for (const json& one : result["runs"]) runs.push_back(one["path"]);
    return runs;
  }
  static json Exercised(std::vector<std::string> args) {
    args.insert(args.end(), {"--spec", std::string(kSourceDir) + "/tla/specs/KelpieMigration.tla", "--coverage",
                             "--json", "--repairs", "0"});
    const VerbRun run = Check(args);
    EXPECT_EQ(run.exit, 0) << run.err;
    return run.json();
  }
};

// A source that is given up while its actor moves: the first seed that shows it is the 19th.
TEST_F(Steering, ReachesInThreeRunsWhatTakesNineteen) {
  const json before = Exercised(Simulate("first", {"--runs", "3"}));
  ASSERT_EQ(before["exercised"][0]["actions"]["AbandonSource"], 0);
  const std::string covered = Write("covered.json", before.dump());
  const auto after = [&](std::vector<std::string> runs) {
    runs.insert(runs.end(), {"--covered", covered});
    return Exercised(runs)["exercised"][0];
  };
  const json plain = after(Simulate("plain", {"--seed", "4", "--runs", "3"}));
  EXPECT_EQ(plain["actions"]["AbandonSource"], 0);
  const json steered = after(Simulate("steered", {"--seed", "4", "--runs", "3", "--steer", covered}));
  EXPECT_GT(steered["actions"]["AbandonSource"], 0);
  EXPECT_LT(steered["never_true"].size(), plain["never_true"].size());
}

TEST_F(Steering, ConditionsNameTheActionsThatAskThem) {
  const json exercised = Exercised(Simulate("runs", {"--runs", "1"}))["exercised"][0];
  const auto found = std::find_if(exercised["never_true"].begin(), exercised["never_true"].end(),
                                  [](const json& one) { return one["text"] == "AbandonSource(a, term)"; });
  ASSERT_NE(found, exercised["never_true"].end()) << exercised["never_true"].dump();
  EXPECT_EQ((*found)["actions"], json::array());  // Next asks it
  for (const json& one : exercised["never_true"]) {
    for (const json& action : one["actions"]) EXPECT_TRUE(exercised["actions"].contains(action)) << one.dump();
  }
}

TEST_F(Steering, TheSameFileGivesTheSameRuns) {
  const std::string covered = Write(
      "covered.json",
      R"({"exercised":[{"spec":"KelpieMigration","traces":1,"seconds":0.5,"actions":{"AbandonSource":0,"MoveOwnership":3},
          "unseen_pairs":[{"first":"MoveOwnership","second":"StartMigration"}],
          "never_true":[{"text":"x","reached":true,"place":null,"actions":["MoveOwnership"]}]}]})");
  const std::vector<std::string> options = {"--steps", "500", "--runs", "2", "--tries", "3", "--steer", covered};
  std::vector<std::string> names;
  for (const char* folder : {"a", "b"}) {
    std::string all;
    for (const std::string& run : Simulate(folder, options))
      all += std::filesystem::path(run).filename().string() + " ";
    names.push_back(all);
  }
  EXPECT_EQ(names[0], names[1]);
}

TEST_F(Steering, AFileThatSaysNothingOfTheSystemIsRefused) {
  const std::string other = Write("other.json", R"({"exercised":[{"spec":"KelpieWAL","actions":{"SyncLog":0}}]})");
  const std::string result = Write("result.json", R"({"format":"kelpie.check/1","exercised":null})");
  const std::string torn = Write("torn.json", R"({"exercised":[{"spec":)");
  const auto steer = [&](const std::string& file, const std::string& runs = "1") {
    return Call(cluster::RunSimulate, {"--system", "migration", "--runs", runs, "--steer", file, "--out", Path("run")});
  };
  EXPECT_NE(steer(other).err.find("judged by KelpieMigration"), std::string::npos) << steer(other).err;
  for (const std::string& file : {other, result, torn, Path("missing.json")}) {
    EXPECT_EQ(steer(file).exit, 3) << file;
    EXPECT_NE(steer(file).err.find(file), std::string::npos) << steer(file).err;
  }
  EXPECT_FALSE(std::filesystem::exists(Path("run")));
}

}  // namespace
}  // namespace kelpie::cli::steering_test
