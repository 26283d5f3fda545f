// The built-in module Kelpie: patterns, the place of a line, LogLines and Repeat.
#include "tests/logs/inputs_fixture.h"

namespace kelpie::cli::kelpie_module_test {
namespace {

class KelpieModule : public InputsTest {
 protected:
  static constexpr const char* kLock = R"(VARIABLE holder
Init == holder = {}
Acquire(c) == holder = {} /\ holder' = {c}
Release(c) == holder = {c} /\ holder' = {}
Next == \E c \in {"a", "b"} : Acquire(c) \/ Release(c)
)";
  static constexpr const char* kTextRules = R"x(Who == Captures(event.text, "by (\\w+)$")[1]
Mapping == \/ Matches(event.text, "\\blocked") /\ Acquire(Who)
           \/ Matches(event.text, "unlocked") /\ Release(Who)
)x";
  static constexpr const char* kStarting = "IgnoredLines == event.text = \"starting\"\n";
  static constexpr const char* kFirstLine = "IgnoredLines == LineNumber = 1\n";

  void SetUp() override {
    InputsTest::SetUp();
    UseSpec(kLock);
  }
  // The definitions begin in line 4 of M.tla.
  VerbRun MapFile(const std::string& definitions, const std::string& path, std::vector<std::string> more = {}) {
    const std::string module = "---- MODULE M ----\nEXTENDS S, Kelpie\nVARIABLE event\n" + definitions + "\n====\n";
    more.insert(more.end(), {"--map", Write("spec/M.tla", module)});
    return CheckFile(path, std::move(more));
  }
  VerbRun Map(const std::string& definitions, const std::string& log, std::vector<std::string> more = {}) {
    return MapFile(definitions, Write("app.log", log), std::move(more));
  }
  VerbRun Assume(const std::string& formula) {
    UseSpec(std::string(kLock) + "ASSUME " + formula, "Integers, Kelpie");
    return Explore({Path("spec/S.tla")});
  }
};

TEST_F(KelpieModule, PatternsSearchTheText) {
  for (const char* formula : {
           R"x(Matches("at term 3", "term \\d") /\ ~Matches("at term 3", "^term") /\ Matches("", ""))x",
           R"x(Matches(503, "^5") /\ Matches(TRUE, "^true$") /\ ~Matches(<<"a">>, "") /\ ~Matches({"a"}, "a"))x",
           R"x(Captures("a=1 b=22", "(\\w)=(\\d+)") = <<"a", "1">>)x",
           R"x(Captures("b", "(a)?(b)(?:c)?") = <<"", "b">>)x",
           R"x(Captures("b", "(a)") = <<>> /\ Captures("a", "a") = <<>> /\ Captures(<<"a">>, "(a)") = <<>>)x",
           R"x(Captures("né", "n(.)") = <<"é">>)x",
       }) {
    EXPECT_TRUE(Exits(Assume(formula), 0)) << formula;
    EXPECT_NE(Assume("~(" + std::string(formula) + ")").exit, 0) << formula;
  }
}

TEST_F(KelpieModule, RulesReadPlainText) {
  const std::string rules = std::string(kTextRules) + kStarting;
  EXPECT_TRUE(Exits(Map(rules, "starting\nlocked by a\nunlocked by a\nlocked by b\n"), 0, "3 events"));
  EXPECT_TRUE(Exits(Map(rules, "starting\nlocked by a\nunlocked by b\n"), 1, "app.log:3"));
}

TEST_F(KelpieModule, IgnoredTextIsListedByItsTemplate) {
  const VerbRun run =
      Map(std::string(kTextRules) + kSkipsOthers,
          "10:01 n1 sent a ping to n2\nlocked by a\n10:02 n2 sent a ping to n10\nport 80\n", {"--show-ignored"});
  EXPECT_TRUE(Exits(run, 0, R"(2 lines with text like "* sent a ping to *", first app.log:1)"));
  EXPECT_TRUE(Exits(run, 0, R"(1 line with text like "port *")"));
}

TEST_F(KelpieModule, LogFieldsReadsPlainText) {
  const std::string log = "locked by a\nlocked by b\nunlocked by a\n";
  const std::string rules = std::string(kTextRules) + kStarting;
  EXPECT_TRUE(Exits(Map(rules + R"(LogFields == [node |-> Who, order |-> "causal"])", "starting\n" + log), 0));
  EXPECT_TRUE(Exits(Map(rules + "LogFields == [node |-> Who]", log), 1, "app.log:2"));
}

