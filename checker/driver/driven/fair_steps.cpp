#include "checker/driver/driven/fair_steps.h"

#include <algorithm>
#include <utility>

#include "checker/program/formula_parts.h"

namespace kelpie::driver {

FairSteps::FairSteps(eval::Evaluator& evaluator) : evaluator_(evaluator) {
  const program::Program& program = evaluator.program();
  std::vector<resolve::ExprId> conditions;
  for (const resolve::ExprId conjunct : program.fairness) {
    if (!program::IsFairness(program, conjunct)) continue;
    conditions.push_back(conjunct);
    const eval::Result<eval::TemporalFormula> formula = evaluator.Temporal(conjunct);
    if (formula.ok()) AddConditions(formula.value(), formula.value().root, {});
    is_complete_ = is_complete_ && formula.ok();
  }
  for (const resolve::ExprId id : program::MentionedExprs(program, std::move(conditions))) {
    if (program.expr(id).definition.is_valid()) mentioned_.insert(program.Effective(program.expr(id).definition));
  }
}

void FairSteps::AddConditions(const eval::TemporalFormula& formula, std::uint32_t index,
                              std::vector<eval::AtomId> premises) {
  using Op = eval::TemporalFormula::Op;
  const eval::TemporalFormula::Node& node = formula.nodes[index];
  if (node.op == Op::kAnd) {
    for (const std::uint32_t part : node.parts) AddConditions(formula, part, premises);
  } else if (node.op == Op::kWeakFairness || node.op == Op::kStrongFairness) {
    conditions_.emplace_back(std::move(premises)).push_back(formula.nodes[node.parts.front()].atom);
  } else if (node.op == Op::kImplies && formula.nodes[node.parts.front()].op == Op::kAtom) {
    premises.push_back(formula.nodes[node.parts.front()].atom);
    AddConditions(formula, node.parts.back(), std::move(premises));
  } else if (node.op != Op::kAtom) {
    is_complete_ = false;
  }
}

bool FairSteps::Mentions(const std::string& action) const {
  const program::Program& program = evaluator_.program();
  const program::ActionOperator* const found = program.FindClaimable(action);
  return found != nullptr && mentioned_.contains(program.Effective(found->definition));
}

std::vector<std::string> FairSteps::OwnActions(const std::vector<std::string>& inputs) const {
  const program::Program& program = evaluator_.program();
  // A fair input, such as Unlock, must not oblige an action that has the same effect, such as Expire.
  const bool has_fair_input = std::ranges::any_of(inputs, [this](const std::string& one) { return Mentions(one); });
  std::vector<std::string> own;
  for (const program::ActionOperator& action : program.actions) {
    if (!action.is_leaf || (has_fair_input && !Mentions(action.name))) continue;
    const program::ClaimPaths paths = program::FindClaimPaths(program, program.Effective(action.definition));
    const auto contains_action = [&](const std::string& name) {
      const program::ActionOperator* const input = program.FindClaimable(name);
      return input != nullptr && (program.Effective(input->definition) == paths.definition ||
                                  (!input->is_leaf && paths.reaches[program.Body(input->definition).index] != 0));
    };
    if (std::ranges::none_of(inputs, contains_action)) own.push_back(action.name);
  }
  return own;
}

bool FairSteps::IsFair(const eval::State& state, const eval::State& next) {
  const auto holds = [&](eval::AtomId atom) {
    const eval::Result<bool> truth = evaluator_.HoldsAtom(atom, state, &next);
    is_complete_ = is_complete_ && truth.ok();
    return truth.ok() && truth.value();
  };
  return std::ranges::any_of(conditions_, [&](const auto& atoms) { return std::ranges::all_of(atoms, holds); });
}

}  // namespace kelpie::driver
