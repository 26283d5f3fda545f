// Liveness of models that are never explored to the end: what is wrong among the states that were expanded is found, by
// several workers as by one; what the others may still put right is not reported.
#include "tests/support/cli_fixture.h"

namespace kelpie::cli::endless_liveness_test {
namespace {

using nlohmann::json;

class EndlessLiveness : public CliTest {
 protected:
  // The same for one worker and for three.
  json Run(const std::string& body, const std::vector<std::string>& options = {}) {
    const std::string spec = Write("M.tla", "---- MODULE M ----\nEXTENDS Naturals\n" + body + "\n====\n");
    const std::string config = Write("M.cfg", "SPECIFICATION Spec\nPROPERTY P\nCHECK_DEADLOCK FALSE\n");
    std::vector<json> results;
    for (const char* workers : {"1", "3"}) {
      std::vector<std::string> args = {spec, "--config", config, "--json", "--workers", workers};
      args.insert(args.end(), options.begin(), options.end());
      results.push_back(Explore(args).json());
      results.back().erase("seconds");
      results.back().erase("memory_bytes");
      results.back().erase("values");
    }
    EXPECT_EQ(results[0], results[1]);
    return results[0];
  }
};

constexpr const char* kCounter =
    "VARIABLE x\nInit == x = 0\nNext == x' = x + 1\n"
    "Spec == Init /\\ [][Next]_x";

TEST_F(EndlessLiveness, MayStutterWithoutFairness) {
  const json found = Run(std::string(kCounter) + "\nP == <>(x = 3)");
  EXPECT_EQ(found["result"], "property");
  EXPECT_EQ(found["violated"], "P");
  EXPECT_TRUE(found["counts_partial"]);
  EXPECT_EQ(found["loop_to"], found["trace"].back()["index"]);
  EXPECT_LT(found["trace"].back()["state"]["x"], 3);
}

TEST_F(EndlessLiveness, MayGoRoundWithFairness) {
  const json found =
      Run("VARIABLES x, b\nvars == <<x, b>>\nInit == x = 0 /\\ b = 0\n"
          "Count == x' = x + 1 /\\ UNCHANGED b\nTurn == b' = 1 - b /\\ UNCHANGED x\n"
          "Spec == Init /\\ [][Count \\/ Turn]_vars /\\ WF_vars(Count \\/ Turn)\nP == <>(x = 3)");
  EXPECT_EQ(found["result"], "property");
  const json& last = found["trace"].back();
  const json& again = found["trace"][found["trace"].size() - 2];
  EXPECT_EQ(found["loop_to"], again["index"]);
  EXPECT_EQ(last["state"]["x"], again["state"]["x"]);
  EXPECT_LT(last["state"]["x"], 3);
}

// Where nothing is known to follow a state, something will: it is not expanded yet.
TEST_F(EndlessLiveness, DoesNotEndWhereExploringStands) {
  const json found = Run(std::string(kCounter) + " /\\ WF_x(Next)\nP == <>(x = 1000000)", {"--max-states", "150000"});
  EXPECT_EQ(found["result"], "limit");
  EXPECT_EQ(found["properties_undecided"], json({"P"}));
}

TEST_F(EndlessLiveness, HoldsWhenAllWasExplored) {
  const json found =
      Run("VARIABLE x\nInit == x = 0\nNext == x < 100000 /\\ x' = x + 1\n"
          "Spec == Init /\\ [][Next]_x /\\ WF_x(Next)\nP == <>[](x = 100000)");
  EXPECT_EQ(found["result"], "ok");
  EXPECT_EQ(found["states_distinct"], 100001);
}

}  // namespace
}  // namespace kelpie::cli::endless_liveness_test
