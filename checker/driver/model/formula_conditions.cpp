#include "checker/driver/model/formula_conditions.h"

#include <algorithm>

#include "checker/driver/model/formula_doubts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::driver {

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

ConditionFinder::Conditions Alone(ConditionFinder::Conditions conditions) {
  for (FormulaCondition& one : conditions) one.is_alone = true;
  return conditions;
}

void AppendConditions(const ConditionFinder::Conditions& more, ConditionFinder::Conditions& all) {
  all.insert(all.end(), more.begin(), more.end());
}

}  // namespace

ConditionFinder::ConditionFinder(const program::Program& program, const tla::SourceMap& sources)
    : editor_(program), sources_(sources), strings_(program.model->words.begin(), program.model->words.end()) {
  std::vector<ExprId> roots = program.init;
  roots.push_back(program.next);
  for (const ExprId id : ReachedExprs(program, roots)) strings_.insert(program.expr(id).text);
}

ExprId ConditionFinder::Not(ExprId id) { return editor_.Add(Builtin::kNot, {id}, editor_.expr(id).span); }

ConditionFinder::Conditions ConditionFinder::Visit(ExprId id, Context context) {
  const Expr e = editor_.expr(id);
  if (context.is_premise && e.level != Level::kTemporal) return Require(id);
  if (context.is_premise && !HasConjuncts(e) && e.kind != ExprKind::kAlways && e.kind != ExprKind::kEventually &&
      e.kind != ExprKind::kExists)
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
      return {{Not(e.operands[0]), e.span, "its goal is never false"}};
    default: break;
  }
  if (context.is_negated) return {};
  if (e.kind == ExprKind::kSquareAction) return FindInSquare(e.operands[0], e.operands[1], context.is_spec);
  if (e.kind == ExprKind::kLeadsTo) {
    const bool is_state_goal = editor_.expr(e.operands[1]).level != Level::kTemporal;
    return AtAnyTime(Require(e.operands[0], is_state_goal ? Conditions() : AtAnyTime(Visit(e.operands[1], context))));
  }
  return e.kind == ExprKind::kIf ? VisitIf(e, context) : Conditions();
}

ConditionFinder::Conditions ConditionFinder::VisitBuiltin(ExprId id, Context context) {
  const Expr e = editor_.expr(id);
  if (e.builtin == Builtin::kNot) return Alone(Visit(e.operands[0], {!context.is_negated, context.is_spec}));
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
  if (demands(Builtin::kLessEqual, Builtin::kGreater) && IsBuiltin(left, Builtin::kCardinality) && right.integer > 0) {
    const ExprId none = editor_.Add(ExprKind::kSetEnumeration, {}, e.span);
    return {{editor_.Add(Builtin::kNotEqual, {left.operands[0], none}, e.span), e.span, "its set is always empty"}};
  }
  const bool is_list = right.kind == ExprKind::kSetEnumeration;
  if (demands(Builtin::kEqual, Builtin::kNotEqual) && left.kind == ExprKind::kSetFilter && is_list &&
      right.operands.empty()) {
    left.kind = ExprKind::kExists;
    return Alone(VisitBinder(left, {.is_negated = true}));
  }
  if (!(is_list ? demands(Builtin::kNotIn, Builtin::kIn) : demands(Builtin::kNotEqual, Builtin::kEqual))) return {};
  Conditions all;
  for (const ExprId forbidden : is_list ? right.operands : std::vector{e.operands[1]}) {
    const Expr word = editor_.expr(forbidden);
    if (word.kind != ExprKind::kString || strings_.contains(word.text)) continue;
    all.push_back({editor_.Add(Builtin::kEqual, {e.operands[0], forbidden}, e.span), e.span,
                   "neither Init nor Next has the string " + std::string(sources_.TextOf(word.span))});
  }
  return Alone(all);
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
      AppendConditions(Alone(Require(context.is_negated ? id : Not(id))), all);
    }
  }
  return all;
}

