// Why a formula other than Next, such as an action property or a constraint, is false of a given step.
//
//   FormulaRanking property(evaluator, action, std::nullopt);
//   property.Rank(before, after);
//   for (const eval::BranchRanking::Miss& miss : property.ranking().TakeMisses()) ...
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/action/branch_ranking.h"
#include "checker/refine/explain/differences.h"

namespace kelpie::driver {

class FormulaRanking {
 public:
  // It has an evaluator of its own, with the options and the registers of `search`.
  FormulaRanking(const eval::Evaluator& search, resolve::ExprId formula, std::optional<eval::CursorVariables> cursor)
      : evaluator_(WithNext(search.program(), formula), {}, search.options()),
        ranking_(std::move(cursor), &refine::Distance) {
    for (const auto& [key, value] : search.Registers()) evaluator_.SetRegister(key, value);
  }

  [[nodiscard]] eval::Status Rank(const eval::State& before, const eval::State& after) {
    const std::vector<std::optional<eval::Value>> pinned(after.begin(), after.end());
    eval::SuccessorRequest request = ranking_.Request();
    request.pinned = &pinned;
    return evaluator_.Successors(before, request, [](const eval::Successor&) { return true; });
  }
  [[nodiscard]] eval::BranchRanking& ranking() { return ranking_; }

 private:
  static std::shared_ptr<const program::Program> WithNext(const program::Program& program, resolve::ExprId formula) {
    auto copy = std::make_shared<program::Program>(program);
    copy->next = formula;
    return copy;
  }

  eval::Evaluator evaluator_;
  eval::BranchRanking ranking_;
};

}  // namespace kelpie::driver
