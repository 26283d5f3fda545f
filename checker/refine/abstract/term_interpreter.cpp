#include "checker/refine/abstract/term_interpreter.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "checker/eval/scoped_value.h"
#include "checker/eval/work_meter.h"

namespace kelpie::refine {

using eval::Value;
using resolve::Builtin;
using resolve::ExprKind;

namespace {

constexpr std::int64_t kNoBound = AbstractValue::kUnbounded;

TermInterpreter::Steps StepIf(bool is_possible, AbstractStep step) {
  TermInterpreter::Steps steps;
  if (is_possible) steps.push_back(std::move(step));
  return steps;
}

bool CoversStep(const AbstractStep& step, const AbstractStep& other) {
  const auto covers = [](const AbstractValue& one, const AbstractValue& inner) { return one.Covers(inner); };
  return std::ranges::equal(step.names, other.names, covers, &AbstractStep::Name::value, &AbstractStep::Name::value) &&
         std::ranges::equal(step.before, other.before, covers) && std::ranges::equal(step.after, other.after, covers);
}

void AddSteps(TermInterpreter::Steps added, TermInterpreter::Steps& steps) {
  for (AbstractStep& step : added) {
    if (std::ranges::any_of(steps, [&](const AbstractStep& one) { return CoversStep(one, step); })) continue;
    std::erase_if(steps, [&](const AbstractStep& one) { return CoversStep(step, one); });
    if (steps.size() < TermInterpreter::kCasesMax) {
      steps.push_back(std::move(step));
      continue;
    }
    AbstractStep& last = steps.back();
    JoinInto(last.before, step.before);
    JoinInto(last.after, step.after);
    for (std::size_t i = 0; i < last.names.size(); ++i)
      last.names[i].value = Join(last.names[i].value, step.names[i].value);
  }
}

// Each element of the set is in one of these few.
AbstractValue::Members ElementsOf(const AbstractValue& set) {
  AbstractValue::Members members = set.AsMembers().value_or(AbstractValue::Members(1));
  for (; members.size() > TermInterpreter::kCasesMax; members.pop_back())
    members[members.size() - 2] = Join(members[members.size() - 2], members.back());
  return members;
}

// Null unless it is one small set.
const Value* SmallSet(const AbstractValue& set) {
  const Value* const value = set.exact();
  return value != nullptr && value->is_set() && value->size() <= TermInterpreter::kCasesMax ? value : nullptr;
}

// Of an operand that has to be an integer.
AbstractValue::Range RangeOf(const AbstractValue& value) { return value.AsRange().value_or(AbstractValue::Range()); }

AbstractValue::Range SumOf(AbstractValue::Range one, AbstractValue::Range other) {
  return {std::min(one.low, other.low) == -kNoBound ? -kNoBound : one.low + other.low,
          std::max(one.high, other.high) == kNoBound ? kNoBound : one.high + other.high};
}

bool IsRelation(const program::Term& term) {
  return std::ranges::any_of(
      std::initializer_list<Builtin>{Builtin::kEqual, Builtin::kNotEqual, Builtin::kIn, Builtin::kNotIn, Builtin::kLess,
                                     Builtin::kLessEqual, Builtin::kGreater, Builtin::kGreaterEqual},
      [&](Builtin op) { return term.Is(op); });
}

bool IsJunction(const program::Term& term) {
  return term.Is(ExprKind::kAnd) || term.Is(ExprKind::kOr) || term.Is(Builtin::kImplies);
}

bool IsQuantifier(const program::Term& term) { return term.Is(ExprKind::kExists) || term.Is(ExprKind::kForAll); }

bool IsSelection(const program::Term& term) { return term.Is(ExprKind::kFunctionApply) || term.Is(ExprKind::kField); }

// The set of a bound name; null if it has none, or is a component of a tuple.
const program::Term* SetOfName(const program::Term& binder, std::size_t name) {
  const std::optional<program::ExpandedAction::Argument> argument = program::ArgumentOfBinder(binder, name);
  return argument && !argument->is_component ? argument->source : nullptr;
}

AbstractStep WithName(AbstractStep step, program::NameId name, AbstractValue value) {
  step.names.push_back({name, std::move(value)});
  return step;
}

}  // namespace

TermInterpreter::Steps TermInterpreter::Take(const eval::ClaimedAction* claim, std::span<const AbstractValue> arguments,
                                             const AbstractStep& step) {
  claim_ = claim != nullptr && claim->paths != nullptr && claim->paths->is_direct ? claim : nullptr;
  arguments_ = arguments;
  return Assume(*terms_.Begin(claim_).term, true, step);
}

AbstractState TermInterpreter::WithSuccessors(const eval::ClaimedAction& claim, AbstractState state) {
  for (const AbstractValue& value : state) is_ignored_.push_back(value.is_any());
  for (const AbstractStep& step : Take(&claim, {}, {state, AbstractState(state.size())})) JoinInto(state, step.after);
  is_ignored_.clear();
  return state;
}

TermInterpreter::Steps TermInterpreter::Assume(resolve::ExprId formula, const AbstractStep& step) {
  return Assume(terms_.Expand(formula), true, step);
}

std::optional<AbstractState> TermInterpreter::Satisfying(const AbstractState& state, resolve::ExprId predicate) {
  const Steps cases = Assume(predicate, {state, AbstractState(state.size())});
  if (cases.empty()) return std::nullopt;
  AbstractState joined = cases.front().before;
  for (const AbstractStep& one : cases) JoinInto(joined, one.before);
  return joined;
}

AbstractValue TermInterpreter::ValueOf(resolve::ExprId expr, const AbstractStep& step) {
  return ValueOf(terms_.Expand(expr), step);
}

template <typename Visit>
void TermInterpreter::ForEachArm(const Term& term, const AbstractStep& step, const Visit& visit) {
  Steps rest = {step};
  std::size_t part = 0;
  for (; part + 1 < term.parts.size(); part += 2) {
    for (const AbstractStep& taken : AssumeInEach(term[part], true, rest)) visit(&term[part + 1], taken);
    rest = AssumeInEach(term[part], false, std::move(rest));
  }
  for (const AbstractStep& taken : rest) visit(part < term.parts.size() ? &term[part] : nullptr, taken);
}

// --- formulas

TermInterpreter::Steps TermInterpreter::Assume(const Term& term, bool truth, AbstractStep step) {
  eval::WorkMeter::Count(eval::Work::kTerm);
  if (--work_left_ < 0) return {std::move(step)};
  if (term.form == Term::Form::kExcluded) return StepIf(!truth, std::move(step));
  if (const std::optional<Value> value = Evaluate(term, step)) {
    if (value->is_bool()) return StepIf(value->as_bool() == truth, std::move(step));
    // The evaluator has no value for `\E x \in Nat : FALSE`, but its parts decide it.
    if (!IsJunction(term) && !IsQuantifier(term)) return {std::move(step)};
  }
  if (term.Is(Builtin::kNot)) return Assume(term[0], !truth, std::move(step));
  if (IsJunction(term)) return AssumeJunction(term, truth, step);
  if (IsQuantifier(term)) return AssumeQuantifier(term, truth, 0, step);
  if (IsRelation(term)) return AssumeRelation(term, truth, std::move(step));
  if (term.Is(ExprKind::kIf) || term.Is(ExprKind::kCase)) {
    Steps steps;
    ForEachArm(term, step, [&](const Term* arm, const AbstractStep& taken) {
      AddSteps(arm != nullptr ? Assume(*arm, truth, taken) : Steps{taken}, steps);
    });
    return steps;
  }
  if (truth && term.form == Term::Form::kClaimed) return AssumeClaimed(term, std::move(step));
  if (truth && term.Is(ExprKind::kSquareAction)) {
    Steps steps = Assume(term[0], true, step);
    if (AssumeUnchanged(term[1], step)) AddSteps({std::move(step)}, steps);
    return steps;
  }
  bool is_possible = true;
  if (truth && term.Is(ExprKind::kUnchanged)) {
    is_possible = AssumeUnchanged(term[0], step);
  } else if (const AbstractValue value = ValueOf(term, step); value.Contains(Value::Bool(!truth))) {
    is_possible = value.Contains(Value::Bool(truth)) && Narrow(term, AbstractValue::Of(Value::Bool(truth)), step);
  }
  return StepIf(is_possible, std::move(step));
}

TermInterpreter::Steps TermInterpreter::AssumeInEach(const Term& term, bool truth, Steps steps) {
  Steps kept;
  for (AbstractStep& step : steps) AddSteps(Assume(term, truth, std::move(step)), kept);
  return kept;
}

TermInterpreter::Steps TermInterpreter::AssumeJunction(const Term& term, bool truth, const AbstractStep& step) {
  const bool needs_all = term.Is(ExprKind::kAnd) == truth;
  Steps steps = StepIf(needs_all, step);
  for (std::size_t i = 0; i < term.parts.size(); ++i) {
    const bool wanted = truth != (i == 0 && term.Is(Builtin::kImplies));
    if (needs_all) {
      steps = AssumeInEach(term[i], wanted, std::move(steps));
    } else {
      AddSteps(Assume(term[i], wanted, step), steps);
    }
  }
  return steps;
}

TermInterpreter::Steps TermInterpreter::AssumeQuantifier(const Term& term, bool truth, std::size_t name,
                                                         const AbstractStep& step) {
  if (name == term.names.size()) return Assume(term[0], truth, step);
  if (work_left_ < 0) return {step};
  const auto with = [&](const AbstractStep& outer, const AbstractValue& element) {
    Steps inner = AssumeQuantifier(term, truth, name + 1, WithName(outer, term.names[name], element));
    for (AbstractStep& one : inner) one.names.pop_back();
    return inner;
  };
  const Term* const set_term = SetOfName(term, name);
  const AbstractValue set = set_term != nullptr ? ValueOf(*set_term, step) : AbstractValue();
  Steps steps;
  if (term.Is(ExprKind::kExists) == truth) {
    const Value* const claimed =
        truth && term.has_claim ? claim_->FixedValue(terms_.expander().LocalOf(term.names[name]), {.has_claim = true})
                                : nullptr;
    if (claimed != nullptr && !set.AsMembers()) return with(step, AbstractValue::Of(*claimed));
    for (const AbstractValue& element : ElementsOf(set)) {
      if (claimed == nullptr) AddSteps(with(step, element), steps);
      if (claimed != nullptr && element.Contains(*claimed)) return with(step, AbstractValue::Of(*claimed));
    }
    return steps;
  }
  steps = {step};
  const Value* const elements = SmallSet(set);
  for (std::size_t i = 0; elements != nullptr && i < elements->size(); ++i) {
    for (const AbstractStep& one : std::exchange(steps, {}))
      AddSteps(with(one, AbstractValue::Of(elements->item(i))), steps);
  }
  return steps;
}

TermInterpreter::Steps TermInterpreter::AssumeClaimed(const Term& term, AbstractStep step) {
  const auto& parameters = evaluator_.program().spec->definition(claim_->paths->definition).parameters;
  const std::size_t outer_count = step.names.size();
  for (std::size_t i = 0; i < term.names.size(); ++i) {
    const Term& argument = term[i + 1][0];
    const bool is_operator = parameters[i].arity > 0;
    AbstractValue value = is_operator ? AbstractValue() : ValueOf(argument, step);
    if (i < arguments_.size() && !arguments_[i].is_any()) {
      value = Meet(value, arguments_[i]);
      if (value.is_none() || !Narrow(argument, value, step)) return {};
    }
    step.names.push_back({term.names[i], std::move(value), argument.level > resolve::Level::kConstant});
  }
  Steps steps = Assume(term[0], true, std::move(step));
  for (AbstractStep& one : steps) one.names.resize(outer_count);
  return steps;
}

TermInterpreter::Steps TermInterpreter::AssumeRelation(const Term& term, bool truth, AbstractStep step) {
  const bool is_of_next = term[0].Is(ExprKind::kPrime) && term[0][0].Is(ExprKind::kVariable);
  if (is_of_next && !is_ignored_.empty() && is_ignored_[term[0][0].expr->variable.index])
    return StepIf(true, std::move(step));
  for (const Term* const operand : term.parts) {
    if (std::optional<Steps> cases = SplitByKey(*operand, step)) return AssumeInEach(term, truth, std::move(*cases));
  }
  const Builtin op = term.expr->builtin;
  if (op == Builtin::kIn || op == Builtin::kNotIn)
    return AssumeMember(term[0], term[1], truth == (op == Builtin::kIn), step);
  const bool is_strict = (op == Builtin::kLess || op == Builtin::kGreater) == truth;
  const std::size_t low = (op == Builtin::kLess || op == Builtin::kLessEqual) == truth ? 0 : 1;
  const bool is_possible = op == Builtin::kEqual || op == Builtin::kNotEqual
                               ? AssumeEqual(term[0], term[1], truth == (op == Builtin::kEqual), step)
                               : AssumeBelow(term[low], term[1 - low], is_strict ? 1 : 0, step);
  return StepIf(is_possible, std::move(step));
}

TermInterpreter::Steps TermInterpreter::AssumeMember(const Term& element, const Term& set, bool truth,
                                                     const AbstractStep& step) {
  AbstractValue value = ValueOf(element, step);
  const AbstractValue sets = ValueOf(set, step);
  Steps steps;
  const auto add = [&](const AbstractValue& narrowed) {
    if (narrowed.is_none()) return;
    if (AbstractStep one = step; Narrow(element, narrowed, one)) AddSteps({std::move(one)}, steps);
  };
  if (!truth) {
    if (const Value* const elements = SmallSet(sets)) {
      for (const Value& excluded : elements->items()) value = value.Without(excluded);
    }
    add(value);
    return steps;
  }
  for (const AbstractValue& member : ElementsOf(sets)) {
    if (member.Covers(value)) return {step};
    add(Meet(value, member));
  }
  return steps;
}

bool TermInterpreter::AssumeEqual(const Term& left, const Term& right, bool truth, AbstractStep& step) {
  const AbstractValue one = ValueOf(left, step);
  const AbstractValue other = ValueOf(right, step);
  if (one.exact() != nullptr && other.exact() != nullptr)
    return eval::Equal(*one.exact(), *other.exact()).value_or(truth) == truth;
  if (truth) {
    const AbstractValue both = Meet(one, other);
    return !both.is_none() && Narrow(left, both, step) && Narrow(right, both, step);
  }
  if (one.exact() != nullptr) return Narrow(right, other.Without(*one.exact()), step);
  return other.exact() == nullptr || Narrow(left, one.Without(*other.exact()), step);
}

bool TermInterpreter::AssumeBelow(const Term& low, const Term& high, std::int64_t gap, AbstractStep& step) {
  const AbstractValue::Range lower = RangeOf(ValueOf(low, step));
  const AbstractValue::Range higher = RangeOf(ValueOf(high, step));
  return lower.low + gap <= higher.high &&
         Narrow(low, AbstractValue::Between(SumOf(higher, {-kNoBound, -gap})), step) &&
         Narrow(high, AbstractValue::Between(SumOf(lower, {gap, kNoBound})), step);
}

bool TermInterpreter::AssumeUnchanged(const Term& term, AbstractStep& step) {
  if (term.Is(ExprKind::kTuple))
    return std::ranges::all_of(term.parts, [&](const Term* part) { return AssumeUnchanged(*part, step); });
  if (!term.Is(ExprKind::kVariable)) return true;
  const std::uint32_t slot = term.expr->variable.index;
  step.before[slot] = step.after[slot] = Meet(step.before[slot], step.after[slot]);
  return !step.after[slot].is_none();
}

// With `m.term > term[m.to]`, each case knows which term the unknown message exceeds.
std::optional<TermInterpreter::Steps> TermInterpreter::SplitByKey(const Term& term, const AbstractStep& step) {
  // These operators evaluate all their parts, so a key outside the domain would be an error.
  if (!IsSelection(term) && !term.Is(Builtin::kPlus) && !term.Is(Builtin::kMinus)) return std::nullopt;
  for (const Term* const part : term.parts) {
    if (std::optional<Steps> cases = SplitByKey(*part, step)) return cases;
  }
  if (!term.Is(ExprKind::kFunctionApply)) return std::nullopt;
  const AbstractValue key = ValueOf(term[1], step);
  if (key.exact() != nullptr) return std::nullopt;
  AbstractValue::Values keys;
  if (key.listed() != nullptr) {
    keys = *key.listed();
  } else if (const auto function = ValueOf(term[0], step).AsFunction(); function && function->is_whole) {
    for (const auto& entry : function->entries) {
      if (key.Contains(entry.first)) keys.push_back(entry.first);
    }
  }
  if (keys.empty() || keys.size() > kCasesMax) return std::nullopt;
  Steps cases;
  for (const Value& one : keys) {
    AbstractStep narrowed = step;
    if (!Narrow(term[1], AbstractValue::Of(one), narrowed)) continue;
    if (ValueOf(term[1], narrowed).exact() == nullptr) return std::nullopt;
    cases.push_back(std::move(narrowed));
  }
  return cases;
}

bool TermInterpreter::Narrow(const Term& term, const AbstractValue& value, AbstractStep& step) {
  if (term.Is(ExprKind::kPrime)) {
    const eval::ScopedValue is_primed(is_primed_, true);
    return Narrow(term[0], value, step);
  }
  if (IsSelection(term)) {
    const AbstractValue key = KeyOf(term, step);
    // An application that is certain to fail refutes nothing.
    if (key.exact() == nullptr || Meet(ValueOf(term[0], step), FunctionWith(*key.exact(), {})).is_none()) return true;
    return Narrow(term[0], FunctionWith(*key.exact(), value), step);
  }
  AbstractValue* place = nullptr;
  if (term.Is(ExprKind::kVariable)) {
    place = &(is_primed_ ? step.after : step.before)[term.expr->variable.index];
  } else if (const auto name = term.form == Term::Form::kName ? Find(term.names[0], step) : std::nullopt) {
    place = &step.names[*name].value;
  }
  return place == nullptr || !(*place = Meet(*place, value)).is_none();
}

// --- values

AbstractValue TermInterpreter::ValueOf(const Term& term, const AbstractStep& step) {
  eval::WorkMeter::Count(eval::Work::kTerm);
  if (--work_left_ < 0) return {};
  if (term.Is(ExprKind::kVariable)) return (is_primed_ ? step.after : step.before)[term.expr->variable.index];
  if (term.form == Term::Form::kName) {
    const std::optional<std::size_t> name = Find(term.names[0], step);
    return name ? step.names[*name].value : AbstractValue();
  }
  if (term.Is(Builtin::kNat)) return AbstractValue::SetAmong({AbstractValue::Between({0, kNoBound})});
  if (std::optional<Value> value = Evaluate(term, step)) return AbstractValue::Of(std::move(*value));
  if (term.form != Term::Form::kPlain) return {};
  AbstractValue found = AbstractValue::None();
  if (IsJunction(term) || IsQuantifier(term) || IsRelation(term) || term.Is(Builtin::kNot)) {
    for (const bool truth : {false, true}) {
      if (!Assume(term, truth, step).empty()) found = Join(found, AbstractValue::Of(Value::Bool(truth)));
    }
    return found.is_none() ? AbstractValue() : found;
  }
  switch (term.expr->kind) {
    case ExprKind::kPrime: {
      const eval::ScopedValue is_primed(is_primed_, true);
      return ValueOf(term[0], step);
    }
    case ExprKind::kField:
    case ExprKind::kFunctionApply: return ValueOf(term[0], step).At(KeyOf(term, step));
    case ExprKind::kIf:
    case ExprKind::kCase:
      ForEachArm(term, step, [&](const Term* arm, const AbstractStep& taken) {
        found = Join(found, arm != nullptr ? ValueOf(*arm, taken) : AbstractValue());
      });
      return found.is_none() ? AbstractValue() : found;
    case ExprKind::kBuiltin: return ValueOfBuiltin(term, step);
    case ExprKind::kRecord:
    case ExprKind::kTuple:
    case ExprKind::kSetEnumeration: return ValueOfCollection(term, step);
    case ExprKind::kSetFilter:
    case ExprKind::kFunction: return ValueOfBinder(term, step);
    case ExprKind::kExcept: return ValueOfExcept(term, step);
    default: return {};
  }
}

AbstractValue TermInterpreter::ValueOfBuiltin(const Term& term, const AbstractStep& step) {
  const auto range = [&](std::size_t part) { return RangeOf(ValueOf(term[part], step)); };
  switch (term.expr->builtin) {
    case Builtin::kPlus: return AbstractValue::Between(SumOf(range(0), range(1)));
    case Builtin::kMinus: {
      const AbstractValue::Range taken = range(1);
      return AbstractValue::Between(SumOf(range(0), {-taken.high, -taken.low}));
    }
    case Builtin::kInterval: return AbstractValue::SetAmong({AbstractValue::Between({range(0).low, range(1).high})});
    case Builtin::kSetMinus:
    case Builtin::kIntersect: return AbstractValue::SetAmong(ElementsOf(ValueOf(term[0], step)));
    case Builtin::kUnion2: {
      AbstractValue::Members members = ElementsOf(ValueOf(term[0], step));
      std::ranges::move(ElementsOf(ValueOf(term[1], step)), std::back_inserter(members));
      return AbstractValue::SetAmong(members);
    }
    default: return {};
  }
}

AbstractValue TermInterpreter::ValueOfCollection(const Term& term, const AbstractStep& step) {
  AbstractValue::Members parts;
  for (const Term* const part : term.parts) parts.push_back(ValueOf(*part, step));
  if (term.Is(ExprKind::kSetEnumeration)) return AbstractValue::SetAmong(parts);
  AbstractValue::Function function{.entries = {}, .is_whole = true};
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const auto position = static_cast<std::int64_t>(i + 1);
    function.entries[term.Is(ExprKind::kTuple) ? Value::Int(position) : Value::String(term.expr->fields[i])] = parts[i];
  }
  return AbstractValue::Like(std::move(function));
}

