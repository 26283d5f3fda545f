#include "checker/driver/model/omitted_steps.h"

#include <algorithm>

#include "checker/driver/model/formula_doubts.h"
#include "checker/program/action_names.h"
#include "checker/program/expr_facts.h"
#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using trace::DoubtKind;

namespace {

bool IsActionLevel(const Expr& e) { return e.level == resolve::Level::kAction; }

bool DemandsAllParts(const Expr& e) {
  return e.level == resolve::Level::kAction &&
         (e.kind == ExprKind::kAnd || e.kind == ExprKind::kApply || e.kind == ExprKind::kExists ||
          e.kind == ExprKind::kLet || e.kind == ExprKind::kLabel);
}

// Whether `e` is x' = x for this variable.
bool KeepsSlot(const program::Program& program, const Expr& e, std::uint32_t slot) {
  if (program::PrimedOnLeft(program, e, {resolve::Builtin::kEqual}) != slot) return false;
  const Expr& right = program.expr(e.operands[1]);
  return right.kind == ExprKind::kVariable && right.variable.index == slot;
}

// The variables that one of the conjuncts assigns. In a trace specification, an equation such as
// x' = Log[l].x does not count: beside UNCHANGED it is a comparison.
std::set<std::uint32_t> AssignedSlots(const program::Program& program, const std::vector<ExprId>& conjuncts,
                                      program::ExprFacts& facts, bool has_log) {
  std::set<std::uint32_t> slots;
  for (const ExprId id : conjuncts) {
    const Expr& e = program.expr(id);
    const auto slot = program::PrimedOnLeft(program, e, {resolve::Builtin::kEqual});
    if (!slot || KeepsSlot(program, e, *slot)) continue;
    if (!has_log || facts.IsFixed(e.operands[1]) || std::ranges::count(facts.Of(e.operands[1]).variables, *slot) > 0)
      slots.insert(*slot);
  }
  return slots;
}

bool IsInlineAction(const Expr& e) {
  return e.kind == ExprKind::kOr || e.kind == ExprKind::kIf || e.kind == ExprKind::kCase ||
         (e.kind != ExprKind::kApply && DemandsAllParts(e));
}

// Whether an action of Next is among the sorted `parts`.
bool HasActionOfNext(const program::Program& program, const std::vector<ExprId>& parts) {
  return std::ranges::any_of(program.actions, [&](const program::ActionOperator& action) {
    return std::ranges::binary_search(parts, program.Body(action.definition));
  });
}

// The conjuncts of an action, and those of each branch of its IF and CASE.
std::vector<ExprId> ConjunctsOfBranches(const program::Program& program, ExprId action) {
  return program::WalkExprs(*program.spec, {action}, [&](const Expr& e, std::vector<ExprId>& open) {
    for (const resolve::CaseArm& arm : e.arms) open.push_back(arm.value);
    if (e.kind == ExprKind::kIf) open.insert(open.end(), {e.operands[1], e.operands[2]});
    if (!DemandsAllParts(e)) return;
    if (e.kind != ExprKind::kApply) open.insert(open.end(), e.operands.begin(), e.operands.end());
    if (e.kind == ExprKind::kApply && !program.IsReplacedByValue(e.definition))
      open.push_back(program.Body(e.definition));
  });
}

// Beside a whole action, or an action of an INSTANCE, x' = 1 only selects some of its steps.
void AddSecondAssignmentsIn(const program::Program& program, const Expr& conjunction, program::ExprFacts& facts,
                            const tla::SourceMap& sources, trace::Doubts& doubts) {
  std::vector<ExprId> conjuncts = conjunction.operands;
  std::erase_if(conjuncts, [&](ExprId id) {
    const Expr& e = program.expr(id);
    if (e.kind != ExprKind::kApply) return false;
    const resolve::Definition& applied = program.spec->definition(e.definition);
    return facts.Of(id).variables.size() >= program.spec->variables.size() ||
           (applied.copy != resolve::Definition::Copy::kNone && applied.span.file != e.span.file);
  });
  std::map<std::uint32_t, ExprId> assigners;  // by slot: the first conjunct that always assigns it
  for (const ExprId id : conjuncts) {
    for (const std::uint32_t slot : AssignedSlots(program, ReachedExprs(program, {id}, DemandsAllParts), facts, false))
      assigners.emplace(slot, id);
  }
  for (const ExprId id : conjuncts) {
    const Expr& e = program.expr(id);
    for (const std::uint32_t slot : AssignedSlots(program, ConjunctsOfBranches(program, id), facts, false)) {
      const auto other = assigners.find(slot);
      if (other == assigners.end() || sources.TextOf(program.expr(other->second).span) == sources.TextOf(e.span))
        continue;
      AddDoubtAt(DoubtKind::kUntakenAction, sources.PlaceOf(e.span),
                 "an action assigns " + program.SlotName(slot) + " twice, so it is disabled wherever the values differ",
                 doubts);
    }
  }
}

}  // namespace

bool MayChangeSlot(const program::Program& program, program::ExprFacts& facts, ExprId action, std::uint32_t slot) {
  std::ptrdiff_t count = 0;
  for (const ExprId id : ReachedExprs(program, {action})) {
    const Expr& e = program.expr(id);
    if (program::IsPrimeExpr(e))
      count += facts.Of(id).variables.empty() ? 1 : std::ranges::count(facts.Of(id).variables, slot);
    if (KeepsSlot(program, e, slot)) --count;
  }
  return count > 0;
}

