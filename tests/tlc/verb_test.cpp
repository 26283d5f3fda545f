// The output and the exit codes of `kelpie tlc`. The expected codes and counts are those that TLC gives.
#include <regex>

#include "tests/support/mentions.h"
#include "tests/tlc/tlc_fixture.h"

namespace kelpie::tlc::verb_test {
namespace {

using TlcVerb = TlcTest;

// The codes of the -tool messages of these severities. Fails if the frames are not paired.
std::string CodesOf(const std::string& out, const std::string& severities) {
  std::string codes;
  std::string open;
  std::istringstream lines(out);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("@!@!@STARTMSG ")) {
      EXPECT_EQ(open, "");
      open = line.substr(14, 4);
      if (severities.find(line[19]) != std::string::npos) codes += (codes.empty() ? "" : " ") + open;
    } else if (line.find("@!@!@") != std::string::npos) {
      EXPECT_EQ(line, "@!@!@ENDMSG " + std::exchange(open, "") + " @!@!@");
    }
  }
  EXPECT_EQ(open, "");
  return codes;
}

TEST_F(TlcVerb, EachOutcomeHasItsExitCodeAndMessages) {
  struct Case {
    const char* model;
    int exit;
    const char* errors;
  };
  for (const Case& c : {Case{"SPECIFICATION Spec", 0, ""},
                        {"SPECIFICATION Spec INVARIANT Few", 12, "2110 2121"},
                        {"SPECIFICATION Spec INVARIANT Busy", 12, "2107"},
                        {"INIT Init NEXT Fill", 11, "2114 2121"},
                        {"SPECIFICATION Spec PROPERTY Rises", 13, "2112 2121"},
                        {"SPECIFICATION Spec PROPERTY Busy", 13, "2108"},
                        {"SPECIFICATION Fair PROPERTY Full", 13, "2116 2264"},
                        {"INIT Init NEXT Checked", 14, "2132 2121 2103"},
                        {"SPECIFICATION Spec POSTCONDITION Single", 10, "2404"},
                        {"INIT Init NEXT PartialNext", 75, "1000 2121 2103"},
                        {"INIT Init NEXT Half", 75, "2109 2121 2103"},
                        {"SPECIFICATION Spec INVARIANT Partial", 76, "2111 2121 2103"},
                        {"SPECIFICATION Spec PROPERTY PartialStep", 75, "2113 2121 2103"},
                        {"SPECIFICATION Nothing", 151, "2229"},
                        {"CONSTANT More =", 255, "1000"}}) {
    WriteGate(c.model);
    const VerbRun run = Tlc({"-tool", "Gate"});
    EXPECT_EQ(run.exit, c.exit) << c.model << "\n" << run.out;
    EXPECT_EQ(CodesOf(run.out, "1"), c.errors) << c.model;
    EXPECT_EQ(run.err, "");
  }
}

TEST_F(TlcVerb, AnEditorsCommandLineGivesTheLinesThatItParses) {
  WriteGate("SPECIFICATION Spec");
  const VerbRun run = Tlc({"Gate.tla", "-tool", "-modelcheck", "-config", Path("Gate.cfg"), "-coverage", "1", "-fp",
                           "7", "-dumptrace", "tlc", "traces/last.tlc"});
  EXPECT_EQ(run.exit, 0);
  EXPECT_EQ(CodesOf(run.out, "0134"),
            "2262 2187 2220 2219 2185 2189 2190 2193 2201 2773 2772 2772 2202 2200 2199 2194 2186");
  const std::string time = R"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)";
  for (const std::string& line :
       {"Starting\\.\\.\\. \\(" + time + "\\)",
        "Finished computing initial states: 1 distinct state generated at " + time + "\\.",
        "Progress\\(5\\) at " + time +
            R"(: 18 states generated \(.* s/min\), 10 distinct states found \(.* ds/min\), )" +
            "0 states left on queue\\.",
        "Finished in \\d+ms at \\(" + time + "\\)"}) {
    EXPECT_TRUE(std::regex_search(run.out, std::regex("\n" + line + "\n"))) << line << "\n" << run.out;
  }
  EXPECT_THAT(run.out, HasSubstr("\nParsing file " + std::filesystem::canonical("Gate.tla").string() + "\n"));
  EXPECT_THAT(run.out, HasSubstr("\n18 states generated, 10 distinct states found, 0 states left on queue.\n"));
  EXPECT_THAT(run.out, HasSubstr("\n<Leave line 8, col 1 to line 8, col 5 of module Gate>: 1:3\n"));
  EXPECT_THAT(run.out, Mentions("without effect", ": -fp\n"));
  EXPECT_THAT(run.out, Not(HasSubstr("TLC2 Version")));
  EXPECT_FALSE(std::filesystem::exists("states"));
}

