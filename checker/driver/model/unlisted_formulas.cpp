#include "checker/driver/model/unlisted_formulas.h"

#include <algorithm>
#include <array>

#include "checker/driver/model/formula_doubts.h"
#include "checker/explore/store/state_store.h"
#include "checker/program/expr_facts.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

bool HasNext(const program::Program& program, resolve::ExprId formula) {
  const resolve::Expr& next = program.expr(program.next);
  return std::ranges::binary_search(ReachedExprs(program, {formula}), next.kind == resolve::ExprKind::kApply
                                                                          ? program.Body(next.definition)
                                                                          : program.next);
}

std::vector<resolve::DefinitionId> ListUnlistedFormulas(const program::Program& program) {
  const resolve::Model& model = *program.model;
  std::set<resolve::DefinitionId> used;
  for (const resolve::Expr& e : program.spec->exprs) used.insert(e.definition);
  for (const auto& [index, replacement] : program.overrides) used.insert(program.Effective({index}));
  for (const auto& listed : {model.invariants, model.properties, model.postconditions, model.possible})
    used.insert(listed.begin(), listed.end());
  for (const auto& listed : {model.init, model.specification, model.view, model.alias})
    used.insert(listed.value_or(resolve::DefinitionId()));
  std::vector<resolve::DefinitionId> unlisted;
  for (const auto& [name, id] : program.spec->top_level) {
    const resolve::Definition& formula = program.spec->definition(id);
    if (!used.contains(id) && formula.parameters.empty() && formula.copy == resolve::Definition::Copy::kNone &&
        (formula.level == resolve::Level::kState || formula.level == resolve::Level::kTemporal) &&
        program.expr(formula.body).kind != resolve::ExprKind::kTuple && !HasNext(program, formula.body))
      unlisted.push_back(id);
  }
  return unlisted;
}

// A constraint that limits a number is meant to fail.
bool LimitsNumber(const program::Program& program, resolve::ExprId constraint) {
  using enum resolve::Builtin;
  return std::ranges::any_of(ReachedExprs(program, {constraint}), [&](resolve::ExprId id) {
    const resolve::Expr& e = program.expr(id);
    if (IsBuiltin(e, kIn)) return program.expr(e.operands[1]).level == resolve::Level::kConstant;
    return std::ranges::any_of(std::array{kLess, kLessEqual, kGreater, kGreaterEqual},
                               [&](resolve::Builtin order) { return IsBuiltin(e, order); });
  });
}

// The P and [A]_v of a conjunction of []P and [][A]_v. With an initial predicate it is a specification, and has none.
std::vector<resolve::ExprId> SafetyParts(const program::Program& program, resolve::ExprId property) {
  const auto enters = [](const resolve::Expr& e) { return HasConjuncts(e) && e.level == resolve::Level::kTemporal; };
  std::vector<resolve::ExprId> parts;
  for (const resolve::ExprId id : ReachedExprs(program, {property}, enters)) {
    const resolve::Expr& e = program.expr(id);
    if (e.level == resolve::Level::kState) return {};
    if (e.kind == resolve::ExprKind::kAlways && program.expr(e.operands[0]).level != resolve::Level::kTemporal)
      parts.push_back(e.operands[0]);
  }
  return parts;
}

// The store has no steps, and no state that fails a constraint, so those are generated again.
bool FailsAfterStart(eval::Evaluator& evaluator, resolve::ExprId predicate, bool is_constraint, StateScan& states) {
  const program::Facts facts = program::ExprFacts(evaluator.program()).Of(predicate);
  const bool needs_steps = is_constraint || facts.reads_next;
  if (facts.has_effects || !facts.free_locals.empty() || (needs_steps && program::HasEffects(evaluator.program())))
    return false;
  constexpr std::uint64_t kElementsMax = 20'000'000;
  const std::uint64_t last_count = evaluator.asked_count() + kElementsMax;
  bool is_false = false;
  const auto ends_search = [&](const eval::State& state, const eval::State& next) {
    const eval::Result<bool> holds = evaluator.Holds(predicate, facts.reads_next ? &state : &next, &next);
    is_false = holds.ok() && !holds.value();
    return is_false || !holds.ok() || evaluator.asked_count() > last_count;
  };
  const explore::StateStore& store = states.store();
  for (std::uint32_t i = 0; i < store.size() && store.level(i) == 1; ++i) {
    if (const eval::State state = store.state(i); ends_search(state, state)) return false;
  }
  states.Any([&](const eval::State& state, bool /*is_initial*/) {
    if (!needs_steps) return ends_search(state, state);
    const auto successors = ListSuccessors(evaluator, state);
    return !successors ||
           std::ranges::any_of(*successors, [&](const eval::State& next) { return ends_search(state, next); });
  });
  return is_false;
}

}  // namespace

void AddUnlistedFormulas(eval::Evaluator& evaluator, StateScan& states, const tla::SourceMap& sources,
                         trace::Doubts& doubts) {
  const program::Program& program = evaluator.program();
  const auto add_violated = [&](const std::string& what, const tla::Span& span) {
    AddDoubtAt(trace::DoubtKind::kUnlistedInvariant, sources.PlaceOf(span),
               "the model violates " + what + ", which its model file does not check", doubts);
  };
  const auto is_violated = [&](resolve::ExprId property) {
    return std::ranges::any_of(SafetyParts(program, property), [&](resolve::ExprId part) {
      return std::ranges::count(program.model->invariants, program.expr(part).definition) == 0 &&
             FailsAfterStart(evaluator, part, false, states);
    });
  };
  // A THEOREM Spec => P is such an expression.
  for (const resolve::Expr& e : program.spec->exprs) {
    if (!IsBuiltin(e, resolve::Builtin::kImplies) || e.level != resolve::Level::kTemporal) continue;
    if (HasNext(program, e.operands[0]) && is_violated(e.operands[1]))
      add_violated("the conclusion of this theorem", e.span);
  }
  std::string names;
  for (const resolve::DefinitionId id : ListUnlistedFormulas(program)) {
    const resolve::Definition& formula = program.spec->definition(id);
    const bool is_constraint = std::ranges::count(program.constraints, id) > 0;
    const std::string name = formula.name + (is_constraint ? " (a CONSTRAINT only leaves states out)" : "");
    const bool is_tested =
        !program.overrides.contains(id.index) && !(is_constraint && LimitsNumber(program, formula.body));
    if (is_tested && (formula.level == resolve::Level::kTemporal
                          ? is_violated(formula.body)
                          : FailsAfterStart(evaluator, formula.body, is_constraint, states))) {
      add_violated(name, formula.name_span);
    } else {
      names += (names.empty() ? "" : ", ") + name;
    }
  }
  if (!names.empty())
    doubts.emplace_back(trace::DoubtKind::kUnlistedFormula, "these formulas were not checked: " + names);
}

}  // namespace kelpie::driver
