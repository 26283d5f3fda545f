#include "checker/init/spec/actions.h"

#include <algorithm>
#include <map>

#include "checker/init/log/log_sample.h"
#include "checker/init/proposal/names.h"
#include "checker/program/formula_parts.h"
#include "tla/resolve/expr_parts.h"
#include "trace/value/text.h"

namespace kelpie::init {

namespace {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;

// The end of an interval, as in 0..N-1.
void DescribeEnd(const program::Program& program, ExprId end, Parameter& parameter) {
  program::TermExpander expander(program);
  const program::Term* term = &expander.Expand(end);
  for (; (term->Is(Builtin::kPlus) || term->Is(Builtin::kMinus)) && (*term)[1].Is(ExprKind::kInt); term = &(*term)[0])
    parameter.domain.overhang += (term->Is(Builtin::kPlus) ? 1 : -1) * (*term)[1].expr->integer;
  if (!term->Is(ExprKind::kConstant)) return;
  parameter.domain.upper_bound = term->expr->constant;
  parameter.aliases.push_back(program.spec->constants[term->expr->constant.index].name);
}

void DescribeBody(const resolve::ResolvedSpec& spec, const program::Term& term, bool is_primed, Action& action) {
  if (term.Is(ExprKind::kString)) action.words.insert(term.expr->text);
  if (term.Is(ExprKind::kConstant)) action.words.insert(spec.constants[term.expr->constant.index].name);
  if (is_primed && term.Is(ExprKind::kVariable)) action.written.insert(term.expr->variable.index);
  if (term.level == resolve::Level::kAction) action.written.insert(term.variables.begin(), term.variables.end());
  for (const program::Term* part : term.parts)
    DescribeBody(spec, *part, is_primed || term.Is(ExprKind::kPrime), action);
}

std::set<std::string> ListedLiterals(const program::Program& program, const Expr& enumeration) {
  std::set<std::string> listed;
  for (const ExprId operand : enumeration.operands) {
    const Expr& e = program.expr(operand);
    std::optional<std::string> literal;
    if (e.kind == ExprKind::kString) literal = LiteralOf(trace::Value::String(e.text));
    if (e.kind == ExprKind::kInt) literal = e.text.empty() ? std::to_string(e.integer) : e.text;
    if (!literal) return {};
    listed.insert(*literal);
  }
  return listed;
}

std::set<std::string> SelectedFields(const program::Program& program, ExprId body, resolve::LocalId parameter) {
  std::set<std::string> fields;
  program::WalkExprs(*program.spec, {body}, [&](const Expr& e, std::vector<ExprId>& open) {
    if (e.kind == ExprKind::kField) {
      const Expr& record = program.expr(e.operands.front());
      if (record.kind == ExprKind::kLocal && record.local == parameter) fields.insert(e.text);
    }
    resolve::ForEachPart(e, [&](ExprId part) { open.push_back(part); });
  });
  return fields;
}

// The fields that every record with the selected ones has, among those that the specification builds.
std::set<std::string> WithSiblingFields(const resolve::ResolvedSpec& spec, const std::set<std::string>& selected) {
  std::optional<std::set<std::string>> common;
  for (const Expr& e : spec.exprs) {
    if (selected.empty() || e.kind != ExprKind::kRecord) continue;
    const std::set<std::string> fields(e.fields.begin(), e.fields.end());
    if (!std::ranges::includes(fields, selected)) continue;
    if (!common) common = fields;
    std::erase_if(*common, [&](const std::string& field) { return !fields.contains(field); });
  }
  return common.value_or(selected);
}

// The argument of a label is also known by the name of its process.
void NameProcesses(std::vector<Action>& actions) {
  for (const Action& process : actions) {
    for (Action& part : actions) {
      const bool has_self =
          process.parameters.size() == 1 && part.parameters.size() == 1 && part.parameters[0].name == "self";
      if (has_self && !process.is_leaf && std::ranges::includes(process.leaves, part.leaves))
        part.parameters[0].aliases.push_back(process.name);
    }
  }
}

// The type has the fields of all messages. The fields that the body selects say which of them the action takes.
Parameter ParameterOf(const program::Program& program, ExprId body, const resolve::Parameter& declared,
                      observe::TypeInference& types) {
  const observe::ValueType* const type = types.OfLocals({&declared.local.index, 1});
  Parameter parameter{declared.name, {}, {TypeOf(type)}, FieldTypesOf(type), FreshName(*program.spec, declared.name)};
  const std::set<std::string> own = WithSiblingFields(*program.spec, SelectedFields(program, body, declared.local));
  std::erase_if(parameter.fields, [&](const auto& field) { return !own.empty() && !own.contains(field.first); });
  for (const std::string& field : own) parameter.fields.try_emplace(field);
  return parameter;
}

std::map<std::uint32_t, ExprId> SetsOfBoundVariables(const resolve::ResolvedSpec& spec) {
  std::map<std::uint32_t, ExprId> sets;
  for (const Expr& e : spec.exprs) {
    for (const resolve::Bound& bound : e.bounds) {
      for (const resolve::LocalId local : bound.locals) sets[local.index] = bound.is_tuple ? ExprId() : bound.set;
    }
  }
  return sets;
}

// The definition without parameters that the expression applies or is the body of; empty if there is none.
std::string NameOfExpression(const resolve::ResolvedSpec& spec, ExprId id) {
  if (!id.is_valid()) return "";
  const Expr& e = spec.expr(id);
  for (const auto& [name, definition] : spec.top_level) {
    const bool is_applied = e.kind == ExprKind::kApply && e.definition == definition;
    if (spec.definition(definition).parameters.empty() && (is_applied || spec.definition(definition).body == id))
      return name;
  }
  return "";
}

}  // namespace

void DescribeSet(const program::Program& program, ExprId set, Parameter& parameter) {
  constexpr int kStepsMax = 20;
  Domain& domain = parameter.domain;
  domain.set = set;
  for (int step = 0; step < kStepsMax && set.is_valid(); ++step) {
    const Expr& e = program.expr(set);
    set = {};
    if (e.kind == ExprKind::kApply && e.operands.empty() && !program.IsReplacedByValue(e.definition)) {
      parameter.aliases.push_back(program.spec->definition(e.definition).name);
      set = program.Body(e.definition);
    } else if (e.kind == ExprKind::kConstant && e.operands.empty()) {
      parameter.aliases.push_back(program.spec->constants[e.constant.index].name);
      const resolve::Replacement* const model = ModelOf(program, e.constant);
      if (model != nullptr && model->definition) set = program.Body(*model->definition);
      if (model == nullptr || model->term) domain.constant = e.constant;
      domain.listed = ListedElements(program, e.constant);
    } else if (e.kind == ExprKind::kSetEnumeration) {
      domain.listed = ListedLiterals(program, e);
    } else if (e.kind == ExprKind::kSetFilter) {
      set = e.bounds.front().set;
    } else if (e.kind != ExprKind::kBuiltin) {
      break;
    } else if (e.builtin == Builtin::kSetMinus) {
      set = e.operands.front();
    } else if (e.builtin == Builtin::kInterval) {
      DescribeEnd(program, e.operands.back(), parameter);
    }
  }
}

std::string FreshName(const resolve::ResolvedSpec& spec, std::string name) {
  while (name == "event" || spec.FindDefinition(name) || spec.FindVariable(name) || spec.FindConstant(name))
    name += '_';
  return name;
}

std::string WithFreshNames(const resolve::ResolvedSpec& spec, std::string text) {
  for (std::size_t at = 0; (at = text.find('$', at)) != std::string::npos; ++at) {
    std::size_t length = 0;
    while (at + 1 + length < text.size() && IsWordCharacter(text[at + 1 + length])) ++length;
    if (length > 0) text.replace(at, length + 1, FreshName(spec, text.substr(at + 1, length)));
  }
  return text;
}

std::string NextText(const program::Program& program) {
  std::vector<std::string> names = {NameOfExpression(*program.spec, program.next)};
  if (names[0].empty() && program.next.is_valid() && program.expr(program.next).kind == ExprKind::kOr) {
    names.clear();
    for (const ExprId disjunct : program.expr(program.next).operands)
      names.push_back(NameOfExpression(*program.spec, disjunct));
  }
  if (std::ranges::count(names, "") == 0) return trace::Joined(names, " \\/ ");
  return VariablesText(program) + "' # " + VariablesText(program);
}

bool IsNameOfKeys(const std::string& name) {
  return HasWord(name, {"key", "keys", "register", "registers", "object", "objects", "address", "addresses"});
}

std::string VariablesText(const program::Program& program) {
  if (std::string name = NameOfExpression(*program.spec, program.subscript); !name.empty()) return name;
  return "<<" + trace::Joined(program.spec->variables, ", ", &resolve::Variable::name) + ">>";
}

const resolve::Replacement* ModelOf(const program::Program& program, resolve::ConstantId constant) {
  const resolve::Replacement* const given = program.Replaces(constant);
  if (given == nullptr) return nullptr;
  return given->term || given->definition || given->builtin || !given->rows.empty() ? given : nullptr;
}

std::set<std::string> ListedElements(const program::Program& program, resolve::ConstantId constant) {
  using Kind = resolve::ModelTerm::Kind;
  const resolve::Replacement* const model = ModelOf(program, constant);
  std::set<std::string> listed;
  if (model == nullptr || !model->term) return listed;
  for (const resolve::ModelTerm& element : model->term->elements) {
    std::optional<std::string> literal;
    if (element.kind == Kind::kInt) literal = element.text.empty() ? std::to_string(element.integer) : element.text;
    if (element.kind == Kind::kBool) literal = element.integer != 0 ? "TRUE" : "FALSE";
    if (element.kind == Kind::kString || element.kind == Kind::kModelValue)
      literal = LiteralOf(trace::Value::String(element.text));
    if (!literal) return {};
    listed.insert(*literal);
  }
  return listed;
}

std::vector<Action> ActionsOf(const program::Program& program, observe::TypeInference& types) {
  program::TermExpander expander(program);
  const resolve::ResolvedSpec& spec = *program.spec;
  const std::map<std::uint32_t, ExprId> sets = SetsOfBoundVariables(spec);
  std::vector<Action> actions;
  for (const auto* const list : {&program.actions, &program.other_actions}) {
    for (const program::ActionOperator& named : *list) {
      if (!spec.FindDefinition(named.name)) continue;  // a mapping cannot name a LET or LOCAL definition
      const resolve::Definition& definition = spec.definition(named.definition);
      const auto is_plain = [](const resolve::Parameter& one) { return one.arity == 0 && !one.is_of_instance; };
      if (!std::ranges::all_of(definition.parameters, is_plain)) continue;
      Action action{named.name, {}, named.is_leaf && list == &program.actions};
      for (const resolve::Parameter& one : definition.parameters)
        action.parameters.push_back(ParameterOf(program, definition.body, one, types));
      DescribeBody(spec, expander.Expand(definition.body), false, action);
      if (action.is_leaf) action.leaves = {action.name};
      for (const program::ActionOperator& leaf : program.actions) {
        if (!action.is_leaf && leaf.is_leaf && program::MayApply(program, definition.body, leaf.definition))
          action.leaves.insert(leaf.name);
      }
      const program::ClaimPaths paths = program::FindClaimPaths(program, named.definition);
      const std::map<std::uint32_t, std::size_t> binders(paths.parameter_of_binder.begin(),
                                                         paths.parameter_of_binder.end());
      for (const auto& [local, index] : binders) {
        const auto set = sets.find(local);
        if (set == sets.end() || !action.parameters[index].aliases.empty()) continue;
        action.parameters[index].aliases.push_back(spec.local_names[local]);
        DescribeSet(program, set->second, action.parameters[index]);
      }
      actions.push_back(std::move(action));
    }
  }
  NameProcesses(actions);
  return actions;
}

}  // namespace kelpie::init
