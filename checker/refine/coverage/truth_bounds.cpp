#include "checker/refine/coverage/truth_bounds.h"

#include <algorithm>
#include <map>

#include "tla/resolve/expr_parts.h"

namespace kelpie::refine {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::Level;

namespace {

// Of Cardinality({x \in S : P}); invalid for any other expression.
ExprId CountBound(program::ExprEditor& editor, const tla::SourceMap& sources, Expr count, bool is_upper) {
  if (!IsBuiltin(count, Builtin::kCardinality)) return {};
  Expr set = editor.expr(count.operands[0]);
  const program::Program& program = *editor.program();
  if (set.kind == ExprKind::kApply && BindsConstants(editor, set) && !program.overrides.contains(set.definition.index))
    set = editor.expr(editor.Inline(count.operands[0]));
  if (set.kind != ExprKind::kSetFilter || !BindsConstants(editor, set)) return {};
  set.operands = {TruthBound(editor, sources, set.operands[0], is_upper)};
  count.operands = {editor.Add(set)};
  return editor.Add(count);
}

// By the text of a term: the constant that an earlier conjunct or a premise equates it with.
using KnownTerms = std::map<std::string_view, ExprId>;

bool HasConstantOnRight(const program::ExprEditor& editor, const Expr& e) {
  return e.kind == ExprKind::kBuiltin && e.operands.size() == 2 && editor.expr(e.operands[1]).level == Level::kConstant;
}

void AddKnownTerms(const program::ExprEditor& editor, const tla::SourceMap& sources, const Expr& e, KnownTerms& known) {
  if (IsBuiltin(e, Builtin::kEqual) && HasConstantOnRight(editor, e))
    known.emplace(sources.TextOf(editor.expr(e.operands[0]).span), e.operands[1]);
  if (e.kind != ExprKind::kAnd) return;
  for (const ExprId part : e.operands) AddKnownTerms(editor, sources, editor.expr(part), known);
}

ExprId BoundGiven(program::ExprEditor& editor, const tla::SourceMap& sources, ExprId formula, bool is_upper,
                  KnownTerms known) {
  Expr e = editor.expr(formula);
  if (e.level == Level::kConstant) return formula;
  const bool negates_first = IsBuiltin(e, {Builtin::kNot, Builtin::kImplies});
  const bool is_quantifier = e.kind == ExprKind::kForAll || e.kind == ExprKind::kExists;
  if (negates_first || e.kind == ExprKind::kAnd || e.kind == ExprKind::kOr ||
      (is_quantifier && BindsConstants(editor, e))) {
    for (std::size_t i = 0; i < e.operands.size(); ++i) {
      const ExprId part = e.operands[i];
      e.operands[i] = BoundGiven(editor, sources, part, is_upper != (negates_first && i == 0), known);
      if (e.kind != ExprKind::kOr) AddKnownTerms(editor, sources, editor.expr(part), known);
    }
    return editor.Add(e);
  }
  if (HasConstantOnRight(editor, e)) {
    const Expr left = editor.expr(e.operands[0]);
    e.operands[0] = known[sources.TextOf(left.span)];
    if (!e.operands[0].is_valid() && IsBuiltin(e, {Builtin::kLessEqual, Builtin::kLess}))
      e.operands[0] = CountBound(editor, sources, left, !is_upper);
    if (e.operands[0].is_valid()) return editor.Add(e);
  }
  return editor.Add({.kind = ExprKind::kBool, .span = e.span, .integer = is_upper ? 1 : 0});
}

}  // namespace

bool BindsConstants(const program::ExprEditor& editor, const Expr& e) {
  const auto is_constant = [&](ExprId id) { return id.is_valid() && editor.expr(id).level == Level::kConstant; };
  return e.kind == ExprKind::kApply ? std::ranges::all_of(e.operands, is_constant)
                                    : std::ranges::all_of(e.bounds, is_constant, &resolve::Bound::set);
}

ExprId TruthBound(program::ExprEditor& editor, const tla::SourceMap& sources, ExprId formula, bool is_upper) {
  return BoundGiven(editor, sources, formula, is_upper, {});
}

}  // namespace kelpie::refine