TEST_F(KelpieModule, ABadPatternIsBadInput) {
  const VerbRun run = Map(R"x(Mapping == Matches(event.text, "(locked") /\ Acquire("a"))x", "locked\n");
  EXPECT_TRUE(Exits(run, 3, "does not compile: missing )"));
  EXPECT_TRUE(Exits(run, 3, "M.tla:4"));
  EXPECT_TRUE(Exits(run, 3, "RE2's syntax"));
  EXPECT_TRUE(Exits(Assume(R"x(Captures("a", "(a)" \o "\\1") = <<>>)x"), 3));
  EXPECT_TRUE(Exits(Assume(R"(Matches("a", 1))"), 3, "Matches expects a string"));
}

TEST_F(KelpieModule, TheUsersDefinitionsWin) {
  const std::string rule = R"(Mapping == Matches(event.text, "lock") /\ Acquire("a")
IgnoredLines == event.text = "locked")";
  const std::string log = "lock\nlocked\n";
  EXPECT_TRUE(Exits(Map(rule, log), 1));
  UseSpec(std::string(kLock) + "Matches(a, b) == a = b");
  EXPECT_TRUE(Exits(Map(rule, log), 0));
  UseSpec(kLock);
  Write("spec/Kelpie.tla", "---- MODULE Kelpie ----\nMatches(a, b) == a = b\n====\n");
  EXPECT_TRUE(Exits(Map(rule, log), 0));
}

TEST_F(KelpieModule, OperatorsOfMappingsHaveNoValueElsewhere) {
  for (const std::string name : {"LinePrefix", "LineFile", "LineNumber", "LogLines", "Repeat(TRUE, 1, 2)"}) {
    UseSpec("VARIABLE x\nInit == x = 0\nNext == x' = " + name, "Kelpie");
    EXPECT_TRUE(Exits(Explore({Path("spec/S.tla")}), 3, name.substr(0, name.find('('))));
  }
}

TEST_F(KelpieModule, ABadPatternIsFoundWhereNoLineReachesIt) {
  const std::string rules = std::string(kTextRules) + "Says(p) == Matches(event.text, p)\n";
  EXPECT_TRUE(Exits(Map(rules + R"(Unused == Says("[a"))", "locked by a\n"), 3, "M.tla:8"));
  EXPECT_TRUE(
      Exits(Map(rules + R"(LogFields == [node |-> Captures(event.text, "*")])", "locked by a\n"), 3, "M.tla:8"));
  // A computed one, beside a field that the line lacks.
  const std::string computed = R"x(Mapping == \/ Matches(event.text, "(" \o "a") = event.flag /\ Acquire("a")
           \/ event.text = "b" /\ Acquire("b"))x";
  UseSpec(kLock, "Sequences");
  EXPECT_TRUE(Exits(Map(computed, "b\n"), 3, "does not compile"));
}

TEST_F(KelpieModule, CapturesStandForModelValues) {
  UseSpec(R"(CONSTANT Client
VARIABLE holder
Init == holder = {}
Acquire(c) == holder = {} /\ holder' = {c}
Next == \E c \in Client : Acquire(c))");
  Write("spec/S.cfg", "INIT Init\nNEXT Next\nCONSTANT Client = {a, b}\n");
  const std::string rules = R"x(Who == Captures(event.text, "by (\\w+)")[1]
Mapping == IF Matches(event.text, "^locked") THEN Acquire(Who) ELSE Who \in holder)x";
  EXPECT_TRUE(Exits(Map(rules, "locked by a\nheld by a\n"), 0));
  EXPECT_TRUE(Exits(Map(rules, "locked by a\nheld by b\n"), 1));
}

// --- the place of a line

TEST_F(KelpieModule, RulesAndLogFieldsSeeThePrefix) {
  const std::string rules = std::string(kFirstLine) + R"x(Who == Captures(LinePrefix, "^\\[(\\w)\\]")[1]
Mapping == \/ event.op = "lock" /\ Acquire(Who) /\ DOMAIN event = {"op"}
           \/ event.op = "unlock" /\ LinePrefix = "[a] " /\ Release("a")
)x";
  const std::string log = "starting\n[a] {\"op\":\"lock\"}\n[b] \xff {\"op\":\"lock\"}\n[a] {\"op\":\"unlock\"}\n";
  EXPECT_TRUE(Exits(Map(rules + "LogFields == <<>>", log, {"--json"}), 1, "\"line\""));
  EXPECT_TRUE(Exits(Map(rules + "LogFields == <<>>", log), 1, "app.log:3"));
  EXPECT_TRUE(Exits(Map(rules + R"(LogFields == [node |-> Who, order |-> "causal"])", log), 0, "3 events"));
}

