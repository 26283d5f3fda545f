// Truths that are remembered are those of the state that is asked, whatever others had in common with it.
#include "checker/explore/cache/predicate_trees.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <random>

#include "checker/explore/explorer.h"
#include "checker/explore/store/state_store.h"
#include "load_program.h"

namespace kelpie::explore::predicate_trees_test {
namespace {

using eval::State;
using eval::Value;

// A specification whose only invariant is this formula over f, a function of 1..3, and s, a set.
std::shared_ptr<const program::Program> Invariant(const std::string& formula,
                                                  const std::string& next = "UNCHANGED vars") {
  const auto folder = std::filesystem::temp_directory_path() / ("kelpie-predicate-" + std::to_string(::getpid()));
  std::filesystem::create_directories(folder);
  std::ofstream(folder / "S.tla")
      << "---- MODULE S ----\nEXTENDS Integers, FiniteSets\nVARIABLES f, s\nvars == <<f, s>>\n"
      << "Init == f = [i \\in 1..3 |-> 0] /\\ s = {}\nNext == " << next << "\nInv == " << formula << "\n====\n";
  std::ofstream(folder / "S.cfg") << "INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n";
  auto program = LoadProgram(folder / "S.cfg");
  std::filesystem::remove_all(folder);
  return program;
}

class Predicates : public ::testing::TestWithParam<const char*> {};

TEST_P(Predicates, AgreeWithTheEvaluator) {
  const auto program = Invariant(GetParam());
  eval::Evaluator evaluator(program, {}, {});
  const std::vector<program::PredicatePart> parts = program::SplitInvariants(*program);
  StateStore store(2);
  StateStore::Probe probe;
  std::optional<PredicateTrees> trees(std::in_place, evaluator, parts, store.coder());
  std::mt19937 engine(5);
  std::size_t known_count = 0;
  for (int i = 0; i < 3'000; ++i) {
    std::vector<Value> items;
    std::vector<Value> elements;
    for (int item = 0; item < 3; ++item) items.push_back(Value::Int(engine() % 4));
    for (int element = 0; element < 5; ++element) {
      if (engine() % 2 == 0) elements.push_back(Value::Sequence({Value::Int(element), Value::Int(1)}));
    }
    State state = {Value::Sequence(std::move(items)), Value::SetFromSorted(std::move(elements))};
    if (i == 1'500) {  // the second half has a column for each entry of f
      ASSERT_TRUE(store.Split());
      trees.emplace(evaluator, parts, store.coder());
    }
    (void)store.Put(probe, state, nullptr, kNoParent, nullptr, 1);
    RowDecoder decoder(store.coder());
    LazyState lazy(decoder);
    lazy.Reset(probe.row);
    trees->Begin(lazy);
    for (std::size_t part = 0; part < parts.size(); ++part) {
      const auto wanted = evaluator.Holds(parts[part].expr, &state);
      ASSERT_TRUE(wanted.ok());
      const std::optional<bool> truth = trees->Holds(part);
      if (!truth) trees->Keep(part, wanted.value());
      ASSERT_EQ(truth.value_or(wanted.value()), wanted.value()) << eval::ToString(state[0]) << eval::ToString(state[1]);
      known_count += truth ? 1 : 0;
    }
  }
  EXPECT_GT(known_count, 1'000U);
}

INSTANTIATE_TEST_SUITE_P(Formulas, Predicates,
                         ::testing::Values("\\A i \\in 1..3 : f[i] < 3 \\/ <<i, 1>> \\in s",                     //
                                           "\\A i, j \\in 1..3 : i # j => f[i] + f[j] < 6 /\\ f[i] * f[j] < 9",  //
                                           "\\E i \\in 1..3 : f[i] = i /\\ <<f[i], 1>> \\notin s",               //
                                           "Cardinality(s) > f[1]",                                              //
                                           "LET g == [f EXCEPT ![1] = 0] IN g[2] + g[3] < 6",                    //
                                           "f \\in [1..3 -> 0..2] /\\ s \\subseteq (0..3) \\X {1}"));

// The error is met in its turn, and what stands before it is judged first.
TEST(PredicateTreesTest, ErrorsAreTheEvaluators) {
  const std::string next = "f' = [f EXCEPT ![1] = @ + 1] /\\ s' = s";
  eval::Evaluator fails(Invariant("\\A i \\in 1..3 : f[i] < 2 \\/ f[i + 3] = 0", next), {}, {});
  const ExploreResult error = Explore(fails, {});
  EXPECT_EQ(error.outcome, Outcome::kEvaluation);
  EXPECT_EQ(error.trace.size(), 3U);
  eval::Evaluator breaks(Invariant("f[1] < 2 /\\ \\A i \\in 1..3 : f[i] < 2 \\/ f[i + 3] = 0", next), {}, {});
  const ExploreResult broken = Explore(breaks, {});
  EXPECT_EQ(broken.outcome, Outcome::kInvariant);
  EXPECT_EQ(broken.trace.size(), 3U);
}

}  // namespace
}  // namespace kelpie::explore::predicate_trees_test
