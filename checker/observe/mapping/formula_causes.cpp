#include "checker/observe/mapping/formula_causes.h"

#include <algorithm>
#include <utility>

#include "checker/eval/scoped_value.h"
#include "checker/value/value_order.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

namespace {

class CauseFinder {
 public:
  using Term = FormulaInspector::Term;
  using Parts = std::vector<FormulaInspector::Part>;
  using Role = FalseFormula::Cause::Role;

  CauseFinder(FormulaInspector& inspector, FalseFormula& found) : inspector_(inspector), found_(found) {}

  // Adds the causes of a formula that has this truth, and returns its values after those of `bound`.
  Parts Explain(Term term, bool truth, Parts bound) {
    inspector_.AddParts(term, bound);
    if (!truth && depth_ == 0 && !found_.sides) found_.sides = inspector_.SidesOf(term);
    if (!Follow(term, truth, {})) AddSources(term, bound);
    return bound;
  }

  void AddCondition(Term condition, Role role) {
    if (const std::optional<bool> truth = inspector_.TruthOf(condition)) AddCause(condition, *truth, {}, role);
  }

 private:
  using ExprKind = resolve::ExprKind;

  // These return whether they have added a cause. `bound`: the values of the quantifiers that have just been entered.
  bool AddCause(Term term, bool truth, const Parts& bound, Role role = Role::kReason) {
    const resolve::Expr e = inspector_.expr(term.id);
    if (found_.causes.size() >= eval::ConjunctValue::kCausesMax) return false;
    if (!e.span.is_known() || e.span == found_.span) {
      if (!truth && depth_ == 0 && !found_.sides) found_.sides = inspector_.SidesOf(term);
      return role == Role::kReason && Follow(term, truth, bound);
    }
    const bool only_holds_others = e.kind == ExprKind::kPrime || e.kind == ExprKind::kLabel ||
                                   e.kind == ExprKind::kLet || e.kind == ExprKind::kAnd;
    if (role == Role::kReason && only_holds_others && Follow(term, truth, bound)) return true;
    const std::size_t index = found_.causes.size();
    found_.causes.push_back({{}, {}, e.span, truth, role, depth_, inspector_.InstanceOf(term)});
    const eval::ScopedValue depth(depth_, static_cast<std::uint8_t>(depth_ + (role == Role::kReason ? 0 : 1)));
    Parts parts = Explain(term, truth, bound);
    found_.causes[index].parts = std::move(parts);
    return true;
  }

  bool Follow(Term term, bool truth, Parts bound) {
    if (--visits_left_ < 0) return false;
    const resolve::Expr e = inspector_.expr(term.id);
    if (const std::optional<Term> body = inspector_.UnfoldedBody(term))
      return inspector_.TruthOf(*body) == truth && AddCause(*body, truth, bound);
    if (IsBuiltin(e, resolve::Builtin::kNot)) return Follow(term.With(e.operands[0]), !truth, bound);
    if (e.kind == ExprKind::kAnd || e.kind == ExprKind::kOr) return FollowJunction(term, truth, bound);
    if (IsBuiltin(e, resolve::Builtin::kImplies) && inspector_.TruthOf(term.With(e.operands[0])) == false)
      return AddCause(term.With(e.operands[0]), false, bound);
    const bool has_witness = e.kind == (truth ? ExprKind::kExists : ExprKind::kForAll);
    const std::optional<Term> inner = has_witness ? inspector_.FindWitness(term, truth, bound)
                                      : IsBuiltin(e, resolve::Builtin::kImplies) ? term.With(e.operands[1])
                                                                                 : inspector_.Enter(term);
    if (!inner || inspector_.TruthOf(*inner) != truth || !AddCause(*inner, truth, bound)) return false;
    AddConditions(term);
    return true;
  }

