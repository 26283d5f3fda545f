// Integers beyond 64 bits: in expressions, model files, traces, logs, the solver and stored results.
#include <gmock/gmock.h>

#include "tests/support/cli_fixture.h"

namespace kelpie::cli::big_integers_test {

using ::testing::HasSubstr;

constexpr const char* kVault = R"(---- MODULE Vault ----
EXTENDS Integers
CONSTANT Top
VARIABLES total, ids
Init == total = Top /\ ids = {}
Take(n) == n <= total /\ total' = total - n /\ UNCHANGED ids
Join(id) == id \notin ids /\ ids' = ids \cup {id} /\ UNCHANGED total
Grow == \E n \in 0..2^256 : n = 3 * total + 1 /\ total' = n /\ UNCHANGED ids
Next == Grow \/ \E n \in Nat : Take(n) \/ Join(n)
Fits == total \in 0..2^128 /\ \A id \in ids : id < 2^64
====
)";

class BigIntegersTest : public CliTest {
 protected:
  void SetUp() override {
    CliTest::SetUp();
    Write("Vault.tla", kVault);
    Write("Vault.cfg", "INIT Init NEXT Next INVARIANT Fits CONSTANT Top = 1000000000000000000000000000007");
  }
  VerbRun Assume(const std::vector<std::string>& facts) {
    std::string text =
        "---- MODULE Facts ----\nEXTENDS Integers, Sequences, FiniteSets, FiniteSetsExt, TLC, Json, Combinatorics\n"
        "CONSTANT Low\nVARIABLE x\nInit == x = 0\nNext == x' = x\nU == 18446744073709551615\n";
    for (const std::string& fact : facts) text += "ASSUME " + fact + "\n";
    Write("Facts.cfg", "INIT Init NEXT Next CONSTANT Low = -0018446744073709551616");
    return Explore({Write("Facts.tla", text + "====\n")});
  }
  VerbRun Run(const std::string& log, std::vector<std::string> options = {}) {
    options.insert(options.begin(), {Write("run.log", log), "--spec", Path("Vault.tla")});
    return Check(options);
  }
  static void Expect(const VerbRun& run, int exit, const std::string& text = "") {
    EXPECT_EQ(run.exit, exit) << run.out << run.err;
    EXPECT_THAT(run.out + run.err, HasSubstr(text));
  }
};