TEST_F(KelpieModule, RulesSeeTheFileAndNumberOfALine) {
  const std::string rules = std::string(kStarting) + R"x(Who == Captures(LineFile, "^(\\w)\\.log")[1]
Mapping == event.text = "step" /\ IF LineNumber = 3 THEN Acquire(Who) ELSE Release(Who)
)x";
  Write("logs/a.log", "starting\n\nstep\nstep\n");
  Write("logs/b.log", "starting\nstarting\nstep\n");
  EXPECT_TRUE(Exits(MapFile(rules, Path("logs"), {"--order", "causal"}), 0, "3 events"));
  EXPECT_TRUE(Exits(MapFile(rules + "LogFields == [node |-> Who, seq |-> LineNumber]", Path("logs")), 0, "3 events"));
  Write("logs/a.log", "starting\nstep\n");
  EXPECT_TRUE(Exits(MapFile(rules, Path("logs"), {"--order", "causal"}), 1, "a.log:2"));
}

TEST_F(KelpieModule, AnOperationHasThePlaceOfItsCall) {
  const std::string fields = std::string(kFirstLine) + "LogFields == [node |-> event.who, kind |-> event.type]\n";
  const std::string log = "starting\nI {\"who\":\"a\",\"type\":\"call\"}\nO {\"who\":\"a\",\"type\":\"return\"}\n";
  const std::string rule = R"(Mapping == event.who = "a" /\ Acquire("a") /\
  holder' = IF <<LinePrefix, LineFile, LineNumber>> = )";
  EXPECT_TRUE(Exits(Map(fields + rule + R"(<<"I ", "app.log", 2>> THEN {"a"} ELSE {})", log), 0));
  EXPECT_TRUE(Exits(Map(fields + rule + R"(<<"I ", "app.log", 3>> THEN {"a"} ELSE {})", log), 1));
}

// --- LogLines

class KelpieLogLines : public KelpieModule {
 protected:
  static constexpr const char* kRule = "Mapping == event.op = \"join\" /\\ Join(event.who)\n";
  static constexpr const char* kAll = "Named == {LogLines[i].who : i \\in DOMAIN LogLines}";
  static constexpr const char* kFirst = "Named == {LogLines[1].who, \"y\"}";
  static constexpr const char* kLog = "{\"op\":\"join\",\"who\":\"x\"}\n{\"op\":\"join\",\"who\":\"y\"}\n";

  void SetUp() override {
    KelpieModule::SetUp();
    UseSpec(R"(CONSTANT Client
VARIABLE absent
Init == absent = Client
Join(c) == c \in absent /\ absent' = absent \ {c}
Next == \E c \in Client : Join(c))");
    Write("spec/S.cfg", "INIT Init\nNEXT Next\nCONSTANT Client <- Named\n");
  }
  VerbRun Constants(const std::string& named, const std::string& log, std::vector<std::string> more = {}) {
    return Map(kRule + named, log, std::move(more));
  }
};

TEST_F(KelpieLogLines, GiveConstants) {
  EXPECT_TRUE(Exits(Constants(kAll, kLog), 0));
  EXPECT_TRUE(Exits(Constants(kFirst, kLog), 0));
  EXPECT_TRUE(Exits(Constants("Named == {LogLines[2].who}", kLog), 1, "app.log:1"));
  EXPECT_TRUE(Exits(Constants(kAll + std::string("\nLogFields == [seq |-> LogLines[1].n + LineNumber]"),
                              "{\"op\":\"join\",\"who\":\"x\",\"n\":1}\n"),
                    0));
}

TEST_F(KelpieLogLines, AreKnownToAnExpressionAtAnEvent) {
  const auto at_first = [&](const std::string& expression) {
    return Constants(kAll, kLog, {"--at", "1", "--eval", expression});
  };
  EXPECT_TRUE(Exits(at_first("<<Named, Client \\ absent>>"), 0, R"(<<{"x", "y"}, {"x"}>>)"));
  EXPECT_TRUE(Exits(at_first("event"), 3, "event"));
}

TEST_F(KelpieLogLines, AreAsWrittenFileAfterFile) {
  Write("logs/b.log", "{\"op\":\"join\",\"who\":\"x\",\"kind\":\"audit\"}\n");
  Write("logs/a.log.1", "old\n\n");
  Write("logs/a.log", "new\n");
  const std::string named = R"(Named == IF LogLines = <<[text |-> "old"], [text |-> "new"],
  [op |-> "join", who |-> "x", kind |-> "audit"]>> THEN {"x"} ELSE {})";
  EXPECT_TRUE(Exits(
      MapFile(kRule + named + "\nIgnoredLines == LineFile # \"b.log\"\nLogFields == [node |-> LineFile]", Path("logs")),
      0));
}

