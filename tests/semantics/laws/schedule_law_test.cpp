// Whatever thresholds and limits choose the passes of the search over orders, the verdict is that of all orders.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <map>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "tests/semantics/laws/workload_case.h"
#include "tests/support/seeds.h"

namespace kelpie::laws::schedule_law_test {
namespace {

using refine::Finding;
using refine::PassKind;
using refine::Retry;
using refine::Verdict;

// How often the cases have reached each part of the schedule.
class Reached {
 public:
  void Add(const refine::Schedule& schedule) {
    for (const auto& [kind, finding] : schedule.passes) ++findings_[{kind, finding}];
    for (const Retry retry : schedule.retries) ++retries_[retry];
    ++exits_[schedule.passes.back().kind];
  }

  void Expect(PassKind kind, Finding finding) {
    const std::string name = std::to_string(static_cast<int>(kind)) + "_" + std::to_string(static_cast<int>(finding));
    ExpectCount("pass_" + name, findings_[{kind, finding}]);
  }
  void Expect(Retry retry) { ExpectCount("retry_" + std::to_string(static_cast<int>(retry)), retries_[retry]); }
  void ExpectExit(PassKind kind) { ExpectCount("exit_" + std::to_string(static_cast<int>(kind)), exits_[kind]); }

 private:
  static void ExpectCount(const std::string& name, int count) {
    testing::Test::RecordProperty(name, count);
    EXPECT_GE(count, 3) << name;
  }

