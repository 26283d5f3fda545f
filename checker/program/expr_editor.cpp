#include "checker/program/expr_editor.h"

#include <algorithm>
#include <utility>

#include "tla/resolve/expr_parts.h"

namespace kelpie::program {

using resolve::Expr;
using resolve::ExprKind;
using resolve::Level;

ExprEditor::ExprEditor(const Program& original)
    : spec_(std::make_shared<resolve::ResolvedSpec>(*original.spec)), program_(std::make_shared<Program>(original)) {
  program_->spec = spec_;
}

ExprId ExprEditor::Add(Expr e) {
  resolve::ForEachPart(e, [&](ExprId part) { e.level = std::max(e.level, expr(part).level); });
  if (e.definition.is_valid()) e.level = std::max(e.level, spec_->definition(e.definition).level);
  if (e.kind == ExprKind::kEnabled) e.level = Level::kState;
  const bool is_primed = e.kind == ExprKind::kPrime || e.kind == ExprKind::kUnchanged;
  if (is_primed && e.level == Level::kState) e.level = Level::kAction;
  const ExprId id{static_cast<std::uint32_t>(spec_->exprs.size())};
  for (const DefinitionId definition : e.definitions) program_->let_of.emplace(definition.index, id);
  spec_->exprs.push_back(std::move(e));
  return id;
}

ExprId ExprEditor::Add(ExprKind kind, std::vector<ExprId> operands, const tla::Span& span) {
  return Add({.kind = kind, .span = span, .operands = std::move(operands)});
}

ExprId ExprEditor::Add(resolve::Builtin builtin, std::vector<ExprId> operands, const tla::Span& span) {
  return Add({.kind = ExprKind::kBuiltin, .builtin = builtin, .span = span, .operands = std::move(operands)});
}

ExprId ExprEditor::Variable(std::uint32_t slot, const tla::Span& span) {
  return Add({.kind = ExprKind::kVariable, .level = Level::kState, .span = span, .variable = {slot}});
}

std::uint32_t ExprEditor::AddVariable(std::string name, const tla::Span& span) {
  spec_->variables.push_back({std::move(name), span});
  for (auto& [definition, slot] : program_->abstract_slots) ++slot;
  return static_cast<std::uint32_t>(spec_->variables.size() - 1);
}

LocalId ExprEditor::AddLocal(std::string name) {
  spec_->local_names.push_back(std::move(name));
  return {static_cast<std::uint32_t>(spec_->local_names.size() - 1)};
}

DefinitionId ExprEditor::AddDefinition(resolve::Definition definition) {
  spec_->definitions.push_back(std::move(definition));
  return {static_cast<std::uint32_t>(spec_->definitions.size() - 1)};
}

// The definitions may apply one another in any order, so each copy first gets the highest level that it may have.
std::vector<DefinitionId> ExprEditor::CopyDefinitions(const std::vector<DefinitionId>& originals, Scope& scope) {
  std::vector<DefinitionId> copies;
  for (const DefinitionId original : originals) {
    resolve::Definition copy = spec_->definition(original);
    if (copy.is_recursive) copy.level = std::max(copy.level, Level::kState);
    copies.push_back(AddDefinition(std::move(copy)));
    scope.definitions[original.index] = copies.back();
  }
  for (const DefinitionId copy : copies) {
    Scope inner = scope;
    for (const resolve::Parameter& one : spec_->definition(copy).parameters) inner.locals.erase(one.local.index);
    const ExprId body = Substitute(spec_->definition(copy).body, inner);
    resolve::Definition& definition = spec_->definitions[copy.index];
    definition.body = body;
    definition.level = std::max(definition.level, expr(body).level);
  }
  return copies;
}

// Makes `e`, an application of an operator parameter, one of the operator that was passed.
void ExprEditor::ApplyOperator(ExprId op, Expr& e) const {
  const Expr& given = expr(op);
  e.kind = given.kind == ExprKind::kBuiltinRef ? ExprKind::kBuiltin
           : given.kind == ExprKind::kConstant ? ExprKind::kConstant
                                               : ExprKind::kApply;
  e.builtin = given.builtin;
  e.is_instanced = given.is_instanced;
  e.constant = given.constant;
  e.definition = given.definition;
  e.local = {};
}

ExprId ExprEditor::NameLambda(ExprId lambda) {
  const Expr e = expr(lambda);
  resolve::Definition definition{.name = "LAMBDA", .module = spec_->name, .body = e.operands[0]};
  definition.level = expr(definition.body).level;
  definition.is_local = true;
  definition.span = definition.name_span = e.span;
  for (const resolve::Bound& bound : e.bounds) {
    for (const LocalId local : bound.locals) definition.parameters.push_back({spec_->local_names[local.index], local});
  }
  const DefinitionId id = AddDefinition(std::move(definition));
  return Add({.kind = ExprKind::kOperatorRef, .span = e.span, .definition = id});
}

ExprId ExprEditor::Substitute(ExprId id, const Scope& scope) {
  if (!id.is_valid() || (scope.locals.empty() && scope.definitions.empty())) return id;
  Expr e = expr(id);
  bool is_changed = false;
  if (const auto bound = scope.locals.find(e.local.index); bound != scope.locals.end()) {
    if (e.kind != ExprKind::kApplyLocal) {
      const Expr& value = expr(bound->second);
      const bool is_added_variable = value.kind == ExprKind::kVariable && !value.span.is_known();
      return is_added_variable ? Variable(value.variable.index, e.span) : bound->second;
    }
    ApplyOperator(bound->second, e);
    is_changed = true;
  } else if (const auto copy = scope.definitions.find(e.definition.index); copy != scope.definitions.end()) {
    e.definition = copy->second;
    is_changed = true;
  }
  const auto replace = [&](ExprId& part, const Scope& in) {
    const ExprId made = Substitute(part, in);
    is_changed = is_changed || made != part;
    part = made;
  };
  Scope inner = scope;
  for (resolve::Bound& bound : e.bounds) {
    replace(bound.set, inner);
    for (const LocalId local : bound.locals) inner.locals.erase(local.index);
  }
  if (!e.definitions.empty()) {
    e.definitions = CopyDefinitions(e.definitions, inner);
    is_changed = true;
  }
  for (ExprId& operand : e.operands) replace(operand, inner);
  for (resolve::ExceptUpdate& update : e.updates) {
    for (ExprId& step : update.path) replace(step, inner);
    replace(update.value, inner);
  }
  for (resolve::CaseArm& arm : e.arms) {
    replace(arm.guard, inner);
    replace(arm.value, inner);
  }
  return is_changed ? Add(std::move(e)) : id;
}

ExprId ExprEditor::Inline(ExprId application) {
  const Expr e = expr(application);
  const resolve::Definition definition = spec_->definition(e.definition);
  Scope scope;
  for (std::size_t i = 0; i < e.operands.size(); ++i) {
    const bool is_lambda = expr(e.operands[i]).kind == ExprKind::kLambda;
    scope.locals[definition.parameters[i].local.index] = is_lambda ? NameLambda(e.operands[i]) : e.operands[i];
  }
  return Substitute(definition.body, scope);
}

ExprId ExprEditor::OpenLet(ExprId let) {
  const Expr e = expr(let);
  Scope scope;
  (void)CopyDefinitions(e.definitions, scope);
  return Substitute(e.operands[0], scope);
}

}  // namespace kelpie::program
