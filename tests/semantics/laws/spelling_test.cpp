// Equivalent spellings of an action have the same footprint, and the same verdicts on concurrent runs.
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "checker/refine/order/footprint.h"
#include "tests/semantics/laws/workload_case.h"

namespace kelpie::laws::spelling_test {
namespace {

using refine::Access;

struct Spellings {
  const char* footprint;             // of A(1, 2)
  std::vector<std::string> actions;  // about f, s, k and v
};

const std::vector<Spellings>& AllSpellings() {
  static const std::vector<Spellings> spellings = {
      {"f[1] := 2",
       {"f' = [f EXCEPT ![k] = v] /\\ s' = s", "f' = (k :> v) @@ f /\\ UNCHANGED s",
        "f' = [j \\in DOMAIN f |-> IF j = k THEN v ELSE f[j]] /\\ UNCHANGED <<s>>",
        R"(f' = [j \in {k} \cup DOMAIN f |-> IF k # j THEN f[j] ELSE v] /\ s' = s)",
        "f' = [j \\in {k} |-> v] @@ f /\\ s' = s",
        "LET Set(x, e) == x' = e  With(g) == [g EXCEPT ![k] = v] IN Set(f, With(f)) /\\ Set(s, s)",
        "LET m == [key |-> k + 1] IN f' = [f EXCEPT ![m.key - 1] = v] /\\ s' = s",
        "s' = s /\\ IF v < 0 THEN f' = <<>> ELSE f' = CASE k > 9 -> f [] OTHER -> [f EXCEPT ![k] = v]"}},
      {"f[1] += 2",
       {"f' = [f EXCEPT ![k] = @ + v] /\\ s' = s", "f' = [f EXCEPT ![k] = v + f[k]] /\\ s' = s",
        "f' = (k :> f[k] - (-v)) @@ f /\\ s' = s",
        "LET Change(Op(_)) == [f EXCEPT ![k] = Op(@)] IN f' = Change(LAMBDA old : old + v * 1) /\\ s' = s",
        "LET Up(Op(_, _)) == [f EXCEPT ![k] = @ + Op(v, 0)] IN f' = Up( + ) /\\ s' = s"}},
      {"f[1] = 2, s[1] := TRUE",
       {R"(f[k] = v /\ s' = s \cup {k} /\ f' = f)", R"(v = f[k] /\ s' = {k} \cup s /\ f' = [f EXCEPT ![k] = @])",
        R"(v + 1 = 1 + f[k] /\ s' = s \cup {k} /\ f' = f)", R"(f[k] - 3 = v - 3 /\ s' = s \cup {k} /\ f' = f)",
        R"(IF f[k] # v THEN FALSE ELSE s' = s \cup (k..k) /\ f' = f)"}},
      {"s[1] := FALSE, s[1] read",
       {R"(k \in s /\ s' = s \ {k} /\ f' = f)", R"(k \notin (1..2) \ s /\ s' = {e \in s : e # k} /\ f' = f)",
        R"(k \in {j \in 1..2 : j \in s} /\ s' = s \ {k, k} /\ f' = f)"}},
  };
  return spellings;
}

struct Wrapping {
  std::string before;
  std::string after = {};
  std::string model = {};
  std::string application = "A(k, v)";
};

const std::vector<Wrapping>& AllWrappings() {
  static const std::vector<Wrapping> wrappings = {
      {"A(k, v) == "},
      {"B(v, k) == ", "\nA(k, v) == LET w == v IN B(w, k)"},
      {"Do(Step) == TRUE /\\ Step\nA(k, v) == Do(", ")"},
      {"Do(Op(_), x) == Op(x)\nA(key, v) == Do(LAMBDA k : ", ", key)"},
      {"---- MODULE Inner ----\nCONSTANT k\nB(v) == ", "\n====\nI(k) == INSTANCE Inner\nA(k, v) == I(k)!B(v)"},
      {"Old(k, v) == f' = s /\\ s' = f\nNew(k, v) == ", "\nA(k, v) == Old(k, v)", "CONSTANT Old <- New"},
      {"CONSTANT Given(_, _)\nNew(k, v) == ", "\nA(k, v) == Given(k, v)", "CONSTANT Given <- New"},
      {"A(k, v) == ", "", "", "[A(k, v)]_<<f, s>>"},
      {"A(k, v) == ", "", "", "IF k > 0 THEN A(k, v + 0) ELSE f' = s /\\ s' = f"},
  };
  return wrappings;
}

LawSpec Spell(const std::string& action, const Wrapping& wrapping) {
  return LoadBody("VARIABLES f, s\nInit == f = <<1, 2>> /\\ s = {1}\n" + wrapping.before + action + wrapping.after +
                      "\nSee(k, v) == f[k] % 2 = v - 1 /\\ k \\in s /\\ UNCHANGED <<f, s>>"
                      "\nNext == \\E k, v \\in 1..2 : See(k, v) \\/ " +
                      wrapping.application,
                  wrapping.model);
}

std::string FootprintText(const LawSpec& spec, bool starts_in_init = true) {
  const program::Program& program = *spec.program;
  eval::Evaluator evaluator(spec.program, {}, {});
  const program::ClaimPaths paths = program::FindClaimPaths(program, program.FindClaimable("A")->definition);
  const eval::ClaimedAction claim{&paths, {eval::Value::Int(1), eval::Value::Int(2)}, {}};
  const refine::Footprint footprint = refine::FootprintFinder(program, evaluator, starts_in_init).Of({.action = claim});
  std::set<std::string> uses;
  for (const Access& access : footprint.accesses) {
    std::string use = program.SlotName(access.slot) + (access.key ? "[" + eval::ToString(*access.key) + "]" : "");
    switch (access.use) {
      case Access::Use::kEquals: use += " = " + eval::ToString(access.operand); break;
      case Access::Use::kStores: use += " := " + eval::ToString(access.operand); break;
      case Access::Use::kAdds: use += " += " + eval::ToString(access.operand); break;
      default: use += access.is_write ? " written" : " read";
    }
    uses.insert(use + (access.is_certain ? "" : " perhaps"));
  }
  std::string text;
  for (const std::string& use : uses) text += (text.empty() ? "" : ", ") + use;
  return footprint.is_all ? "everything" : text;
}

// One letter for each of some runs.
std::string Verdicts(const LawSpec& spec) {
  Rng rng(5);
  std::string verdicts;
  while (verdicts.size() < 24) {
    OrderCase one{.spec = spec, .reduces_at_once = true};
    for (std::uint64_t i = 0; i < 2 + verdicts.size() % 3; ++i) {
      const Json claim = {{"action", i % 2 == 0 ? "A" : "See"}, {"args", {rng.OneIn(4) ? 2 : 1, 1 + rng.Below(2)}}};
      one.events.push_back({std::to_string(i), 1, {{"kind", "step"}, {"claims", {claim}}}, {}});
    }
    verdicts += std::string(refine::NameOf(JudgeByOrderCheck(one).verdict)).front();
  }
  return verdicts;
}

TEST(Spellings, HaveOneFootprintAndOneVerdict) {
  for (const Spellings& spellings : AllSpellings()) {
    const std::string verdicts = Verdicts(Spell(spellings.actions.front(), AllWrappings().front()));
    EXPECT_EQ(std::set(verdicts.begin(), verdicts.end()), (std::set{'c', 'v'}));
    for (const std::string& action : spellings.actions) {
      for (const Wrapping& wrapping : AllWrappings()) {
        const LawSpec spec = Spell(action, wrapping);
        EXPECT_EQ(FootprintText(spec), spellings.footprint) << spec.text.module;
        EXPECT_EQ(Verdicts(spec), verdicts) << spec.text.module;
      }
    }
  }
}

TEST(Spellings, ThatOnlyLookAlikeTouchMore) {
  const std::vector<std::pair<std::string, std::string>> actions = {
      {"f' = f @@ (k :> v)", "f[1] := 2 perhaps"},
      {"f' = [j \\in 1..3 |-> IF j = k THEN v ELSE f[j]]", "f read, f written"},
      {"f' = [f EXCEPT ![f[k]] = v]", "f written, f[1] read"},
      {"f' = [f EXCEPT ![k] = v - @]", "f[1] written"},
      {"f' = [f EXCEPT ![k] = f[v] + 1]", "f[1] written, f[2] read"},
      {"f' = [f EXCEPT ![k] = v] /\\ UNCHANGED f", "f[1] written"},
      {"(f[k] = v \\/ k \\in s) /\\ f' = f", "f[1] read, s[1] read"},
      {"LET RECURSIVE R(_)  R(n) == IF n = 0 THEN f[k] ELSE R(n - 1) IN R(v) = 1 /\\ f' = f", "f read"},
  };
  for (const auto& [action, footprint] : actions)
    EXPECT_EQ(FootprintText(Spell("s' = s /\\ " + action, AllWrappings().front())), footprint) << action;
}

TEST(Spellings, OverAConstantSetWriteOneKeyIfThatIsAlwaysTheDomain) {
  const std::string action = R"(s' = s /\ f' = [j \in 1..2 |-> IF j = k THEN v ELSE f[j]])";
  const auto beside = [&](const std::string& other) {
    return Spell(action, {"A(k, v) == ", "", "", "A(k, v) \\/ (s' = s /\\ " + other + ")"});
  };
  for (const char* keeps_it : {"f' = <<0, 0>>", "f' = [j \\in DOMAIN f |-> k]", "f' = [f EXCEPT ![7] = 1]"}) {
    EXPECT_EQ(FootprintText(beside(keeps_it)), "f[1] := 2") << keeps_it;
    EXPECT_EQ(Verdicts(beside(keeps_it)), Verdicts(Spell(AllSpellings()[0].actions[0], AllWrappings()[0])));
    EXPECT_EQ(FootprintText(beside(keeps_it), false), "f read, f written");
  }
  for (const char* changes_it : {"f' = Append(f, 1)", "f' = [j \\in 1..k + 1 |-> 0]", "f' \\in {f, <<>>}", "k > 0"})
    EXPECT_EQ(FootprintText(beside(changes_it)), "f read, f written") << changes_it;
}

TEST(Spellings, ThatAreTooLargeToExpandReadEverything) {
  std::string doubled = "f[k]";
  for (int i = 0; i < 40; ++i) doubled.insert(0, "D(").append(")");
  EXPECT_EQ(
      FootprintText(Spell("LET D(x) == x + x IN " + doubled + " > 0 /\\ UNCHANGED <<f, s>>", AllWrappings().front())),
      "f read, s read");
}

}  // namespace
}  // namespace kelpie::laws::spelling_test
