#include "checker/refine/order/footprint.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "checker/observe/mapping/mapped_states.h"
#include "checker/observe/state_terms.h"
#include "checker/program/formula_parts.h"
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
  if (const auto* const branches = observe::BranchesOf(step)) return OfBranches(*branches);
  (void)OfFacts(step);
  claim_ = step.action && step.action->paths->is_direct ? &*step.action : nullptr;
  is_above_claim_ = claim_ != nullptr;
  visited_ = 0;
  Visit(program_.next);
  claim_ = nullptr;
  is_above_claim_ = false;
  return std::move(found_);
}

Footprint FootprintFinder::OfEvent(const observe::Observation& event, const HiddenOptions& hidden) {
  Footprint all{.is_all = !hidden.actions.empty(), .accesses = {}};
  for (const observe::ObservedStep& step : event.steps) {
    if (all.is_all) break;
    Footprint one = event.kind != trace::EventKind::kObserve ? Of(step) : OfFacts(step);
    if (event.steps.size() == 1) return one;
    all.is_all = one.is_all;
    all.accesses.insert(all.accesses.end(), one.accesses.begin(), one.accesses.end());
  }
  return all;
}

Footprint FootprintFinder::OfBranches(const std::vector<std::vector<observe::ObservedStep>>& branches) {
  Footprint all;
  all.is_all = program_.carried_count > 0;  // the text of Next does not show who writes a variable of the mapping
  for (const std::vector<observe::ObservedStep>& branch : branches) {
    for (const observe::ObservedStep& step : branch) {
      const Footprint one = step.terms->plan().is_observation ? OfFacts(step) : Of(step);
      all.is_all = all.is_all || one.is_all;
      all.accesses.insert(all.accesses.end(), one.accesses.begin(), one.accesses.end());
    }
  }
  return all;
}

Footprint FootprintFinder::OfFacts(const observe::ObservedStep& step) {
  if (const auto* const branches = observe::BranchesOf(step)) return OfBranches(*branches);
  found_ = {};
  found_.is_all = is_opaque_;
  AddFacts(step.reads);
  AddFacts(step.updates);
  for (const std::uint32_t slot : step.closed_slots) AddPlace(slot, std::nullopt, false);
  if (step.terms) AddReadsOfMapping(step.terms);
  return found_;
}

void FootprintFinder::AddReadsOfMapping(const std::shared_ptr<const observe::StateTerms>& terms) {
  observe::MappedStates& states = terms->states();
  for (const ExprId formula : terms->plan().state_reads) {
    const observe::Uses& uses = states.uses().Of(formula);
    if (!uses.reads_state()) continue;
    if (!mapping_finder_ || &mapping_finder_->program_ != &states.module())
      mapping_finder_ = std::make_unique<FootprintFinder>(states.module(), states.evaluator());
    const Footprint read = mapping_finder_->OfFormula(formula, terms);
    for (const std::set<std::uint32_t>* slots : {&uses.state, &uses.own, &uses.own_primed}) {
      for (const std::uint32_t slot : *slots) {
        const std::size_t count = found_.accesses.size();
        for (const Access& access : read.accesses) {
          if (access.slot == slot) AddPlace(states.uses().SpecSlot(slot), access.key, false);
        }
        if (read.is_all || found_.accesses.size() == count) AddPlace(states.uses().SpecSlot(slot), std::nullopt, false);
      }
    }
  }
}

