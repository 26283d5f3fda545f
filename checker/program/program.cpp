#include "checker/program/program.h"

#include <algorithm>

#include "checker/program/action_names.h"
#include "checker/program/property_parts.h"
#include "checker/program/spec_for_model.h"

namespace kelpie::program {

using resolve::Expr;
using resolve::ExprKind;
using resolve::Level;

DefinitionId Program::Effective(DefinitionId id) const {
  // A <- B and B <- C make A mean C; a circle of them ends where it began.
  constexpr int kHopsMax = 16;
  for (int hop = 0; hop < kHopsMax; ++hop) {
    const auto found = overrides.find(id.index);
    if (found == overrides.end() || !found->second.definition) break;
    id = *found->second.definition;
  }
  return id;
}

std::string Program::SlotName(std::uint32_t slot) const {
  if (slot < spec->variables.size()) return spec->variables[slot].name;
  for (const auto& [definition, abstract_slot] : abstract_slots) {
    if (abstract_slot == slot) return spec->definitions[definition].name;
  }
  return "?";
}

const resolve::Replacement* Program::Replaces(resolve::Builtin builtin, bool is_instanced) const {
  const auto found = model->builtins.find(builtin);
  if (found == model->builtins.end() || (is_instanced && !found->second.is_everywhere)) return nullptr;
  return &found->second.replacement;
}

const resolve::Replacement* Program::Replaces(resolve::ConstantId constant) const {
  const auto found = model->constants.find(constant);
  return found != model->constants.end() ? &found->second : nullptr;
}

const ActionOperator* Program::FindAction(std::string_view name) const {
  const auto found = std::ranges::find(actions, name, &ActionOperator::name);
  return found != actions.end() ? &*found : nullptr;
}

const ActionOperator* Program::FindClaimable(std::string_view name) const {
  std::optional<DefinitionId> meant = spec->FindDefinition(name);
  if (const auto constant = spec->FindConstant(name); constant && model->constants.contains(*constant)) {
    meant = model->constants.at(*constant).definition;
  }
  for (const std::vector<ActionOperator>* list : {&actions, &other_actions}) {
    for (const ActionOperator& action : *list) {
      if (meant ? action.definition == Effective(*meant) : action.name == name) return &action;
    }
  }
  return nullptr;
}

bool IsNamedOperand(const Program& program, const Expr& conjunction, std::size_t index) {
  const auto named = std::find_if(conjunction.operands.begin(), conjunction.operands.end(),
                                  [&](ExprId operand) { return program.named_conjuncts.contains(operand); });
  if (named != conjunction.operands.end()) return *named == conjunction.operands[index];
  for (std::size_t i = 0; i < conjunction.operands.size(); ++i) {
    const bool is_action = program.expr(conjunction.operands[i]).level >= Level::kAction;
    if (is_action != (i == index)) return false;
  }
  return true;
}

namespace {

bool IsBoxedAction(const Program& program, const Expr& e) {
  return e.kind == ExprKind::kAlways && program.expr(e.operands[0]).kind == ExprKind::kSquareAction;
}

// Takes Init /\ [][Next]_v /\ fairness apart, through definitions and conjunctions.
void SplitSpecification(Program& program, ExprId id, tla::Diagnostics& diagnostics) {
  const Expr& e = program.expr(id);
  if (e.kind == ExprKind::kAnd) {
    for (const ExprId operand : e.operands) SplitSpecification(program, operand, diagnostics);
  } else if (e.kind == ExprKind::kLabel) {
    SplitSpecification(program, e.operands[0], diagnostics);
  } else if (e.kind == ExprKind::kApply && e.level == Level::kTemporal && e.operands.empty()) {
    SplitSpecification(program, program.Body(e.definition), diagnostics);
  } else if (e.level <= Level::kState) {
    program.init.push_back(id);
  } else if (IsBoxedAction(program, e)) {
    const Expr& square = program.expr(e.operands[0]);
    if (program.next.is_valid()) {
      diagnostics.Add(tla::DiagnosticKind::kModelConflict, e.span,
                      {.found = "the specification has a second next-state relation",
                       .expected = "keep one [][Next]_vars conjunct"});
      return;
    }
    program.next = square.operands[0];
    program.subscript = square.operands[1];
  } else if (e.kind == ExprKind::kAlways && program.expr(e.operands[0]).level <= Level::kState) {
    // It would cut behaviors off, which the exploration does not: as for TLC, it has to be said in another way.
    diagnostics.Add(tla::DiagnosticKind::kUnsupported, e.span,
                    {.found = "a condition on every state as a conjunct of the specification",
                     .expected = "make it a part of Init and Next, or a CONSTRAINT of the model file"});
  } else {
    // WF, SF and other temporal conjuncts: no finite prefix refutes them.
    program.fairness.push_back(id);
  }
}

void AddProperty(Program& program, DefinitionId property, tla::Diagnostics& diagnostics) {
  using Kind = PropertyPart::Kind;
  const std::string& name = program.spec->definition(property).name;
  for (const auto& [kind, id] : SplitProperty(program, program.Body(property))) {
    const Expr& e = program.expr(id);
    switch (kind) {
      case Kind::kEachStep: program.action_properties.push_back({name, e.operands[0], e.operands[1]}); break;
      case Kind::kEachState: program.invariants.push_back({name, property, id}); break;  // TLC reports it as one
      case Kind::kTemporal: program.liveness.push_back({name, id}); break;
      case Kind::kFirstState:
        program.initial_properties.push_back(name);
        program.initial_property_exprs.push_back(id);
        break;
      case Kind::kFirstStep:
        // Of a behavior it would mean the first step alone, which nobody wants to know.
        diagnostics.Add(tla::DiagnosticKind::kLevel, e.span,
                        {.found = "the property `" + name + "` is about one step, not about behaviors",
                         .expected = "write [][A]_v, which is about every step that changes v"});
    }
  }
}

void FindLets(Program& program) {
  for (std::uint32_t i = 0; i < program.spec->exprs.size(); ++i) {
    const Expr& e = program.spec->exprs[i];
    if (e.kind != ExprKind::kLet) continue;
    for (const DefinitionId definition : e.definitions) program.let_of.emplace(definition.index, ExprId{i});
  }
}

void TakeBehavior(Program& program, tla::Diagnostics& diagnostics) {
  const resolve::Model& model = *program.model;
  if (model.specification) {
    SplitSpecification(program, program.Body(*model.specification), diagnostics);
    return;
  }
  if (model.init) program.init.push_back(program.Body(*model.init));
  if (model.next) program.next = program.Body(*model.next);
}

// What stands for a constant has a value without a state; an operator may be an action that the model gives.
void DemandConstants(const Program& program, tla::Diagnostics& diagnostics) {
  for (const auto& [constant, replacement] : program.model->constants) {
    if (!replacement.definition) continue;
    const resolve::Definition& definition = program.spec->definition(*replacement.definition);
    if (definition.level <= Level::kConstant || !definition.parameters.empty()) continue;
    diagnostics.Add(tla::DiagnosticKind::kLevel, definition.name_span,
                    {.found = "`" + definition.name + "` depends on the state",
                     .expected = "the model file puts it in place of the constant `" +
                                 program.spec->constants[constant.index].name + "`, and a constant does not"});
  }
}

}  // namespace

std::shared_ptr<const Program> BuildProgram(std::shared_ptr<const resolve::ResolvedSpec> spec,
                                            std::shared_ptr<const resolve::Model> model,
                                            tla::Diagnostics& diagnostics) {
  auto program = std::make_shared<Program>();
  program->spec = SpecForModel(std::move(spec), model);
  program->model = std::move(model);
  for (const auto& [id, replacement] : program->model->definitions) {
    program->overrides.emplace(id.index, replacement);
  }
  DemandConstants(*program, diagnostics);
  FindLets(*program);
  for (std::uint32_t i = 0; i < program->spec->definitions.size(); ++i) {
    if (!program->spec->definitions[i].stands_for_variable) continue;
    program->abstract_slots.emplace(i, static_cast<std::uint32_t>(program->slot_count()));
  }
  TakeBehavior(*program, diagnostics);
  for (const DefinitionId id : program->model->invariants) {
    program->invariants.push_back({program->spec->definition(id).name, id, program->Body(id)});
  }
  for (const DefinitionId id : program->model->properties) AddProperty(*program, id, diagnostics);
  program->constraints = program->model->constraints;
  program->action_constraints = program->model->action_constraints;
  // Without variables there is no behavior, only assumptions to evaluate.
  if (!program->spec->variables.empty() && (program->init.empty() || !program->next.is_valid())) {
    diagnostics.Add(
        tla::DiagnosticKind::kModelIncomplete, {},
        {.found = program->init.empty() ? "there is no initial predicate" : "there is no next-state relation",
         .expected = "the model file needs SPECIFICATION, or INIT and NEXT"});
  }
  if (diagnostics.has_errors()) return nullptr;
  NameActions(*program);
  return program;
}

}  // namespace kelpie::program
