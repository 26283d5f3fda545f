#include <algorithm>
#include <set>

#include "checker/program/expr_facts.h"
#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"

namespace kelpie::program {

using resolve::Expr;
using resolve::ExprKind;

namespace {

void CollectConjuncts(const Program& program, ExprId id, std::size_t depth, std::vector<ExprId>& conjuncts) {
  constexpr std::size_t kDepthMax = 50;  // definitions nested deeper stay whole
  const Expr& e = program.expr(id);
  if (depth < kDepthMax && e.kind == ExprKind::kAnd) {
    for (const ExprId operand : e.operands) CollectConjuncts(program, operand, depth + 1, conjuncts);
    return;
  }
  const bool is_plain =
      e.kind == ExprKind::kApply && e.operands.empty() && !program.let_of.contains(e.definition.index);
  if (depth < kDepthMax && is_plain && !program.overrides.contains(e.definition.index)) {
    CollectConjuncts(program, program.spec->definition(e.definition).body, depth + 1, conjuncts);
    return;
  }
  conjuncts.push_back(id);
}

bool IsVariablesWithin(const Program& program, ExprId id, std::size_t depth) {
  constexpr std::size_t kDepthMax = 300;  // operators nested deeper stand for something else
  const Expr& e = program.expr(id);
  if (e.kind == ExprKind::kVariable) return true;
  if (depth > kDepthMax) return false;
  if (e.kind == ExprKind::kApply && e.operands.empty()) {
    return !program.IsReplacedByValue(e.definition) && IsVariablesWithin(program, program.Body(e.definition), depth + 1);
  }
  return e.kind == ExprKind::kTuple && std::all_of(e.operands.begin(), e.operands.end(), [&](ExprId operand) {
           return IsVariablesWithin(program, operand, depth + 1);
         });
}

PredicatePart MakePredicatePart(ExprFacts& facts, std::size_t source, ExprId id) {
  return {source, id, facts.Of(id).variables, !facts.Of(id).has_effects};
}

}  // namespace

std::vector<ExprId> WalkExprs(const resolve::ResolvedSpec& spec, std::vector<ExprId> open,
                              const std::function<void(const Expr&, std::vector<ExprId>& open)>& visit) {
  std::set<ExprId> seen;
  std::vector<ExprId> visited;
  while (!open.empty()) {
    const ExprId id = open.back();
    open.pop_back();
    if (!id.is_valid() || !seen.insert(id).second) continue;
    visited.push_back(id);
    visit(spec.expr(id), open);
  }
  return visited;
}

std::vector<ExprId> MentionedExprs(const Program& program, std::vector<ExprId> formulas) {
  return WalkExprs(*program.spec, std::move(formulas), [&](const Expr& e, std::vector<ExprId>& open) {
    if (e.definition.is_valid()) open.push_back(program.Body(e.definition));
    resolve::ForEachPart(e, [&](ExprId part) { open.push_back(part); });
  });
}

std::vector<ExprId> ReachedExprs(const Program& program, std::vector<ExprId> roots, bool (*enters)(const Expr&)) {
  auto reached = WalkExprs(*program.spec, std::move(roots), [&](const Expr& e, std::vector<ExprId>& open) {
    if (enters != nullptr && !enters(e)) return;
    if (e.definition.is_valid() && !program.IsReplacedByValue(e.definition)) open.push_back(program.Body(e.definition));
    if (enters == nullptr || !e.definition.is_valid())
      resolve::ForEachPart(e, [&](ExprId part) { open.push_back(part); });
  });
  std::ranges::sort(reached);
  return reached;
}

bool Reaches(const Program& program, ExprId root, const std::function<bool(const Expr&)>& test,
             bool (*enters)(const Expr&)) {
  return std::ranges::any_of(ReachedExprs(program, {root}, enters), [&](ExprId id) { return test(program.expr(id)); });
}

bool HasConjuncts(const Expr& e) {
  return e.kind == ExprKind::kAnd || e.kind == ExprKind::kForAll || e.kind == ExprKind::kApply;
}

std::vector<bool> VariablesRead(const Program& program, ExprId expr) {
  std::vector<bool> reads(program.spec->variables.size(), false);
  ExprFacts facts(program);
  if (!expr.is_valid()) return reads;
  for (const std::uint32_t slot : facts.Of(expr).variables) reads[slot] = true;
  return reads;
}

bool MayApply(const Program& program, ExprId expr, DefinitionId definition) {
  if (!expr.is_valid()) return false;
  ExprFacts facts(program);
  facts.Of(expr);
  return facts.WasReached(program.Effective(definition));
}

std::vector<ExprId> ConjunctsOf(const Program& program, ExprId formula) {
  std::vector<ExprId> conjuncts;
  CollectConjuncts(program, formula, 0, conjuncts);
  return conjuncts;
}

std::optional<std::uint32_t> VariableOnLeft(const Program& program, const Expr& e,
                                            std::initializer_list<resolve::Builtin> relations) {
  if (!IsBuiltin(e, relations)) return std::nullopt;
  const Expr& left = program.expr(e.operands[0]);
  return left.kind == ExprKind::kVariable ? std::optional(left.variable.index) : std::nullopt;
}

std::optional<std::uint32_t> PrimedOnLeft(const Program& program, const Expr& e,
                                          std::initializer_list<resolve::Builtin> relations) {
  if (!IsBuiltin(e, relations) || program.expr(e.operands[0]).kind != ExprKind::kPrime) return std::nullopt;
  const Expr& left = program.expr(program.expr(e.operands[0]).operands[0]);
  return left.kind == ExprKind::kVariable ? std::optional(left.variable.index) : std::nullopt;
}

bool IsFairness(const Program& program, ExprId formula) {
  const Expr& e = program.expr(formula);
  switch (e.kind) {
    case ExprKind::kWeakFairness:
    case ExprKind::kStrongFairness: return true;
    case ExprKind::kApply:
      return !program.spec->definition(program.Effective(e.definition)).is_recursive &&
             IsFairness(program, program.Body(e.definition));
    case ExprKind::kAnd:
    case ExprKind::kForAll:
    case ExprKind::kLet:
    case ExprKind::kLabel:
      return std::all_of(e.operands.begin(), e.operands.end(), [&](ExprId part) { return IsFairness(program, part); });
    case ExprKind::kBuiltin:
      return e.builtin == resolve::Builtin::kImplies && program.expr(e.operands[0]).level == resolve::Level::kConstant &&
             IsFairness(program, e.operands[1]);
    default: return false;
  }
}

bool IsVariables(const Program& program, ExprId expr) { return IsVariablesWithin(program, expr, 0); }

std::vector<PredicatePart> SplitInvariants(const Program& program) {
  ExprFacts facts(program);
  std::vector<PredicatePart> parts;
  for (std::size_t i = 0; i < program.invariants.size(); ++i) {
    for (const ExprId id : ConjunctsOf(program, program.invariants[i].expr))
      parts.push_back(MakePredicatePart(facts, i, id));
  }
  return parts;
}

std::vector<PredicatePart> SplitConstraints(const Program& program) {
  ExprFacts facts(program);
  std::vector<PredicatePart> parts;
  for (std::size_t i = 0; i < program.constraints.size(); ++i) {
    for (const ExprId id : ConjunctsOf(program, program.Body(program.constraints[i])))
      parts.push_back(MakePredicatePart(facts, i, id));
  }
  return parts;
}

std::vector<PredicatePart> PropertyActions(const Program& program) {
  ExprFacts facts(program);
  std::vector<PredicatePart> parts;
  for (std::size_t i = 0; i < program.action_properties.size(); ++i) {
    parts.push_back(MakePredicatePart(facts, i, program.action_properties[i].action));
  }
  return parts;
}

bool HasEffects(const Program& program) {
  ExprFacts facts(program);
  // What Init draws is drawn once; that Next depends on the state alone is not changed by it.
  const auto acts = [&](ExprId id) { return facts.Of(id).has_effects && !facts.Of(id).only_draws; };
  if (std::any_of(program.init.begin(), program.init.end(), acts)) return true;
  std::vector<ExprId> evaluated;
  if (program.next.is_valid()) evaluated.push_back(program.next);
  for (const Invariant& invariant : program.invariants) evaluated.push_back(invariant.expr);
  for (const ActionProperty& property : program.action_properties)
    evaluated.insert(evaluated.end(), {property.action, property.subscript});
  for (const ExprId id : program.initial_property_exprs) evaluated.push_back(id);
  for (const DefinitionId id : program.constraints) evaluated.push_back(program.Body(id));
  for (const DefinitionId id : program.action_constraints) evaluated.push_back(program.Body(id));
  if (program.model->view) evaluated.push_back(program.Body(*program.model->view));
  return std::any_of(evaluated.begin(), evaluated.end(), [&](ExprId id) { return facts.Of(id).has_effects; });
}

}  // namespace kelpie::program
