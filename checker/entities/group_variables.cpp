#include "checker/entities/group_variables.h"

#include <algorithm>

#include "checker/program/expanded_action.h"
#include "checker/program/formula_parts.h"

namespace kelpie::entities {

namespace {

void ShareVariablesOf(const program::Term& term, std::vector<bool>& is_shared) {
  if (term.Is(resolve::ExprKind::kVariable)) is_shared[term.expr->variable.index] = true;
  for (const std::uint32_t slot : term.variables) is_shared[slot] = true;
  for (const program::Term* const part : term.parts) ShareVariablesOf(*part, is_shared);
}

void ShareVariablesOf(const program::ExpandedAction& action, std::vector<bool>& is_shared) {
  if (action.kind == program::ExpandedAction::Kind::kUnchanged) return;
  // The children of a CASE lack the guards behind the last arm that the line may take.
  if (action.children.empty() || action.term->Is(resolve::ExprKind::kCase))
    return ShareVariablesOf(*action.term, is_shared);
  for (const program::ExpandedAction::Argument& argument : action.arguments) {
    if (argument.source != nullptr) ShareVariablesOf(*argument.source, is_shared);
  }
  for (const program::ExpandedAction& child : action.children) ShareVariablesOf(child, is_shared);
}

}  // namespace

GroupVariables::GroupVariables(EntityChecker& checker)
    : spec_(checker.stepper().program()),
      invariants_(program::SplitInvariants(spec_)),
      is_shared_(spec_.slot_count(), checker.has_hidden_steps() || checker.stepper().progress() != nullptr ||
                                         !spec_.action_properties.empty() || program::HasEffects(spec_)) {
  const observe::MappedEntities& declarations = checker.side().declarations();
  if (!declarations.has_done()) return;
  const std::vector<bool> reads = program::VariablesRead(declarations.module(), declarations.done());
  for (std::size_t slot = 0; slot < reads.size(); ++slot) {
    const auto variable = spec_.spec->FindVariable(declarations.module().spec->variables[slot].name);
    if (reads[slot] && variable) is_shared_[variable->index] = true;
  }
}

void GroupVariables::Add(const observe::Observation& line) {
  for (const observe::ObservedStep& step : line.steps) {
    if (!step.action || !step.action->paths->is_direct || step.terms || step.formulas || step.guess || line.hidden)
      return is_shared_.assign(is_shared_.size(), true);
    for (const observe::Fact& fact : step.reads) is_shared_[fact.path.slot] = true;
    for (const observe::Fact& fact : step.updates) is_shared_[fact.path.slot] = true;
    if (!actions_.insert(step.action->paths->definition).second) continue;
    program::TermExpander expander(spec_);
    ShareVariablesOf(program::ExpandAction(expander.ExpandClaim(*step.action->paths)), is_shared_);
  }
  const auto is_mixed = [this](const program::PredicatePart& part) {
    return std::ranges::any_of(part.slots, [&](auto slot) { return is_shared_[slot] != is_shared_[part.slots[0]]; });
  };
  for (auto part = invariants_.end(); (part = std::ranges::find_if(invariants_, is_mixed)) != invariants_.end();) {
    for (const std::uint32_t slot : part->slots) is_shared_[slot] = true;
  }
}

}  // namespace kelpie::entities