void AddSecondAssignments(const program::Program& program, const tla::SourceMap& sources, trace::Doubts& doubts) {
  program::ExprFacts facts(program);
  for (const ExprId id : ReachedExprs(program, {program.next}, IsActionLevel)) {
    if (program.expr(id).kind == ExprKind::kAnd)
      AddSecondAssignmentsIn(program, program.expr(id), facts, sources, doubts);
  }
}

void AddDoubtsOfNext(const program::Program& program, bool has_log, const tla::SourceMap& sources,
                     trace::Doubts& doubts) {
  program::ExprFacts facts(program);
  const auto is_list = [](const Expr& e) { return e.kind == ExprKind::kTuple || e.kind == ExprKind::kApply; };
  for (const ExprId action : ReachedExprs(program, {program.next}, IsActionLevel)) {
    if (program.expr(action).kind != ExprKind::kAnd) continue;
    const std::vector<ExprId> conjuncts = ReachedExprs(program, {action}, DemandsAllParts);
    const std::vector<ExprId> branches =
        has_log ? conjuncts : ReachedExprs(program, ConjunctsOfBranches(program, action), IsInlineAction);
    const std::set<std::uint32_t> assigned = AssignedSlots(program, branches, facts, has_log);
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

void AddUnusedActions(program::Program program, const tla::SourceMap& sources, trace::Doubts& doubts) {
  program::NameCallersOfHelpers(program);
  const resolve::ResolvedSpec& spec = *program.spec;
  std::vector<ExprId> roots{program.next};
  for (const Expr& e : spec.exprs) {
    if (e.kind == ExprKind::kSquareAction) roots.push_back(e.operands[0]);
  }
  for (const auto& listed : {program.action_constraints, program.model->possible}) {
    for (const resolve::DefinitionId id : listed) roots.push_back(program.Body(id));
  }
  program::ExprFacts facts(program);
  std::vector<const resolve::Definition*> candidates;
  for (const auto& [name, id] : spec.top_level) {
    const resolve::Definition& action = spec.definition(id);
    if (action.level != resolve::Level::kAction || action.copy != resolve::Definition::Copy::kNone) continue;
    const std::vector<ExprId> parts = ReachedExprs(program, {action.body});
    const auto is_beside = [&](const resolve::Variable& one) { return one.span.file == action.span.file; };
    // With an action of Next it is a part of that action, or another next-state relation.
    // Without all variables it is a helper.
    if (HasActionOfNext(program, parts) || program.overrides.contains(id.index) || program.model->alias == id) {
      roots.push_back(action.body);
    } else if (const auto declared = std::ranges::count_if(spec.variables, is_beside);
               Reaches(program, action.body, program::IsPrimeExpr) &&
               std::ssize(facts.Of(action.body).variables) >= (declared > 0 ? declared : std::ssize(spec.variables))) {
      candidates.push_back(&action);
    }
  }
  const std::vector<ExprId> used = ReachedExprs(program, roots);
  for (const resolve::Definition* action : candidates) {
    if (std::ranges::binary_search(used, action->body)) continue;
    AddDoubtAt(DoubtKind::kUnusedAction, sources.PlaceOf(action->name_span),
               "the action " + action->name + " is defined, but Next does not use it", doubts);
  }
}

void AddNarrowSubscripts(const program::Program& program, const tla::SourceMap& sources, trace::Doubts& doubts) {
  program::ExprFacts facts(program);
  for (const resolve::DefinitionId property : program.model->properties) {
    const std::string& name = program.spec->definition(property).name;
    if (std::ranges::count(program.initial_properties, name) > 0) continue;
    for (const ExprId id : ReachedExprs(program, {program.Body(property)})) {
      const Expr& square = program.expr(id);
      if (square.kind != ExprKind::kSquareAction) continue;
      const std::vector<std::uint32_t>& watched = facts.Of(square.operands[1]).variables;
      const auto is_about_subscript = [&](const Expr& e) {
        return IsBuiltin(e, resolve::Builtin::kImplies) && facts.Of(e.operands[0]).reads_next &&
               std::ranges::includes(watched, facts.Of(e.operands[0]).variables);
      };
      if (watched.empty() || HasActionOfNext(program, ReachedExprs(program, {square.operands[0]}))) continue;
      std::vector<ExprId> conjuncts = ReachedExprs(program, {square.operands[0]}, program::HasConjuncts);
      std::erase_if(conjuncts, [&](ExprId part) { return Reaches(program, part, is_about_subscript); });
      for (const ExprId part : ReachedExprs(program, conjuncts)) {
        if (program.expr(part).kind != ExprKind::kPrime && program.expr(part).kind != ExprKind::kUnchanged) continue;
        const std::vector<std::uint32_t>& primed = facts.Of(part).variables;
        if (primed.empty() || std::ranges::find_first_of(primed, watched) != primed.end()) continue;
        AddDoubtAt(DoubtKind::kNarrowSubscript, sources.PlaceOf(program.expr(square.operands[1]).span),
                   "the property " + name + " ignores each step that changes " + program.SlotName(primed.front()) +
                       " without this subscript",
                   doubts);
      }
    }
  }
}

}  // namespace kelpie::driver
