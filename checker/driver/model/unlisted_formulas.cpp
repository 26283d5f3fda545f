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
        program.expr(formula.body).kind != resolve::ExprKind::kTuple &&
        !std::ranges::binary_search(ReachedExprs(program, {formula.body}), program.next))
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

// The store lacks the states that fail a constraint, so they are generated again.
bool FailsAfterStart(eval::Evaluator& evaluator, resolve::ExprId predicate, bool is_constraint, StateScan& states) {
  constexpr std::uint64_t kElementsMax = 20'000'000;
  const std::uint64_t last_count = evaluator.asked_count() + kElementsMax;
  bool is_false = false;
  const auto ends_search = [&](const eval::State& state) {
    const eval::Result<bool> holds = evaluator.Holds(predicate, &state);
    is_false = holds.ok() && !holds.value();
    return is_false || !holds.ok() || evaluator.asked_count() > last_count;
  };
  const explore::StateStore& store = states.store();
  for (std::uint32_t i = 0; i < store.size() && store.level(i) == 1; ++i) {
    if (ends_search(store.state(i))) return false;
  }
  states.Any([&](const eval::State& state, bool /*is_initial*/) {
    if (!is_constraint) return ends_search(state);
    const auto successors = ListSuccessors(evaluator, state);
    return !successors || std::ranges::any_of(*successors, ends_search);
  });
  return is_false;
}

}  // namespace

void AddUnlistedFormulas(eval::Evaluator& evaluator, StateScan& states, const tla::SourceMap& sources,
                         trace::Doubts& doubts) {
  const program::Program& program = evaluator.program();
  program::ExprFacts facts(program);
  std::string names;
  for (const resolve::DefinitionId id : ListUnlistedFormulas(program)) {
    const resolve::Definition& formula = program.spec->definition(id);
    const bool is_constraint = std::ranges::count(program.constraints, id) > 0;
    const std::string name = formula.name + (is_constraint ? " (a CONSTRAINT only leaves states out)" : "");
    const bool is_tested = formula.level == resolve::Level::kState && !facts.Of(formula.body).has_effects &&
                           !program.overrides.contains(id.index) &&
                           !(is_constraint && (LimitsNumber(program, formula.body) || program::HasEffects(program)));
    if (is_tested && FailsAfterStart(evaluator, formula.body, is_constraint, states)) {
      AddDoubtAt(trace::DoubtKind::kUnlistedInvariant, sources.PlaceOf(formula.name_span),
                 "a reachable state violates " + name + ", which the model file does not list as an invariant", doubts);
    } else {
      names += (names.empty() ? "" : ", ") + name;
    }
  }
  if (!names.empty())
    doubts.emplace_back(trace::DoubtKind::kUnlistedFormula, "these formulas were not checked: " + names);
}

}  // namespace kelpie::driver
