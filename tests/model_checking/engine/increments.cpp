#include "tests/model_checking/engine/increments.h"

#include <gtest/gtest.h>

#include "checker/eval/analysis/increment.h"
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

// For each state the first one that a formula cannot tell from it: the variables in `slots` are equal, or with
// `by_object` the same objects.
std::vector<std::size_t> FirstAlike(const std::vector<State>& states, const std::vector<std::uint32_t>& slots,
                                    bool by_object) {
  std::map<std::vector<std::uint64_t>, std::size_t> first;
  std::vector<std::size_t> alike;
  for (const State& state : states) {
    std::vector<std::uint64_t> key;
    for (const std::uint32_t slot : slots) {
      const eval::Value& value = state[slot];
      key.insert(key.end(), {static_cast<std::uint64_t>(value.kind()), by_object ? value.Identity() : value.hash()});
    }
    alike.push_back(first.try_emplace(std::move(key), alike.size()).first->second);
  }
  return alike;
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
                       std::size_t& broken_count, std::size_t skipped_count) {
  eval::Evaluator evaluator(program, {}, {});
  eval::Evaluator follower(program, {}, AllLarge());
  std::size_t found_count = 0;
  const std::vector<State> asked = StatesToAsk(evaluator, found_count);
  if (asked.empty()) return;
  std::vector<resolve::ExprId> parts;
  std::vector<std::optional<bool>> all_hold(asked.size(), true);  // no value: one of them errs
  for (const program::PredicatePart& conjunct : program::SplitInvariants(*program)) {
    const resolve::ExprId part = parts.emplace_back(conjunct.expr);
    const std::vector<std::size_t> equal = FirstAlike(asked, conjunct.slots, false);
    const std::vector<std::size_t> same = FirstAlike(asked, conjunct.slots, true);
    std::vector<std::optional<bool>> truths;
    for (std::size_t j = 0; j < asked.size(); ++j) {
      const auto holds = evaluator.Holds(part, &asked[j]);
      truths.push_back(holds.ok() ? std::optional(holds.value()) : std::nullopt);
      // The shortcuts below rely on what the formula is said to read.
      ASSERT_EQ(truths[j], truths[equal[j]]) << name << ", part " << parts.size() - 1 << " reads another variable";
      if (!truths[j]) all_hold[j] = std::nullopt;
      if (all_hold[j]) *all_hold[j] = *all_hold[j] && *truths[j];
    }
    for (std::size_t known = 0; known < found_count && conjunct.source >= skipped_count; ++known) {
      if (equal[known] != known || !truths[known].value_or(false)) continue;
      for (std::size_t j = 0; j < asked.size(); ++j) {
        if (same[j] != j || !truths[j]) continue;
        const auto since = follower.FirstFalse({&part, 1}, asked[j], &asked[known]);
        ASSERT_TRUE(since.ok()) << name;
        ASSERT_EQ(since.value().has_value(), !*truths[j])
            << name << ", part " << parts.size() - 1 << ", state " << j << " after " << known << "\n"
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
                           std::map<std::string, StepTally>& tallies, std::size_t skipped_count) {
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
  std::vector<State> joined;  // each step as one state
  for (const auto& [state, next] : steps) {
    joined.push_back(state);
    joined.back().insert(joined.back().end(), next.begin(), next.end());
  }
  for (const program::PredicatePart& part : program::PropertyActions(*program)) {
    if (!part.is_pure || part.source < skipped_count) continue;
    std::vector<std::uint32_t> slots = part.slots;
    for (const std::uint32_t slot : part.slots)
      slots.push_back(slot + static_cast<std::uint32_t>(program->spec->variables.size()));
    const std::vector<std::size_t> equal = FirstAlike(joined, slots, false);
    const std::vector<std::size_t> same = FirstAlike(joined, slots, true);
    // HoldsSince does not look at the known step of an action that it evaluates whole.
    const program::CompileResult compiled = program::Compile(*program, part.expr, program::Mode::kStep, {});
    const auto variable_count = static_cast<std::uint32_t>(program->spec->variables.size());
    const bool is_whole =
        compiled.code != nullptr && eval::FindIncrement(*compiled.code, variable_count).form == eval::Increment::Form::kWhole;
    std::vector<bool> is_compared(steps.size() * steps.size(), false);
    std::vector<std::optional<bool>> truths;
    for (const auto& [state, next] : steps) {
      const auto truth = evaluator.Holds(part.expr, &state, &next);
      truths.push_back(truth.ok() ? std::optional(truth.value()) : std::nullopt);
      const std::size_t index = truths.size() - 1;
      ASSERT_EQ(truths[index], truths[equal[index]]) << name << ", property " << part.source << " reads another variable";
      if (same[index] != index) continue;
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
        const std::size_t pair = (is_whole ? 0 : equal[known]) * steps.size() + same[asked];
        if (!truths[asked] || is_compared[pair]) continue;
        is_compared[pair] = true;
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
