// Formulas that are looked at again by what changed since they held: the same answers as looking at everything.
#include <gtest/gtest.h>

#include <filesystem>
#include <iostream>
#include <map>

#include "checker/eval/evaluator.h"
#include "tests/model_checking/engine/increments.h"
#include "tests/model_checking/engine/random_models.h"
#include "tests/support/places.h"
#include "tests/support/seeds.h"

namespace kelpie::test::increment_test {
namespace {

using eval::State;

// Shipped and recorded models, and those made for this.
std::vector<std::filesystem::path> ModelsWithIncrements() {
  const std::filesystem::path root = kSourceDir;
  std::vector<std::filesystem::path> specs = {root / "docs/ten-minutes/Tickets.tla"};
  for (const char* folder : {"tla/specs", "tests/testdata/explore", "tests/model_checking/engine/testdata/increments"}) {
    for (const auto& entry : std::filesystem::directory_iterator(root / folder)) {
      if (entry.path().extension() == ".tla") specs.push_back(entry.path());
    }
  }
  std::erase_if(
      specs, [](std::filesystem::path config) { return !std::filesystem::exists(config.replace_extension(".cfg")); });
  return specs;
}

// Recorded models may be such as cannot be evaluated; those made for this must not be left out.
TEST(Increments, ModelsMadeForThisAreJudged) {
  std::size_t count = 0;
  for (const auto& spec : ModelsWithIncrements()) {
    if (spec.parent_path().filename() != "increments") continue;
    EXPECT_NE(Load(spec), nullptr) << spec;
    ++count;
  }
  EXPECT_EQ(count, 8U);
}

TEST(Increments, OfActions) {
  std::map<std::string, StepTally> tallies;
  for (const auto& spec : ModelsWithIncrements()) {
    if (const auto program = Load(spec)) CompareStepIncrements(program, spec.filename().string(), tallies);
  }
  // Of the models made for this each action has to be true of some steps, and false of others.
  std::size_t made_count = 0;
  for (const auto& [name, tally] : tallies) {
    const bool is_made =
        name.starts_with("steps.tla") || name.starts_with("shapes.tla") || name.starts_with("domains.tla");
    if (!is_made) continue;
    ++made_count;
    EXPECT_GT(tally.true_count, 100U) << name;
    EXPECT_GT(tally.false_count, 25U) << name;  // distinct pairs of steps
  }
  EXPECT_EQ(made_count, 21U);
  EXPECT_GT(tallies.size(), 20U);
}

TEST(Increments, OfInvariants) {
  std::size_t broken_count = 0;
  for (const auto& spec : ModelsWithIncrements()) {
    if (const auto program = Load(spec)) CompareIncrements(program, spec.filename().string(), broken_count);
  }
  // A test of states that are all fine would prove nothing.
  EXPECT_GT(broken_count, 1000U);
}

// A map loses a key that a formula asks for: that it has no value now is met by looking at what changed, too.
TEST(Increments, OfWhatHasNoValueNow) {
  const std::filesystem::path folder = kSourceDir;
  const auto program = Load(folder / "tests/model_checking/engine/testdata/increments/domains.tla");
  ASSERT_NE(program, nullptr);
  const resolve::ExprId formula = program->spec->definition(*program->spec->FindDefinition("FirstTwo")).body;
  eval::Evaluator evaluator(program, {}, {});
  State known;
  ASSERT_FALSE(evaluator.InitialStates([&](const State& state) { return known = state, false; }));
  const eval::Value zero = eval::Value::Int(0);
  State next = known;
  known[0] = eval::Value::Record({{eval::Intern("a"), zero}, {eval::Intern("b"), zero}, {eval::Intern("c"), zero}});
  next[0] = eval::Value::Record({{eval::Intern("a"), zero}, {eval::Intern("b"), zero}});
  const auto without_last = evaluator.FirstFalse({&formula, 1}, next, &known);
  ASSERT_TRUE(without_last.ok());
  EXPECT_FALSE(without_last.value().has_value());
  next[0] = eval::Value::Record({{eval::Intern("a"), zero}, {eval::Intern("c"), zero}});
  EXPECT_FALSE(evaluator.FirstFalse({&formula, 1}, next, &known).ok());
}

// Formulas that nobody thought of: invariants and actions of random models.
TEST(Increments, OfRandomModels) {
  const test::TempDir folder;
  Seeds seeds(1, 60);
  std::size_t broken_count = 0;
  std::map<std::string, StepTally> tallies;
  for (const std::uint64_t seed : seeds) {
    const RandomModel model = MakeRandomModel(seed);
    const auto program =
        Load(std::filesystem::path(WriteModel(folder, model.module, model.config)).replace_extension(".tla"));
    ASSERT_NE(program, nullptr) << model.module;
    const std::string name = "seed " + std::to_string(seed);
    CompareIncrements(program, name, broken_count);
    CompareStepIncrements(program, name, tallies);
    if (HasFatalFailure()) std::cout << model.module;
  }
  if (!seeds.are_fixed()) return;
  EXPECT_GT(broken_count, 1000U);
  EXPECT_GT(tallies.size(), 20U);
}

// Of what is derived from the state: made of what it was in any other state, it is what it is when made as a whole.
void CompareDerived(const std::shared_ptr<const program::Program>& program, std::uint64_t& whole_cost,
                    std::uint64_t& cost) {
  eval::Evaluator evaluator(program, {}, {});
  eval::Evaluator follower(program, {}, AllLarge());
  std::size_t found_count = 0;
  const std::vector<State> states = StatesToAsk(evaluator, found_count);
  const std::uint64_t searched = evaluator.asked_count();
  for (std::size_t i = 0; i < 2 * states.size(); ++i) {
    const State& state = states[(i < states.size() ? i : i * 31) % states.size()];
    const bool is_primed = i % 3 == 0;
    const resolve::ExprId all = program->Body(*program->spec->FindDefinition(is_primed ? "Primed" : "Shown"));
    const auto expected = evaluator.Evaluate(all, is_primed ? &states[0] : &state, &state);
    const auto found = follower.Evaluate(all, is_primed ? &states[0] : &state, &state);
    ASSERT_EQ(found.ok() ? ToString(found.value()) : found.error().message,
              expected.ok() ? ToString(expected.value()) : expected.error().message)
        << "state " << i;
    ASSERT_TRUE(!found.ok() || found.value().hash() == expected.value().hash());
  }
  whole_cost += evaluator.asked_count() - searched;
  cost += follower.asked_count();
}

TEST(Increments, OfMappingsOfRandomModels) {
  const test::TempDir folder;
  Seeds seeds(1, 60);
  std::size_t broken_count = 0;
  std::map<std::string, StepTally> tallies;
  std::uint64_t whole_cost = 0;
  std::uint64_t cost = 0;
  for (const std::uint64_t seed : seeds) {
    const RandomModel model = MakeMappedModel(seed);
    const auto program =
        Load(std::filesystem::path(WriteModel(folder, model.module, model.config)).replace_extension(".tla"));
    ASSERT_NE(program, nullptr) << model.module;
    CompareDerived(program, whole_cost, cost);
    // OfRandomModels has compared the formulas that this model shares with the random model of its seed.
    CompareIncrements(program, "mapped", broken_count, model.invariant_count);
    CompareStepIncrements(program, "mapped", tallies, model.property_count);
    if (HasFatalFailure()) std::cout << model.module;
  }
  if (!seeds.are_fixed()) return;
  EXPECT_NE(cost, whole_cost) << "nothing was made of what it was";
  EXPECT_GT(broken_count, 1000U);
  EXPECT_GT(tallies["mapped, Refines1"].true_count, 1000U);
  EXPECT_GT(tallies["mapped, Refines1"].false_count, 1000U);
}

// Clocks that move all the time: on a long walk the answers are those of looking at everything, though little is looked
// at. A state that breaks something is met and left again.
TEST(Increments, OfWhatMoves) {
  const std::filesystem::path folder = kSourceDir;
  const auto program = Load(folder / "tests/model_checking/engine/testdata/increments/clocks.tla");
  ASSERT_NE(program, nullptr);
  std::vector<resolve::ExprId> parts;
  for (const auto& part : program::SplitInvariants(*program)) parts.push_back(part.expr);
  eval::Evaluator walker(program, {}, {});
  eval::Evaluator judge(program, {}, {});
  State at;
  ASSERT_FALSE(judge.InitialStates([&](const State& state) { return at = state, false; }));
  std::uint64_t chance = 1;
  const auto below = [&](std::int64_t count) {
    chance = chance * 6364136223846793005U + 1442695040888963407U;
    return static_cast<std::int64_t>((chance >> 33U) % static_cast<std::uint64_t>(count));
  };
  const auto change = [&](eval::Value& function, const eval::Value& value) {
    function = function.WithItem(static_cast<std::size_t>(below(3)), value);
  };
  std::map<std::string, std::size_t> broken_counts;
  std::uint64_t asked_count = 0;
  for (int step = 0; step < 20'000; ++step) {
    State next = at;
    const std::int64_t now = at[0].as_int();
    if (below(3) > 0) {
      const std::int64_t passed = below(50) == 0 ? 60 : 1 + below(2);
      next[0] = eval::Value::Int(now + passed);
      for (std::size_t i = 0; i < 3; ++i) {
        next[1] = next[1].WithItem(i, eval::Value::Int(at[1].item(i).as_int() + passed * 10 + below(3) - 1));
      }
    } else if (below(2) == 0) {
      change(next[2], eval::Value::Int(now + below(70)));
    } else {
      change(next[3], eval::Value::Bool(below(2) == 0));
    }
    if (below(200) == 0) change(next[1], eval::Value::Int(now * 10 + below(4'000) - 2'000));
    std::optional<std::size_t> expected;
    for (std::size_t i = 0; i < parts.size() && !expected; ++i) {
      const auto holds = judge.Holds(parts[i], &next);
      ASSERT_TRUE(holds.ok()) << holds.error().message;
      if (!holds.value()) expected = i;
    }
    const std::uint64_t asked_before = walker.asked_count();
    const auto found = walker.FirstFalse(parts, next, &at);
    asked_count += walker.asked_count() - asked_before;
    ASSERT_TRUE(found.ok()) << found.error().message;
    ASSERT_EQ(found.value(), expected) << "step " << step;
    if (expected) {
      ++broken_counts[std::to_string(*expected)];
    } else {
      at = next;
    }
  }
  EXPECT_GE(broken_counts.size(), 6U);
  EXPECT_GT(at[0].as_int(), 5'000);
  EXPECT_LT(asked_count * 2, judge.asked_count());
}

// Neither is a set made that is only asked for an element, nor the set of a filter once for each key.
TEST(Increments, CostNoMoreThanLookingAtEverything) {
  const auto program = Load(std::string(kSourceDir) + "/tests/model_checking/engine/testdata/Costly.tla");
  ASSERT_NE(program, nullptr);
  eval::Evaluator evaluator(program, {}, AllLarge());
  std::size_t found_count = 0;
  const std::vector<State> states = StatesToAsk(evaluator, found_count);
  for (const program::Invariant& invariant : program->invariants) {
    const auto cost = [&](const State& state, const State* known) {
      const std::uint64_t asked = evaluator.asked_count();
      const auto broken = evaluator.FirstFalse({&invariant.expr, 1}, state, known);
      EXPECT_TRUE(broken.ok() && !broken.value()) << invariant.name;
      return evaluator.asked_count() - asked;
    };
    const std::uint64_t whole = cost(states[0], nullptr);
    EXPECT_LE(cost(states[1], &states[0]), 2 * whole) << invariant.name;
  }
}

class NestedChange : public ::testing::Test {
 protected:
  void SetUp() override {
    (void)evaluator_.InitialStates([&](const State& state) { return before_ = state, true; });
    (void)evaluator_.Successors(before_, {}, [&](const eval::Successor& next) { return after_ = next.state, true; });
  }
  // Elements that are looked at to judge the step's state.
  std::uint64_t Cost(const State* known) {
    const std::uint64_t asked = evaluator_.asked_count();
    const auto broken = evaluator_.FirstFalse({&evaluator_.program().invariants[0].expr, 1}, after_, known);
    EXPECT_TRUE(broken.ok() && !broken.value());
    return evaluator_.asked_count() - asked;
  }

  eval::Evaluator evaluator_{Load(std::string(kSourceDir) + "/tests/model_checking/engine/testdata/Nested.tla"), {}, {}};
  State before_;
  State after_;
};

TEST_F(NestedChange, OfASequenceOnlyTheEntryThatChangedIsAskedForItsType) {
  EXPECT_LT(Cost(&before_) * 50, Cost(nullptr));
}

}  // namespace
}  // namespace kelpie::test::increment_test
