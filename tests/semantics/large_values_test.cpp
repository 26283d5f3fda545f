// Large values have other forms inside when they were changed: no specification can tell.
#include "tests/support/cli_fixture.h"

namespace kelpie::cli::large_values_test {
namespace {

class LargeValuesTest : public CliTest {
 protected:
  void ExpectHolds(const std::string& text) {
    Write("Large.cfg", "INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n");
    Write("Large.tla", "---- MODULE Large ----\nEXTENDS Integers, FiniteSets, Sequences\n" + text + "====\n");
    for (const char* workers : {"1", "2"}) {
      const VerbRun run = Explore({Path("Large.tla"), "--workers", workers});
      EXPECT_EQ(run.exit, 0) << workers << " workers\n" << run.out << run.err;
    }
  }
};

TEST_F(LargeValuesTest, AChangedSetIsAPartOfOneValueAndTheWholeOfAnother) {
  ExpectHolds(
      "VARIABLES n, h, s\nInit == n = 0 /\\ h = <<>> /\\ s = 1..300\n"
      "Next == \\/ n = 0 /\\ n' = 1 /\\ h' = <<s \\cup {1000}>> /\\ s' = s\n"
      "        \\/ n = 1 /\\ n' = 2 /\\ s' = s \\cup {1000} /\\ (\\A e \\in s' : e > 0) /\\ h' = h\n"
      "Inv == n = 2 => (\\A e \\in s : e < 2000) /\\ h = <<s>>\n");
}

TEST_F(LargeValuesTest, AndSoIsAChangedSequence) {
  ExpectHolds(
      "VARIABLES n, h, s\nInit == n = 0 /\\ h = <<>> /\\ s = [i \\in 1..300 |-> i]\n"
      "Next == \\/ n = 0 /\\ n' = 1 /\\ h' = <<[s EXCEPT ![3] = 5]>> /\\ s' = s\n"
      "        \\/ n = 1 /\\ n' = 2 /\\ s' = [s EXCEPT ![3] = 5] /\\ {s'[i] : i \\in DOMAIN s'} # {} /\\ h' = h\n"
      "Inv == n = 2 => s \\in Seq(1..1000) /\\ SelectSeq(s, LAMBDA x : x = 5) = <<5, 5>> /\\ h = <<s>>\n");
}

TEST_F(LargeValuesTest, AChangedSetMayBeADomainInSeveralStates) {
  ExpectHolds(
      "VARIABLES n, s, f\nInit == n = 0 /\\ s = 1..300 /\\ f = <<>>\n"
      "Next == n < 5 /\\ n' = n + 1 /\\ s' = s \\cup {1000 + n} /\\ f' = [x \\in s |-> x + n]\n"
      "Inv == n > 0 => f[1] = n /\\ f[300] = 299 + n /\\ (n > 1 => f[998 + n] = 997 + 2 * n)\n");
}

// An empty set is changed without evaluating it again: else each level would double the cost.
TEST_F(LargeValuesTest, RecursiveOperatorsChangeEmptySets) {
  ExpectHolds(
      "VARIABLES n, s\nRECURSIVE Without(_)\nWithout(i) == IF i = 0 THEN s ELSE Without(i - 1) \\ {i + n}\n"
      "Init == n = 0 /\\ s = {}\nNext == n < 2 /\\ n' = n + 1 /\\ s' = Without(60)\nInv == s = {}\n");
}

// What a filter was is not taken for what it is with another rule.
TEST_F(LargeValuesTest, RulesAreNotTakenForOneAnother) {
  ExpectHolds(
      "VARIABLE n\nInit == n = 1\nNext == n < 4 /\\ n' = n + 1\n"
      "Inv == LET T == [y \\in Int |-> y % n] IN Cardinality({x \\in 1..40 : T[x] = 0}) = 40 \\div n\n");
}

// Only what may be compared is a beginning of another one or not.
TEST_F(LargeValuesTest, ABeginningOfOtherValuesIsAnError) {
  Write("Large.cfg", "INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n");
  Write("Large.tla",
        "---- MODULE Large ----\nEXTENDS Integers, Sequences\nVARIABLES s, t\nInit == s = <<1, 2>> /\\ t = <<\"a\">>\n"
        "Next == UNCHANGED <<s, t>>\nInv == ~(SubSeq(s, 1, Len(t)) = t)\n====\n");
  EXPECT_EQ(Explore({Path("Large.tla")}).exit, 3);
}

}  // namespace
}  // namespace kelpie::cli::large_values_test
