// The refutation by abstraction, held against the oracle of all orders with any number of hidden steps.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "checker/refine/abstract/abstract_value.h"
#include "tests/semantics/laws/order_case.h"
#include "tests/support/seeds.h"

namespace kelpie::laws::abstraction_law_test {
namespace {

using eval::Value;
using refine::AbstractValue;
using refine::HiddenAction;
using refine::OverlookedDependence;
using refine::Verdict;

std::string Choose(Rng& rng, const std::vector<std::string>& texts) { return texts[rng.Below(texts.size())]; }

// An action over terms `t`, roles `r`, messages `s` and a counter `x`. It has the key `k` and the number `v`.
std::string DrawAction(Rng& rng) {
  const auto guard = [&] {
    return Choose(rng, {"TRUE",
                        "TRUE",
                        "TRUE",
                        "v > t[k]",
                        "v >= t[k]",
                        "v < t[k]",
                        "~(v <= t[Other(k)])",
                        "t[k] # v",
                        "r[k] = \"F\"",
                        "r[k] \\in {\"F\", \"C\"}",
                        "r[k] \\notin {\"L\"}",
                        "r[k] = \"L\" => x > 0",
                        "\\E e \\in s : e.to = k /\\ e.n >= v",
                        "\\A e \\in s : e.n # v",
                        "\\A j \\in Key : t[j] <= v + 1",
                        "~\\E j \\in Key : r[j] = \"L\"",
                        "x - t[k] < 2 \\/ v = 0",
                        "[to |-> k, n |-> v] \\notin s",
                        "IF x > 1 THEN v > 0 ELSE r[k] # \"C\"",
                        "{e \\in s : e.to = k} = {}",
                        "v \\in t[k]..3",
                        "<<r[k], v>> # <<\"F\", 1>>",
                        "(v > t[k]) = (x < 3)",
                        "~(t[k] > 0 /\\ r[k] = \"F\")",
                        "\\E <<j, w>> \\in Key \\X {1, 2} : t[j] < w",
                        "t[IF x = 0 THEN k ELSE \"a\"] < 3"});
  };
  const auto effect = [&](const std::string& variable, const std::vector<std::string>& texts) {
    return "\n     /\\ " + (rng.OneIn(2) ? "UNCHANGED " + variable : Choose(rng, texts));
  };
  std::string text = "/\\ " + guard();
  text += "\n     /\\ " + guard();
  text += effect("t", {"t' = [t EXCEPT ![k] = v]", "v > t[k] /\\ t' = [t EXCEPT ![k] = v]",
                       "t[k] < 3 /\\ t' = [t EXCEPT ![k] = @ + 1]", "t[k] > 0 /\\ t' = [t EXCEPT ![k] = t[k] - 1]",
                       "t' = [t EXCEPT ![k] = IF v > @ THEN v ELSE @]", "t' = [t EXCEPT ![k] = v, !.a = 3 - @]",
                       "t' = [j \\in Key |-> IF j = k THEN t[Other(k)] ELSE t[j]]",
                       "t' \\in [Key -> 0..3] /\\ t'[k] > t[k] /\\ t[Other(k)]' = t[Other(k)]"});
  text += effect("r", {"r' = [r EXCEPT ![k] = \"F\"]", "r' = [r EXCEPT ![k] = \"C\"]", "r' = [r EXCEPT ![k] = \"L\"]",
                       "r' = [r EXCEPT ![k] = CASE v = 0 -> \"F\" [] t'[k] > 1 -> \"L\" [] OTHER -> @]",
                       "r' = [a |-> r.b, b |-> r.a]", "IF t' = t THEN UNCHANGED r ELSE r' = [r EXCEPT ![k] = \"F\"]"});
  text +=
      effect("s", {"Cardinality(s) < 2 /\\ s' = s \\cup {[to |-> k, n |-> t[k]]}", "s' = {[to |-> Other(k), n |-> v]}",
                   "s' = {e \\in s : e.to # k}", "s' = s \\ {[to |-> k, n |-> v]}",
                   "s' \\in {s, {[to |-> k, n |-> t'[k]]}}", "s' = {[e EXCEPT !.n = v] : e \\in s}"});
  return text + effect("x", {"x < 10 /\\ x' = x + 1", "x > 0 /\\ x' = x - 1", "x' = t[k]", "x' = v", "x' = (x + v) % 4",
                             "x' \\in 0..x", "\\E d \\in 0..1 : x + d < 4 /\\ x' = x + d", "[x' = 2]_x"});
}

// Seeds from here on draw an invariant too.
constexpr std::uint64_t kFirstSeedWithInvariant = 1'000'000'000;
constexpr std::uint64_t kCasesOfSpec = 10;

std::string DrawInvariant(Rng& rng) {
  return Choose(rng,
                {"t.a <= t.b + 1", "x < 3", "\\A k \\in Key : r[k] = \"L\" => t[k] > 1", "r.a = r.b => r.a # \"C\"",
                 "t.a + t.b < 5 \\/ x = 0", "\\A e \\in s : e.n <= t[e.to] + 1", "~\\E k \\in Key : t[k] = 0"});
}

SpecText TermSpec(std::uint64_t seed) {
  Rng rng(seed);
  std::string text = R"(---- MODULE Terms ----
EXTENDS Integers, FiniteSets
VARIABLES t, r, s, x
Key == {"a", "b"}
Other(k) == IF k = "a" THEN "b" ELSE "a"
Init == t = [k \in Key |-> 1] /\ r = [k \in Key |-> "F"] /\ s = {[to |-> "a", n |-> 2]} /\ x \in 0..)";
  text += Choose(rng, {"0", "0", "1"}) + "\nA1(m) == LET k == m.to v == m.n IN\n     " + DrawAction(rng);
  for (const char* name : {"A2", "A3", "A4"}) text += "\n" + std::string(name) + "(k, v) ==\n     " + DrawAction(rng);
  // The abstraction knows nothing of the elements of the second set.
  text += "\nNext ==\n  \\/ \\E m \\in " + Choose(rng, {"s", "{[to |-> e.to, n |-> (e.n + x) % 4] : e \\in s}"}) +
          " : A1(m)";
  text += "\n  \\/ \\E k \\in Key, v \\in 0..3 : A2(k, v) \\/ A3(k, v)\n  \\/ \\E k \\in Key : A4(k, " +
          Choose(rng, {"t[k]", "x % 4", "2"}) + ")\nSpec == Init /\\ [][Next]_<<t, r, s, x>>\n";
  const bool has_invariant = seed >= kFirstSeedWithInvariant / kCasesOfSpec;
  return {"Terms", text + "Inv == " + DrawInvariant(rng) + "\n====\n",
          std::string("SPECIFICATION Spec\nCHECK_DEADLOCK FALSE\n") + (has_invariant ? "INVARIANT Inv\n" : "")};
}

// Some values of a state. If `is_wrong`, the numbers are drawn.
Json DrawFacts(const WrittenState& state, bool is_wrong, Rng& rng) {
  Json facts = Json::array();
  for (const auto& [variable, value] : state) {
    if (!rng.OneIn(variable == "s" ? 6 : 2)) continue;
    Json fact = {{"path", Json::array({variable})}, {"value", value}};
    if (const std::string key = Choose(rng, {"a", "b"}); variable == "t" || variable == "r")
      fact = {{"path", Json::array({variable, key})}, {"value", value[key]}};
    if (is_wrong && fact["value"].is_number()) fact["value"] = rng.Below(4);
    facts.push_back(fact);
  }
  return facts;
}

// A behavior without most steps of its hidden actions, node after node, and perhaps with one wrong event.
OrderCase TermCase(std::uint64_t seed) {
  static std::pair<std::uint64_t, LawSpec> loaded = {UINT64_MAX, {}};
  if (loaded.first != seed / kCasesOfSpec) loaded = {seed / kCasesOfSpec, LoadLawSpec(TermSpec(seed / kCasesOfSpec))};
  OrderCase one{.spec = loaded.second, .events = {}, .hidden = {}};
  Rng rng(seed);
  std::string error = one.spec.diagnostics;
  const auto behavior = one.spec.program ? RandomBehavior(one.spec, rng, 2 + rng.Below(7), error) : std::nullopt;
  EXPECT_TRUE(behavior) << error << one.spec.text.module;
  if (!behavior) return one;
  one.hidden.Allow({Choose(rng, {"A1", "A1", "A2"}), HiddenAction::kAny});
  if (rng.OneIn(3)) one.hidden.Allow({Choose(rng, {"A2", "A4"}), HiddenAction::kAny});
  const std::uint64_t wrong = rng.Below(behavior->steps.size() + 2);
  const std::uint64_t node_count = 1 + rng.Below(3);
  std::map<std::string, std::uint64_t> seqs;
  for (std::size_t i = 0; i < behavior->steps.size(); ++i) {
    const BehaviorStep& step = behavior->steps[i];
    if (std::ranges::count(one.hidden.actions, step.action, &HiddenAction::name) > 0 && !rng.OneIn(4)) continue;
    Json claim = {{"spec", "Terms"}, {"action", step.action}};
    if (!rng.OneIn(4)) claim["args"] = step.args;
    claim["reads"] = DrawFacts(behavior->states[i], i == wrong, rng);
    claim["updates"] = DrawFacts(behavior->states[i + 1], i == wrong && rng.OneIn(2), rng);
    const std::string node = "n" + std::to_string(rng.Below(node_count));
    one.events.push_back({node, ++seqs[node], {{"kind", "step"}, {"claims", Json::array({claim})}}, {}});
  }
  std::ranges::stable_sort(one.events, {}, &OrderEvent::node);
  return one;
}

OrderCase InvariantCase(std::uint64_t seed) { return TermCase(kFirstSeedWithInvariant + seed); }

// The cases of the order laws, which have operations, losses, groups and properties.
OrderCase KeyedCase(std::uint64_t seed) {
  OrderCase one = seed % 4 == 0 ? GroupedOrderCase(seed) : RandomOrderCase(seed);
  one.hidden.actions = {{"A1", HiddenAction::kAny}};
  for (OrderEvent& event : one.events) {
    const bool is_step = event.json["kind"] == "step" && !event.json.contains("group");
    if (is_step && event.json["claims"][0].value("action", "") == "A1") event.json = {{"kind", "mark"}};
  }
  return one;
}

struct Tally {
  int accepted = 0;  // by the oracle
  int rejected = 0;
  int refuted = 0;
};

Tally CompareWithOracle(OrderCase (*draw)(std::uint64_t), test::Seeds& seeds) {
  Tally tally;
  for (const std::uint64_t seed : seeds) {
    const OrderCase one = draw(seed);
    if (one.events.empty()) continue;
    const std::uint64_t refuted = RefuteByAbstraction(one);
    if (refuted == 0 && !seeds.are_fixed()) continue;
    const Judgement expected = JudgeAllOrders(one);
    ++(expected.verdict == Verdict::kViolates ? tally.rejected : tally.accepted);
    if (refuted == 0) continue;
    ++tally.refuted;
    EXPECT_EQ(expected.verdict, Verdict::kViolates) << "refuted at " << refuted << "\n" << one.Text();
    EXPECT_LE(expected.failed_at, refuted) << one.Text();
  }
  return tally;
}

TEST(AbstractionLaws, WhatIsRefutedHasNoOrderOfTerms) {
  test::Seeds seeds(1, 500);
  const Tally tally = CompareWithOracle(TermCase, seeds);
  if (!seeds.are_fixed()) return;
  EXPECT_GT(tally.accepted, 250);
  EXPECT_GT(tally.refuted, 150);
  EXPECT_GT(tally.refuted, tally.rejected * 9 / 10);
}

TEST(AbstractionLaws, WhatIsRefutedHasNoOrderThatKeepsTheInvariant) {
  test::Seeds seeds(1, 400);
  const Tally tally = CompareWithOracle(InvariantCase, seeds);
  if (!seeds.are_fixed()) return;
  EXPECT_GT(tally.accepted, 100);
  EXPECT_GT(tally.refuted, 100);
  EXPECT_GT(tally.refuted, tally.rejected * 8 / 10);
}

TEST(AbstractionLaws, WhatIsRefutedHasNoOrderOfKeys) {
  test::Seeds seeds(1, 300);
  const Tally tally = CompareWithOracle(KeyedCase, seeds);
  if (!seeds.are_fixed()) return;
  EXPECT_GT(tally.accepted, 200);
  EXPECT_GT(tally.refuted, 10);
  EXPECT_GT(tally.refuted, tally.rejected / 3);
}

TEST(AbstractionLaws, TheOracleNoticesEachPlantedFault) {
  for (const auto fault : {OverlookedDependence::kLoweredPaths, OverlookedDependence::kOtherOrders}) {
    bool is_noticed = false;
    for (std::uint64_t seed = 1; seed <= 1'000 && !is_noticed; ++seed) {
      const OrderCase one = TermCase(seed);
      is_noticed = !one.events.empty() && RefuteByAbstraction(one, fault) != 0 && RefuteByAbstraction(one) == 0 &&
                   JudgeAllOrders(one).verdict == Verdict::kConforms;
    }
    EXPECT_TRUE(is_noticed) << static_cast<int>(fault);
  }
}

// --- abstract values

Value DrawValue(Rng& rng, int depth) {
  const std::uint64_t kind = rng.Below(depth > 0 ? 8 : 4);
  if (kind == 0 && rng.OneIn(2)) return Value::ModelValue("nil");
  if (kind == 0) {
    const std::vector<Value> large = {Value::Int(INT64_MAX), Value::Int(-AbstractValue::kUnbounded),
                                      Value::BigInt("99999999999999999999"), Value::BigInt("-99999999999999999999")};
    return large[rng.Below(large.size())];
  }
  if (kind < 4) return Value::Int(static_cast<std::int64_t>(rng.Below(12)) - 2);
  std::vector<Value> parts(rng.Below(3));
  for (Value& part : parts) part = DrawValue(rng, depth - 1);
  if (kind < 6) return Value::Sequence(std::move(parts));
  Value set = Value::SetFromSorted({});
  for (const Value& part : parts) set = set.WithElement(part);
  return set;
}

// Adds to `samples` the values that it was made of.
AbstractValue DrawAbstract(Rng& rng, std::vector<Value>& samples) {
  const Value first = samples.emplace_back(DrawValue(rng, 2));
  AbstractValue all = AbstractValue::Of(first);
  for (std::uint64_t count = rng.Below(rng.OneIn(2) ? 8 : 60); count > 0; --count) {
    const Value value = DrawValue(rng, 2);
    if (value.kind() != first.kind() && !rng.OneIn(30)) continue;
    all = rng.OneIn(8) ? Widen(all, AbstractValue::Of(value)) : Join(all, AbstractValue::Of(value));
    EXPECT_TRUE(all.Contains(samples.emplace_back(value)));
  }
  return all;
}

TEST(AbstractionLaws, TheOperationsOnValuesLoseNone) {
  for (const std::uint64_t seed : test::Seeds(1, 3'000)) {
    Rng rng(seed);
    std::vector<Value> samples;
    const AbstractValue one = DrawAbstract(rng, samples);
    const AbstractValue other = DrawAbstract(rng, samples);
    for (const Value& value : samples) {
      const bool is_in_both = one.Contains(value) && other.Contains(value);
      EXPECT_TRUE(!is_in_both || Meet(one, other).Contains(value));
      if (!one.Contains(value)) continue;
      EXPECT_TRUE(is_in_both || !other.Covers(one));
      EXPECT_TRUE(Join(one, other).Contains(value) && Join(other, one).Contains(value));
      EXPECT_TRUE(Widen(one, other).Contains(value) && Widen(other, one).Contains(value));
      EXPECT_TRUE(eval::Same(value, samples.front()) || one.Without(samples.front()).Contains(value));
      if (!value.is_sequence() || value.size() == 0) continue;
      EXPECT_TRUE(one.At(AbstractValue::Of(Value::Int(1))).Contains(value.item(0)));
    }
  }
}

}  // namespace
}  // namespace kelpie::laws::abstraction_law_test
