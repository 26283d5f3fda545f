#include "checker/slice/stuttering.h"

#include <algorithm>
#include <optional>
#include <tuple>

namespace kelpie::slice {

namespace {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

class StutterTest {
 public:
  explicit StutterTest(const program::Program& program) : program_(program) {}

  // Nothing: unknown.
  std::optional<bool> Decide(ExprId id) {
    const Expr& e = program_.expr(id);
    if (++visit_count_ > kVisitsMax) return std::nullopt;
    switch (e.kind) {
      case ExprKind::kUnchanged:
      case ExprKind::kSquareAction: return true;
      case ExprKind::kLet:
      case ExprKind::kLabel: return Decide(e.operands[0]);
      case ExprKind::kForAll: return Decide(e.operands[0]) == true ? std::optional(true) : std::nullopt;
      case ExprKind::kApply:
        return program_.IsReplacedByValue(e.definition) ? std::nullopt : Decide(program_.Body(e.definition));
      case ExprKind::kAnd: return DecideJunction(e, false);
      case ExprKind::kOr: return DecideJunction(e, true);
      case ExprKind::kBuiltin: return DecideBuiltin(e);
      default: return std::nullopt;
    }
  }

  [[nodiscard]] bool has_reached_limit() const { return visit_count_ > kVisitsMax; }

 private:
  static constexpr std::size_t kVisitsMax = 2'000;

  [[nodiscard]] const Expr& Unprimed(ExprId id) const {
    const Expr& e = program_.expr(id);
    return e.kind == ExprKind::kPrime ? Unprimed(e.operands[0]) : e;
  }

  [[nodiscard]] bool AreSame(ExprId left, ExprId right) const {
    const auto head = [](const Expr& e) {
      return std::tie(e.kind, e.builtin, e.fields, e.text, e.integer, e.definition, e.variable, e.constant, e.local);
    };
    const Expr& a = Unprimed(left);
    const Expr& b = Unprimed(right);
    return head(a) == head(b) && a.bounds.empty() && a.updates.empty() && a.arms.empty() &&
           std::ranges::equal(a.operands, b.operands, [&](ExprId x, ExprId y) { return AreSame(x, y); });
  }

  // P, or a conjunct of it, is Q, or a disjunct of it; or they are e = c and e \in {..., c, ...}.
  [[nodiscard]] bool Implies(ExprId premise, ExprId conclusion) const {
    const Expr& p = Unprimed(premise);
    const Expr& q = Unprimed(conclusion);
    if (AreSame(premise, conclusion)) return true;
    if (p.kind == ExprKind::kAnd)
      return std::ranges::any_of(p.operands, [&](ExprId one) { return Implies(one, conclusion); });
    if (q.kind == ExprKind::kOr)
      return std::ranges::any_of(q.operands, [&](ExprId one) { return Implies(premise, one); });
    if (p.kind != ExprKind::kBuiltin || q.kind != ExprKind::kBuiltin || p.builtin != Builtin::kEqual ||
        q.builtin != Builtin::kIn || !AreSame(p.operands[0], q.operands[0]))
      return false;
    const Expr& set = Unprimed(q.operands[1]);
    return set.kind == ExprKind::kSetEnumeration &&
           std::ranges::any_of(set.operands, [&](ExprId one) { return AreSame(one, p.operands[1]); });
  }

  std::optional<bool> DecideJunction(const Expr& e, bool deciding) {
    std::optional<bool> whole = !deciding;
    for (const ExprId operand : e.operands) {
      const std::optional<bool> one = Decide(operand);
      if (one == deciding) return one;
      if (!one) whole.reset();
    }
    return whole;
  }

  std::optional<bool> DecideBuiltin(const Expr& e) {
    const auto if_same = [&](bool truth) {
      return AreSame(e.operands[0], e.operands[1]) ? std::optional(truth) : std::nullopt;
    };
    switch (e.builtin) {
      case Builtin::kEqual:
      case Builtin::kEquivalent:
      case Builtin::kLessEqual:
      case Builtin::kGreaterEqual:
      case Builtin::kSubsetEq: return if_same(true);
      case Builtin::kNotEqual:
      case Builtin::kLess:
      case Builtin::kGreater: return if_same(false);
      case Builtin::kNot: {
        const std::optional<bool> inner = Decide(e.operands[0]);
        return inner ? std::optional(!*inner) : std::nullopt;
      }
      case Builtin::kImplies: {
        const bool holds =
            Implies(e.operands[0], e.operands[1]) || Decide(e.operands[0]) == false || Decide(e.operands[1]) == true;
        return holds ? std::optional(true) : std::nullopt;
      }
      default: return std::nullopt;
    }
  }

  const program::Program& program_;
  std::size_t visit_count_ = 0;
};

}  // namespace

StutteringProof ProveForStuttering(const program::Program& program, ExprId action) {
  StutterTest test(program);
  if (test.Decide(action) == true) return StutteringProof::kProved;
  return test.has_reached_limit() ? StutteringProof::kTooLarge : StutteringProof::kNotProved;
}

}  // namespace kelpie::slice
