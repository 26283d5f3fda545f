// Translations in files, and the lines that reports cite. testdata/Pool.tla has the Java translator's output.
#include "tests/support/mentions.h"
#include "tests/tlc/tlc_fixture.h"

namespace kelpie::tlc::pluscal_test {
namespace {

class StaleTranslation : public TlcTest {
 protected:
  // What `parse` reports after the first occurrence of `old` was replaced.
  std::string WarningsAfter(const std::string& old, const std::string& replacement) {
    const std::size_t at = text_.find(old);
    EXPECT_NE(at, std::string::npos) << old;
    const VerbRun run = Parse({Write("Pool.tla", std::string(text_).replace(at, old.size(), replacement))});
    EXPECT_EQ(run.exit, 0) << run.err;
    return run.err;
  }

  std::string text_ = Read(std::string(kSourceDir) + "/tests/tlc/testdata/Pool.tla");
};

TEST_F(StaleTranslation, LayoutAndCommentsChangeNothing) {
  EXPECT_EQ(WarningsAfter("await free > 0;", "\\* first\n await (* a (* b *) *) (free>0) ;"), "");
  for (std::size_t at = 0; (at = text_.find('\n', at)) != std::string::npos; at += 2) text_.insert(at, "\r");
  EXPECT_EQ(WarningsAfter("await", "when"), "");
}

TEST_F(StaleTranslation, AChangedAlgorithmIsReported) {
  for (const auto& [old, replacement] :
       std::vector<std::pair<std::string, std::string>>{{"free = 2,", "free = 3,"},
                                                        {"free > 0", "free >= 0"},
                                                        {"free + count", "free + count + 1"},
                                                        {"free - 1 ||", "free ||"},
                                                        {"Note(self);", ""},
                                                        {"mine := 1;", "mine := 1; await Idle;"},
                                                        {"assert free < 2", "skip"},
                                                        {"assert free < 2", "await free < 2"},
                                                        {"Append(log, what)", "<<what>>"},
                                                        {"Idle == free = 2", "Idle == free = 1"},
                                                        {"back:", "home:"},
                                                        {"fair process", "fair+ process"},
                                                        {"print n };", "print n }; goto take;"},
                                                        {"variable mine = 0", "variable mine = 0, extra"}}) {
    EXPECT_THAT(WarningsAfter(old, replacement), Mentions("algorithm or", "changed")) << replacement;
  }
  EXPECT_THAT(WarningsAfter("free > 0", "free > 1"), HasSubstr("Pool.tla:14:"));
  Write("Pool.cfg", "SPECIFICATION Spec CONSTANT defaultInitValue = none");
  EXPECT_THAT(Tlc({"Pool"}).out, HasSubstr("*** Warnings: 1\n\nline 14, "));
}

TEST_F(StaleTranslation, AnEditedTranslationIsReported) {
  EXPECT_THAT(WarningsAfter("/\\ free > 0", "/\\ free > 1"), HasSubstr("they differ in `take`"));
  EXPECT_THAT(WarningsAfter("Next ==", "Extra == 1 Next =="), HasSubstr("they differ in `Extra`"));
  EXPECT_EQ(WarningsAfter("Next ==", "Next  =="), "");
}

TEST_F(StaleTranslation, OnlyTheMarkerCanConfirmAnEdit) {
  const std::size_t begin = text_.find(" (chksum");
  text_.erase(begin, text_.find('\n', begin) - begin);
  EXPECT_THAT(WarningsAfter("free > 0", "free > 1"), HasSubstr("[stale-translation]"));
  text_.insert(begin, R"( (chksum(pcal) \in STRING /\ chksum(tla) \in STRING))");
  EXPECT_EQ(WarningsAfter("free > 0", "free > 1"), "");
}

TEST_F(StaleTranslation, ReadsTheSyntaxWithKeywords) {
  text_ = R"(---- MODULE Pool ----
EXTENDS Naturals
(* --algorithm Pool
variable n = 0;
begin more: while n < 3 do n := n + 1; end while;
end algorithm *)
\* BEGIN TRANSLATION (chksum(pcal) = "1" /\ chksum(tla) \in STRING)
VARIABLES pc, n
vars == << pc, n >>
Init == n = 0 /\ pc = "more"
more == pc = "more" /\ IF n < 3 THEN n' = n + 1 /\ pc' = "more" ELSE pc' = "Done" /\ n' = n
Next == more
Spec == Init /\ [][Next]_vars
\* END TRANSLATION
====
)";
  EXPECT_EQ(WarningsAfter("do n", "do\n n"), "");
  EXPECT_THAT(WarningsAfter("n := n + 1", "skip"), HasSubstr("[stale-translation]"));
}

TEST_F(StaleTranslation, IsADoubt) {
  Write("run.jsonl", R"({"action": "take"})"
                     "\n");
  (void)WarningsAfter("free > 0", "free > 2");
  const VerbRun run = Check({"run.jsonl", "--spec", "Pool.tla"});
  EXPECT_EQ(run.exit, 2);
  EXPECT_THAT(run.out, HasSubstr("in doubt: stale-translation"));
  EXPECT_THAT(run.out, HasSubstr("warning: Pool.tla:14: the PlusCal algorithm"));
}

class Translations : public StaleTranslation {
 protected:
  static VerbRun Pcal(std::vector<std::string> args) { return Call(cli::RunPcal, std::move(args)); }

