// Formulas that are looked at again by what changed since they held: the same answers as looking at everything.
#include <gtest/gtest.h>

#include <filesystem>
#include <iostream>
#include <map>

#include "checker/eval/evaluator.h"
#include "checker/eval/step_changes.h"
#include "tests/checker/random_models.h"
#include "tests/support/places.h"
#include "tla/resolve/load.h"

namespace kelpie::testing {
namespace {

using eval::State;

// Null: it cannot be evaluated here, as some recorded models cannot.
std::shared_ptr<const program::Program> Load(const std::filesystem::path& spec_file) {
  tla::SourceMap sources;
  tla::Diagnostics diagnostics;
  const auto spec = resolve::LoadSpec(spec_file.string(), {}, sources, diagnostics);
  const std::string config = std::filesystem::path(spec_file).replace_extension(".cfg").string();
  const auto model = spec ? resolve::LoadModel(config, *spec, {}, sources, diagnostics) : nullptr;
  return model ? program::BuildProgram(spec, model, diagnostics) : nullptr;
}

std::string TextOf(const State& state) {
  std::string text;
  for (const eval::Value& value : state) text += ToString(value) + "; ";
  return text;
}

// Looking again only at what differs from a state that satisfies all: the same answer as looking at everything, for
// states one step away, for states far away, and for states with a slot of another state's, which may break anything.
void CompareIncrements(const std::shared_ptr<const program::Program>& program, const std::string& name,
                       std::size_t& broken_count) {
  constexpr std::size_t kStatesMax = 40;
  eval::Evaluator evaluator(program, {}, {});
  std::vector<State> states;
  (void)evaluator.InitialStates([&](const State& state) { return states.push_back(state), states.size() < 4; });
  for (std::size_t i = 0; i < states.size() && program->next.is_valid(); ++i) {
    const State from = states[i];
    (void)evaluator.Successors(from, {}, [&](const eval::Successor& next) {
      states.push_back(next.state);
      return states.size() < kStatesMax;
    });
    if (states.size() >= kStatesMax) break;
  }
  if (states.empty()) return;
  std::vector<resolve::ExprId> parts;
  for (const auto& part : program::SplitInvariants(*program)) parts.push_back(part.expr);
  std::vector<State> asked = states;
  for (std::size_t j = 0; j < states.size(); ++j) {
    for (std::size_t slot = 0; slot < states[j].size(); ++slot) {
      asked.push_back(slot == 0 ? states[j] : asked.back());
      asked.back()[slot] = states[(j * 7 + slot) % states.size()][slot];
    }
  }
  std::vector<std::optional<bool>> all_hold(asked.size(), true);  // no value: one of them errs
  for (const resolve::ExprId& part : parts) {
    std::vector<std::optional<bool>> truths;
    for (std::size_t j = 0; j < asked.size(); ++j) {
      const auto holds = evaluator.Holds(part, &asked[j]);
      truths.push_back(holds.ok() ? std::optional(holds.value()) : std::nullopt);
      if (!truths[j]) all_hold[j] = std::nullopt;
      if (all_hold[j]) *all_hold[j] = *all_hold[j] && *truths[j];
    }
    for (std::size_t known = 0; known < states.size(); ++known) {
      for (std::size_t j = 0; truths[known].value_or(false) && j < asked.size(); ++j) {
        if (!truths[j]) continue;
        const auto since = evaluator.FirstFalse({&part, 1}, asked[j], &asked[known]);
        ASSERT_TRUE(since.ok()) << name;
        ASSERT_EQ(since.value().has_value(), !*truths[j])
            << name << ", part " << &part - parts.data() << ", state " << j << " after " << known << "\n"
            << TextOf(asked[known]) << "\n"
            << TextOf(asked[j]);
        broken_count += *truths[j] ? 0 : 1;
      }
    }
  }
  // As a trace is walked: from each good state to the next, all at once.
  std::size_t known = 0;
  for (std::size_t i = 0; all_hold[0].value_or(false) && i < 4 * asked.size(); ++i) {
    const std::size_t j = (i * 31 + i / asked.size()) % asked.size();
    if (!all_hold[j]) continue;
    const auto since = evaluator.FirstFalse(parts, asked[j], &asked[known]);
    ASSERT_TRUE(since.ok()) << name;
    ASSERT_EQ(!since.value().has_value(), *all_hold[j]) << name << ", state " << j << " after " << known;
    if (*all_hold[j]) known = j;
  }
}

struct StepTally {
  std::size_t true_count = 0;
  std::size_t false_count = 0;
};

// Of actions: the same answer as looking at the whole step, after a step of which the action is true and which may have
// nothing to do with this one.
void CompareStepIncrements(const std::shared_ptr<const program::Program>& program, const std::string& name,
                           std::map<std::string, StepTally>& tallies) {
  constexpr std::size_t kStatesMax = 60;
  constexpr std::size_t kStepsMax = 250;
  eval::Evaluator evaluator(program, {}, {});
  std::vector<State> states;
  std::vector<std::pair<State, State>> steps;
  (void)evaluator.InitialStates([&](const State& state) { return states.push_back(state), states.size() < 4; });
  for (std::size_t i = 0; i < states.size() && program->next.is_valid() && steps.size() < kStepsMax; ++i) {
    const State from = states[i];
    (void)evaluator.Successors(from, {}, [&](const eval::Successor& next) {
      if (states.size() < kStatesMax) states.push_back(next.state);
      steps.emplace_back(from, next.state);
      return steps.size() < kStepsMax;
    });
  }
  // Steps that nobody takes: a slot of the next state is another state's. They break what steps never do.
  std::uint64_t chance = 1;
  const auto below = [&](std::size_t count) {
    chance = chance * 6364136223846793005U + 1442695040888963407U;
    return static_cast<std::size_t>(chance >> 33U) % count;
  };
  for (std::size_t i = steps.size(); i-- > 0;) {
    steps.push_back(steps[i]);
    State& next = steps.back().second;
    const std::size_t slot = below(next.size());
    next[slot] = states[below(states.size())][slot];
  }
  for (const program::PredicatePart& part : program::PropertyActions(*program)) {
    if (!part.is_pure) continue;
    std::vector<std::optional<bool>> truths;
    for (const auto& [state, next] : steps) {
      const auto truth = evaluator.Holds(part.expr, &state, &next);
      truths.push_back(truth.ok() ? std::optional(truth.value()) : std::nullopt);
    }
    StepTally& tally = tallies[name + ", " + program->action_properties[part.source].name];
    for (std::size_t known = 0; known < steps.size(); ++known) {
      if (!truths[known].value_or(false)) continue;
      for (int i = 0; i < 40; ++i) {
        const std::size_t asked = i < 2 ? (known + i + 1) % steps.size() : below(steps.size());
        if (!truths[asked]) continue;
        const auto since = evaluator.HoldsSince(part.expr, steps[asked].first, steps[asked].second, steps[known].first,
                                                steps[known].second);
        ASSERT_TRUE(since.ok()) << name << "\n" << since.error().message;
        ASSERT_EQ(since.value(), *truths[asked])
            << name << ", " << program->action_properties[part.source].name << ", step " << asked << " after " << known;
        ++(since.value() ? tally.true_count : tally.false_count);
      }
    }
  }
}

// Shipped and recorded models, and those made for this.
std::vector<std::filesystem::path> ModelsWithIncrements() {
  const std::filesystem::path root = kSourceDir;
  std::vector<std::filesystem::path> specs = {root / "docs/ten-minutes/Tickets.tla"};
  for (const char* folder : {"tla/specs", "tests/testdata/explore", "tests/checker/testdata/increments"}) {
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
    EXPECT_GT(tally.false_count, 100U) << name;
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
  const auto program = Load(folder / "tests/checker/testdata/increments/domains.tla");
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

// Formulas that nobody thought of: invariants and actions of random models. More: KELPIE_RANDOM_SEEDS.
TEST(Increments, OfRandomModels) {
  const test::TempDir folder;
  const Seeds seeds = SeedsToTry(60);
  std::size_t broken_count = 0;
  std::map<std::string, StepTally> tallies;
  for (std::uint64_t seed = seeds.first; seed < seeds.end() && !HasFatalFailure(); ++seed) {
    const RandomModel model = MakeRandomModel(seed);
    const auto program =
        Load(std::filesystem::path(WriteModel(folder, model.module, model.config)).replace_extension(".tla"));
    ASSERT_NE(program, nullptr) << Replay(seed, model);
    const std::string name = "seed " + std::to_string(seed);
    CompareIncrements(program, name, broken_count);
    CompareStepIncrements(program, name, tallies);
    if (HasFatalFailure()) std::cout << Replay(seed, model);
  }
  EXPECT_GT(broken_count, 1000U);
  EXPECT_GT(tallies.size(), 20U);
}

// Clocks that move all the time: on a long walk the answers are those of looking at everything, though little is looked
// at. A state that breaks something is met and left again.
TEST(Increments, OfWhatMoves) {
  const std::filesystem::path folder = kSourceDir;
  const auto program = Load(folder / "tests/checker/testdata/increments/clocks.tla");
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

  eval::Evaluator evaluator_{Load(std::string(kSourceDir) + "/tests/checker/testdata/Nested.tla"), {}, {}};
  State before_;
  State after_;
};

TEST_F(NestedChange, OfASequenceOnlyTheEntryThatChangedIsAskedForItsType) {
  EXPECT_LT(Cost(&before_) * 50, Cost(nullptr));
}

// As an exploration does when it keeps the state.
TEST_F(NestedChange, PlacesAreFoundAnewWhenPartsMayHaveBeenReplaced) {
  Cost(&before_);
  const eval::Value replaced = after_[0].item(0);
  after_[0].ShareParts([&](eval::Value& part) { part = part.is_same_object(replaced) ? part.InOwnBlock() : part; });
  Cost(&before_);
  const auto* places = evaluator_.step_changes().Of(0, before_[0], after_[0]);
  ASSERT_NE(places, nullptr);
  EXPECT_EQ(places->front().steps[2].after, &after_[0].item(0).item(6));
}

}  // namespace
}  // namespace kelpie::testing
