// Histories with many timeouts get the verdict of all orders tried plainly, and each condition of the search is needed.
#include <gtest/gtest.h>

#include <array>
#include <map>
#include <stdexcept>
#include <string>

#include "tests/semantics/laws/workload_case.h"
#include "tests/support/seeds.h"

namespace kelpie::laws::timeout_law_test {
namespace {

using refine::OverlookedDependence;
using refine::Verdict;

constexpr std::array kBodies = {
    // Two stores of a step may meet in one key, and some stores depend on the state.
    R"(VARIABLES x, y
Init == x = [k \in 1..2 |-> 0] /\ y = FALSE
Write(a, b, v, w) == x' = [x EXCEPT ![a] = v, ![b] = w] /\ y' = ~y
Maybe(a, v) == x' = [x EXCEPT ![a] = IF y THEN v ELSE @] /\ y' = y
Swap(a, b, v, old) == old = x[a] /\ x' = [x EXCEPT ![b] = v] /\ y' = y
Read(a, v) == v = x[a] /\ UNCHANGED <<x, y>>
All(s) == UNCHANGED <<x, y>>
Next == All(x) \/ \E a, b \in 1..2, v, w \in 1..3 :
                    Write(a, b, v, w) \/ Maybe(a, v) \/ Swap(a, b, v, x[a]) \/ Read(a, x[a]))",
    R"(VARIABLE x
Init == x \in {{}, {1}}
Add(v) == x' = {v} \cup x
Remove(v) == x' = x \ {v}
Move(v, w) == x' = (x \ {v}) \cup {w}
Offer(v) == x' = IF Cardinality(x) < 2 THEN x \cup {v} ELSE x
Read(s) == s = x /\ x' = x
Next == Read(x) \/ \E v, w \in 1..3 : Add(v) \/ Remove(v) \/ Move(v, w) \/ Offer(v))",
    R"(VARIABLES x, y
Init == x = <<>> /\ y = 0
Publish(v, at) == at = Len(x) + 1 /\ x' = Append(x, v) /\ y' = y
Poll(v) == IF y < Len(x) THEN v = x[y + 1] /\ y' = y + 1 /\ x' = x ELSE v = 0 /\ UNCHANGED <<x, y>>
Last(n) == Len(x) - 1 = n /\ UNCHANGED <<x, y>>
Reset == x' = <<>> /\ y' = 0
Next == Reset \/ Last(Len(x) - 1) \/ \E v \in 0..2 : Poll(v) \/ (v > 0 /\ Publish(v, 1 + Len(x))))",
    R"(VARIABLES x, y
Init == x = 0 /\ y = [k \in 1..2 |-> 0]
Put(k, revision) == revision = x + 1 /\ x' = x + 1 /\ y' = [y EXCEPT ![k] = revision]
Get(k, v) == v = y[k] - 2 /\ UNCHANGED <<x, y>>
Rest(n) == n = 9 - x /\ UNCHANGED <<x, y>>
Next == Rest(9 - x) \/ \E k \in 1..2 : Put(k, x + 1) \/ Get(k, y[k] - 2))",
    R"(VARIABLE x
Init == x = 2
Take(n) == x >= n /\ x' = x - n
Left(n) == n * 2 = x * 2 /\ x' = x
Refill == x' = IF x > 3 THEN 5 ELSE x + 2
Next == Refill \/ (\E n \in 1..2 : Take(n)) \/ \E n \in 0..5 : Left(n)
Prop == [][x + x' # 9]_x)",
    R"(VARIABLE x
Init == x = (1 :> 0)
Put(k, v) == x' = (k :> v) @@ x
New(k, v) == x' = x @@ (k :> v)
Set(k, v) == x' = [x EXCEPT ![k] = v]
Get(k, v) == v = (IF k \in DOMAIN x THEN x[k] ELSE 0) /\ x' = x
Next == \E k \in 1..2, v \in 0..2 : Put(k, v) \/ New(k, v) \/ Set(k, v) \/ Get(k, v))",
    R"(VARIABLE x
Init == x \in {<<>>, <<2, 1>>}
Push(v) == x' = Append(x, v)
Both(v, w) == x' = x \o <<v, w>>
Pop(v) == x # <<>> /\ v = Head(x) /\ x' = Tail(x)
Peek(v) == x # <<>> /\ Head(x) = v /\ x' = x
Trim(v) == x # <<>> /\ v = Head(x) /\ x' = IF Len(x) > 1 THEN Tail(x) ELSE x
Skip == x' = IF x = <<>> THEN x ELSE Tail(x)
Next == Skip \/ Both(4, 5) \/ \E v \in 1..5 : Push(v) \/ Pop(v) \/ Peek(v) \/ Trim(v))",
    // Slip creates money if both accounts are the same, and Swing changes the total in each branch.
    R"(VARIABLES x, y
