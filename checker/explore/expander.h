// Finds the steps from one state: the part of an exploration that several threads do at once.
//
//   Expander expander(evaluator, store, {});
//   if (auto error = expander.Prepare()) ...
//   const Expansion expansion = expander.Expand(index, end, log);      // expansion.steps(), in the order of the search
//
// A step comes from the step cache or from the evaluator, and goes to a SuccessorChecker.
// Threads: one expander and one evaluator a thread.
#pragma once

#include <array>
#include <optional>

#include "checker/explore/cache/step_cache.h"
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
  static constexpr std::uint32_t kPlansMax = 16;

  // Every successor gets codes, also while truths are counted, so that counting changes nothing in the store.
  [[nodiscard]] bool uses_codes() const { return options_.running == nullptr && evaluator_.uses_caches(); }
  void FindAllSteps(std::uint32_t index, ExpansionLog& log);
  void MakePlans(std::uint32_t first, std::uint32_t end);
  void FollowPlan(StepPlan& plan, ExpansionLog& log);
  // False: the expansion ends.
  bool Evaluate(StepPlan& plan, const StepPlan::Question& question, ExpansionLog& log);
  bool Replay(const StepPlan& plan, std::size_t begin, std::size_t end, ExpansionLog& log);

  eval::Evaluator& evaluator_;
  StateStore& store_;
  SuccessorChecker checker_;
  const Options options_;
  std::optional<StepCache> cache_;  // absent: every step is evaluated
  std::array<StepPlan, kPlansMax> plans_;
  std::uint32_t first_planned_ = 0;
  std::uint32_t planned_count_ = 0;
};

}  // namespace kelpie::explore
