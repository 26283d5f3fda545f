#include "checker/driver/model/vacuous_properties.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "checker/driver/model/formula_doubts.h"
#include "checker/explore/store/state_store.h"
#include "checker/program/expr_editor.h"
#include "checker/refine/backtrack/name_classes.h"
#include "checker/refine/backtrack/name_uses.h"
#include "checker/refine/coverage/antecedents.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

namespace {

// Under SYMMETRY the store lacks states, which matters to a formula that can tell the permuted values apart.
bool MayBreakSymmetry(eval::Evaluator& evaluator, ExprId formula) {
  const auto symmetry = evaluator.program().model->symmetry;
  if (!symmetry) return false;
  refine::NameUses uses;
  refine::NameUseFinder(evaluator).Add(formula, uses);
  const auto permutations = evaluator.Evaluate(evaluator.program().Body(*symmetry));
  if (uses.reads_order || !permutations.ok()) return true;
  refine::NameClasses classes(permutations.value().items());
  for (const eval::Value& constant : uses.constants) classes.Preserve(constant);
  return std::ranges::any_of(permutations.value().items(), [&](const eval::Value& permutation) {
    std::vector<refine::NameId> from;
    std::vector<refine::NameId> to;
    classes.FindNames(permutation.Domain(), from);
    for (const eval::Value& image : permutation.items()) classes.FindNames(image, to);
    return !std::ranges::equal(from, to, [&](auto a, auto b) { return classes.ClassOf(a) == classes.ClassOf(b); });
  });
}

struct Antecedent {
  eval::AtomId atom = 0;
  bool is_initial = false;  // no [] stands above it
  tla::Span span;           // of the implication
};

// The instances of one implication, as \A makes them, form one group.
void CollectAntecedents(const eval::TemporalFormula& formula, std::uint32_t index, bool is_initial,
                        std::vector<std::vector<Antecedent>>& groups) {
  using Op = eval::TemporalFormula::Op;
  const eval::TemporalFormula::Node& node = formula.nodes[index];
  if (node.op == Op::kAnd || node.op == Op::kAlways) {
    for (const std::uint32_t part : node.parts) {
      if (formula.nodes[part].span != node.span)  // the two halves of an IF have its span
        CollectAntecedents(formula, part, is_initial && node.op == Op::kAnd, groups);
    }
  }
  if (node.op != Op::kImplies && node.op != Op::kLeadsTo) return;
  const eval::TemporalFormula::Node& left = formula.nodes[node.parts[0]];
  if (left.op != Op::kAtom || left.is_step) return;
  auto group = std::ranges::find(groups, node.span, [](const auto& one) { return one.front().span; });
  if (group == groups.end()) group = groups.emplace(group);
  group->push_back({left.atom, is_initial && node.op == Op::kImplies, node.span});
}

bool MayAnyHold(eval::Evaluator& evaluator, const std::vector<Antecedent>& antecedents,
                const explore::StateStore& store) {
  eval::State state;
  for (std::uint32_t i = 0; i < store.size(); ++i) {
    store.Load(i, state);
    for (const Antecedent& one : antecedents) {
      if (one.is_initial && store.level(i) > 1) continue;
      const eval::Result<bool> holds = evaluator.HoldsAtom(one.atom, state, nullptr);
      if (!holds.ok() || holds.value()) return true;
    }
  }
  return false;
}

// Rewrites the safety conjuncts of properties as formulas about one step, for refine::EmptyInvariants.
struct StepFormulas {
  struct Part {
    ExprId expr;
    tla::Span span;
    const char* cause = "no state or step satisfies its condition";
  };

  // [][x' = x]_x demands that its subscript never changes.
  [[nodiscard]] bool ForbidsChange(ExprId action, ExprId subscript) const {
    const auto text = [&](ExprId id) {
      std::string unprimed(sources.TextOf(editor.expr(id).span));
      std::erase(unprimed, '\'');
      return unprimed;
    };
    return std::ranges::any_of(ReachedExprs(*editor.program(), {action}, HasConjuncts), [&](ExprId id) {
      const Expr& e = editor.expr(id);
      if (e.kind != ExprKind::kUnchanged && !IsBuiltin(e, resolve::Builtin::kEqual)) return e.kind == ExprKind::kBool;
      return std::ranges::all_of(e.operands, [&](ExprId side) { return text(side) == text(subscript); });
    });
  }

  // The action and the subscript are tested apart: [][done => x' = x]_x forbids the steps that would meet both.
  std::vector<Part> SplitSquare(ExprId action, ExprId subscript, bool is_spec) {
    std::vector<Part> parts = is_spec ? std::vector<Part>{{action, editor.expr(action).span}} : Split(action, false);
    if (ForbidsChange(action, subscript)) return parts;
    const tla::Span span = editor.expr(subscript).span;
    const ExprId kept = editor.Add(
        {.kind = ExprKind::kUnchanged, .level = resolve::Level::kAction, .span = span, .operands = {subscript}});
    const ExprId changes = editor.Add(resolve::Builtin::kNot, {kept}, span);
    parts.push_back(
        {editor.Add(resolve::Builtin::kImplies, {changes, kept}, span), span, "no step changes its subscript"});
    return parts;
  }

