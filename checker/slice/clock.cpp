#include "checker/slice/clock.h"

#include <string>
#include <utility>

#include "checker/observe/mapping/clock_actions.h"
#include "checker/observe/mapping/entity_tick.h"
#include "checker/program/expr_editor.h"

namespace kelpie::slice {

using program::Program;
using resolve::Builtin;
using resolve::Expr;
using resolve::ExprKind;

namespace {

// Requires: the clock is a candidate.
ExprId FirstSetting(const Program& spec, std::uint32_t clock) {
  ExprId id{0};
  while (observe::ClockOfSetting(spec, spec.expr(id)) != clock) ++id.index;
  return id;
}

std::uint32_t SlotIn(const Program& program, const Program& spec, std::uint32_t slot) {
  return program.spec->FindVariable(spec.spec->variables[slot].name).value_or(resolve::VariableId()).index;
}

}  // namespace

Slots FindClockCandidates(const Program& spec) {
  Slots candidates;
  for (const Expr& e : spec.spec->exprs) {
    if (const auto slot = observe::ClockOfSetting(spec, e)) candidates.insert(*slot);
  }
  return candidates;
}

std::shared_ptr<const Program> WithClockKept(const Program& program, const Program& spec, std::uint32_t clock) {
  const observe::UseFinder uses(spec, program);
  const std::uint32_t slot = SlotIn(program, spec, clock);
  program::ExprEditor editor(program);
  for (std::uint32_t i = 0; i < program.spec->exprs.size(); ++i) {
    const Expr& e = program.expr({i});
    if (observe::ClockOfSetting(program, e) != slot || uses.IsOwnText(e.span)) continue;
    const ExprId keeps = editor.Add(Builtin::kEqual, {e.operands[0], editor.Variable(slot, e.span)}, e.span);
    const ExprId is_number = editor.Add(Builtin::kLessEqual, {e.operands[1], e.operands[1]}, e.span);  // and so no id
    editor.Replace({i}, {.kind = ExprKind::kAnd, .level = e.level, .span = e.span, .operands = {is_number, keeps}});
  }
  return editor.program();
}

void NoteClock(const Program& spec, std::uint32_t clock, SpecProof& proof) {
  proof.clock = clock;
  proof.changed.insert(clock);
  const ExprId setting = FirstSetting(spec, clock);
  proof.global.emplace(DefinitionId(), setting);
  for (const auto* const actions : {&spec.actions, &spec.other_actions}) {
    for (const program::ActionOperator& action : *actions) {
      if (!observe::KeepsClock(spec, action.definition, clock)) proof.global.emplace(action.definition, setting);
    }
  }
}

std::shared_ptr<const Program> WithAddedTick(const Program& spec, std::uint32_t clock) {
  const tla::Span span = spec.expr(FirstSetting(spec, clock)).span;
  program::ExprEditor editor(spec);
  const auto name_of = [&](resolve::LocalId local) {
    return editor.Add({.kind = ExprKind::kLocal, .span = span, .local = local});
  };
  const resolve::LocalId parameter = editor.AddLocal(observe::kAddedTickParameter);
  const ExprId next_time = editor.Add(ExprKind::kPrime, {editor.Variable(clock, span)}, span);
  std::vector<ExprId> others;
  for (std::uint32_t slot = 0; slot < spec.spec->variables.size(); ++slot) {
    if (slot != clock) others.push_back(editor.Variable(slot, span));
  }
  const ExprId sets = editor.Add(Builtin::kEqual, {next_time, name_of(parameter)}, span);
  const ExprId keeps = editor.Add(ExprKind::kUnchanged, {editor.Add(ExprKind::kTuple, std::move(others), span)}, span);
  const DefinitionId tick = editor.AddDefinition({.name = observe::kAddedTick,
                                                  .module = spec.spec->name,
                                                  .parameters = {{observe::kAddedTickParameter, parameter, 0, span}},
                                                  .body = editor.Add(ExprKind::kAnd, {sets, keeps}, span),
                                                  .level = resolve::Level::kAction,
                                                  .span = span,
                                                  .name_span = span});
  const resolve::LocalId time = editor.AddLocal(observe::kAddedTickParameter);
  const ExprId step =
      editor.Add({.kind = ExprKind::kApply, .span = span, .operands = {name_of(time)}, .definition = tick});
  const resolve::Bound times{.locals = {time}, .set = editor.Add(Builtin::kIntSet, {}, span), .span = span};
  const ExprId any = editor.Add({.kind = ExprKind::kExists, .span = span, .operands = {step}, .bounds = {times}});
  const Expr& next = spec.expr(spec.next);
  editor.Replace(spec.next,
                 {.kind = ExprKind::kOr, .level = next.level, .span = next.span, .operands = {editor.Add(next), any}});
  editor.program()->other_actions.push_back({tick, observe::kAddedTick});
  return editor.program();
}

std::shared_ptr<const resolve::ResolvedSpec> WithTickOfRules(const Program& module, const Program& spec,
                                                             const SpecProof& proof, const MappingProof& rules) {
  if (!proof.clock && !rules.tick.is_valid()) return module.spec;
  auto edited = std::make_shared<resolve::ResolvedSpec>(*module.spec);
  if (proof.clock) {
    edited->exprs.push_back({.kind = ExprKind::kVariable,
                             .level = resolve::Level::kState,
                             .variable = {SlotIn(module, spec, *proof.clock)}});
  } else {
    const Expr& applied = module.expr(rules.tick);
    const std::string& action = module.spec->definition(applied.definition).name;
    edited->exprs.push_back({.kind = ExprKind::kString, .span = applied.span, .text = action});
  }
  resolve::Definition definition = edited->definition(edited->FindDefinition("Entities").value_or(DefinitionId{0}));
  definition.name = observe::kTickOfRules;
  definition.body = {static_cast<std::uint32_t>(edited->exprs.size() - 1)};
  edited->top_level.emplace(definition.name, DefinitionId{static_cast<std::uint32_t>(edited->definitions.size())});
  edited->definitions.push_back(std::move(definition));
  return edited;
}

}  // namespace kelpie::slice
