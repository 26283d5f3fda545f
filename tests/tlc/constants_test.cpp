// --constant, and violations that rest on a constant of the model.
#include "tests/support/mentions.h"
#include "tests/tlc/tlc_fixture.h"

namespace kelpie::tlc::constants_test {
namespace {

class GivenConstants : public TlcTest {
 protected:
  void SetUp() override {
    TlcTest::SetUp();
    WriteModule("Shelf", R"(EXTENDS Naturals
CONSTANTS Size, Readers
VARIABLE left
Init == left = Size
Lend(r) == left > 0 /\ left' = left - 1
Next == \E r \in Readers : Lend(r))");
    Write("Shelf.cfg", "INIT Init NEXT Next CONSTANTS Size = 2 Readers = {ann} CHECK_DEADLOCK FALSE");
    WriteModule("Map", "EXTENDS Shelf\nVARIABLE event\nMapping == Lend(event.who) /\\ left' = event.left");
    Write("run.log", "who=ann left=49\nwho=bob left=48\n");
  }

  static VerbRun CheckLog(std::vector<std::string> args = {}) {
    args.insert(args.end(), {"run.log", "--map", "Map.tla"});
    return Check(args);
  }
};

TEST_F(GivenConstants, ReplaceThoseOfTheModelFile) {
  EXPECT_THAT(Explore({"--constant", "Size=9", "--constant", "Size = 4", "Shelf.tla"}).out, HasSubstr(" 5 distinct"));
  std::filesystem::remove("Shelf.cfg");
  EXPECT_THAT(Explore({"Shelf.tla", "--constant", "Size=1", "--constant", "Readers=-1..5"}).out,
              HasSubstr(" 8 states generated"));
}

TEST_F(GivenConstants, MustBeDeclaredAndWellFormed) {
  for (const char* text :
       {"Sise=3", "Size", "Size=", "Size={1", "Size=1 INVARIANT Init", "Init=TRUE", "Readers=1..999999"}) {
    EXPECT_EQ(Explore({"Shelf.tla", "--constant", text}).exit, 3) << text;
    EXPECT_EQ(CheckLog({"--constant", text}).exit, 3) << text;
  }
}

TEST_F(GivenConstants, OverrideTheHeader) {
  Write("run.jsonl", R"({"header": {"format": "kelpie.trace/1", "specs": ["Shelf"], "constants": {"Size": 1}}}
{"action": "Lend"}
{"action": "Lend"}
)");
  const VerbRun run = Check({"run.jsonl"});
  EXPECT_EQ(run.exit, 1);
  EXPECT_THAT(run.out, Not(HasSubstr("--constant")));
  EXPECT_EQ(Check({"run.jsonl", "--constant", "Size=2"}).exit, 0);
}

TEST_F(GivenConstants, ReachWitnessesReplaysAndProjects) {
  EXPECT_EQ(CheckLog({"--witness", "w.jsonl", "--constant", "Size=50", "--constant", "Readers={ann, bob}"}).exit, 0);
  EXPECT_EQ(Call(cli::RunRecheck, {"w.jsonl"}).exit, 0);
  EXPECT_THAT(CheckLog({"--constant", "Size=50"}).out, testing::ContainsRegex("replay: .*--constant '?Size=50"));
  EXPECT_THAT(CheckLog({"--constant", "Size=50", "--at", "1", "--eval", "Size * 3"}).out, HasSubstr("150"));
  Write("kelpie.toml", R"([[check]]
name = "shelf"
traces = ["run.log"]
map = "Map.tla"
constant = ["Size=50", "Readers={ann, bob}"]
)");
  const VerbRun project = Check({});
  EXPECT_EQ(project.exit, 0) << project.out << project.err;
}

TEST_F(GivenConstants, AreNotTriedOnALargeTraceAndTheReportSaysSo) {
  std::string log = "who=ann left=49\n";
  while (log.size() <= 32U << 20U) log += "who=ann left=48 note=" + std::string(100'000, 'x') + "\n";
  Write("run.log", log);
  EXPECT_THAT(CheckLog().out, Mentions("constants", "not tried"));
}

TEST_F(GivenConstants, AreProposedForAViolation) {
  const std::string repair = "(--constant Size=50); tried on this event only";
  const VerbRun run = CheckLog();
  EXPECT_EQ(run.exit, 1);
  EXPECT_THAT(run.out, HasSubstr(repair));
  EXPECT_THAT(CheckLog({"--repairs", "0"}).out, Not(HasSubstr(repair)));
  Write("run.log", "who=ann left=1\nwho=bob left=0\n");
  EXPECT_THAT(CheckLog().out, HasSubstr("(--constant 'Readers={ann, bob}')"));
  Write("run.log", "who=ann left=1\nwho=ann left=1\n");
  EXPECT_THAT(CheckLog().out, Not(HasSubstr("constant ")));
}

}  // namespace
}  // namespace kelpie::tlc::constants_test
