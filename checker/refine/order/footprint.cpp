#include "checker/refine/order/footprint.h"

#include <algorithm>
#include <utility>

#include "checker/observe/state_terms.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::Value;
using resolve::Builtin;
using resolve::Expr;
using resolve::ExprId;
using resolve::ExprKind;
using resolve::Level;

FootprintFinder::FootprintFinder(const program::Program& program, eval::Evaluator& evaluator)
    : program_(program),
      evaluator_(evaluator),
      facts_(program),
      is_opaque_(program::HasEffects(program) || IsFarFetched()),
      each_(Value::ModelValue("each argument")) {}

// A constant or an operator that the model makes read more than its own text says.
bool FootprintFinder::IsFarFetched() const {
  const auto level_of = [&](resolve::DefinitionId id) { return program_.spec->definition(id).level; };
  const bool is_constant_replaced = std::any_of(
      program_.model->constants.begin(), program_.model->constants.end(),
      [&](const auto& one) { return one.second.definition && level_of(*one.second.definition) > Level::kConstant; });
  return is_constant_replaced || std::any_of(program_.overrides.begin(), program_.overrides.end(), [&](const auto& o) {
           return o.second.definition && level_of(*o.second.definition) > program_.spec->definitions[o.first].level;
         });
}

Footprint FootprintFinder::Of(const observe::ObservedStep& step) {
  (void)OfFacts(step);
  claim_ = step.action && step.action->paths->is_direct ? &*step.action : nullptr;
  is_above_claim_ = claim_ != nullptr;
  visited_ = 0;
  Visit(program_.next);
  claim_ = nullptr;
  is_above_claim_ = false;
  return std::move(found_);
}

Footprint FootprintFinder::OfFacts(const observe::ObservedStep& step) {
  found_ = {};
  found_.is_all = is_opaque_;
  AddFacts(step.reads);
  AddFacts(step.updates);
  for (const std::uint32_t slot : step.closed_slots) AddPlace(slot, std::nullopt, false);
  if (step.terms) {
    for (const std::uint32_t slot : step.terms->slots_read()) AddPlace(slot, std::nullopt, false);
  }
  return found_;
}

void FootprintFinder::AddFacts(const std::vector<observe::Fact>& facts) {
  for (const observe::Fact& fact : facts) {
    const bool is_member =
        fact.path.steps.empty() && (fact.op == trace::UpdateOp::kAdd || fact.op == trace::UpdateOp::kRemove);
    if (is_member && fact.pattern.is_exact()) {
      AddPlace(fact.path.slot, fact.pattern.value(), false);
    } else {
      AddPlace(fact.path.slot, fact.path.steps.empty() ? std::nullopt : std::optional(fact.path.steps.front()), false);
    }
  }
}

std::vector<Footprint> FootprintFinder::Judged() {
  std::vector<Footprint> judged;
  for (const program::PredicatePart& part : program::SplitInvariants(program_)) {
    found_ = {};
    found_.is_all = is_opaque_;
    visited_ = 0;
    VisitEach(part.expr);
    judged.push_back(std::move(found_));
  }
  // A property of steps is asked of every step, also of one that leaves alone what another one wrote.
  const std::vector<program::PredicatePart> actions = program::PropertyActions(program_);
  for (std::size_t i = 0; i < actions.size(); ++i) {
    found_ = {};
    found_.is_all = is_opaque_;
    visited_ = 0;
    Visit(program_.action_properties[i].subscript);
    for (Access& access : found_.accesses) access.key.reset();
    for (const std::uint32_t slot : actions[i].slots) AddPlace(slot, std::nullopt, false);
    judged.push_back(std::move(found_));
  }
  return judged;
}

void FootprintFinder::AddPlace(std::uint32_t slot, std::optional<Value> key, bool is_write) {
  Access access{slot, std::move(key), is_write, false};
  if (access.key && access.key->is_same_object(each_)) {
    access.key.reset();
    access.is_each = true;
  }
  found_.accesses.push_back(std::move(access));
}

const Expr* FootprintFinder::VariableAt(ExprId id) const {
  const Expr& e = program_.expr(id);
  return e.kind == ExprKind::kVariable ? &e : nullptr;
}

std::optional<Value> FootprintFinder::ClaimedValue(resolve::LocalId local) const {
  if (claim_ == nullptr) return std::nullopt;
  const auto parameter = claim_->paths->parameter_of_binder.find(local.index);
  if (parameter != claim_->paths->parameter_of_binder.end() && claim_->parameters[parameter->second])
    return claim_->parameters[parameter->second];
  const auto name = claim_->paths->bound_names.find(local.index);
  if (name == claim_->paths->bound_names.end()) return std::nullopt;
  const auto bound = std::find_if(claim_->bound.begin(), claim_->bound.end(),
                                  [&](const auto& one) { return one.first == name->second; });
  return bound != claim_->bound.end() ? std::optional(bound->second) : std::nullopt;
}

// The value of an expression, when it is the same in every state.
std::optional<Value> FootprintFinder::Resolve(ExprId id) {
  const Expr& e = program_.expr(id);
  if (e.kind == ExprKind::kLocal) {
    const auto local = locals_.find(e.local.index);
    return local != locals_.end() ? local->second : std::nullopt;
  }
  if (facts_.IsFixed(id)) {
    const auto [known, is_new] = fixed_values_.try_emplace(id.index);
    if (is_new) {
      eval::Result<Value> value = evaluator_.Evaluate(id);
      if (value.ok() && !value.value().is_lazy()) known->second = std::move(value.value());
    }
    return known->second;
  }
  if (e.kind != ExprKind::kTuple && e.kind != ExprKind::kRecord) return std::nullopt;
  std::vector<Value> parts;
  for (const ExprId operand : e.operands) {
    std::optional<Value> part = Resolve(operand);
    if (!part || part->is_same_object(each_)) return std::nullopt;
    parts.push_back(std::move(*part));
  }
  if (e.kind == ExprKind::kTuple) return Value::Sequence(std::move(parts));
  std::vector<std::pair<eval::Symbol, Value>> fields;
  for (std::size_t i = 0; i < parts.size(); ++i) fields.emplace_back(eval::Intern(e.fields[i]), std::move(parts[i]));
  return Value::Record(std::move(fields));
}

}  // namespace kelpie::refine
