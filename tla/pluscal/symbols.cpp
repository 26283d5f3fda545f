#include "tla/pluscal/symbols.h"

#include <algorithm>
#include <set>

#include "tla/pluscal/labels.h"
#include "tla/source/text.h"

namespace kelpie::pluscal {

namespace {

bool IsOneRepeatedStep(const Routine& routine) {
  const Statement& first = routine.body.front();
  return routine.is_one_endless_loop() && first.fairness == 0 && !MayEndStep(first);
}

[[noreturn]] void RejectDuplicate(const Name& name) {
  Reject(name.span, "the name " + tla::Quoted(name.text) + " is already in use", "choose another");
}

}  // namespace

Symbols::Symbols(const Algorithm& algorithm) {
  const bool has_processes = algorithm.has_processes();
  if (!std::ranges::all_of(algorithm.routines, IsOneRepeatedStep))
    Declare({.name = "pc", .is_per_process = has_processes});
  for (const Declaration& global : algorithm.variables) Declare({global.name.text, &global});
  if (algorithm.routines.front().is_procedure()) Declare({.name = "stack", .is_per_process = has_processes});
  std::set<std::pair<bool, std::string_view>> names;
  for (const Routine& routine : algorithm.routines) {
    if (!names.emplace(routine.is_procedure(), routine.name.text).second) RejectDuplicate(routine.name);
    if (routine.kind != Routine::Kind::kMain) routines_[&routine] = routine.name.text;
    DeclareMembers(routine, has_processes);
    if (variables_.size() + labels_.size() + routines_.size() > kNameCountMax)
      Reject(routine.name.span, "the algorithm is too large",
             "it may have " + std::to_string(kNameCountMax) + " variables, labels, procedures and processes");
  }
  Disambiguate(algorithm);
}

void Symbols::Declare(Variable variable) {
  std::vector<std::size_t>& namesakes = by_written_name_[variable.name];
  for (const std::size_t index : namesakes) {
    const Variable& other = variables_[index];
    if (other.owner == variable.owner || other.declaration == nullptr)
      RejectDuplicate((variable.declaration != nullptr ? variable : other).declaration->name);
  }
  namesakes.push_back(variables_.size());
  variables_.push_back(std::move(variable));
}

void Symbols::DeclareMembers(const Routine& routine, bool has_processes) {
  for (const auto* list : {&routine.parameters, &routine.variables}) {
    for (const Declaration& local : *list) {
      if (local.is_member && routine.is_procedure())
        Reject(local.name.span, "a variable of a procedure has one initial value", "use `=`");
      Declare({local.name.text, &local, &routine, has_processes && routine.kind != Routine::Kind::kProcess});
    }
  }
  ForEachStatement(routine.body, [&](const Statement& statement) {
    const std::string& label = statement.label.text;
    if (label.empty()) return;
    if (label == "Done" || label == "Error" || !labels_.try_emplace({&routine, label}, label).second)
      RejectDuplicate(statement.label);
  });
}

// Invariants mention these names, so they are those that other translations have: of several namesakes, all but the
// last get `_` and as much of their routine's name as makes them unique.
void Symbols::Disambiguate(const Algorithm& algorithm) {
  std::vector<std::pair<std::string*, std::string_view>> renamable;
  for (auto& [key, name] : labels_)
    renamable.emplace_back(&name, key.first->kind == Routine::Kind::kMain ? std::string_view() : key.first->name.text);
  for (auto& [routine, name] : routines_) renamable.emplace_back(&name, "");
  const auto add_locals = [&](bool of_procedures, std::vector<Declaration> Routine::*list) {
    for (const Routine& routine : algorithm.routines) {
      if (routine.is_procedure() != of_procedures) continue;
      for (const Declaration& local : routine.*list) {
        const auto index = static_cast<std::size_t>(FindVariable(local.name.text, &routine) - variables_.data());
        renamable.emplace_back(&variables_[index].name, routine.name.text);
      }
    }
  };
  add_locals(false, &Routine::variables);
  add_locals(true, &Routine::variables);
  add_locals(true, &Routine::parameters);

  std::map<std::string, std::size_t> uses;
  for (const Variable& variable : variables_) uses[variable.name] += variable.owner == nullptr ? 1U : 0U;
  for (const auto& [name, context] : renamable) ++uses[*name];
  for (const auto& [name, context] : renamable) {
    --uses[*name];
    for (std::size_t i = 0; uses[*name] > 0; ++i) *name += i == 0 || i > context.size() ? '_' : context[i - 1];
    ++uses[*name];
  }
}

const Variable* Symbols::FindVariable(std::string_view name, const Routine* scope) const {
  const auto found = by_written_name_.find(name);
  if (found == by_written_name_.end()) return nullptr;
  const Variable* unrenamed = nullptr;
  for (const std::size_t index : found->second) {
    if (variables_[index].owner == scope) return &variables_[index];
    if (variables_[index].name == name) unrenamed = &variables_[index];
  }
  return unrenamed;
}

std::string Symbols::LabelName(const Name& label, const Routine& scope) const {
  if (label.text == "Done" || label.text == "Error") return label.text;
  const auto found = labels_.find({&scope, label.text});
  if (found == labels_.end())
    Reject(label.span, tla::Quoted(scope.name.text) + " has no label " + tla::Quoted(label.text),
           "`goto` cannot leave its process or procedure");
  return found->second;
}

}  // namespace kelpie::pluscal
