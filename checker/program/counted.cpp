// Which expressions are counted when coverage is asked for: those that are truth values by where they stand.
#include "checker/program/compiler.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::program {

using resolve::ExprKind;
using resolve::Level;

namespace {

// Empty unless it is an IF or a CASE.
std::vector<ExprId> BranchesOf(const Expr& e) {
  if (e.kind == ExprKind::kIf) return {e.operands[1], e.operands[2]};
  std::vector<ExprId> branches;
  for (const resolve::CaseArm& arm : e.arms) branches.push_back(arm.value);
  return branches;
}

bool IsTruth(const Program& program, ExprId id, int depth) {
  constexpr int kApplicationsMax = 8;  // that are looked into, one in the other
  const Expr& e = program.expr(id);
  switch (e.kind) {
    case ExprKind::kAnd:
    case ExprKind::kOr:
    case ExprKind::kForAll:
    case ExprKind::kExists:
    case ExprKind::kUnchanged:
    case ExprKind::kEnabled:
    case ExprKind::kBool: return true;
    case ExprKind::kLet:
    case ExprKind::kLabel: return IsTruth(program, e.operands[0], depth);
    case ExprKind::kIf: return IsTruth(program, e.operands[1], depth) && IsTruth(program, e.operands[2], depth);
    case ExprKind::kApply: {
      const ExprId body = program.Body(e.definition);
      return depth < kApplicationsMax && body.is_valid() && IsTruth(program, body, depth + 1);
    }
    default:
      return IsBuiltin(e, {Builtin::kNot, Builtin::kImplies, Builtin::kEquivalent, Builtin::kEqual, Builtin::kNotEqual,
                           Builtin::kIn, Builtin::kNotIn, Builtin::kSubsetEq, Builtin::kLess, Builtin::kLessEqual,
                           Builtin::kGreater, Builtin::kGreaterEqual});
  }
}

// What stands for nothing is not counted: a list of one, which people write for its bullet.
void AddCounted(const Program& program, ExprId id, std::vector<bool>& is_counted) {
  const Expr& e = program.expr(id);
  if (e.level == Level::kTemporal || is_counted[id.index]) return;
  if (e.kind == ExprKind::kLabel) return AddCounted(program, e.operands[0], is_counted);
  is_counted[id.index] = e.kind != ExprKind::kAnd && e.kind != ExprKind::kBool;
  for (const ExprId branch : BranchesOf(e)) AddCounted(program, branch, is_counted);
}

}  // namespace

// What is true or false because it stands here. Operands of /\, \/, => and ~, bodies of quantifiers; the branches of
// an IF or CASE that is itself one of these. Of another one, such as the whole of an invariant or action, those
// branches that are true or false whatever they are given.
void Compiler::FindCounted() {
  is_counted_.assign(spec_.exprs.size(), false);
  for (const Expr& e : spec_.exprs) {
    if (e.kind == ExprKind::kAnd || e.kind == ExprKind::kOr || e.kind == ExprKind::kForAll ||
        e.kind == ExprKind::kExists || IsBuiltin(e, Builtin::kImplies)) {
      for (const ExprId operand : e.operands) AddCounted(program_, operand, is_counted_);
    }
    for (const ExprId branch : BranchesOf(e)) {
      if (IsTruth(program_, branch, 0)) AddCounted(program_, branch, is_counted_);
    }
  }
}

}  // namespace kelpie::program