ConditionFinder::Conditions ConditionFinder::VisitIf(const Expr& e, Context context) {
  Conditions all;
  for (const std::size_t branch : {1U, 2U}) {
    const ExprId premise = branch == 1 ? e.operands[0] : Not(e.operands[0]);
    const Conditions inner = Visit(e.operands[branch], context);
    const Expr other = editor_.expr(e.operands[3 - branch]);
    const bool is_implication = other.kind == ExprKind::kBool && other.integer == 1;
    AppendConditions(is_implication ? Require(premise, inner) : inner, all);
  }
  return all;
}

ConditionFinder::Conditions ConditionFinder::VisitBinder(Expr e, Context context) {
  Conditions all = Visit(e.operands[0], context);
  if (e.kind == (context.is_negated ? ExprKind::kExists : ExprKind::kForAll) && !context.is_premise &&
      !(context.is_spec && e.level == Level::kTemporal)) {
    const ExprId any = editor_.Add({.kind = ExprKind::kBool, .span = e.span, .integer = 1});
    all.insert(all.begin(), FormulaCondition{any, e.span, "its set is empty wherever it applies", all.size(),
                                             e.level != Level::kTemporal});
  }
  if (e.kind == ExprKind::kForAll) e.kind = ExprKind::kExists;
  e.level = std::min(e.level, Level::kAction);
  for (FormulaCondition& one : all) {
    e.operands = {one.expr};
    one.expr = editor_.Add(e);
  }
  return all;
}

ConditionFinder::Conditions ConditionFinder::VisitApplication(Expr e, Context context) {
  const program::Program& program = *editor_.program();
  if (program.IsReplacedByValue(e.definition) || program.let_of.contains(e.definition.index)) return {};
  resolve::Definition definition = program.spec->definition(program.Effective(e.definition));
  const bool is_instance = definition.copy != resolve::Definition::Copy::kNone;
  const bool is_step = e.level == Level::kAction && (is_instance || program.FindAction(definition.name) != nullptr);
  const auto is_temporal = [&](ExprId id) { return editor_.expr(id).level == Level::kTemporal; };
  if (definition.is_recursive || is_step || std::ranges::any_of(e.operands, is_temporal)) return {};
  context.is_spec = context.is_spec || is_instance;
  Conditions all = Visit(definition.body, context);
  definition.level = e.level = std::min(e.level, Level::kAction);
  for (FormulaCondition& one : all) {
    definition.body = one.expr;
    e.definition = editor_.AddDefinition(definition);
    one.expr = editor_.Add(e);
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
  Conditions all{{premise, e.span, "its condition is never met", inner.size()}};
  for (const FormulaCondition& one : inner) {
    all.push_back(one);
    if (one.is_initial && !one.is_alone) all.back().expr = editor_.Add(ExprKind::kAnd, {premise, one.expr}, one.span);
  }
  return all;
}

// [][x' = x]_x demands that its subscript never changes.
bool ConditionFinder::ForbidsChange(ExprId action, ExprId subscript) const {
  const auto text = [&](ExprId id) {
    std::string unprimed(sources_.TextOf(editor_.expr(id).span));
    std::erase(unprimed, '\'');
    return unprimed;
  };
  return std::ranges::any_of(ReachedExprs(*editor_.program(), {action}, HasConjuncts), [&](ExprId id) {
    const Expr& e = editor_.expr(id);
    if (e.kind != ExprKind::kUnchanged && !IsBuiltin(e, Builtin::kEqual)) return e.kind == ExprKind::kBool;
    return std::ranges::all_of(e.operands, [&](ExprId side) { return text(side) == text(subscript); });
  });
}

// The action and the subscript are tested apart: [][done => x' = x]_x forbids the steps that would meet both.
ConditionFinder::Conditions ConditionFinder::FindInSquare(ExprId action, ExprId subscript, bool is_spec) {
  Conditions all = is_spec ? Conditions() : Find(action);
  const tla::Span span = editor_.expr(subscript).span;
  const ExprId kept =
      editor_.Add({.kind = ExprKind::kUnchanged, .level = Level::kAction, .span = span, .operands = {subscript}});
  if (!ForbidsChange(action, subscript)) all.push_back({Not(kept), span, "no step changes its subscript"});
  return all;
}

}  // namespace kelpie::driver
