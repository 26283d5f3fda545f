#include "checker/refine/coverage/formula_conditions.h"

#include <algorithm>

#include "checker/base/assert.h"
#include "checker/program/formula_parts.h"
#include "checker/refine/coverage/truth_bounds.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::refine {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::Level;

namespace {

ConditionFinder::Conditions AtAnyTime(ConditionFinder::Conditions conditions) {
  for (FormulaCondition& one : conditions) one.is_initial = false;
  return conditions;
}

ConditionFinder::Conditions IgnoringPremises(ConditionFinder::Conditions conditions) {
  for (FormulaCondition& one : conditions) one.ignores_premises = true;
  return conditions;
}

void AppendConditions(const ConditionFinder::Conditions& more, ConditionFinder::Conditions& all) {
  all.insert(all.end(), more.begin(), more.end());
}

bool IsLiteralTrue(const Expr& e) { return e.kind == ExprKind::kBool && e.integer == 1; }

bool MayHavePremise(const Expr& e, bool is_negated) {
  using enum ExprKind;
  if (is_negated) return e.kind == kExists;
  return e.kind == kAnd || e.kind == kIf || e.kind == kForAll || e.kind == kLet || e.kind == kLabel ||
         e.kind == kApply || IsBuiltin(e, {Builtin::kNot, Builtin::kImplies});
}

}  // namespace

ConditionFinder::ConditionFinder(const program::Program& program, const tla::SourceMap& sources)
    : editor_(program), sources_(&sources), strings_(program.model->words.begin(), program.model->words.end()) {
  std::vector<ExprId> roots = program.init;
  roots.push_back(program.next);
  for (const ExprId id : ReachedExprs(program, roots)) strings_.insert(program.expr(id).text);
}

ExprId ConditionFinder::Not(ExprId id) { return editor_.Add(Builtin::kNot, {id}, editor_.expr(id).span); }

// The constants alone may make a conjunct true, as one process does with mutual exclusion.
ConditionFinder::Conditions ConditionFinder::Visit(ExprId id, Context context) {
  ++visit_count_;
  if (finds_only_premises()) return VisitPremises(id, context);
  if (!is_complete()) return {};
  const Expr e = editor_.expr(id);
  const bool is_tested = context.has_constant_scope && !context.is_premise && !context.is_negated &&
                         !program::HasConjuncts(e) && e.kind != ExprKind::kLet &&
                         (e.level == Level::kState || e.level == Level::kAction);
  context.has_constant_scope = context.has_constant_scope && !is_tested && BindsConstants(editor_, e);
  Conditions all = VisitOperator(id, context);
  if (is_tested) {
    all.insert(all.begin(), {TruthBound(editor_, *sources_, id, false), e.span,
                             "it holds whatever the variables are, at least with these constants", all.size(), false});
  }
  return all;
}

// The conditions are joined at each level, so that a quantifier is evaluated once for all conclusions below it.
ConditionFinder::Conditions ConditionFinder::VisitPremises(ExprId id, Context context) {
  const Expr e = editor_.expr(id);
  if (IsLiteralTrue(e)) return {};
  const bool is_opened = is_complete() && MayHavePremise(e, context.is_negated);
  const Conditions all = is_opened ? VisitOperator(id, context) : Conditions();
  if (std::ranges::all_of(all, &FormulaCondition::is_conclusion))
    return {{.unmet = False(e.span), .span = e.span, .cause = {}, .is_conclusion = true}};
  std::vector<ExprId> innermost;
  for (const FormulaCondition& one : all) {
    if (one.inner_count == 0) innermost.push_back(one.unmet);
  }
  const ExprId unmet = innermost.size() == 1 ? innermost.front() : editor_.Add(ExprKind::kAnd, innermost, e.span);
  // The expansion of terms finds the scope of a LET's definitions by this table.
  for (const resolve::DefinitionId definition : e.definitions) editor_.program()->let_of[definition.index] = unmet;
  return {{.unmet = unmet, .span = e.span, .cause = {}}};
}

