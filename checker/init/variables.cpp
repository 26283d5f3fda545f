#include "checker/init/variables.h"

#include <algorithm>

#include "checker/init/log_sample.h"
#include "checker/init/names.h"

namespace kelpie::init {

namespace {

using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using Type = Variable::Type;

constexpr int kNestingMax = 20;

Domain DomainOfSet(const program::Program& program, ExprId set) {
  Parameter described;
  DescribeSet(program, set, described);
  return described.domain;
}

Type TypeOfConstant(const program::Program& program, resolve::ConstantId constant) {
  using Kind = resolve::ModelTerm::Kind;
  const resolve::Replacement* const model = ModelOf(program, constant);
  // A variable that begins as Nil may hold anything later.
  if (model == nullptr || !model->term || IsNameOfNothing(program.spec->constants[constant.index].name) ||
      model->term->text == "defaultInitValue")
    return Type::kUnknown;
  switch (model->term->kind) {
    case Kind::kInt: return Type::kInteger;
    case Kind::kBool: return Type::kBoolean;
    case Kind::kSet: return Type::kSet;
    default: return Type::kName;
  }
}

// From `variable = value` in Init.
void DescribeValue(const program::Program& program, ExprId value, Variable& variable) {
  for (int step = 0; step < kNestingMax && value.is_valid(); ++step) {
    const Expr& e = program.expr(value);
    value = {};
    switch (e.kind) {
      case ExprKind::kFunction:
        if (e.bounds.size() > 1 || e.bounds[0].locals.size() > 1) return;
        variable.keys.push_back(DomainOfSet(program, e.bounds[0].set));
        value = e.operands[0];
        break;
      case ExprKind::kApply:
        if (!program.IsReplacedByValue(e.definition)) value = program.Body(e.definition);
        break;
      case ExprKind::kIf: value = e.operands[1]; break;
      case ExprKind::kCase: value = e.arms[0].value; break;
      case ExprKind::kBool: variable.type = Type::kBoolean; break;
      case ExprKind::kInt:
        variable.type = Type::kInteger;
        if (e.text.empty()) variable.initial = std::to_string(e.integer);
        break;
      case ExprKind::kString:
        variable.type = IsNameOfNothing(e.text) ? Type::kUnknown : Type::kName;
        variable.initial = LiteralOf(trace::Value::String(e.text)).value_or("");
        break;
      case ExprKind::kConstant: variable.type = TypeOfConstant(program, e.constant); break;
      case ExprKind::kSetEnumeration:
      case ExprKind::kSetFilter:
      case ExprKind::kSetMap: variable.type = Type::kSet; break;
      case ExprKind::kTuple: variable.type = Type::kSequence; break;
      case ExprKind::kRecord: variable.type = Type::kRecord; break;
      default: break;
    }
  }
}

// From `variable \in set` in Init.
void DescribeElement(const program::Program& program, ExprId set, Variable& variable) {
  for (int step = 0; step < kNestingMax; ++step) {
    const Expr& e = program.expr(set);
    if (e.kind == ExprKind::kSetFilter) {
      set = e.bounds[0].set;
    } else if (e.kind == ExprKind::kFunctionSet) {
      variable.keys.push_back(DomainOfSet(program, e.operands[0]));
      set = e.operands[1];
    }
  }
  const Domain::Type type = DomainOfSet(program, set).type;
  if (type == Domain::Type::kBoolean) variable.type = Type::kBoolean;
  if (type == Domain::Type::kInteger) variable.type = Type::kInteger;
  if (type == Domain::Type::kName) variable.type = Type::kName;
}

void DescribeInit(const program::Program& program, std::vector<Variable>& variables) {
  std::set<std::uint32_t> described;
  std::set<ExprId> visited;
  for (std::vector<ExprId> open = program.init; !open.empty();) {
    const ExprId id = open.back();
    open.pop_back();
    if (!visited.insert(id).second) continue;
    const Expr& e = program.expr(id);
    if (e.kind == ExprKind::kApply && !program.IsReplacedByValue(e.definition)) {
      open.push_back(program.Body(e.definition));
    } else if (e.kind != ExprKind::kBuiltin) {
      open.insert(open.end(), e.operands.begin(), e.operands.end());
    } else if (e.builtin == Builtin::kEqual || e.builtin == Builtin::kIn) {
      const Expr& left = program.expr(e.operands[0]);
      if (left.kind != ExprKind::kVariable || !described.insert(left.variable.index).second) continue;
      const auto describe = e.builtin == Builtin::kEqual ? DescribeValue : DescribeElement;
      describe(program, e.operands[1], variables[left.variable.index]);
    }
  }
}

}  // namespace

std::string Variable::TextAt(const std::vector<std::string>& index, bool is_primed) const {
  const std::string prime = is_primed ? "'" : "";
  if (is_operator) return name + (index.empty() ? "" : "(" + Listed(index) + ")") + prime;
  return name + prime + (index.empty() ? "" : "[" + Listed(index, "][") + "]");
}

std::vector<Variable> VariablesOf(const program::Program& program) {
  const resolve::ResolvedSpec& spec = *program.spec;
  std::vector<Variable> variables;
  variables.reserve(spec.variables.size());
  for (const resolve::Variable& variable : spec.variables) variables.push_back({variable.name, {}});
  DescribeInit(program, variables);
  for (const auto& [name, id] : spec.top_level) {
    const resolve::Definition& definition = spec.definition(id);
    const bool is_plain =
        definition.parameters.empty() || (definition.parameters.size() == 1 && definition.parameters[0].arity == 0);
    if (definition.level == resolve::Level::kState && is_plain && std::ranges::all_of(name, IsWordCharacter) &&
        spec.expr(definition.body).kind != ExprKind::kAnd)
      variables.push_back({name, std::vector<Domain>(definition.parameters.size()), Type::kUnknown, "", true});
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
