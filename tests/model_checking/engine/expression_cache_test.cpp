// The expression cache, specialized closures and loop guards give the values and errors of the general evaluator.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "checker/eval/cache/result_table.h"
#include "checker/eval/evaluator.h"
#include "load_program.h"
#include "random_models.h"

namespace kelpie::eval::expression_cache_test {
namespace {

class ExpressionCacheTest : public testing::Test {
 protected:
  struct Work {
    std::uint64_t optimized = 0;
    std::uint64_t general = 0;
  };

  void Load(const std::string& definitions, const std::string& next = "UNCHANGED <<x, y>>") {
    const std::string module =
        "---- MODULE R ----\nEXTENDS Integers, Sequences, FiniteSets, FiniteSetsExt\n"
        "VARIABLES x, y\n" +
        definitions + "\nInit == x = 0 /\\ y = 0\nNext == " + next + "\n====\n";
    program_ = explore::LoadProgram(test::WriteModel(folder_, module, "INIT Init NEXT Next\n"));
    ASSERT_NE(program_, nullptr);
  }

  // Calls describe(evaluator, state) three times for each of 25 states, with and without optimizations.
  template <typename Describe>
  Work ExpectEqualResults(const Describe& describe) {
    Evaluator optimized(program_, {}, {.cached_work_min = 1, .cached_loop_min = 1});
    Evaluator general(program_, {}, {.use_caches = false});
    for (int i = 0; i < 75; ++i) {
      const State state = {Value::Int(i % 5), Value::Int(i / 5 % 5)};
      EXPECT_EQ(describe(optimized, state), describe(general, state)) << "x = " << i % 5 << ", y = " << i / 5 % 5;
    }
    return {optimized.asked_count(), general.asked_count()};
  }

  // All expressions are evaluated by one evaluator, so they share its tables.
  Work ExpectEqualValues(const std::string& definitions, const std::vector<std::string>& expressions) {
    std::string text = definitions;
    for (std::size_t i = 0; i < expressions.size(); ++i) text += "\nE" + std::to_string(i) + " == " + expressions[i];
    Load(text);
    if (program_ == nullptr) return {};
    return ExpectEqualResults([&](Evaluator& evaluator, const State& state) {
      const State next = {state[1], Value::Int(2)};
      std::vector<std::string> values;
      for (const resolve::Definition& definition : program_->spec->definitions) {
        if (!definition.name.starts_with('E') || !definition.parameters.empty()) continue;
        const Result<Value> value = evaluator.Evaluate(definition.body, &state, &next);
        values.push_back(definition.name + ": " + (value.ok() ? ToString(value.value()) : value.error().message));
      }
      EXPECT_GE(values.size(), expressions.size());
      return values;
    });
  }

  Work ExpectEqualSuccessors(const std::string& definitions, const std::string& next) {
    Load(definitions, next);
    if (program_ == nullptr) return {};
    return ExpectEqualResults([](Evaluator& evaluator, const State& state) {
      std::string text;
      const Status status = evaluator.Successors(state, {.count_ways = true}, [&](const Successor& step) {
        text += ToString(step.state[0]) + ToString(step.state[1]) + " ";
        return true;
      });
      return text + (status ? status->message : "");
    });
  }