ConditionFinder::Conditions ConditionFinder::VisitOperator(ExprId id, Context context) {
  const Expr e = editor_.expr(id);
  if (context.is_premise && e.level != Level::kTemporal) return Require(id);
  if (context.is_premise && !program::HasConjuncts(e) && e.kind != ExprKind::kAlways &&
      e.kind != ExprKind::kEventually && e.kind != ExprKind::kExists)
    return {};
  switch (e.kind) {
    case ExprKind::kAnd:
    case ExprKind::kOr: return VisitJunction(e, context);
    case ExprKind::kForAll:
    case ExprKind::kExists:
    case ExprKind::kLet: return VisitBinder(e, context);
    case ExprKind::kLabel: return Visit(e.operands[0], context);
    case ExprKind::kApply: return VisitApplication(e, context);
    case ExprKind::kBuiltin: return VisitBuiltin(id, context);
    case ExprKind::kAlways: return AtAnyTime(Visit(e.operands[0], context));
    case ExprKind::kEventually:
      if (context.is_negated || context.is_premise || editor_.expr(e.operands[0]).level > Level::kState)
        return AtAnyTime(Visit(e.operands[0], context));
      return {{e.operands[0], e.span, "its goal is never false"}};
    default: break;
  }
  if (context.is_negated) return {};
  if (e.kind == ExprKind::kSquareAction) return FindInSquare(e.operands[0], e.operands[1], context.is_spec);
  if (e.kind == ExprKind::kLeadsTo) {
    const ExprId goal = e.operands[1];
    if (editor_.expr(goal).level == Level::kTemporal)
      return AtAnyTime(Require(e.operands[0], AtAnyTime(Visit(goal, context))));
    return AtAnyTime(Require(e.operands[0], {{goal, e.span, "its goal holds wherever its condition does"}}));
  }
  return e.kind == ExprKind::kIf ? VisitIf(e, context) : Conditions();
}

ConditionFinder::Conditions ConditionFinder::VisitBuiltin(ExprId id, Context context) {
  const Expr e = editor_.expr(id);
  const auto is_false = [](const Expr& part) { return part.kind == ExprKind::kBool && part.integer == 0; };
  if (e.builtin == Builtin::kNot || (e.builtin == Builtin::kImplies && is_false(editor_.expr(e.operands[1])))) {
    context.is_negated = !context.is_negated;
    return IgnoringPremises(Visit(e.operands[0], context));
  }
  if (e.builtin == Builtin::kImplies && !context.is_negated)
    return Require(e.operands[0], Visit(e.operands[1], context));
  return e.operands.size() == 2 ? VisitComparison(id, context) : Conditions();
}

ConditionFinder::Conditions ConditionFinder::VisitComparison(ExprId id, Context context) {
  const Expr e = editor_.expr(id);
  Expr left = editor_.expr(e.operands[0]);
  const Expr right = editor_.expr(e.operands[1]);
  const auto demands = [&](Builtin one, Builtin opposite) {
    return e.builtin == (context.is_negated ? opposite : one);
  };
  const ExprId none = editor_.Add(ExprKind::kSetEnumeration, {}, e.span);
  // An upper limit on a set is not tested if the set is always empty, unless the limit demands just that.
  const auto limits = [&](ExprId set, ExprId forbids_all) -> Conditions {
    const ExprId has_element = editor_.Add(Builtin::kNotEqual, {set, none}, e.span);
    return {{Not(editor_.Add(ExprKind::kOr, {has_element, forbids_all}, e.span)), e.span, "its set is always empty"}};
  };
  if (IsBuiltin(left, Builtin::kCardinality) &&
      (demands(Builtin::kLessEqual, Builtin::kGreater) || demands(Builtin::kLess, Builtin::kGreaterEqual))) {
    const ExprId one = editor_.Add({.kind = ExprKind::kInt, .span = e.span, .integer = 1});
    const ExprId of_one = editor_.Add(e.builtin, {one, e.operands[1]}, e.span);
    return limits(left.operands[0], context.is_negated ? of_one : Not(of_one));
  }
  if (e.builtin == Builtin::kSubsetEq && !context.is_negated && left.kind == ExprKind::kSetFilter)
    return limits(e.operands[0], False(e.span));
  const bool is_list = right.kind == ExprKind::kSetEnumeration;
  if (demands(Builtin::kEqual, Builtin::kNotEqual) && left.kind == ExprKind::kSetFilter && is_list &&
      right.operands.empty()) {
    left.kind = ExprKind::kExists;
    return IgnoringPremises(VisitBinder(left, {.is_negated = true, .has_constant_scope = false}));
  }
  if (!(is_list ? demands(Builtin::kNotIn, Builtin::kIn) : demands(Builtin::kNotEqual, Builtin::kEqual))) return {};
  Conditions all;
  for (const ExprId forbidden : is_list ? right.operands : std::vector{e.operands[1]}) {
    const Expr word = editor_.expr(forbidden);
    if (word.kind != ExprKind::kString || strings_.contains(word.text)) continue;
    all.push_back({Not(editor_.Add(Builtin::kEqual, {e.operands[0], forbidden}, e.span)), e.span,
                   "neither Init nor Next has the string " + std::string(sources_->TextOf(word.span))});
  }
  return IgnoringPremises(all);
}

