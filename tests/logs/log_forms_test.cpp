// Verdicts on logs in the forms that collectors and spreadsheets give them, and `kelpie lines`.
#include "tests/logs/inputs_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::log_forms_test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class LogForms : public InputsTest {
 protected:
  void SetUp() override {
    InputsTest::SetUp();
    UseSpec(R"(VARIABLE cell
Init == cell = 0
Get(v) == cell = v /\ UNCHANGED cell
Set(v) == cell' = v
Next == \E v \in 0..3 : Get(v) \/ Set(v))",
            "Integers, Sequences, Kelpie");
  }
  std::string MappingWith(const std::string& fields) {
    return WriteMapping(rules_ + (fields.empty() ? "" : "\nLogFields == " + fields));
  }
  VerbRun Map(const std::string& text, const std::string& fields = "<<>>", std::vector<std::string> more = {}) {
    more.insert(more.end(), {"--map", MappingWith(fields)});
    return CheckFile(Write("log", text), std::move(more));
  }
  // Each is "client op value start end".
  VerbRun Operations(const std::vector<std::string>& lines, const std::string& more_keys = ", node |-> event.c") {
    std::string text = "c op v from to ok\n";
    for (const std::string& line : lines) text += line + (std::ranges::count(line, ' ') == 4 ? " ok\n" : "\n");
    std::ranges::replace(text, ' ', ',');
    return Map(text, "[start |-> event.from, end |-> event.to, outcome |-> event.ok" + more_keys + "]");
  }

  std::string rules_ = R"(\/ event.op = "set" /\ Set(event.v)
\/ event.op = "get" /\ Get(event.v))";
};

TEST_F(LogForms, EachFormHasTheViolationInItsLastLine) {
  rules_ += "\nIgnoredLines == event.op = \"stats\"";
  for (const std::string text : {
           "op=set v=1\nop=get v=2 lease={\"op\":\"none\"}\n",
           "INFO op=set v=1 done\nINFO op=get {\"v\":2} done\n",
           "v;op\r2;get\r",
           (R"({"log":"op=set v=1\n","stream":"stdout"})"
            "\n"
            R"({"log":"{\"op\":\"get\",\"v\":2}\n","stream":"stdout"})"),
           "2025-03-01T10:00:00Z stdout P {\"op\":\"get\",\n2025-03-01T10:00:00Z stdout F \"v\":2}\n",
           "{\"op\":\"stats\",\"v\":NaN,\"n\":1,\"n\":2}\n{\"op\":\"get\",\"v\":2,\"v\":2}\n",
       }) {
    for (const std::string fields : {"", "<<>>"}) EXPECT_TRUE(Exits(Map(text, fields), 1, "log:2")) << text << fields;
  }
}

TEST_F(LogForms, ARuleAboutTextGetsALineThatHasFields) {
  rules_ = R"(Matches(event.text, "got two") /\ Get(2)
IgnoredLines == event.text = "n,what")";
  for (const std::string line : {"got two {\"ms\":1}", "ms=1 got two", "got two {:ms 1}", "1,got two"})
    EXPECT_TRUE(Exits(Map("n,what\n" + line + "\n"), 1, "log:2")) << line;
}

TEST_F(LogForms, AMappingMayTellTextFromStructure) {
  rules_ =
      R"(IF "text" \in DOMAIN event THEN Matches(event.text, "got two") /\ Get(2) ELSE event.op = "get" /\ Get(event.v))";
  rules_ += "\nIgnoredLines == event.text = \"up\"";
  const std::string fields = R"(IF "text" \in DOMAIN event THEN <<>> ELSE [seq |-> event.v])";
  EXPECT_TRUE(Exits(Map("up\nINFO {\"op\":\"get\",\"v\":1}\n"), 1, "log:2"));
  EXPECT_TRUE(Exits(Map("up\ngot two {\"op\":\"x\"}\n"), 1, "log:2"));
  EXPECT_TRUE(Exits(Map("op=get v=0\nop=get v=0\n", fields), 3, "does not increase"));
}

TEST_F(LogForms, ARuleAboutTheWrapperStillReadsIt) {
  rules_ = R"(Matches(event.log, "two\\n") /\ event.time = "outer" /\ Get(2))";
  EXPECT_TRUE(Exits(Map(R"({"log":"time=inner two\n","stream":"stdout","time":"outer"})", ""), 1, "log:1"));
}

