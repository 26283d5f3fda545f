// Two runs by meaning, and the options of the verb.
#include "tests/diff/diff_fixture.h"
#include "tests/support/golden.h"
#include "tests/support/mentions.h"
#include "tests/support/places.h"
#include "trace/cli/trace_verbs.h"

namespace kelpie::cli::runs_test {
namespace {

using testing::HasSubstr;
using testing::Not;
using RunsDiffTest = DiffTest;

TEST_F(RunsDiffTest, OtherFormsOfOneValueAreEqual) {
  const std::string a = Write("a.itf.json", R"({"vars":["s","m","t"],"states":[{"s":{"#set":[1,2,{"#bigint":"3"}]},)"
                                            R"("m":{"#map":[["a",1],["b",2]]},"t":{"#tup":[1,2]}}]})");
  const std::string b = Write("b.itf.json", R"({"vars":["m","t","s"],"states":[{"s":{"#set":[3,2,1]},)"
                                            R"("m":{"b":2,"a":1},"t":{"#map":[[1,1],[2,2]]}}]})");
  const std::string c = Write("c.itf.json", Replaced(Read("b.itf.json"), "[2,2]", "[3,2]"));
  const std::string spec = Write("V.tla",
                                 "---- MODULE V ----\nVARIABLES s, m, t\n"
                                 "Init == s = {1, 2, 3} /\\ m = [a |-> 1, b |-> 2] /\\ t = <<1, 2>>\n"
                                 "Next == UNCHANGED <<s, m, t>>\n====\n");
  EXPECT_TRUE(Ends(Diff({a, b}), 0));
  EXPECT_TRUE(Ends(Diff({a, c}), 1));
  EXPECT_TRUE(Ends(Diff({"--spec", spec, a, b}), 0));
  EXPECT_TRUE(Ends(Diff({"--spec", spec, a, c}), 1, "t' is <<1, 2>> on the left"));
  EXPECT_EQ(DivergenceOf({Deposit("a1", 3, "'wall_ns':1")}, {"{'action':'Deposit','args':['a1',3],'wall_ns':9}"}),
            "equal");
}

TEST_F(RunsDiffTest, WithoutASpecificationBothProgramsPrintTheSame) {
  const Lines runs = {WriteLines("a.jsonl", {Deposit("a1", 1), Double("a1")}), WriteLines("b.jsonl", {Double("a1")})};
  for (Lines arguments : {Lines{}, Lines{"--json"}, Lines{"--context", "0", "--ignore", "args", "--lookahead", "1"}}) {
    arguments.insert(arguments.end(), runs.begin(), runs.end());
    const VerbRun literal = Call(trace::cli::RunDiff, arguments);
    EXPECT_EQ(literal.exit, 1);
    EXPECT_TRUE(Ends(Diff(arguments), 1, literal.out));
  }
}

TEST_F(RunsDiffTest, ShowsBothStepsAndBothStates) {
  const VerbRun run = DiffLines({Deposit("a1", 2), Deposit("a1", 3)}, {Deposit("a1", 2), Deposit("a1", 4)});
  EXPECT_TRUE(kelpie::test::CompareGolden(std::string(kSourceDir) + "/tests/diff/testdata/different_steps.txt",
                                          Replaced(run.out, Path(""), "")));
  EXPECT_TRUE(
      Ends(DiffLines({Deposit("a1", 2)}, {Deposit("a1", 150)}), 1, "the guard `n <= 100` is false (Bank.tla:7)"));
}

TEST_F(RunsDiffTest, OnlyStepsThatCommuteMayChangeTheirOrder) {
  EXPECT_EQ(DivergenceOf({Deposit("a1", 2), Double("a2")}, {Double("a2"), Deposit("a1", 2)}), "equal");
  EXPECT_EQ(DivergenceOf({Deposit("a1", 2), Deposit("a1", 3)}, {Deposit("a1", 3), Deposit("a1", 2)}), "equal");
  EXPECT_EQ(DivergenceOf({Deposit("a1", 2), Double("a1")}, {Double("a1"), Deposit("a1", 2)}), "reordered 1 1");
  // A later step that hides the difference does not make the two commute.
  const auto to = [](const std::string& mode) { return Line("Switch", "'m':'" + mode + "'"); };
  EXPECT_EQ(DivergenceOf({to("night"), to("closed"), to("day")}, {to("closed"), to("night"), to("day")}),
            "reordered 1 1");
}

TEST_F(RunsDiffTest, ConcurrentStepsHaveNoOrder) {
  const std::string deposit = Deposit("a1", 2, "'node':'x','hybrid_ns':100");
  const std::string early = Double("a1", "'node':'y','hybrid_ns':1");
  const std::string late = Double("a1", "'node':'y','hybrid_ns':200");
  const std::string caused = Double("a1", "'node':'y','incarnation':1,'causes':[['x',1,1]]");
  const std::string cause = Deposit("a1", 2, "'node':'x','incarnation':1");
  EXPECT_EQ(DivergenceOf({early, deposit}, {deposit, late}), "equal");
  EXPECT_EQ(DivergenceOf({early, deposit}, {cause, caused}), "equal");
  EXPECT_EQ(DivergenceOf({cause, caused}, {early, deposit}), "equal");
  EXPECT_EQ(DivergenceOf({early, deposit}, {deposit, late}, {"--order", "file"}), "reordered 1 1");
  const std::string header = "{'header':{'format':'kelpie.trace/1','clock_error_ns':10}}";
  EXPECT_EQ(DivergenceOf({header, early, deposit}, {header, deposit, late}), "reordered 2 2");
  // The order also leads through an event that is no step.
  const Lines through_mark = {Double("a1", "'node':'y','incarnation':1"),
                              "{'kind':'mark','node':'z','incarnation':1,'causes':[['y',1,1]]}",
                              Deposit("a1", 2, "'node':'x','incarnation':1,'causes':[['z',1,1]]")};
  EXPECT_EQ(DivergenceOf({cause, caused}, through_mark), "reordered 1 1");
}

TEST_F(RunsDiffTest, AnInsertedOrMissingStep) {
  const Lines run = {Deposit("a1", 1), Double("a1"), Deposit("a1", 2)};
  EXPECT_EQ(DivergenceOf(run, {run[0], Double("a2"), run[1], run[2]}), "only_right 0 2");
  EXPECT_EQ(DivergenceOf(run, {run[0], run[2]}), "only_left 2 0");
  EXPECT_TRUE(Ends(DiffLines(run, {run[0], run[1]}), 1, "the right run ends"));
}

TEST_F(RunsDiffTest, IdsArePairedAtTheirFirstUse) {
  const Lines run = {Begin("p"), Begin("q"), End("p", 1), End("q", 2)};
  const Lines renamed = {Begin("x"), Begin("y"), End("x", 1), End("y", 2)};
  EXPECT_TRUE(Ends(DiffLines(run, renamed), 0, R"(2 ids renamed: "p" is "x", "q" is "y")"));
  EXPECT_EQ(DivergenceOf(run, renamed, {"--no-ids"}), "changed 1 1");
  EXPECT_EQ(DivergenceOf(run, {Begin("y"), Begin("x"), End("x", 1), End("y", 2)}), "equal");
  EXPECT_EQ(DivergenceOf(run, {Begin("q"), Begin("p"), End("q", 1), End("p", 2)}), "equal");
  EXPECT_EQ(DivergenceOf(run, {Begin("x"), Begin("y"), End("x", 1), End("x", 2)}), "changed 4 4");
  // One id cannot stand for two.
  EXPECT_EQ(DivergenceOf({Begin("p"), End("p"), Begin("p"), End("p")}, {Begin("x"), End("x"), Begin("y"), End("y")}),
            "changed 3 3");
}

// The later steps of p look like those of y, but each End sets the mode, which fixes their order.
TEST_F(RunsDiffTest, IdsArePairedSoThatTheRealDifferenceComesFirst) {
  WriteBank("spec", Replaced(kBank, "open \\ {r} /\\ UNCHANGED <<balance, mode>>",
                             "open \\ {r} /\\ mode' = r /\\ UNCHANGED balance"));
  const auto run = [](const Lines& begun, const std::string& first, const std::string& second, int result) {
    return Lines{Begin(begun[0]), Begin(begun[1]), End(first),  Begin(first),  End(first, result),
                 Begin(first),    End(first, 7),   End(second), Begin(second), End(second, 3 - result),
                 Begin(second),   End(second, 7)};
  };
  const Lines left = run({"p", "q"}, "p", "q", 1);
  EXPECT_EQ(DivergenceOf(left, run({"x", "y"}, "x", "y", 2)), "changed 5 5");
  EXPECT_EQ(DivergenceOf(left, run({"y", "x"}, "x", "y", 2)), "changed 5 5");
}

TEST_F(RunsDiffTest, IdsThatLookAlikeForLongArePairedAgain) {
  const auto run = [](const Lines& begun, const Lines& ids) {
    Lines lines = {Begin(begun[0]), Begin(begun[1])};
    for (int i = 0; i < 6; ++i) lines.insert(lines.end(), {End(ids[0]), Begin(ids[0]), End(ids[1]), Begin(ids[1])});
    lines.insert(lines.end(), {End(ids[0], 1), End(ids[1], 2)});
    return lines;
  };
  EXPECT_EQ(DivergenceOf(run({"p", "q"}, {"p", "q"}), run({"y", "x"}, {"x", "y"})), "equal");
}

TEST_F(RunsDiffTest, ConstantsThatAgreeUnderTheRenamingGetNoNote) {
  const auto run = [](const std::string& a, const std::string& b, const std::string& more = "") {
    return Lines{
        "{'header':{'format':'kelpie.trace/1','constants':{'Accounts':['" + a + "','" + b + "'" + more + "]}}}",
        Deposit(a, 1), Deposit(b, 2), Double(a), Double(b)};
  };
  const VerbRun same = DiffLines(run("o1", "o2", ",'o3'"), run("p2", "p1", ",'p3'"));
  EXPECT_TRUE(Ends(same, 0, "2 ids renamed"));
  EXPECT_THAT(same.out, testing::Not(testing::HasSubstr("note")));
  const nlohmann::json notes = DiffLines(run("o1", "o2", ",'o3'"), run("p1", "p2"), {"--json"}).json()["notes"];
  ASSERT_EQ(notes.size(), 1U);
  EXPECT_THAT(notes[0].get<std::string>(), Mentions("headers", "constants.Accounts: "));
}

TEST_F(RunsDiffTest, IdsInsideOfValuesAreRenamedToo) {
  const auto run = [](const std::string& first, const std::string& second, const std::string& last) {
    return Lines{Begin(first), Begin(second, "'updates':{'open':{'#set':['" + first + "','" + second + "']}}"),
                 End(first, 0, "'updates':{'open':{'#set':['" + last + "']}}")};
  };
  EXPECT_EQ(DivergenceOf(run("p", "q", "q"), run("z", "b", "b")), "equal");
  EXPECT_EQ(DivergenceOf(run("p", "q", "q"), run("z", "b", "z")), "changed 3 3");
}

TEST_F(RunsDiffTest, NamesThatTheSpecificationTellsApartAreNoIds) {
  const auto twice = [](const std::string& line) { return Lines{line, line}; };
  EXPECT_EQ(DivergenceOf(twice(Line("Switch", "'m':'night'")), twice(Line("Switch", "'m':'closed'"))), "changed 1 1");
  EXPECT_EQ(DivergenceOf(twice(Line("Look", "'who':'a1'")), twice(Line("Look", "'who':'eve'"))), "changed 1 1");
  EXPECT_EQ(DivergenceOf(twice(Line("Look", "'who':'a1'")), twice(Line("Look", "'who':'a2'"))), "equal");
}

TEST_F(RunsDiffTest, ANameThatDiffersInOneStepOnlyIsAChangedValue) {
  EXPECT_EQ(DivergenceOf({Double("a1"), Begin("p")}, {Double("a1"), Begin("x")}), "changed 2 2");
  EXPECT_EQ(DivergenceOf({Double("a1"), Begin("p")}, {Double("a1"), Begin("x")}, {"--id", "r"}), "equal");
  EXPECT_TRUE(Ends(DiffLines({Begin("p"), Double("a1"), End("p")}, {Begin("x"), Double("a1"), End("p")}), 1,
                   R"(r is "p" on the left and "x" on the right)"));
}

TEST_F(RunsDiffTest, IntegersAreIdsOnRequest) {
  WriteBank("spec", Replaced(kBank, "REQUESTS", "Nat"));
  const auto run = [](int first, int second, int ended) {
    const std::string both = std::to_string(first) + "," + std::to_string(second);
    return Lines{Line("Begin", "'r':" + std::to_string(first)),
                 Line("Begin", "'r':" + std::to_string(second), "'updates':{'open':{'#set':[" + both + "]}}"),
                 Line("End", "'r':" + std::to_string(ended) + ",'n':1"),
                 Line("End", "'r':" + std::to_string(second) + ",'n':2")};
  };
  EXPECT_EQ(DivergenceOf(run(1, 2, 1), run(71, 70, 71)), "changed 1 1");
  EXPECT_EQ(DivergenceOf(run(1, 2, 1), run(71, 70, 71), {"--id", "r"}), "equal");
  EXPECT_EQ(DivergenceOf(run(1, 2, 1), run(71, 70, 70), {"--id", "r"}), "changed 3 3");
}

TEST_F(RunsDiffTest, IgnoredFieldsAreLeftOut) {
  EXPECT_EQ(DivergenceOf({Begin("p"), End("p", 1)}, {Begin("p"), End("p", 2)}, {"--ignore", "args.n"}), "equal");
}

TEST_F(RunsDiffTest, OperationsCommuteIfTheyOverlap) {
  const auto call = [](const std::string& node) {
    return "'node':'" + node + "','kind':'call','operation':'" + node + "'";
  };
  const auto end = [](const std::string& node, const std::string& more = "") {
    return "{'node':'" + node + "','kind':'return','operation':'" + node + "'" + more + "}";
  };
  const std::string deposit = Deposit("a1", 2, call("x"));
  const std::string twice = Double("a1", call("y"));
  const Lines in_order = {"--order", "file"};
  EXPECT_EQ(DivergenceOf({deposit, twice, end("x"), end("y")}, {twice, deposit, end("y"), end("x")}, in_order),
            "equal");
  EXPECT_EQ(DivergenceOf({deposit, end("x"), twice, end("y")}, {twice, end("y"), deposit, end("x")}, in_order),
            "reordered 2 2");
  EXPECT_EQ(DivergenceOf({deposit, end("x")}, {deposit, end("x", ",'outcome':'failed'")}), "changed 2 2");
  EXPECT_EQ(DivergenceOf({deposit}, {Deposit("a1", 3, call("x"))}), "changed 1 1");
}

TEST_F(RunsDiffTest, TheEventsOfAGroupAreOneStep) {
  const Lines group = {Line("Deposit", "'a':'a1'", "'group':'g'"), Line("Deposit", "'n':2", "'group':'g'")};
  EXPECT_EQ(DivergenceOf(group, {Deposit("a1", 2)}), "equal");
  EXPECT_EQ(DivergenceOf(group, {Deposit("a1", 3)}), "changed 2 1");
}

TEST_F(RunsDiffTest, AMappingDecidesWhatALineMeans) {
  const Lines map = {"--map", Write("spec/M.tla", R"(---- MODULE M ----
EXTENDS Bank
VARIABLE event
IgnoredLines == event.op \in {"noise", "other"}
Mapping == \/ event.op = "put" /\ Deposit(event.account, event.amount)
           \/ event.op = "grow" /\ Double(event.account) /\ balance'[event.account] >= event.least
====
)")};
  const auto log = [](int time, int amount, int least) {
    const std::string stamp = "{'ts':" + std::to_string(time) + ",'account':'a1',";
    return Lines{stamp + "'op':'noise'}", stamp + "'op':'put','amount':" + std::to_string(amount) + "}",
                 stamp + "'op':'grow','least':" + std::to_string(least) + "}"};
  };
  EXPECT_EQ(DivergenceOf(log(1, 2, 0), log(9, 2, 0), map), "equal");
  EXPECT_EQ(DivergenceOf(log(1, 2, 0), log(9, 3, 0), map), "changed 2 2");
  EXPECT_EQ(DivergenceOf(log(1, 2, 0), log(9, 2, 1), map), "changed 3 3");
  EXPECT_TRUE(Ends(DiffLines({"{'op':'noise'}"}, {"{'op':'other'}"}, map), 3, "no-steps"));
}

TEST_F(RunsDiffTest, ASpecificationThatOnlyOneRunNamesIsComparedToo) {
  Write("spec/Lamp.tla",
        "---- MODULE Lamp ----\nVARIABLE on\nInit == on = FALSE\nFlip == on' = ~on\nNext == Flip\n====\n");
  const std::string common = Double("a1", "'spec':'Bank'");
  const std::string left = WriteLines("spec/left.jsonl", {common});
  const std::string right = WriteLines("spec/right.jsonl", {common, "{'spec':'Lamp','action':'Flip'}"});
  EXPECT_TRUE(Ends(Diff({"--by-meaning", left, WriteLines("spec/again.jsonl", {common})}), 0, "equal under Bank"));
  EXPECT_TRUE(Ends(Diff({"--by-meaning", left, left}), 2, "[same-runs]"));
  EXPECT_TRUE(Ends(Diff({"--by-meaning", left, right}), 1, "differ under Lamp"));
}

TEST_F(RunsDiffTest, AStepBeyondTheWindowIsNotFound) {
  Lines left = {Double("a2")};
  for (int i = 0; i < 40; ++i) left.push_back(Deposit("a1", 1 + i));
  Lines right(left.begin() + 1, left.end());
  right.push_back(left.front());
  EXPECT_EQ(DivergenceOf(left, right), "equal");
  EXPECT_TRUE(Ends(DiffLines(left, right, {"--max-reorder", "16"}), 1, "--max-reorder"));
}

TEST_F(RunsDiffTest, UsersTextStaysText) {
  const std::string hostile = R"(</code><script>x</script>\u001b[31m)";
  const VerbRun run = DiffLines({Begin(hostile)}, {Double("a1")}, {"--html", Path("report.html")});
  EXPECT_THAT(run.out, Not(HasSubstr("\x1b")));
  EXPECT_THAT(Read("report.html"), HasSubstr("&lt;script&gt;"));
  EXPECT_THAT(Read("report.html"), Not(HasSubstr("<script>")));
}

TEST_F(RunsDiffTest, BadInput) {
  const Lines run = {Double("a1")};
  EXPECT_TRUE(Ends(DiffLines(run, {"{'action':'Triple'}"}), 3, "right.jsonl:1: error[unknown-action]"));
  EXPECT_TRUE(Ends(DiffLines(run, {run[0], "{'action':", run[0]}), 3, "right.jsonl:2"));
  EXPECT_EQ(DiffLines(run, {"{'action':'Triple'}"}, {"--json"}).json()["error"]["code"], "unknown-action");
  EXPECT_TRUE(Ends(DiffLines(run, run, {"--context", "2"}), 3, "--context does not apply"));
  EXPECT_TRUE(Ends(DiffLines(run, run, {"--html", Path("left.jsonl")}), 3));
  EXPECT_EQ(Read("left.jsonl"), run[0] + "\n");
  const std::string file = Path("left.jsonl");
  EXPECT_TRUE(Ends(Diff({file, file, "--html", Path("a.html")}), 3, "--html does not apply"));
  EXPECT_TRUE(Ends(Diff({file, file, "--by-meaning"}), 3, "no-spec"));
  EXPECT_TRUE(Ends(Diff({file, "-", "--spec", Path("spec/Bank.tla")}), 3, "not-a-file"));
  EXPECT_TRUE(Ends(Diff({file, file, file}), 3, "--base"));
  EXPECT_TRUE(Ends(Diff({file}), 3, "B is required"));
}

}  // namespace
}  // namespace kelpie::cli::runs_test