AbstractValue TermInterpreter::ValueOfBinder(const Term& term, const AbstractStep& step) {
  if (term.names.size() != 1 || SetOfName(term, 0) == nullptr) return {};
  const AbstractValue set = ValueOf(term[1], step);
  if (term.Is(ExprKind::kSetFilter)) {
    AbstractValue::Members kept;
    for (const AbstractValue& element : ElementsOf(set)) {
      for (const AbstractStep& one : Assume(term[0], true, WithName(step, term.names[0], element)))
        kept.push_back(one.names.back().value);
    }
    return AbstractValue::SetAmong(kept);
  }
  if (SmallSet(set) == nullptr) return {};
  AbstractValue::Function function{.entries = {}, .is_whole = true};
  for (const Value& key : set.exact()->items())
    function.entries[key] = ValueOf(term[0], WithName(step, term.names[0], AbstractValue::Of(key)));
  return AbstractValue::Like(std::move(function));
}

AbstractValue TermInterpreter::ValueOfExcept(const Term& term, const AbstractStep& step) {
  AbstractValue value = ValueOf(term[0], step);
  std::span<const Term* const> rest = std::span(term.parts).subspan(1);
  for (std::size_t i = 0; i < term.names.size(); ++i) {
    const std::size_t count = term.expr->updates[i].path.size() + 1;
    value = Updated(value, rest.first(count), term.names[i], step);
    rest = rest.subspan(count);
  }
  return value;
}

