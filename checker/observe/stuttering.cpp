#include "checker/observe/stuttering.h"

#include <algorithm>
#include <set>
#include <vector>

#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

namespace {

bool AreSameVariables(const program::Program& program, ExprId one, ExprId other) {
  const Expr& a = program.expr(one);
  const Expr& b = program.expr(other);
  const auto are_same = [&](ExprId x, ExprId y) { return AreSameVariables(program, x, y); };
  return a.kind == b.kind && a.variable == b.variable && a.definition == b.definition &&
         program::IsVariables(program, one) && std::ranges::equal(a.operands, b.operands, are_same);
}

// Adds the parts of an action that are actions in their turn. False: it is no such combination.
bool AddActionParts(const program::Program& program, const Expr& e, std::vector<ExprId>& parts) {
  const auto is_predicate = [&](ExprId id) {
    return !id.is_valid() || program.expr(id).level < resolve::Level::kAction;
  };
  switch (e.kind) {
    case ExprKind::kApply:
      parts.push_back(program.Body(e.definition));
      return !program.IsReplacedByValue(e.definition) && std::ranges::all_of(e.operands, is_predicate);
    case ExprKind::kCase:
      for (const resolve::CaseArm& arm : e.arms) parts.push_back(arm.value);
      return std::ranges::all_of(e.arms, is_predicate, &resolve::CaseArm::guard);
    case ExprKind::kBuiltin:
    case ExprKind::kIf:
      if ((e.kind == ExprKind::kBuiltin && e.builtin != Builtin::kImplies) || !is_predicate(e.operands[0]))
        return false;
      [[fallthrough]];
    case ExprKind::kAnd:
    case ExprKind::kOr:
    case ExprKind::kLet:
    case ExprKind::kLabel:
    case ExprKind::kExists:
    case ExprKind::kForAll:
      parts.insert(parts.end(), e.operands.begin(), e.operands.end());
      return std::ranges::all_of(e.bounds, is_predicate, &resolve::Bound::set);
    default: return false;
  }
}

}  // namespace

bool KeepsVariables(const program::Program& program, const Expr& e) {
  if (e.kind == ExprKind::kUnchanged) return program::IsVariables(program, e.operands[0]);
  for (std::size_t side = 0; IsBuiltin(e, Builtin::kEqual) && side < 2; ++side) {
    const Expr& next = program.expr(e.operands[side]);
    if (next.kind == ExprKind::kPrime && AreSameVariables(program, next.operands[0], e.operands[1 - side])) return true;
  }
  return false;
}

bool OnlyStutters(const program::Program& program, ExprId formula) {
  constexpr std::size_t kExpressionsMax = 10'000;
  std::set<ExprId> seen;
  for (std::vector<ExprId> open = {formula}; !open.empty();) {
    const ExprId id = open.back();
    open.pop_back();
    if (!id.is_valid() || seen.size() > kExpressionsMax) return false;
    const Expr& e = program.expr(id);
    if (!seen.insert(id).second || e.level < resolve::Level::kAction || KeepsVariables(program, e)) continue;
    if (!AddActionParts(program, e, open)) return false;
  }
  return true;
}

}  // namespace kelpie::observe