// ~(P /\ Q) and ~P \/ Q are implications, whose last part is the conclusion. P \/ Q only lists what is allowed.
ConditionFinder::Conditions ConditionFinder::VisitJunction(const Expr& e, Context context) {
  const bool demands_all = (e.kind == ExprKind::kAnd) != context.is_negated;
  Conditions all;
  for (const ExprId id : e.operands) {
    const Expr part = editor_.expr(id);
    if (demands_all && e.level == Level::kTemporal && part.level != Level::kTemporal) continue;
    if (demands_all || (id == e.operands.back() && !all.empty())) {
      AppendConditions(Visit(id, context), all);
    } else if (id != e.operands.back() && (context.is_negated || IsBuiltin(part, Builtin::kNot) ||
                                           IsBuiltin(part, Builtin::kNotEqual) || IsBuiltin(part, Builtin::kNotIn))) {
      AppendConditions(IgnoringPremises(Require(context.is_negated ? id : Not(id))), all);
    }
  }
  return all;
}

ConditionFinder::Conditions ConditionFinder::VisitIf(const Expr& e, Context context) {
  Conditions all;
  for (const std::size_t branch : {1U, 2U}) {
    const ExprId premise = branch == 1 ? e.operands[0] : Not(e.operands[0]);
    const Conditions inner = Visit(e.operands[branch], context);
    // A run must test some conclusion, so one that has no premise of its own counts only where its branch is taken.
    const bool is_premise =
        IsLiteralTrue(editor_.expr(e.operands[3 - branch])) || (finds_only_premises() && !inner.empty());
    AppendConditions(is_premise ? Require(premise, inner) : inner, all);
  }
  return all;
}

ConditionFinder::Conditions ConditionFinder::VisitBinder(const Expr& e, Context context) {
  // The premise of ~\E x \in S : P is an element of S, whatever P is.
  Conditions all = finds_only_premises() && context.is_negated ? Conditions() : Visit(e.operands[0], context);
  if (e.kind == (context.is_negated ? ExprKind::kExists : ExprKind::kForAll) && !context.is_premise &&
      !(context.is_spec && e.level == Level::kTemporal)) {
    all.insert(all.begin(), FormulaCondition{False(e.span), e.span, "its set is empty wherever it applies", all.size(),
                                             e.level != Level::kTemporal});
  }
  return Bind(e, all);
}

ConditionFinder::Conditions ConditionFinder::Bind(Expr binder, Conditions conditions) {
  if (binder.kind == ExprKind::kExists) binder.kind = ExprKind::kForAll;
  binder.level = std::min(binder.level, Level::kAction);
  for (FormulaCondition& one : conditions) {
    binder.operands = {one.unmet};
    one.unmet = editor_.Add(binder);
  }
  return conditions;
}