TEST_F(KelpieLogLines, HaveALimitThatTheFirstLineDoesNotReach) {
  std::string log = kLog;
  for (int i = 0; i < 10; ++i) log += "{\"op\":\"idle\",\"who\":\"x\"}\n";
  const std::string idle = "\nIgnoredLines == event.op = \"idle\"";
  EXPECT_TRUE(Exits(Constants(kAll + idle, log, {"--max-set", "12"}), 0));
  EXPECT_TRUE(Exits(Constants(kAll, log, {"--max-set", "11"}), 3, "more than 11 lines"));
  EXPECT_TRUE(Exits(Constants(kFirst + idle, log, {"--max-set", "11"}), 0));
}

TEST_F(KelpieLogLines, RefuseDamageAndALogThatMayGrow) {
  EXPECT_TRUE(Exits(Constants(kAll, kLog + std::string("{\"op\":]\n") + kLog), 3, "app.log:3"));
  EXPECT_TRUE(Exits(Constants(kAll, kLog, {"--checkpoint", Path("saved")}), 3, "may still grow"));
  EXPECT_TRUE(Exits(Constants(kFirst, kLog, {"--checkpoint", Path("saved")}), 0));
}

// --- Repeat

class KelpieRepeat : public KelpieModule {
 protected:
  void SetUp() override {
    KelpieModule::SetUp();
    UseSpec(kCounters);
  }
};

TEST_F(KelpieRepeat, AllowsExactlyTheCountsBetweenItsBounds) {
  for (int low = 0; low <= 3; ++low) {
    for (int high = low; high <= 3; high += 2) {
      for (int steps = 0; steps <= 4; ++steps) {
        const std::string line =
            "low=" + std::to_string(low) + " high=" + std::to_string(high) + " x=" + std::to_string(steps) + "\n";
        for (const std::string& bounds :
             {std::to_string(low) + ", " + std::to_string(high), std::string("event.low, event.high")}) {
          const VerbRun run = Map("Mapping == Repeat(IncX, " + bounds + ") /\\ x' = event.x", line);
          EXPECT_TRUE(Exits(run, low <= steps && steps <= high ? 0 : 1)) << bounds << " " << line;
        }
      }
    }
  }
}

TEST_F(KelpieRepeat, NestsInOtherForms) {
  const std::string own = R"(Mapping == Repeat(\E n : IncY(n), 2, 2) /\ y' = event.y)";
  EXPECT_TRUE(Exits(Map(own, "y=3\n"), 0)) << "each step has its own n";
  EXPECT_TRUE(Exits(Map(own, "y=5\n"), 1));
  const std::string composed = R"(Mapping == (Repeat(IncX, 0, 2) \cdot IncY(1)) /\ x' = event.x)";
  EXPECT_TRUE(Exits(Map(composed, "x=0\nx=2\nx=3\n"), 0));
  EXPECT_TRUE(Exits(Map(composed, "x=0\nx=3\n"), 1, "app.log:2"));
  const std::string of_state = R"(Mapping == Repeat(IncX, 1, x + 1) /\ x' = event.x)";
  EXPECT_TRUE(Exits(Map(of_state, "x=1\nx=3\nx=7\n"), 0));
  EXPECT_TRUE(Exits(Map(of_state, "x=1\nx=4\n"), 1, "app.log:2"));
}

TEST_F(KelpieRepeat, BadBoundsAndPlacesAreBadInput) {
  for (const std::string bounds : {"2, 1", "0, 65", "-1, 1", "event.n, 1", "0, 100 * event.n", "1, x"}) {
    const VerbRun run = Map("Mapping == event.n > 0 /\\ Repeat(IncX, " + bounds + ")", "n=2\n");
    EXPECT_TRUE(Exits(run, 3, "0 <= low <= high <= 64")) << bounds;
  }
  EXPECT_TRUE(Exits(Map(R"(Mapping == event.n > 0 /\ Repeat(IncX, 1, event.count))", "n=2\n"), 3, "no field count"));
  EXPECT_TRUE(Exits(Map(R"(Mapping == \A n \in {event.n} : Repeat(IncX, 1, 2))", "n=2\n"), 3, "Repeat stands inside"));
}

}  // namespace
}  // namespace kelpie::cli::kelpie_module_test
