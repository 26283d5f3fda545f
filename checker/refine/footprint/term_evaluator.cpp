#include "checker/refine/footprint/term_evaluator.h"

#include <algorithm>

#include "checker/refine/footprint/fixed_domain.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;
using program::ExpandedAction;
using resolve::ExprKind;

namespace {

Value ListedValue(eval::Result<Value> result) {
  return result.ok() && !result.value().is_lazy() ? std::move(result.value()) : Value::Unset();
}

// The header of a trace may have given them other values than the model file has.
eval::ConstantValues ConstantsOf(eval::Evaluator& evaluator) {
  const program::Program& program = evaluator.program();
  eval::ConstantValues values;
  for (std::uint32_t i = 0; i < program.spec->constants.size(); ++i) {
    const resolve::Replacement* const given = program.Replaces(resolve::ConstantId{i});
    const bool is_of_state = given != nullptr && given->definition &&
                             program.spec->definition(*given->definition).level > resolve::Level::kConstant;
    if (is_of_state || program.spec->constants[i].arity > 0) continue;
    if (Value value = ListedValue(evaluator.ConstantValue({i})); !value.is_unset()) values.emplace(i, std::move(value));
  }
  return values;
}

}  // namespace

const program::Term& TermEvaluator::Expand(resolve::ExprId formula) {
  const Term*& term = formulas_[formula];
  if (term == nullptr) term = &expander_.Expand(formula);
  values_.resize(expander_.name_count(), Value::Unset());
  return *term;
}

const ExpandedAction& TermEvaluator::Begin(const eval::ClaimedAction* claim) {
  claim_ = claim != nullptr && claim->paths->is_direct ? claim : nullptr;
  const auto [known, is_new] =
      actions_.try_emplace(claim_ != nullptr ? claim_->paths->definition : resolve::DefinitionId());
  if (!is_new) return known->second;
  const Term& term = claim_ != nullptr ? expander_.ExpandClaim(*claim_->paths) : Expand(expander_.program().next);
  values_.resize(expander_.name_count(), Value::Unset());
  return known->second = program::ExpandAction(term);
}

void TermEvaluator::Bind(const ExpandedAction& binder) {
  for (std::size_t i = 0; claim_ != nullptr && i < binder.arguments.size(); ++i) {
    const ExpandedAction::Argument& argument = binder.arguments[i];
    if (binder.kind == ExpandedAction::Kind::kClaimed) {
      const std::optional<Value>& claimed = claim_->parameters[i];
      values_[argument.name] = claimed ? *claimed : Known(*argument.source);
    } else if (!argument.is_component) {
      const eval::Role role{.has_claim = binder.term->has_claim};
      if (const Value* const value = claim_->FixedValue(expander_.LocalOf(argument.name), role))
        values_[argument.name] = *value;
    }
  }
}

void TermEvaluator::Unbind(const ExpandedAction& binder) {
  for (const ExpandedAction::Argument& argument : binder.arguments) values_[argument.name] = Value::Unset();
}

bool TermEvaluator::IsBound(const Term& term) const {
  return std::ranges::none_of(term.free, [&](program::NameId name) { return values_[name].is_unset(); });
}

bool TermEvaluator::IsFalse(const ExpandedAction& guard) {
  const Value truth = Known(*guard.term);
  return truth.is_bool() && truth.as_bool() == guard.is_negated;
}

Value TermEvaluator::Known(const Term& term) {
  if (term.form == Term::Form::kName) return values_[term.names[0]];
  if ((term.reads_state && !read_event_) || !IsBound(term)) return Value::Unset();
  if (term.Is(ExprKind::kTuple) || term.Is(ExprKind::kRecord) || term.Is(ExprKind::kSetEnumeration))
    return Construct(term);
  if (term.reads_state)
    return expander_.facts().Of(term.id).free_locals.empty() ? read_event_(term.id) : Value::Unset();
  if (!term.free.empty()) return In(term, {});
  const auto [known, is_new] = constants_.try_emplace(&term);
  if (is_new)
    known->second = expander_.facts().IsFixed(term.id) ? ListedValue(evaluator_.Evaluate(term.id)) : In(term, {});
  return known->second;
}