ConditionFinder::Conditions ConditionFinder::FindUnnamedActions(ExprId next) {
  KELPIE_ASSERT(!finds_only_premises(), "only invariants have premises");
  const program::Program& program = *editor_.program();
  const Expr e = editor_.expr(next);
  if (e.level != Level::kAction) return {};
  if (next == program.next && e.kind == ExprKind::kApply && e.operands.empty())
    return FindUnnamedActions(program.Body(e.definition));
  if (e.kind == ExprKind::kExists) return Bind(e, FindUnnamedActions(e.operands[0]));
  if (e.kind == ExprKind::kOr) {
    Conditions all;
    for (const ExprId disjunct : e.operands) AppendConditions(FindUnnamedActions(disjunct), all);
    return all;
  }
  if (!Reaches(program, next, program::IsPrimeExpr, [](const Expr& part) { return part.kind != ExprKind::kApply; }))
    return {};
  return {{Not(next), e.span, "no state enables it", 0, false}};
}

ConditionFinder::Conditions ConditionFinder::VisitApplication(Expr e, Context context) {
  const program::Program& program = *editor_.program();
  if (program.IsReplacedByValue(e.definition) || program.let_of.contains(e.definition.index)) return {};
  resolve::Definition definition = program.spec->definition(program.Effective(e.definition));
  const bool is_instance = definition.copy != resolve::Definition::Copy::kNone;
  const bool is_step = e.level == Level::kAction && (is_instance || program.FindAction(definition.name) != nullptr);
  const auto is_temporal = [&](ExprId id) { return editor_.expr(id).level == Level::kTemporal; };
  if (definition.is_recursive || !definition.body.is_valid() || is_step || std::ranges::any_of(e.operands, is_temporal))
    return {};
  context.is_spec = context.is_spec || is_instance;
  Conditions all = Visit(definition.body, context);
  definition.level = e.level = std::min(e.level, Level::kAction);
  for (FormulaCondition& one : all) {
    definition.body = one.unmet;
    e.definition = editor_.AddDefinition(definition);
    one.unmet = editor_.Add(e);
  }
  return all;
}

// A premise under [] and <> must at least hold at some time.
ConditionFinder::Conditions ConditionFinder::Require(ExprId premise, const Conditions& inner) {
  const Expr e = editor_.expr(premise);
  if (e.level == Level::kTemporal) {
    Conditions all = Visit(premise, {.is_premise = true});
    AppendConditions(inner, all);
    return all;
  }
  Conditions all{{Not(premise), e.span, "its condition is never met"}};
  for (const ExprId part : e.kind == ExprKind::kAnd ? e.operands : std::vector{premise}) {
    if (!finds_only_premises() && IsBuiltin(editor_.expr(part), Builtin::kIn))
      AppendConditions(VisitComparison(part, {.is_negated = true}), all);
  }
  all.front().inner_count = all.size() - 1 + inner.size();
  for (const FormulaCondition& one : inner) {
    all.push_back(one);
    if (one.is_initial && !one.ignores_premises)
      all.back().unmet = editor_.Add(Builtin::kImplies, {premise, one.unmet}, one.span);
  }
  return all;
}

// [][x' = x]_x demands that its subscript never changes.
bool ConditionFinder::ForbidsChange(ExprId action, ExprId subscript) const {
  const auto text = [&](ExprId id) {
    std::string unprimed(sources_->TextOf(editor_.expr(id).span));
    std::erase(unprimed, '\'');
    return unprimed;
  };
  return std::ranges::any_of(ReachedExprs(*editor_.program(), {action}, program::HasConjuncts), [&](ExprId id) {
    const Expr& e = editor_.expr(id);
    if (e.kind != ExprKind::kUnchanged && !IsBuiltin(e, Builtin::kEqual)) return e.kind == ExprKind::kBool;
    return std::ranges::all_of(e.operands, [&](ExprId side) { return text(side) == text(subscript); });
  });
}

// The action and the subscript are tested apart: [][done => x' = x]_x forbids the steps that would meet both.
ConditionFinder::Conditions ConditionFinder::FindInSquare(ExprId action, ExprId subscript, bool is_spec) {
  KELPIE_ASSERT(!finds_only_premises(), "only invariants have premises");
  Conditions all = is_spec ? Conditions() : Find(action);
  const tla::Span span = editor_.expr(subscript).span;
  const ExprId kept =
      editor_.Add({.kind = ExprKind::kUnchanged, .level = Level::kAction, .span = span, .operands = {subscript}});
  if (!ForbidsChange(action, subscript)) all.push_back({kept, span, "no step changes its subscript"});
  return all;
}

}  // namespace kelpie::refine
