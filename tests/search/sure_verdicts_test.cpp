// `violates` is said only where nothing explains the trace: ways that were once overlooked, each by the feature that
// hid it.
#include <gmock/gmock.h>

#include "tests/support/cli_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::sure_verdicts_test {
namespace {

using ::testing::HasSubstr;

class SureVerdicts : public CliTest {
 protected:
  void Specify(const std::string& text, const std::string& config = "") {
    Write("T.tla", "---- MODULE T ----\nEXTENDS Integers\n" + text + "\n====\n");
    Write("T.cfg", "INIT Init\nNEXT Next\n" + config);
  }
  VerbRun Run(const std::string& lines, const std::vector<std::string>& options = {}) {
    return RunOn(Write("t.jsonl", lines + "\n"), options);
  }
  VerbRun RunOn(const std::string& trace, std::vector<std::string> options) {
    options.insert(options.begin(), {trace, "--spec", Path("T.tla")});
    return Check(std::move(options));
  }
};

TEST_F(SureVerdicts, ADisjunctBehindASetWithoutEndIsFound) {
  Specify(R"(VARIABLE x
Init == x = 0
Set(v) == v <= 1 /\ x' = v
Two == x' = 2
Client == (\E v \in Nat : Set(v)) \/ Two
Is(v) == x = v /\ UNCHANGED x
Next == Client \/ \E v \in 0..3 : Is(v))");
  for (const char* engine : {"auto", "z3", "both"}) {
    const auto run = [&](const std::string& v) {
      return Run("{\"action\":\"Client\"}\n{\"action\":\"Is\",\"args\":[" + v + "]}", {"--guards", engine});
    };
    EXPECT_EQ(run("2").exit, 0) << engine;
    EXPECT_EQ(run("3").exit, 1) << engine;
  }
  EXPECT_EQ(Run(R"({"action":"Client","updates":{"x":2}})").exit, 0);
}

constexpr const char* kErring = R"(VARIABLE x
Init == x = 0
A == x' = 1 \/ x' = 2 \div x
Is(v) == x = v /\ UNCHANGED x
Next == A \/ \E v \in 0..3 : Is(v))";

TEST_F(SureVerdicts, AWayThatErredAtAnEarlierEventMayHaveExplainedTheTrace) {
  Specify(kErring);
  EXPECT_EQ(Run("{\"action\":\"A\"}\n{\"action\":\"Is\",\"args\":[1]}").exit, 0);
  const VerbRun run = Run("{\"action\":\"A\"}\n{\"action\":\"Is\",\"args\":[2]}");
  EXPECT_EQ(run.exit, 3);
  EXPECT_THAT(run.out, HasSubstr("division by zero"));
  EXPECT_THAT(run.out, Mentions("(t.jsonl:1)", "may explain"));
}

TEST_F(SureVerdicts, AWayThatErredBeforeACheckpointIsNotForgotten) {
  Specify(kErring);
  std::string lines = R"({"action":"A"})";
  for (int i = 0; i < 30; ++i) lines += "\n{\"action\":\"Is\"}";
  ASSERT_EQ(Run(lines, {"--checkpoint", Path("c"), "--checkpoint-every", "0"}).exit, 0);
  const VerbRun run = Run(lines + "\n{\"action\":\"Is\",\"args\":[2]}", {"--resume", Path("c")});
  EXPECT_EQ(run.exit, 3);
  EXPECT_THAT(run.out, HasSubstr("met before the checkpoint"));
}

TEST_F(SureVerdicts, InitialStatesThatCouldNotBeListedMayHaveExplainedIt) {
  Specify("VARIABLE x\nInit == x = 0 \\/ x \\in Nat\nTwo == x = 2 /\\ UNCHANGED x\nNext == Two");
  const VerbRun run = Run(R"({"action":"Two"})", {"--guards", "concrete"});
  EXPECT_EQ(run.exit, 3);
  EXPECT_THAT(run.out, HasSubstr("met at the start"));
}

constexpr const char* kReadBeforeWrite = R"({"node":"a","seq":1,"action":"R"}
{"node":"b","seq":1,"action":"W"})";

TEST_F(SureVerdicts, AVariableThatAnOperatorPrimesIsWritten) {
  for (const char* write : {"Set(x, 1)", "Through(x)", "Do(LAMBDA v : v' = 1)", "Do(One)"}) {
    Specify(std::string(R"(VARIABLES x, y
Set(v, e) == v' = e
Through(w) == Set(w, 1)
One(v) == v' = 1
Do(Op(_)) == Op(x)
Init == x = 0 /\ y = 0
R == x = 1 /\ y' = 1 /\ UNCHANGED x
W == UNCHANGED y /\ )") +
            write + "\nNext == W \\/ R");
    EXPECT_EQ(Run(kReadBeforeWrite, {"--order", "causal"}).exit, 0) << write;
  }
}

constexpr const char* kWriteThenRead = R"(VARIABLE x
Init == x = 0
W == x' = 1
R == x = 1 /\ x' = 2
Next == W \/ R)";

