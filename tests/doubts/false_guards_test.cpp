// `check --coverage`: guards that were never false for what the traces know of. Nobody could have seen them missing.
#include "tests/support/cli_fixture.h"

namespace kelpie::cli::false_guards_test {
namespace {

using nlohmann::json;

class FalseGuards : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    WriteSpec("STRING");
  }
  // `people`: of whom Next knows.
  void WriteSpec(const std::string& people) {
    Write("Line.tla",
          "---- MODULE Line ----\nEXTENDS Sequences, Naturals\nVARIABLE line\nInit == line = <<>>\n"
          "Join(who) ==\n    /\\ Len(line) < 9\n    /\\ line' = Append(line, who)\n"
          "Serve(who) ==\n    /\\ line # <<>>\n    /\\ Head(line) = who\n    /\\ line' = Tail(line)\n"
          "Close == line = <<>> /\\ UNCHANGED line\n"
          "Next == Close \\/ \\E who \\in " +
              people + " : Join(who) \\/ Serve(who)\n====\n");
    Write("Line.cfg", "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n");
  }
  static std::string Step(const std::string& action, const std::string& who) {
    return R"({"action":")" + action + R"(","args":{"who":")" + who + "\"}}\n";
  }
  std::string Result(std::vector<std::string> traces) const {
    traces.insert(traces.end(), {"--spec", Path("Line.tla"), "--coverage", "--json"});
    const VerbRun run = Check(traces);
    EXPECT_EQ(run.exit, 0) << run.out << run.err;
    return run.out;
  }
  json Exercised(const std::vector<std::string>& traces) const { return json::parse(Result(traces))["exercised"][0]; }
  struct Counts {
    std::uint64_t evaluated = 0;
    std::uint64_t is_false = 0;
  };
  // The one on this line of the specification.
  static Counts On(int line, const json& exercised) {
    for (const json& guard : exercised["guards"]) {
      if (guard["place"]["line"] == line) return {guard["evaluated"], guard["false"]};
    }
    return {};
  }
  static std::vector<std::string> NeverFalse(const json& exercised) {
    std::vector<std::string> texts;
    for (const json& guard : exercised["never_false"])
      texts.push_back(guard["action"].get<std::string>() + ": " + guard["text"].get<std::string>());
    return texts;
  }
  using Texts = std::vector<std::string>;
};

// The queue is empty in the end: then nobody is its head, and the question who is errs.
TEST_F(FalseGuards, AConjunctThatErrsBehindAFalseOneIsNotCounted) {
  const json exercised = Exercised({Write("one.jsonl", Step("Join", "a") + Step("Serve", "a"))});
  const Counts is_any = On(9, exercised);
  const Counts is_head = On(10, exercised);
  EXPECT_GT(is_any.is_false, 0U);
  EXPECT_GT(is_head.evaluated, 0U);
  EXPECT_EQ(is_head.evaluated, is_any.evaluated - is_any.is_false);
  EXPECT_EQ(is_head.is_false, 0U);
  EXPECT_EQ(NeverFalse(exercised), (Texts{"Join: Len(line) < 9", "Serve: Head(line) = who"}));
}

TEST_F(FalseGuards, AConjunctIsLookedAtWhetherOthersHoldOrNot) {
  const json exercised = Exercised({Write("two.jsonl", Step("Join", "a") + Step("Join", "b") + Step("Serve", "a"))});
  EXPECT_GT(On(10, exercised).is_false, 0U);  // a is not served twice
  EXPECT_EQ(NeverFalse(exercised), Texts{"Join: Len(line) < 9"});
}

TEST_F(FalseGuards, WhatOneTraceLeavesOutAnotherMayHave) {
  const std::string one = Write("one.jsonl", Step("Join", "a") + Step("Serve", "a"));
  const std::string two = Write("two.jsonl", Step("Join", "a") + Step("Join", "b") + Step("Serve", "a"));
  const json both = Exercised({one, two});
  EXPECT_EQ(NeverFalse(both), Texts{"Join: Len(line) < 9"});
  const std::string earlier = Write("earlier.json", Result({one}));
  EXPECT_EQ(Exercised({two, "--covered", earlier}), both);
  const VerbRun text = Check({one, two, "--spec", Path("Line.tla"), "--coverage"});
  EXPECT_NE(text.out.find("  never false:   Line.tla:6"), std::string::npos) << text.out;
  EXPECT_NE(text.out.find("Len(line) < 9  (Join)\n  3 of 4 guards were false at least once\n"), std::string::npos)
      << text.out;
}

// The step says which action it was, the state whom it was about.
TEST_F(FalseGuards, ArgumentsThatNobodyTellsAreFound) {
  WriteSpec("{\"a\"}");
  const std::string told = Write("told.jsonl", Step("Join", "a") + Step("Serve", "a"));
  const std::string untold = Write("untold.jsonl", R"({"action":"Join","updates":{"line":["a"]}})"
                                                   "\n"
                                                   R"({"action":"Serve"})"
                                                   "\n");
  EXPECT_EQ(Exercised({told})["guards"], Exercised({untold})["guards"]);
}

// Ten times as many steps cost a few tries more.
TEST_F(FalseGuards, LongTracesAreSampled) {
  const auto tries = [&](int rounds) {
    std::string steps;
    for (int i = 0; i < rounds; ++i) steps += Step("Join", "a") + Step("Serve", "a");
    return On(6, Exercised({Write("long.jsonl", steps)})).evaluated;
  };
  const std::uint64_t few = tries(300);
  EXPECT_GT(few, 40U);
  EXPECT_LT(tries(3'000), 2 * few);
}

// Looking would print and draw.
TEST_F(FalseGuards, NothingIsTriedOfASpecificationThatPrints) {
  Write("Loud.tla",
        "---- MODULE Loud ----\nEXTENDS Naturals, TLC\nVARIABLE x\nInit == x = 0\n"
        "Up == x < 5 /\\ PrintT(x) /\\ x' = x + 1\nNext == Up\n====\n");
  Write("Loud.cfg", "INIT Init\nNEXT Next\n");
  const std::string trace = Write("up.jsonl", "{\"action\":\"Up\"}\n");
  const json result = Check({trace, "--spec", Path("Loud.tla"), "--coverage", "--json"}).json();
  EXPECT_EQ(result["exercised"][0]["guards"], json::array());
}

}  // namespace
}  // namespace kelpie::cli::false_guards_test
