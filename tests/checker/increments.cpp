#include "tests/checker/increments.h"

#include <gtest/gtest.h>

#include "tla/resolve/load.h"

namespace kelpie::test {

using eval::State;

std::shared_ptr<const program::Program> Load(const std::filesystem::path& spec_file) {
  tla::SourceMap sources;
  tla::Diagnostics diagnostics;
  const auto spec = resolve::LoadSpec(spec_file.string(), {}, sources, diagnostics);
  const std::string config = std::filesystem::path(spec_file).replace_extension(".cfg").string();
  const auto model = spec ? resolve::LoadModel(config, *spec, {}, sources, diagnostics) : nullptr;
  return model ? program::BuildProgram(spec, model, diagnostics) : nullptr;
}

namespace {

std::string TextOf(const State& state) {
  std::string text;
  for (const eval::Value& value : state) text += ToString(value) + "; ";
  return text;
}

}  // namespace

std::vector<State> StatesToAsk(eval::Evaluator& evaluator, std::size_t& count) {
  constexpr std::size_t kStatesMax = 40;
  std::vector<State> states;
  (void)evaluator.InitialStates([&](const State& state) { return states.push_back(state), states.size() < 4; });
  for (std::size_t i = 0; i < states.size() && evaluator.program().next.is_valid(); ++i) {
    const State from = states[i];
    (void)evaluator.Successors(from, {}, [&](const eval::Successor& next) {
      states.push_back(next.state);
      return states.size() < kStatesMax;
    });
    if (states.size() >= kStatesMax) break;
  }
  count = states.size();
  for (std::size_t j = 0; j < count; ++j) {
    for (std::size_t slot = 0; slot < states[j].size(); ++slot) {
      states.push_back(State(slot == 0 ? states[j] : states.back()));
      states.back()[slot] = states[(j * 7 + slot) % count][slot];
    }
  }
  return states;
}

// Looking again only at what differs from a state that satisfies all: the same answer as looking at everything, for
// states one step away, for states far away, and for states with a slot of another state's, which may break anything.
void CompareIncrements(const std::shared_ptr<const program::Program>& program, const std::string& name,
                       std::size_t& broken_count) {
  eval::Evaluator evaluator(program, {}, {});
  eval::Evaluator follower(program, {}, AllLarge());
  std::size_t found_count = 0;
  const std::vector<State> asked = StatesToAsk(evaluator, found_count);
  if (asked.empty()) return;
  std::vector<resolve::ExprId> parts;
  for (const auto& part : program::SplitInvariants(*program)) parts.push_back(part.expr);
  std::vector<std::optional<bool>> all_hold(asked.size(), true);  // no value: one of them errs
  for (const resolve::ExprId& part : parts) {
    std::vector<std::optional<bool>> truths;
    for (std::size_t j = 0; j < asked.size(); ++j) {
      const auto holds = evaluator.Holds(part, &asked[j]);
      truths.push_back(holds.ok() ? std::optional(holds.value()) : std::nullopt);
      if (!truths[j]) all_hold[j] = std::nullopt;
      if (all_hold[j]) *all_hold[j] = *all_hold[j] && *truths[j];
    }
    for (std::size_t known = 0; known < found_count; ++known) {
      for (std::size_t j = 0; truths[known].value_or(false) && j < asked.size(); ++j) {
        if (!truths[j]) continue;
        const auto since = follower.FirstFalse({&part, 1}, asked[j], &asked[known]);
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
    const auto since = follower.FirstFalse(parts, asked[j], &asked[known]);
    ASSERT_TRUE(since.ok()) << name;
    ASSERT_EQ(!since.value().has_value(), *all_hold[j]) << name << ", state " << j << " after " << known;
    if (*all_hold[j]) known = j;
  }
}

// Of actions: the same answer as looking at the whole step, after a step of which the action is true and which may have
// nothing to do with this one.
void CompareStepIncrements(const std::shared_ptr<const program::Program>& program, const std::string& name,
                           std::map<std::string, StepTally>& tallies) {
  constexpr std::size_t kStatesMax = 60;
  constexpr std::size_t kStepsMax = 250;
  eval::Evaluator evaluator(program, {}, {});
  eval::Evaluator follower(program, {}, AllLarge());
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
      const auto followed = follower.Holds(part.expr, &state, &next);
      ASSERT_TRUE(!truth.ok() || (followed.ok() && followed.value() == truth.value()))
          << name << ", " << program->action_properties[part.source].name << "\n"
          << TextOf(state) << "\n"
          << TextOf(next);
    }
    StepTally& tally = tallies[name + ", " + program->action_properties[part.source].name];
    for (std::size_t known = 0; known < steps.size(); ++known) {
      if (!truths[known].value_or(false)) continue;
      for (int i = 0; i < 40; ++i) {
        const std::size_t asked = i < 2 ? (known + i + 1) % steps.size() : below(steps.size());
        if (!truths[asked]) continue;
        const auto since = follower.HoldsSince(part.expr, steps[asked].first, steps[asked].second, steps[known].first,
                                               steps[known].second);
        ASSERT_TRUE(since.ok()) << name << "\n" << since.error().message;
        ASSERT_EQ(since.value(), *truths[asked])
            << name << ", " << program->action_properties[part.source].name << ", step " << asked << " after " << known;
        ++(since.value() ? tally.true_count : tally.false_count);
      }
    }
  }
}

}  // namespace kelpie::test
