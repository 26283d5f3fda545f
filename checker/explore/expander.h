// Finds the steps from one state: the part of an exploration that several threads do at once.
//
//   Expander expander(evaluator, store, {});
//   if (auto error = expander.Prepare()) ...
//   const Expansion expansion = expander.Expand(index, end, log);      // expansion.steps(), in the order of the search
//
// A step comes from the step cache or from the evaluator, and goes to a SuccessorChecker.
// Threads: one expander and one evaluator a thread.
#pragma once

#include <optional>

#include "checker/explore/cache/changed_value.h"
#include "checker/explore/cache/step_plans.h"
#include "checker/explore/successor_checker.h"

namespace kelpie::explore {

class Expander {
 public:
  using Options = SuccessorChecker::Options;
  Expander(eval::Evaluator& evaluator, StateStore& store, Options options);

  // `before`: one of the same program that was prepared; what it evaluated is not evaluated again.
  [[nodiscard]] eval::Status Prepare(const Expander* before = nullptr);
  // May throw SpillFailure, and NoRoom where there are several threads.
  // `end`: of the states that are likely to be expanded next, all of which have their numbers.
  [[nodiscard]] Expansion Expand(std::uint32_t index, std::uint32_t end, ExpansionLog& log);

  [[nodiscard]] SuccessorChecker& checker() { return checker_; }

 private:
  void FindAllSteps(std::uint32_t index, const eval::State& state, ExpansionLog& log);
  void FindGroups(std::uint32_t index, std::uint32_t end, ExpansionLog& log);
  // Evaluates. False: the expansion ends.
  bool FindSteps(const StepPlan& plan, std::size_t index, ExpansionLog& log);
  bool ReplaySteps(StepPlan& plan, std::size_t question, ExpansionLog& log);
  void MakeNext(StepPlan& plan, std::size_t question, const PlannedStep& step);

  eval::Evaluator& evaluator_;
  const program::Program& program_;
  StateStore& store_;
  eval::RunningExploration* const running_;
  SuccessorChecker checker_;
  std::optional<StepPlans> plans_;  // absent: every step is evaluated
  // Of the state that is expanded.
  eval::State state_;
  ChangedValue changed_;
  eval::State next_;  // being replayed: the state but for what is assigned; empty: not needed yet
};

}  // namespace kelpie::explore