Value TermEvaluator::Construct(const Term& term) {
  std::vector<Value> parts;
  for (const Term* part : term.parts) {
    if (parts.emplace_back(Known(*part)).is_unset()) return Value::Unset();
  }
  if (term.Is(ExprKind::kTuple)) return Value::Sequence(std::move(parts));
  if (term.Is(ExprKind::kSetEnumeration)) return eval::MakeSet(std::move(parts)).value_or(Value::Unset());
  std::vector<std::pair<eval::Symbol, Value>> fields;
  for (std::size_t i = 0; i < parts.size(); ++i)
    fields.emplace_back(eval::Intern(term.expr->fields[i]), std::move(parts[i]));
  return Value::Record(std::move(fields));
}

// --- other terms

bool TermEvaluator::HasEnabled(const Term& term) {
  return (term.form == Term::Form::kOpaque && expander_.facts().Of(term.id).has_enabled) ||
         std::ranges::any_of(term.parts, [&](const Term* part) { return HasEnabled(*part); });
}

resolve::ExprId TermEvaluator::Write(const Term& term) {
  const auto [known, is_new] = written_.try_emplace(&term);
  if (!is_new || term.level > resolve::Level::kState || HasEnabled(term)) return known->second;
  if (!editor_) {
    editor_ = std::make_unique<program::ExprEditor>(expander_.program());
    writer_ = std::make_unique<program::TermWriter>(*editor_, [this](program::NameId name) {
      return editor_->Variable(slots_[name] = editor_->AddVariable("(argument)", {}), {});
    });
  }
  edited_evaluator_.reset();
  known->second = writer_->Write(term);
  ResetEvaluator();
  return known->second;
}

void TermEvaluator::ResetEvaluator() {
  frame_.resize(editor_->program()->spec->variables.size());
  edited_evaluator_ = std::make_unique<eval::Evaluator>(editor_->program(), ConstantsOf(evaluator_),
                                                        eval::EvalOptions{.limits = evaluator_.options().limits,
                                                                          .outside = evaluator_.options().outside,
                                                                          .use_caches = evaluator_.uses_caches()});
}

bool TermEvaluator::Contains(const Term& set, const Value& value) {
  const resolve::ExprId id = Write(set);
  if (!id.is_valid()) return false;
  edited_evaluator_.reset();
  const std::uint32_t slot = editor_->AddVariable("(element)", {});
  const resolve::ExprId membership = editor_->Add(resolve::Builtin::kIn, {editor_->Variable(slot, {}), id}, {});
  ResetEvaluator();
  frame_[slot] = value;
  return edited_evaluator_->Holds(membership, &frame_).value_or(false);
}

bool TermEvaluator::IsDomainOf(const Term& set, std::uint32_t slot) {
  if (set.Is(resolve::Builtin::kDomain) && set[0].IsVariable(slot)) return true;
  if (!is_reachable_ || set.reads_state || !set.free.empty()) return false;
  const auto [known, is_new] = fixed_domains_.try_emplace(slot);
  if (is_new) known->second = FindFixedDomain(*this, slot);
  return known->second.is_set() && Known(set).is_set() && eval::Same(Known(set), known->second);
}

Value TermEvaluator::In(const Term& term, const eval::State& state) {
  const resolve::ExprId id = Write(term);
  if (!id.is_valid()) return Value::Unset();
  std::ranges::copy(state, frame_.begin());
  for (const program::NameId name : term.free) frame_[slots_.at(name)] = values_[name];
  return ListedValue(edited_evaluator_->Evaluate(id, &frame_));
}

}  // namespace kelpie::refine