AbstractValue TermInterpreter::Updated(const AbstractValue& old, std::span<const Term* const> path, program::NameId at,
                                       AbstractStep step) {
  if (path.size() == 1) return ValueOf(*path[0], WithName(std::move(step), at, old));
  std::optional<AbstractValue::Function> function = old.AsFunction();
  if (!function) return {};
  const AbstractValue key = ValueOf(*path[0], step);
  for (auto& [one, value] : function->entries) {
    if (!key.Contains(one)) continue;
    AbstractStep narrowed = step;
    if (!Narrow(*path[0], AbstractValue::Of(one), narrowed)) continue;
    const AbstractValue stored = Updated(value, path.subspan(1), at, std::move(narrowed));
    value = key.exact() != nullptr ? stored : Join(value, stored);
  }
  return AbstractValue::Like(std::move(*function));
}

AbstractValue TermInterpreter::KeyOf(const Term& term, const AbstractStep& step) {
  return term.Is(ExprKind::kField) ? AbstractValue::Of(Value::String(term.expr->text)) : ValueOf(term[1], step);
}

// --- terms whose inputs are known

std::optional<std::size_t> TermInterpreter::Find(program::NameId name, const AbstractStep& step) const {
  for (std::size_t i = step.names.size(); i-- > 0;) {
    if (step.names[i].id == name) return is_primed_ && step.names[i].reads_state ? std::nullopt : std::optional(i);
  }
  return std::nullopt;
}

