// Verdicts on logs as other programs write them: their own fields, their order, and LogFields.
#include "tests/logs/inputs_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::logs_test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class Logs : public InputsTest {
 protected:
  static constexpr const char* kRules = R"(\/ event.op = "lock" /\ Acquire(event.who)
\/ event.op = "unlock" /\ Release(event.who))";

  void SetUp() override {
    InputsTest::SetUp();
    UseSpec(R"(VARIABLE holder
Init == holder = {}
Acquire(c) == holder = {} /\ holder' = {c}
Release(c) == holder = {c} /\ holder' = {}
Next == \E c \in {"a", "b"} : Acquire(c) \/ Release(c))");
  }
  // "+a" locks and "-a" unlocks; what follows are more fields.
  static std::string Lines(const std::vector<std::string>& lines) {
    std::string text;
    for (const std::string& line : lines) {
      text += std::string(R"({"op":")") + (line[0] == '+' ? "lock" : "unlock") + R"(","who":")" + line[1] + "\"" +
              (line.size() > 2 ? "," + line.substr(3) : "") + "}\n";
    }
    return text;
  }
  VerbRun Map(const std::string& path, const std::string& fields, std::vector<std::string> more = {}) {
    more.insert(more.end(), {"--map", WriteMapping(rules_ + (fields.empty() ? "" : "\nLogFields == " + fields))});
    return CheckFile(path, std::move(more));
  }
  VerbRun MapLines(const std::vector<std::string>& lines, const std::string& fields = "",
                   std::vector<std::string> more = {}) {
    return Map(Write("log", Lines(lines)), fields, std::move(more));
  }

  std::string rules_ = kRules;
};

TEST_F(Logs, ANodeFieldDoesNotHideAViolationInSilence) {
  const std::vector<std::string> lines = {R"(+a "node":"a")", R"(+b "node":"b")", R"(-a "node":"a")",
                                          R"(-b "node":"b")"};
  const VerbRun doubted = MapLines(lines);
  EXPECT_EQ(doubted.exit, 2);
  EXPECT_THAT(doubted.out, Mentions("log:2: ", "[file-order]"));
  EXPECT_TRUE(Exits(MapLines(lines, "", {"--order", "file"}), 1, "log:2"));
  EXPECT_TRUE(Exits(MapLines(lines, "<<>>"), 1, "log:2"));
  EXPECT_TRUE(Exits(MapLines(lines, "[node |-> event.node]"), 1, "log:2"));
  EXPECT_TRUE(Exits(MapLines(lines, R"([node |-> event.node, order |-> "causal"])"), 0));
  EXPECT_TRUE(Exits(MapLines(lines, R"([node |-> event.node, order |-> "causal"])", {"--order", "file"}), 1));
  EXPECT_TRUE(Exits(MapLines(lines, "[node |-> event.node]", {"--order", "causal"}), 0));
  EXPECT_THAT(MapLines(lines, "", {"--order", "causal"}).out, Not(HasSubstr("warning")));
}

TEST_F(Logs, ALogThatIsLegalAsWrittenHasNoWarning) {
  const std::vector<std::string> lines = {R"(+b "node":"b")", R"(-b "node":"b")", R"(+a "node":"a")"};
  const VerbRun run = MapLines(lines);
  EXPECT_TRUE(Exits(run, 0));
  EXPECT_THAT(run.out, Not(HasSubstr("warning")));
  EXPECT_TRUE(Exits(MapLines(lines, "", {"--order", "file", "--strict"}), 0));
}

TEST_F(Logs, AKindFieldDoesNotHideALineInSilence) {
  rules_ += kSkipsOthers;
  for (const std::string kind : {"mark", "end"}) {
    const std::vector<std::string> lines = {"+a", R"(+b "kind":")" + kind + "\"", "-a"};
    const VerbRun doubted = MapLines(lines);
    EXPECT_EQ(doubted.exit, 2);
    EXPECT_THAT(doubted.out, Mentions("log:2: ", "[withheld-line]"));
    EXPECT_TRUE(Exits(MapLines(lines, "", {"--strict"}), 2));
    EXPECT_TRUE(Exits(MapLines(lines, "<<>>"), 1, "log:2"));
  }
}

