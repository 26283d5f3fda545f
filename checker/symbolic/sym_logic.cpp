// Logic: short circuit, IF, CASE, quantifiers, CHOOSE.
#include <algorithm>

#include "checker/eval/reading_order.h"
#include "checker/symbolic/sym_evaluator.h"
#include "checker/value/value_order.h"

namespace kelpie::symbolic {

SymValue SymEvaluator::EvalLogic(NodeId, const Node& node) {
  switch (node.op) {
    case Opcode::kNot: return SymValue::Bool(*pool_, pool_->Not(EvalBool(node.a)));
    case Opcode::kAnd: {
      Term all = pool_->True();
      for (const NodeId operand : code_->list(node)) {
        all = pool_->And(all, BoolUnder(all, operand, false));
        if (pool_->is_false(all)) break;
      }
      return SymValue::Bool(*pool_, all);
    }
    case Opcode::kOr: {
      Term any = pool_->False();
      for (const NodeId operand : code_->list(node)) {
        any = pool_->Or(any, BoolUnder(pool_->Not(any), operand, false));
        if (pool_->is_true(any)) break;
      }
      return SymValue::Bool(*pool_, any);
    }
    case Opcode::kImplies: {
      const Term premise = BoolUnder(pool_->True(), node.a, false);
      const Term conclusion = BoolUnder(premise, node.b, false);
      return SymValue::Bool(*pool_, pool_->Implies(premise, conclusion));
    }
    default: {  // kEquivalent
      const Term a = EvalBool(node.a);
      return SymValue::Bool(*pool_, pool_->Iff(a, EvalBool(node.b)));
    }
  }
}

// The value of a branch, in the cases where it is taken.
void SymEvaluator::AddCase(std::vector<Case>& cases, Term when, NodeId body, std::optional<Failure>& failure) {
  if (pool_->is_false(when)) return;
  // Inside a recursion a branch that nothing takes would be followed for ever.
  if (depth_ > 0 && !pool_->is_true(when) && is_out_of_queries()) GiveUp("too many queries", SpanOf(body));
  if (depth_ > 0 && !pool_->is_true(when) && !IsFeasible({Path(), when})) {
    ++pruned_count_;
    return;
  }
  const Under under(*this, when);
  try {
    AddCasesUnder(cases, when, JoinCases([&] { return Eval(body); }));
  } catch (Failure& failed) {
    errors_.push_back({Path(), failed.error});
    failure = std::move(failed);
  }
}

SymValue SymEvaluator::EvalIf(NodeId id, const Node& node) {
  const Term condition = EvalBool(node.a);
  if (pool_->is_constant(condition)) return Eval(pool_->node(condition).value != 0 ? node.b : node.c);
  std::vector<Case> cases;
  std::optional<Failure> failure;
  AddCase(cases, condition, node.b, failure);
  AddCase(cases, pool_->Not(condition), node.c, failure);
  if (cases.empty() && !failure) Fail(ErrorKind::kUnsupported, "no assignment comes here", SpanOf(id));
  if (cases.empty()) throw Failure{*failure};
  return MergeOrFork(std::move(cases));
}

SymValue SymEvaluator::EvalCase(NodeId id, const Node& node) {
  const auto arms = code_->list(node);
  std::vector<Case> cases;
  std::optional<Failure> failure;
  Term rest = pool_->True();
  for (std::size_t i = 0; i + 1 < arms.size() && !pool_->is_false(rest); i += 2) {
    const Term guard = BoolUnder(rest, arms[i], false);
    AddCase(cases, pool_->And(rest, guard), arms[i + 1], failure);
    rest = pool_->And(rest, pool_->Not(guard));
  }
  if (node.a != program::kNoNode) {
    AddCase(cases, rest, node.a, failure);
  } else {
    MayErr(rest, ErrorKind::kNoCase, "no guard of this CASE is true and it has no OTHER", SpanOf(id));
  }
  if (cases.empty() && !failure) Fail(ErrorKind::kUnsupported, "no assignment comes here", SpanOf(id));
  if (cases.empty()) throw Failure{*failure};
  return MergeOrFork(std::move(cases));
}

// --- bound variables

std::optional<Value> SymEvaluator::EvalLargeLoop(NodeId id, const SymValue& set) {
  if (options_.loops == nullptr) return std::nullopt;
  std::size_t size = set.is_concrete() && set.value().is_set() ? set.value().size() : 0;
  if (set.kind() == SymKind::kDescribed && set.parts().op == Opcode::kInterval) {
    const std::optional<std::int64_t> low = pool_->known(ToInt(set.parts().items[0], {}));
    const std::optional<std::int64_t> high = pool_->known(ToInt(set.parts().items[1], {}));
    if (low && high && *low <= *high) size = static_cast<std::size_t>(*high) - static_cast<std::size_t>(*low) + 1;
  }
  if (!options_.loops->IsLarge(size) || size > options_.limits.set_size_max) return std::nullopt;
  // A guard may be one loop, so Z3 keeps loops up to a greater size than keys and parts.
  if (options_.loops->IsVeryLarge(size / 4)) return options_.loops->Evaluate(*code_, id, FrameWithoutLifted(), *state_, true);
  return options_.loops->Evaluate(*code_, id, *frame_, *state_, false);
}

std::optional<Value> SymEvaluator::SelectFromLarge(NodeId exists, const SymValue& set) {
  return IsVeryLarge(set) ? options_.loops->Select(exists, FrameWithoutLifted(), *state_) : std::nullopt;
}

bool SymEvaluator::IsVeryLarge(const SymValue& collection) const {
  return options_.loops != nullptr && collection.is_concrete() &&
         (collection.value().is_set() || collection.value().is_function()) &&
         options_.loops->IsVeryLarge(collection.value().size());
}

Frame SymEvaluator::FrameWithoutLifted() const {
  Frame frame = *frame_;
  for (FrameSlot& slot : frame.slots) {
    if (slot.value) slot.value = WithoutLifted(*pool_, *slot.value);
  }
  return frame;
}

bool SymEvaluator::ForEachBinding(const Node& node, std::size_t index, Term guard, BindingVisitor visit) {
  if (index == node.c) return visit(guard);
  const Binder& binder = code_->bound(node)[index];
  if (binder.set == program::kNoNode) {
    Fail(ErrorKind::kNotEnumerable, "an unbounded quantifier cannot be evaluated", binder.span);
  }
  std::vector<Member> members;
  if (!Attempt(guard, [&] { members = List(Eval(binder.set), binder.span); })) return true;
  return BindMembers(node, index, 0, members, guard, visit);
}

bool SymEvaluator::BindMembers(const Node& node, std::size_t index, std::size_t slot,
                               const std::vector<Member>& members, Term guard, BindingVisitor visit) {
  const Binder& binder = code_->bound(node)[index];
  // `x, y \in S` is one set and two variables.
  if (slot == (binder.is_tuple ? 1 : binder.slots.size())) return ForEachBinding(node, index + 1, guard, visit);
  for (const Member& member : members) {
    const Term here = pool_->And(guard, member.when);
    if (pool_->is_false(here)) continue;
    if (binder.is_tuple) {
      const Under under(*this, here);
      BindElement(binder, member.value);
    } else {
      frame_->slots[binder.slots[slot]].value = member.value;
    }
    if (!BindMembers(node, index, slot + 1, members, here, visit)) return false;
  }
  return true;
}

std::vector<Case> SymEvaluator::DefiniteBindings(const Node& node, std::vector<std::vector<SymValue>>& all) {
  // Distinct integers keep the lists of different paths apart.
  const auto add_list = [&] {
    const std::size_t first = all.size();
    ForEachBinding(node, 0, pool_->True(), [&](Term guard) {
      if (!Decide(guard)) return true;
      std::vector<SymValue> binding;
      for (const Binder& binder : code_->bound(node)) {
        for (const auto slot : binder.slots) binding.push_back(*frame_->slots[slot].value);
      }
      all.push_back(std::move(binding));
      return true;
    });
    all.emplace_back();
    return SymValue::Function(Value::SetFromSorted({Value::String("list " + std::to_string(first))}),
                              {SymValue(Value::Int(static_cast<std::int64_t>(first)))});
  };
  // Records with different fields do not merge into one; a choice of them does.
  std::vector<Case> cases = TakeApart(*pool_, JoinCases(add_list));
  for (Case& c : cases) c.value = ItemsOf(c.value).front();
  return cases;
}

Term SymEvaluator::HoldsFor(Term guard, const Node& node, const SymValue& element, bool fallback) {
  const auto body = [&] {
    BindElement(code_->bound(node)[0], element);
    return EvalBool(node.a);
  };
  return BoolUnder(guard, body, fallback);
}

// Elements that nobody can put in order before the unknowns have values: what ends the search for
// one of them hides the errors of those after it only.
SymValue SymEvaluator::EvalUnordered(const Node& node, const std::vector<Member>& members) {
  const bool is_exists = node.op == Opcode::kExists;
  struct Visit {
    Term stops;  // a witness of \E, a counterexample of \A
    std::vector<ErrorCase> errors;
  };
  std::vector<Visit> visits;
  std::vector<Term> found;
  for (const Member& member : members) {
    const std::size_t before = errors_.size();
    const Term body = HoldsFor(member.when, node, member.value, !is_exists);
    const Term stops = pool_->And(member.when, is_exists ? body : pool_->Not(body));
    visits.push_back({stops, {errors_.begin() + static_cast<std::ptrdiff_t>(before), errors_.end()}});
    errors_.resize(before, {pool_->True(), {}});
    found.push_back(stops);
  }
  for (std::size_t i = 0; i < visits.size(); ++i) {
    std::vector<Term> is_over;
    for (std::size_t j = 0; j < visits.size(); ++j) {
      if (j != i) is_over.push_back(pool_->And(visits[j].stops, IsBefore(members[j].value, members[i].value)));
    }
    const Term is_reached = pool_->Not(pool_->Or(std::move(is_over)));
    for (ErrorCase& error : visits[i].errors)
      errors_.push_back({pool_->And(error.when, is_reached), std::move(error.error)});
  }
  const Term any = pool_->Or(std::move(found));
  return SymValue::Bool(*pool_, is_exists ? any : pool_->Not(any));
}

// Is an element listed before another? FALSE where that is not known.
Term SymEvaluator::IsBefore(const SymValue& a, const SymValue& b) {
  if (a.is_concrete() && b.is_concrete()) return pool_->Bool(eval::Compare(a.value(), b.value()) < 0);
  return IsInteger(a) && IsInteger(b) ? pool_->Less(ToInt(a, {}), ToInt(b, {})) : pool_->False();
}

SymValue SymEvaluator::EvalQuantifier(NodeId id, const Node& node) {
  const bool is_exists = node.op == Opcode::kExists;
  const Binder& first = code_->bound(node)[0];
  Term found = pool_->False();  // a witness of \E, a counterexample of \A
  const auto visit = [&](Term guard) {
    const Term reached = pool_->And(guard, pool_->Not(found));
    const Term body = BoolUnder(reached, node.a, !is_exists);
    found = pool_->Or(found, pool_->And(guard, is_exists ? body : pool_->Not(body)));
    return !pool_->is_true(found);
  };
  if (node.c == 1 && first.set != program::kNoNode && (first.is_tuple || first.slots.size() == 1)) {
    const SymValue set = Eval(first.set);
    if (std::optional<Value> value = EvalLargeLoop(id, set)) return std::move(*value);
    const std::vector<Member> members = List(set, first.span);
    if (!std::ranges::all_of(members, &SymValue::is_concrete, &Member::value)) return EvalUnordered(node, members);
    BindMembers(node, 0, 0, members, pool_->True(), visit);
  } else {
    ForEachBinding(node, 0, pool_->True(), visit);
  }
  return SymValue::Bool(*pool_, is_exists ? found : pool_->Not(found));
}

// The first element, in TLC's order, that has the property.
SymValue SymEvaluator::EvalChoose(NodeId id, const Node& node) {
  const Binder& binder = code_->bound(node)[0];
  if (binder.set == program::kNoNode)
    Fail(ErrorKind::kNotEnumerable, "an unbounded CHOOSE cannot be evaluated", SpanOf(id));
  std::vector<Member> members = List(Eval(binder.set), binder.span);
  const bool is_concrete = std::ranges::all_of(members, &SymValue::is_concrete, &Member::value);
  if (!is_concrete && members.size() > 1) GiveUp("CHOOSE from a set of unknown elements", SpanOf(id));
  if (is_concrete) {
    std::vector<Value> elements;
    for (const Member& member : members) elements.push_back(member.value.value());
    std::vector<Member> ordered;
    for (const std::size_t place : eval::OrderAsRead(program_.words_as_read, elements))
      ordered.push_back(std::move(members[place]));
    members = std::move(ordered);
  }
  std::vector<Case> cases;
  Term found = pool_->False();
  for (const Member& member : members) {
    const Term reached = pool_->And(member.when, pool_->Not(found));
    if (pool_->is_false(reached)) continue;
    const Term body = HoldsFor(reached, node, member.value);
    const Term here = pool_->And(reached, body);
    if (!pool_->is_false(here)) cases.push_back({here, member.value});
    found = pool_->Or(found, here);
    if (pool_->is_true(found)) break;
  }
  MayErr(pool_->Not(found), ErrorKind::kNoWitness, "CHOOSE found no element with the property", SpanOf(id));
  if (cases.empty()) Fail(ErrorKind::kNoWitness, "CHOOSE found no element with the property", SpanOf(id));
  return MergeOrFork(std::move(cases));
}

}  // namespace kelpie::symbolic