const TermInterpreter::Inputs& TermInterpreter::InputsOf(const Term& term) {
  if (const auto known = inputs_.find(&term); known != inputs_.end()) return known->second;
  if (!facts_) facts_.emplace(terms_.expander().program());
  Inputs inputs{.slots = term.variables};
  if (term.form != Term::Form::kName) {
    const program::Facts& facts = facts_->Of(term.id);
    inputs.is_closed = facts.free_locals.empty();
    inputs.can_evaluate = term.level < resolve::Level::kAction && term.form != Term::Form::kExcluded &&
                          !facts.has_effects && !facts.has_enabled;
    if (term.Is(ExprKind::kVariable)) inputs.slots = {term.expr->variable.index};
    for (const Term* const part : term.parts) {
      const Inputs& inner = InputsOf(*part);
      inputs.can_evaluate = inputs.can_evaluate && inner.can_evaluate;
      inputs.slots.insert(inputs.slots.end(), inner.slots.begin(), inner.slots.end());
    }
    std::ranges::sort(inputs.slots);
    inputs.slots.erase(std::unique(inputs.slots.begin(), inputs.slots.end()), inputs.slots.end());
  }
  return inputs_[&term] = std::move(inputs);
}

std::optional<Value> TermInterpreter::Evaluate(const Term& term, const AbstractStep& step) {
  const Inputs& inputs = InputsOf(term);
  const AbstractState& state = is_primed_ ? step.after : step.before;
  const auto is_known = [&](std::uint32_t slot) { return state[slot].exact() != nullptr; };
  if (term.form == Term::Form::kName || !inputs.can_evaluate || !std::ranges::all_of(inputs.slots, is_known))
    return std::nullopt;
  for (const program::NameId name : term.free) {
    const std::optional<std::size_t> found = Find(name, step);
    const Value* const value = found ? step.names[*found].value.exact() : nullptr;
    if (value == nullptr) return std::nullopt;
    terms_.value_of(name) = *value;
  }
  if (!term.reads_state && term.free.empty()) return terms_.Known(term);
  eval::State values(state.size(), Value::Unset());
  for (const std::uint32_t slot : inputs.slots) values[slot] = *state[slot].exact();
  if (!inputs.is_closed) return terms_.In(term, values);
  eval::Result<Value> value = evaluator_.Evaluate(term.id, &values);
  return value.ok() ? std::move(value.value()) : Value::Unset();
}

}  // namespace kelpie::refine