TEST_F(Logs, AReservedNameThatDoesNotFitIsTheLogsOwnInTheWholeFile) {
  const auto accepted = [this](const std::vector<std::string>& lines) {
    return MapLines(lines, "", {"--accept-doubt", "own-field"});
  };
  for (const std::string field :
       {R"("node":0)", R"("kind":"audit")", R"("seq":0)", R"("seq":7)", R"("outcome":"granted")", R"("args":[1])",
        R"("steps":3)", R"("header":"x")", R"("lost_count":1)"}) {
    EXPECT_TRUE(Exits(MapLines({"+a " + field, "-a " + field}), 2, "[own-field]")) << field;
    EXPECT_TRUE(Exits(accepted({"+a " + field, "+b " + field}), 1, "log:2")) << field;
  }
  // The line that does not fit comes after those that it changes.
  EXPECT_TRUE(Exits(accepted({"+a", R"(+b "kind":"mark")", R"(-a "kind":"audit")"}), 1, "log:2"));
  EXPECT_TRUE(Exits(accepted({R"(+a "kind":"mark")", "-a", R"(+a "kind":"audit")"}), 0, "log:3: the field `kind`"));
  EXPECT_TRUE(Exits(accepted({R"(+a "node":"a")", R"(+b "node":"b")", R"(-a "node":"a")", "-b"}), 1, "log:2"));
  EXPECT_TRUE(Exits(accepted({R"(+a "group":"staff")", R"(-a "group":"staff")"}), 0, "the field `group`"));
  rules_ = R"(event.kind = "audit" /\ event.node = 7 /\ Acquire(event.who))";
  EXPECT_TRUE(Exits(accepted({R"(+a "kind":"audit","node":7)"}), 0, "checked 1 event"));
}

TEST_F(Logs, WithoutAMappingAMisfitNamesItsField) {
  EXPECT_TRUE(Exits(CheckText(R"({"node":1,"action":"Acquire","args":["a"]})"), 0));
  EXPECT_TRUE(Exits(CheckText(R"({"seq":"x"})"), 3, "`seq`"));
}

TEST_F(Logs, VectorClocksOrderLinesThatStandAnywhere) {
  const std::string fields = "[node |-> event.at, vclock |-> event.clock]";
  std::vector<std::string> lines = {R"(-a "at":0,"clock":{"0":5})", R"(+b "at":1,"clock":{"0":7,"1":1})",
                                    R"(+a "at":0,"clock":{"0":2})", R"(-b "at":1,"clock":{"0":7,"1":2})"};
  EXPECT_TRUE(Exits(MapLines(lines, fields, {"--write-order", Path("order")}), 0));
  EXPECT_THAT(BytesOf(Path("order")), HasSubstr(R"("index":4,"node":"1","incarnation":0,"seq":2)"));
  EXPECT_TRUE(Exits(MapLines(lines, fields, {"--order", "file"}), 1, "log:1"));
  lines[0] = R"(-a "at":0,"clock":{"0":8,"1":1})";
  EXPECT_TRUE(Exits(MapLines(lines, fields, {"--html", Path("report.html")}), 1, "log:2"));
  lines[0] = R"(-a "at":0,"clock":{"0":5,"1":1})";
  EXPECT_TRUE(Exits(MapLines(lines, fields), 3, "order-cycle"));
  lines[0] = R"(-a "at":0)";
  EXPECT_TRUE(Exits(MapLines(lines, fields), 3, "`vclock` of LogFields has no value"));
}

TEST_F(Logs, SeqOrdersTheLinesOfANode) {
  const std::vector<std::string> lines = {R"(-a "n":20)", R"(+a "n":0)"};
  EXPECT_TRUE(Exits(MapLines(lines, R"([seq |-> event.n, order |-> "causal"])"), 0));
  EXPECT_TRUE(Exits(MapLines({R"(+a "n":20)", R"(-a "n":0)"}, "[seq |-> event.n]"), 3, "log:2"));
  EXPECT_TRUE(Exits(MapLines({R"(+a "n":0)", R"(-a "n":0)"}, R"([seq |-> event.n, order |-> "causal"])"), 3, "log:2"));
}

