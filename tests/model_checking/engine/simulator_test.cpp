// A simulation chooses an action first, and then one of its steps.
#include "checker/explore/simulator.h"

#include <gtest/gtest.h>

#include <string>

#include "load_program.h"
#include "random_models.h"

namespace kelpie::explore::simulator_test {
namespace {

// The result of ten behaviors of 50 states. Noise has 200 successors and Step has one.
ExploreResult Simulated(const std::string& next, const std::string& config, bool counts_truths = false) {
  const test::TempDir folder;
  const std::string module = R"(---- MODULE R ----
EXTENDS Naturals
VARIABLES noise, n
Init == noise = 0 /\ n = 0
Noise == noise' \in 1..200 /\ UNCHANGED n
Step == n' = n + 1 /\ UNCHANGED noise
Small == n < 10
Quiet == noise = 0
Next == )" + next + "\n====\n";
  const auto program = LoadProgram(test::WriteModel(folder, module, "INIT Init NEXT Next " + config + "\n"));
  EXPECT_NE(program, nullptr);
  if (program == nullptr) return {};
  eval::Evaluator evaluator(program, {}, {.counts_truths = counts_truths});
  return Simulate(evaluator, {.behavior_count = 10, .depth_max = 50});
}

TEST(SimulatorTest, AnActionWithManySuccessorsStarvesNoOther) {
  for (const char* next :
       {R"(Noise \/ Step)", R"((noise' \in 1..200 /\ n' = n) \/ (n' = n + 1 /\ noise' = noise))",
        R"(\E i \in 1..2 : IF i = 1 THEN Noise ELSE Step)", R"((\E i \in 1..5000 : noise' = i /\ n' = n) \/ Step)"}) {
    SCOPED_TRACE(next);
    const ExploreResult result = Simulated(next, "INVARIANT Small");
    EXPECT_EQ(result.outcome, Outcome::kInvariant);
    EXPECT_EQ(result.behavior_count, 1U);
    EXPECT_EQ(Simulated(next, "INVARIANT Small", true).generated_count, result.generated_count) << "with coverage";
  }
}

TEST(SimulatorTest, AnActionWithoutAnAllowedStepIsPassedOver) {
  const ExploreResult result = Simulated(R"((FALSE /\ Step) \/ Noise \/ Step)", "CONSTRAINT Quiet INVARIANT Small");
  EXPECT_EQ(result.outcome, Outcome::kInvariant);
  EXPECT_EQ(result.trace.size(), 11U);
}

TEST(SimulatorTest, ADeadlockNeedsEveryActionToBeDisabled) {
  const ExploreResult result = Simulated(R"((n > 7 /\ Noise) \/ (n < 5 /\ Step))", "");
  EXPECT_EQ(result.outcome, Outcome::kDeadlock);
  EXPECT_EQ(result.trace.size(), 6U);
}

}  // namespace
}  // namespace kelpie::explore::simulator_test