TEST_F(TlcVerb, PrintsStatesAsTlcDoes) {
  WriteGate("SPECIFICATION Spec INVARIANT Few");
  EXPECT_THAT(Tlc({"Gate"}).out, HasSubstr("Error: Invariant Few is violated.\n"
                                           "Error: The behavior up to this point is:\n"
                                           "State 1: <Initial predicate>\n/\\ count = 0\n/\\ inside = {}\n\n"
                                           "State 2: <Enter(ann) line 7, col 13 to line 7, col 72 of module Gate>\n"
                                           "/\\ count = 1\n/\\ inside = {ann}\n\n"));
  EXPECT_THAT(Tlc({"-difftrace", "Gate"}).out, HasSubstr("of module Gate>\n/\\ count = 2\n\n"));
  WriteGate("SPECIFICATION Fair PROPERTY Full");
  EXPECT_THAT(Tlc({"Gate"}).out, HasSubstr("\nBack to state "));
  EXPECT_THAT(Tlc({"-tool", "Gate"}).out, HasSubstr(": Back to state: <"));
  WriteGate("SPECIFICATION Spec PROPERTY Full");
  EXPECT_THAT(Tlc({"Gate"}).out, HasSubstr(": Stuttering\n"));
}

TEST_F(TlcVerb, ErrorsOfModulesHaveTheirPlaces) {
  Write("M.cfg", "");
  WriteModule("M", "X == y");
  VerbRun run = Tlc({"M"});
  EXPECT_EQ(run.exit, 150);
  EXPECT_THAT(run.out, HasSubstr("*** Errors: 1\n\nline 2, col 6 to line 2, col 6 of module M\n"));
  WriteModule("M", "EXTENDS Base");
  WriteModule("Base", "X == 1 +");
  run = Tlc({"M"});
  EXPECT_EQ(run.exit, 150);
  EXPECT_THAT(run.out, HasSubstr("module Base\n***Parse Error***\nSyntax error at line 3, column 1 of module Base: "));
  WriteModule("M", "ASSUME 1 = 2");
  EXPECT_THAT(Tlc({"M"}).out, HasSubstr("Assumption line 2, col 8 to line 2, col 12 of module M is false."));
  WriteModule("M", "ASSUME 1 = \"one\"");
  EXPECT_EQ(Tlc({"M"}).exit, 10);
  EXPECT_EQ(Tlc({"-config", "Absent", "M"}).exit, 255);
}

TEST_F(TlcVerb, NamesWhatItDoesNotSupport) {
  WriteGate("SPECIFICATION Spec");
  for (const std::vector<std::string>& given : std::vector<std::vector<std::string>>{{"-dfid", "3"},
                                                                                     {"-debugger"},
                                                                                     {"-unheard"},
                                                                                     {"-workers", "0"},
                                                                                     {"-dumpTrace", "dot", "x"},
                                                                                     {"-checkpoint", "soon"},
                                                                                     {"-config"}}) {
    std::vector<std::string> args = {"Gate"};
    args.insert(args.end(), given.begin(), given.end());
    const VerbRun run = Tlc(args);
    EXPECT_EQ(run.exit, 1) << given[0];
    EXPECT_THAT(run.out, HasSubstr(given[0]));
  }
  EXPECT_EQ(Tlc({}).exit, 1);
  EXPECT_THAT(Tlc({"-generateSpecTE", "Gate"}).out, HasSubstr("Warning: -generateSpecTE is not supported"));
  EXPECT_THAT(Tlc({"-generateSpecTE", "-nowarning", "Gate"}).out, Not(HasSubstr("Warning")));
}

