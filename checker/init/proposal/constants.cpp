#include "checker/init/proposal/constants.h"

#include <algorithm>
#include <map>
#include <optional>

#include "checker/init/proposal/names.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

using Literals = std::map<std::string, trace::Value>;  // by their TLA+ text
using TermKind = resolve::ModelTerm::Kind;

// What the fields that are paired with parameters show of one constant.
struct Sightings {
  Literals elements;
  std::optional<std::int64_t> greatest;
  std::string field;
  std::vector<std::string> sources;  // the fields that gave the elements
  std::vector<FieldValues> fields;
  std::int64_t overhang = 0;   // as in Domain
  bool is_of_process = false;  // the values name processes, or the keys of a variable
};

void AddLiteral(const trace::Value& value, Literals& literals) {
  if (const std::optional<std::string> literal = LiteralOf(value)) literals.emplace(*literal, value);
}

trace::Value SetOf(const Literals& literals) {
  std::vector<trace::Value> elements;
  for (const auto& [literal, value] : literals) elements.push_back(value);
  std::ranges::stable_sort(elements, {}, &trace::Value::as_int);
  return trace::Value::Set(std::move(elements));
}

void AddSighting(const FieldValues& values, const Domain& domain, Sightings& seen) {
  const Column& column = *values.column;
  const std::optional<Column>* const file = values.kind != nullptr ? &values.kind->file : nullptr;
  const bool is_file = file != nullptr && *file && (&column == &**file || &column == (*file)->as_integer.get());
  const std::string field = is_file ? "the file names" : column.path.empty() ? "the text" : column.expression;
  if (seen.field.empty()) {
    seen.field = field;
    seen.overhang = domain.overhang;
  }
  if (seen.overhang != domain.overhang) return;
  seen.fields.push_back(values);
  const auto is_seen = [&](const std::string& literal) { return seen.elements.contains(literal); };
  if (!domain.constant) {
    seen.greatest = std::max(seen.greatest, GreatestOf(column));
  } else if (!std::ranges::all_of(column.DistinctScalars(), is_seen)) {
    for (const auto& [line, value] : column.values) AddLiteral(value, seen.elements);
    if (std::ranges::count(seen.sources, field) == 0) seen.sources.push_back(field);
  }
}

void AddSightings(const std::vector<Rule>& rules, std::map<resolve::ConstantId, Sightings>& all) {
  for (const Rule& rule : rules) {
    if (!rule.is_active()) continue;
    for (std::size_t i = 0; i < rule.arguments.size(); ++i) {
      const Domain& domain = rule.action->parameters[i].domain;
      const Column* const column = rule.arguments[i].whole;
      const std::optional<resolve::ConstantId> constant = domain.constant ? domain.constant : domain.upper_bound;
      if (column == nullptr || !constant) continue;
      AddSighting({rule.kind, column}, domain, all[*constant]);
      all[*constant].is_of_process |= rule.action->parameters[i].name == "self" || IsNodeName(*column);
    }
    for (const auto& [constant, values] : rule.keys) AddSighting(values, {.constant = constant}, all[constant]);
    AddSightings(rule.others, all);
  }
  for (const Rule& rule : rules) {
    for (const auto& [constant, values] : rule.later_elements)
      AddSighting(values, {.constant = constant}, all[constant]);
  }
}

// The value of a term, with the scalars that `renamed` has replaced.
trace::Value ValueOf(const resolve::ModelTerm& term, const Literals& renamed = {}) {
  if (term.kind == TermKind::kSet) {
    std::vector<trace::Value> elements;
    for (const resolve::ModelTerm& element : term.elements) {
      trace::Value value = ValueOf(element, renamed);
      if (std::ranges::count(elements, value) == 0) elements.push_back(std::move(value));
    }
    return trace::Value::Set(std::move(elements));
  }
  trace::Value value = trace::Value::String(term.text);
  if (term.kind == TermKind::kInt)
    value = term.text.empty() ? trace::Value::Int(term.integer) : trace::Value::BigInt(term.text);
  if (term.kind == TermKind::kBool) value = trace::Value::Bool(term.integer != 0);
  if (term.kind == TermKind::kModelValue) value = trace::Value::Model(term.text);
  const auto found = renamed.find(LiteralOf(value).value_or(""));
  return found == renamed.end() ? value : found->second;
}

