// The reductions of the search over orders agree with all orders tried plainly, and each of their conditions is needed.
#include <gtest/gtest.h>

#include <map>
#include <stdexcept>

#include "checker/eval/work_meter.h"
#include "tests/semantics/laws/workload_case.h"
#include "tests/support/seeds.h"

namespace kelpie::laws::reduction_law_test {
namespace {

using refine::OverlookedDependence;
using refine::Verdict;

OrderCase Reduced(OrderCase one) {
  one.reduces_at_once = true;
  return one;
}

// Returns whether the cases were the fixed ones.
template <typename Check>
bool ForEachCase(const Check& check) {
  test::Seeds seeds(1, 1'200);
  for (const std::uint64_t seed : seeds) {
    const OrderCase one = Reduced(seed % 23 == 0 ? RandomOrderCase(seed) : WorkloadCase(seed));
    SCOPED_TRACE(one.Text());
    if (one.events.size() > 3) check(one, JudgeAllOrders(one), seed);
  }
  return seeds.are_fixed();
}

TEST(ReductionLaws, TheVerdictAndTheEventAreThoseOfAllOrders) {
  std::map<Verdict, int> tally;
  const bool are_fixed = ForEachCase([&](const OrderCase& one, const Judgement& expected, std::uint64_t seed) {
    const Judgement whole = JudgeByOrderCheck(one);
    if (whole.remark.find("ever observed") != std::string::npos) return;
    EXPECT_EQ(whole.verdict, expected.verdict) << whole.remark;
    EXPECT_EQ(whole.failed_at, expected.failed_at);
    const std::uint64_t window = 2 + seed % 9;
    EXPECT_EQ(JudgeInWindows(one, window, 1'000, RandomThresholds(seed)).verdict, expected.verdict);
    const Judgement fixed = JudgeInWindows(one, window, window, RandomThresholds(seed));
    EXPECT_TRUE(fixed.verdict == expected.verdict || fixed.remark == "max-open") << fixed.remark;
    bool is_early = false;
    EXPECT_EQ(JudgeEarly(one, is_early).verdict, expected.verdict);
    ++tally[expected.verdict];
  });
  if (!are_fixed) return;
  EXPECT_GT(8 * tally[Verdict::kViolates], tally[Verdict::kConforms]);
  EXPECT_GT(2 * tally[Verdict::kConforms], tally[Verdict::kViolates]);
}

TEST(ReductionLaws, WhatIsRefutedLocallyHasNoOrder) {
  int violation_count = 0;
  int refuted_count = 0;
  const bool are_fixed = ForEachCase([&](const OrderCase& one, const Judgement& expected, std::uint64_t seed) {
    if (expected.verdict == Verdict::kViolates) {
      ++violation_count;
      refuted_count += IsRefutedLocally(one, expected.failed_at, 0, 100) ? 1 : 0;
      return;
    }
    EXPECT_FALSE(IsRefutedLocally(one, std::nullopt, 0, seed % 3));
    for (std::uint64_t focus = one.events.size() / 2; focus <= one.events.size(); ++focus) {
      const std::uint64_t choice = seed + focus;
      EXPECT_FALSE(IsRefutedLocally(one, focus, choice % 3 * 2, choice % 4 == 0 ? choice % 5 : 100))
          << "focus " << focus;
    }
    EXPECT_FALSE(IsRefutedLocally(one, one.events.size(), 100, 100, 5 + seed % 200)) << "with a small budget";
  });
  if (!are_fixed) return;
  EXPECT_GT(2 * refuted_count, violation_count);
}

// In this case, one cut has thousands of hidden steps.
TEST(ReductionLaws, HiddenStepsCountAgainstTheBudgetAroundAFocus) {
  const OrderCase one = Reduced(RandomOrderCase(202'701'020'001'634));
  const std::uint64_t begin_ns = eval::WorkMeter::ns();
  EXPECT_FALSE(IsRefutedLocally(one, one.events.size(), 100, 100, 20'000));
  EXPECT_LT(eval::WorkMeter::ns() - begin_ns, 5'000 * eval::WorkMeter::kMillisecondNs);
}

// In this case, each configuration of one event has a large closure of its own.
TEST(ReductionLaws, TheHiddenStepsOfOneEventAreLimitedBeforeAFocus) {
  const OrderCase one = Reduced(RandomOrderCase(202'701'090'007'240));
  const std::uint64_t begin_ns = eval::WorkMeter::ns();
  EXPECT_FALSE(IsRefutedLocally(one, 5, 0, 100));
  EXPECT_LT(eval::WorkMeter::ns() - begin_ns, 20'000 * eval::WorkMeter::kMillisecondNs);
}

// The same case, with an update that the action of the last event cannot make.
TEST(ReductionLaws, AViolationIsFoundWhereTheRefuterGivesUp) {
  OrderCase one = Reduced(RandomOrderCase(202'701'090'007'240));
  one.events.back().json["claims"][0]["steps"][1]["updates"][0]["value"] = 1;
  const Judgement expected = JudgeAllOrders(one);
  ASSERT_EQ(expected.verdict, Verdict::kViolates);
  const Judgement actual = JudgeInWindows(one, 100, 1'000);
  EXPECT_EQ(actual.verdict, Verdict::kViolates) << actual.remark;
  EXPECT_EQ(actual.failed_at, expected.failed_at);
}

TEST(ReductionLaws, WhatIsRefutedByMergingHasNoOrder) {
  int refuted_count = 0;
  const bool are_fixed = ForEachCase([&](const OrderCase& one, const Judgement& expected, std::uint64_t seed) {
    const bool violates = expected.verdict == Verdict::kViolates;
    const std::uint64_t refuted = RefuteByMerging(one, violates ? expected.failed_at : one.events.size() - seed % 3);
    if (refuted == 0) return;
    ++refuted_count;
    EXPECT_TRUE(violates);
    EXPECT_GE(refuted, expected.failed_at);
  });
  if (!are_fixed) return;
  EXPECT_GT(refuted_count, 20);
}

TEST(ReductionLaws, MergingDespiteAnInequalityGivesAWrongVerdict) {
  for (std::uint64_t seed = 1; seed <= 20'000; ++seed) {
    const OrderCase one = Reduced(WorkloadCase(seed));
    if (RefuteByMerging(one, one.events.size(), OverlookedDependence::kInequalities) == 0) continue;
    if (JudgeAllOrders(one).verdict != Verdict::kConforms) continue;
    EXPECT_EQ(RefuteByMerging(one, one.events.size()), 0) << one.Text();
    return;
  }
  FAIL() << "nothing was noticed";
}

class UnsoundReduction : public testing::TestWithParam<OverlookedDependence> {};

TEST_P(UnsoundReduction, GivesAWrongVerdict) {
  for (std::uint64_t seed = 1; seed <= 20'000; ++seed) {
    const OrderCase one = Reduced(WorkloadCase(seed));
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

INSTANTIATE_TEST_SUITE_P(Planted, UnsoundReduction,
                         testing::Values(OverlookedDependence::kLaterChanges, OverlookedDependence::kTwinReturns,
                                         OverlookedDependence::kTwinFutures, OverlookedDependence::kOtherReaders,
                                         OverlookedDependence::kWrongGuesses, OverlookedDependence::kHiddenBounds));

// --- one case for each condition

struct Step {
  const char* node;
  const char* action;
  Json args = Json::object();
  std::vector<std::size_t> causes = {};
};

OrderCase CaseOf(const std::string& body, const std::vector<Step>& steps, Verdict verdict = Verdict::kConforms) {
  OrderCase one = Reduced({LoadBody(body)});
  if (body.find("\nH(") != std::string::npos) one.hidden.actions = {{"H", 1}};
  std::map<std::string, std::uint64_t> counts;
  for (const Step& step : steps) {
    const Json claim = {{"action", step.action}, {"args", step.args}};
    one.events.push_back({step.node, ++counts[step.node], {{"kind", "step"}, {"claims", {claim}}}, step.causes});
  }
  EXPECT_EQ(JudgeAllOrders(one).verdict, verdict) << one.Text();
  return one;
}

Json V(int value) { return {{"v", value}}; }

constexpr const char* kTicks = R"(VARIABLE x
Init == x = <<0, 0>>
H(k) == x[k] < 2 /\ x' = [x EXCEPT ![k] = @ + 1]
First(v) == x[1] = v /\ UNCHANGED x
Second(v) == x[2] = v /\ UNCHANGED x
Next == (\E k \in 1..2 : H(k)) \/ \E v \in 0..3 : First(v) \/ Second(v))";

TEST(ReductionConditions, EventsOfOtherPartsOfferGapsForHiddenSteps) {
  const OrderCase with_gap = CaseOf(kTicks, {{"a", "Second", V(0)}, {"a", "First", V(2)}});
  EXPECT_EQ(JudgeByOrderCheck(with_gap).verdict, Verdict::kConforms);
  EXPECT_FALSE(IsRefutedLocally(with_gap, 2, 0, 100));
  const OrderCase gap_used = CaseOf(kTicks, {{"a", "Second", V(1)}, {"a", "First", V(2)}}, Verdict::kViolates);
  EXPECT_EQ(JudgeByOrderCheck(gap_used).verdict, Verdict::kViolates);
}

TEST(ReductionConditions, HiddenStepsKeepTheirGuards) {
  EXPECT_TRUE(IsRefutedLocally(
      CaseOf(kTicks, {{"a", "First", V(1)}, {"a", "First", V(2)}, {"a", "First", V(3)}}, Verdict::kViolates), 3, 0,
      100));
}

constexpr const char* kCells = R"(VARIABLES x, y
Init == x = 0 /\ y = 0
SetY(v) == y' = v /\ x' = x
Copy(v) == v = y /\ x' = v /\ y' = y
Raise(v) == x = v - 1 /\ x' = v /\ y' = y
Add(v) == x' = x + v /\ y' = y
Divide == y = 1 /\ x' = 6 \div x /\ y' = y
Read(v) == x = v /\ UNCHANGED <<x, y>>
Next == (\E v \in 0..3 : SetY(v) \/ Copy(v) \/ Raise(v) \/ Add(v) \/ Read(v)) \/ Divide)";

TEST(ReductionConditions, AGuardThatBindsAnUnloggedValueStays) {
  EXPECT_FALSE(IsRefutedLocally(CaseOf(kCells, {{"a", "SetY", V(2)}, {"a", "Copy"}, {"a", "Read", V(2)}}), 3, 0, 100));
  EXPECT_TRUE(IsRefutedLocally(
      CaseOf(kCells, {{"a", "SetY", V(2)}, {"a", "Copy"}, {"a", "Read", V(1)}}, Verdict::kViolates), 3, 0, 100));
}

TEST(ReductionConditions, AnErrorWithoutItsGuardRefutesNothing) {
  const std::vector<Step> steps = {{"a", "Divide"}, {"b", "Add", V(2)}, {"b", "SetY", V(1)}, {"a", "Read", V(1), {2}}};
  const OrderCase one = CaseOf(kCells, steps, Verdict::kViolates);
  EXPECT_FALSE(IsRefutedLocally(one, 4, 0, 100));
  EXPECT_TRUE(IsRefutedLocally(one, 4, 4, 100));
}

TEST(ReductionConditions, GuardsStayWhereAssignmentsRace) {
  EXPECT_TRUE(IsRefutedLocally(
      CaseOf(kCells, {{"a", "Raise", V(2)}, {"b", "Raise", V(1)}, {"a", "Read", V(1), {1}}}, Verdict::kViolates), 3, 0,
      100));
}

TEST(ReductionConditions, ALateRaceCountsInALocalRefutation) {
  const OrderCase one =
      CaseOf(kCells, {{"a", "Raise", V(2)}, {"a", "Read", V(2)}, {"b", "SetY", V(1)}, {"b", "Add", V(1)}});
  EXPECT_FALSE(IsRefutedLocally(one, 2, 0, 0));
}

TEST(ReductionConditions, TheLookAheadRefutesNothingWhileAWriterIsBeyondTheWindow) {
  std::vector<Step> steps = {{"a", "Add", V(1)}, {"a", "Read", V(3)}};
  steps.insert(steps.end(), 6, {"b", "SetY", V(1)});
  steps.push_back({"b", "Add", V(2)});
  EXPECT_EQ(JudgeInWindows(CaseOf(kCells, steps), 4, 4).remark, "max-open");
  EXPECT_EQ(JudgeInWindows(CaseOf(kCells, steps), 4, 100).verdict, Verdict::kConforms);
}

TEST(ReductionConditions, ValuesThatAGuardOrAPropertyReadsStayApart) {
  const std::string appends = "VARIABLE x\nInit == x = <<>>\nAdd(v) == x' = Append(x, v)\nEnd == x' = <<>> /\\ ";
  const std::string next = "\nNext == End \\/ \\E v \\in 1..2 : Add(v)";
  for (const std::string& end : {"x # <<1, 2>>" + next, "TRUE" + next + "\nProp == [][x # <<1, 2>>]_x"}) {
    const OrderCase one =
        CaseOf(appends + end, {{"a", "Add", V(1)}, {"b", "Add", V(2)}, {"a", "End", Json::object(), {1}}});
    EXPECT_EQ(JudgeByOrderCheck(one).verdict, Verdict::kConforms) << end;
  }
}

// The run puts 1 to 4 into the queue, and then takes End.
OrderCase QueueThatEndsWith(const std::string& guard, Verdict verdict) {
  return CaseOf(R"(VARIABLE q
Init == q = <<>>
Put(v) == q' = Append(q, v)
RECURSIVE Sum(_)
Sum(s) == IF s = <<>> THEN 0 ELSE Head(s) + Sum(Tail(s))
End == q' = <<>> /\ Len(q) > 3 /\ )" +
                    guard + "\nNext == End \\/ \\E v \\in 1..4 : Put(v)",
                {{"a", "Put", V(1)}, {"a", "Put", V(2)}, {"a", "Put", V(3)}, {"a", "Put", V(4)}, {"a", "End"}},
                verdict);
}

TEST(ReductionConditions, ValuesThatAStepInspectsAreNotMerged) {
  for (const char* guard : {"q[3] # q[4]",
                            "~(q[3] = q[4])",
                            "q[3] \\notin {q[4]}",
                            "q[3] < q[4]",
                            "q[q[3]] # q[1]",
                            "Sum(q) = 10",
                            "q[3] = 3",
                            "q[3] # 1",
                            "q[3] \\in 3..9",
                            "q[3] \\notin 1..2",
                            "Len(q) = q[4]",
                            "(q[3] = q[4] => FALSE)",
                            "IF q[3] = q[4] THEN FALSE ELSE TRUE",
                            "(q[3] = q[4]) = FALSE",
                            "Cardinality({q[3], q[4]}) = 2",
                            "{q[3]} \\ {q[4]} # {}",
                            "{q[3]} \\cap {q[4]} = {}",
                            "<<5, 6, 7>>[q[3]] = 7",
                            "Tail(q) # SubSeq(q, 1, 3)",
                            "DOMAIN (q[3] :> 0) = {3}",
                            R"(\A v \in 1..4 : \E i \in DOMAIN q : q[i] = v)",
                            "\\E v \\in 3..4 : v = q[3]",
                            "~\\E v \\in 1..2 : v = q[3]",
                            "Len(SelectSeq(q, LAMBDA v : v = q[3])) = 1",
                            "ToString(q[3]) = \"3\"",
                            "~ENABLED (q[3] = q[4] /\\ q' = q)",
                            R"(<<q[1], q[3]>> \in {1} \X {3})"}) {
    EXPECT_EQ(RefuteByMerging(QueueThatEndsWith(guard, Verdict::kConforms), 5), 0) << guard;
  }
  EXPECT_EQ(RefuteByMerging(QueueThatEndsWith("Len(q) = 3 /\\ q[1] = q[2]", Verdict::kViolates), 5), 5);
}

// Close has to wait for Leave, which follows Enter and is beyond the window.
TEST(ReductionConditions, AnEventAfterTheRejectedOneMayRaceWithAnEarlierOne) {
  const OrderCase one = CaseOf(R"(VARIABLES inside, closed, other
Init == inside = FALSE /\ closed = FALSE /\ other = 0
Close == ~inside /\ closed' = TRUE /\ UNCHANGED <<inside, other>>
Enter == ~closed /\ inside' = TRUE /\ UNCHANGED <<closed, other>>
Leave == inside' = FALSE /\ UNCHANGED <<closed, other>>
Work == other' = 1 - other /\ UNCHANGED <<inside, closed>>
Next == Close \/ Enter \/ Leave \/ Work)",
                               {{"a", "Close"}, {"b", "Enter"}, {"b", "Work"}, {"b", "Work"}, {"b", "Leave"}});
  EXPECT_FALSE(IsRefuted(one, 1));
}

}  // namespace
}  // namespace kelpie::laws::reduction_law_test
