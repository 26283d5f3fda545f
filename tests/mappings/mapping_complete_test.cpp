// Every part of what a mapping or an event says reaches the search, whatever form it has.
#include "tests/support/mapped_log_fixture.h"

namespace kelpie::cli::mapping_complete_test {

class MappingCompleteTest : public MappedLogTest {
 protected:
  void SetUp() override {
    MappedLogTest::SetUp();
    UseSpec(R"(VARIABLES clock, queue
vars == <<clock, queue>>
Init == clock = 0 /\ queue = <<>>
Tick == clock' = clock + 1 /\ UNCHANGED queue
Push(v) == queue' = Append(queue, v) /\ UNCHANGED clock
Pop == queue # <<>> /\ queue' = Tail(queue) /\ UNCHANGED clock
Next == Tick \/ Pop \/ \E v \in 0..3 : Push(v))");
  }
};

TEST_F(MappingCompleteTest, AnOptionalFieldMayBeFactoredOut) {
  const std::string mapping = R"(Mapping == /\ "now" \notin DOMAIN event \/ clock' = event.now
           /\ \/ event.op = "tick" /\ Tick
              \/ event.op = "pop" /\ Pop
              \/ event.op = "size" /\ Len(queue) = event.n)";
  EXPECT_TRUE(Gives(Map(mapping, {R"({"op": "tick"})", R"({"op": "pop"})"}), 1, {"at event 2"}));
  EXPECT_TRUE(Gives(Map(mapping, {R"({"op": "size", "n": 1})"}), 1));
  EXPECT_TRUE(Gives(Map(mapping, {R"({"op": "tick", "now": 1})", R"({"op": "tick", "now": 3})"}), 1, {"at event 2"}));
}

TEST_F(MappingCompleteTest, HiddenStepNeedsNoAction) {
  const auto hidden = [](const std::string& formula) {
    return "Mapping == clock = event.now\nHidden == [Tick |-> 1, Push |-> 1]\nHiddenStep == " + formula;
  };
  const std::vector<std::string> log = {R"({"now": 1})", R"({"now": 2})"};
  for (const char* formula : {"clock < 2", "TRUE", "event.now > 0", "clock' <= event.now", "clock < 2 /\\ Next"}) {
    EXPECT_TRUE(Gives(Map(hidden(formula), log, {"--witness", Path("witness")}), 0)) << formula;
    EXPECT_TRUE(Gives(Call(RunRecheck, {Path("witness")}), 0)) << formula;
  }
  for (const char* formula : {"clock < 1", "event.now = 1", "clock = 0 \\/ UNCHANGED vars"})
    EXPECT_TRUE(Gives(Map(hidden(formula), log), 1, {"at event 2"})) << formula;
}

TEST_F(MappingCompleteTest, CallsWithoutAReturnDifferByHiddenStep) {
  const std::string mapping = R"(LogFields == [node |-> event.p, kind |-> event.type]
Mapping == \/ event.f = "push" /\ Push(1)
           \/ event.f = "read" /\ clock = event.now /\ Len(queue) = event.size
Hidden == [Tick |-> 1]
HiddenStep == event.f = "push" /\ event.slow /\ Tick)";
  const std::string fast = R"({"p": 1, "type": "call", "f": "push", "slow": false})";
  const std::string slow = R"({"p": 2, "type": "call", "f": "push", "slow": true})";
  const std::string read = R"({"p": 3, "type": "step", "f": "read", "now": 1, "size": 1})";
  EXPECT_TRUE(Gives(Map(mapping, {fast, slow, read}), 0));
  EXPECT_TRUE(Gives(Map(mapping, {slow, fast, read}), 0));
  EXPECT_TRUE(Gives(Map(mapping, {fast, read}), 1));
}

