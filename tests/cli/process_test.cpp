// Failed writes, signals and resource limits.
#include "tests/cli/shell_fixture.h"
#include "tests/support/sanitized.h"

namespace kelpie::outputs_test::process_test {
namespace {

using Process = ShellTest;

TEST_F(Process, AFailedWriteToStandardOutputIsAnError) {
  for (const std::string verb :
       {"trace cat good.jsonl", "trace stats good.jsonl", "trace verify good.jsonl", "trace merge good.jsonl -o -",
        "diff good.jsonl bad.jsonl", "check good.jsonl --spec Say.tla", "check bad.jsonl --spec Say.tla --json",
        "explore Flip.tla", "parse Flip.tla", "recheck --help", "simulate --list-bugs", "wal --help"}) {
    // A file that may not grow, a closed descriptor, and a pipe without a reader.
    for (const std::string& command : {"ulimit -f 0; kelpie " + verb + " >full", "kelpie " + verb + " >&-",
                                       "rm -f pipe; mkfifo pipe; exec 3<>pipe 4>pipe 3<&-; kelpie " + verb + " >&4"}) {
      const ShellRun run = Shell("(" + command + "; echo \"exit $?\") 2>&1 | cat");
      // Whoever closes a pipe has seen enough. Only a trace that -o names is still reported as cut short.
      const bool has_message = run.out.find("standard output: error[cannot-write]") != std::string::npos;
      EXPECT_EQ(has_message, !command.starts_with("rm -f pipe") || verb.ends_with("-o -")) << command << "\n"
                                                                                           << run.out;
      EXPECT_THAT(run.out, HasSubstr("exit 3")) << command;
    }
  }
}

TEST_F(Process, AFailedWriteToAFileLeavesTheOldOne) {
  Write("old", R"({"format":"kelpie.graph/1"})");
  const auto before = Snapshot();
  for (const std::string verb : {"check good.jsonl --spec Say.tla --html old", "explore Flip.tla --junit old",
                                 "trace convert good.jsonl old", "simulate --steps 50 --out run"}) {
    const ShellRun run = Shell("(ulimit -f 0; kelpie " + verb + "; echo \"exit $?\") 2>&1 | cat");
    EXPECT_THAT(run.out, HasSubstr("cannot-write")) << verb;
    EXPECT_THAT(run.out, HasSubstr("exit 3")) << verb;
    EXPECT_EQ(Snapshot(), before) << verb;
  }
}

TEST_F(Process, ASignalLeavesNoTemporaryFile) {
  std::string events;
  for (int i = 0; i < 50'000; ++i) events += kEvent;  // more than the reader takes before the output is created
  Write("long.jsonl", events);
  ASSERT_EQ(Shell("mkfifo pipe").exit, 0);
  const auto before = Snapshot();
  // The program runs in the foreground, since a shell ignores SIGINT in its background jobs.
  const std::string await_temporary = "until ls -A | grep -q '[.]tmp$'; do sleep 0.02; done; ";
  for (const auto& [signal, exit] : std::map<std::string, int>{{"INT", 130}, {"TERM", 143}}) {
    const auto expect_clean = [&, &name = signal, code = exit](const std::string& before_signal,
                                                               const std::string& verb) {
      std::ostringstream script;
      script << "(" << before_signal << "kill -" << name << " $(cat ../pid)) &\n"
             << "sh -c 'echo $$ >../pid; exec env --default-signal kelpie " << verb << "'\n"
             << "code=$?; wait; exit $code";
      const ShellRun run = Shell(script.str());
      EXPECT_EQ(run.exit, code) << verb << run.err;
      EXPECT_EQ(Snapshot(), before) << verb;
    };
    expect_clean("exec 3>pipe; cat long.jsonl >&3; " + await_temporary, "trace merge pipe -o merged.jsonl");
    expect_clean(await_temporary, "simulate --steps 100000000 --out run");
    expect_clean("exec 3>pipe; ", "check pipe --spec Say.tla --junit r.xml --html r.html");
  }
}

// Ctrl-C ends the writer of a pipe too, so the input ends right after the signal. Standard error is a full pipe here,
// which holds up the handler's message as a busy machine would.
TEST_F(Process, AnInterruptedCheckWritesNoReportForTheInputSoFar) {
  ASSERT_EQ(Shell("mkfifo pipe errors").exit, 0);
  const auto before = Snapshot();
  const ShellRun run = Shell(R"(exec 4<>errors
dd if=/dev/zero of=errors bs=1 oflag=nonblock 2>&-
(exec 3>pipe; cat good.jsonl >&3; kill -INT $(cat ../pid); exec 3>&-; sleep 1; head -c 8192 <&4 >../drained) &
sh -c 'echo $$ >../pid; exec env --default-signal kelpie check pipe --spec Say.tla --junit r.xml 2>errors'
code=$?; wait; exit $code)");
  EXPECT_EQ(run.exit, 130);
  EXPECT_EQ(run.out, "");
  EXPECT_EQ(Snapshot(), before);
}

TEST_F(Process, AnInterruptSaysHowFarTheCheckCame) {
  std::string events;
  for (int i = 0; i < 200'000; ++i) events += "{\"updates\":{\"x\":" + std::to_string(1 - i % 2) + "}}\n";
  Write("long.jsonl", events);  // more than the pipe and the reader hold
  const ShellRun run = Shell(
      "mkfifo pipe; (exec 3>pipe; cat long.jsonl >&3; kill -INT $(cat ../pid); cat long.jsonl >&3) &\n"
      "sh -c 'echo $$ >../pid; exec env --default-signal kelpie check pipe --spec Flip.tla'\n"
      "code=$?; wait; exit $code");
  EXPECT_EQ(run.exit, 130);
  EXPECT_EQ(run.out, "");
  EXPECT_THAT(run.err, ::testing::ContainsRegex("interrupted.*: pipe: .*event [1-9][0-9]+, 1 cand"));
}

// The violation needs no solver, but the search for a repair asks it.
TEST_F(Process, ReportsAViolationWithoutTheSolversModule) {
  Write("Cell.tla", R"(---- MODULE Cell ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Set(v) == v > x /\ x' = v
Get(r) == x = r /\ UNCHANGED x
Next == \E v \in Nat : Set(v) \/ Get(v)
====)");
  Write("get.jsonl", R"({"action":"Get","args":{"r":5}})");
  const ShellRun run =
      Shell("cp '" + std::string(kBinaryDir) + "/bin/kelpie-checker' alone && ./alone check get.jsonl --spec Cell.tla");
  EXPECT_EQ(run.exit, 1) << run.err;
  EXPECT_THAT(run.out, HasSubstr("violated at event 1"));
}

#if !KELPIE_IS_SANITIZED  // a sanitizer reserves terabytes of address space

TEST_F(Process, RunsInASmallAddressSpace) {
  EXPECT_EQ(Shell("ulimit -v 500000; kelpie check good.jsonl --spec Say.tla").exit, 0);
  EXPECT_EQ(Shell("ulimit -v 500000; kelpie check good.jsonl bad.jsonl --jobs 2 --spec Say.tla").exit, 1);
  EXPECT_EQ(Shell("ulimit -v 1000000; kelpie explore Flip.tla --workers 4").exit, 0);
  const ShellRun run = Shell("ulimit -v 500000; kelpie explore Flip.tla --workers 256");
  EXPECT_EQ(run.exit, 3);
  EXPECT_THAT(run.err, HasSubstr("lower --workers"));
}

TEST_F(Process, EndlessRecursionIsAnErrorWithTheSmallestStack) {
  Write("Deep.tla", R"(---- MODULE Deep ----
EXTENDS Naturals
VARIABLE x
RECURSIVE Sum(_)
Sum(n) == 1 + (1 + (1 + Sum(n + 1)))
Init == x = 0
Step == x' = Sum(x)
Next == Step
====
)");
  Write("step.jsonl", "{\"action\":\"Step\"}\n");
  for (const std::string verb : {"explore Deep.tla", "explore Deep.tla --workers 4", "check step.jsonl --spec Deep.tla",
                                 "check step.jsonl --spec Deep.tla --guards z3"}) {
    const ShellRun run = Shell("ulimit -v 250000; kelpie " + verb + " --max-depth 20000 2>&1");
    EXPECT_EQ(run.exit, 3) << verb;
    EXPECT_THAT(run.out, HasSubstr("error[evaluation-max-depth]")) << verb;
  }
}

TEST_F(Process, AValueTooDeepForTheStackIsAnError) {
  Write("Nest.tla", R"(---- MODULE Nest ----
EXTENDS Naturals, SequencesExt, TLC
VARIABLE x
Init == x = ToString(FoldLeft(LAMBDA a, b : <<a>>, <<>>, [i \in 1..600000 |-> i]))
Next == x' = x
====
)");
  const ShellRun run = Shell("ulimit -v 400000; kelpie explore Nest.tla");
  EXPECT_EQ(run.exit, 3);
  EXPECT_THAT(run.err, HasSubstr("deeply nested value"));
}

#endif

}  // namespace
}  // namespace kelpie::outputs_test::process_test