TEST_F(LogForms, AFieldWithoutASingleValueIsBadInputOnlyIfARuleNeedsIt) {
  rules_ += kSkipsOthers;
  const std::string set = "{\"op\":\"set\",\"v\":1}\n";
  EXPECT_TRUE(Exits(Map(set + R"({"op":"get","v":1,"n":1,"n":2})", "<<>>", {"--strict"}), 0));
  for (const std::string line :
       {R"({"op":"stats","op":"get","v":2})", R"({"op":"get","v":1,"v":2})", "op=get op=x v=2"}) {
    for (const std::string fields : {"", "<<>>"})
      EXPECT_TRUE(Exits(Map(set + line + "\n", fields), 3, "no single value")) << line << fields;
  }
  const std::string text = "up\nready\nidle\nop=set v=1\n";
  EXPECT_TRUE(Exits(Map(text + "INFO {\"op\":\"get\",\"v\":2,\"who\n"), 3, "no single value"));
  EXPECT_TRUE(Exits(Map(text + "INFO {\"op\":\"stats\",\"who\n"), 2, "[damaged-line]"));
  rules_ = R"(event.at.op = "get" /\ Get(2))";
  EXPECT_TRUE(Exits(Map(R"({"at":{"op":"x","op":"get"}})"), 3, "no single value"));
}

TEST_F(LogForms, ALogThatRunsBackwardsIsNamed) {
  const std::string backwards = "ts=1700000009 op=get v=1\nts=1700000008 op=set v=1\nts=1700000007 op=get v=0\n";
  EXPECT_TRUE(Exits(Map(backwards), 2, "log:2: the log runs backwards"));
  EXPECT_TRUE(Exits(Map(backwards, "[time |-> event.ts, clock_error |-> 0]", {"--strict"}), 0));
  EXPECT_TRUE(Exits(Map(backwards, "[time |-> event.ts, clock_error |-> 0]", {"--order", "file"}), 3,
                    "log:2: error[time-order]"));
  const std::string jitter = "at=5 op=set v=1\nat=4 op=get v=1\nat=6 op=get v=1\n";
  EXPECT_TRUE(Exits(Map(jitter, "[time |-> event.at, clock_error |-> 1]", {"--strict"}), 0));
  EXPECT_TRUE(Exits(Map(jitter, "[time |-> event.at]", {"--strict"}), 2, "[time-goes-back]"));
  EXPECT_TRUE(Exits(Map("at=5 op=set v=1\nat=noon op=get v=1\n", "[time |-> event.at]", {"--strict"}), 0));
}

TEST_F(LogForms, FilesAreNodesByAGuessThatTheReportStates) {
  Write("run/a.log", "op=get v=1\n");
  Write("run/b.log", "op=set v=1\n");
  const auto check = [this](const std::string& fields) {
    return CheckFile(Path("run"), {"--map", MappingWith(fields), "--strict"});
  };
  const VerbRun guessed = check("<<>>");
  EXPECT_EQ(guessed.exit, 2);
  EXPECT_THAT(guessed.out, Mentions("a.log, b.log", "[guessed-nodes]"));
  Write("run/a-1.log", "op=get v=1\n");
  EXPECT_TRUE(Exits(check("<<>>"), 2, "[guessed-nodes]"));
  const VerbRun confirmed = check("[node |-> LineFile]");
  EXPECT_TRUE(Exits(confirmed, 0));
  EXPECT_THAT(confirmed.out, Not(HasSubstr("warning")));
}

