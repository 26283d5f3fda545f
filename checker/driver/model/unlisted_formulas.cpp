#include "checker/driver/model/unlisted_formulas.h"

#include <algorithm>

#include "checker/driver/model/formula_doubts.h"
#include "checker/program/expr_editor.h"
#include "checker/program/expr_facts.h"
#include "checker/program/formula_parts.h"
#include "checker/program/property_parts.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

using explore::Outcome;
using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::Level;

namespace {

struct UnlistedFormula {
  std::string name;  // empty: a theorem
  tla::Span span;
  std::vector<ExprId> parts;  // predicates of each state or step, and temporal formulas
  Outcome outcome = Outcome::kOk;
  std::string limit_name = {};
};

bool HasNext(const program::Program& program, ExprId formula) {
  const Expr& next = program.expr(program.next);
  return std::ranges::binary_search(ReachedExprs(program, {formula}),
                                    next.kind == ExprKind::kApply ? program.Body(next.definition) : program.next);
}

// A constraint that limits a number is meant to fail.
bool LimitsNumber(const program::Program& program, ExprId constraint) {
  using enum Builtin;
  return Reaches(program, constraint, [&](const Expr& e) {
    return IsBuiltin(e, {kLess, kLessEqual, kGreater, kGreaterEqual}) ||
           (IsBuiltin(e, kIn) && program.expr(e.operands[1]).level == Level::kConstant);
  });
}

// Unlike an action, x' >= x and done => x' = x cannot give a variable its next value.
bool IsStepPredicate(const program::Program& program, ExprId formula) {
  const auto may_assign = [](const Expr& e) {
    return e.level == Level::kAction && !program::HasConjuncts(e) &&
           (e.kind != ExprKind::kBuiltin || IsBuiltin(e, {Builtin::kEqual, Builtin::kIn}));
  };
  return !Reaches(program, formula, may_assign, program::HasConjuncts);
}

// The parts of a property that the model file does not check. A specification and a fairness condition have none.
std::vector<ExprId> UncheckedParts(const program::Program& program, ExprId property, bool with_liveness) {
  using Kind = program::PropertyPart::Kind;
  const auto is_temporal = [](const Expr& e) { return e.level == Level::kTemporal; };
  const auto is_fairness = [](const Expr& e) {
    return e.kind == ExprKind::kWeakFairness || e.kind == ExprKind::kStrongFairness;
  };
  const auto is_liveness = [](const Expr& e) {
    return e.kind == ExprKind::kEventually || e.kind == ExprKind::kLeadsTo;
  };
  std::vector<ExprId> parts;
  for (const auto& [kind, id] : SplitProperty(program, property)) {
    if (kind == Kind::kFirstState || kind == Kind::kFirstStep || Reaches(program, id, is_fairness, is_temporal))
      return {};
    if (kind != Kind::kTemporal) {
      if (std::ranges::count(program.model->invariants, program.expr(id).definition) == 0) parts.push_back(id);
    } else if (!program.model->symmetry && !program.model->view &&
               std::ranges::count(program.liveness, id, &program::LivenessProperty::expr) == 0 &&
               (with_liveness || !Reaches(program, id, is_liveness, is_temporal))) {
      parts.push_back(id);
    }
  }
  return parts;
}

// Spec => P, and Inv /\ Next => Inv'. Another specification with the same steps may have other fairness.
std::vector<UnlistedFormula> ListTheorems(const program::Program& program) {
  std::vector<UnlistedFormula> theorems;
  for (ExprId id{0}; id.index < program.spec->exprs.size(); ++id.index) {
    const Expr& e = program.expr(id);
    if (!IsBuiltin(e, Builtin::kImplies) || e.level < Level::kAction || !HasNext(program, e.operands[0])) continue;
    const Expr& conclusion = program.expr(e.operands[1]);
    if (conclusion.level == Level::kTemporal) {
      const bool is_of_model = program.model->specification == program.expr(e.operands[0]).definition;
      theorems.push_back({"", e.span, UncheckedParts(program, e.operands[1], is_of_model)});
    } else if (conclusion.kind == ExprKind::kPrime &&
               std::ranges::count(program.model->invariants, program.expr(conclusion.operands[0]).definition) == 0) {
      theorems.push_back({"", e.span, {id}});
    }
  }
  return theorems;
}

std::vector<UnlistedFormula> ListUnlistedFormulas(const program::Program& program) {
  const resolve::Model& model = *program.model;
  std::set<resolve::DefinitionId> used;
  for (const Expr& e : program.spec->exprs) used.insert(e.definition);
  for (const auto& [index, replacement] : program.overrides) used.insert(program.Effective({index}));
  for (const auto& listed :
       {model.invariants, model.properties, model.action_constraints, model.postconditions, model.possible})
    used.insert(listed.begin(), listed.end());
  for (const auto& listed : {model.init, model.specification, model.view, model.alias})
    used.insert(listed.value_or(resolve::DefinitionId()));
  std::vector<UnlistedFormula> unlisted = ListTheorems(program);
  for (const auto& [name, id] : program.spec->top_level) {
    const resolve::Definition& formula = program.spec->definition(id);
    if (used.contains(id) || !formula.parameters.empty() || formula.copy != resolve::Definition::Copy::kNone ||
        formula.level == Level::kConstant || program.expr(formula.body).kind == ExprKind::kTuple ||
        HasNext(program, formula.body) || !IsStepPredicate(program, formula.body))
      continue;
    const bool is_constraint = std::ranges::count(program.constraints, id) > 0;
    unlisted.push_back({name + (is_constraint ? " (a CONSTRAINT only leaves states out)" : ""), formula.name_span, {}});
    if (program.overrides.contains(id.index) || (is_constraint && LimitsNumber(program, formula.body))) continue;
    unlisted.back().parts = formula.level == Level::kTemporal
                                ? UncheckedParts(program, formula.body, !program.fairness.empty())
                                : std::vector{formula.body};
  }
  return unlisted;
}

// A predicate that is not true in every initial state is a goal or a helper, not an invariant.
void KeepInitiallyTrue(eval::Evaluator& evaluator, std::vector<UnlistedFormula>& formulas) {
  (void)evaluator.InitialStates([&](const eval::State& state) {
    const auto is_false = [&](ExprId part) {
      return evaluator.program().expr(part).level != Level::kTemporal &&
             !evaluator.Holds(part, &state, &state).value_or(false);
    };
    for (UnlistedFormula& one : formulas) std::erase_if(one.parts, is_false);
    return std::ranges::any_of(formulas, [](const UnlistedFormula& one) { return !one.parts.empty(); });
  });
}

// The same model, which checks only these formulas. Each has its index as its name.
std::shared_ptr<const program::Program> ProgramChecking(const program::Program& original,
                                                        const std::vector<UnlistedFormula*>& formulas) {
  program::ExprEditor editor(original);
  std::vector<ExprId> variables(original.spec->variables.size());
  for (std::uint32_t slot = 0; slot < variables.size(); ++slot) variables[slot] = editor.Variable(slot, {});
  const ExprId subscript = editor.Add(ExprKind::kTuple, variables, {});
  const auto model = std::make_shared<resolve::Model>(*original.model);
  model->postconditions = model->possible = {};
  program::Program& program = *editor.program();
  program.model = model;
  program.invariants.clear();
  program.action_properties.clear();
  program.liveness.clear();
  const resolve::DefinitionId place = editor.AddDefinition({.body = subscript});  // for TLCGet("spec")
  for (std::size_t i = 0; i < formulas.size(); ++i) {
    for (const ExprId part : formulas[i]->parts) {
      const Level level = program.expr(part).level;
      if (level <= Level::kState) program.invariants.push_back({std::to_string(i), place, part});
      if (level == Level::kAction) program.action_properties.push_back({std::to_string(i), part, subscript});
      if (level == Level::kTemporal) program.liveness.push_back({std::to_string(i), part});
    }
  }
  return editor.program();
}

// An error or a limit does not name its formula, so each formula then has a search of its own.
void SetOutcomes(const program::Program& program, std::vector<UnlistedFormula*> open, const ModelSearch& search) {
  while (!open.empty()) {
    const explore::ExploreResult result = search(ProgramChecking(program, open));
    if (result.outcome == Outcome::kOk) return;
    std::size_t index = 0;
    while (open.size() > 1 && index < open.size() && std::to_string(index) != result.violated) ++index;
    if (index == open.size()) break;
    open[index]->outcome = result.outcome;
    open[index]->limit_name = result.limit_name;
    open.erase(open.begin() + static_cast<std::ptrdiff_t>(index));
  }
  for (UnlistedFormula* one : open) SetOutcomes(program, {one}, search);
}

}  // namespace

