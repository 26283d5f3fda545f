#include "checker/driver/model/truth_bounds.h"

#include <algorithm>

#include "tla/resolve/expr_parts.h"

namespace kelpie::driver {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::Level;

namespace {

// Of Cardinality({x \in S : P}); invalid for any other expression.
ExprId CountBound(program::ExprEditor& editor, Expr count, bool is_upper) {
  if (!IsBuiltin(count, Builtin::kCardinality)) return {};
  Expr set = editor.expr(count.operands[0]);
  const program::Program& program = *editor.program();
  if (set.kind == ExprKind::kApply && set.operands.empty() && !program.IsReplacedByValue(set.definition))
    set = editor.expr(program.Body(set.definition));
  if (set.kind != ExprKind::kSetFilter || !BindsConstants(editor, set)) return {};
  set.operands = {TruthBound(editor, set.operands[0], is_upper)};
  count.operands = {editor.Add(set)};
  return editor.Add(count);
}

}  // namespace

bool BindsConstants(const program::ExprEditor& editor, const Expr& e) {
  const auto is_constant = [&](ExprId id) { return id.is_valid() && editor.expr(id).level == Level::kConstant; };
  return e.kind == ExprKind::kApply ? std::ranges::all_of(e.operands, is_constant)
                                    : std::ranges::all_of(e.bounds, is_constant, &resolve::Bound::set);
}

ExprId TruthBound(program::ExprEditor& editor, ExprId formula, bool is_upper) {
  Expr e = editor.expr(formula);
  if (e.level == Level::kConstant) return formula;
  const bool negates_first = IsBuiltin(e, Builtin::kNot) || IsBuiltin(e, Builtin::kImplies);
  const bool is_quantifier = e.kind == ExprKind::kForAll || e.kind == ExprKind::kExists;
  if (negates_first || e.kind == ExprKind::kAnd || e.kind == ExprKind::kOr ||
      (is_quantifier && BindsConstants(editor, e))) {
    for (std::size_t i = 0; i < e.operands.size(); ++i)
      e.operands[i] = TruthBound(editor, e.operands[i], is_upper != (negates_first && i == 0));
    return editor.Add(e);
  }
  if ((IsBuiltin(e, Builtin::kLessEqual) || IsBuiltin(e, Builtin::kLess)) &&
      editor.expr(e.operands[1]).level == Level::kConstant) {
    e.operands[0] = CountBound(editor, editor.expr(e.operands[0]), !is_upper);
    if (e.operands[0].is_valid()) return editor.Add(e);
  }
  return editor.Add({.kind = ExprKind::kBool, .span = e.span, .integer = is_upper ? 1 : 0});
}

}  // namespace kelpie::driver
