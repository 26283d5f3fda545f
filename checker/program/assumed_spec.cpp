#include "checker/program/assumed_spec.h"

#include <algorithm>
#include <set>

#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::program {

bool AssumesSpecification(const Program& program, const resolve::Expr& formula, bool with_any_fairness) {
  using resolve::ExprKind;
  if (!IsBuiltin(formula, resolve::Builtin::kImplies) || !program.next.is_valid()) return false;
  const resolve::Expr& premise = program.expr(formula.operands[0]);
  if (const auto& behavior = program.model->specification;
      behavior && premise.kind == ExprKind::kApply &&
      program.Effective(premise.definition) == program.Effective(*behavior))
    return true;
  std::set<ExprId> assumed;
  for (const auto* parts : {&program.init, &program.fairness}) {
    for (const ExprId part : *parts) {
      for (const ExprId conjunct : ConjunctsOf(program, part)) assumed.insert(conjunct);
    }
  }
  // Whatever its subscript is, it allows each step of Next and each stuttering step.
  const auto is_next = [&](ExprId id) {
    const resolve::Expr& e = program.expr(id);
    if (e.kind != ExprKind::kAlways) return false;
    const resolve::Expr& square = program.expr(e.operands[0]);
    return square.kind == ExprKind::kSquareAction &&
           ConjunctsOf(program, square.operands[0]) == ConjunctsOf(program, program.next);
  };
  const std::vector<ExprId> conjuncts = ConjunctsOf(program, formula.operands[0]);
  return std::ranges::any_of(conjuncts, is_next) && std::ranges::all_of(conjuncts, [&](ExprId id) {
           return assumed.contains(id) || is_next(id) || (with_any_fairness && IsFairness(program, id));
         });
}

}  // namespace kelpie::program