TEST_F(LogForms, AClockMayBePairs) {
  const auto lines = [](const std::string& seen) {
    return R"({"node":"a","op":"set","v":1,"vclock":[["a",1]]})"
           "\n"
           R"({"node":"b","op":"get","v":0,"vclock":[)" +
           seen + R"(["b",1]]})";
  };
  for (const std::string fields : {"", "[node |-> event.node, vclock |-> event.vclock]"}) {
    std::vector<std::string> order;
    if (fields.empty()) order = {"--order", "causal"};
    EXPECT_TRUE(Exits(Map(lines(""), fields, order), 0)) << fields;
    EXPECT_TRUE(Exits(Map(lines(R"(["a",1],)"), fields, order), 1, "log:2")) << fields;
  }
  EXPECT_TRUE(Exits(Map(lines(R"(["b",2],)"), "[node |-> event.node, vclock |-> event.vclock]"), 3, "each node once"));
  const std::string tuples = R"({"op":"get","v":0,"id":2,"c":[[["p",1],1],[["p",2],1]]})"
                             "\n"
                             R"({"op":"set","v":1,"id":1,"c":[[["p",1],1]]})";
  EXPECT_TRUE(Exits(Map(tuples, R"([node |-> <<"p", event.id>>, vclock |-> event.c])"), 1, "log:1"));
}

TEST_F(LogForms, ALineMayBeAWholeOperation) {
  for (const std::string keys : {", node |-> event.c", ""}) {
    EXPECT_TRUE(Exits(Operations({"a get 2 10 30", "b set 2 15 20"}, keys), 0)) << keys;
    EXPECT_TRUE(Exits(Operations({"b set 2 15 20", "a get 2 10 14"}, keys), 1, "log:3")) << keys;
    EXPECT_TRUE(Exits(Operations({"b set 2 15 20", "a get 2 10 15"}, keys), 0)) << keys;
    EXPECT_TRUE(Exits(Operations({"b set 2 15 20", "a get 2 10 14"}, keys + ", clock_error |-> 1"), 0)) << keys;
    EXPECT_TRUE(Exits(Operations({"b set 2 15 20", "a get 2 10 13"}, keys + ", clock_error |-> 1"), 1)) << keys;
  }
  // A client that calls at the time of its last return has seen that return, unless its operations overlap.
  EXPECT_TRUE(Exits(Operations({"a set 1 0 5", "a get 0 5 5"}), 1, "log:3"));
  EXPECT_TRUE(Exits(Operations({"a set 1 0 5", "a get 0 5 5", "a get 0 1 2"}), 0));
  EXPECT_TRUE(Exits(Operations({"a set 1 0 5 failed", "b get 1 6 7"}), 1));
  for (const std::string set : {"a set 1 0 5 unknown", "a set 1 0 "})
    EXPECT_TRUE(Exits(Operations({set, "b get 0 6 7", "b get 1 8 9"}), 0)) << set;
  EXPECT_TRUE(Exits(Operations({"a set 1 5 4"}), 3, "not before `start`"));
  EXPECT_TRUE(Exits(Operations({"a set 1 4 5"}, ", kind |-> \"call\""), 3, "`start` and `end`"));
}

TEST_F(LogForms, TheFirstRowOfATableWithoutAHeaderIsChecked) {
  EXPECT_TRUE(Exits(Map("op,v\nset,1\nget,1\n"), 0, "2 events (0 ignored)"));
  rules_ = R"(\/ Matches(event.text, ",fill,") /\ Set(3)
\/ Matches(event.text, ",get,0") /\ Get(0))";
  EXPECT_TRUE(Exits(Map("ann,fill,none\nbob,get,0\ncat,get,0\n"), 1, "log:2"));
  EXPECT_TRUE(Exits(Call(RunLines, {Path("log")}), 0, R"(log:1: [text |-> "ann,fill,none"])"));
}

constexpr const char* kPairedByNode = "[node |-> event.c, kind |-> event.t]";

TEST_F(LogForms, ACallAndAReturnHaveTheirText) {
  rules_ = R"(Matches(event.call.text, "op=get") /\ Get(IF Matches(event.return.text, "empty") THEN 0 ELSE 1))";
  EXPECT_TRUE(Exits(Map("c=a t=call op=get\nc=a t=return is=empty\n", kPairedByNode), 0));
  EXPECT_TRUE(Exits(Map("c=a t=call op=get\nc=a t=return is=full\n", kPairedByNode), 1));
  // The test for plain text keeps its meaning, and the text of a line that has no structure stays.
  rules_ = R"(/\ "text" \in DOMAIN event.return
/\ Get(IF "text" \in DOMAIN event.call THEN Len(event.call.text) ELSE 0))";
  EXPECT_TRUE(Exits(Map("c=a t=call\ndone: c=a t=return\n", kPairedByNode), 0));
  EXPECT_TRUE(Exits(Map("begin: c=a t=call\ndone: c=a t=return\n", kPairedByNode), 1));
}

