#include "checker/observe/mapping/mapping_uses.h"

#include <utility>

#include "checker/observe/follow_path.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/text.h"

namespace kelpie::observe {

using eval::Value;
using resolve::Expr;
using resolve::ExprKind;

const Value* FieldPath::In(const Value& event) const { return Follow(event, names); }

std::string FieldPath::Text() const {
  return trace::Joined(names, ".", [](const Value& name) { return name.symbol().text(); });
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

Value UseFinder::LiteralKey(ExprId id) const {
  const Expr& e = module_.expr(id);
  if (e.kind == ExprKind::kString) return Value::String(e.text);
  if (!IsBuiltin(e, resolve::Builtin::kLogWord)) return Value::Unset();
  const Value text = LiteralKey(e.operands[0]);
  const bool is_word = !text.is_unset() && module_.log_words->model_values.contains(text.symbol().text());
  return is_word ? Value::ModelValue(text.symbol().text()) : text;
}

std::optional<FieldPath> UseFinder::PathOf(ExprId id) const {
  const Expr& e = module_.expr(id);
  if (e.kind == ExprKind::kVariable && module_.spec->variables[e.variable.index].name == "event")
    return FieldPath{{}, e.span};
  if (e.kind == ExprKind::kApply && e.operands.empty() && IsOwn(e.definition) &&
      !module_.spec->definition(e.definition).is_recursive)
    return PathOf(module_.Body(e.definition));
  const bool is_indexed = e.kind == ExprKind::kFunctionApply && !LiteralKey(e.operands[1]).is_unset();
  if (e.kind != ExprKind::kField && !is_indexed) return std::nullopt;
  std::optional<FieldPath> path = PathOf(e.operands[0]);
  if (!path) return std::nullopt;
  path->names.push_back(is_indexed ? LiteralKey(e.operands[1]) : Value::String(e.text));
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

// An operator may prime its parameter, and then primes the variables in its argument.
struct UseFinder::Walk {
  std::set<std::pair<ExprId, bool>> seen;
  std::set<resolve::LocalId> primed;                           // parameters
  std::vector<std::pair<resolve::LocalId, ExprId>> arguments;  // each with its parameter
  // Any operator that is passed may be the one that an operator parameter applies. Both are by position.
  std::vector<std::pair<std::size_t, resolve::LocalId>> passed_parameters;
  std::vector<std::pair<std::size_t, ExprId>> passed_arguments;
};

void UseFinder::NoteArguments(const Expr& e, Walk& walk) const {
  if (e.kind == ExprKind::kApplyLocal) {
    for (std::size_t i = 0; i < e.operands.size(); ++i) walk.passed_arguments.emplace_back(i, e.operands[i]);
  } else if (e.kind == ExprKind::kLambda) {
    for (std::size_t i = 0; i < e.bounds[0].locals.size(); ++i)
      walk.passed_parameters.emplace_back(i, e.bounds[0].locals[i]);
  } else if (e.definition.is_valid()) {
    const auto& parameters = module_.spec->definition(module_.Effective(e.definition)).parameters;
    for (std::size_t i = 0; i < parameters.size(); ++i) {
      if (i < e.operands.size()) walk.arguments.emplace_back(parameters[i].local, e.operands[i]);
      if (e.kind == ExprKind::kOperatorRef) walk.passed_parameters.emplace_back(i, parameters[i].local);
    }
  }
}

void UseFinder::VisitWhole(ExprId id, Uses& uses) const {
  Walk walk;
  Visit(id, false, walk, uses);
  for (std::size_t count = 0; std::exchange(count, walk.primed.size()) != walk.primed.size();) {
    std::vector<ExprId> primed;
    for (const auto& [parameter, argument] : walk.arguments) {
      if (walk.primed.contains(parameter)) primed.push_back(argument);
    }
    for (const auto& [position, parameter] : walk.passed_parameters) {
      for (const auto& [at, argument] : walk.passed_arguments) {
        if (at == position && walk.primed.contains(parameter)) primed.push_back(argument);
      }
    }
    for (const ExprId argument : primed) Visit(argument, true, walk, uses);
  }
}

void UseFinder::Visit(ExprId id, bool is_primed, Walk& walk, Uses& uses) const {
  if (!id.is_valid() || !walk.seen.emplace(id, is_primed).second) return;
  const Expr& e = module_.expr(id);
  NoteArguments(e, walk);
  if (e.kind == ExprKind::kLocal && is_primed) walk.primed.insert(e.local);
  if (std::optional<FieldPath> path = PathOf(id)) {
    uses.reads_event = true;
    uses.reads_whole_event = uses.reads_whole_event || path->names.empty();
    if (!path->names.empty()) uses.fields.push_back(std::move(*path));
    return;
  }
  const auto visit_body = [&](std::optional<resolve::DefinitionId> definition) {
    if (definition && !module_.IsReplacedByValue(*definition)) Visit(module_.Body(*definition), is_primed, walk, uses);
  };
  switch (e.kind) {
    case ExprKind::kVariable: return NoteVariable(e.variable.index, is_primed, uses);
    case ExprKind::kPrime: return Visit(e.operands[0], true, walk, uses);
    case ExprKind::kUnchanged:
    case ExprKind::kSquareAction:
    case ExprKind::kAngleAction: Visit(e.operands.back(), true, walk, uses); break;
    case ExprKind::kEnabled: {
      uses.has_enabled = true;
      Uses inner;
      VisitWhole(e.operands[0], inner);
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
      if (const auto* replaced = module_.Replaces(e.constant)) visit_body(replaced->definition);
      break;
    case ExprKind::kBuiltin:
    case ExprKind::kBuiltinRef:
      if (e.builtin == resolve::Builtin::kRepeat) uses.composition = e.span;
      if (const auto* replaced = module_.Replaces(e.builtin, e.is_instanced)) visit_body(replaced->definition);
      break;
    default:
      if (e.definition.is_valid()) visit_body(e.definition);
  }
  resolve::ForEachPart(e, [&](ExprId part) { Visit(part, is_primed, walk, uses); });
}

const Uses& UseFinder::Of(ExprId id) {
  const auto [known, is_new] = known_.try_emplace(id.index);
  Uses& uses = known->second;
  if (!is_new) return uses;
  VisitWhole(id, uses);
  uses.path = PathOf(id);
  return uses;
}

}  // namespace kelpie::observe
