#include "checker/driver/model/formula_doubts.h"

#include <algorithm>

#include "checker/driver/constants/misspelt_names.h"
#include "checker/program/expr_facts.h"
#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using trace::DoubtKind;

void AddDoubtAt(DoubtKind kind, const tla::Place& place, std::string cause, trace::Doubts& doubts) {
  trace::AddOnce({kind, {.file = place.file, .line = place.line}, std::move(cause)}, doubts);
}

std::vector<program::PredicatePart> InvariantPartsBeyondTypes(const program::Program& program) {
  const auto is_type = [](const Expr& e) { return IsBuiltin(e, {resolve::Builtin::kIn, resolve::Builtin::kSubsetEq}); };
  std::vector<program::PredicatePart> parts = program::SplitInvariants(program);
  std::erase_if(parts, [&](const auto& part) { return Reaches(program, part.expr, is_type, program::HasConjuncts); });
  return parts;
}

namespace {

// Whether the property says nothing about later states, as `P` and `Spec => P` do.
bool IsOnlyInitial(const program::Program& program, const std::string& name) {
  return std::ranges::count(program.initial_properties, name) > 0 &&
         std::ranges::count(program.invariants, name, &program::Invariant::name) == 0 &&
         std::ranges::count(program.action_properties, name, &program::ActionProperty::name) == 0 &&
         std::ranges::count(program.liveness, name, &program::LivenessProperty::name) == 0;
}

// Safe /\ <>Q has one. Beside a [][A]_v, a state predicate is the initial predicate of a specification.
bool HasStrayPredicate(const program::Program& program, ExprId property) {
  const auto is_state = [](const Expr& e) { return e.level == resolve::Level::kState; };
  const auto is_square = [](const Expr& e) { return e.kind == ExprKind::kSquareAction; };
  return Reaches(program, property, is_state, program::HasConjuncts) && !Reaches(program, property, is_square);
}

// [][held]_data and [][x = none]_x need no prime, because they tell when their subscript may change.
void AddMissingPrimes(const program::Program& program, ExprId property, program::ExprFacts& facts,
                      const tla::SourceMap& sources, trace::Doubts& doubts) {
  for (const ExprId id : ReachedExprs(program, {property})) {
    const Expr& e = program.expr(id);
    if (e.kind != ExprKind::kSquareAction || program.expr(e.operands[1]).kind == ExprKind::kBuiltin) continue;
    const program::Facts& action = facts.Of(e.operands[0]);
    const std::vector<ExprId> parts = ReachedExprs(program, {e.operands[0]});
    const auto is_implication = [&](ExprId part) { return IsBuiltin(program.expr(part), resolve::Builtin::kImplies); };
    if (!action.reads_next && std::ranges::any_of(parts, is_implication) && !action.variables.empty() &&
        std::ranges::includes(facts.Of(e.operands[1]).variables, action.variables)) {
      AddDoubtAt(DoubtKind::kMissingPrime, sources.PlaceOf(e.span),
                 "this action property has no prime, so it never reads the state after a step", doubts);
      continue;
    }
    for (const ExprId part : parts) {
      using enum resolve::Builtin;
      const Expr& test = program.expr(part);
      const auto side = [&](std::size_t i) { return sources.TextOf(program.expr(test.operands[i]).span); };
      if (IsBuiltin(test, {kEqual, kLessEqual, kGreaterEqual, kSubsetEq, kImplies}) &&
          test.level == resolve::Level::kState && side(0) == side(1)) {
        AddDoubtAt(DoubtKind::kMissingPrime, sources.PlaceOf(test.span),
                   "both sides of this formula of an action property are the same, so it cannot fail", doubts);
      }
    }
  }
}

}  // namespace

trace::Doubts FindFormulaDoubts(const program::Program& program, const std::vector<tla::Diagnostic>& diagnostics,
                                const tla::SourceMap& sources) {
  trace::Doubts doubts;
  for (const tla::Diagnostic& one : diagnostics) {
    if (one.kind == tla::DiagnosticKind::kStaleTranslation)
      AddDoubtAt(DoubtKind::kStaleTranslation, sources.PlaceOf(one.span), one.message, doubts);
  }
  for (const trace::Doubt& doubt : FindMisspeltOverrides(program, diagnostics, sources)) doubts.push_back(doubt);
  const resolve::Model& model = *program.model;
  std::optional<program::ExprFacts> facts;  // most checks have only state predicates
  for (const auto* listed : {&model.invariants, &model.properties}) {
    for (const resolve::DefinitionId id : *listed) {
      const resolve::Definition& formula = program.spec->definition(id);
      const tla::Place place = sources.PlaceOf(formula.name_span);
      const resolve::Level level = program.expr(program.Body(id)).level;
      if (level != resolve::Level::kState && !facts) facts.emplace(program);
      if (level == resolve::Level::kTemporal) AddMissingPrimes(program, program.Body(id), *facts, sources, doubts);
      if (level != resolve::Level::kState && facts->IsFixed(program.Body(id))) {
        AddDoubtAt(DoubtKind::kConstantFormula, place, formula.name + " reads no variable, so it checks no state",
                   doubts);
      } else if (IsOnlyInitial(program, formula.name)) {
        AddDoubtAt(
            DoubtKind::kInitialProperty, place,
            "the property " + formula.name + " has no temporal operator, so it is checked only in initial states",
            doubts);
      } else if (level == resolve::Level::kTemporal && HasStrayPredicate(program, program.Body(id))) {
        const std::string cause = "a conjunct of the property " + formula.name +
                                  " has no temporal operator, so it is checked only in initial states";
        trace::AddOnce(trace::Doubt(DoubtKind::kVacuousProperty, {.file = place.file, .line = place.line}, cause)
                           .WithCure("list the conjunct under INVARIANT, or put [] before it"),
                       doubts);
      }
    }
  }
  return doubts;
}

}  // namespace kelpie::driver
