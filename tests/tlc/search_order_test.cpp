// StateDeque, and the results that scripts read: behaviors of -continue, edge labels, and codes of temporal formulas.
#include "tests/tlc/tlc_fixture.h"

namespace kelpie::tlc::search_order_test {
namespace {

constexpr const char* kDeque = "-Dtlc2.tool.queue.IStateQueue=StateDeque";

class TlcSearch : public TlcTest {
 protected:
  void WriteWalk(const std::string& model) {
    WriteModule("Walk", R"(EXTENDS Naturals
VARIABLES x, y
Right(n) == x + n <= 3 /\ x' = x + n /\ y' = y
Up == y < 3 /\ y' = y + 1 /\ x' = x
Next == Up \/ \E n \in 1..2 : Right(n)
Spec == x = 0 /\ y = 0 /\ [][Next]_<<x, y>> /\ WF_<<x, y>>(Next)
Low == y < 3
Arrives == <>[](x + y = 6)
Visits == <>(x = 1)
Stays == [](x = 1 => [](x = 1))
Sum == x + y)");
    Write("Walk.cfg", "SPECIFICATION Spec CHECK_DEADLOCK FALSE\n" + model);
  }
};

TEST_F(TlcSearch, StateDequeGoesDepthFirst) {
  WriteModule("Bits", R"(EXTENDS Naturals, Sequences, TLC
VARIABLE q
Init == q = <<>>
Next == Assert(TLCGet("queue") = Len(q), "one waits on each level") /\ \E b \in {0, 1} : q' = Append(q, b)
Stop == Len(q) = 12 => TLCSet("exit", TRUE))");
  Write("Bits.cfg", "INIT Init NEXT Next CONSTRAINT Stop");
  const VerbRun run = Tlc({kDeque, "-workers", "2", "Bits"});
  EXPECT_EQ(run.exit, 0) << run.out;
  EXPECT_THAT(run.out, HasSubstr("25 states generated, 25 distinct states found, 13 states left"));
  EXPECT_EQ(Tlc({"Bits"}).exit, 14);
  EXPECT_EQ(Tlc({kDeque, "-recover", "states", "Bits"}).exit, 1);
}

TEST_F(TlcSearch, BothOrdersGiveTheSameVerdicts) {
  for (const auto& [model, exit] : std::vector<std::pair<std::string, int>>{
           {"PROPERTY Arrives", 0}, {"PROPERTY Visits", 13}, {"PROPERTY Stays", 12}, {"INVARIANT Low", 12}}) {
    WriteWalk(model);
    EXPECT_EQ(Tlc({"Walk"}).exit, exit) << model;
    EXPECT_EQ(Tlc({kDeque, "Walk"}).exit, exit) << model;
  }
  WriteWalk("PROPERTY Visits");
  EXPECT_THAT(Tlc({kDeque, "Walk"}).out, testing::AllOf(HasSubstr("33 states generated, 16 distinct"),
                                                        Not(HasSubstr("x = 1")), Not(HasSubstr("Unknown action"))));
}

TEST_F(TlcSearch, ContinuePrintsEachBehavior) {
  WriteWalk("INVARIANT Low");
  const std::string out = Tlc({"-continue", "Walk"}).out;
  for (const std::string x : {"0", "1", "2", "3"}) EXPECT_THAT(out, HasSubstr("x = " + x + "\n/\\ y = 3"));
}

TEST_F(TlcSearch, EdgesShowTheirArguments) {
  WriteWalk("");
  EXPECT_THAT(Tlc({"-dump", "dot,actionlabels", "g.dot", "Walk"}).out, Not(HasSubstr("ignored")));
  for (const char* line : {R"(1 [label="/\\ x = 0\n/\\ y = 0",style = filled])", R"(1 -> 2 [label="Up",)",
                           R"x(1 -> 3 [label="Right(1)",)x", R"x(1 -> 4 [label="Right(2)",)x"})
    EXPECT_THAT(Read("g.dot"), HasSubstr(std::string("\n") + line));
}

TEST_F(TlcSearch, StepsOfTheJsonGraphHaveTheirArguments) {
  WriteModule("Ring",
              "VARIABLE x\nInit == x = 0\nSet(v, by) == x = 0 /\\ x' = v\nBack == x = 1 /\\ x' = 0\n"
              "Next == Back \\/ \\E by \\in {\"ann\", \"bob\"} : Set(1, by)");
  EXPECT_EQ(Explore({"Ring.tla", "--dump-graph", "json"}).json()["steps"], nlohmann::json::parse(R"([
    {"from": 1, "to": 2, "action": "Set", "args": [{"v": 1, "by": "ann"}, {"v": 1, "by": "bob"}]},
    {"from": 2, "to": 1, "action": "Back", "args": [{}]}])"));
}

TEST_F(TlcSearch, SerializeAppendsLinesOfJson) {
  WriteModule("Save", R"(EXTENDS IOUtils
ASSUME Serialize(<<[n |-> 1], <<"a">>>>, "out.ndjson",
                 [format |-> "NDJSON", charset |-> "UTF-8", openOptions |-> <<"CREATE", "APPEND">>]))");
  Write("Save.cfg", "");
  Write("out.ndjson", "0\n");
  EXPECT_EQ(Tlc({"--allow-write", ".", "Save"}).exit, 0);
  EXPECT_EQ(Read("out.ndjson"), "0\n{\"n\":1}\n[\"a\"]\n");
}

TEST_F(TlcSearch, LivenessUnderAViewHasAWarning) {
  WriteWalk("VIEW Sum PROPERTY Arrives");
  EXPECT_THAT(Tlc({"Walk"}).out, HasSubstr("what the VIEW omits"));
  WriteWalk("VIEW Sum");
  EXPECT_THAT(Tlc({"Walk"}).out, Not(HasSubstr("VIEW")));
}

TEST_F(TlcSearch, ModelFilesHaveTheBlanksOfModules) {
  WriteWalk("\\* a comment\rINVARIANT\u00A0Low");
  EXPECT_EQ(Tlc({"Walk"}).exit, 12);
}

TEST_F(TlcSearch, AnEditorGetsNoFileForTheDebugger) {
  WriteWalk("INVARIANT Low");
  EXPECT_THAT(Tlc({"-tool", "-dumpTrace", "tlc", "c.tlc", "Walk"}).out, Not(HasSubstr("CounterExample written")));
  EXPECT_EQ(Tlc({"-loadTrace", "tlc", "c.tlc", "Walk"}).exit, 12);
}

}  // namespace
}  // namespace kelpie::tlc::search_order_test
