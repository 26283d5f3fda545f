// `check --spec FOLDER`: one run judged by every specification that sees it, and the others named.
#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::specs_test {
namespace {

using nlohmann::json;

class SpecsTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    const std::string model = "SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\n";
    Write("specs/Count.tla",
          "---- MODULE Count ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nUp(n) == x' = x + n\n"
          "Next == \\E n \\in 1..3 : Up(n)\nSpec == Init /\\ [][Next]_x\n====\n");
    Write("specs/Count.cfg", model);
    Write("specs/CountSlow.tla",
          "---- MODULE CountSlow ----\nEXTENDS Count\nSlow == [][x' <= x + 1]_x\nSmall == x < 100\n====\n");
    Write("specs/CountSlow.trace.cfg", model + "PROPERTY Slow\n");
    Write("specs/CountBounded.tla", "---- MODULE CountBounded ----\nEXTENDS Count\nBound == x < 3\n====\n");
    Write("specs/CountBounded.cfg", model + "CONSTRAINT Bound\n");  // for exploration alone
    Write("specs/Other.tla",
          "---- MODULE Other ----\nEXTENDS Integers\nVARIABLE y\nInit == y = 0\nFlip == y' = 1 - y\nNext == Flip\n"
          "Spec == Init /\\ [][Next]_y\n====\n");
    Write("specs/Other.cfg", model);
    Write("specs/Draft.tla", "no module at all");
  }
  void TearDown() override {
    ::unsetenv("KELPIE_SPECS");
    CliTest::TearDown();
  }
  VerbRun Run(const std::vector<int>& steps, const std::string& claimed = "Count") {
    std::string text = R"({"header":{"specs":[{"name":")" + claimed + "\"}]}}\n";
    int x = 0;
    for (const int n : steps) {
      x += n;
      text += R"({"spec":")" + claimed + R"(","action":"Up","args":{"n":)" + std::to_string(n) +
              R"(},"updates":{"x":)" + std::to_string(x) + "}}\n";
    }
    return Check({Write("run.jsonl", text), "--spec", Path("specs"), "--json"});
  }
};

TEST_F(SpecsTest, AllThatSeeTheRunJudgeIt) {
  const VerbRun run = Run({1, 1, 1});
  const json result = run.json();
  EXPECT_EQ(run.exit, 0) << run.out;
  ASSERT_EQ(result["checks"].size(), 2U);
  EXPECT_EQ(result["checks"][0]["spec"], "Count");
  EXPECT_EQ(result["checks"][1]["spec"], "CountSlow");
  EXPECT_EQ(result["checks"][1]["events"], 3);
  EXPECT_EQ(result["unseen"],
            json::parse(R"([{"trace":")" + Path("run.jsonl") + R"(","specs":["CountBounded","Other"]}])"));
  const VerbRun text = Check({Path("run.jsonl"), "--spec", Path("specs")});
  EXPECT_NE(text.out.find("no event for CountBounded, Other"), std::string::npos) << text.out;
}

TEST_F(SpecsTest, AMistakeThatOneOfThemSees) {
  const VerbRun run = Run({1, 2, 1});
  const json result = run.json();
  EXPECT_EQ(run.exit, 1) << run.out;
  EXPECT_EQ(result["verdict"], "violates");
  EXPECT_EQ(result["checks"][0]["verdict"], "conforms");
  EXPECT_EQ(result["checks"][1]["verdict"], "violates");
  EXPECT_EQ(result["checks"][1]["failed_at"], 2);
  EXPECT_EQ(result["checks"][1]["check"], 7);
}

TEST_F(SpecsTest, AFolderThatSeesNothingIsNoPass) {
  const VerbRun run = Run({1}, "Elsewhere");
  EXPECT_EQ(run.exit, 3) << run.out;
  EXPECT_EQ(run.json()["diagnostics"][0]["code"], "no-spec");
  EXPECT_EQ(run.json()["diagnostics"][0]["found"], "Count, CountBounded, CountSlow, Other");
  std::filesystem::create_directories(folder_ / "empty");
  const VerbRun empty = Check({Path("run.jsonl"), "--spec", Path("empty")});
  EXPECT_EQ(empty.exit, 3) << empty.out;
}

// Who is asked alone sees the claims of what it extends, too; and a file beside the folder is taken as it is.
TEST_F(SpecsTest, AnExtensionSeesTheClaimsOfItsSpecification) {
  (void)Run({1, 2});
  EXPECT_EQ(Check({Path("run.jsonl"), "--spec", Path("specs/CountSlow.tla")}).exit, 1);
  const VerbRun other = Check({Path("run.jsonl"), "--spec", Path("specs/Other.tla")});
  EXPECT_EQ(other.exit, 3) << other.out;
  EXPECT_THAT(other.out, Mentions("[no-event]")) << other.out;
}

// Without saying where they are: those beside the trace, and the shipped ones.
TEST_F(SpecsTest, AllSpecificationsThatCanBeFound) {
  ::setenv("KELPIE_SPECS", Path("specs").c_str(), 1);
  (void)Run({1, 2, 1});
  EXPECT_EQ(Check({Path("run.jsonl")}).exit, 0);  // the one that the trace names is content
  const VerbRun all = Check({Path("run.jsonl"), "--all-specs"});
  EXPECT_EQ(all.exit, 1) << all.out;
  EXPECT_TRUE(all.out.starts_with(Path("run.jsonl") + ": conforms to Count\n" + Path("run.jsonl") + ": no event")) << all.out;
  EXPECT_NE(all.out.find("\n\n" + Path("run.jsonl") + ": CountSlow violated at event 2 (run.jsonl:3)"), std::string::npos) << all.out;
  EXPECT_NE(all.out.find("no event for CountBounded, Other"), std::string::npos) << all.out;
  EXPECT_NE(all.out.find("--all-specs\n"), std::string::npos) << "the command that repeats it";
}

TEST_F(SpecsTest, OfAllSpecificationsTheTracesOwnComesFirst) {
  ::setenv("KELPIE_SPECS", Path("specs").c_str(), 1);
  (void)Run({1, 2, 1});
  std::filesystem::copy(Path("specs/Count.cfg"), Path("Count.cfg"));
  Write("Count.tla",
        "---- MODULE Count ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nUp(n) == x' = x + n\n"
        "Next == \\E n \\in 1..1 : Up(n)\nSpec == Init /\\ [][Next]_x\n====\n");
  const json result = Check({Path("run.jsonl"), "--all-specs", "--json"}).json();
  ASSERT_EQ(result["checks"].size(), 2U);
  EXPECT_EQ(result["checks"][0]["spec"], "Count");
  EXPECT_EQ(result["checks"][0]["verdict"], "violates");
}

TEST_F(SpecsTest, ANamedSpecificationThatIsNowhereIsNoPass) {
  ::setenv("KELPIE_SPECS", Path("specs").c_str(), 1);
  Write("run.jsonl", R"({"header":{"specs":[{"name":"Count"},{"name":"Gone"}]}})"
                     "\n"
                     R"({"spec":"Count","action":"Up","args":{"n":1}})"
                     "\n");
  const VerbRun run = Check({Path("run.jsonl"), "--all-specs", "--json"});
  EXPECT_EQ(run.exit, 3) << run.out;
  EXPECT_EQ(run.json()["diagnostics"][0]["code"], "spec-not-found");
  EXPECT_EQ(run.json()["diagnostics"][0]["found"], "Gone");
  EXPECT_EQ(Check({Path("run.jsonl"), "--all-specs", "--spec", Path("specs")}).exit, 3);
}

}  // namespace
}  // namespace kelpie::cli::specs_test