  std::string head_ = text_.substr(0, text_.find("\\* BEGIN"));  // 22 lines
};

TEST_F(Translations, ReportsCiteTheAlgorithm) {
  Write("run.jsonl", R"({"action": "use", "args": {"self": 1}})"
                     "\n");
  Write("Pool.tla", head_ + "====\n");
  ASSERT_EQ(Pcal({"Pool"}).exit, 0);
  for (const std::string& text : {Read("Pool.tla"), text_, head_ + "====\n"}) {
    Write("Pool.tla", text);
    const VerbRun run = Check({"run.jsonl", "--spec", "Pool.tla"});
    EXPECT_EQ(run.exit, 1) << run.err;
    EXPECT_THAT(run.out, testing::ContainsRegex("\"use\" +FALSE +Pool.tla:18"));
    const nlohmann::json explored = Explore({"Pool.tla", "--coverage", "--json"}).json();
    ASSERT_FALSE(explored["conditions"].empty());
    for (const auto& condition : explored["conditions"]) EXPECT_LE(condition["place"]["line"], 22) << condition;
  }
}

TEST_F(Translations, LinesBehindTheAlgorithmKeepTheirNumbers) {
  Write("Pool.tla", head_ + "Inv == frei\n====\n");
  EXPECT_THAT(Parse({"Pool.tla"}).err, testing::AllOf(HasSubstr("Pool.tla:23:8"), HasSubstr("23 | Inv == frei")));
  Write("Pool.tla", head_ + "ASSUME FALSE\n====\n");
  Write("Pool.cfg", "SPECIFICATION Spec");
  EXPECT_THAT(Tlc({"Pool"}).out, HasSubstr("Assumption line 23, col 8"));
  Write("Pool.tla", head_.replace(head_.find("free > 0"), 8, "log[7]") + "====\n");
  EXPECT_THAT(Explore({"Pool.tla"}).out, HasSubstr("|     take: await log[7];\n  |                 ^^^^^^\n"));
}

TEST_F(Translations, CoverageKeepsTheUsesOfAMacroApart) {
  WriteModule("M",
              R"((* --algorithm M { variable x = 0; macro Test() { if (x = 0) x := 1 } { a: Test(); b: Test() } } *))");
  Write("run.jsonl", "{\"action\": \"a\"}\n{\"action\": \"b\"}\n");
  const VerbRun first = Check({"run.jsonl", "--spec", "M.tla", "--coverage", "--json"});
  Write("first.json", first.out);
  nlohmann::json doubled = first.json()["exercised"][0]["conditions"];
  ASSERT_FALSE(doubled.empty());
  for (auto& condition : doubled) {
    for (const char* count : {"evaluated", "true"}) condition[count] = 2 * condition[count].get<int>();
  }
  const VerbRun both = Check({"run.jsonl", "--spec", "M.tla", "--coverage", "--json", "--covered", "first.json"});
  EXPECT_EQ(both.json()["exercised"][0]["conditions"], doubled);
}

TEST_F(Translations, PcalChangesOnlyTheTranslation) {
  const std::string head = "\xEF\xBB\xBF---- MODULE M ----\r\n(* --algorithm M {\t{ skip } } *)  \r\n";
  const std::string tail = "\tInv == TRUE \r\n====\r\nnotes";
  Write("M.tla", head + tail);
  ASSERT_EQ(Pcal({"-wf", "-labelRoot", "Step", "M.tla"}).exit, 0);
  const std::string written = Read("M.tla");
  EXPECT_THAT(written, testing::StartsWith(head + "\\* BEGIN TRANSLATION\r\n"));
  EXPECT_THAT(written, testing::EndsWith("\\* END TRANSLATION\r\n" + tail));
  EXPECT_THAT(written, testing::AllOf(HasSubstr("WF_vars(Next)\r\n"), HasSubstr("Step1 ==")));
  EXPECT_EQ(Parse({"M.tla"}).err, "");
  EXPECT_THAT(Pcal({"-wf", "-labelRoot", "Step", "M.tla"}).out, HasSubstr("up to date"));
  EXPECT_NE(WarningsAfter("free > 0", "free > 1"), "");
  ASSERT_EQ(Pcal({"Pool.tla"}).exit, 0);
  EXPECT_EQ(Parse({"Pool.tla"}).err, "");
  EXPECT_THAT(Read("Pool.tla"), Not(HasSubstr("chksum")));
}

TEST_F(Translations, PcalLeavesAWrongFileAlone) {
  for (const char* body :
       {"A == 1", "(* --algorithm M { { print 1 + } } *)", "(* --algorithm M { { skip } } *)\nVARIABLE x",
        "(* --algorithm M { { skip } } *)\n\\* BEGIN TRANSLATION\nA == 1",
        "\\* BEGIN TRANSLATION\n(* --algorithm M { { skip } } *)\n\\* END TRANSLATION"}) {
    WriteModule("M", body);
    const std::string before = Read("M.tla");
    EXPECT_EQ(Pcal({"M.tla", "--json"}).json()["exit"], 3) << body;
    EXPECT_EQ(Read("M.tla"), before);
  }
}

}  // namespace
}  // namespace kelpie::tlc::pluscal_test
