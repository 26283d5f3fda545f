// An event may claim an action wherever Next applies it, and every argument that it names is compared.
#include <gmock/gmock.h>

#include "tests/support/mentions.h"
#include "tests/support/small_spec_fixture.h"

namespace kelpie::cli::claims_test {
namespace {

using ::testing::HasSubstr;

class Claims : public SmallSpecTest {};

constexpr const char* kPut = "VARIABLE x\nInit == x = 0\nPut(n) == x' = n\nReset == x' = 0\n";

TEST_F(Claims, AnActionIsFoundWhereverItStands) {
  const std::vector<std::string> forms = {
      R"(Next == Reset \/ \E n \in 1..2 : Put(n) /\ x' > 0)",
      R"(Next == Reset \/ \E n \in 1..2 : x' \in 0..5 /\ Put(n))",
      R"(Next == (Reset \/ \E n \in 1..2 : Put(n)) /\ x' < 9)",
      R"(Some(A(_)) == \E n \in 1..2 : A(n)  Next == Reset \/ Some(Put))",
      R"(Some(A(_)) == \E n \in 1..2 : A(n)  Next == Reset \/ Some(LAMBDA m : Put(3 - m)))",
      R"(Some(A(_)) == \E n \in 1..2 : A(n)  Pass(B(_)) == Some(B)  Next == Reset \/ Pass(Put))",
      R"(Guarded(A) == x < 9 /\ A  Next == Guarded(Reset) \/ \E n \in 1..2 : Guarded(Guarded(Put(n))))",
      R"(With(F(_), A) == F(A)  Next == Reset \/ \E n \in 1..2 : With(LAMBDA a : x < 9 /\ a, Put(n)))",
      R"(Next == Reset \/ \E n \in 1..2 : \A m \in {n} : Put(m))",
      R"(Next == Reset \/ \E n \in 1..2 : x < 9 => Put(n))",
      R"(Next == Reset \/ \E n \in 1..2 : [m \in 1..2 |-> Put(m)][n])",
      R"(Next == Reset \/ \E <<n, m>> \in {<<1, 7>>, <<2, 8>>} : LET Do == Put(n) IN Do)",
      R"(Next == [\E n \in 1..2 : Put(n)]_x \/ <<Reset>>_x)",
      R"(RECURSIVE Upto(_)  Upto(n) == IF n = 0 THEN Reset ELSE Put(n) \/ Upto(n - 1)  Next == \E k \in {2} : Upto(k))",
      R"(Each(A(_)) == LET RECURSIVE R(_) R(n) == n > 0 /\ (A(n) \/ R(n - 1)) IN R(2)  Next == Reset \/ Each(Put))",
      R"(Hook(n) == FALSE  Next == Reset \/ \E n \in 1..2 : Hook(n))",
  };
  for (const std::string& form : forms) {
    SCOPED_TRACE(form);
    Specify(kPut + form, form.starts_with("Hook") ? "CONSTANT Hook <- Put" : "");
    ExpectExit(0, R"({"action":"Put","args":{"n":1},"updates":{"x":1}})");
    ExpectExit(0, R"({"action":"Put","args":[2]})");
    ExpectExit(0, R"({"action":"Put","updates":{"x":2}})");
    ExpectExit(1, R"({"action":"Put","args":[1],"updates":{"x":2}})");
    ExpectExit(1, R"({"action":"Put","args":[3]})");
    ExpectExit(1, R"({"action":"Put","updates":{"x":0}})");
  }
}

TEST_F(Claims, EitherOfTwoConjoinedApplicationsSatisfiesAClaim) {
  Specify(R"(VARIABLE s
Init == s = {}
Has(n) == n \in s'
Next == /\ s' \in SUBSET (1..4)
        /\ \E n \in 1..2 : Has(n)
        /\ \A k \in {3, 4} : \E n \in {k, k + 10} : Has(n))");
  for (const char* n : {"2", "3", "4"}) {
    ExpectExit(0, std::string(R"({"action":"Has","updates":{"s":{"#set":[2,3,4]}},"args":[)") + n + "]}");
  }
  ExpectExit(1, R"({"action":"Has","args":[1],"updates":{"s":{"#set":[2,3,4]}}})");
  ExpectExit(1, R"({"action":"Has","args":[3],"updates":{"s":{"#set":[3,4]}}})");
}

TEST_F(Claims, TheOtherConjunctsStillHold) {
  Specify(R"(VARIABLES sent, clock
Init == sent = 0 /\ clock = 0
Send == sent' = sent + 1
Tick == clock' = clock + 1
Next == \/ Send /\ UNCHANGED clock
        \/ UNCHANGED sent /\ Tick)");
  ExpectExit(1, R"({"action":"Send","updates":{"sent":1,"clock":1}})");
  ExpectExit(1, R"({"action":"Tick","updates":{"sent":1,"clock":1}})");
  const nlohmann::json result = Run(R"({"action":"Send","updates":{"sent":1,"clock":0}})", {"--json"}).json();
  EXPECT_EQ(result["verdict"], "conforms");
  EXPECT_EQ(result["coverage"], nlohmann::json({{"Send", 1}, {"Tick", 0}}));
}

TEST_F(Claims, ARecursiveActionIsClaimedAtAnyDepth) {
  Specify(R"(VARIABLE x
Init == x = 0
RECURSIVE Put(_)
Put(n) == IF n > 2 THEN Put(n - 2) ELSE x' = n
Next == \E n \in 3..4 : Put(n))");
  ExpectExit(0, R"({"action":"Put","args":{"n":3},"updates":{"x":1}})");
  ExpectExit(0, R"({"action":"Put","args":{"n":1},"updates":{"x":1}})");
  ExpectExit(1, R"({"action":"Put","args":{"n":4},"updates":{"x":1}})");
  ExpectExit(1, R"({"action":"Put","args":{"n":5}})");
}

TEST_F(Claims, AnActionInsideNestedUsesOfARecursiveOperatorIsClaimed) {
  Specify(R"(VARIABLES x, y
Init == x = 0 /\ y = 0
RECURSIVE After(_, _)
After(n, Act) == IF n = 0 THEN Act ELSE After(n - 1, Act)
Put(n) == x' = n
Next == \E n \in 1..2 : After(2, After(2, Put(n)) /\ UNCHANGED y))");
  ExpectExit(0, R"({"action":"Put","args":{"n":2},"updates":{"x":2}})");
  ExpectExit(1, R"({"action":"Put","args":{"n":1},"updates":{"x":2}})");
}

// The solver does not follow Jump, so alone it cannot refute the step.
TEST_F(Claims, AValueOfAnotherKindIsNoEvaluationError) {
  Specify(R"(VARIABLES x, y
Init == x = 0 /\ y = 0
ForSome(Values, Act(_)) == \E element \in Values : Act(element)
Other(h) == x' \in {0, 1, 2} \ {h} /\ UNCHANGED y
Jump[h \in {1, 2}] == Other(h)
Next == \E h \in {1, 2} : Jump[h] \/ ForSome({h}, Other))");
  const VerbRun run = Run(R"({"action":"Next","updates":{"x":"1"}})");
  EXPECT_EQ(run.exit, 3);
  EXPECT_THAT(run.out, HasSubstr("error[wrong-kind]"));
  EXPECT_EQ(Run(R"({"action":"Next","updates":{"x":"1"}})", {"--guards", "z3"}).exit, 2);
}

TEST_F(Claims, NextItselfIsAnAction) {
  Specify("VARIABLE x\nInit == x = 0\nNext == \\E turn \\in 1..2 : x' = x + turn");
  ExpectExit(0, R"({"action":"Next","args":{"turn":2},"updates":{"x":2}})");
  ExpectExit(1, R"({"action":"Next","args":{"turn":1},"updates":{"x":2}})");
}

TEST_F(Claims, AnOperatorThatNextOnlyEvaluatesCannotBeClaimed) {
  Specify(std::string(kPut) + R"(Low == x < 5  Unused == x' = 7  Next == Low /\ (Put(1) \cdot Reset))");
  for (const char* name : {"Reset", "Put"}) {
    const VerbRun run = Run(std::string(R"({"action":")") + name + "\"}");
    EXPECT_EQ(run.exit, 3);
    EXPECT_THAT(run.out + run.err, HasSubstr("unclaimable-action"));
  }
  EXPECT_EQ(Run(R"({"action":"Unused"})", {"--json"}).json()["check"], 2);
  EXPECT_EQ(Run(R"({"action":"Low"})", {"--json"}).json()["check"], 2);
}

TEST_F(Claims, AnApplicationInsideAValueIsNoViolation) {
  Specify(std::string(kPut) + R"(Next == Put(1) \/ (x' \in 2..3 /\ <<Put(2), Put(3)>>[1]))");
  for (const char* engine : {"auto", "z3"}) {
    const int exit = Run(R"({"action":"Put","args":[2]})", {"--guards", engine}).exit;
    EXPECT_TRUE(exit == 2 || exit == 3) << engine << ": " << exit;
  }
}

TEST_F(Claims, ThePartsOfATupleBinderAreCompared) {
  Specify(R"(VARIABLE at
Init == at = 1
Move == \E <<from, to>> \in {<<1, 2>>, <<1, 4>>, <<2, 3>>} : at = from /\ at' = to
Next == Move)");
  ExpectExit(0, R"({"action":"Move","args":{"from":1,"to":4}})");
  ExpectExit(0, R"({"action":"Move","args":{"to":4},"updates":{"at":4}})");
  ExpectExit(1, R"({"action":"Move","args":{"from":7,"to":9}})");
  EXPECT_EQ(Run(R"({"action":"Move","args":{"from":7,"to":9}})", {"--json"}).json()["check"], 3);
  ExpectExit(1, R"({"action":"Move","args":{"to":3}})");
  ExpectExit(1, R"({"action":"Move","args":{"to":2},"updates":{"at":4}})");
}

TEST_F(Claims, ANamedVariableIsBoundOnTheBranchThatIsTaken) {
  Specify(R"(VARIABLE x
Init == x = 0
Poll == (\E v \in 1..3 : x' = v) \/ UNCHANGED x
Next == Poll)");
  ExpectExit(0, R"({"action":"Poll","args":{"v":2}})");
  ExpectExit(1, R"({"action":"Poll","args":{"v":99}})");
  ExpectExit(1, R"({"action":"Poll","args":{"v":2},"updates":{"x":0}})");
}

TEST_F(Claims, TheActionsOwnVariableShadowsThatOfAnOperatorItApplies) {
  for (const char* put :
       {R"(\E v \in 1..2 : x' = v /\ (x = 0 => Below))", R"(x' \in 1..2 /\ Below /\ \E v \in 1..2 : x' = v)"}) {
    Specify(std::string("VARIABLE x\nInit == x = 0\nBelow == \\E v \\in 3..4 : x' < v\nPut == ") + put +
            "\nNext == Put");
    ExpectExit(0, R"({"action":"Put","updates":{"x":1}})");
    ExpectExit(0, R"({"action":"Put","args":{"v":1},"updates":{"x":1}})");
    ExpectExit(1, R"({"action":"Put","args":{"v":3},"updates":{"x":1}})");
  }
}

TEST_F(Claims, ANameThatOneBranchBindsTwiceMeansEither) {
  Specify(R"(VARIABLES x, y
Init == x = 0 /\ y = 0
Both == (\E v \in 1..2 : x' = v) /\ (\E v \in 3..4 : y' = v)
Next == Both)");
  ExpectExit(0, R"({"action":"Both","args":{"v":1},"updates":{"x":1,"y":4}})");
  ExpectExit(0, R"({"action":"Both","args":{"v":4},"updates":{"x":1,"y":4}})");
  ExpectExit(1, R"({"action":"Both","args":{"v":2},"updates":{"x":1,"y":4}})");
}

TEST_F(Claims, APrimedArgumentIsCompared) {
  Specify("VARIABLE x\nInit == x = 0\nPut(n) == x' \\in 1..3 /\\ n > 1\nNext == Put(x')");
  ExpectExit(0, R"({"action":"Put","args":{"n":3}})");
  ExpectExit(1, R"({"action":"Put","args":{"n":3},"updates":{"x":2}})");
}

TEST_F(Claims, AValueOfAnotherKindIsBadInput) {
  const auto expect_refusal = [&](const std::string& line) {
    ExpectExit(3, line);
    EXPECT_THAT(Run(line).out, HasSubstr("error[wrong-kind]"));
  };
  Specify(std::string(kPut) + R"(Next == \E n \in 1..3 : Put(n))");
  expect_refusal(R"({"action":"Put","updates":{"x":"2"}})");
  expect_refusal(R"({"action":"Put","args":["2"]})");
  Specify("VARIABLES x, y\nInit == y = 0 /\\ x \\in {0, 1}\nNext == UNCHANGED <<x, y>>");
  expect_refusal(R"({"kind":"init","updates":{"x":"1","y":0}})");
}

TEST_F(Claims, AnotherValueDisagreesWithTheStartPredicateAndAnotherKindIsRefused) {
  Specify(R"(VARIABLES x, y
Init == x = 0 /\ y = 0
Reset == x' = 0 /\ y' = y
Next == Reset
Small == y = 0 /\ x \in {0, 1})");
  EXPECT_EQ(Run(R"({"action":"Reset","reads":{"x":1}})", {"--start", "Small"}).exit, 0);
  for (const char* event : {R"({"action":"Reset","reads":{"x":2}})", R"({"kind":"init","updates":{"x":2}})"}) {
    const VerbRun run = Run(event, {"--start", "Small"});
    EXPECT_EQ(run.exit, 1) << run.out << run.err;
    EXPECT_THAT(run.out, Mentions("no state", "Small"));
  }
  EXPECT_EQ(Run(R"({"action":"Reset","reads":{"x":"1"}})", {"--start", "Small"}).exit, 3);
  const VerbRun refused = Run(R"({"kind":"init","updates":{"x":"1"}})", {"--start", "Small"});
  EXPECT_EQ(refused.exit, 3) << refused.out << refused.err;
  EXPECT_THAT(refused.out, HasSubstr("error[wrong-kind]"));
}

TEST_F(Claims, RecheckReadsARepeatedParameterNameAsCheckDoes) {
  Write("Cell.tla",
        "---- MODULE Cell ----\nEXTENDS Integers\nCONSTANT k\nVARIABLE x\nPut(n) == x' = 10 * k + n\n====\n");
  Specify(R"(VARIABLE x
C(n) == INSTANCE Cell WITH k <- n
Init == x = 0
Next == \E a \in 1..2, b \in 3..4 : C(a)!Put(b))");
  for (const std::string arguments : {R"({"n":3})", "[1,3]", "[1]"}) {
    SCOPED_TRACE(arguments);
    const VerbRun run =
        Run(R"({"action":"C!Put","args":)" + arguments + R"(,"updates":{"x":13}})", {"--witness", Path("w.jsonl")});
    ASSERT_EQ(run.exit, 0) << run.out << run.err;
    const VerbRun again = Call(RunRecheck, {Path("w.jsonl")});
    EXPECT_EQ(again.exit, 0) << again.out << again.err;
  }
}

TEST_F(Claims, TheSolverConfirmsWhatAnotherConjunctBinds) {
  Specify(R"(VARIABLES x, clock
Init == x = 0 /\ clock = 0
Inc == x' = x + 1
Next == Inc /\ \E d \in Nat : d > 0 /\ clock' = clock + 2 * d)");
  EXPECT_EQ(Run(R"({"action":"Inc","updates":{"clock":14}})").exit, 0);
  EXPECT_EQ(Run(R"({"action":"Inc","updates":{"clock":13}})").exit, 1);
}

TEST_F(Claims, AMappingClaimsAnInnerActionWithAllThatTheRuleSays) {
  Specify(R"(VARIABLES x, y
Init == x = 0 /\ y = 0
Add(n) == x' = x + (n % 2)
KeepY(A) == A /\ UNCHANGED y
Next == \E n \in 1..2 : KeepY(Add(n)))");
  const std::string map = Write("M.tla", R"(---- MODULE M ----
EXTENDS T
VARIABLE event
Mapping == event.op = "add" /\ Add(event.n) /\ y' = event.y
====)");
  EXPECT_EQ(Run(R"({"op":"add","n":1,"y":0})", {"--map", map}).exit, 0);
  EXPECT_EQ(Run(R"({"op":"add","n":3,"y":0})", {"--map", map}).exit, 1);
  EXPECT_EQ(Run(R"({"op":"add","n":1,"y":1})", {"--map", map}).exit, 1);
}

TEST_F(Claims, AConjoinedActionMayBeHiddenAndItsWitnessHolds) {
  Specify(R"(VARIABLES x, y
Init == x = 0 /\ y = 0
IncX(n) == x' = x + n
IncY == y' = y + 1
Next == IncY /\ \E n \in 1..2 : IncX(n))");
  const std::string trace = R"({"action":"IncX","args":[1],"updates":{"x":3,"y":2}})";
  EXPECT_EQ(Run(trace).exit, 1);
  EXPECT_EQ(Run(trace, {"--hidden", "IncX:1", "--witness", Path("w.jsonl")}).exit, 0);
  const VerbRun recheck = Call(RunRecheck, {Path("w.jsonl")});
  EXPECT_EQ(recheck.exit, 0) << recheck.out << recheck.err;
}

}  // namespace
}  // namespace kelpie::cli::claims_test
