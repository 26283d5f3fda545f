#include "checker/refine/directed/distance.h"

#include <algorithm>
#include <set>

#include "checker/observe/follow_path.h"
#include "checker/refine/explain/differences.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::State;
using eval::Value;
using program::ExpandedAction;
using resolve::Builtin;
using resolve::ExprKind;

namespace {

constexpr GoalDistance kDifferenceMax = 1'000'000;
constexpr std::size_t kMeasuredElementsMax = 256;  // of one set

GoalDistance FunctionDistance(const Value& a, const Value& b) {
  GoalDistance sum = 0;
  std::size_t shared_count = 0;
  for (std::size_t i = 0; i < a.size(); ++i) {
    const Value* const other = b.Apply(a.Key(i));
    shared_count += other != nullptr ? 1 : 0;
    // A wrong item of a sequence is removed and added, so it must cost more than a missing one.
    const bool is_replaced = other != nullptr && a.is_sequence() && !eval::Same(a.item(i), *other);
    sum = AddDistances(sum, other == nullptr ? 1 : (is_replaced ? 1 : 0) + DistanceBetween(a.item(i), *other));
  }
  return AddDistances(sum, b.size() - shared_count);
}

bool IsMeasuredSet(const Value& value) { return value.is_set() && value.size() <= kMeasuredElementsMax; }

}  // namespace

GoalDistance AddDistances(GoalDistance a, GoalDistance b) { return std::min(a + b, kUnreachable); }

GoalDistance DistanceBetween(const Value& a, const Value& b) {
  if (eval::Same(a, b)) return 0;
  if (a.is_int() && b.is_int()) return std::min(Distance(a, b), kDifferenceMax);
  if (a.is_function() && b.is_function()) return FunctionDistance(a, b);
  if (!a.is_set() || !b.is_set()) return 1;
  GoalDistance count = 0;
  a.ForEachDifference(b, [&](const Value&, bool) { return ++count < kDifferenceMax; });
  return count;
}

GoalDistance DistanceTo(const observe::Fact& fact, const Value* value) {
  if (fact.op != trace::UpdateOp::kSet || (value != nullptr && fact.pattern.Agrees(*value))) return 0;
  if (value == nullptr) return DistanceWithoutElement(true);
  return fact.pattern.is_exact() ? std::max<GoalDistance>(DistanceBetween(*value, fact.pattern.value()), 1) : 1;
}

GoalDistance DistanceWithoutElement(bool body_reads_state) { return body_reads_state ? kDifferenceMax : 1; }

const DistanceMeter::Slots& DistanceMeter::SlotsOf(const Term& term) {
  if (const auto known = slots_.find(&term); known != slots_.end()) return known->second;
  std::set<std::uint32_t> slots;
  const auto add = [&](std::uint32_t variable) {
    if (variable < spec_slots_.size() && spec_slots_[variable]) slots.insert(*spec_slots_[variable]);
  };
  if (term.Is(ExprKind::kVariable)) add(term.expr->variable.index);
  for (const std::uint32_t variable : term.variables) add(variable);
  for (const Term* part : term.parts) {
    const Slots& inner = SlotsOf(*part);
    if (term.form != Term::Form::kName) slots.insert(inner.begin(), inner.end());
  }
  return slots_[&term] = {slots.begin(), slots.end()};
}

// --- formulas

GoalDistance DistanceMeter::Of(const Term& formula, const State& state, bool truth) {
  const Value value = terms_.IsBound(formula) ? terms_.In(formula, state) : Value::Unset();
  if (!value.is_bool() || value.as_bool() == truth) return 0;
  return ReadsState(formula) ? std::max<GoalDistance>(OfParts(formula, state, truth), 1) : kUnreachable;
}

GoalDistance DistanceMeter::OfParts(const Term& formula, const State& state, bool truth) {
  const auto of = [&](std::size_t part, bool wanted) { return Of(formula[part], state, wanted); };
  if (formula.Is(Builtin::kNot)) return of(0, !truth);
  if (formula.Is(Builtin::kImplies))
    return truth ? std::min(of(0, false), of(1, true)) : AddDistances(of(0, true), of(1, false));
  if (formula.Is(ExprKind::kIf))
    return std::min(AddDistances(of(0, true), of(1, truth)), AddDistances(of(0, false), of(2, truth)));
  if (formula.Is(ExprKind::kAnd) || formula.Is(ExprKind::kOr)) {
    const bool is_sum = formula.Is(ExprKind::kAnd) == truth;
    GoalDistance all = is_sum ? 0 : kUnreachable;
    for (std::size_t part = 0; part < formula.parts.size() && all != (is_sum ? kUnreachable : 0); ++part)
      all = is_sum ? AddDistances(all, of(part, truth)) : std::min(all, of(part, truth));
    return all;
  }
  if (formula.Is(ExprKind::kForAll) || formula.Is(ExprKind::kExists)) {
    const bool is_sum = formula.Is(ExprKind::kForAll) == truth;
    const bool is_plain_search = !is_sum && !ReadsState(formula[0]);
    if (is_plain_search) return 1;
    return OverElements(program::ArgumentsOfBinder(formula), formula[0], is_sum, state, [&] { return of(0, truth); });
  }
  return formula.Is(ExprKind::kBuiltin) && formula.parts.size() == 2 ? OfRelation(formula, state, truth) : 1;
}