TEST_F(SureVerdicts, AFileWithoutAHeaderIsWaitedFor) {
  Specify(kWriteThenRead);
  for (const auto& [node, action] : {std::pair<std::string, std::string>("a", "R"), {"b", "W"}}) {
    const std::string begin = R"({"node":")" + node + R"(","incarnation":1,"seq":)";
    Write("run/" + node + ".jsonl", begin + R"(1,"action":")" + action + "\"}\n" + begin + "2,\"kind\":\"end\"}\n");
  }
  const VerbRun run = RunOn(Path("run"), {"--follow", "--accept-doubt", "unknown-end"});
  EXPECT_EQ(run.exit, 0) << run.out;
  EXPECT_THAT(RunOn(Path("run"), {"--at", "1"}).out, HasSubstr("refused among the first 1 event:"));
}

TEST_F(SureVerdicts, ClocksThatContradictACauseAreBadInputInOneFileToo) {
  Specify(kWriteThenRead);
  const auto run = [&](const std::string& time) {
    return Run(R"({"header":{"clock_error_ns":10}}
{"node":"a","incarnation":1,"seq":1,"action":"W","hybrid_ns":5000}
{"node":"b","incarnation":1,"seq":1,"action":"R","causes":[["a",1,1]],"hybrid_ns":)" +
               time + "}");
  };
  EXPECT_EQ(run("4995").exit, 0);
  EXPECT_EQ(run("100").exit, 3);
  EXPECT_THAT(run("100").out, HasSubstr("order-cycle"));
  EXPECT_THAT(run("100").out, HasSubstr("raise `clock_error`"));
}

TEST_F(SureVerdicts, HiddenStepsMayPayWhatIsOwedBeforeTheEnd) {
  Specify(R"(VARIABLE x
Init == x = 0
Step == x < 3 /\ x' = x + 1
Next == Step
Done == (x = 1) ~> (x = 3))",
          "PROPERTY Done\n");
  const std::string lines = "{\"action\":\"Step\",\"updates\":{\"x\":1}}\n{\"kind\":\"end\"}";
  EXPECT_EQ(Run(lines, {"--hidden", "Step:1"}).exit, 1);
  const VerbRun run = Run(lines, {"--hidden", "Step:2"});
  EXPECT_EQ(run.exit, 0);
  EXPECT_THAT(run.out, Mentions("Done", "[hidden-at-end]"));
}

TEST_F(SureVerdicts, AHiddenStepThatTheSolverFoundIsNamedInTheWitness) {
  Specify(R"(VARIABLE f
Init == f = <<0>>
H(v) == v <= 2 /\ f' = [j \in 1..1 |-> v]
A == f[1] = 2 /\ UNCHANGED f
Next == A \/ \E v \in Nat : H(v))");
  ASSERT_EQ(Run(R"({"action":"A"})", {"--hidden", "H", "--witness", Path("w.jsonl")}).exit, 0);
  const VerbRun again = Call(RunRecheck, {Path("w.jsonl")});
  EXPECT_EQ(again.exit, 0) << again.out;
}

constexpr const char* kHiddenWriters = R"(VARIABLES x, y
Init == x = 0 /\ y = 0
A == x' = x + 1 /\ UNCHANGED y
X == x' = x + 10 /\ UNCHANGED y
Y == x > 10 /\ y' = y + 1 /\ UNCHANGED x
Never == y = 1 /\ x < 0 /\ UNCHANGED <<x, y>>
Next == A \/ X \/ Y \/ Never)";

TEST_F(SureVerdicts, WhatAHiddenStepWroteIsSaidOfThatStep) {
  Specify(kHiddenWriters);
  const VerbRun run =
      Run("{\"action\":\"A\",\"updates\":{\"x\":1}}\n{\"action\":\"Never\"}", {"--hidden", "X", "--hidden", "Y"});
  EXPECT_EQ(run.exit, 1);
  EXPECT_THAT(run.out, ::testing::ContainsRegex("x += 11 +set by event 2 \\(t.jsonl:2\\), hidden X"));
}

TEST_F(SureVerdicts, ATraceWithHiddenStepsIsMadeSmallerAlsoBehindACheckpoint) {
  Specify(kHiddenWriters);
  std::string lines;
  for (int x = 1; x <= 30; ++x) lines += R"({"action":"A","updates":{"y":0,"x":)" + std::to_string(x) + "}}\n";
  std::vector<std::string> options = {"--hidden", "X:9", "--checkpoint", Path("c"), "--checkpoint-every", "0"};
  ASSERT_EQ(Run(lines, options).exit, 0);
  const VerbRun run =
      Run(lines + R"({"action":"Never"})", {"--hidden", "X:9", "--resume", Path("c"), "--minimize", Path("small")});
  EXPECT_THAT(run.err, HasSubstr("1 of 31 events"));
}

TEST_F(SureVerdicts, AMappingMayBindUnknownArgumentsOneByOne) {
  Specify("VARIABLE x\nInit == x = 0\nAdd(a, b) == x' = a + b\nNext == \\E a, b \\in 0..2 : Add(a, b)");
  const std::string mapping = Write("M.tla", R"(---- MODULE M ----
EXTENDS T
VARIABLE event
Mapping == event.action = "add" /\ x' = event.sum /\ \E a : \E b : Add(a, b)
====
)");
  EXPECT_EQ(Run(R"({"action":"add","sum":4})", {"--map", mapping}).exit, 0);
  EXPECT_EQ(Run(R"({"action":"add","sum":5})", {"--map", mapping}).exit, 1);
}

}  // namespace
}  // namespace kelpie::cli::sure_verdicts_test
