#include "checker/driver/model/formula_doubts.h"

#include <algorithm>

#include "checker/driver/constants/misspelt_names.h"
#include "checker/program/expr_facts.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using trace::DoubtKind;

void AddDoubtAt(DoubtKind kind, const tla::Place& place, std::string cause, trace::Doubts& doubts) {
  trace::Doubt doubt(kind, {.file = place.file, .line = place.line}, std::move(cause));
  if (std::ranges::count(doubts, doubt) == 0) doubts.push_back(std::move(doubt));
}

std::vector<ExprId> ReachedExprs(const program::Program& program, std::vector<ExprId> open,
                                 bool (*enters)(const Expr&)) {
  std::set<ExprId> seen;
  while (!open.empty()) {
    const ExprId id = open.back();
    open.pop_back();
    if (!id.is_valid() || !seen.insert(id).second) continue;
    const Expr& e = program.expr(id);
    if (enters != nullptr && !enters(e)) continue;
    if (e.definition.is_valid() && !program.IsReplacedByValue(e.definition)) open.push_back(program.Body(e.definition));
    if (enters == nullptr || !e.definition.is_valid())
      resolve::ForEachPart(e, [&](ExprId part) { open.push_back(part); });
  }
  return {seen.begin(), seen.end()};
}

bool HasConjuncts(const Expr& e) {
  return e.kind == ExprKind::kAnd || e.kind == ExprKind::kForAll || e.kind == ExprKind::kApply;
}

namespace {

// Safe /\ <>Q has one. Beside a [][A]_v, a state predicate is the initial predicate of a specification.
bool HasStrayPredicate(const program::Program& program, ExprId property) {
  const auto is_state = [&](ExprId id) { return program.expr(id).level == resolve::Level::kState; };
  const auto is_square = [&](ExprId id) { return program.expr(id).kind == ExprKind::kSquareAction; };
  return std::ranges::any_of(ReachedExprs(program, {property}, HasConjuncts), is_state) &&
         std::ranges::none_of(ReachedExprs(program, {property}), is_square);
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
      if (level != resolve::Level::kState && facts->IsFixed(program.Body(id))) {
        AddDoubtAt(DoubtKind::kConstantFormula, place, formula.name + " reads no variable, so it checks no state",
                   doubts);
      } else if (level <= resolve::Level::kState && std::ranges::count(model.invariants, id) == 0) {
        AddDoubtAt(
            DoubtKind::kInitialProperty, place,
            "the property " + formula.name + " has no temporal operator, so it is checked only in initial states",
            doubts);
      } else if (level == resolve::Level::kTemporal && HasStrayPredicate(program, program.Body(id))) {
        AddDoubtAt(DoubtKind::kInitialProperty, place,
                   "a conjunct of the property " + formula.name +
                       " has no temporal operator, so it is checked only in initial states",
                   doubts);
      }
    }
  }
  return doubts;
}

namespace {

bool DemandsAllParts(const Expr& e) {
  return e.level == resolve::Level::kAction &&
         (e.kind == ExprKind::kAnd || e.kind == ExprKind::kApply || e.kind == ExprKind::kExists ||
          e.kind == ExprKind::kLet || e.kind == ExprKind::kLabel);
}

// The variables that the action assigns on each of its branches. In a trace specification, an equation such as
// x' = Log[l].x does not count: beside UNCHANGED it is a comparison.
std::set<std::uint32_t> AlwaysAssigned(const program::Program& program, const std::vector<ExprId>& conjuncts,
                                       program::ExprFacts& facts, bool has_log) {
  std::set<std::uint32_t> slots;
  for (const ExprId id : conjuncts) {
    const Expr& e = program.expr(id);
    if (!resolve::IsBuiltin(e, resolve::Builtin::kEqual) || program.expr(e.operands[0]).kind != ExprKind::kPrime)
      continue;
    const Expr& left = program.expr(program.expr(e.operands[0]).operands[0]);
    const Expr& right = program.expr(e.operands[1]);
    if (left.kind != ExprKind::kVariable || (right.kind == ExprKind::kVariable && right.variable == left.variable))
      continue;
    if (!has_log || facts.IsFixed(e.operands[1]) ||
        std::ranges::count(facts.Of(e.operands[1]).variables, left.variable.index) > 0)
      slots.insert(left.variable.index);
  }
  return slots;
}

}  // namespace

void AddDoubtsOfNext(const program::Program& program, bool has_log, const tla::SourceMap& sources,
                     trace::Doubts& doubts) {
  program::ExprFacts facts(program);
  const auto is_action = [](const Expr& e) { return e.level == resolve::Level::kAction; };
  const auto is_list = [](const Expr& e) { return e.kind == ExprKind::kTuple || e.kind == ExprKind::kApply; };
  for (const ExprId action : ReachedExprs(program, {program.next}, is_action)) {
    if (program.expr(action).kind != ExprKind::kAnd) continue;
    const std::vector<ExprId> conjuncts = ReachedExprs(program, {action}, DemandsAllParts);
    const std::set<std::uint32_t> assigned = AlwaysAssigned(program, conjuncts, facts, has_log);
    for (const ExprId id : conjuncts) {
      if (program.expr(id).kind != ExprKind::kUnchanged) continue;
      for (const ExprId kept : ReachedExprs(program, program.expr(id).operands, is_list)) {
        const Expr& e = program.expr(kept);
        if (e.kind != ExprKind::kVariable || !assigned.contains(e.variable.index)) continue;
        AddDoubtAt(DoubtKind::kChangedAndUnchanged, sources.PlaceOf(program.expr(id).span),
                   "an action assigns " + program.SlotName(e.variable.index) +
                       " and also leaves it UNCHANGED, so it is disabled wherever the value would change",
                   doubts);
      }
    }
  }
}

}  // namespace kelpie::driver