std::optional<ConstantProposal> FromElements(const program::Program& program, resolve::ConstantId constant,
                                             Sightings seen) {
  const std::set<std::string> listed = ListedElements(program, constant);
  const auto known = std::ranges::count_if(seen.elements, [&](const auto& one) { return listed.contains(one.first); });
  const bool is_covered = static_cast<std::size_t>(known) == seen.elements.size();
  // A set of numbers that name nothing is a limit, such as the permitted amounts.
  if (is_covered && !seen.is_of_process && !listed.begin()->starts_with('"')) return std::nullopt;
  const std::string& name = program.spec->constants[constant.index].name;
  ConstantOrigin origin{ConstantOrigin::Form::kAll, seen.fields};
  const std::string sources = trace::Joined(seen.sources, " and ");
  if (known == 0) return ConstantProposal{name, SetOf(seen.elements), "the values of " + sources, origin};
  origin.base = ValueOf(*ModelOf(program, constant)->term);
  for (const trace::Value& element : origin.base.elements())
    seen.elements.insert_or_assign(LiteralOf(element).value_or(""), element);
  return ConstantProposal{name, SetOf(seen.elements), "the model's values and those of " + sources, origin, is_covered};
}

// If a set of names got other elements, the constants that mention the former ones follow: first for first, and so on.
void RenameInOtherConstants(const program::Program& program, std::vector<ConstantProposal>& proposals) {
  Literals renamed;
  for (const ConstantProposal& proposal : proposals) {
    const std::optional<resolve::ConstantId> constant = program.spec->FindConstant(proposal.name);
    const std::vector<trace::Value>& elements = proposal.value.elements();
    if (!constant || elements.empty()) continue;
    std::size_t index = 0;
    for (const std::string& former : ListedElements(program, *constant)) {
      const bool is_kept = std::ranges::any_of(elements, [&](const auto& one) { return LiteralOf(one) == former; });
      if (!is_kept && former.front() == '"') renamed.emplace(former, elements[index++ % elements.size()]);
    }
  }
  for (const auto& [constant, model] : program.model->constants) {
    const std::string& name = program.spec->constants[constant.index].name;
    if (!model.term || std::ranges::count(proposals, name, &ConstantProposal::name) > 0) continue;
    trace::Value value = ValueOf(*model.term, renamed);
    if (value == ValueOf(*model.term)) continue;
    // These names must then stay in their sets, also for a log that lacks them.
    for (ConstantProposal& proposal : proposals) {
      if (proposal.origin.base.is_unknown()) proposal.origin.base = proposal.value;
    }
    proposals.push_back({name, std::move(value), "the model's value with the log's names, taken in order"});
  }
}

// A field with the constant's name and one value in the whole log, as a first line often has.
std::optional<ConstantProposal> FromNamedField(const std::string& name, bool has_value,
                                               const std::vector<Column>& columns) {
  for (const Column& column : columns) {
    const bool is_header = column.values.size() == 1 && column.values.begin()->first == 0;
    if (column.position > 0 ||
        (has_value && !is_header ? column.name != name : Similarity(column.name, name) < kSameName))
      continue;
    const trace::Value& first = column.values.begin()->second;
    if (!std::ranges::all_of(column.values, [&](const auto& entry) { return entry.second == first; })) continue;
    const auto stated = [&](const trace::Value& value) {
      return ConstantProposal{
          name, value, column.expression, {ConstantOrigin::Form::kStated, {{nullptr, &column}}, value}};
    };
    if (first.kind() == trace::ValueKind::kInt || first.kind() == trace::ValueKind::kBool) return stated(first);
    Literals elements;
    for (const trace::Value& element : first.elements()) AddLiteral(element, elements);
    if (!elements.empty() && elements.size() == first.elements().size()) return stated(SetOf(elements));
  }
  return std::nullopt;
}

// Whether the specification only compares and stores the constant, so that a model value can stand for it.
bool IsOnlyAName(const resolve::ResolvedSpec& spec, resolve::ConstantId constant) {
  using resolve::ExprKind;
  if (spec.constants[constant.index].arity > 0) return false;
  return std::ranges::none_of(spec.exprs, [&](const resolve::Expr& e) {
    const auto is_it = [&](resolve::ExprId id) {
      return id.is_valid() && spec.expr(id).kind == ExprKind::kConstant && spec.expr(id).constant == constant;
    };
    if (std::ranges::any_of(e.bounds, is_it, &resolve::Bound::set)) return true;
    if (e.operands.empty()) return false;
    if (e.kind == ExprKind::kBuiltin) {
      if (e.builtin == resolve::Builtin::kIn || e.builtin == resolve::Builtin::kNotIn) return is_it(e.operands[1]);
      if (e.builtin == resolve::Builtin::kEqual || e.builtin == resolve::Builtin::kNotEqual) return false;
    }
    if (e.kind == ExprKind::kIf || e.kind == ExprKind::kFunctionApply) return is_it(e.operands[0]);
    const bool stores = e.kind == ExprKind::kSetEnumeration || e.kind == ExprKind::kRecord ||
                        e.kind == ExprKind::kTuple || e.kind == ExprKind::kFunction || e.kind == ExprKind::kApply;
    return !stores && std::ranges::any_of(e.operands, is_it);
  });
}