TEST_F(TlcVerb, TheDebuggerIsNamedWithItsSettings) {
  WriteGate("SPECIFICATION Spec");
  for (const char* settings : {"port=4712", "nosuspend,port=4712", "nohalt"})
    EXPECT_THAT(Tlc({"Gate", "-debugger", settings}).out, HasSubstr("-debugger is not supported")) << settings;
}

TEST_F(TlcVerb, StopAfterEndsEveryKindOfRun) {
  WriteModule("Up", "EXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 1\nLow == x < 3\nNever == FALSE");
  Write("Up.cfg", "INIT Init NEXT Next");
  const std::string at_once = "-Dtlc2.TLC.stopAfter=0";
  for (const char* workers : {"1", "2"}) {
    const VerbRun run = Tlc({at_once, "-workers", workers, "Up"});
    EXPECT_EQ(run.exit, 0);
    EXPECT_THAT(run.out, HasSubstr("1 state left on the queue [stopped-search]"));
    EXPECT_THAT(run.out, Not(HasSubstr("without effect")));
  }
  EXPECT_EQ(Tlc({at_once, "-simulate", "Up"}).exit, 0);
  EXPECT_EQ(Tlc({at_once, "-simulate", "-depth", "-1", "Up"}).exit, 0);
  EXPECT_EQ(Tlc({at_once, "-postCondition", "Up!Never", "Up"}).exit, 10);
  EXPECT_EQ(Tlc({"-Dtlc2.TLC.stopAfter=600", "-inv", "Low", "Up"}).exit, 12);
  EXPECT_EQ(Tlc({"-Dtlc2.TLC.stopAfter=soon", "Up"}).exit, 1);
  EXPECT_FALSE(std::filesystem::exists("states"));
  WriteGate("SPECIFICATION Spec");
  EXPECT_THAT(Tlc({"-Dtlc2.TLC.stopAfter=600", "Gate"}).out, Not(HasSubstr("was stopped")));
}

TEST_F(TlcVerb, StepsThatAreWrittenInNextHaveCoverage) {
  const auto rows = [this](const std::string& next, const std::string& model) {
    WriteModule("Up", "EXTENDS Naturals\nVARIABLE x\nInit == x = 0\nInc == x < 2 /\\ x' = x + 1\nNext == " + next +
                          "\nSpec == Init /\\ [][Next]_x\nInline == Init /\\ [][" + next + "]_x");
    Write("Up.cfg", model + " CHECK_DEADLOCK FALSE");
    const std::string out = Tlc({"-coverage", "1", "Up"}).out;
    const std::regex row(R"(\n<(\w+) line .*>: (\d+:\d+))");
    std::string text;
    for (std::sregex_iterator at(out.begin(), out.end(), row), end; at != end; ++at) text += at->format("$1 $2; ");
    return text;
  };
  for (const char* model : {"INIT Init NEXT Next", "SPECIFICATION Spec"}) {
    EXPECT_EQ(rows("x < 2 /\\ x' = x + 1", model), "Init 1:1; Next 2:2; ");
    EXPECT_EQ(rows("Inc \\/ (x = 2 /\\ x' = 0)", model), "Init 1:1; Next 0:1; Inc 2:2; ");
    EXPECT_EQ(rows("Inc \\/ (x = 7 /\\ x' = 0)", model), "Init 1:1; Next 0:0; Inc 2:2; ");
    EXPECT_THAT(Explore({"Up", "--accept-doubt", "nothing-checked"}).out, Mentions("never taken: ", "Next\n"));
    EXPECT_EQ(rows("\\E n \\in {1} : Inc", model), "Init 1:1; Inc 2:2; ");
  }
  EXPECT_EQ(rows("x < 2 /\\ x' = x + 1", "SPECIFICATION Inline"), "Init 1:1; Inline 2:2; ");
}

