// The search over orders, held against all orders tried plainly, on random small traces.
#include <gtest/gtest.h>

#include <map>
#include <stdexcept>

#include "tests/semantics/laws/order_case.h"
#include "tests/support/seeds.h"

namespace kelpie::laws::order_law_test {
namespace {

using refine::OverlookedDependence;
using refine::Verdict;

TEST(OrderLaws, TheCheckerSaysWhatAllOrdersSay) {
  test::Seeds seeds(1, 400);
  std::map<Verdict, int> tally;
  std::map<std::string, int> kinds;
  int walked = 0;
  for (const std::uint64_t seed : seeds) {
    const OrderCase one = RandomOrderCase(seed);
    ASSERT_TRUE(one.spec.program) << one.spec.diagnostics << one.spec.text.module;
    if (one.events.empty()) continue;
    const Judgement expected = JudgeAllOrders(one);
    const Judgement judgement = JudgeByOrderCheck(one);
    if (judgement.remark.find("ever observed") != std::string::npos)
      continue;  // no events but an operation that failed
    ASSERT_TRUE(judgement == expected) << "seed " << seed << ": all orders say " << refine::NameOf(expected.verdict)
                                       << " at " << expected.failed_at << ", the checker "
                                       << refine::NameOf(judgement.verdict) << " at " << judgement.failed_at << " "
                                       << judgement.remark << "\n"
                                       << one.Text();
    // What one order explains conforms, whoever searches.
    if (JudgeByWalk(one).verdict == Verdict::kConforms) {
      ASSERT_EQ(expected.verdict, Verdict::kConforms) << seed;
      ++walked;
    }
    ++tally[judgement.verdict];
    for (const OrderEvent& event : one.events) ++kinds[event.json["kind"]];
  }
  RecordProperty("violates", tally[Verdict::kViolates]);
  RecordProperty("conforms", tally[Verdict::kConforms]);
  RecordProperty("conforms_as_listed", walked);
  if (!seeds.are_fixed()) return;
  const std::uint64_t count = seeds.count();
  EXPECT_GT(tally[Verdict::kViolates], static_cast<int>(count / 6));
  EXPECT_GT(tally[Verdict::kConforms], static_cast<int>(count / 4));
  EXPECT_GT(tally[Verdict::kConforms], walked + static_cast<int>(count / 50)) << "too few need another order";
  for (const char* kind : {"step", "observe", "call", "return", "lost"}) EXPECT_GT(kinds[kind], 20) << kind;
}

// Few seeds begin with an observation that only waits for a wrong step of another node, which the report then blames.
TEST(OrderLaws, TheFirstStuckEventIsKnownIfAnotherIsBlamed) {
  const OrderCase one = RandomOrderCase(202'612'310'000'111);
  ASSERT_EQ(one.events.front().json["kind"], "observe");
  EXPECT_EQ(JudgeAllOrders(one).failed_at, 1U);
  EXPECT_EQ(JudgeByOrderCheck(one).failed_at, 1U);
}

// Some events of two nodes are one step.
TEST(OrderLaws, AStepOfSeveralNodesStandsWhereAllOrdersHaveIt) {
  test::Seeds seeds(1, 400);
  std::map<Verdict, int> tally;
  int changed = 0;
  for (const std::uint64_t seed : seeds) {
    const OrderCase one = GroupedOrderCase(seed);
    if (one.events.empty()) continue;
    const Judgement expected = JudgeAllOrders(one);
    const Judgement judgement = JudgeByOrderCheck(one);
    if (judgement.remark.find("ever observed") != std::string::npos) continue;
    ASSERT_EQ(judgement.verdict, expected.verdict) << "seed " << seed << " " << judgement.remark << "\n" << one.Text();
    ++tally[judgement.verdict];
    changed += JudgeAllOrders(RandomOrderCase(seed)).verdict != expected.verdict ? 1 : 0;
  }
  if (!seeds.are_fixed()) return;
  const std::uint64_t count = seeds.count();
  EXPECT_GT(tally[Verdict::kViolates], static_cast<int>(count / 6));
  EXPECT_GT(tally[Verdict::kConforms], static_cast<int>(count / 6));
  EXPECT_GT(changed, 0) << "the other event never matters";
}

// What is told before the end is what all orders say.
TEST(OrderLaws, AViolationThatIsToldEarlyIsOne) {
  test::Seeds seeds(1, 400);
  int violations = 0;
  int early = 0;
  for (const std::uint64_t seed : seeds) {
    const OrderCase one = RandomOrderCase(seed);
    if (one.events.size() < 2) continue;
    const Judgement expected = JudgeAllOrders(one);
    bool is_early = false;
    const Judgement judgement = JudgeEarly(one, is_early);
    if (judgement.remark.find("ever observed") != std::string::npos) continue;
    ASSERT_EQ(judgement.verdict, expected.verdict) << "seed " << seed << " " << judgement.remark << "\n" << one.Text();
    violations += expected.verdict == Verdict::kViolates ? 1 : 0;
    early += is_early ? 1 : 0;
  }
  if (!seeds.are_fixed()) return;
  EXPECT_GT(early, violations / 10);
}

// A window of a few items may leave a trace undecided, unless it can grow. It never gives another verdict.
TEST(OrderLaws, WindowsOfAFewEventsAgreeWithAllOrders) {
  test::Seeds seeds(1, 400);
  std::map<Verdict, int> tally;  // of traces that are longer than the widest window
  for (const std::uint64_t seed : seeds) {
    const OrderCase one = seed % 8 == 0 ? GroupedOrderCase(seed) : RandomOrderCase(seed);
    const std::uint64_t window = 1 + seed % 4;
    if (one.events.size() <= window) continue;
    const Verdict expected = JudgeAllOrders(one).verdict;
    const Judgement growing = JudgeInWindows(one, window, 1'000, RandomThresholds(seed));
    if (growing.remark.find("ever observed") != std::string::npos) continue;
    ASSERT_EQ(growing.verdict, expected) << "seed " << seed << " " << growing.remark << "\n" << one.Text();
    const Judgement fixed = JudgeInWindows(one, window, window, RandomThresholds(seed));
    ++tally[fixed.verdict];
    if (fixed.verdict == Verdict::kInconclusive && fixed.remark == "max-open") continue;
    ASSERT_EQ(fixed.verdict, expected) << "seed " << seed << " " << fixed.remark << "\n" << one.Text();
  }
  if (!seeds.are_fixed()) return;
  const std::uint64_t count = seeds.count();
  EXPECT_GT(tally[Verdict::kConforms], static_cast<int>(count / 5));
  EXPECT_GT(tally[Verdict::kViolates], static_cast<int>(count / 20));
}

TEST(OrderLaws, WhatTheRefuterRefutesHasNoOrder) {
  test::Seeds seeds(1, 400);
  int violation_count = 0;
  int refuted_count = 0;
  for (const std::uint64_t seed : seeds) {
    const OrderCase one = seed % 8 == 0 ? GroupedOrderCase(seed) : RandomOrderCase(seed);
    if (one.events.empty()) continue;
    const bool violates = JudgeAllOrders(one).verdict == Verdict::kViolates;
    violation_count += violates ? 1 : 0;
    refuted_count += violates && IsRefuted(one, 100) ? 1 : 0;
    for (const std::uint64_t window : {0U, 1U, 2U, 100U})
      ASSERT_TRUE(violates || !IsRefuted(one, window)) << "seed " << seed << ", window " << window << "\n" << one.Text();
  }
  if (!seeds.are_fixed()) return;
  EXPECT_GT(refuted_count, violation_count * 2 / 3);
}

// A search that takes dependent steps for independent ones must not pass the comparison.
void ExpectCaught(OverlookedDependence overlooked) {
  for (std::uint64_t seed = 1; seed <= 20'000; ++seed) {
    const OrderCase one = RandomOrderCase(seed);
    if (one.events.empty()) continue;
    try {
      if (!(JudgeByOrderCheck(one, overlooked) == JudgeAllOrders(one))) return;
    } catch (const std::runtime_error&) {
      return;  // the walk refuses what the search found
    }
  }
  FAIL() << "nothing was noticed";
}

// A Refuter that overlooks a race must refute a trace that has an order.
void ExpectFalseRefutation(OverlookedDependence overlooked, std::uint64_t window) {
  for (std::uint64_t seed = 1; seed <= 20'000; ++seed) {
    const OrderCase one = RandomOrderCase(seed);
    if (!one.events.empty() && IsRefuted(one, window, overlooked) && JudgeAllOrders(one).verdict == Verdict::kConforms)
      return;
  }
  FAIL() << "nothing was noticed";
}

TEST(OrderLaws, ARaceBeyondTheWindowMustCount) { ExpectFalseRefutation(OverlookedDependence::kLateRaces, 0); }
TEST(OrderLaws, ARaceThroughAnotherEventMustCount) { ExpectFalseRefutation(OverlookedDependence::kIndirectRaces, 100); }
TEST(OrderLaws, ARaceWithAReadMustCount) { ExpectFalseRefutation(OverlookedDependence::kReads, 100); }
TEST(OrderLaws, AnOverlookedInvariantIsNoticed) { ExpectCaught(OverlookedDependence::kJudged); }
TEST(OrderLaws, AnOverlookedReadIsNoticed) { ExpectCaught(OverlookedDependence::kReads); }
TEST(OrderLaws, AnOverlookedWriteIsNoticed) { ExpectCaught(OverlookedDependence::kWrites); }

}  // namespace
}  // namespace kelpie::laws::order_law_test
