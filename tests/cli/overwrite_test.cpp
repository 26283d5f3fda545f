// No output destroys a file, and special files stay what they are.
#include "tests/cli/shell_fixture.h"

namespace kelpie::outputs_test::overwrite_test {
namespace {

class Overwrite : public ShellTest {
 protected:
  void ExpectRefused(const std::string& command, const std::string& reason) const {
    SCOPED_TRACE(command);
    const auto before = Snapshot();
    const ShellRun run = Shell(command);
    EXPECT_EQ(run.exit, 3);
    EXPECT_THAT(run.err, HasSubstr(reason));
    EXPECT_EQ(Snapshot(), before);
  }

  // Commands that end in the name of a report.
  static std::vector<std::string> ReportCommands() {
    const std::string check = "kelpie check good.jsonl --spec Say.tla ";
    return {check + "--junit ",
            check + "--html ",
            check + "--witness ",
            check + "--write-order ",
            check + "--checkpoint-every 0 --checkpoint ",
            "kelpie explore Flip.tla --junit ",
            "kelpie explore Flip.tla --dump-graph json --out ",
            "kelpie explore Flip.tla --dump-graph dot --out "};
  }
};

TEST_F(Overwrite, AnInputIsRecognizedUnderEveryName) {
  ASSERT_EQ(Shell("ln -s good.jsonl soft && ln good.jsonl hard && mkdir run && cp good.jsonl run/a.jsonl").exit, 0);
  for (const std::string option : {"--junit", "--html", "--witness", "--write-order", "--checkpoint"}) {
    const std::string start = "kelpie check --spec Say.tla " + option;
    for (const char* rest :
         {" good.jsonl good.jsonl", " run/../good.jsonl good.jsonl", " soft good.jsonl", " hard good.jsonl",
          " good.jsonl soft", " run/a.jsonl run", " good.jsonl - <good.jsonl", " Say.tla good.jsonl"}) {
      ExpectRefused(start + rest, "which this call reads");
    }
  }
  for (const std::string output : {"good.jsonl", "./soft", "hard"}) {
    ExpectRefused("kelpie trace convert good.jsonl " + output, "which this call reads");
    ExpectRefused("kelpie trace merge - <good.jsonl -o " + output, "which this call reads");
  }
  ExpectRefused("kelpie trace merge good.jsonl -o - >>good.jsonl", "which this call reads");
  ExpectRefused("kelpie explore Flip.tla --junit Base.tla", "which this call reads");
}

TEST_F(Overwrite, InputsThatLookLikeResultsAreProtectedToo) {
  const std::string check = "kelpie check good.jsonl --spec Say.tla ";
  ASSERT_EQ(Shell(check + "--coverage --json >covered && : >empty").exit, 0);
  ExpectRefused(check + "--coverage --covered covered --html covered", "which this call reads");
  ExpectRefused(check + "--coverage --explored covered --html covered", "which this call reads");
  ExpectRefused(check + "--config empty --html empty", "which this call reads");
  ExpectRefused(check + "--map empty --html empty", "which this call reads");
  ExpectRefused(check + "--resume covered --html covered", "which this call reads");
  ExpectRefused(check + "--resume covered --checkpoint next --html covered", "which this call reads");
}

TEST_F(Overwrite, AReportReplacesNoTraceSpecificationOrModelFile) {
  ASSERT_EQ(Shell("kelpie trace convert bad.jsonl t.ktrace && kelpie trace convert bad.jsonl t.itf.json && "
                  "cp Say.tla module.txt && cp Say.cfg model.txt && : >Empty.cfg")
                .exit,
            0);
  Write("utf16.log", std::string("\xff\xfe{\0}\0", 6));
  for (const std::string& command : ReportCommands()) {
    for (const char* file : {"bad.jsonl", "t.ktrace", "t.itf.json", "utf16.log", "Base.tla", "Say.cfg", "Empty.cfg",
                             "module.txt", "model.txt"}) {
      ExpectRefused(command + file, "would replace");
    }
  }
  ExpectRefused("kelpie check --junit *.jsonl --spec Say.tla",
                "--junit would replace a file that Kelpie did not write");
  ExpectRefused("kelpie trace merge good.jsonl -o Say.tla", "a specification");
  ExpectRefused("kelpie trace convert good.jsonl Say.cfg", "a model file");
}

TEST_F(Overwrite, ACommandCanBeRepeatedOverItsOwnOutput) {
  std::string events;
  for (int i = 0; i < 100; ++i) events += kEvent;  // enough for a checkpoint
  Write("good.jsonl", events);
  Write("Base.tla", "---- MODULE Base ----\nEXTENDS Naturals\nLimit == 100\n====\n");
  std::vector<std::string> commands = ReportCommands();
  commands.emplace_back("kelpie trace merge good.jsonl -o ");
  for (const std::string& command : commands) {
    SCOPED_TRACE(command);
    fs::remove(Path("result.jsonl"));
    ASSERT_EQ(Shell(command + "result.jsonl").exit, 0);
    ASSERT_NE(Read("result.jsonl"), "");
    fs::permissions(Path("result.jsonl"), fs::perms::owner_read | fs::perms::owner_write);
    EXPECT_EQ(Shell(command + "result.jsonl").exit, 0);
    EXPECT_EQ(fs::status(Path("result.jsonl")).permissions(), fs::perms::owner_read | fs::perms::owner_write);
  }
  const std::string check = "kelpie check good.jsonl --spec Say.tla --checkpoint-every 0 --checkpoint c";
  EXPECT_EQ(Shell(check + " && " + check + " --resume c").exit, 0);
}

TEST_F(Overwrite, OutputsOfOneCallDoNotCollide) {
  ASSERT_EQ(Shell("ln -s new dangling && mkdir run && cp good.jsonl run/a.jsonl && cp good.jsonl run/a.ndjson").exit,
            0);
  const std::string check = "kelpie check bad.jsonl --spec Say.tla ";
  for (const char* options : {"--junit new --html ./new", "--witness dangling --checkpoint new",
                              "--minimize new --junit new", "--minimize new --junit new/r.xml"}) {
    ExpectRefused(check + options, " writes");
  }
  ExpectRefused("kelpie explore Flip.tla --junit new --dump-graph dot --out new", " writes");
  ExpectRefused("kelpie trace convert run converted", " writes");
  ExpectRefused("kelpie trace convert run run --format jsonl", "which this call reads");
}

TEST_F(Overwrite, DataFilesOfASpecificationAreInputsAndOutputsToo) {
  Write("data.csv", "1,2\n");
  Write("Reads.tla", "---- MODULE Reads ----\nEXTENDS Flip, CSV\nASSUME CSVRecords(\"data.csv\") = 1\n====\n");
  Write("Writes.tla", "---- MODULE Writes ----\nEXTENDS Flip, Json\nASSUME JsonSerialize(\"Base.tla\", <<1>>)\n====\n");
  ASSERT_EQ(Shell("kelpie explore Reads.tla").exit, 0);
  ExpectRefused("kelpie explore Reads.tla --junit data.csv", "Kelpie did not write");
  Write("data.csv", "");
  ExpectRefused("kelpie explore Reads.tla --junit data.csv", "which this call reads");
  ExpectRefused("kelpie explore Writes.tla --allow-write . >&2", "which this call reads");
}

TEST_F(Overwrite, PipesAndLinksAreWrittenThrough) {
  ASSERT_EQ(Shell("mkfifo pipe && mkdir far && ln -s far/file link").exit, 0);
  for (const std::string command : {"kelpie trace merge good.jsonl -o ", "kelpie trace convert good.jsonl ",
                                    "kelpie check good.jsonl --spec Say.tla --witness "}) {
    SCOPED_TRACE(command);
    fs::remove(Path("far/file"));
    EXPECT_EQ(Shell(command + "link").exit, 0);
    EXPECT_EQ(Shell("cat pipe >received & " + command + "pipe && wait").exit, 0);
    EXPECT_TRUE(fs::is_fifo(Path("pipe")));
    EXPECT_TRUE(fs::is_symlink(Path("link")));
    EXPECT_THAT(Read("received"), HasSubstr("\"Say\""));
    EXPECT_EQ(Read("received"), Read("far/file"));
  }
}

TEST_F(Overwrite, TemporaryNamesAreNotTheUsers) {
  Write("out.jsonl.partial", "mine");
  Write("run.partial/n1.1.jsonl", "mine");
  EXPECT_EQ(Shell("kelpie trace convert good.jsonl out.jsonl && kelpie simulate --steps 50 --out run").exit, 0);
  EXPECT_EQ(Read("out.jsonl.partial"), "mine");
  EXPECT_EQ(Read("run.partial/n1.1.jsonl"), "mine");
}

TEST_F(Overwrite, SimulateReplacesOnlyItsOwnRunsAndKeepsALink) {
  Write("logs/n1.1.jsonl", kEvent);
  ExpectRefused("kelpie simulate --steps 50 --force --out logs", "no part of a simulated run");
  ExpectRefused("mkdir ../empty && cd ../empty && kelpie simulate --steps 50 --out .", "the current folder");
  ASSERT_EQ(Shell("kelpie simulate --steps 50 --out run && ln -s run link").exit, 0);
  EXPECT_EQ(Shell("kelpie simulate --steps 60 --force --out link").exit, 0);
  EXPECT_TRUE(fs::is_symlink(Path("link")));
  EXPECT_THAT(Read("run/run.json"), HasSubstr("\"steps\":60"));
}

TEST_F(Overwrite, DumpAddsTheExtensionAsTlcDoes) {
  const std::string spec = Read("Flip.tla");
  EXPECT_EQ(Shell("kelpie explore -dump dot Flip.tla Flip.tla && kelpie explore -dump dot g.dot Flip").exit, 0);
  EXPECT_EQ(Read("Flip.tla"), spec);
  EXPECT_THAT(Read("Flip.tla.dot"), StartsWith("digraph"));
  EXPECT_THAT(Read("g.dot"), StartsWith("digraph"));
}

TEST_F(Overwrite, TheCanonicalOrderIsWrittenOrItsAbsenceIsReported) {
  const std::string options = " --spec Say.tla --write-order order";
  ASSERT_EQ(Shell("kelpie check good.jsonl --depth-first" + options).exit, 0);
  const std::string searched = Read("order");
  EXPECT_THAT(searched, HasSubstr(R"("index":2,)"));
  ASSERT_EQ(Shell("kelpie check good.jsonl" + options).exit, 0);
  EXPECT_EQ(Read("order"), searched);
  ASSERT_EQ(Shell("kelpie check bad.jsonl" + options).exit, 1);
  EXPECT_THAT(Read("order"), HasSubstr(R"("index":2,)"));
  EXPECT_THAT(Read("order"), Not(HasSubstr(R"("index":3,)")));
  EXPECT_THAT(Shell("kelpie check - <good.jsonl" + options).err, HasSubstr("no order of - is written"));
  EXPECT_THAT(Shell("kelpie check good.jsonl --at 1" + options).err, HasSubstr("is not written with --at"));
}

}  // namespace
}  // namespace kelpie::outputs_test::overwrite_test
