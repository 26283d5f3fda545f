// Loops that visit only new elements give the values and errors of whole loops, and cost by what a step added.
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/eval/formula_costs.h"
#include "checker/eval/reading_order.h"
#include "checker/explore/explorer.h"
#include "load_program.h"
#include "random_models.h"
#include "tests/support/chance.h"

namespace kelpie::eval::loop_cache_test {
namespace {

constexpr std::size_t kMsgs = 1;  // the slot of that variable
constexpr const char* kHead = R"(---- MODULE R ----
EXTENDS Integers, Sequences, FiniteSets, TLC, TLCExt
VARIABLES log, msgs, bag, k
Node == {"a", "b"}
Range(s) == {s[i] : i \in DOMAIN s}
Indices(s) == 1..Len(s)
Least(a, b) == IF a < b THEN a ELSE b
Init == log = [n \in Node |-> <<>>] /\ msgs = {} /\ bag = <<>> /\ k = 0
Grow(n) == /\ log' = [log EXCEPT ![n] = Append(@, [t |-> Len(@)])]
           /\ msgs' = msgs \cup {[to |-> n, id |-> Cardinality(msgs)]}
           /\ bag' = bag @@ (<<Cardinality(msgs)>> :> 1)
           /\ k' = k
)";

// All are true while the state only grows, and each costs a constant a step then.
const std::vector<std::string> kGrowingInvariants = {
    R"(\A n \in Node : \A i \in 2..Len(log[n]) : log[n][i - 1].t <= log[n][i].t)",
    R"(\A n, m \in Node : \A i \in 1..Least(Len(log[n]), Len(log[m])) : log[n][i] = log[m][i])",
    R"(\A i \in DOMAIN log.a : \A n \in {"a"} : log[n][i].t >= k)",
    R"(\A i \in Indices(log.b) : SubSeq(log.b, 1, i)[i].t >= 0)",
    R"(\A i \in 2..Len(log.a) : log.a[i - 1].t <= log.a[i].t)",
    R"(\A i \in 1..Len(log.a) : i < Len(log.a) => log.a[i].t <= log.a[i + 1].t)",
    R"(\A i \in DOMAIN log.a : i + 1 \in DOMAIN log.a => log.a[i].t <= log.a[i + 1].t)",
    R"(\A i \in DOMAIN log.a \ {1} : log.a[i - 1].t <= log.a[i].t)",
    R"(bag \in [DOMAIN bag -> Nat])",
    R"(\A m \in msgs : m.id >= k /\ m.to \in Node)",
    R"(\A m \in DOMAIN bag : bag[m] = 1)",
    R"(log \in [Node -> Seq([t : Nat])] /\ msgs \subseteq [to : Node, id : Nat] /\ msgs \in SUBSET [to : Node, id : Nat])",
    R"(\A n \in Node : Cardinality({m \in msgs : m.to = n}) = Len(log[n]))",
    R"(\A n \in Node : Cardinality(Range(log[n])) = Len(log[n]))",
    R"(Cardinality({m.id : m \in msgs}) = Cardinality(msgs))",
    R"(Cardinality({i \in DOMAIN log.a : log.a[i].t >= k}) = Len(log.a))"};

// These read a collection in ways that its growth can change.
const std::vector<std::string> kOtherExpressions = {
    R"(\A a, b \in msgs : a.id = b.id => a = b)",
    R"(\A a \in msgs, i \in DOMAIN log.a : a.id + log.a[i].t < 40 + k)",
    R"(\A <<a>> \in DOMAIN bag, b \in msgs : a + b.id < 50)",
    R"(\A i \in DOMAIN log.a : \A j \in i + 1..Len(log.a) : log.a[i].t < log.a[j].t)",
    R"(\A i \in 1..Len(log.a) : i + 9 > Len(log.a))",
    R"(\A i \in 1..Len(log.a) : i + 3 <= Len(log.a) => log.a[i].t < 2 + 4 * k)",
    R"(\A i \in 1..Len(log.a) : Len(log.b) > 2 + i => log.a[i].t < 3)",
    R"(\A i \in 1..Len(log.a) : i - 2 > Len(log.b) => i % 4 # 0)",
    R"(\A i \in 1..Len(log.a) : i = Len(log.a) - 2 => log.a[i].t % 3 # 0)",
    R"(\A i \in 1..Len(log.a) : i + 1 + 1 # Len(log.b) \/ i % 2 = k)",
    R"(\A i \in DOMAIN log.a : i + 2 \in DOMAIN log.b => i < 5)",
    R"(\A i \in DOMAIN log.a : i - 1 \notin DOMAIN log.b => i % 3 # 0)",
    R"(\A i \in 1..Len(log.a) : i \in Len(log.b) - 1..Len(log.b) + k => i % 4 # 0)",
    R"(\A i \in 1..Len(log.a) : LET j == i + 2 n == Len(log.b) IN j <= n => log.b[j].t < 6)",
    R"(\A i \in 1..Len(log.a) : i <= log.a[1].t \/ i > 0)",
    R"(\A i, j \in 1..Len(log.a) : j < i /\ i < Len(log.b) => i - j < 5)",
    R"(\A i \in {m.id : m \in msgs} : i < Len(log.a) => i < 6)",
    R"({i \in 1..Len(log.a) : i < Len(log.a)})",
    R"(\A s \in {IF k = 0 THEN log.a ELSE log.a @@ (99 :> 0)} : \A i \in 1..Len(log.a) : SubSeq(s, i, i) # <<>>)",
    R"(\E i \in 2..Len(log.a) : log.a[i - 1].t > log.a[i].t)",
    R"(\E m \in msgs : k = 1 /\ m.id = 12)",
    R"(\E i \in 0..Cardinality(msgs) : i + 2 < Len(log.b) /\ i = 7)",
    R"(bag \in [DOMAIN bag -> {1}] \/ log.a \in [DOMAIN log.a -> [t : 0..5]])",
    R"(\A m \in msgs : m.id + 6 > Cardinality(msgs))",
    R"(\A m \in msgs : m.id + 1 \notin DOMAIN log.a)",
    R"(\A m \in msgs : k = 1 => m.id < 7)",
    R"(\A i \in k + 1..Len(log.b) : log.b[i].t >= 1)",
    R"(\A i \in 1..Len(log.a) : log.b[i].t >= 0)",
    R"(\A i \in 1..Len(log.a) : 0 \notin {[j \in {i} |-> log.b[j].t][i]})",
    R"(\A i \in 1..Len(log.a) : <<[t |-> 0]>> \notin {[j \in {1} |-> log.b[j]]})",
    R"(LET s == Tail(<<0>> \o log.a) IN \A i \in DOMAIN s : s[i].t < 12)",
    R"({m \in msgs : m.id >= k})",
    R"({(m.id % 3) + k : m \in msgs})",
    R"({i \in 1..Len(log.a) : log.a[i].t % 2 = k})",
    R"({IF m.id = 11 THEN "x" ELSE m.id : m \in msgs})",
    R"({m.id : m \in msgs} \subseteq 0..9 + k)",
    R"({m.id : m \in msgs} \subseteq {e.t : e \in Range(log.a)})",
    R"(log.a \in Seq([t : k..14]))"};

class LoopCacheTest : public testing::Test {
 protected:
  void Load(const std::vector<std::string>& expressions, const std::string& next, const std::string& model = "") {
    std::string text = kHead;
    for (std::size_t i = 0; i < expressions.size(); ++i)
      text += "E" + std::to_string(i) + " == " + expressions[i] + "\n";
    text += "Next == " + next + "\n====\n";
    program_ = explore::LoadProgram(test::WriteModel(folder_, text, "INIT Init NEXT Next\n" + model));
  }

