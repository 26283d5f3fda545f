// Why a formula other than Next, such as an action property or a constraint, is false of a given step.
//
//   FormulaRanking property(evaluator, action, std::nullopt);
//   property.Rank(before, after);
//   for (const eval::BranchRanking::Miss& miss : property.TakeMisses()) ...
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/action/branch_ranking.h"
#include "checker/refine/explain/differences.h"
#include "checker/refine/explain/formula_probe.h"

namespace kelpie::driver {

class FormulaRanking {
 public:
  // It has an evaluator of its own, with the options and the registers of `search`.
  FormulaRanking(const eval::Evaluator& search, resolve::ExprId formula, std::optional<eval::CursorVariables> cursor)
      : evaluator_(std::make_shared<eval::Evaluator>(WithNext(search.program(), formula), eval::ConstantValues(),
                                                     search.options())),
        ranking_(std::move(cursor), &refine::Distance) {
    for (const auto& [key, value] : search.Registers()) evaluator_->SetRegister(key, value);
  }

  [[nodiscard]] eval::Status Rank(const eval::State& before, const eval::State& after) {
    const std::vector<std::optional<eval::Value>> pinned(after.begin(), after.end());
    eval::SuccessorRequest request = ranking_.Request();
    request.pinned = &pinned;
    return evaluator_->Successors(before, request, [](const eval::Successor&) { return true; });
  }
  // As in BranchRanking. The misses may outlive the object: the search for writers evaluates their conjuncts again.
  [[nodiscard]] std::vector<eval::BranchRanking::Miss> TakeMisses() {
    std::vector<eval::BranchRanking::Miss> misses = ranking_.TakeMisses();
    for (const eval::BranchRanking::Miss& miss : misses) ShareEvaluator(miss);
    return misses;
  }
  [[nodiscard]] std::optional<eval::BranchRanking::Miss> TakeUnselected() {
    std::optional<eval::BranchRanking::Miss> miss = ranking_.TakeUnselected();
    if (miss) ShareEvaluator(*miss);
    return miss;
  }

 private:
  void ShareEvaluator(const eval::BranchRanking::Miss& miss) const {
    for (const eval::ConjunctValue& conjunct : miss.nearest.conjuncts) refine::KeepAlive(evaluator_, conjunct);
  }
  static std::shared_ptr<const program::Program> WithNext(const program::Program& program, resolve::ExprId formula) {
    auto copy = std::make_shared<program::Program>(program);
    copy->next = formula;
    return copy;
  }

  std::shared_ptr<eval::Evaluator> evaluator_;
  eval::BranchRanking ranking_;
};

}  // namespace kelpie::driver
