#include "checker/init/spec/variables.h"

#include <algorithm>

#include "checker/init/log/log_sample.h"
#include "checker/init/proposal/names.h"
#include "checker/program/formula_parts.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

void AddKey(const program::Program& program, ExprId set, Variable& variable) {
  Parameter described;
  DescribeSet(program, set, described);
  variable.keys.push_back(described.domain);
}

// From `variable = term` or `variable \in term` in Init.
void DescribeFirstValue(const program::Program& program, const program::Term& term, Variable& variable) {
  const Expr* const e = term.expr;
  if (term.Is(ExprKind::kFunction) && e->bounds.size() == 1 && e->bounds[0].locals.size() == 1) {
    variable.is_local |= program.spec->local_names[e->bounds[0].locals[0].index] == "self";
    AddKey(program, e->bounds[0].set, variable);
    DescribeFirstValue(program, term[0], variable);
  } else if (term.Is(ExprKind::kFunctionSet)) {
    AddKey(program, e->operands[0], variable);
    DescribeFirstValue(program, term[1], variable);
  } else if (term.Is(ExprKind::kSetFilter) || term.Is(ExprKind::kIf) || term.Is(ExprKind::kCase)) {
    DescribeFirstValue(program, term[1], variable);
  } else if (term.Is(ExprKind::kInt) && e->text.empty()) {
    variable.initial = std::to_string(e->integer);
  } else if (term.Is(ExprKind::kString)) {
    variable.initial = LiteralOf(trace::Value::String(e->text)).value_or("");
  } else if (term.Is(ExprKind::kConstant)) {
    variable.initial_constant = e->constant;
  }
}

void DescribeInit(const program::Program& program, const program::Term& term, std::set<std::uint32_t>& described,
                  std::vector<Variable>& variables) {
  if (!term.Is(Builtin::kEqual) && !term.Is(Builtin::kIn)) {
    for (const program::Term* part : term.parts) DescribeInit(program, *part, described, variables);
  } else if (term[0].Is(ExprKind::kVariable) && described.insert(term[0].expr->variable.index).second) {
    DescribeFirstValue(program, term[1], variables[term[0].expr->variable.index]);
  }
}

Elements ElementsOfType(const resolve::ResolvedSpec& spec, const observe::ValueType* type) {
  using enum Elements::Form;
  if (type == nullptr || (TypeOf(type) != Type::kSet && TypeOf(type) != Type::kSequence)) return {};
  const Elements::Form form = TypeOf(type) == Type::kSet ? kSet : FieldTypesOf(type->key).empty() ? kSequence : kBag;
  const observe::ValueType* const element = form == kSet ? type->element : form == kBag ? type->key : type->item;
  Elements elements{form, TypeOf(element), FieldTypesOf(element)};
  const auto is_field = [&](const std::string& name) { return elements.fields.contains(name); };
  for (ExprId id{0}; id.index < spec.exprs.size(); ++id.index) {
    if (spec.expr(id).kind == ExprKind::kRecord && std::ranges::all_of(spec.expr(id).fields, is_field))
      elements.constructors.push_back(id);
  }
  return elements;
}

// Returns the fields of the variable's records.
std::vector<Variable> DescribeType(const resolve::ResolvedSpec& spec, const observe::ValueType* type,
                                   Variable& variable) {
  for (Domain& key : variable.keys) {
    if (type == nullptr) return {};
    key.type = TypeOf(type->key);
    type = type->item;
  }
  // A variable that begins as "none" may later hold the elements of a constant that the log gives.
  variable.type = IsNameOfNothing(variable.initial) ? Type::kUnknown : TypeOf(type);
  const std::string first = variable.initial_constant ? spec.constants[variable.initial_constant->index].name : "nil";
  const bool has_only_model_values = type != nullptr && (type->kinds & ~observe::ValueType::kModelValue) == 0;
  if (has_only_model_values && !IsNameOfNoValue(first)) variable.type = Type::kName;
  variable.elements = ElementsOfType(spec, type);
  std::vector<Variable> fields;
  for (const auto& [name, of_field] : FieldTypesOf(type))
    fields.push_back({variable.name, variable.keys, of_field, "", false, variable.slots, name});
  return fields;
}

}  // namespace

std::string Variable::TextAt(const std::vector<std::string>& index, bool is_primed) const {
  const std::string prime = is_primed ? "'" : "";
  if (is_operator) return name + (index.empty() ? "" : "(" + trace::Joined(index) + ")") + prime;
  return name + prime + (index.empty() ? "" : "[" + trace::Joined(index, "][") + "]") +
         (field.empty() ? "" : "." + field);
}

bool Variable::IsWrittenBy(const Action& action) const {
  return std::ranges::any_of(slots, [&](std::uint32_t slot) { return action.written.contains(slot); });
}

std::vector<Variable> VariablesOf(const program::Program& program, observe::TypeInference& types) {
  const resolve::ResolvedSpec& spec = *program.spec;
  std::vector<Variable> variables;
  variables.reserve(spec.variables.size());
  for (const resolve::Variable& variable : spec.variables) variables.push_back({variable.name, {}});
  program::TermExpander expander(program);
  std::set<std::uint32_t> described;
  for (const ExprId init : program.init) DescribeInit(program, expander.Expand(init), described, variables);
  for (std::uint32_t slot = 0; slot < spec.variables.size(); ++slot) {
    variables[slot].slots = {slot};
    std::ranges::move(DescribeType(spec, types.OfVariable(slot), variables[slot]), std::back_inserter(variables));
  }
  for (const auto& [name, id] : spec.top_level) {
    const resolve::Definition& definition = spec.definition(id);
    const bool is_plain =
        definition.parameters.empty() || (definition.parameters.size() == 1 && definition.parameters[0].arity == 0);
    if (definition.level != resolve::Level::kState || !is_plain || !std::ranges::all_of(name, IsWordCharacter) ||
        spec.expr(definition.body).kind == ExprKind::kAnd)
      continue;
    variables.push_back({name, std::vector<Domain>(definition.parameters.size()), Type::kUnknown, "", true});
    const std::vector<bool> is_read = program::VariablesRead(program, definition.body);
    for (std::uint32_t slot = 0; slot < is_read.size(); ++slot) {
      if (is_read[slot]) variables.back().slots.insert(slot);
    }
  }
  return variables;
}

std::set<std::string> WordsOfSpec(const program::Program& program) {
  std::set<std::string> words(program.model->words.begin(), program.model->words.end());
  for (const Expr& e : program.spec->exprs) {
    if (e.kind == ExprKind::kString) words.insert(e.text);
  }
  return words;
}

std::string NameOfNothing(const resolve::ResolvedSpec& spec) {
  for (const resolve::Constant& constant : spec.constants) {
    if (constant.arity == 0 && IsNameOfNothing(constant.name)) return constant.name;
  }
  for (const auto& [name, id] : spec.top_level) {
    const resolve::Definition& definition = spec.definition(id);
    if (definition.parameters.empty() && definition.level == resolve::Level::kConstant && IsNameOfNothing(name))
      return name;
  }
  return "";
}

}  // namespace kelpie::init