TEST_F(Logs, EachFileOfAFolderIsANodeAndTimesOrderThemBeyondTheClockError) {
  const auto write = [this](const std::vector<std::string>& times) {
    Write("run/a.log", Lines({"+a \"t\":" + times[0], "-a \"t\":" + times[1]}));
    Write("run/b.log", Lines({"+b \"t\":" + times[2], "-b \"t\":" + times[3]}));
  };
  const std::vector<std::vector<std::string>> overlapping_by_half = {
      {"1712630000", "1712630001.5", "1.712630001e+09", "1712630003"},
      {R"("2024-02-29T23:59:58Z")", R"("2024-03-01T02:00:00.25+02:00")", R"("2024-02-29 23:59:59,75")",
       R"("2024-03-01T00:00:09Z")"}};
  for (const std::vector<std::string>& times : overlapping_by_half) {
    write(times);
    const VerbRun unordered = Map(Path("run"), "", {"--order", "causal"});
    EXPECT_TRUE(Exits(unordered, 0, "checked 4 events"));
    EXPECT_TRUE(Exits(Map(Path("run"), "[time |-> event.t]"), 2, "[stamp-order]"));
    EXPECT_TRUE(Exits(Map(Path("run"), R"([time |-> event.t, clock_error |-> "0.5"])"), 0));
    EXPECT_TRUE(Exits(Map(Path("run"), R"([time |-> event.t, clock_error |-> "0.49"])"), 1, "b.log:1"));
  }
  write({"1", "\"noon\"", "2", "3"});
  EXPECT_TRUE(Exits(Map(Path("run"), "[time |-> event.t]"), 3, "a.log:2"));
}

TEST_F(Logs, AGroupIsOneStepWithTheFieldsOfItsLines) {
  EXPECT_TRUE(Exits(Map(Write("log", "group=g op=lock\ngroup=g who=a\nop=unlock who=a\n"), ""), 0));
  EXPECT_TRUE(
      Exits(Map(Write("log", "t=1 id=7 op=lock\nt=2 id=7 who=a\nop=unlock who=a\n"), "[group |-> event.id]"), 0));
}

TEST_F(Logs, LogFieldsThatCannotBeUsedAreNamed) {
  for (const auto& [fields, text] : std::vector<std::pair<std::string, std::string>>{
           {"[nod |-> event.who]", "unknown key nod"},
           {"3", "not supported"},
           {"[node |-> holder]", "reads the state"},
           {"[order |-> event.op]", "no order"},
           {"[clock_error |-> 1]", "no time stamp was found"},
           {"[kind |-> event.op]", "log:1"},
           {"[node |-> <<1>>]", "a string or an integer"},
           {"[node |-> event.op + 1]", "cannot be evaluated"},
           {R"([node |-> event.host, order |-> "causal"])", "`node` of LogFields has no value"}}) {
    EXPECT_TRUE(Exits(MapLines({"+a"}, fields), 3, text)) << fields;
  }
}

TEST_F(Logs, TextBetweenOwnEventsIsAnErrorUnlessItIsSkipped) {
  const std::string acquire = R"({"action":"Acquire","args":["a"]})";
  EXPECT_TRUE(Exits(CheckText("starting up\n" + acquire), 3, "\"starting up\""));
  EXPECT_TRUE(Exits(CheckText(acquire + "\nWARN reset\n"), 3, "--skip-text"));
  EXPECT_TRUE(Exits(CheckText("up\nINFO " + acquire + "\nlevel=warn\n", {"--skip-text"}), 0, ": 2 lines of text"));
  EXPECT_TRUE(Exits(CheckText("up\nINFO " + acquire + "\n" + acquire, {"--skip-text"}), 1, "trace:3"));
  EXPECT_TRUE(Exits(Map(Write("log", "up\nINFO " + Lines({"+a", "+b"})), "", {"--skip-text"}), 1, "log:3"));
}

TEST_F(Logs, ANumberThatJsonLacksGetsACureWithoutAMapping) {
  for (const std::string number : {"NaN", "Infinity"}) {
    EXPECT_TRUE(Exits(MapLines({"+a", R"(-a "load":)" + number}), 0));
    EXPECT_TRUE(Exits(CheckText(R"({"args":[)" + number + "]}\n"), 3, "NaN or Infinity"));
  }
}