std::optional<ConstantProposal> ProposeConstant(const program::Program& program, resolve::ConstantId constant,
                                                const Sightings& seen, const std::vector<Column>& columns) {
  const std::string& name = program.spec->constants[constant.index].name;
  const resolve::Replacement* const model = ModelOf(program, constant);
  if (model != nullptr && !model->term) return std::nullopt;
  if (program.spec->constants[constant.index].arity == 0) {
    if (auto named = FromNamedField(name, model != nullptr, columns)) {
      const bool is_set = model != nullptr ? model->term->kind == TermKind::kSet : !seen.elements.empty();
      named->is_as_in_model = model != nullptr && named->value == ValueOf(*model->term);
      const auto is_argument = [&](const FieldValues& one) { return one.column->expression == named->reason; };
      if ((!is_set || named->value.kind() == trace::ValueKind::kSet) && std::ranges::none_of(seen.fields, is_argument))
        return named;
    }
  }
  if (!seen.elements.empty()) return FromElements(program, constant, seen);
  // Only a bound that keeps the model small is raised. A log that exceeds another one may show a bug.
  if (seen.greatest && (model == nullptr || seen.is_of_process || HasWord(name, {"max"}))) {
    const std::int64_t needed = *seen.greatest - seen.overhang;
    const std::int64_t least = model != nullptr ? model->term->integer : needed;
    // A bound that this log respects may be a rule of the protocol, such as the number of attempts.
    if (model != nullptr && needed <= least && !seen.is_of_process) return std::nullopt;
    // Any log may say how many processes it has. One that set its own bound could never exceed it.
    const ConstantOrigin origin{ConstantOrigin::Form::kGreatest,
                                seen.is_of_process ? seen.fields : std::vector<FieldValues>(), trace::Value::Int(least),
                                -seen.overhang};
    return ConstantProposal{name, trace::Value::Int(std::max(needed, least)), "by the greatest value of " + seen.field,
                            origin, model != nullptr && needed <= least};
  }
  if (model != nullptr) return std::nullopt;
  if (IsOnlyAName(*program.spec, constant) && !HasWord(name, {"max", "min", "init", "initial", "limit"}))
    return ConstantProposal{name, trace::Value::Model(name), "a model value"};
  return ConstantProposal{name, {}, "the log does not show it"};
}

// A string in a set becomes the model value of that name, unless the name is no identifier or the specification has it.
trace::Value WithModelValues(const trace::Value& set, const resolve::ResolvedSpec& spec) {
  std::vector<trace::Value> elements = set.elements();
  for (trace::Value& element : elements) {
    const std::string name = element.text();
    const bool is_identifier = !name.empty() && std::ranges::all_of(name, IsWordCharacter) && !IntegerOf(name);
    if (element.kind() == trace::ValueKind::kString && is_identifier && FreshName(spec, name) == name)
      element = trace::Value::Model(name);
  }
  return set.kind() == trace::ValueKind::kSet ? trace::Value::Set(std::move(elements)) : set;
}

}  // namespace

std::vector<ConstantProposal> ProposeConstants(const program::Program& program, const std::vector<Variable>& variables,
                                               const std::vector<Column>& columns, const std::vector<Rule>& rules,
                                               bool names_model_values) {
  std::map<resolve::ConstantId, Sightings> sightings;
  AddSightings(rules, sightings);
  for (const Variable& variable : variables) {
    for (const Domain& key : variable.keys) {
      if (key.constant) sightings[*key.constant].is_of_process = true;
    }
  }
  std::vector<ConstantProposal> proposals;
  for (resolve::ConstantId id{0}; id.index < program.spec->constants.size(); ++id.index) {
    std::optional<ConstantProposal> proposal = ProposeConstant(program, id, sightings[id], columns);
    if (!proposal) continue;
    if (ModelTextOf(proposal->value).find('\\') != std::string::npos)
      proposal = {proposal->name, {}, "a model file has no escapes for " + proposal->reason + "; use a definition"};
    if (names_model_values) proposal->value = WithModelValues(proposal->value, *program.spec);
    proposals.push_back(std::move(*proposal));
  }
  RenameInOtherConstants(program, proposals);
  return proposals;
}

std::optional<std::int64_t> GreatestOf(const Column& column) {
  constexpr std::int64_t kSizeMax = INT64_MAX / 4;  // so that an offset can be added
  std::optional<std::int64_t> greatest;
  for (const auto& [line, value] : (column.as_integer ? *column.as_integer : column).values) {
    if (value.kind() == trace::ValueKind::kInt)
      greatest = std::max(greatest, std::optional(std::clamp(value.as_int(), -kSizeMax, kSizeMax)));
  }
  return greatest;
}

std::string ModelTextOf(const trace::Value& value) {
  if (value.kind() == trace::ValueKind::kModelValue) return value.text();
  if (value.kind() != trace::ValueKind::kSet) return LiteralOf(value).value_or("");
  return "{" + trace::Joined(value.elements(), ", ", ModelTextOf) + "}";
}

}  // namespace kelpie::init