TEST_F(MappingCompleteTest, AnOperatorMayPrimeAVariableOfTheMapping) {
  const std::string definitions = R"(VARIABLE last
Grows(v) == v' >= v
Via(v) == Grows(v)
Apply(Op(_), v) == Op(v)
LogInit == last = [c \in {"a"} |-> 0]
Mapping == Push(1) /\ last' = [last EXCEPT ![event.who] = event.id] /\ \A c \in {"a"} : )";
  const auto line = [](int id) { return R"({"who": "a", "id": )" + std::to_string(id) + "}"; };
  for (const char* formula : {"Grows(last[c])", "Via(last[c])", "Apply(Grows, last[c])", "Grows(last[c] + clock)",
                              "LET Up(v) == v' >= v IN Up(last[c])"}) {
    EXPECT_TRUE(Gives(Map(definitions + formula, {line(3), line(5)}), 0)) << formula;
    EXPECT_TRUE(Gives(Map(definitions + formula, {line(5), line(3)}), 1, {"at event 2"})) << formula;
  }
}

TEST_F(MappingCompleteTest, UnchangedMeansItsEquation) {
  const auto run = [&](const std::string& formula, int size) {
    return Map("View == <<clock, Len(queue) > 5>>\nMapping == IF event.op = \"size\" THEN Len(queue) = event.n ELSE " +
                   formula,
               {R"({"op": "other"})", R"({"op": "size", "n": )" + std::to_string(size) + "}"});
  };
  for (const char* formula : {"UNCHANGED View", "View' = View"}) {
    EXPECT_TRUE(Gives(run(formula, 1), 0)) << formula;
    EXPECT_TRUE(Gives(run(formula, 0), 1)) << formula;
  }
  for (const char* formula : {"UNCHANGED vars", "vars' = vars", "clock' = clock /\\ UNCHANGED queue"}) {
    EXPECT_TRUE(Gives(run(formula, 0), 0)) << formula;
    EXPECT_TRUE(Gives(run(formula, 1), 1)) << formula;
  }
}

TEST_F(MappingCompleteTest, TheSolverKeepsTheFormulasOfAnInitEvent) {
  UseSpec(R"(CONSTANT Shop
VARIABLES stock, open
Init == stock \in Nat /\ open \in Shop
Low == stock < 3
Reorder == Low /\ stock' = stock + 10 /\ UNCHANGED open
Next == Reorder)",
          "Shop = {north, south}");
  const auto run = [&](const std::string& formula, int above, std::vector<std::string> options = {}) {
    return Map("Above(n) == LET m == n + 1 IN stock >= m\nMapping == IF event.kind = \"init\" THEN " + formula +
                   " ELSE Reorder",
               {R"({"kind": "init", "args": {"at": "north", "above": )" + std::to_string(above) + "}}",
                R"({"action": "reorder"})"},
               std::move(options));
  };
  for (const char* formula : {"stock > event.above", R"(stock > event.above /\ open # event.at)",
                              R"(stock > event.above /\ (open = "south" \/ Matches(event.at, "^x")))",
                              R"(\A i \in 0..1 : Above(event.above - i))",
                              R"((event.above > 0 /\ stock > event.above) \/ (event.above > 5 /\ ~Low))"}) {
    EXPECT_TRUE(Gives(run(formula, 10), 1, {"at event 2"})) << formula;
    EXPECT_TRUE(Gives(run(formula, 1, {"--witness", Path("witness")}), 0)) << formula;
    EXPECT_TRUE(Gives(Call(RunRecheck, {Path("witness")}), 0)) << formula;
  }
  // The solver is not given this one, so the check cannot be sure.
  EXPECT_NE(run(R"(\E n : n = event.above /\ stock > n)", 10).exit, 0);
  EXPECT_NE(run(R"(Matches(stock, "^[3-9]"))", 10).exit, 0);
}

TEST_F(MappingCompleteTest, StepsInTheReturnOfAnOperationAreRefused) {
  for (const std::string outcome : {"ok", "failed", "unknown"}) {
    const std::string end = R"({"kind": "return", "operation": "1", "steps": [{"action": "Pop"}], "outcome": ")";
    EXPECT_TRUE(Gives(ByName({R"({"kind": "call", "operation": "1", "action": "Tick"})", end + outcome + "\"}",
                              R"({"action": "Tick"})"}),
                      3, {"app.log:2", "operation-contradiction"}))
        << outcome;
  }
}

}  // namespace kelpie::cli::mapping_complete_test