TEST_F(Logs, ARuleMayTakeALineOfText) {
  rules_ = R"(event.text = "a has the lock" /\ Acquire("a")
IgnoredLines == event.text = "up")";
  EXPECT_TRUE(Exits(Map(Write("log", "up\na has the lock\na has the lock\n"), ""), 1, "log:3"));
}

class Histories : public Logs {
 protected:
  void SetUp() override {
    InputsTest::SetUp();  // NOLINT(bugprone-parent-virtual-call): this fixture has a specification of its own
    UseSpec(R"(VARIABLE cell
Init == cell = 0
Get(v) == cell = v /\ UNCHANGED cell
Set(v) == cell' = v
Next == \E v \in 0..3 : Get(v) \/ Set(v))");
    rules_ = R"(\/ event.f = "write" /\ Set(event.value)
\/ event.f = "read" /\ Get(event.value))";
  }
  // "process type f value"
  VerbRun History(const std::vector<std::string>& lines) {
    std::string text;
    for (const std::string& line : lines) {
      std::istringstream words(line);
      text += "{:time " + std::to_string(text.size());
      for (const char* key : {" :process ", " :type :", " :f :", " :value "}) {
        std::string word;
        words >> word;
        text += key + word;
      }
      text += "}\n";
    }
    return Map(Write("history.edn", text), R"([node |-> event.process,
  kind |-> IF event.process = "clock" THEN "step" ELSE IF event.type = "invoke" THEN "call" ELSE "return",
  outcome |-> CASE event.type = "fail" -> "failed" [] event.type = "info" -> "unknown" [] event.type = "ok" -> "ok"])");
  }
};

TEST_F(Histories, CallsAndReturnsArePairedByNode) {
  rules_ += "\nIgnoredLines == event.process = \"nemesis\"";
  EXPECT_TRUE(Exits(
      History({"0 invoke read nil", "1 invoke write 3", ":nemesis info start nil", "0 ok read 3", "1 ok write 3"}), 0));
  EXPECT_TRUE(
      Exits(History({"1 invoke write 3", "1 ok write 3", "0 invoke read nil", "0 ok read 0"}), 1, "history.edn:4"));
  EXPECT_TRUE(Exits(History({"1 invoke write 3", "1 invoke write 2"}), 3, "has not returned"));
  EXPECT_TRUE(Exits(History({"1 ok write 3"}), 3, "no open call"));
}

TEST_F(Histories, AJepsenHistoryNeedsNoLogFields) {
  const std::string write = "{:process 0 :type :invoke :f :write :value 3}\n{:process 0 :f :write :type :";
  const std::string read = "}\n{:process 1 :type :invoke :f :read}\n{:process 1 :type :ok :f :read :value 3}\n";
  EXPECT_TRUE(Exits(Map(Write("log", write + "ok" + read), ""), 0));
  EXPECT_TRUE(Exits(Map(Write("log", write + "fail" + read), ""), 1, "log:4"));
}

TEST_F(Histories, OutcomesDecideWhetherAnOperationTakesEffect) {
  const auto after = [this](const std::string& outcome) {
    return History({"1 invoke write 3", "1 " + outcome + " write :timed-out", "0 invoke read nil", "0 ok read 0",
                    "0 invoke read nil", "0 ok read 3"});
  };
  EXPECT_TRUE(Exits(after("info"), 0));
  EXPECT_TRUE(Exits(after("fail"), 1, "history.edn:6"));
}

TEST_F(Histories, AFieldOnWhichCallAndReturnDifferIsReadFromOneOfThem) {
  const std::vector<std::string> lines = {"1 invoke write 3", "1 ok write 0", "0 invoke read 1", "0 ok read 3"};
  EXPECT_TRUE(Exits(History(lines), 3, "event.call.value or event.return.value"));
  rules_ = R"(\/ event.f = "write" /\ Set(event.call.value)
\/ event.f = "read" /\ Get(event.return.value))";
  EXPECT_TRUE(Exits(History(lines), 0));
  EXPECT_TRUE(Exits(History({lines[0], lines[1], lines[2], "0 ok read 1"}), 1));
}

}  // namespace
}  // namespace kelpie::cli::logs_test