TEST_F(TlcVerb, TheCommandLineAddsToTheModel) {
  WriteGate("SPECIFICATION Spec");
  EXPECT_EQ(Tlc({"-inv", "count < 4", "Gate"}).exit, 0);
  EXPECT_EQ(Tlc({"-inv", "count < 4", "-inv", "count < 3", "Gate"}).exit, 12);
  EXPECT_EQ(Tlc({"-inv", "count' < 4", "Gate"}).exit, 151);
  EXPECT_EQ(Tlc({"-invlevel", "5", "Gate"}).exit, 12);
  EXPECT_EQ(Tlc({"-invlevel", "6", "Gate"}).exit, 0);
  EXPECT_EQ(Tlc({"-postCondition", "Gate!Single", "Gate"}).exit, 10);
  EXPECT_THAT(Tlc({"-depth", "2", "Gate"}).out, HasSubstr("10 distinct states found"));
}

TEST_F(TlcVerb, ContinueReportsAndSucceeds) {
  WriteGate("SPECIFICATION Spec INVARIANT Few");
  const VerbRun run = Tlc({"-continue", "Gate"});
  EXPECT_EQ(run.exit, 0);
  EXPECT_THAT(run.out, HasSubstr("Invariant Few is violated."));
  EXPECT_THAT(run.out, Not(HasSubstr("No error has been found")));
}

TEST_F(TlcVerb, PrintedTextIsNoMessage) {
  WriteGate("INIT Init NEXT Talks INVARIANT Few");
  EXPECT_THAT(CodesOf(Tlc({"-tool", "Gate"}).out, "0"), Not(HasSubstr("2193")));
  EXPECT_THAT(Tlc({"-userFile", "printed.txt", "Gate"}).out, Not(HasSubstr("STARTMSG")));
  EXPECT_THAT(Read("printed.txt"), HasSubstr("STARTMSG"));
}

TEST_F(TlcVerb, DumpsIntoTheFolderOfTheRun) {
  const auto run_in = [](const char* parent) { return std::filesystem::directory_iterator(parent)->path().string(); };
  WriteGate("SPECIFICATION Spec");
  ASSERT_EQ(Tlc({"-dump", "${metadir}/all", "Gate"}).exit, 0);
  EXPECT_THAT(Read(run_in("states") + "/all.dump"), HasSubstr("State 10:"));
  ASSERT_EQ(Tlc({"-dump", "dot", "${metadir}/all", "-metadir", "meta", "Gate"}).exit, 0);
  EXPECT_THAT(Read(run_in("meta") + "/all.dot"), HasSubstr("digraph"));
  ASSERT_EQ(Explore({"-metadir", "other", "-dump", "dot", "${metadir}/all", "Gate"}).exit, 0);
  EXPECT_THAT(Read(run_in("other") + "/all.dot"), HasSubstr("digraph"));
}

TEST_F(TlcVerb, DumpsAllStates) {
  WriteGate("SPECIFICATION Spec");
  EXPECT_EQ(Tlc({"-dump", "all", "Gate"}).exit, 0);
  EXPECT_THAT(Read("all.dump"), HasSubstr("State 10:\n/\\ count = 1\n/\\ inside = {}\n"));
  EXPECT_EQ(Tlc({"-dump", "dot,colorize", "all", "Gate"}).exit, 0);
  EXPECT_THAT(Read("all.dot"), HasSubstr("digraph"));
}

}  // namespace
}  // namespace kelpie::tlc::verb_test
