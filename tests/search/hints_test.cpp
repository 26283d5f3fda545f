// Explanations and repairs end within their limits and say nothing false.
#include <gmock/gmock.h>

#include "tests/search/search_fixture.h"
#include "tests/support/mentions.h"

namespace kelpie::cli::hints_test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class HintsTest : public SearchTest {
 protected:
  // The repairs that are said not to help, one a line.
  static std::string InVain(const nlohmann::json& result) {
    std::string texts;
    for (const nlohmann::json& repair : result["explanations"][0]["repairs"]) {
      if (!repair["helps"].get<bool>()) texts += repair["text"].get<std::string>() + "\n";
    }
    return texts;
  }
  void Cell() {
    Spec(R"(VARIABLE cell
Init == cell = 3
Get(r) == cell = r /\ UNCHANGED cell
Set(v) == cell' = v
Next == (\E r \in Int : Get(r)) \/ (\E v \in Int : Set(v)))");
  }
  void Box() {
    Spec(R"(VARIABLE inbox
Init == inbox = {}
Send(n) == inbox' = inbox \cup {[from |-> n]}
Next == \E n \in 1..2 : Send(n))");
  }
};

TEST_F(HintsTest, WitnessesUnderAUniversalQuantifierAreNotMultiplied) {
  Spec(R"(VARIABLE x
N == 1..12
Init == x = [n \in N |-> 0]
Put(n) == x' = [x EXCEPT ![n] = 1]
Next == \E n \in N : Put(n)
Prop == [][\A n \in N : \E m \in N : n = 12 => x'[n] = x[n]]_x)",
       "PROPERTY Prop");
  const VerbRun run = Text(R"({"action":"Put","args":{"n":12}})", {"--max-explain", "10000"});
  EXPECT_EQ(run.exit, 1);
  EXPECT_THAT(run.out, HasSubstr("property does not hold"));
  EXPECT_THAT(run.out, HasSubstr("> x'[n] = x[n]"));
  EXPECT_THAT(run.out, Not(HasSubstr("max-explain")));
}

TEST_F(HintsTest, NorAreTheyInAnAction) {
  Spec(R"(VARIABLES x, y
Init == x = 0 /\ y = 0
Put == x' = 1 /\ (\A n \in 1..20 : \E m \in 1..20 : x' + n > m - 20) /\ y' \in 1..2
Next == Put)");
  EXPECT_EQ(Result(R"({"action":"Put"})")["frontier_max"], 2);
  EXPECT_EQ(Text(R"({"action":"Put","updates":{"y":3}})").exit, 1);
}

TEST_F(HintsTest, AnExplanationSaysThatItReachedItsLimit) {
  Spec(R"(VARIABLE x
Init == x = 0
Put == x > 0 /\ (\A a, b, c \in 1..100000 : a + b + c > x) /\ x' = 1
Next == Put)");
  const VerbRun run = Text(R"({"action":"Put"})", {"--max-explain", "10000"});
  EXPECT_EQ(run.exit, 1);
  EXPECT_THAT(run.out, HasSubstr("> x > 0"));
  EXPECT_THAT(run.out, Mentions("explanation", "max-explain (10000)"));
}

TEST_F(HintsTest, TheCheckThatFailedIsKnownWithoutAnExplanation) {
  Spec("VARIABLE x\nInit == x = 0\nNext == \\E n \\in 1..9 : x' = n\nSmall == x < 5", "INVARIANT Small");
  EXPECT_EQ(Result(R"({"updates":{"x":7}})", {"--max-explain", "0"})["check"], 6);
}

TEST_F(HintsTest, RepairsSayThatTheyReachedTheirLimit) {
  Spec(R"(VARIABLE x
Init == x = 0
Put(a, b, c) == a + b + c < x /\ x' = 1
Next == \E a, b, c \in 1..100000 : Put(a, b, c))");
  const std::string trace = R"({"action":"Put","args":[1,1,1]})";
  EXPECT_THAT(Text(trace, {"--max-explain", "10000"}).out, Mentions("repairs", "max-explain"));
  EXPECT_EQ(InVain(Result(trace, {"--max-explain", "10000"})), "");
}