 private:
  test::TempDir folder_;
  std::shared_ptr<const program::Program> program_;
};

TEST_F(ExpressionCacheTest, ExpressionsThatDifferInOneDetailShareNoResult) {
  ExpectEqualValues("One == {1}\nTwo == {2}\nPairs(n) == {<<i, i + 1>> : i \\in 0..n}",
                    {"{i + 1 : i \\in 0..x}",
                     "{i + 2 : i \\in 0..x}",
                     "{i - 1 : i \\in 0..x}",
                     "{i + y : i \\in 0..x}",
                     "{i + x : i \\in 0..x}",
                     "{i + x : i \\in 0..y}",
                     "{i - j : i, j \\in 0..x}",
                     "{<<i, j - i>> : i \\in 0..x, j \\in 0..y}",
                     "{<<j, j - i>> : i \\in 0..x, j \\in 0..y}",
                     "{i : i, j \\in Pairs(x)}",
                     "{i : <<i, j>> \\in Pairs(x)}",
                     "{[a |-> i] : i \\in 0..x}",
                     "{[b |-> i] : i \\in 0..x}",
                     "{[a : {i}] : i \\in 0..x}",
                     "{[b : {i}] : i \\in 0..x}",
                     "{<<<<i>>, i>> : i \\in 0..x}",
                     "{<<<<i, i>>>> : i \\in 0..x}",
                     "{<<i, \"a\">> : i \\in 0..x}",
                     "{<<i, \"b\">> : i \\in 0..x}",
                     "{<<i, TRUE>> : i \\in 0..x}",
                     "{<<i, 1>> : i \\in 0..x}",
                     "{i \\in 0..x : i \\in One}",
                     "{i \\in 0..x : i \\in Two}",
                     "Max(0..x)",
                     "Min(0..x)",
                     "{CASE i = 1 -> 1 [] OTHER -> 7 : i \\in 0..x}",
                     "{CASE i = 1 -> 1 : i \\in 0..x}",
                     "{[<<<<i>>>> EXCEPT ![1][1] = 1, ![1] = 1] : i \\in 0..x}",
                     "{[<<<<i>>>> EXCEPT ![1] = 1, ![1][1] = 1] : i \\in 0..x}",
                     "{i + x' : i \\in 0..y'}"});
}

TEST_F(ExpressionCacheTest, EveryWayOfReadingAValueIsAnInput) {
  ExpectEqualValues(
      "Twice(a) == {a + a + i : i \\in 0..2} \\cup {a}\n"
      "RECURSIVE Sum(_), Apply(_, _), Even(_), Odd(_)\n"
      "Sum(n) == IF n = 0 THEN y ELSE n + Sum(n - 1)\n"
      "Apply(f, n) == IF n = 0 THEN 0 ELSE f[n] + Apply(f, n - 1)\n"
      "Even(n) == IF n = 0 THEN 0 ELSE Odd(n - 1)\nOdd(n) == IF n = 0 THEN y ELSE Even(n - 1)\n"
      "Scaled[n \\in Nat] == n * y\n"
      "Outer(k) == LET RECURSIVE Inner(_)\n"
      "                Inner(n) == IF n = 0 THEN k ELSE 1 + Inner(n - 1) IN Inner(3)\n"
      "RECURSIVE Nested(_)\n"
      "Nested(k) == LET RECURSIVE In(_)\n"
      "                 In(n) == IF n = 0 THEN k ELSE In(n - 1)\n"
      "             IN IF k = 0 THEN 0 ELSE Cardinality({Nested(0) + In(i) + j : i, j \\in 1..2}) + In(1)",
      {"UNION {Twice(x + k) : k \\in 0..2}", "LET s == {x, y} IN {i \\in 0..4 : i \\in s}",
       "LET d == 4 \\div x IN {i \\in 0..y : x > 0 /\\ i > d}", "Sum(x)", "Even(x)", "Apply(Scaled, x)",
       "{Outer(k + x) : k \\in 0..y}", "Nested(x)",
       "LET f[n \\in 0..x] == IF n = 0 THEN y ELSE f[n - 1] + 1 IN {f[i] : i \\in 0..x}",
       "[<<x, y>> EXCEPT ![1] = {@ + i : i \\in 0..2}]", "{SelectSeq(<<1, 2, 3>>, LAMBDA e : e > k + x) : k \\in 0..1}",
       "{i \\in 0..3 : y > 0 /\\ <<1, 2>>[y] = i}", "LET q == <<x, y>> IN {i \\in 1..3 : x \\in 1..2 /\\ q[x] = i}"});
}

TEST_F(ExpressionCacheTest, ATupleIsFoundWithoutBeingBuilt) {
  std::vector<std::string> expressions;
  for (const char* set : {"{}", "{<<i, (2 * i) % 5>> : i \\in 0..4}", "{<<>>, <<1>>, <<1, 2>>, <<3, 3>>, <<1, 2, 3>>}",
                          "{<<1, \"a\">>, <<3, \"b\">>}", "{[a |-> 1, b |-> 2]}", "{1, 2}", "{<<{1}, 2>>}",
                          "{<<i, j>> : i \\in 2..30, j \\in 1..20}"}) {
    expressions.push_back(std::string("\\E s \\in {") + set + "} : <<x, y>> \\in s");
    expressions.push_back(std::string("{f[x, y] : f \\in {[k \\in ") + set + " |-> <<k>>]}}");
  }
  ExpectEqualValues("", expressions);
}

TEST_F(ExpressionCacheTest, AnInvariantSubexpressionIsEvaluatedOnce) {
  const Work work = ExpectEqualValues("Heavy(n) == Cardinality({i \\in 1..200 : i % (n + 1) = 0})",
                                      {"{Heavy(x) + j + y : j \\in 1..10}"});
  EXPECT_LT(work.optimized * 50, work.general);
}

TEST_F(ExpressionCacheTest, AFalseGuardEndsItsLoop) {
  const Work work = ExpectEqualSuccessors("Send(a, b) == x = 1 /\\ a = b /\\ x' = a /\\ y' = y",
                                          "\\E a, b \\in 1..40 + y : Send(a, b)");
  EXPECT_LT(work.optimized * 3, work.general);
}

TEST_F(ExpressionCacheTest, LoopGuardsHideNoSuccessorAndNoError) {
  for (const char* next : {"\\E a \\in 1..9 : 1 \\div (8 - a) >= 0 /\\ x = 1 /\\ x' = a /\\ y' = y",
                           "\\E a \\in 1..9, b \\in 0..1 \\div y : x = 1 /\\ x' = b /\\ y' = y",
                           "\\E a \\in 1..9, b \\in 2..y : 1 \\div x = 1 /\\ x' = b /\\ y' = y",
                           "\\E a \\in 1..9 : LET late == a > 6 IN late /\\ x' = a /\\ y' = y",
                           "\\E a \\in 1..9 : x' = a /\\ x' > 6 /\\ y' = y",
                           "\\E a, b \\in {1, 2, 3, 4, 5} : a > 3 + x /\\ x' = a /\\ y' = b"}) {
    SCOPED_TRACE(next);
    ExpectEqualSuccessors("", next);
  }
}

bool Lookup(ResultTable& table, std::uint64_t hash, const Value& input, std::uint32_t work) {
  const Value* const inputs[] = {&input};
  if (!table.IsOn()) return false;
  if (table.Find(hash, inputs) != nullptr) return true;
  Value copy = input;
  table.Insert(hash, {&copy, 1}, {input, work, 0});
  return false;
}

bool Lookup(ResultTable& table, const Value& input, std::uint32_t work) {
  const Value* const inputs[] = {&input};
  return Lookup(table, ResultTable::HashOf(inputs), input, work);
}

TEST(ResultTableTest, InputsWithOneHashAreCompared) {
  std::size_t held_count = 0;
  ResultTable table(1, held_count);
  for (const Value& input : {Value::Int(1), Value::Bool(true), Value::Sequence({Value::Int(1)}),
                             Value::Sequence({Value::Int(2)}), Value::SetFromSorted({Value::Int(2)})}) {
    EXPECT_FALSE(Lookup(table, 7, input, 100));
    EXPECT_TRUE(Lookup(table, 7, input.Copied(), 100));
  }
}

TEST(ResultTableTest, GrowsToItsWorkingSetAndPausesWithoutHits) {
  std::size_t held_count = 0;
  ResultTable repeated(1, held_count);
  ResultTable useless(1, held_count);
  int hit_count = 0;
  int on_count = 0;
  for (int i = 0; i < 100'000; ++i) {
    hit_count += Lookup(repeated, Value::Int(i % 1000), 100) ? 1 : 0;
    Lookup(useless, Value::Int(i), 2);
    on_count += useless.IsOn() ? 1 : 0;
  }
  EXPECT_GT(hit_count, 70'000);
  EXPECT_LT(on_count, 10'000);
}

TEST(ResultTableTest, HoldsABoundedNumberOfItems) {
  std::size_t held_count = 0;
  std::size_t most = 0;
  ResultTable table(1, held_count);
  Value history = Value::Sequence(std::vector<Value>(50'000, Value::Int(0)));
  for (int i = 0; i < 500; ++i) {
    history = history.Appended(Value::Int(i));
    Lookup(table, history, 1000);
    most = std::max(most, held_count);
  }
  EXPECT_GT(most, 1'000'000U);
  EXPECT_LE(most, std::size_t{1} << 21);
}

}  // namespace
}  // namespace kelpie::eval::expression_cache_test
