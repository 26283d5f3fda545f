#include "checker/observe/mapping/entity_tick.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/observe/mapping/clock_actions.h"
#include "checker/observe/mapping/mapping_declarations.h"
#include "checker/observe/stuttering.h"
#include "checker/program/formula_parts.h"

namespace kelpie::observe {

namespace {

// Lines are joined into one event before they have keys, so no other event of an entity has a group.
constexpr std::string_view kGroupOfTicks = "Kelpie!Tick";

// Whether a second step with the same time has no effect on an entity, and fails for all or for none.
bool OnlySetsClock(const Program& module, resolve::DefinitionId action) {
  const std::optional<std::uint32_t> clock = FindClockOf(module, action);
  const auto is_about_clock = [&](ExprId conjunct) {
    std::vector<bool> reads = program::VariablesRead(module, conjunct);
    reads[clock.value_or(0)] = false;
    return std::ranges::count(reads, true) == 0 || KeepsVariables(module, module.expr(conjunct));
  };
  return clock && std::ranges::all_of(program::ConjunctsOf(module, module.Body(action)), is_about_clock);
}

EntityTick TickOfRules(const Program& module, ExprId body) {
  const resolve::Expr& e = module.expr(body);
  if (e.kind == resolve::ExprKind::kString) {
    const resolve::DefinitionId action = module.FindClaimable(e.text)->definition;
    const std::string& parameter = module.spec->definition(action).parameters.front().name;
    const auto kind = OnlySetsClock(module, action) ? EntityTick::Kind::kOfChange : EntityTick::Kind::kOfLine;
    return {kind, e.text, parameter, body, {}, {{e.text, parameter}}};
  }
  EntityTick tick{EntityTick::Kind::kOfChange, kAddedTick, kAddedTickParameter, body, {}, {{"", ""}}};
  for (const resolve::Definition& definition : module.spec->definitions) {
    const std::string& name = definition.name;
    const program::ActionOperator* const action = module.FindClaimable(name);
    if (action == nullptr || KeepsClock(module, action->definition, e.variable.index)) continue;
    const std::optional<std::size_t> position = ParameterOfClock(module, action->definition, e.variable.index);
    tick.setters[name] = position ? module.spec->definition(action->definition).parameters[*position].name : "";
  }
  return tick;
}

}  // namespace

std::optional<EntityTick> FindEntityTick(MappedStates& states, tla::Diagnostics& diagnostics) {
  const Program& module = states.module();
  const resolve::Definition* const of_rules = OptionalDefinition(module, kTickOfRules);
  const resolve::Definition* const tick = UnusedDefinition(module, "EntityTick");
  if (tick == nullptr) return of_rules != nullptr ? std::optional(TickOfRules(module, of_rules->body)) : std::nullopt;
  const auto fail = [&](std::string fault, std::string rule) {
    diagnostics.Add(tla::DiagnosticKind::kLevel, tick->name_span,
                    {.found = "EntityTick " + std::move(fault), .expected = std::move(rule)});
    return std::nullopt;
  };
  if (of_rules != nullptr) return fail("would set a clock that the rules set too", "leave it out");
  const resolve::Expr& e = module.expr(tick->body);
  if (tick->parameters.empty() && e.kind == resolve::ExprKind::kApply && e.operands.size() == 1) {
    const std::string& name = module.spec->definition(e.definition).name;
    const program::ActionOperator* const action = module.FindClaimable(name);
    const Uses& time = states.uses().Of(e.operands[0]);
    if (action != nullptr && time.is_of_event() && time.reads_event) {
      const std::string& parameter = module.spec->definition(action->definition).parameters.front().name;
      return EntityTick{EntityTick::Kind::kDeclared, name, parameter, tick->body, e.operands[0]};
    }
  }
  return fail("does not apply an action of Next to the time of the line",
              "write it as Tick(LineTime) or Tick(event.seconds), with one argument");
}

std::optional<std::uint32_t> FindDeclaredClock(const Program& program, const EntityTick* tick) {
  if (tick == nullptr || tick->kind != EntityTick::Kind::kDeclared) return std::nullopt;
  return FindClockOf(program, program.FindClaimable(tick->action)->definition);
}

void MarkAsTick(std::int64_t time, trace::Event& event) {
  event.kind = trace::EventKind::kStep;
  event.group = kGroupOfTicks;
  event.true_ns = time;
  event.log.reset();
  if (event.claims.size() != 1 || !event.claims.front().steps.empty()) event.claims.clear();
}

std::optional<std::int64_t> TimeOfTick(const trace::Event& event) {
  return event.group == kGroupOfTicks ? event.true_ns : std::nullopt;
}

}  // namespace kelpie::observe
