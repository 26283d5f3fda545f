#include "checker/observe/mapping_uses.h"

#include <algorithm>
#include <utility>

#include "tla/resolve/expr_parts.h"

namespace kelpie::observe {

using eval::Value;
using resolve::Expr;
using resolve::ExprKind;

const Value* FieldPath::In(const Value& event) const {
  const Value* at = &event;
  for (std::size_t i = 0; i < names.size() && at != nullptr; ++i)
    at = at->is_function() ? at->Apply(names[i]) : nullptr;
  return at;
}

std::string FieldPath::Text() const {
  std::string text;
  for (const Value& name : names) text += (text.empty() ? "" : ".") + std::string(name.symbol().text());
  return text;
}

UseFinder::UseFinder(const Program& spec, const Program& module) : module_(module) {
  for (const resolve::Variable& variable : module.spec->variables) {
    const auto in_spec = spec.spec->FindVariable(variable.name);
    spec_slots_.push_back(in_spec ? in_spec->index : 0);
    kinds_.push_back(variable.name == "event" || !in_spec ? Slot::kEvent
                     : spec.IsCarried(in_spec->index)     ? Slot::kOwn
                                                          : Slot::kSpec);
  }
  // A file belongs to the mapping if it defines a top-level name that the specification lacks.
  for (const auto& [name, id] : module.spec->top_level) {
    const resolve::Definition& definition = module.spec->definition(id);
    if (definition.copy == resolve::Definition::Copy::kNone && !spec.spec->FindDefinition(name))
      own_files_.insert(definition.span.file.index);
  }
}

std::vector<std::uint32_t> UseFinder::SlotsOf(Slot kind) const {
  std::vector<std::uint32_t> slots;
  for (std::uint32_t slot = 0; slot < kinds_.size(); ++slot) {
    if (kinds_[slot] == kind) slots.push_back(slot);
  }
  return slots;
}

bool UseFinder::IsOwn(resolve::DefinitionId id) const {
  const resolve::Definition& definition = module_.spec->definition(id);
  return IsOwnText(definition.span) && definition.copy == resolve::Definition::Copy::kNone &&
         !module_.overrides.contains(id.index);
}

std::optional<FieldPath> UseFinder::PathOf(ExprId id) const {
  const Expr& e = module_.expr(id);
  if (e.kind == ExprKind::kVariable && module_.spec->variables[e.variable.index].name == "event")
    return FieldPath{{}, e.span};
  if (e.kind == ExprKind::kApply && e.operands.empty() && IsOwn(e.definition) &&
      !module_.spec->definition(e.definition).is_recursive)
    return PathOf(module_.Body(e.definition));
  const bool is_indexed = e.kind == ExprKind::kFunctionApply && module_.expr(e.operands[1]).kind == ExprKind::kString;
  if (e.kind != ExprKind::kField && !is_indexed) return std::nullopt;
  std::optional<FieldPath> path = PathOf(e.operands[0]);
  if (!path) return std::nullopt;
  path->names.push_back(Value::String(is_indexed ? module_.expr(e.operands[1]).text : e.text));
  path->inner_spans.push_back(std::exchange(path->span, e.span));
  return path;
}

void UseFinder::NoteVariable(std::uint32_t slot, bool is_primed, Uses& uses) const {
  switch (KindOf(slot)) {
    case Slot::kSpec:
      uses.state.insert(slot);
      uses.primes = uses.primes || is_primed;
      break;
    case Slot::kOwn: (is_primed ? uses.own_primed : uses.own).insert(slot); break;
    case Slot::kEvent: uses.reads_event = true; break;
    case Slot::kBound: uses.bound.insert(slot); break;
  }
}

void UseFinder::Visit(ExprId id, bool is_primed, Seen& seen, Uses& uses) const {
  if (!id.is_valid() || !seen.emplace(id, is_primed).second) return;
  const Expr& e = module_.expr(id);
  if (std::optional<FieldPath> path = PathOf(id)) {
    uses.reads_event = true;
    uses.reads_whole_event = uses.reads_whole_event || path->names.empty();
    if (!path->names.empty()) uses.fields.push_back(std::move(*path));
    return;
  }
  const auto visit_body = [&](std::optional<resolve::DefinitionId> definition) {
    if (definition && !module_.IsReplacedByValue(*definition)) Visit(module_.Body(*definition), is_primed, seen, uses);
  };
  switch (e.kind) {
    case ExprKind::kVariable: return NoteVariable(e.variable.index, is_primed, uses);
    case ExprKind::kPrime: return Visit(e.operands[0], true, seen, uses);
    case ExprKind::kUnchanged:
    case ExprKind::kSquareAction:
    case ExprKind::kAngleAction: Visit(e.operands.back(), true, seen, uses); break;
    case ExprKind::kEnabled: {
      Seen inner_seen;
      Uses inner;
      Visit(e.operands[0], false, inner_seen, inner);
      for (const std::uint32_t slot : SlotsOf(Slot::kSpec)) NoteVariable(slot, is_primed, uses);
      for (const std::uint32_t slot : inner.own) NoteVariable(slot, is_primed, uses);
      uses.bound.merge(inner.bound);
      uses.fields.insert(uses.fields.end(), inner.fields.begin(), inner.fields.end());
      uses.reads_event = uses.reads_event || inner.reads_event;
      uses.reads_whole_event = uses.reads_whole_event || inner.reads_whole_event;
      return;
    }
    case ExprKind::kChoose: uses.has_choose = uses.has_choose || IsOwnText(e.span); break;
    case ExprKind::kCompose:
      if (IsOwnText(e.span)) uses.composition = e.span;
      break;
    case ExprKind::kConstant:
      if (const auto given = module_.model->constants.find(e.constant); given != module_.model->constants.end())
        visit_body(given->second.definition);
      break;
    case ExprKind::kBuiltin:
    case ExprKind::kBuiltinRef:
      if (e.builtin == resolve::Builtin::kRepeat) uses.composition = e.span;
      if (const auto* replaced = module_.Replaces(e.builtin, e.is_instanced)) visit_body(replaced->definition);
      break;
    default:
      if (e.definition.is_valid()) visit_body(e.definition);
  }
  resolve::ForEachPart(e, [&](ExprId part) { Visit(part, is_primed, seen, uses); });
}

const Uses& UseFinder::Of(ExprId id) {
  const auto [known, is_new] = known_.try_emplace(id.index);
  Uses& uses = known->second;
  if (!is_new) return uses;
  Seen seen;
  Visit(id, false, seen, uses);
  uses.path = PathOf(id);
  // An operator may prime its parameter, which only the level of the application shows.
  if (module_.expr(id).level >= resolve::Level::kAction && !uses.state.empty() && uses.own_primed.empty())
    uses.primes = true;
  return uses;
}

}  // namespace kelpie::observe
