// Counterexamples and behaviors in files: -dumpTrace, -loadTrace, -simulate file=, and `check` of TLC's JSON.
#include "tests/support/mentions.h"
#include "tests/tlc/tlc_fixture.h"

namespace kelpie::tlc::trace_files_test {
namespace {

using TraceFile = TlcTest;

constexpr const char* kStates = R"([[1,{"inside":[],"count":0}],[2,{"inside":["bob"],"count":1}],)"
                                R"([3,{"inside":["bob","ann"],"count":2}]])";

std::string Counterexample(const std::string& states) {
  return R"({"counterexample":{"action":[],"state":)" + states + R"(},"vars":["count","inside"]})";
}

TEST_F(TraceFile, ADumpedFailureIsFoundAgainAndConforms) {
  for (const char* model :
       {"SPECIFICATION Spec INVARIANT Few", "SPECIFICATION Spec INVARIANT Busy", "INIT Init NEXT Fill",
        "SPECIFICATION Spec PROPERTY Rises", "SPECIFICATION Fair PROPERTY Full", "SPECIFICATION Spec PROPERTY Full",
        "INIT Init NEXT Checked"}) {
    WriteGate(model);
    const VerbRun found = Tlc({"-dumpTrace", "json", "cex.json", "Gate"});
    EXPECT_GE(found.exit, 11) << model;
    EXPECT_THAT(found.out, HasSubstr("\"CounterExample written: cex.json\"\n"));
    EXPECT_EQ(Tlc({"-loadTrace", "json", "cex.json", "Gate"}).exit, found.exit) << model;
    EXPECT_EQ(Explore({"Gate", "--load-trace", "cex.json"}).exit, 1) << model;
    WriteGate("SPECIFICATION Spec");
    EXPECT_EQ(Check({"cex.json", "--spec", "Gate.tla"}).exit, 0) << model;
  }
}

TEST_F(TraceFile, TheDumpHasTlcsShape) {
  WriteGate("SPECIFICATION Spec INVARIANT Few");
  EXPECT_EQ(Explore({"-dumpTrace", "json", "cex.json", "Gate.tla"}).exit, 1);
  const nlohmann::json dump = nlohmann::json::parse(Read("cex.json"));
  EXPECT_EQ(dump["vars"].dump(), R"(["count","inside"])");
  EXPECT_EQ(dump["counterexample"]["state"][2].dump(), R"([3,{"count":2,"inside":["ann"]}])");
  EXPECT_EQ(dump["counterexample"]["action"][0][1]["name"], "Enter");
  EXPECT_EQ(dump["counterexample"]["action"][0][1]["context"]["p"], "ann");
  WriteGate("SPECIFICATION Spec");
  EXPECT_EQ(Explore({"Gate", "--dump-trace", "none.json"}).exit, 0);
  EXPECT_FALSE(std::filesystem::exists("none.json"));
}

TEST_F(TraceFile, ValuesThatJsonLacksSurvive) {
  WriteModule("Shapes", R"(EXTENDS Integers, TLC
CONSTANT Ids
VARIABLES step, f
Init == step = 0 /\ f = [pairs |-> [p \in Ids \X {1} |-> {}], flags |-> [b \in BOOLEAN |-> <<>>],
                         numbers |-> [n \in {0, -2} |-> "#set"], sets |-> [s \in {{}, {"a\"b"}} |-> 0],
                         records |-> [r \in {[k |-> 1]} |-> 0]]
Next == step' = step + 1 /\ \E p \in DOMAIN f.pairs : f' = [f EXCEPT !.pairs[p] = @ \cup {{step}}]
Short == step < 2)");
  Write("Shapes.cfg", "CONSTANT Ids = {a, b}\nINIT Init NEXT Next INVARIANT Short");
  Write("Plain.cfg", "CONSTANT Ids = {a, b}\nINIT Init NEXT Next");
  EXPECT_EQ(Tlc({"-dumpTrace", "tlc", "cex.tlc", "Shapes"}).exit, 12);
  EXPECT_THAT(Read("cex.tlc"), HasSubstr(R"("pairs":{"<<a, 1>>":[[0]],"<<b, 1>>":[]})"));
  EXPECT_EQ(Tlc({"-loadTrace", "tlc", "cex.tlc", "Shapes"}).exit, 12);
  const VerbRun run = Check({"cex.tlc", "--spec", "Shapes.tla", "--config", "Plain.cfg"});
  EXPECT_EQ(run.exit, 0) << run.out << run.err;
}

TEST_F(TraceFile, CheckReadsEachLayout) {
  WriteGate("SPECIFICATION Spec");
  const std::string pretty = nlohmann::json::parse(Counterexample(kStates)).dump(2);
  for (const std::string& text :
       {Counterexample(kStates), pretty, "\xEF\xBB\xBF" + pretty,
        R"({"action":[],"state":)" + std::string(kStates) + "}",
        R"({"vars":["count"],"counterexample":{"state":[[3,{"count":2}],[1,{"count":0}],[2,{"count":1}]]}})" +
            std::string()}) {
    const VerbRun run = Check({Write("cex.json", text), "--spec", "Gate.tla"});
    EXPECT_EQ(run.exit, 0) << text << run.out << run.err;
    EXPECT_THAT(run.out, HasSubstr("checked 3 events"));
  }
}

TEST_F(TraceFile, AStepThatTheSpecificationForbidsIsReported) {
  WriteGate("SPECIFICATION Spec INVARIANT Few");
  Write("cex.json", Counterexample(R"([[1,{"inside":[],"count":0}],[2,{"inside":["bob"],"count":2}]])"));
  EXPECT_EQ(Check({"cex.json", "--spec", "Gate.tla"}).exit, 1);
  const VerbRun run = Tlc({"-loadTrace", "json", "cex.json", "Gate"});
  EXPECT_EQ(run.exit, 0);
  EXPECT_THAT(run.out, HasSubstr("Warning: state 2 of cex.json is no successor"));
  EXPECT_EQ(Explore({"-loadTrace", "json", "cex.json", "Gate"}).exit, 3);
  // The step that closes a lasso is checked too.
  WriteGate("SPECIFICATION Spec");
  Write("cex.json", R"({"action":[[[3,{}],{},[1,{}]]],"state":)" + std::string(kStates) + "}");
  EXPECT_EQ(Check({"cex.json", "--spec", "Gate.tla"}).exit, 1);
}

TEST_F(TraceFile, ABrokenFileIsBadInput) {
  WriteGate("SPECIFICATION Spec");
  for (const std::string& text :
       {Counterexample(kStates).substr(0, 90), Counterexample("[]"), Counterexample(R"([[2,{"count":0}]])"),
        Counterexample(R"([[1,{"count":0}],[1,{"count":0}]])"), Counterexample("[[1,7]]"),
        Counterexample(R"([[1,{"count":0,"count":1}]])")}) {
    Write("cex.json", text);
    EXPECT_EQ(Check({"cex.json", "--spec", "Gate.tla"}).exit, 3) << text;
    const VerbRun run = Tlc({"-loadTrace", "json", "cex.json", "Gate"});
    EXPECT_EQ(run.exit, 255) << text;
    EXPECT_THAT(run.out, HasSubstr("cex.json:1"));
  }
  Write("cex.tlc", std::string("\x1d\x02\0\x07", 4));
  EXPECT_THAT(Tlc({"-loadTrace", "tlc", "cex.tlc", "Gate"}).out, Mentions("binary format"));
}

TEST_F(TraceFile, AModuleReplacesOnlyAnEarlierDump) {
  WriteGate("SPECIFICATION Spec INVARIANT Few");
  for (int run = 0; run < 2; ++run) EXPECT_EQ(Tlc({"-dumpTrace", "tlcplain", "Found.tla", "Gate"}).exit, 12);
  EXPECT_THAT(Read("Found.tla"), HasSubstr("Trace == \n\t<<[count |-> 0, inside |-> {}], "));
  WriteModule("Mine", "Work == 1");
  for (const char* format : {"tla", "json"}) {
    for (const char* path : {"Mine.tla", "Gate.tla", "Gate.cfg"}) {
      const std::string before = Read(path);
      EXPECT_EQ(Tlc({"-dumpTrace", format, path, "Gate"}).exit, 255);
      EXPECT_EQ(Read(path), before);
    }
  }
}

TEST_F(TraceFile, ASimulationWritesEachBehavior) {
  WriteGate("SPECIFICATION Spec");
  EXPECT_EQ(Explore({"-simulate", "num=2,file=run", "-depth", "3", "Gate.tla"}).exit, 0);
  EXPECT_THAT(Read("run_0_1"), HasSubstr("STATE_3 == \n/\\ count = 2\n"));
  EXPECT_FALSE(std::filesystem::exists("run_0_2"));
  // TLC counts steps, and behaviors for each worker.
  EXPECT_EQ(Tlc({"-simulate", "file=run,num=2", "-depth", "3", "-workers", "2", "Gate"}).exit, 0);
  EXPECT_THAT(Read("run_1_1"), HasSubstr("STATE_4 == \n/\\ count = 3\n"));
  EXPECT_THAT(Read("run_0_0"), HasSubstr("\\* <Init line 6, col 9 to line 6, col 32 of module Gate>\nSTATE_1"));
  EXPECT_EQ(Explore({"-simulate", "num=2,file=absent/run", "Gate.tla"}).exit, 3);
}

}  // namespace
}  // namespace kelpie::tlc::trace_files_test