  static State InitialState(Evaluator& evaluator) {
    State initial;
    EXPECT_FALSE(evaluator.InitialStates([&](const State& state) {
      initial = state;
      return true;
    }));
    return initial;
  }

  static std::vector<State> SuccessorsOf(Evaluator& evaluator, const State& state) {
    std::vector<State> states;
    EXPECT_FALSE(evaluator.Successors(state, {}, [&](const Successor& step) {
      states.push_back(step.state);
      return true;
    }));
    return states;
  }

  std::vector<std::string> ValuesIn(Evaluator& evaluator, const State& state) const {
    std::vector<std::string> values;
    for (const resolve::Definition& definition : program_->spec->definitions) {
      if (!definition.name.starts_with('E') || !definition.parameters.empty()) continue;
      const Result<Value> value = evaluator.Evaluate(definition.body, &state, nullptr);
      values.push_back(definition.name + ": " + (value.ok() ? ToString(value.value()) : value.error().message));
    }
    return values;
  }

  test::TempDir folder_;
  std::shared_ptr<const program::Program> program_;
};

TEST_F(LoopCacheTest, ChangesNoValueAndNoErrorAlongRandomBehaviors) {
  std::vector<std::string> expressions = kGrowingInvariants;
  expressions.insert(expressions.end(), kOtherExpressions.begin(), kOtherExpressions.end());
  Load(expressions, R"(\E n \in Node :
    \/ Grow(n)
    \/ k' = 1 - k /\ UNCHANGED <<log, msgs, bag>>
    \/ log' = [log EXCEPT ![n] = SubSeq(@, 1, Len(@) - 2)] /\ UNCHANGED <<msgs, bag, k>>
    \/ \E i \in {1, Len(log[n])} \cap DOMAIN log[n], is_right \in BOOLEAN :
         log' = [log EXCEPT ![n][i].t = IF is_right THEN i - 1 ELSE IF k = 0 THEN -1 ELSE "x"] /\ UNCHANGED <<msgs, bag, k>>
    \/ msgs' = {m \in msgs : m.id # 2} /\ UNCHANGED <<log, bag, k>>
    \/ bag' = [m \in DOMAIN bag |-> IF m = <<1>> THEN 3 - bag[m] ELSE bag[m]] /\ UNCHANGED <<log, msgs, k>>)");
  ASSERT_NE(program_, nullptr);
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    test::Choices choices(seed);
    Evaluator cached(program_, {}, {.cached_loop_min = 1});
    Evaluator general(program_, {}, {.use_caches = false});
    State state = InitialState(general);
    for (int step = 0; step < 50; ++step) {
      const bool must_grow = choices.Below(3) > 0;
      std::vector<State> next = SuccessorsOf(general, state);
      std::erase_if(next, [&](const State& one) { return must_grow && one[kMsgs].size() <= state[kMsgs].size(); });
      state = next.empty() ? state : next[choices.Below(next.size())];
      const std::vector<std::string> values = ValuesIn(general, state);
      ASSERT_EQ(values.size(), expressions.size());
      ASSERT_EQ(ValuesIn(cached, state), values) << "seed " << seed << ", step " << step;
    }
  }
}

TEST_F(LoopCacheTest, AFilterVisitsOnlyTheElementsWhoseEntriesChanged) {
  const std::vector<std::string> by_entry = {R"([n \in 0..2 |-> {x \in msgs : bag[x] = n}])",
                                             R"({x \in msgs : bag[x] > 0 /\ log[x].t < bag[x]})"};
  std::vector<std::string> expressions = by_entry;
  expressions.insert(
      expressions.end(),
      {R"({x \in msgs : bag[x] = k})", R"({x \in msgs : bag[x] = bag[1]})", R"({x \in msgs : bag[x] < bag[x + 1]})",
       R"({x \in msgs : \E y \in 1..3 : bag[y] > bag[x]})", R"({x \in msgs : x > 3 \/ 2 \div bag[x] = 1})",
       R"({x \in msgs : x \in Range(bag)})", R"(LET At(f, x) == f[x] IN {x \in msgs : At(bag, x) = At(bag, 2)})"});
  Load(expressions, R"(IF msgs = {}
    THEN msgs' = 1..60 /\ bag' = [x \in 1..61 |-> 1] /\ log' = [x \in 1..60 |-> [t |-> 0]] /\ k' = 0
    ELSE \E x \in {1, 2, 3, 60, 61}, n \in 0..2 :
           /\ UNCHANGED msgs /\ bag' = [bag EXCEPT ![x] = n]
           /\ \/ UNCHANGED <<log, k>>
              \/ log' = [log EXCEPT ![4 - n].t = 1 - @] /\ k' = n)");
  ASSERT_NE(program_, nullptr);
  test::Choices choices(1);
  Evaluator cached(program_, {}, AlongBehaviors({}));
  Evaluator counted(program_, {}, AlongBehaviors({}));
  Evaluator general(program_, {}, {.use_caches = false});
  State state = InitialState(general);
  constexpr std::uint64_t kStepCount = 300;
  for (std::uint64_t step = 0; step < kStepCount; ++step) {
    const std::vector<State> next = SuccessorsOf(general, state);
    state = next[choices.Below(next.size())];
    ASSERT_EQ(ValuesIn(cached, state), ValuesIn(general, state)) << "step " << step;
    for (const resolve::Definition& definition : program_->spec->definitions) {
      if (definition.name != "E0" && definition.name != "E1") continue;
      ASSERT_TRUE(counted.Evaluate(definition.body, &state, nullptr).ok());
    }
  }
  EXPECT_LT(counted.asked_count(), 20 * kStepCount) << "the four filters have 240 elements";
}

TEST_F(LoopCacheTest, AnOrderOrASecondKeySelectsFewMessages) {
  const auto work_of = [&](std::int64_t step_count) {
    Evaluator evaluator(program_, {}, AlongBehaviors({}));
    const Value node = Value::String("a");
    State state = {Value::Record({{Intern("a"), Value::SetFromSorted({})}}), Value::SetFromSorted({}), {}, {}};
    for (std::int64_t step = 0; step < step_count; ++step) {
      const Value id = Value::Int(step);
      state[0] = state[0].With(node, state[0].item(0).WithElement(id));
      state[kMsgs] = state[kMsgs].WithElement(Value::Record({{Intern("to"), node}, {Intern("id"), id}}));
      state[3] = Value::Int(step - 1);
      const ExprId body = program_->Body(program_->spec->FindDefinition("E0").value_or(DefinitionId()));
      EXPECT_TRUE(evaluator.Evaluate(body, &state, nullptr).ok());
    }
    return evaluator.asked_count();
  };
  for (
      const char* formula :
      {R"(CHOOSE m \in msgs : m.to = "a" /\ m.id > k)", R"(CHOOSE m \in msgs : ~(k >= m.id) /\ m.id % 2 < k + 3)",
       R"(\A m \in msgs : m.id \in log[m.to])", R"(\A i \in log.a : (CHOOSE m \in msgs : m.id = i).to = "a")",
       R"(LET Of(i) == CHOOSE m \in msgs : m.id = i IN \A i \in log.a : Of(i).to = "a")",
       R"(\A m \in msgs : {m.id, m.id \div 2} \subseteq log.a)",
       R"(LET ids == [n \in Node |-> {x.id : x \in {y \in msgs : y.to = n}}] IN \A m \in msgs : m.id \in ids[m.to])"}) {
    Load({formula}, "FALSE");
    ASSERT_NE(program_, nullptr);
    EXPECT_LT(work_of(2000), 3 * work_of(1000)) << formula;
  }
}

TEST_F(LoopCacheTest, AFilterVisitsOnlyTheElementsThatItRemoves) {
  constexpr std::int64_t kCount = 600;
  const auto message = [](const Value& id) {
    return Value::Record({{Intern("to"), Value::Int(0)}, {Intern("id"), id}});
  };
  for (const std::string test : {"m # [to |-> 0, id |-> k]", "m.id # k", R"(~(m.to = 0 /\ k = m.id))",
                                 R"(m.id \div 3 # k \div 3 \/ m.id % 2 = 0)", R"(m.id = k => 1 \div (k % 50) = 1)"}) {
    Load({R"({m \in msgs : )" + test + "}"}, "FALSE");
    ASSERT_NE(program_, nullptr);
    Evaluator cached(program_, {}, AlongBehaviors({}));
    Evaluator general(program_, {}, {.use_caches = false});
    State state = {Value(), Value::SetFromSorted({}), Value(), Value()};
    for (std::int64_t id = 0; id < kCount; ++id) state[kMsgs] = state[kMsgs].WithElement(message(Value::Int(id)));
    for (std::int64_t step = 0; step < kCount / 2; ++step) {
      state[3] = Value::Int(step * 7 % kCount);
      ASSERT_EQ(ValuesIn(cached, state), ValuesIn(general, state)) << test << " at " << step;
      state[kMsgs] = state[kMsgs].WithoutElement(message(state[3]));
    }
    EXPECT_LT(10 * cached.asked_count(), general.asked_count()) << test;
    state[3] = Value::String("no number");
    EXPECT_EQ(ValuesIn(cached, state), ValuesIn(general, state)) << test;
  }
}

// Each step opens the next row of `bag`, closes the one before it, and adds that one to `msgs`.
TEST_F(LoopCacheTest, GuardsInAnyOrderAndWitnessesTakeLinearWork) {
  const auto work_of = [&](std::int64_t count) {
    Evaluator evaluator(program_, {}, AlongBehaviors({}));
    const ExprId body = program_->Body(program_->spec->FindDefinition("E0").value_or(DefinitionId()));
    const Value rows = Value::Sequence(std::vector(static_cast<std::size_t>(count), Value::Int(0)));
    State state = {rows.Domain(), Value::SetFromSorted({}), rows, Value()};
    for (std::int64_t row = 2; row <= count; ++row) {
      const State before = state;
      state[kMsgs] = state[kMsgs].WithElement(Value::Int(row - 1));
      state[2] = state[2].With(Value::Int(row - 1), Value::Int(2)).With(Value::Int(row), Value::Int(1));
      state[3] = Value::Int(row);
      EXPECT_FALSE(evaluator.FirstFalse({&body, 1}, state, row > 2 ? &before : nullptr).value());
    }
    return evaluator.asked_count();
  };
  for (const char* formula : {R"(\E t \in {k} : ~\E u \in log \ {t} : bag[u] = 1)",
                              R"(\E t \in {k} : \A u \in log : u \notin {t, 0} /\ bag[u] = 1 => u * t < 0)",
                              R"(\E t \in {k} : ~\E u \in log : (bag[u] = 1 /\ u # t) \/ (bag[u] = 2 /\ u > t))",
                              R"(\E t \in {k} : {u \in msgs : u >= t} = {})",
                              R"(\A a, b \in log : a # b /\ bag[a] = 1 /\ bag[b] = 1 => a * b < k)",
                              R"(\A a \in log : \A b \in log \ {a} : ~(bag[a] = 1 /\ bag[b] = 1))",
                              R"(\A t \in log : bag[t] = 2 => \E u \in msgs : u % 7 = t % 7 \/ bag[u] > t)",
                              R"(\E t \in {k} : {u \in <<msgs, log>>[bag[t]] : u >= t} = {})",
                              R"(ENABLED \E u \in log : bag[u] > 0 /\ u \notin msgs /\ k' = u)"}) {
    Load({formula}, "FALSE");
    ASSERT_NE(program_, nullptr);
    EXPECT_LT(work_of(1200), 5 * work_of(600) / 2) << formula;
  }
}

// Each step moves a number from `bag` to `msgs`, and puts the next one into `bag`.
TEST_F(LoopCacheTest, AMemberThatMovesWithinAUnionAffectsNoElement) {
  constexpr std::int64_t kStepCount = 1000;
  for (const char* formula : {R"(\A n \in msgs : {n \div 2, n + 1} \subseteq msgs \cup bag)",
                              R"(\A n \in msgs : \A s \in {n \div 2, n + 1} : s \in msgs \/ s \in bag)"}) {
    Load({formula}, "FALSE");
    ASSERT_NE(program_, nullptr);
    Evaluator evaluator(program_, {}, AlongBehaviors({}));
    const ExprId body = program_->Body(program_->spec->FindDefinition("E0").value_or(DefinitionId()));
    State state = {Value(), Value::SetFromSorted({}), Value(), Value()};
    for (std::int64_t step = 0; step < kStepCount; ++step) {
      const State before = state;
      state[kMsgs] = state[kMsgs].WithElement(Value::Int(step));
      state[2] = Value::SetFromSorted({Value::Int(step + 1)});
      ASSERT_FALSE(evaluator.FirstFalse({&body, 1}, state, step > 0 ? &before : nullptr).value()) << formula;
    }
    EXPECT_LT(evaluator.asked_count(), 30U * kStepCount) << formula;
    const State valid = state;
    state[kMsgs] = state[kMsgs].WithoutElement(Value::Int(7));
    EXPECT_TRUE(evaluator.FirstFalse({&body, 1}, state, &valid).value()) << formula;
  }
}

// "zulu" is read before "yankee", so the choice changes when the set becomes too large for that order.
TEST_F(LoopCacheTest, AChoiceInALoopFollowsTheOrderOfItsSet) {
  Load({R"({i \in 1..40 : (CHOOSE m \in msgs : m.id = i).to \in {"zulu"} \ {"yankee"}})"}, "FALSE");
  ASSERT_NE(program_, nullptr);
  const auto ordered = std::make_shared<program::Program>(*program_);
  ordered->words_as_read = WordsAsRead(*ordered);
  program_ = ordered;
  Evaluator cached(program_, {}, AlongBehaviors({}));
  Evaluator general(program_, {}, {.use_caches = false});
  State state = {Value(), Value::SetFromSorted({}), Value(), Value()};
  std::vector<std::vector<std::string>> values;
  for (std::size_t i = 0; i < kOrderedAsReadMax + 4; ++i) {
    const Value id = Value::Int(static_cast<std::int64_t>(i / 2));
    state[kMsgs] = state[kMsgs].WithElement(
        Value::Record({{Intern("to"), Value::String(i % 2 == 0 ? "yankee" : "zulu")}, {Intern("id"), id}}));
    if (i + 12 < kOrderedAsReadMax) continue;
    ASSERT_EQ(ValuesIn(cached, state), values.emplace_back(ValuesIn(general, state))) << i;
  }
  EXPECT_NE(values.front(), values.back());
}

TEST_F(LoopCacheTest, AnIndexTakesInAnElementWhoseKeyHadAnError) {
  Load({R"({x \in msgs : bag[x] = k})", R"({x \in msgs : IF bag[x] = k THEN TRUE ELSE FALSE})"}, "FALSE");
  ASSERT_NE(program_, nullptr);
  Evaluator cached(program_, {}, AlongBehaviors({.cached_loop_min = 1}));
  Evaluator general(program_, {}, {.use_caches = false});
  const Value three = Value::Sequence({Value::Int(1), Value::Int(2), Value::Int(3)});
  const Value four = three.Appended(Value::Int(0));
  for (std::int64_t step = 0; step < 40; ++step) {
    // For a few steps, the set has an element that the function lacks.
    const State state = {Value(), (step < 20 ? three : four).Domain(), step < 23 ? three : four, Value::Int(step % 4)};
    ASSERT_EQ(ValuesIn(cached, state), ValuesIn(general, state)) << "step " << step;
  }
}

// Long enough for search trees and shared intervals. The keys of `bag` arrive nearly in order, so that it is a sequence
// at times.
TEST_F(LoopCacheTest, ChangesNoValueAlongLongBehaviors) {
  Load({R"(\A i \in 2..Len(log) : log[i - 1] <= log[i] + 1)", R"(\A i \in DOMAIN log : log[i] >= 0)",
        R"(\A i \in DOMAIN log \ {1} : log[i - 1] <= log[i] + 1)", R"(~\E i \in 1..Len(log) - 1 : log[i + 1] < 0)",
        R"(\A i \in DOMAIN log : i + 1 \in DOMAIN log => log[i] >= 0)", R"(\A m \in DOMAIN bag : bag[m] = m)",
        R"(\A i \in 1..Len(log) : i \in DOMAIN bag => bag[i] >= 0)", R"(bag \in [DOMAIN bag -> Nat])",
        R"(log \in [1..Len(log) -> Nat])", R"(Cardinality({m \in DOMAIN bag : bag[m] # m}) = 0)",
        R"(DOMAIN bag \subseteq DOMAIN log)", R"(DOMAIN bag = 1..Len(log) => bag \in Seq(Nat))"},
       R"(LET n == Len(log) + 1  key == IF n % 5 = 0 THEN n + 1 ELSE IF n % 5 = 1 /\ n > 1 THEN n - 1 ELSE n IN
    /\ UNCHANGED msgs
    /\ \/ k = 0 /\ log' = log \o <<n>> /\ bag' = bag @@ (key :> key) /\ k' = 0
       \/ k = 0 /\ log' = Append(log, -1) /\ bag' = (key :> -1) @@ bag /\ k' = -1
       \/ k = -1 /\ log' = [log EXCEPT ![n - 1] = n - 1] /\ bag' = [m \in DOMAIN bag |-> m] /\ k' = 0
       \/ k = 0 /\ \E i \in {7, n - 3} \cap DOMAIN bag : log' = [log EXCEPT ![i] = -1] /\ bag' = (i :> -1) @@ bag /\ k' = i
       \/ k > 0 /\ log' = [log EXCEPT ![k] = k] /\ bag' = [bag EXCEPT ![k] = k] /\ k' = 0)");
  ASSERT_NE(program_, nullptr);
  std::vector<ExprId> invariants;
  for (const resolve::Definition& definition : program_->spec->definitions) {
    if (definition.name.starts_with('E') && definition.parameters.empty()) invariants.push_back(definition.body);
  }
  test::Choices choices(1);
  Evaluator cached(program_, {}, AlongBehaviors({}));
  Evaluator general(program_, {}, {.use_caches = false});
  State state = {Value::Sequence({}), Value::SetFromSorted({}), Value::Sequence({}), Value::Int(0)};
  std::vector<State> valid(invariants.size(), state);  // the last state that satisfied each
  std::vector<int> false_counts(invariants.size());
  for (int step = 0; step < 800; ++step) {
    const std::vector<State> next = SuccessorsOf(cached, state);
    state = next[choices.Below(8) == 0 ? choices.Below(next.size()) : 0];
    State plain;
    for (const Value& value : state) plain.push_back(value.Copied());
    for (std::size_t i = 0; i < invariants.size(); ++i) {
      const bool holds = general.Holds(invariants[i], &plain, nullptr).value();
      ASSERT_EQ(cached.FirstFalse({&invariants[i], 1}, state, &valid[i]).value().has_value(), !holds)
          << "E" << i << ", step " << step;
      if (holds) valid[i] = state;
      false_counts[i] += !holds && state[0].size() > 300 ? 1 : 0;
    }
  }
  for (const int count : false_counts) EXPECT_GT(count, 0);
}

TEST_F(LoopCacheTest, AnExplorationOfOneLongBehaviorTakesLinearWork) {
  for (const std::string& invariant : kGrowingInvariants) {
    std::vector<std::uint64_t> work;
    for (const std::string length : {"400", "800"}) {
      Load({invariant}, "Cardinality(msgs) < " + length + R"( /\ Grow(IF Cardinality(msgs) % 2 = 0 THEN "a" ELSE "b"))",
           "INVARIANT E0 CHECK_DEADLOCK FALSE\n");
      ASSERT_NE(program_, nullptr);
      Evaluator evaluator(program_, {}, {});
      ASSERT_EQ(explore::Explore(evaluator, {}).outcome, explore::Outcome::kOk) << invariant;
      work.push_back(evaluator.asked_count());
    }
    EXPECT_LT(work[1], work[0] * 5 / 2) << invariant;
  }
}

// `bag` is a table. Each step copies it into one row of `log`, resets the other row, and changes one key.
TEST_F(LoopCacheTest, ALoopOverASnapshotVisitsOnlyTheKeysThatDiffer) {
  constexpr int kKeyCount = 2000;
  constexpr int kStepCount = 600;
  const std::string next = R"(
    LET Empty == [i \in 1..2000 |-> 0]
        table == IF k = 0 THEN Empty ELSE bag
        open == IF k % 2 = 0 THEN "a" ELSE "b"
    IN /\ k' = k + 1 /\ msgs' = {open} /\ bag' = [table EXCEPT ![k + 1] = 1]
       /\ log' = [n \in Node |-> IF n = open THEN table ELSE Empty])";
  for (const char* invariant : {R"(\A n \in msgs : \A i \in 1..2000 : bag[i] # log[n][i] => bag[i] = 1)",
                                R"(\A n \in msgs, i \in DOMAIN bag : bag[i] = log[n][i] \/ i = k)",
                                R"(\A n \in msgs : Cardinality({i \in 1..2000 : log[n][i] # bag[i] /\ i <= k}) = 1)",
                                R"(\A n \in msgs : ~\E i \in 1..2000 : log[n][i] # bag[i] /\ i * i # k * k)"}) {
    Load({invariant}, next, "INVARIANT E0\n");
    ASSERT_NE(program_, nullptr);
    Evaluator evaluator(program_, {}, AlongBehaviors({}));
    const ExprId body = program_->Body(program_->spec->FindDefinition("E0").value_or(DefinitionId()));
    State state = InitialState(evaluator);
    for (int step = 0; step < kStepCount; ++step) {
      State after;
      ASSERT_FALSE(evaluator.Successors(state, {}, [&](const Successor& successor) {
        after = successor.state;
        return true;
      }));
      const auto first_false = evaluator.FirstFalse({&body, 1}, after, &state);
      ASSERT_TRUE(first_false.ok() && !first_false.value()) << invariant;
      state = after;
    }
    EXPECT_LT(evaluator.asked_count(), 10U * (kKeyCount + kStepCount)) << invariant;
  }
}

TEST_F(LoopCacheTest, AFormulaIsDominantWithOverAFifthOfTheTime) {
  Load({R"(\A i \in 1..200 : i > k)", R"(\A i \in 1..100 : i > k)"}, "UNCHANGED <<log, msgs, bag, k>>");
  ASSERT_NE(program_, nullptr);
  // Each evaluation of the large loop takes one second by this clock, and the small one is not timed.
  const auto costs = std::make_shared<FormulaCosts>([] {
    static double now = 0;
    return ++now;
  });
  EvalOptions options{.use_caches = false};
  options.costs = costs;
  Evaluator evaluator(program_, {}, options);
  const State state = InitialState(evaluator);
  EXPECT_EQ(costs->Dominant(0), nullptr);
  for (int i = 0; i < 2; ++i) ValuesIn(evaluator, state);
  EXPECT_EQ(costs->Dominant(10), nullptr);
  const FormulaCosts::Cost* const cost = costs->Dominant(9.9);
  ASSERT_NE(cost, nullptr);
  EXPECT_EQ(cost->evaluation_count, 2U);
  EXPECT_EQ(cost->size_max, 200U);
}

TEST_F(LoopCacheTest, AListenerHearsOfASlowFormulaBeforeItsFirstEvaluationEnds) {
  Load({R"(\A i, j \in 1..200 : i + j > k)"}, "FALSE");
  ASSERT_NE(program_, nullptr);
  const auto costs = std::make_shared<FormulaCosts>([] {
    static double now = 0;
    return ++now;
  });
  std::uint64_t size = 0;
  costs->Listen([&](const FormulaCosts::Cost* cost) { size = cost != nullptr ? cost->size_max : 0; });
  Evaluator evaluator(program_, {}, {.costs = costs});
  ValuesIn(evaluator, InitialState(evaluator));
  EXPECT_EQ(size, 200U);
}

}  // namespace
}  // namespace kelpie::eval::loop_cache_test
