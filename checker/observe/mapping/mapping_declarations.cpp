#include "checker/observe/mapping/mapping_declarations.h"

#include <algorithm>

#include "checker/observe/mapping/mapped_entities.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/printable.h"

namespace kelpie::observe {

using resolve::Expr;
using resolve::ExprKind;
using tla::DiagnosticKind;

namespace {

bool IsApplied(const Program& module, const resolve::Definition* definition) {
  return std::ranges::any_of(module.spec->exprs, [&](const Expr& e) {
    return e.definition.is_valid() && &module.spec->definition(e.definition) == definition;
  });
}

bool IsUsedByModel(const Program& module, const resolve::Definition* definition) {
  const auto names_it = [&](const auto& entry) {
    return entry.second.definition && &module.spec->definition(*entry.second.definition) == definition;
  };
  return std::ranges::any_of(module.model->constants, names_it) || std::ranges::any_of(module.overrides, names_it);
}

// Where the definition has this string. Its name, if the string is computed.
tla::Span SpanOfString(const Program& module, const resolve::Definition& definition, const std::string& text) {
  for (const ExprId element : module.expr(definition.body).operands) {
    const Expr& e = module.expr(element);
    if (e.kind == ExprKind::kString && e.text == text) return e.span;
  }
  return definition.name_span;
}

bool ReadFieldNames(MappedStates& states, const resolve::Definition& definition, FieldNames& names) {
  if (!definition.parameters.empty() || definition.level != resolve::Level::kConstant) return false;
  const eval::Result<eval::Value> set = states.evaluator().Evaluate(definition.body);
  if (!set.ok() || !set.value().is_set()) return false;
  for (const eval::Value& name : set.value().items()) {
    if (!name.is_name()) return false;
    names.insert(name.symbol().text());
  }
  return true;
}

bool IsLineCondition(MappedStates& states, const resolve::Definition& definition) {
  const Uses& uses = states.uses().Of(definition.body);
  if (!definition.parameters.empty() || !uses.is_of_event()) return false;
  return uses.reads_event || states.evaluator().Holds(definition.body).ok();
}

// Also in a module that the mapping extends, and also if something applies it.
const resolve::Definition* AnyDefinition(const Program& module, std::string_view name) {
  const auto id = module.spec->FindDefinition(name);
  return id ? &module.spec->definition(*id) : nullptr;
}

// If other lines are errors: the place of the declaration, or else that of Mapping.
tla::Span ReadOtherLines(MappedStates& states, tla::Diagnostics& diagnostics) {
  const resolve::Definition* const definition = AnyDefinition(states.module(), "OtherLines");
  const tla::Span by_default = AnyDefinition(states.module(), "Mapping")->name_span;
  if (definition == nullptr) return by_default;
  std::string word;
  if (definition->parameters.empty() && definition->level == resolve::Level::kConstant) {
    const eval::Result<eval::Value> value = states.evaluator().Evaluate(definition->body);
    if (value.ok() && value.value().is_name()) word = value.value().symbol().text();
  }
  if (word == "error") return definition->name_span;
  if (word == "ignored") return {};
  if (states.uses().IsOwnText(definition->span) && !IsApplied(states.module(), definition)) {
    diagnostics.Add(DiagnosticKind::kLevel, definition->name_span,
                    {.found = R"(OtherLines is neither "error" nor "ignored")",
                     .expected = "it says what a line is that no rule takes and IgnoredLines does not describe"});
  }
  return by_default;
}

}  // namespace

const resolve::Definition* OptionalDefinition(const Program& module, std::string_view name) {
  const auto id = module.spec->FindDefinition(name);
  return id && module.spec->definition(*id).module == module.spec->name ? &module.spec->definition(*id) : nullptr;
}

const resolve::Definition* UnusedDefinition(const Program& module, std::string_view name) {
  const resolve::Definition* const definition = OptionalDefinition(module, name);
  return definition == nullptr || IsApplied(module, definition) ? nullptr : definition;
}

FieldReads ReadsOfDefinitions(const Program& module, std::initializer_list<std::string_view> names) {
  std::vector<ExprId> bodies;
  for (const std::string_view name : names) {
    if (const auto id = module.spec->FindDefinition(name)) bodies.push_back(module.Body(*id));
  }
  return bodies.empty() ? FieldReads() : FieldReads(module, bodies);
}

std::vector<std::pair<std::string, std::uint32_t>> ReadHidden(const Program& spec, MappedStates& states,
                                                              tla::Diagnostics& diagnostics) {
  std::vector<std::pair<std::string, std::uint32_t>> hidden;
  const resolve::Definition* const definition = OptionalDefinition(states.module(), "Hidden");
  if (definition == nullptr) return hidden;
  const auto fail = [&](const tla::Span& span, std::string found, std::string rule) {
    diagnostics.Add(DiagnosticKind::kLevel, span, {.found = std::move(found), .expected = std::move(rule)});
  };
  const Expr& e = states.module().expr(definition->body);
  if (e.kind != ExprKind::kRecord) {
    fail(e.span, "Hidden is no record",
         "it names actions and how often each may happen unreported between two events: [Renew |-> 3]");
    return hidden;
  }
  for (std::size_t i = 0; i < e.fields.size(); ++i) {
    const tla::Span& span = states.module().expr(e.operands[i]).span;
    if (spec.FindClaimable(e.fields[i]) == nullptr) {
      fail(span, e.fields[i] + " is no disjunct of Next", "only an action of " + spec.spec->name + " can be hidden");
      continue;
    }
    if (IsBuiltin(states.module().expr(e.operands[i]), resolve::Builtin::kNat)) {
      hidden.emplace_back(e.fields[i], kAnyTimes);
      continue;
    }
    constexpr std::int64_t kTimesMax = 1000;
    const auto times = states.evaluator().Evaluate(e.operands[i]);
    const bool is_number =
        times.ok() && times.value().is_int() && times.value().as_int() > 0 && times.value().as_int() <= kTimesMax;
    if (!is_number) {
      fail(span, "the bound of " + e.fields[i] + " is no number from 1 to 1000",
           "it says how often the action may happen between two events; Nat allows any number");
      continue;
    }
    hidden.emplace_back(e.fields[i], static_cast<std::uint32_t>(times.value().as_int()));
  }
  return hidden;
}

std::vector<std::string> ReadUnlogged(const Program& spec, MappedStates& states, tla::Diagnostics& diagnostics) {
  const Program& module = states.module();
  const resolve::Definition* const definition = UnusedDefinition(module, "Unlogged");
  FieldNames names;
  if (definition == nullptr || IsUsedByModel(module, definition) || !ReadFieldNames(states, *definition, names))
    return {};
  for (const std::string& name : names) {
    if (spec.FindClaimable(name) != nullptr) continue;
    diagnostics.Add(DiagnosticKind::kLevel, SpanOfString(module, *definition, name),
                    {.found = trace::QuotedString(name) + " is no action of Next",
                     .expected = "Unlogged names the actions of " + spec.spec->name + " that the log never shows"});
  }
  return {names.begin(), names.end()};
}

MappingAudit::Declarations ReadDeclarations(MappedStates& states, tla::Diagnostics& diagnostics) {
  const Program& module = states.module();
  MappingAudit::Declarations declarations;
  const auto fields_of = [&](std::initializer_list<std::string_view> names) {
    return ReadsOfDefinitions(module, names).names();
  };
  declarations.rule_reads = fields_of({"Mapping", "HiddenStep", "LogInit"});
  declarations.order_reads = DeclaresEntities(*module.spec)
                                 ? fields_of({"LogFields", "Entities", "EntityStart", "EntityDone", "EntityTick"})
                                 : fields_of({"LogFields"});
  const resolve::Definition* const tick = AnyDefinition(module, "EntityTick");
  if (tick != nullptr && !IsApplied(module, tick) &&
      (tick->module != module.spec->name || !DeclaresEntities(*module.spec))) {
    diagnostics.Add(
        DiagnosticKind::kLevel, tick->name_span,
        {.found = "EntityTick applies only in a mapping that defines Entities",
         .expected = tick->module != module.spec->name ? "move it from the specification to the mapping"
                                                       : "add Entities == {1} to check the whole log as one entity"});
  }
  const resolve::Definition* const unread = UnusedDefinition(module, "UnreadFields");
  if (unread != nullptr && !ReadFieldNames(states, *unread, declarations.unread)) {
    diagnostics.Add(DiagnosticKind::kLevel, unread->name_span,
                    {.found = "UnreadFields is no set of strings",
                     .expected = R"(it names the fields that are not compared on purpose: {"level", "state.term"})"});
  }
  declarations.other_lines = ReadOtherLines(states, diagnostics);
  const resolve::Definition* const ignored = declarations.other_lines.is_known()
                                                 ? AnyDefinition(module, "IgnoredLines")
                                                 : UnusedDefinition(module, "IgnoredLines");
  if (ignored == nullptr) return declarations;
  if (IsLineCondition(states, *ignored)) {
    declarations.ignored = ignored->body;
  } else if (states.uses().IsOwnText(ignored->span) && !IsApplied(module, ignored)) {
    diagnostics.Add(DiagnosticKind::kLevel, ignored->name_span,
                    {.found = "IgnoredLines is no condition about `event`",
                     .expected = R"(it is true of the lines that are not checked on purpose: event.op = "ping")"});
  }
  return declarations;
}

}  // namespace kelpie::observe
