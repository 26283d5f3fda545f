// Which expressions are counted when coverage is asked for: those that are truth values by where they stand.
#include "checker/program/compiler.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::program {

using resolve::ExprKind;
using resolve::Level;

namespace {

// What is true or false because it stands here. Operands of /\, \/, => and ~, bodies of quantifiers; the branches of
// an IF or CASE that is itself one of these. Of another one, such as the whole of an invariant or action, those
// branches that are true or false whatever they are given.
class CountedFinder {
 public:
  CountedFinder(const Program& program, std::vector<bool>& is_counted) : program_(program), is_counted_(is_counted) {}

  void Run() {
    for (std::uint32_t i = 0; i < program_.spec->exprs.size(); ++i) {
      const Expr& e = program_.expr(ExprId{i});
      if (e.kind == ExprKind::kAnd || e.kind == ExprKind::kOr || e.kind == ExprKind::kForAll ||
          e.kind == ExprKind::kExists || IsBuiltin(e, Builtin::kImplies)) {
        for (const ExprId operand : e.operands) Add(operand);
      }
      for (const ExprId branch : BranchesOf(e)) {
        if (IsTruth(branch, 0)) Add(branch);
      }
    }
  }

 private:
  static constexpr int kApplicationsMax = 8;  // that are looked into, one in the other

  // Empty unless it is an IF or a CASE.
  static std::vector<ExprId> BranchesOf(const Expr& e) {
    if (e.kind == ExprKind::kIf) return {e.operands[1], e.operands[2]};
    std::vector<ExprId> branches;
    for (const resolve::CaseArm& arm : e.arms) branches.push_back(arm.value);
    return branches;
  }
  [[nodiscard]] bool IsTruth(ExprId id, int depth) const {
    const Expr& e = program_.expr(id);
    switch (e.kind) {
      case ExprKind::kAnd:
      case ExprKind::kOr:
      case ExprKind::kForAll:
      case ExprKind::kExists:
      case ExprKind::kUnchanged:
      case ExprKind::kEnabled:
      case ExprKind::kBool: return true;
      case ExprKind::kLet:
      case ExprKind::kLabel: return IsTruth(e.operands[0], depth);
      case ExprKind::kIf: return IsTruth(e.operands[1], depth) && IsTruth(e.operands[2], depth);
      case ExprKind::kApply: {
        const ExprId body = program_.Body(e.definition);
        return depth < kApplicationsMax && body.is_valid() && IsTruth(body, depth + 1);
      }
      case ExprKind::kBuiltin: return IsTruthOperator(e.builtin);
      default: return false;
    }
  }
  static bool IsTruthOperator(Builtin builtin) {
    switch (builtin) {
      case Builtin::kNot:
      case Builtin::kImplies:
      case Builtin::kEquivalent:
      case Builtin::kEqual:
      case Builtin::kNotEqual:
      case Builtin::kIn:
      case Builtin::kNotIn:
      case Builtin::kSubsetEq:
      case Builtin::kLess:
      case Builtin::kLessEqual:
      case Builtin::kGreater:
      case Builtin::kGreaterEqual: return true;
      default: return false;
    }
  }

  // What stands for nothing is not counted: a list of one, which people write for its bullet.
  void Add(ExprId id) {
    const Expr& e = program_.expr(id);
    if (e.level == Level::kTemporal || is_counted_[id.index]) return;
    if (e.kind == ExprKind::kLabel) return Add(e.operands[0]);
    is_counted_[id.index] = e.kind != ExprKind::kAnd && e.kind != ExprKind::kBool;
    for (const ExprId branch : BranchesOf(e)) Add(branch);
  }

  const Program& program_;
  std::vector<bool>& is_counted_;
};

}  // namespace

void Compiler::FindCounted() {
  is_counted_.assign(spec_.exprs.size(), false);
  CountedFinder(program_, is_counted_).Run();
}

}  // namespace kelpie::program