TEST_F(BigIntegersTest, ArithmeticIsExact) {
  Expect(Assume({R"(ToString(9223372036854775807 + 1) = "9223372036854775808")",
                 R"(ToString(U * U) = "340282366920938463426481119284349108225")",
                 R"(2^64 - 1 = U /\ U = \hFFFFFFFFFFFFFFFF /\ Low = -U - 1 /\ (U + 5) - U = 5)",
                 R"(-(-9223372036854775807 - 1) = 2^63 /\ -(2^63) = -9223372036854775807 - 1)",
                 R"((-(2^63)) \div (-1) = 2^63 /\ (-(2^63)) + 1 = -9223372036854775807 /\ (-(2^63)) % 10 = 2)",
                 R"((-U) \div 10 = -1844674407370955162 /\ (-U) % 10 = 5 /\ (-1) % U = U - 1 /\ 7 \div (-U) = -1)",
                 R"((-1)^U = -1 /\ (-1)^(U + 1) = 1 /\ 0^U = 0 /\ U^0 = 1 /\ (-2)^63 = -(2^63))",
                 R"(factorial[25] = 15511210043330985984000000 /\ choose(100, 50) = 100891344545564193334812497256)",
                 R"(SumSet({U, 1}) = 2^64 /\ Max({1, U, Low}) = U /\ Min({1, U, Low}) = Low)",
                 R"(ToJson([id |-> U]) = "{\"id\":18446744073709551615}")"}),
         0);
  Expect(Assume({"U + 1 = U"}), 1);
}

TEST_F(BigIntegersTest, OrderAndMembershipSpanBothSizes) {
  Expect(Assume({R"(Low < -U /\ -U < -(2^63) /\ -(2^63) < 0 /\ 0 < 2^63 /\ 2^63 < U /\ U < 10^20 /\ U >= U)",
                 R"(ToString({10^20, 0, Low}) = "{-18446744073709551616, 0, 100000000000000000000}")",
                 R"(U \in Nat /\ Low \notin Nat /\ Low \in Int /\ 5 \in 0..U /\ U \notin 0..5 /\ U + 1 \notin 0..U)",
                 R"(U \notin {1, 2} /\ 1 \notin {U} /\ U # 1 /\ U \notin DOMAIN <<1>> /\ [id |-> U] \in [id : 0..U])",
                 R"((U :> "a" @@ 1 :> "b")[2^64 - 1] = "a" /\ Cardinality({U, 2^64 - 1}) = 1)",
                 R"({n - U : n \in (U - 1)..(U + 1)} = -1..1)"}),
         0);
}

TEST_F(BigIntegersTest, WhatCannotTakeThemIsAnError) {
  const auto refuses = [&](const std::string& fact, const std::string& message) {
    const VerbRun run = Assume({fact});
    EXPECT_GT(run.exit, 1) << fact;
    EXPECT_THAT(run.out + run.err, HasSubstr(message)) << fact;
  };
  refuses("<<7>>[U + 2] = 7", "18446744073709551617");
  refuses("SubSeq(<<7>>, 1, U + 2) = <<7>>", "does not fit 64 bits");
  refuses(R"(\A n \in 1..(U + 2) : n > 0)", "cannot be listed");
  refuses("10^10000 > 0", "more than 10000 digits");
  refuses("2^U > 0", "more than 10000 digits");
  refuses(R"(U = "18446744073709551615")", "compare");
  Expect(Assume({"10^9999 > 0"}), 0);
  Expect(Run(R"({"action":"Join","args":[1)" + std::string(10000, '0') + "]}\n"), 3, "integer-too-large");
}

TEST_F(BigIntegersTest, TracesAndLogsHoldThem) {
  const std::string join = R"({"action":"Join","args":[18446744073709551615]})"
                           "\n";
  Expect(Run(join + R"({"action":"Take","updates":{"total":{"#bigint":"1000000000000000000000000000002"}}})"), 0);
  Expect(Run(join + join), 1, "18446744073709551615");
  Expect(Run(join + R"({"action":"Join","args":[18446744073709551614]})"), 0);
  Expect(Run(R"({"action":"Join","args":[18446744073709551616]})"), 1, "Fits");
  Write("Map.tla", "---- MODULE Map ----\nEXTENDS Vault\nVARIABLE event\nMapping == Join(event.id)\n====\n");
  for (const std::string line :
       {"{\"id\":18446744073709551615}\n", "{:id 18446744073709551615N}\n", "op=join id=18446744073709551615\n"}) {
    Expect(Run(line, {"--map", Path("Map.tla")}), 0);
    Expect(Run(line + line, {"--map", Path("Map.tla")}), 1, "18446744073709551615");
  }
}

TEST_F(BigIntegersTest, ARangeTooLongToListServesAsAType) {
  Write("Bank.cfg", "INIT Init NEXT Next INVARIANT TypeOK CONSTANT Amounts <- Words");
  const std::string bank = Write("Bank.tla", R"(---- MODULE Bank ----
EXTENDS Integers
CONSTANT Amounts
VARIABLES balance, paid
Words == 0..(2^256 - 1)
Init == balance = [a \in {"ann", "bob"} |-> 0] /\ paid = {}
Pay(a, n) == balance' = [balance EXCEPT ![a] = @ + n] /\ paid' = paid \cup {[n |-> n]}
Next == \E a \in DOMAIN balance, n \in Amounts : Pay(a, n)
TypeOK == balance \in [{"ann", "bob"} -> Words] /\ paid \subseteq [n : Amounts \ {0}]
====
)");
  const std::string half = R"({"action":"Pay","args":["ann",)"
                           "57896044618658097711785492504343953926634992332820282019728792003956564819968]}\n";
  const std::string one = R"({"action":"Pay","args":["ann",1]})"
                          "\n";
  Expect(Check({Write("run.jsonl", one + half + one), "--spec", bank}), 0);
  Expect(Check({Write("run.jsonl", one + half + half), "--spec", bank}), 1, "TypeOK");
  Expect(Check({Write("run.jsonl", R"({"action":"Pay","args":["ann",-1]})"), "--spec", bank}), 1);
  const std::string hidden = R"({"action":"Pay","updates":{"balance":{"ann":0,"bob":18446744073709551616}}})";
  Expect(Check({Write("run.jsonl", hidden), "--spec", bank}), 0);
}

TEST_F(BigIntegersTest, TheSolverFindsThem) {
  const std::string grow = R"({"action":"Grow"})"
                           "\n";
  Expect(Run(grow + R"({"kind":"observe","reads":{"total":3000000000000000000000000000022}})"), 0);
  Expect(Run(grow + R"({"kind":"observe","reads":{"total":3000000000000000000000000000021}})"), 1);
}

TEST_F(BigIntegersTest, WitnessesAndCheckpointsKeepThem) {
  const std::string join = R"({"action":"Join","args":[18446744073709551615]})"
                           "\n";
  Expect(Run(join, {"--witness", Path("witness.json")}), 0);
  Expect(Call(RunRecheck, {Path("witness.json"), "--spec", Path("Vault.tla")}), 0);
  std::string log = join;
  for (int i = 0; i < 29; ++i)
    log += R"({"action":"Take","args":[1]})"
           "\n";
  Expect(Run(log, {"--checkpoint", Path("checkpoint.json"), "--checkpoint-every", "0"}), 0);
  Expect(Run(log + join, {"--resume", Path("checkpoint.json")}), 1, "violated at event 31");
}

TEST_F(BigIntegersTest, EqualOnesAreOneState) {
  Write("Ring.cfg", "INIT Init NEXT Next");
  const std::string ring = Write("Ring.tla", R"(---- MODULE Ring ----
EXTENDS Integers
VARIABLE x
Init == x = 2^63 - 5
Next == x' = IF x < 2^63 + 4 THEN x + 1 ELSE x - 9
====
)");
  for (const char* workers : {"1", "2"}) Expect(Explore({ring, "--workers", workers}), 0, "10 distinct");
}

}  // namespace kelpie::cli::big_integers_test