GoalDistance DistanceMeter::OfRelation(const Term& relation, const State& state, bool truth) {
  const auto asks = [&](Builtin positive, Builtin negative) { return relation.Is(truth ? positive : negative); };
  const bool is_strict = asks(Builtin::kLess, Builtin::kGreaterEqual) || asks(Builtin::kGreater, Builtin::kLessEqual);
  const bool is_weak = asks(Builtin::kLessEqual, Builtin::kGreater) || asks(Builtin::kGreaterEqual, Builtin::kLess);
  const bool is_member = asks(Builtin::kIn, Builtin::kNotIn) && !ReadsState(relation[1]);
  const bool is_subset = truth && relation.Is(Builtin::kSubsetEq);
  if (!is_strict && !is_weak && !is_member && !is_subset && !asks(Builtin::kEqual, Builtin::kNotEqual)) return 1;
  const Value left = terms_.In(relation[0], state);
  const Value right = terms_.In(relation[1], state);
  if (left.is_unset() || right.is_unset()) return 1;
  if (is_subset && left.is_set() && right.is_set())
    return static_cast<GoalDistance>(
        std::ranges::count_if(left.items(), [&](auto& one) { return !right.Contains(one); }));
  if (!is_member) return DistanceBetween(left, right) + (is_strict ? 1 : 0);
  if (!right.is_set() || right.size() == 0) return 1;
  if (!IsMeasuredSet(right))
    return std::min(DistanceBetween(left, right.Least()), DistanceBetween(left, right.Greatest()));
  GoalDistance least = kUnreachable;
  for (const Value& element : right.items()) least = std::min(least, DistanceBetween(left, element));
  return least;
}

GoalDistance DistanceMeter::OverElements(Arguments arguments, const Term& body_term, bool is_sum, const State& state,
                                         eval::FunctionRef<GoalDistance()> body) {
  if (arguments.empty()) return body();
  const ExpandedAction::Argument& argument = arguments.front();
  const auto rest = [&] { return OverElements(arguments.subspan(1), body_term, is_sum, state, body); };
  const bool has_set = argument.source != nullptr && !argument.is_component && terms_.IsBound(*argument.source);
  const bool may_change = has_set && ReadsState(*argument.source);
  const Value claimed = terms_.value_of(argument.name);
  if (!has_set || (!claimed.is_unset() && !may_change)) return rest();
  const Value set = terms_.In(*argument.source, state);
  if (!claimed.is_unset()) return AddDistances(rest(), set.is_set() && !set.Contains(claimed) ? 1 : 0);
  if (!IsMeasuredSet(set)) return rest();
  GoalDistance all = is_sum ? 0 : kUnreachable;
  for (const Value& element : set.items()) {
    terms_.value_of(argument.name) = element;
    const GoalDistance one = rest();
    // A step may remove an element that is wrong for ever.
    all = is_sum ? AddDistances(all, may_change && one == kUnreachable ? 1 : one) : std::min(all, one);
    if (!is_sum && all == 0) break;
  }
  terms_.value_of(argument.name) = Value::Unset();
  return all == kUnreachable && may_change ? DistanceWithoutElement(ReadsState(body_term)) : all;
}

// --- actions

GoalDistance DistanceMeter::OfAssignment(const ExpandedAction& assignment, std::span<const observe::Fact> facts,
                                         const State& state) {
  GoalDistance sum = 0;
  for (const observe::Fact& fact : facts) {
    if (!std::ranges::binary_search(assignment.slots, fact.path.slot)) continue;
    const bool is_unchanged = assignment.kind == ExpandedAction::Kind::kUnchanged;
    if (!is_unchanged && !terms_.IsBound(assignment.value())) continue;
    const Value whole = is_unchanged ? state[fact.path.slot] : terms_.In(assignment.value(), state);
    if (!whole.is_unset()) sum = AddDistances(sum, DistanceTo(fact, observe::Follow(whole, fact.path.steps)));
  }
  return sum;
}

GoalDistance DistanceMeter::Of(const ExpandedAction& action, std::span<const observe::Fact> facts, const State& state) {
  using Kind = ExpandedAction::Kind;
  const auto of_children = [&] {
    const bool is_sum = action.kind != Kind::kAny;
    GoalDistance all = is_sum ? 0 : kUnreachable;
    for (std::size_t i = 0; i < action.children.size() && all != (is_sum ? kUnreachable : 0); ++i) {
      const GoalDistance one = Of(action.children[i], facts, state);
      all = is_sum ? AddDistances(all, one) : std::min(all, one);
    }
    return all;
  };
  switch (action.kind) {
    case Kind::kGuard: return Of(*action.term, state, !action.is_negated);
    case Kind::kAssignment:
    case Kind::kUnchanged: return OfAssignment(action, facts, state);
    case Kind::kOther: return 0;
    case Kind::kAll:
    case Kind::kAny: return of_children();
    case Kind::kExists:
    case Kind::kClaimed: break;
  }
  terms_.Bind(action);
  const GoalDistance distance = action.kind == Kind::kClaimed
                                    ? of_children()
                                    : OverElements(action.arguments, (*action.term)[0], false, state, of_children);
  terms_.Unbind(action);
  return distance;
}

}  // namespace kelpie::refine
