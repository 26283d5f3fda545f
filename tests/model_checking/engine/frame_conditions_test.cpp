// A formula about a step is looked at with what the step cannot satisfy passed over: the answer is what enumerating
// says.
#include "checker/eval/analysis/frame_conditions.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "checker/eval/evaluator.h"
#include "checker/value/value_order.h"
#include "load_program.h"
#include "tests/support/places.h"

namespace kelpie::explore::frame_conditions_test {
namespace {

using eval::State;

TEST(FrameConditions, AStepIsTrueWhenItIsFound) {
  std::size_t found_count = 0;
  std::size_t refused_count = 0;
  for (const char* name : {"KelpieLease", "KelpieWAL", "KelpieClusterMembership", "KelpieMigration", "KelpieRegistry",
                           "KelpieAgentActor", "KelpieActorLifecycle", "KelpieFDBTransaction"}) {
    const auto program = LoadProgram(std::string(kSourceDir) + "/tla/specs/" + name + ".cfg");
    ASSERT_NE(program, nullptr) << name;
    eval::Evaluator evaluator(program, {}, {});
    constexpr std::size_t kStatesMax = 40;
    std::vector<State> states;
    const auto add = [&](const State& state) {
      const auto is_it = [&](const State& known) { return eval::SameState(known, state); };
      if (states.size() < kStatesMax && std::none_of(states.begin(), states.end(), is_it)) states.push_back(state);
      return true;
    };
    ASSERT_FALSE(evaluator.InitialStates(add)) << name;
    for (std::size_t i = 0; i < states.size(); ++i) {
      const State state = states[i];
      std::vector<State> next;
      ASSERT_FALSE(evaluator.Successors(state, {}, [&](const eval::Successor& successor) {
        next.push_back(successor.state);
        return add(successor.state);
      })) << name;
      next.insert(next.end(), states.begin(), states.end());
      for (const State& other : next) {
        const bool is_successor = std::any_of(next.begin(), next.end() - static_cast<std::ptrdiff_t>(states.size()),
                                              [&](const State& one) { return eval::SameState(one, other); });
        const auto holds = evaluator.Holds(program->next, &state, &other);
        ASSERT_TRUE(holds.ok()) << name << ": " << holds.error().message;
        EXPECT_EQ(holds.value(), is_successor) << name << ", state " << i;
        ++(is_successor ? found_count : refused_count);
      }
    }
  }
  EXPECT_GT(found_count, 500U);
  EXPECT_GT(refused_count, 5'000U);
}

// What is wanted of the variables is what every disjunct wants; a formula with effects is never passed over.
TEST(FrameConditions, OfTheLease) {
  const auto program = LoadProgram(std::string(kSourceDir) + "/tla/specs/KelpieLease.cfg");
  ASSERT_NE(program, nullptr);
  const program::CompileResult next = program::Compile(*program, program->next, program::Mode::kStep, {});
  ASSERT_NE(next.code, nullptr) << next.message;
  const std::size_t count = program->spec->variables.size();
  const std::vector<std::uint64_t> stays = eval::FindFrameConditions(*next.code, count, false).stays;
  ASSERT_EQ(stays.size(), next.code->nodes.size());
  EXPECT_EQ(stays[next.code->units[0].body], 0U);
  // clock, nodeClocks and nodeActuallyAlive stay in most actions.
  EXPECT_GT(std::count_if(stays.begin(), stays.end(), [](std::uint64_t bits) { return (bits & 7U) == 7U; }), 10);
  program::Code loud = *next.code;
  loud.nodes[0].op = program::Opcode::kCount;
  EXPECT_TRUE(eval::FindFrameConditions(loud, count, false).stays.empty());
}

}  // namespace
}  // namespace kelpie::explore::frame_conditions_test
