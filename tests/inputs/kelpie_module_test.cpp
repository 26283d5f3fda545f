// The built-in module Kelpie: patterns, the place of a line, LogLines and Repeat.
#include "tests/inputs/inputs_fixture.h"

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
  EXPECT_TRUE(Exits(Map(kTextRules, "starting\nlocked by a\nunlocked by a\nlocked by b\n"), 0, "3 events"));
  EXPECT_TRUE(Exits(Map(kTextRules, "starting\nlocked by a\nunlocked by b\n"), 1, "app.log:3"));
}

TEST_F(KelpieModule, LogFieldsReadsPlainText) {
  const std::string log = "locked by a\nlocked by b\nunlocked by a\n";
  const std::string rules = kTextRules;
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
  const std::string rule = R"(Mapping == Matches(event.text, "lock") /\ Acquire("a"))";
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

}  // namespace
}  // namespace kelpie::cli::kelpie_module_test