  bool FollowJunction(Term term, bool truth, const Parts& bound) {
    const resolve::Expr e = inspector_.expr(term.id);
    if ((e.kind == ExprKind::kOr) != truth) return false;
    const auto first = std::ranges::find_if(
        e.operands, [&](resolve::ExprId one) { return inspector_.TruthOf(term.With(one)) == truth; });
    return first != e.operands.end() && AddCause(term.With(*first), truth, bound);
  }

  void AddConditions(Term choice) {
    const resolve::Expr e = inspector_.expr(choice.id);
    if (e.kind == ExprKind::kIf) AddCondition(choice.With(e.operands[0]), Role::kIf);
    if (IsBuiltin(e, resolve::Builtin::kImplies) && inspector_.expr(e.operands[0]).kind == ExprKind::kApply)
      AddCondition(choice.With(e.operands[0]), Role::kPremise);
    const auto taken = std::ranges::find_if(e.arms, [&](const resolve::CaseArm& arm) {
      return arm.guard.is_valid() && inspector_.TruthOf(choice.With(arm.guard)) == true;
    });
    for (auto arm = e.arms.begin(); arm != e.arms.end(); ++arm) {
      if (arm->guard.is_valid() && (taken == arm || taken == e.arms.end()))
        AddCondition(choice.With(arm->guard), Role::kCase);
    }
  }

  // Adds the paths of the state that the operators in a value read, and the conditions that it passes.
  void AddSources(Term term, Parts& parts) {
    if ((inspector_.SourcesOf(term.id) & FormulaInspector::kState) == 0 || --visits_left_ < 0) return;
    const resolve::Expr e = inspector_.expr(term.id);
    const bool is_choice = e.kind == ExprKind::kIf || e.kind == ExprKind::kCase;
    const bool is_recursive =
        e.kind == ExprKind::kApply && inspector_.program().spec->definition(e.definition).is_recursive;
    const bool is_opened =
        is_recursive ? --recursions_left_ >= 0 : e.kind == ExprKind::kLet || e.kind == ExprKind::kApply;
    const std::optional<Term> inner =
        is_choice || is_opened || e.kind == ExprKind::kPrime ? inspector_.Enter(term) : std::nullopt;
    if (!inner || e.kind == ExprKind::kApply)
      resolve::ForEachPart(e, [&](resolve::ExprId part) { AddSources(term.With(part), parts); });
    if (!inner) return;
    AddConditions(term);
    if (is_opened) AddPaths(*inner, parts);
    AddSources(*inner, parts);
  }

  void AddPaths(Term term, Parts& parts) {
    constexpr std::size_t kShownMax = 36;
    Parts read;
    inspector_.AddParts(term, read);
    for (FormulaInspector::Part& part : read) {
      const auto is_same = [&](const FormulaInspector::Part& other) {
        return other.variable == part.variable && other.is_primed == part.is_primed &&
               std::ranges::equal(other.path, part.path, eval::ValueSame());
      };
      part.is_indirect = true;
      if (!part.variable.empty() && parts.size() < kShownMax && std::ranges::none_of(parts, is_same))
        parts.push_back(std::move(part));
    }
  }

  FormulaInspector& inspector_;
  FalseFormula& found_;
  std::uint8_t depth_ = 0;
  int visits_left_ = 300;
  int recursions_left_ = 3;
};

}  // namespace

FalseFormula DescribeFormula(FormulaInspector& inspector, resolve::ExprId formula) {
  FalseFormula found{inspector.expr(formula).span, inspector.expr(formula).level < resolve::Level::kAction, {}};
  if (inspector.TruthOf({formula}) == false) {
    found.instance = inspector.InstanceOf({formula});
    found.parts = CauseFinder(inspector, found).Explain({formula}, false, {});
  } else {
    inspector.AddParts({formula}, found.parts);
  }
  return found;
}

void AddCondition(FormulaInspector& inspector, resolve::ExprId condition, FalseFormula::Cause::Role role,
                  FalseFormula& formula) {
  CauseFinder(inspector, formula).AddCondition({condition}, role);
}

}  // namespace kelpie::observe
