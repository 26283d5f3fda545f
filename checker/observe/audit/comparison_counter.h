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
#include <set>
#include <utility>
#include <vector>

#include "checker/observe/mapping/branch_plan.h"

namespace kelpie::observe {

class ComparisonCounter {
 public:
  // `states` outlives the object.
  ComparisonCounter(MappedStates& states, std::size_t rule_count) : states_(states), rule_uses_(rule_count) {}

  // `variables` and `arguments`, of the lines so far.
  [[nodiscard]] Basis& basis() { return basis_; }

  // Whether a rule has explained a line. One that takes a line alone must hold for the log to conform.
  enum class RuleUse : std::uint8_t { kNone, kMatched, kHeld };
  [[nodiscard]] std::vector<RuleUse>& rule_uses() { return rule_uses_; }
  void NoteHeld(std::size_t rule) { rule_uses_[rule] = RuleUse::kHeld; }

 private:
  friend class BranchComparisons;
  class Walk;

  MappedStates& states_;
  std::unique_ptr<FormulaInspector> inspector_;  // made for the first formula that has a guard or binds a name
  std::optional<UseFinder> inspected_uses_;      // of its program
  Basis basis_;
  std::vector<RuleUse> rule_uses_;  // by rule
};

class BranchComparisons {
 public:
  BranchComparisons(std::shared_ptr<ComparisonCounter> counter, std::shared_ptr<const BranchPlan> plan);

  // Whether no line can add to the count through this branch.
  [[nodiscard]] bool is_complete() const;
  // The rule has held when this branch does.
  void Await(std::size_t rule) { awaiting_.insert(rule); }
  // All are states of the module. A guard that reads one that is null counts as both true and false.
  void Count(const eval::State& frame, const eval::State* before, const eval::State* after);

 private:
  std::shared_ptr<ComparisonCounter> counter_;
  std::shared_ptr<const BranchPlan> plan_;
  Basis possible_;  // if every guard were passed and every field present
  std::set<std::size_t> awaiting_;
};

}  // namespace kelpie::observe