  // `is_spec`: the formula is an abstract specification, which a refinement need not exercise in every part.
  std::vector<Part> Split(ExprId id, bool is_spec) {
    const program::Program& program = *editor.program();
    Expr e = editor.expr(id);
    const bool is_temporal = std::exchange(e.level, resolve::Level::kAction) == resolve::Level::kTemporal;
    if (e.kind == ExprKind::kSquareAction) return SplitSquare(e.operands[0], e.operands[1], is_spec);
    if (e.kind == ExprKind::kAlways || e.kind == ExprKind::kLabel) return Split(e.operands[0], is_spec);
    std::vector<Part> parts;
    if (e.kind == ExprKind::kAnd || e.kind == ExprKind::kForAll || e.kind == ExprKind::kLet) {
      for (const ExprId operand : std::exchange(e.operands, {})) {
        if (is_temporal && editor.expr(operand).level != resolve::Level::kTemporal) continue;
        for (const Part& part : Split(operand, is_spec)) {
          e.operands = {part.expr};
          parts.emplace_back(part).expr = e.kind == ExprKind::kAnd ? part.expr : editor.Add(e);
        }
      }
      return parts;
    }
    if (!is_temporal) parts.push_back({id, e.span});
    if (e.kind != ExprKind::kApply || program.IsReplacedByValue(e.definition) ||
        program.let_of.contains(e.definition.index))
      return parts;
    resolve::Definition definition = program.spec->definition(program.Effective(e.definition));
    const bool is_instance = definition.copy != resolve::Definition::Copy::kNone;
    if (definition.is_recursive || (is_temporal ? definition.level != resolve::Level::kTemporal : is_instance))
      return parts;
    parts = Split(definition.body, is_spec || is_instance);
    definition.level = e.level;
    for (Part& part : parts) {
      definition.body = part.expr;
      e.definition = editor.AddDefinition(definition);
      part.expr = editor.Add(e);
    }
    return parts;
  }

  program::ExprEditor editor;
  const tla::SourceMap& sources;
};

}  // namespace

void AddVacuousSafety(eval::Evaluator& evaluator, const explore::StateStore& store, bool has_checked_liveness,
                      const tla::SourceMap& sources, trace::Doubts& doubts) {
  const program::Program& program = evaluator.program();
  StepFormulas formulas{program::ExprEditor(program), sources};
  std::vector<program::Invariant>& named = formulas.editor.program()->invariants;
  named.clear();
  std::vector<StepFormulas::Part> parts;
  const auto add = [&](const std::string& name, const std::vector<StepFormulas::Part>& more) {
    for (const StepFormulas::Part& part : more) named.push_back({name, {}, parts.emplace_back(part).expr});
  };
  for (const auto& [name, action, subscript] : program.action_properties)
    add(name, formulas.SplitSquare(action, subscript, std::ranges::count(program.initial_properties, name) > 0));
  for (const auto& [name, expr] : program.liveness) {
    if (has_checked_liveness) add(name, formulas.Split(expr, false));
  }
  const refine::EmptiedInvariants emptied = refine::EmptyInvariants(*formulas.editor.program());
  eval::Evaluator own(emptied.program, {}, {});
  std::vector<std::size_t> unmet;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (emptied.formulas[i].is_valid()) unmet.push_back(i);
  }
  eval::State state;
  const auto note = [&](const eval::State& next) {
    std::erase_if(unmet, [&](std::size_t i) {
      const eval::Result<bool> holds = own.Holds(emptied.formulas[i], &state, &next);
      return !holds.ok() || !holds.value();
    });
    return !unmet.empty();
  };
  // Many conditions hold only early or only late, so the states are taken from both ends in turn.
  for (std::uint32_t i = 0; i < store.size() && !unmet.empty(); ++i) {
    store.Load(i % 2 == 0 ? i / 2 : static_cast<std::uint32_t>(store.size() - 1 - i / 2), state);
    if (note(state) && evaluator.Successors(state, {}, [&](const eval::Successor& next) { return note(next.state); }))
      return;
  }
  for (const std::size_t i : unmet) {
    if (MayBreakSymmetry(own, emptied.formulas[i])) continue;
    AddDoubtAt(trace::DoubtKind::kVacuousProperty, sources.PlaceOf(parts[i].span),
               "this formula of the property " + named[i].name + " was never tested, because " + parts[i].cause,
               doubts);
  }
}

void AddVacuousProperties(const eval::Evaluator& evaluator, const explore::StateStore& store,
                          const tla::SourceMap& sources, trace::Doubts& doubts) {
  const program::Program& program = evaluator.program();
  if (program.liveness.empty() || store.size() == 0) return;
  const std::unique_ptr<eval::Evaluator> own = evaluator.Clone();  // it must not outlive the values of the store
  for (const program::LivenessProperty& property : program.liveness) {
    const auto formula = own->Temporal(property.expr);
    std::vector<std::vector<Antecedent>> groups;
    if (formula.ok()) CollectAntecedents(formula.value(), formula.value().root, true, groups);
    const auto unmet = std::ranges::find_if(groups, [&](const auto& one) { return !MayAnyHold(*own, one, store); });
    if (unmet == groups.end() || MayBreakSymmetry(*own, property.expr)) continue;
    const bool is_initial = unmet->front().is_initial;
    AddDoubtAt(trace::DoubtKind::kVacuousProperty, sources.PlaceOf(unmet->front().span),
               "this formula of the property " + property.name + " cannot fail, because no " +
                   (is_initial ? "initial state satisfies the left side of its =>; ~> applies to every state"
                               : "state satisfies its left side"),
               doubts);
  }
}

}  // namespace kelpie::driver
