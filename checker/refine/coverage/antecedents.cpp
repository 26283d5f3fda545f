#include "checker/refine/coverage/antecedents.h"

#include <algorithm>
#include <set>
#include <utility>

#include "checker/program/formula_parts.h"
#include "checker/refine/coverage/formula_conditions.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

namespace {

// Whether the expression is the name of a formula whose body says what it means.
bool IsName(const program::Program& program, const Expr& e) {
  return e.kind == ExprKind::kApply && e.operands.empty() && !program.let_of.contains(e.definition.index) &&
         !program.IsReplacedByValue(e.definition);
}

}  // namespace

std::vector<ExaminedInvariant> ExaminedInvariants(const program::Program& program) {
  std::vector<ExaminedInvariant> all;
  std::set<std::string> names;
  for (const program::Invariant& listed : program.invariants) {
    all.push_back({listed.name, listed.name, listed.expr});
    names.insert(listed.name);
  }
  for (const program::Invariant& listed : program.invariants) {
    program::WalkExprs(*program.spec, {listed.expr}, [&](const Expr& e, std::vector<ExprId>& open) {
      if (IsName(program, e)) open.push_back(program.Body(e.definition));
      if (e.kind == ExprKind::kLet || e.kind == ExprKind::kLabel) open.push_back(e.operands[0]);
      if (e.kind != ExprKind::kAnd) return;
      open.insert(open.end(), e.operands.rbegin(), e.operands.rend());
      for (const ExprId conjunct : e.operands) {
        if (!IsName(program, program.expr(conjunct))) continue;
        const std::string& name = program.spec->definition(program.expr(conjunct).definition).name;
        if (names.insert(name).second) all.push_back({name, listed.name, conjunct});
      }
    });
  }
  return all;
}

InvariantPremises FindPremises(const program::Program& program) {
  ConditionFinder finder(program);
  std::vector<ExprId> unmet;
  for (const ExaminedInvariant& invariant : ExaminedInvariants(program)) {
    const ConditionFinder::Conditions found = finder.Find(invariant.expr);
    unmet.push_back(found.empty() || found.front().is_conclusion ? ExprId() : found.front().unmet);
  }
  return {finder.program(), std::move(unmet), finder.is_complete()};
}

Antecedents::Antecedents(const program::Program& program, const eval::ConstantValues& constants, bool use_caches,
                         std::shared_ptr<eval::FormulaCosts> costs)
    : premises_(FindPremises(program)) {
  const std::vector<ExprId>& unmet = premises_.unmet;
  const eval::EvalOptions options = eval::AlongBehaviors({.use_caches = use_caches, .costs = std::move(costs)});
  for (std::size_t i = 0; i < std::min(unmet.size(), examined_.size()); ++i) examined_[i] = unmet[i].is_valid();
  if (examined_.none()) return;
  evaluator_ = std::make_unique<eval::Evaluator>(premises_.program, constants, options);
  // No run can test a conjunct whose premise the constants make false, and a model file cannot leave it out.
  for (const std::size_t i : PositionsOf(examined_)) {
    if (i < program.invariants.size()) continue;
    const eval::Result<eval::Value> without_state = evaluator_->Evaluate(unmet[i]);
    examined_[i] = !without_state.ok() || !without_state.value().is_bool() || !without_state.value().as_bool();
  }
}

void Antecedents::SetLeft(const InvariantSet& left) {
  if (std::exchange(left_, left) == left) return;
  questions_.clear();
  for (const std::size_t i : PositionsOf(left)) questions_.push_back(premises_.unmet[i]);
}

InvariantSet Antecedents::FindMet(const eval::State& state, const InvariantSet& asked) {
  const eval::State* const known = (asked & ~left_).none() ? &known_ : nullptr;
  SetLeft(asked);
  while (left_.any()) {
    const auto met = evaluator_->FirstFalse(questions_, state, known);
    if (met.ok() && !met.value()) break;
    // What has no value may say something: nothing is claimed of it.
    SetLeft(InvariantSet(left_).reset(PositionsOf(left_)[met.ok() ? *met.value() : 0]));
  }
  eval::CopyChanged(state, known_);
  return asked & ~left_;
}

void Antecedents::Note(const eval::State& state, std::vector<bool>& is_met) {
  const InvariantSet unmet = examined_ & ~FindMet(state, examined_);
  for (std::size_t i = 0; i < is_met.size(); ++i) is_met[i] = is_met[i] || i >= unmet.size() || !unmet[i];
}

}  // namespace kelpie::refine
