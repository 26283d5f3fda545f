// Counts the variables and arguments that a mapping has compared with values of the log.
//
//   std::shared_ptr<BranchComparisons> branch = std::make_shared<BranchComparisons>(counter, plan);
//   if (!branch->is_complete()) branch->Count(frame, &before, &after);      // the branch holds for a line in these
//   states counter->basis()
//
// Count follows the evaluation of the branch: it takes only the arms of IF, CASE, => and \/ that the line and the
// states select, and the elements that a quantifier has. A comparison counts if it meets a field that the line has, a
// variable of the mapping, or a bound variable that is compared with one of these; or if the rule equates a variable
// with a constant, since its conditions carry the line's value then. Under ENABLED only guards count. Cost: nothing
// once a branch has shown all that it can, which for most branches is after their first line.
#pragma once

#include <memory>
#include <optional>
#include <utility>

#include "checker/observe/mapping/branch_plan.h"

namespace kelpie::observe {

class ComparisonCounter {
 public:
  // `states` outlives the object.
  explicit ComparisonCounter(MappedStates& states) : states_(states) {}

  // `variables` and `arguments`, of the lines so far.
  [[nodiscard]] Basis& basis() { return basis_; }

 private:
  friend class BranchComparisons;
  class Walk;

  MappedStates& states_;
  std::unique_ptr<FormulaInspector> inspector_;  // made for the first formula that has a guard or binds a name
  std::optional<UseFinder> inspected_uses_;      // of its program
  Basis basis_;
};

class BranchComparisons {
 public:
  BranchComparisons(std::shared_ptr<ComparisonCounter> counter, std::shared_ptr<const BranchPlan> plan);

  // Whether no line can add to the count through this branch.
  [[nodiscard]] bool is_complete() const;
  // All are states of the module. A guard that reads one that is null counts as both true and false.
  void Count(const eval::State& frame, const eval::State* before, const eval::State* after);

 private:
  std::shared_ptr<ComparisonCounter> counter_;
  std::shared_ptr<const BranchPlan> plan_;
  Basis possible_;  // if every guard were passed and every field present
};

}  // namespace kelpie::observe