  std::map<std::pair<PassKind, Finding>, int> findings_;
  std::map<Retry, int> retries_;
  std::map<PassKind, int> exits_;
};

bool IsAtDrawnLimit(const Judgement& judgement) {
  return judgement.verdict == Verdict::kInconclusive &&
         (judgement.remark == "max-cuts" || judgement.remark == "max-open");
}

// Five values enter a queue, two of them in a known order, and leave it in any order. The search stalls on that.
OrderCase WideQueueCase(std::uint64_t seed) {
  static const LawSpec kQueue = LoadBody(R"(VARIABLE q
Init == q = <<>>
Put(v) == q' = Append(q, v)
Get(v) == q # <<>> /\ v = Head(q) /\ q' = Tail(q)
Next == \E v \in 1..5 : Put(v) \/ Get(v))");
  const auto step = [](const char* action, int value) {
    const Json claim = {{"action", action}, {"args", {{"v", value}}}};
    return Json{{"kind", "step"}, {"claims", {claim}}};
  };
  OrderCase one{kQueue};
  std::vector<int> values = {1, 2, 3, 4, 5};
  for (const int value : values)
    one.events.push_back({"n" + std::to_string(std::max(value, 2)), value == 2 ? 2U : 1U, step("Put", value), {}});
  Rng rng(seed);
  for (std::size_t i = 0; i < values.size(); ++i) {
    std::swap(values[i], values[i + rng.Below(values.size() - i)]);
    one.events.push_back({"z", i + 1, step("Get", values[i]), {1, 2, 3, 4}});
  }
  return one;
}

OrderCase CaseOfSeed(std::uint64_t seed) {
  if (seed % 10 == 1) return WideQueueCase(seed);
  // Neighboring seeds of RandomOrderCase share a specification.
  OrderCase one = seed % 5 != 0    ? WorkloadCase(seed)
                  : seed % 40 == 0 ? GroupedOrderCase(seed / 5)
                                   : RandomOrderCase(seed / 5);
  one.reduces_at_once = seed % 7 < 3;
  return one;
}

TEST(ScheduleLaws, EveryPassIsReachedAndAgreesWithAllOrders) {
  test::Seeds seeds(1, 1'200);
  Reached reached;
  std::uint64_t undecided_count = 0;
  for (const std::uint64_t seed : seeds) {
    const OrderCase one = CaseOfSeed(seed);
    if (one.events.empty()) continue;
    SCOPED_TRACE(one.Text());
    refine::Schedule schedule;
    const Judgement judgement = JudgeBySchedule(one, seed, schedule);
    if (judgement.remark.find("ever observed") != std::string::npos) continue;
    reached.Add(schedule);
    const Verdict expected = JudgeAllOrders(one).verdict;
    for (const auto& [kind, finding] : schedule.passes) {
      EXPECT_NE(finding, expected == Verdict::kConforms ? Finding::kRefuted : Finding::kFound)
          << "pass " << static_cast<int>(kind);
    }
    undecided_count += IsAtDrawnLimit(judgement) ? 1 : 0;
    EXPECT_TRUE(judgement.verdict == expected || IsAtDrawnLimit(judgement)) << judgement.remark;
  }
  if (!seeds.are_fixed()) return;
  EXPECT_LT(undecided_count, seeds.count() / 4);
  reached.Expect(PassKind::kFindOrder, Finding::kFound);
  for (const PassKind kind : {PassKind::kRefuteCanonical, PassKind::kFindOrder, PassKind::kRefuteWithAllGuards,
                              PassKind::kRefuteLocally, PassKind::kRefuteByMerging}) {
    reached.Expect(kind, Finding::kRefuted);
    reached.Expect(kind, Finding::kUndecided);
    reached.ExpectExit(kind);
  }
  for (const Retry retry : {Retry::kProposedOrder, Retry::kUnansweredCalls, Retry::kWiderWindow, Retry::kLongerStall})
    reached.Expect(retry);
}

// --- liveness

// The specification of a RandomOrderCase with one or two liveness properties. Cases that share one share these, too.
void AddPromises(OrderCase& one, std::uint64_t seed) {
  constexpr std::array kPredicates = {"f.a = 0", "f.a # 0", "f.b = 0",      "f.a < f.b", "f.a = f.b",        "g.a = 0",
                                      "g # f",   "s = {}",  "\"a\" \\in s", "x = 0",     "x = 1 \\/ f.b = 1"};
  constexpr std::array kFormulas = {"P ~> Q", "<>Q", "<>[]P", "[](P => []Q)", "<><<P /\\ ~P'>>_<<f, g, s, x>>"};
  Rng rng(seed / 5);
  SpecText text = one.spec.text;
  std::string definitions;
  for (const std::string name : {"P", "Q"})
    definitions += name + " == " + kPredicates.at(rng.Below(kPredicates.size())) + "\n";
  for (std::uint64_t count = rng.OneIn(3) ? 2 : 1; count > 0; --count) {
    const std::uint64_t kind = rng.OneIn(4) ? 0 : rng.Below(kFormulas.size());
    one.promises.push_back(static_cast<Promise>(kind));
    definitions += "Live" + std::to_string(count) + " == " + kFormulas.at(kind) + "\n";
    text.config += "PROPERTY Live" + std::to_string(count) + "\n";
  }
  text.module.insert(text.module.rfind("===="), definitions);
  static LawSpec loaded;
  if (loaded.text.module != text.module) loaded = LoadLawSpec(text);
  one.spec = loaded;
}

// Steps on single keys fall into many parts, which only a property or the size of `s` joins. A third of them time out.
OrderCase SeparateKeysCase(std::uint64_t seed) {
  static const LawSpec kKeys = LoadBody(R"(VARIABLES f, g, s, x
Init == f = [a |-> 0, b |-> 0] /\ g = f /\ s = {} /\ x = 0
Set(k, v) == f' = [f EXCEPT ![k] = v] /\ UNCHANGED <<g, s, x>>
Copy(k, v) == v = f[k] /\ g' = [g EXCEPT ![k] = v] /\ UNCHANGED <<f, s, x>>
Toggle(k, v) == s' = (IF v = 1 THEN s \cup {k} ELSE s \ {k}) /\ UNCHANGED <<f, g, x>>
IsEmpty(k, v) == (v = 0) = (s = {}) /\ UNCHANGED <<f, g, s, x>>
Next == \E k \in {"a", "b"}, v \in 0..1 : Set(k, v) \/ Copy(k, v) \/ Toggle(k, v) \/ IsEmpty(k, v))");
  constexpr std::array kActions = {"Set", "Set", "Set", "Copy", "Toggle", "Toggle", "IsEmpty"};
  Rng rng(seed);
  OrderCase one{kKeys};
  std::map<std::string, std::uint64_t> counts;
  for (std::uint64_t left = 3 + rng.Below(4); left > 0; --left) {
    const Json arguments = {{"k", rng.OneIn(2) ? "a" : "b"}, {"v", rng.Below(2)}};
    const Json claim = {{"action", kActions.at(rng.Below(kActions.size()))}, {"args", arguments}};
    Json event = {{"kind", "step"}, {"claims", {claim}}};
    if (rng.OneIn(3)) event.update({{"kind", "call"}, {"operation", "o" + std::to_string(left)}});
    const std::string node = "n" + std::to_string(rng.Below(3));
    one.events.push_back({node, ++counts[node], std::move(event), {}});
  }
  std::ranges::stable_sort(one.events, {}, &OrderEvent::node);  // the canonical order
  return one;
}

// The ends follow all other events and each other, which keeps the oracle small.
void EndAllNodes(OrderCase& one) {
  std::map<std::string, std::uint64_t> counts;
  for (const OrderEvent& event : one.events) ++counts[event.node];
  for (const auto& [node, count] : counts) {
    std::vector<std::size_t> causes(one.events.size());
    std::iota(causes.begin(), causes.end(), 0);
    one.events.push_back({node, count + 1, {{"kind", "end"}}, std::move(causes)});
  }
}

TEST(ScheduleLaws, LivenessIsViolatedIfNoOrderSatisfiesIt) {
  test::Seeds seeds(1, 1'000);
  Reached reached;
  std::uint64_t undecided_count = 0;
  bool is_fault_noticed = false;
  for (const std::uint64_t seed : seeds) {
    // Neighboring seeds share a specification.
    OrderCase one = seed / 10 % 3 == 2 ? SeparateKeysCase(seed)
                    : seed % 8 == 0    ? GroupedOrderCase(seed)
                                       : RandomOrderCase(seed);
    // With both, the configurations of a violation are so many that a few cases would take most of the time.
    const auto is_loss = [](const OrderEvent& event) { return event.json["kind"] == "lost"; };
    if (one.events.size() > 3 && std::ranges::any_of(one.events, is_loss)) one.hidden = {};
    if (one.events.empty() || one.events.size() > 8 || JudgeAllOrders(one).verdict != Verdict::kConforms) continue;
    AddPromises(one, seed);
    ASSERT_TRUE(one.spec.program) << one.spec.diagnostics;
    if (seed % 7 != 0) EndAllNodes(one);
    one.reduces_at_once = seed % 3 == 0;
    SCOPED_TRACE(one.Text());
    refine::Schedule schedule;
    const Judgement drawn = JudgeBySchedule(one, seed, schedule);
    if (drawn.remark.find("ever observed") != std::string::npos) continue;
    reached.Add(schedule);
    const Verdict expected = JudgeAllOrders(one).verdict;
    undecided_count += IsAtDrawnLimit(drawn) ? 1 : 0;
    EXPECT_TRUE(drawn.verdict == expected || IsAtDrawnLimit(drawn)) << drawn.remark;
    if (drawn.verdict != expected) {
      EXPECT_EQ(JudgeInWindows(one, 1'000, 1'000).verdict, expected);
    } else if (!is_fault_noticed && seeds.are_fixed()) {
      const Judgement planted = JudgeBySchedule(one, seed, schedule, refine::OverlookedDependence::kObligations);
      is_fault_noticed = planted.verdict != expected && !IsAtDrawnLimit(planted);
    }
  }
  if (!seeds.are_fixed()) return;
  EXPECT_TRUE(is_fault_noticed) << "the law must notice the planted fault";
  EXPECT_LT(undecided_count, seeds.count() / 4);
  reached.Expect(PassKind::kFindLiveOrder, Finding::kFound);
  for (const PassKind kind : {PassKind::kRefuteByLastStates, PassKind::kFindLiveOrder}) {
    reached.Expect(kind, Finding::kRefuted);
    reached.Expect(kind, Finding::kUndecided);
  }
}

}  // namespace
}  // namespace kelpie::laws::schedule_law_test