Init == x = [k \in 1..2 |-> 2] /\ y = 0
Move(a, b, n) == x' = (IF x[a] >= n THEN [x EXCEPT ![a] = @ - n, ![b] = @ + n] ELSE x) /\ y' = y
Slip(a, b) == x' = [x EXCEPT ![a] = x[a] - 1, ![b] = x[b] + 1] /\ y' = y
Pay(a) == x' = [x EXCEPT ![a] = @ - 2] /\ y' = y + 1
Swing == y' = y /\ (x' = [x EXCEPT ![1] = @ + 1] \/ x' = [x EXCEPT ![2] = @ - 1])
Audit(s, n) == s = x /\ n = y /\ UNCHANGED <<x, y>>
Next == Swing \/ Audit(x, y) \/ \E a, b \in 1..2, n \in 1..2 : Move(a, b, n) \/ Slip(a, b) \/ Pay(a))",
    R"(VARIABLES x, y
Init == x \in {<<>>, 2 :> 0} /\ y = {1}
Add(k) == x' = (k :> 0) @@ x /\ y' = y \cup {k}
Pop(k) == k \in DOMAIN x /\ x' = [j \in DOMAIN x \ {k} |-> x[j]] /\ y' = y
Take(k) == k \in y /\ y' = {j \in y : j # k} /\ x' = x
Renew(k, j) == k \in y /\ y' = (y \ {k}) \cup {j} /\ x' = x
Next == \E k, j \in 1..2 : Add(k) \/ Pop(k) \/ Take(k) \/ Renew(k, j))",
};

OrderCase CaseOf(std::uint64_t seed) {
  static std::array<LawSpec, kBodies.size()> specs;
  LawSpec& spec = specs.at(seed % specs.size());
  if (!spec.program) spec = LoadBody(kBodies.at(seed % specs.size()));
  OrderCase one = TimeoutCase(spec, seed);
  one.reduces_at_once = true;
  return one;
}

TEST(TimeoutLaws, TheVerdictAndTheEventAreThoseOfAllOrders) {
  std::map<Verdict, int> tally;
  test::Seeds seeds(1, 1350);
  for (const std::uint64_t seed : seeds) {
    const OrderCase one = CaseOf(seed);
    SCOPED_TRACE(one.Text());
    const Judgement whole = JudgeByOrderCheck(one);
    if (whole.remark.find("ever observed") != std::string::npos) continue;
    const Judgement expected = JudgeAllOrders(one);
    EXPECT_EQ(whole.verdict, expected.verdict) << whole.remark;
    EXPECT_EQ(whole.failed_at, expected.failed_at);
    EXPECT_EQ(JudgeInWindows(one, 2 + seed % 11, 1'000, RandomThresholds(seed)).verdict, expected.verdict);
    if (expected.verdict == Verdict::kConforms) {
      EXPECT_FALSE(IsRefutedLocally(one, one.events.size(), seed % 5 * 4, 100));
    }
    ++tally[expected.verdict];
  }
  if (!seeds.are_fixed()) return;
  EXPECT_GT(tally[Verdict::kViolates], 50);
  EXPECT_GT(tally[Verdict::kConforms], 300);
}

class UnsoundWithTimeouts : public testing::TestWithParam<OverlookedDependence> {};

TEST_P(UnsoundWithTimeouts, GivesAWrongVerdict) {
  for (std::uint64_t seed = 1; seed <= 20'000; ++seed) {
    const OrderCase one = CaseOf(seed);
    try {
      if (JudgeByOrderCheck(one, GetParam()).verdict != Verdict::kViolates) continue;
    } catch (const std::runtime_error&) {  // the search has found no order, and the walk one
    }
    if (JudgeAllOrders(one).verdict != Verdict::kConforms) continue;
    EXPECT_EQ(JudgeByOrderCheck(one).verdict, Verdict::kConforms) << one.Text();
    return;
  }
  FAIL() << "nothing was noticed";
}

INSTANTIATE_TEST_SUITE_P(Planted, UnsoundWithTimeouts,
                         testing::Values(OverlookedDependence::kLostStores, OverlookedDependence::kGuardedStores,
                                         OverlookedDependence::kSecondStores, OverlookedDependence::kShrinking,
                                         OverlookedDependence::kLostChanges, OverlookedDependence::kLostAppends,
                                         OverlookedDependence::kLostDrops));

}  // namespace
}  // namespace kelpie::laws::timeout_law_test