TEST_F(LogForms, AMappingThatCanNoticeTheTextGetsTheLineWithoutIt) {
  for (const std::string test : {R"(\A f \in {"text"} : f \notin DOMAIN event)", R"(event \in [v : {0}])",
                                 R"(LET Keys(r) == DOMAIN r IN Keys(event) = {"v"})", "<<event>> = <<[v |-> 0]>>"}) {
    rules_ = "Get(IF " + test + " THEN event.v ELSE 1)";
    EXPECT_TRUE(Exits(Map("v=0\n"), 0)) << test;
  }
  // A test for other fields, even through operators, does not hide the text.
  rules_ = R"(LET Has(line, f) == f \in DOMAIN line
IN Has(event, "v") /\ Get(IF Matches(event.text, "v=0") THEN 0 ELSE 1))";
  EXPECT_TRUE(Exits(Map("v=0\n"), 0));
}

TEST_F(LogForms, AKeyThatAReturnRepeatsHasNoValue) {
  for (const std::string result : {"event.v", "event.return.v"}) {
    rules_ = R"(\/ event.op = "set" /\ Set(1)
\/ event.op = "get" /\ Get()" +
             result + ")";
    for (const std::string call : {"c=a t=call op=get\n", "c=a t=call op=get v=1\n"}) {
      const std::string begun = "c=a t=call op=set\nc=a t=return w=1 w=2\n" + call;
      EXPECT_TRUE(Exits(Map(begun + "c=a t=return v=1 v=1\n", kPairedByNode), 0)) << result << call;
      const VerbRun repeated = Map(begun + "c=a t=return v=1 v=2\n", kPairedByNode);
      EXPECT_NE(repeated.exit, 0) << result << call;
      EXPECT_THAT(repeated.out, Mentions("\"v\"", "no single value")) << result << call;
    }
  }
}

TEST_F(LogForms, LinesShowsWhatAMappingSees) {
  rules_ += kSkipsOthers;
  const std::string log = Write("log", "op=set v=1 c=a t=call\nop=set c=a t=return w=null\nup \"a\"\n");
  EXPECT_EQ(Call(RunLines, {log}).out,
            log +
                R"(:1: [c |-> "a", op |-> "set", t |-> "call", text |-> "op=set v=1 c=a t=call", v |-> 1])"
                "\n" +
                log +
                R"(:2: [c |-> "a", op |-> "set", t |-> "return", text |-> "op=set c=a t=return w=null", w |-> null])"
                "\n" +
                log +
                R"(:3: [text |-> "up \"a\""])"
                "\n");
  const VerbRun mapped = Call(RunLines, {log, "--map", MappingWith("[node |-> event.c, kind |-> event.t]")});
  EXPECT_TRUE(Exits(mapped, 0, "  node: \"a\"\n  kind: \"return\"\n  rules: Set(v = 1)\n"));
  EXPECT_TRUE(Exits(mapped, 0, "return |-> [c |-> \"a\""));
  EXPECT_TRUE(Exits(mapped, 0, "  rules: ignored\n"));
  EXPECT_EQ(Call(RunLines, {Write("one", "{\"a\\nb\":1}"), "--json"}).json()["event"]["a\nb"], 1);
  EXPECT_TRUE(Exits(Call(RunLines, {Path("one")}), 0, R"(["a\nb" |-> 1])"));
  EXPECT_TRUE(Exits(Call(RunLines, {Write("bad", "{\"a\":1}\n{\"a\":,}\n")}), 3, "bad:2"));
  CopyRelease();
  EXPECT_TRUE(Exits(Call(RunLines, {Path("tickets.ktrace")}), 0, "action |-> \"Pay\""));
}

TEST_F(LogForms, MessagesHelpToFindAField) {
  rules_ += kSkipsOthers;
  EXPECT_TRUE(Exits(Map("op=other\n"), 3, "kelpie lines " + Path("log")));
  EXPECT_THAT(Map(R"({"op":"get","x\n::warning::W":1})").out, Not(HasSubstr("\n::warning")));
}

}  // namespace
}  // namespace kelpie::cli::log_forms_test
