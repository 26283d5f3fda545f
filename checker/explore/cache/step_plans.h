// Where the next states lead to, as far as remembered answers tell: several states at a time.
//
//   StepPlans plans(evaluator.StepGroups(), store, variable_count);
//   StepPlan& plan = plans.Of(index, end);               // end: of the states that are asked for after it
//   for (std::size_t i = 0; i < plan.questions.size(); ++i) {
//     if (!plans.IsAnswered(plan, i)) ...                // evaluate, and tell plans.cache()
//     else for (PlannedStep& step : plan.StepsOf(i)) ... plan.RowOf(step) ...
//   }
//
// What is looked at lies anywhere in memory, and each look depends on the one before: answer, value, state. So the
// values and rows of several states are looked for at a time, step by step, while memory fetches the next ones. What is
// found meanwhile, by expanding the states before, is asked for again where a plan lacks it. Cost: O(changes) a step.
// Memory: of kPlansMax states. Threads: one.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <vector>

#include "checker/explore/cache/changed_value.h"
#include "checker/explore/cache/step_cache.h"
#include "checker/explore/store/state_store.h"

namespace kelpie::explore {

// The number of the value that a change makes, or its hash, by which it is looked for.
struct PlannedChange {
  std::uint32_t number = kNoNumber;
  bool is_hashed = false;
  std::uint64_t hash = 0;
};

struct PlannedStep {
  resolve::DefinitionId definition;
  std::uint32_t change_begin = 0;  // in StepAnswer::changes
  std::uint32_t change_end = 0;
  std::uint32_t row_begin = 0;  // in StepPlan::rows
  std::uint32_t tag = 0;        // of its row, when that is numbered
  bool is_numbered = false;     // all of its values have numbers
};

struct StepPlan {
  struct Answered {
    std::uint32_t change_begin = 0;  // in changes, where the answer has parts
    std::uint32_t step_begin = 0;    // in steps
    std::uint32_t step_end = 0;
  };

  std::uint32_t index = 0;  // of the state
  eval::State state;
  std::vector<std::uint32_t> row;  // of the state
  std::uint64_t sum = 0;           // SumOf(row)
  ReusedList<StepCache::Question> questions;
  ReusedList<Answered> answered;  // by question
  ReusedList<PlannedChange> changes;
  ReusedList<PlannedStep> steps;
  ReusedList<std::uint32_t> rows;

  [[nodiscard]] std::span<PlannedStep> StepsOf(std::size_t question) {
    const Answered& of = answered[question];
    return {steps.data() + of.step_begin, of.step_end - of.step_begin};
  }
  // Requires: the question is answered.
  [[nodiscard]] std::span<const StepChange> ChangesOf(std::size_t question, const PlannedStep& step) const {
    return questions[question].answer->changes().subspan(step.change_begin, step.change_end - step.change_begin);
  }
  [[nodiscard]] std::span<const std::uint32_t> RowOf(const PlannedStep& step) const {
    return {rows.data() + step.row_begin, row.size()};
  }
};

class StepPlans {
 public:
  StepPlans(const std::vector<eval::StepGroup>& groups, const StateStore& store, std::size_t variable_count)
      : store_(store), cache_(groups, variable_count) {}

  // Valid until the next call. Requires: states up to end - 1 are in the store.
  [[nodiscard]] StepPlan& Of(std::uint32_t index, std::uint32_t end);
  // False: the group is to be evaluated.
  [[nodiscard]] bool IsAnswered(StepPlan& plan, std::size_t question);
  // A step that leads to a value without a number: has it one now?
  [[nodiscard]] bool IsNumbered(StepPlan& plan, std::size_t question, PlannedStep& step) {
    if (!step.is_numbered) PlanRow(plan, question, step);
    return step.is_numbered;
  }
  [[nodiscard]] StepCache& cache() { return cache_; }

 private:
  static constexpr std::uint32_t kPlansMax = 8;

  void Make(std::uint32_t first, std::uint32_t count);
  void Begin(StepPlan& plan, std::uint32_t index);
  // Tells memory what is looked at next.
  void ExpectChanged(const StepPlan& plan) const;
  // Of one question that is answered.
  void PlanChanges(StepPlan& plan, std::size_t question);
  void PlanSteps(StepPlan& plan, std::size_t question);
  static void ChangeRow(const StepChange& change, std::uint32_t number, std::uint32_t* row, std::uint64_t& sum);
  void Expect(PlannedStep& step, std::uint64_t sum) const;
  // False: the change is refused, and the group must be evaluated.
  bool PlanChange(StepPlan& plan, StepAnswer& answer, StepChange& change);
  void PlanRow(StepPlan& plan, std::size_t question, PlannedStep& step);
  [[nodiscard]] std::uint32_t NumberOfWhole(StepAnswer& answer, StepChange& change) const;
  [[nodiscard]] std::uint32_t NumberOfChanged(std::uint32_t base, StepAnswer& answer, StepChange& change,
                                              std::uint64_t hash);

  const StateStore& store_;
  StepCache cache_;
  std::array<StepPlan, kPlansMax> plans_;
  std::uint32_t first_ = 0;  // state that is planned
  std::uint32_t count_ = 0;
  ChangedValue changed_;
};

}  // namespace kelpie::explore