TEST_F(HintsTest, RepairsAreFoundInAnInfiniteSet) {
  Cell();
  const std::string out = Text(R"({"action":"Get","args":{"r":9}})").out;
  EXPECT_THAT(out, Mentions("accepted if", "argument r ", "3 instead of 9"));
  EXPECT_THAT(out, HasSubstr("accepted if Set(v = 9) had happened before it"));
  EXPECT_THAT(out, Not(HasSubstr("another value of r")));
}

TEST_F(HintsTest, WithoutTheSolverAnInfiniteSetIsNotCalledTried) {
  Cell();
  EXPECT_EQ(InVain(Result(R"({"action":"Get","args":{"r":9}})", {"--guards", "concrete"})), "");
}

TEST_F(HintsTest, WhatTheSolverExhaustedIsCalledTried) {
  Spec("VARIABLE x\nInit == x = 0\nPut(n) == n < x /\\ x' = n\nNext == \\E n \\in Nat : Put(n)");
  EXPECT_THAT(InVain(Result(R"({"action":"Put","args":{"n":9}})")), HasSubstr("another value of n"));
}

TEST_F(HintsTest, ABoundVariableAndAnOuterParameterAreRepaired) {
  Spec(R"(VARIABLE x
Init == x = 0
Put == \E v \in 1..3 : x' = v
Add(k) == x' = x + 10 * k
Node(n) == Add(n)
Next == Put \/ \E n \in 1..3 : Node(n))");
  EXPECT_THAT(Text(R"({"action":"Put","args":{"v":1},"updates":{"x":2}})").out,
              Mentions("accepted if", "argument v ", "2 instead of 1"));
  EXPECT_THAT(Text(R"({"action":"Node","args":{"n":1},"updates":{"x":20}})").out,
              Mentions("accepted if", "argument n ", "2 instead of 1"));
}

TEST_F(HintsTest, LargerBoundsAreNotCalledTriedBeyondTheLimit) {
  Spec("VARIABLE x\nInit == x = 0\nTick == x' = x + 1\nRing == x = 500 /\\ x' = 0\nNext == Tick \\/ Ring");
  EXPECT_THAT(InVain(Result(R"({"action":"Ring"})", {"--hidden", "Tick", "--repairs", "100"})),
              Not(HasSubstr("larger bound")));
}

TEST_F(HintsTest, HiddenStepsMayFollowARepairedEvent) {
  Spec(R"(VARIABLE x
Init == x = 0
Put(n) == x = 0 /\ x' = n
Tick == x > 0 /\ x' = x + 10
Ring == x = 11 /\ x' = 0
Next == Tick \/ Ring \/ \E n \in 1..2 : Put(n))");
  const std::string trace = "{\"action\":\"Put\",\"args\":[1],\"updates\":{\"x\":7}}\n{\"action\":\"Ring\"}";
  EXPECT_THAT(Text(trace, {"--hidden", "Tick"}).out, Mentions("accepted if", "x = 1 instead of 7\n"));
}

TEST_F(HintsTest, PositionalArgumentsHaveTheNamesOfTheParameters) {
  Box();
  const std::string out =
      Text(R"({"action":"Send","args":[1],"updates":[{"path":["inbox"],"op":"add","value":{"from":2}}]})").out;
  EXPECT_THAT(out, HasSubstr("the event claims   Send(n = 1)"));
  EXPECT_THAT(out, Not(HasSubstr("#set")));
  EXPECT_THAT(Text(R"({"action":"Send","updates":{"inbox":[{"from":1}]}})").out, HasSubstr("conforms"));
}

TEST_F(HintsTest, AnInitEventIsCalledSoWithThePlaceThatDiffers) {
  Box();
  const std::string out = Text(R"({"kind":"init","updates":{"inbox":{"#set":[{"from":1}]}}})").out;
  EXPECT_THAT(out, HasSubstr("init event"));
  EXPECT_THAT(out, HasSubstr("inbox\n        the event says  {[from |-> 1]}\n        the spec has    {}"));
  Spec("VARIABLE x\nInit == x \\in Nat\nNext == x' = x");
  EXPECT_THAT(Text(R"({"kind":"init","updates":{"x":-1}})").out, HasSubstr("> x \\in Nat"));
}

}  // namespace
}  // namespace kelpie::cli::hints_test