// A formula about the state after the step depends on the paths that it names, and on what the step itself writes.
Footprint FootprintFinder::OfFormula(ExprId formula, std::shared_ptr<const observe::StateTerms> terms) {
  terms_ = std::move(terms);
  found_ = {.is_all = is_opaque_, .accesses = {}};
  visited_ = 0;
  Visit(formula);
  return std::move(found_);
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
  if (terms_ != nullptr && e.kind == ExprKind::kPrime) return VariableAt(e.operands[0]);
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
  if (terms_ != nullptr && facts_.Of(id).free_locals.empty() && terms_->states().uses().Of(id).is_of_event()) {
    eval::Result<Value> value = evaluator_.Evaluate(id, &terms_->frame(), &terms_->frame());
    return value.ok() && !value.value().is_lazy() ? std::optional(std::move(value.value())) : std::nullopt;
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

// --- the text of an action
//
// The walk through the text of an action: which expressions read what, and what `x' = ...` changes.

namespace {
constexpr std::size_t kNestingMax = 300;  // deeper, and larger actions are taken to do everything
constexpr std::size_t kVisitedMax = 20'000;

// Whether a part of such an expression may be taken as an action, and not only evaluated.
bool HasActionParts(const Expr& e) {
  switch (e.kind) {
    case ExprKind::kAnd:
    case ExprKind::kOr:
    case ExprKind::kExists:
    case ExprKind::kForAll:
    case ExprKind::kIf:
    case ExprKind::kCase:
    case ExprKind::kLet:
    case ExprKind::kLabel:
    case ExprKind::kApply: return true;
    default: return e.kind == ExprKind::kBuiltin && e.builtin == Builtin::kImplies;
  }
}
}  // namespace

// The claim describes the application that is taken. In a condition or a value, the same operator may have any
// arguments.
void FootprintFinder::VisitValue(ExprId id) {
  const eval::ClaimedAction* const claim = std::exchange(claim_, nullptr);
  const bool was_above_claim = std::exchange(is_above_claim_, false);
  Visit(id);
  claim_ = claim;
  is_above_claim_ = was_above_claim;
}

void FootprintFinder::Visit(ExprId id) {
  if (!id.is_valid() || found_.is_all) return;
  const Expr& e = program_.expr(id);
  if (e.level == Level::kConstant) return;
  if (claim_ != nullptr && !HasActionParts(e)) return VisitValue(id);
  if (++visited_ > kVisitedMax || depth_ > kNestingMax) {
    found_.is_all = true;
    return;
  }
  ++depth_;
  switch (e.kind) {
    case ExprKind::kVariable: AddPlace(e.variable.index, std::nullopt, is_primed_); break;
    case ExprKind::kFunctionApply:
      if (const Expr* variable = VariableAt(e.operands[0]); variable != nullptr && !is_primed_) {
        AddPlace(variable->variable.index, Resolve(e.operands[1]), false);
        Visit(e.operands[1]);
      } else {
        VisitParts(e);
      }
      break;
    case ExprKind::kField:
      if (const Expr* variable = VariableAt(e.operands[0]); variable != nullptr && !is_primed_) {
        AddPlace(variable->variable.index, Value::String(e.text), false);
      } else {
        VisitParts(e);
      }
      break;
    case ExprKind::kPrime: {
      const bool was_primed = std::exchange(is_primed_, terms_ == nullptr);
      VisitWithArguments(e.operands[0]);
      is_primed_ = was_primed;
      break;
    }
    case ExprKind::kUnchanged:
      // Of variables themselves it neither reads nor writes.
      if (!program::IsVariables(program_, e.operands[0])) found_.is_all = true;
      break;
    case ExprKind::kBuiltin: VisitBuiltin(e); break;
    case ExprKind::kOr: VisitOr(e); break;
    case ExprKind::kApply:
      for (const ExprId operand : e.operands) VisitValue(operand);
      Apply(e, [this](ExprId body) { Visit(body); });
      break;
    case ExprKind::kLet: Visit(e.operands[0]); break;  // its definitions are looked at where they are applied
    case ExprKind::kOperatorRef:
      if (e.definition.is_valid()) Apply(e, [this](ExprId body) { Visit(body); });
      break;
    case ExprKind::kLambda:
      for (const auto& bound : e.bounds) {
        for (const resolve::LocalId local : bound.locals) arguments_[local.index] = ExprId();
      }
      VisitParts(e);
      break;
    case ExprKind::kApplyLocal:
      // The operator was looked at where it was passed, but not under this prime.
      found_.is_all = found_.is_all || is_primed_;
      VisitParts(e);
      break;
    case ExprKind::kEnabled:
    case ExprKind::kCompose:
    case ExprKind::kSquareAction:
    case ExprKind::kAngleAction: found_.is_all = true; break;
    default: found_.is_all = found_.is_all || e.level == Level::kTemporal; VisitParts(e);
  }
  --depth_;
}

// Under a prime a parameter stands for the text of its argument: Set(v, e) == v' = e writes what it is given.
void FootprintFinder::VisitWithArguments(ExprId id) {
  Visit(id);
  const std::vector<std::uint32_t> locals = facts_.Of(id).free_locals;
  for (const std::uint32_t local : locals) {
    const auto argument = arguments_.find(local);
    if (argument == arguments_.end()) continue;  // a bound name, which is a value
    found_.is_all = found_.is_all || !argument->second.is_valid() || ++visited_ > kVisitedMax || depth_ > kNestingMax;
    if (found_.is_all) return;
    ++depth_;
    VisitWithArguments(argument->second);
    --depth_;
  }
}

void FootprintFinder::VisitParts(const Expr& e) {
  VisitBounds(e);
  const bool has_condition = e.kind == ExprKind::kIf || e.kind == ExprKind::kBuiltin;
  for (std::size_t i = 0; i < e.operands.size(); ++i) {
    if (i == 0 && has_condition) {
      VisitValue(e.operands[i]);
    } else {
      Visit(e.operands[i]);
    }
  }
  for (const auto& arm : e.arms) {
    VisitValue(arm.guard);
    Visit(arm.value);
  }
  for (const auto& update : e.updates) {
    for (const ExprId step : update.path) Visit(step);
    Visit(update.value);
  }
}

// An element that the event names is looked for in the set; else all of the set is read.
void FootprintFinder::VisitBounds(const Expr& e) {
  for (const auto& bound : e.bounds) {
    const Expr* variable = bound.set.is_valid() && !is_primed_ ? VariableAt(bound.set) : nullptr;
    bool is_any_open = bound.is_tuple;
    for (const resolve::LocalId local : bound.locals) {
      std::optional<Value> value = bound.is_tuple ? std::nullopt : ClaimedValue(local);
      is_any_open = is_any_open || !value;
      if (variable != nullptr && value) AddPlace(variable->variable.index, value, false);
      locals_[local.index] = std::move(value);
    }
    if (variable == nullptr || is_any_open) VisitValue(bound.set);
  }
}

// Of the disjuncts of Next only those are taken that lead to what the event claims.
void FootprintFinder::VisitOr(const Expr& e) {
  const auto leads_there = [&](ExprId id) { return claim_->paths->reaches[id.index]; };
  const bool is_choice = is_above_claim_ && std::any_of(e.operands.begin(), e.operands.end(), leads_there);
  for (const ExprId operand : e.operands) {
    if (!is_choice || leads_there(operand)) Visit(operand);
  }
}

void FootprintFinder::VisitBuiltin(const Expr& e) {
  if (const resolve::Replacement* replaced = program_.Replaces(e.builtin, e.is_instanced);
      replaced != nullptr && replaced->definition &&
      program_.spec->definition(*replaced->definition).level > Level::kConstant) {
    found_.is_all = true;
    return;
  }
  const bool is_equal = e.builtin == Builtin::kEqual && !is_primed_;
  if (is_equal && program_.expr(e.operands[0]).kind == ExprKind::kPrime) {
    if (const Expr* variable = VariableAt(program_.expr(e.operands[0]).operands[0])) {
      VisitAssigned(variable->variable.index, e.operands[1]);
      return;
    }
  }
  const bool is_member = (e.builtin == Builtin::kIn || e.builtin == Builtin::kNotIn) && !is_primed_;
  if (const Expr* variable = is_member ? VariableAt(e.operands[1]) : nullptr) {
    AddPlace(variable->variable.index, Resolve(e.operands[0]), false);
    Visit(e.operands[0]);
    return;
  }
  VisitParts(e);
}

template <typename VisitBody>
void FootprintFinder::Apply(const Expr& e, VisitBody visit_body) {
  const resolve::DefinitionId effective = program_.Effective(e.definition);
  const resolve::Definition& definition = program_.spec->definition(effective);
  if (definition.level == Level::kConstant && e.kind != ExprKind::kOperatorRef) return;
  if (program_.IsReplacedByValue(effective)) return;
  if (definition.is_recursive || !definition.body.is_valid()) {
    found_.is_all = true;
    return;
  }
  const bool is_claimed = is_above_claim_ && claim_->paths->definition == effective;
  std::vector<std::tuple<std::uint32_t, std::optional<Value>, ExprId>> before;
  std::vector<std::optional<Value>> values;
  for (std::size_t i = 0; i < definition.parameters.size(); ++i) {
    std::optional<Value> value;
    if (i < e.operands.size()) value = Resolve(e.operands[i]);
    if (!value && is_claimed && i < claim_->parameters.size()) value = claim_->parameters[i];
    values.push_back(std::move(value));
  }
  for (std::size_t i = 0; i < definition.parameters.size(); ++i) {
    const std::uint32_t local = definition.parameters[i].local.index;
    before.emplace_back(local, std::exchange(locals_[local], std::move(values[i])),
                        std::exchange(arguments_[local], i < e.operands.size() ? e.operands[i] : ExprId()));
  }
  is_above_claim_ = is_above_claim_ && !is_claimed;
  visit_body(definition.body);
  is_above_claim_ = is_above_claim_ || is_claimed;
  for (auto& [local, value, argument] : before) {
    locals_[local] = std::move(value);
    arguments_[local] = argument;
  }
}

void FootprintFinder::VisitAssigned(std::uint32_t slot, ExprId right) {
  const Expr& e = program_.expr(right);
  const auto is_it = [&](ExprId id) {
    const Expr* variable = VariableAt(id);
    return variable != nullptr && variable->variable.index == slot;
  };
  if (is_it(right) || VisitChangedSet(slot, e)) return;
  if (e.kind == ExprKind::kIf) {
    // Decided by an argument, such as whether it succeeded.
    if (const std::optional<Value> condition = Resolve(e.operands[0]); condition && condition->is_bool())
      return VisitAssigned(slot, e.operands[condition->as_bool() ? 1 : 2]);
    Visit(e.operands[0]);
    VisitAssigned(slot, e.operands[1]);
    VisitAssigned(slot, e.operands[2]);
    return;
  }
  if (e.kind == ExprKind::kLet) return VisitAssigned(slot, e.operands[0]);
  if (e.kind != ExprKind::kExcept || !is_it(e.operands[0])) {
    AddPlace(slot, std::nullopt, true);
    Visit(right);
    return;
  }
  for (const auto& update : e.updates) {
    AddPlace(slot, Resolve(update.path.front()), true);
    for (const ExprId step : update.path) Visit(step);
    Visit(update.value);
  }
}

// s \cup {a} and s \ {a} change whether a is in s, and nothing else of it.
bool FootprintFinder::VisitChangedSet(std::uint32_t slot, const Expr& right) {
  if (right.kind != ExprKind::kBuiltin) return false;
  const bool is_union = right.builtin == Builtin::kUnion2;
  if (!is_union && right.builtin != Builtin::kSetMinus) return false;
  const auto is_it = [&](ExprId id) {
    const Expr* variable = VariableAt(id);
    return variable != nullptr && variable->variable.index == slot;
  };
  const bool is_second = is_union && is_it(right.operands[1]);
  if (!is_second && !is_it(right.operands[0])) return false;
  const Expr& changed = program_.expr(right.operands[is_second ? 0 : 1]);
  if (changed.kind != ExprKind::kSetEnumeration) return false;
  std::vector<Value> elements;
  for (const ExprId id : changed.operands) {
    std::optional<Value> element = Resolve(id);
    if (!element) return false;
    elements.push_back(std::move(*element));
  }
  for (Value& element : elements) AddPlace(slot, std::move(element), true);
  for (const ExprId id : changed.operands) Visit(id);
  return true;
}

void FootprintFinder::VisitEach(ExprId id) {
  const Expr& e = program_.expr(id);
  const auto is_constant = [&](ExprId part) { return program_.expr(part).level == Level::kConstant; };
  if (e.kind == ExprKind::kApply && e.operands.empty() && ++visited_ < kVisitedMax) {
    return Apply(e, [this](ExprId body) { VisitEach(body); });
  }
  const bool is_forall = e.kind == ExprKind::kForAll && e.bounds.size() == 1 && e.bounds[0].locals.size() == 1 &&
                         !e.bounds[0].is_tuple && e.bounds[0].set.is_valid() && is_constant(e.bounds[0].set);
  if (is_forall) {
    locals_[e.bounds[0].locals[0].index] = each_;
    return Visit(e.operands[0]);
  }
  // x \in [S -> T], r \in [a : S], s \in SUBSET S, s \subseteq S.
  const Expr* variable = e.kind == ExprKind::kBuiltin && e.operands.size() == 2 ? VariableAt(e.operands[0]) : nullptr;
  if (variable != nullptr && is_constant(e.operands[1])) {
    const Expr& set = program_.expr(e.operands[1]);
    const bool is_by_part = set.kind == ExprKind::kFunctionSet || set.kind == ExprKind::kRecordSet ||
                            (set.kind == ExprKind::kBuiltin && set.builtin == Builtin::kPowerSet);
    if (e.builtin == Builtin::kSubsetEq || (e.builtin == Builtin::kIn && is_by_part))
      return AddPlace(variable->variable.index, each_, false);
  }
  Visit(id);
}

}  // namespace kelpie::refine
