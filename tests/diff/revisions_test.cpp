// Two revisions of a specification over the same traces.
#include "tests/diff/diff_fixture.h"
#include "tests/support/golden.h"
#include "tests/support/places.h"

namespace kelpie::cli::revisions_test {
namespace {

class RevisionsDiffTest : public DiffTest {
 protected:
  VerbRun DiffRevisions(const std::string& base, const std::string& head, Lines more) {
    more.insert(more.begin(), {"--base-spec", WriteBank("old", base), "--head-spec", WriteBank("new", head)});
    return Diff(std::move(more));
  }
  static std::string WithLimit(const std::string& limit) { return Replaced(kBank, "n <= 100", "n <= " + limit); }
};

TEST_F(RevisionsDiffTest, NamesTheConjunctThatChangesAVerdict) {
  const Lines traces = {
      WriteLines("a.jsonl", {Deposit("a1", 5)}), WriteLines("b.jsonl", {Double("a1"), Deposit("a1", 50)}),
      WriteLines("c.jsonl", {Deposit("a1", 50), Deposit("a1", 150)}), WriteLines("d.jsonl", {End("r")})};
  const VerbRun run = DiffRevisions(kBank, WithLimit("10"), traces);
  EXPECT_EQ(run.exit, 1);
  EXPECT_TRUE(kelpie::test::CompareGolden(std::string(kSourceDir) + "/tests/diff/testdata/changed_verdicts.txt",
                                          Replaced(run.out, Path(""), "")));
  const nlohmann::json back =
      DiffRevisions(WithLimit("10"), kBank, {traces[1], "--json", "--html", Path("a.html")}).json();
  EXPECT_EQ(back["traces"][0]["change"], "newly_accepted");
  EXPECT_EQ(back["traces"][0]["base"]["conjunct"], "n <= 10");
  EXPECT_THAT(Read("a.html"), testing::HasSubstr("n &lt;= 10"));
}

TEST_F(RevisionsDiffTest, MovedLinesChangeNothing) {
  const std::string trace = WriteLines("a.jsonl", {Deposit("a1", 150)});
  EXPECT_TRUE(Ends(DiffRevisions(kBank, Replaced(kBank, "Init ==", "\n\nInit =="), {trace}), 0, "no verdict changes"));
}

TEST_F(RevisionsDiffTest, ABaseWithoutAModelFileHasTheHeads) {
  const std::string base = Write("bare/Bank.tla", Replaced(WithLimit("10"), "REQUESTS", "STRING"));
  EXPECT_TRUE(Ends(
      Diff({"--base-spec", base, "--head-spec", Path("spec/Bank.tla"), WriteLines("a.jsonl", {Deposit("a1", 50)})}), 1,
      "newly accepted"));
}

TEST_F(RevisionsDiffTest, AnInconclusiveCheckIsNoPass) {
  const std::string trace =
      WriteLines("a.jsonl", {"{'kind':'lost'}", Line("Look", "'who':'eve'", "'reads':{'mode':'never'}")});
  const std::string small = Replaced(Replaced(kBank, "REQUESTS", "{}"), "1..200", "{}");
  const std::string growing = Replaced(small, "(2 * @) % 1009", "2 * @");
  EXPECT_TRUE(Ends(DiffRevisions(growing, growing, {trace}), 2, "is not known on 1"));
}

TEST_F(RevisionsDiffTest, EachRevisionNeedsAMappingThatExtendsIt) {
  const std::string mapping =
      "---- MODULE M ----\nEXTENDS Bank\nVARIABLE event\nMapping == Deposit(event.to, event.sum)\n====\n";
  const Lines arguments = {WriteLines("a.jsonl", {"{'to':'a1','sum':50}"}), "--map", Write("new/M.tla", mapping)};
  EXPECT_TRUE(Ends(DiffRevisions(kBank, WithLimit("10"), arguments), 3, "copy the mapping"));
  Write("old/M.tla", mapping);
  EXPECT_TRUE(Ends(DiffRevisions(kBank, WithLimit("10"), arguments), 1, "newly rejected"));
}

TEST_F(RevisionsDiffTest, BadInput) {
  const std::string trace = WriteLines("a.jsonl", {Double("a1")});
  EXPECT_TRUE(Ends(DiffRevisions(kBank, WithLimit("Limit"), {trace}), 3, "new/Bank.tla:7"));
  EXPECT_TRUE(
      Ends(DiffRevisions(Replaced(kBank, "Double", "Twice"), kBank, {trace}), 3, "revision: " + Path("old/Bank.tla")));
  EXPECT_TRUE(Ends(DiffRevisions(kBank, kBank, {}), 3, "TRACE is required"));
  EXPECT_TRUE(Ends(Diff({"--base-spec", Path("spec/Bank.tla"), trace}), 3, "both required"));
}

}  // namespace
}  // namespace kelpie::cli::revisions_test