void AddUnlistedFormulas(eval::Evaluator& evaluator, const ModelSearch& search, const tla::SourceMap& sources,
                         trace::Doubts& doubts) {
  program::ExprFacts facts(evaluator.program());
  std::vector<UnlistedFormula> formulas = ListUnlistedFormulas(evaluator.program());
  std::vector<UnlistedFormula*> tested;
  for (UnlistedFormula& one : formulas) {
    std::erase_if(one.parts, [&](ExprId part) {
      return !search || facts.Of(part).has_effects || !facts.Of(part).free_locals.empty();
    });
  }
  KeepInitiallyTrue(evaluator, formulas);
  for (UnlistedFormula& one : formulas) {
    if (!one.parts.empty()) tested.push_back(&one);
  }
  SetOutcomes(evaluator.program(), tested, search);
  std::string names;
  for (const UnlistedFormula& one : formulas) {
    const std::string what =
        (one.name.empty() ? "the conclusion of this theorem" : one.name) + ", which its model file does not check";
    const bool is_violated = one.outcome == Outcome::kInvariant || one.outcome == Outcome::kProperty;
    if (one.outcome != Outcome::kOk) {
      std::string cause = (is_violated ? "the model violates " : "the model may violate ") + what;
      if (!is_violated)
        cause += "; its test ended at " + (one.limit_name.empty() ? "an error" : "the limit " + one.limit_name);
      AddDoubtAt(trace::DoubtKind::kUnlistedInvariant, sources.PlaceOf(one.span), cause, doubts);
    } else if (!one.name.empty()) {
      names += (names.empty() ? "" : ", ") + one.name;
    }
  }
  if (!names.empty()) doubts.emplace_back(trace::DoubtKind::kUnlistedFormula, "the model file does not check " + names);
}

}  // namespace kelpie::driver
