#include "checker/slice/formula_rules.h"

#include <algorithm>
#include <utility>

namespace kelpie::slice {

void MarkChoice(Sort& formula, ExprId at) {
  for (Branch& branch : formula.branches) {
    if (!branch.choice.is_valid()) branch.choice = at;
  }
}

void FormulaRules::CheckStep(const Branch& branch) {
  if (branch.key && branch.batch.is_valid())
    return state_.Refuse(branch.batch, "is about a batch of ids, in a step of one id", kCheckWhole);
  if (!branch.global().is_valid() || (!branch.key && (!branch.batch.is_valid() || branch.each.is_valid()))) return;
  if (branch.each.is_valid()) return state_.Refuse(branch.each, "is about all ids, in a step of one id", kCheckWhole);
  const auto outer = std::exchange(state_.assigned, branch.changes.begin()->first);
  state_.Refuse(branch.global(), "changes a variable that all ids share, in a step that depends on one id",
                "only a line of AllEntities may change it, unless no guard, invariant or rule reads it; or make it a "
                "function over the ids");
  state_.assigned = outer;
}

void FormulaRules::CheckRule(const Sort& rule) {
  const auto has_all = [&](const Slots& slots, bool (ProofState::*is_needed)(std::uint32_t) const) {
    for (std::uint32_t slot = 0; slot < state_.shapes().size(); ++slot) {
      if ((state_.*is_needed)(slot) && !slots.contains(slot)) return false;
    }
    return true;
  };
  for (const Branch& branch : rule.branches) {
    if (branch.some.is_valid())
      state_.Refuse(branch.some, "leaves open which id the line is about", "pass the line's key to the action");
    CheckStep(branch);
    if (branch.batch.is_valid() && branch.each.is_valid())
      state_.Refuse(branch.each, "is about all ids, in a step of the line's batch", kCheckWhole);
    if (!branch.has_claim && branch.prime.is_valid() && !has_all(branch.kept, &ProofState::IsOfSpec))
      state_.Refuse(branch.prime, "is about a step that any id may take", "name the action, with the line's key");
    if (branch.choice.is_valid() && (branch.global().is_valid() || branch.batch.is_valid()))
      state_.Refuse(branch.choice, kCommonChoice, kLogChoice);
    if (branch.global().is_valid() && branch.has_claim && !has_all(branch.pinned, &ProofState::IsShared)) {
      state_.Refuse(branch.changes.empty() ? branch.each : branch.changes.begin()->second,
                    "is part of a step that leaves the next value of a shared variable open",
                    "give it in the rule, as in now' = event.time");
    }
  }
}

Sort FormulaRules::AsFormula(Sort sort, ExprId at) {
  if (sort.kind == Sort::Kind::kFormula) return sort;
  Sort formula = parts_.AsData(sort, at);
  formula.kind = Sort::Kind::kFormula;
  Branch& branch = formula.branches.emplace_back(Branch{.key = std::exchange(formula.key, std::nullopt)});
  for (const std::uint32_t slot : formula.primed) {
    if (state_.IsOfSpec(slot)) branch.prime = at;
    if (state_.IsShared(slot) || state_.IsCarrier(slot)) branch.changes.emplace(slot, at);
  }
  return formula;
}

Sort FormulaRules::And(const Sort& a, const Sort& b, ExprId at) {
  const bool has_two_ids = state_.is_step() && a.key && b.key && a.key != b.key;
  const bool is_data = a.is_data() && b.is_data() && !has_two_ids;
  const Sort left = is_data ? a : AsFormula(a, at);
  const Sort right = is_data ? b : AsFormula(b, at);
  Sort both = parts_.Joined(left, right, at);
  both.kind = left.kind;
  both.term = Conjunction(a.term, b.term);
  for (const Branch& one : left.branches) {
    for (const Branch& other : right.branches) {
      Branch branch = Conjoin(one, other);
      const auto adds_id = [](const Branch& more, const Branch& known) {
        return known.key && !(known.Has(more.key) && known.Has(more.second));
      };
      const bool is_pair = adds_id(one, other) && adds_id(other, one);
      if (is_pair && (!state_.is_step() || branch.some.is_valid() || one.second || other.second))
        state_.RefuseTwoIds(branch.some.is_valid() ? branch.some : at);
      AddBranch(std::move(branch), both.branches);
    }
  }
  return both;
}

Sort FormulaRules::Or(std::vector<Sort> disjuncts, ExprId at, bool is_choice) {
  Sort any{.term = Term::kFalse};
  for (const Sort& one : disjuncts) any.term = Disjunction(any.term, one.term);
  const auto keyed = std::ranges::find_if(disjuncts, [](const Sort& one) { return one.key.has_value(); });
  const auto is_alike = [&](const Sort& one) {
    return one.is_data() && (!state_.is_step() || !one.key || one.key == keyed->key);
  };
  if (std::ranges::all_of(disjuncts, is_alike)) {
    for (const Sort& one : disjuncts) parts_.Join(any, one, at);
    return any;
  }
  any.kind = Sort::Kind::kFormula;
  std::size_t common_count = 0;
  bool is_split = false;
  for (Sort& disjunct : disjuncts) {
    Sort formula = AsFormula(std::move(disjunct), at);
    any.DependOn(formula);
    bool is_common = false;
    for (Branch& branch : formula.branches) {
      is_common = is_common || branch.pointwise().is_valid() || !branch.pinned.empty();
      is_split = is_split || (state_.is_split && (branch.has_claim || branch.each.is_valid() || branch.second));
      AddBranch(std::move(branch), any.branches);
    }
    common_count += is_common ? 1 : 0;
  }
  // The mapping refuses a line about several ids that two of its branches take.
  if (!is_choice || is_split) return any;
  if (common_count > (any.choices.empty() ? 1 : 0)) MarkChoice(any, at);
  if (state_.role == Role::kRule && any.has_two_ids()) state_.Refuse(at, kCommonChoice, kLogChoice);
  return any;
}

Sort FormulaRules::Demand(const Sort& sort, ExprId Branch::*scope, ExprId at) {
  Sort formula = AsFormula(sort.Plain(), at);
  formula.branches.front().*scope = at;
  if (!sort.choices.empty()) MarkChoice(formula, at);
  return formula;
}

Sort FormulaRules::Not(const Sort& sort, ExprId at) {
  Sort rest = sort;
  const auto is_some = [](const Branch& one) { return one.some.is_valid() && !one.pointwise().is_valid(); };
  const bool has_some = std::erase_if(rest.branches, is_some) > 0;
  Sort negation = has_some ? Each(parts_.AsData(rest, at), at) : parts_.AsData(rest, at);
  negation.term = Negation(sort.term);
  return negation;
}

Sort FormulaRules::Prime(Sort sort, ExprId at) {
  sort.primed.insert(sort.reads.begin(), sort.reads.end());
  sort.term = state_.terms.Primed(sort.term);
  for (Sort& item : sort.items) item = Prime(std::move(item), at);
  if (sort.kind != Sort::Kind::kFormula) return sort;
  for (Branch& branch : sort.branches) branch.pinned.clear();
  return And(sort, sort.Plain(), at);
}

void FormulaRules::NotePin(const Sort& variable, const Sort& value, Sort& equation, ExprId at) {
  if (!variable.variable) return;
  const std::uint32_t slot = *variable.variable;
  const bool is_next = !variable.primed.empty() && value.primed.empty();
  const bool is_kept = is_next && value.variable == slot;
  const bool is_of_role = state_.role == Role::kInit          ? !value.reads_line && !value.reads.contains(slot)
                          : state_.role == Role::kEntityStart ? value.reads_line
                                                              : state_.role == Role::kRule && is_next;
  const bool is_pinned = is_of_role && state_.IsShared(slot) && !value.key && value.choices.empty();
  if (!is_kept && !is_pinned) return;
  equation = AsFormula(std::move(equation), at);
  Branch& branch = equation.branches.front();
  if (is_pinned) branch.pinned.insert(slot);
  if (!is_kept) return;
  branch.kept.insert(slot);
  branch.framed.insert(slot);
  branch.changes.erase(slot);
}

Sort FormulaRules::EqualParts(const Sort& a, const Sort& b, ExprId at) {
  if (!a.shape.IsSliceable() || !b.shape.IsSliceable() || a.use != Sort::Use::kAny || b.use != Sort::Use::kAny)
    state_.RefuseAllIds(at);
  const bool is_same = AreSame(a.rest(), b.rest());
  const bool is_frame = !is_same && (AreSame(a.rest(), state_.terms.Primed(b.rest())) ||
                                     AreSame(state_.terms.Primed(a.rest()), b.rest()));
  const bool has_two_ids = b.second && is_frame && a.variable && !state_.IsOwn(at);
  Sort equation = parts_.Joined(a, has_two_ids ? b.Plain() : b, at);
  if (!is_same && !is_frame) return Each(equation, at);
  if (a.is_batched || b.is_batched) equation = EachOfBatch(equation, at);
  if (is_same) return equation;
  equation = AsFormula(std::move(equation), at);
  Branch& branch = equation.branches.front();
  branch.frame = at;
  if (const auto slot = state_.terms.SlotOf(a.rest())) branch.framed = {*slot};
  branch.second = b.second;
  if (equation.choices.empty()) return equation;
  if (has_two_ids && state_.role == Role::kRule) state_.Refuse(at, kCommonChoice, kLogChoice);
  MarkChoice(equation, at);
  return equation;
}

Sort FormulaRules::Equal(const Sort& a, const Sort& b, ExprId at) {
  if (a.is_tuple && b.is_tuple && a.items.size() == b.items.size()) {
    Sort all{.term = Term::kTrue};
    for (std::size_t i = 0; i < a.items.size(); ++i) all = And(all, Equal(a.items[i], b.items[i], at), at);
    return all;
  }
  const Shape shape = parts_.Unify(a, b, at);
  for (const Sort* const side : {&a, &b}) {
    if (side->variable) state_.LearnShape(*side->variable, shape, at);
  }
  if (a.shape.is_owned() && b.shape.is_owned() && state_.AreUnlike(a.key, b.key)) return {.term = Term::kFalse};
  if (a.is_id() && b.is_id()) {
    Sort same = And(a.Plain(), b.Plain(), at);
    if (same.has_two_ids() && state_.role == Role::kRule) state_.found.paired_ids.insert({a.origin, b.origin});
    return same;
  }
  Sort equation = a.is_spread || b.is_spread ? EqualParts(a, b, at)
                                             : parts_.Joined(parts_.AsLocal(a, at), parts_.AsLocal(b, at), at);
  NotePin(a, b, equation, at);
  NotePin(b, a, equation, at);
  return equation;
}

Sort FormulaRules::Unequal(const Sort& a, const Sort& b, ExprId at) {
  // The batch has the id of each slice that takes the step.
  const auto is_empty = [](const Sort& set) { return set.is_data() && set.term == Term::kEmpty; };
  if ((a.is_batch && is_empty(b)) || (b.is_batch && is_empty(a))) return EachOfBatch({}, at);
  Sort equation = Equal(a, b, at);
  return equation.has_two_ids() && equation.reads.empty() ? equation : Not(equation, at);
}

void FormulaRules::Draw(const Sort& value, const Sort& set, const Shape& shape, ExprId at) {
  if (set.use == Sort::Use::kNonemptySubsets) state_.RefuseAllIds(at);
  if (set.use == Sort::Use::kTest && !state_.is_test()) state_.RefuseTwoIds(at);
  if (value.is_spread && (!value.shape.IsSliceable() || value.use != Sort::Use::kAny)) state_.RefuseAllIds(at);
  if (value.variable) state_.LearnShape(*value.variable, shape, at);
}

Sort FormulaRules::Included(const Sort& a, const Sort& b, ExprId at) {
  Draw(a, b, parts_.Unify(a, b, at), at);
  Sort both = parts_.Joined(parts_.AsValue(a, at), parts_.AsValue(b, at), at);
  if (!a.is_spread) return both;
  return a.term == Term::kEmpty ? EachOfBatch(both, at) : Each(both, at);
}

Sort FormulaRules::In(const Sort& element, const Sort& set, ExprId at) {
  if (set.shape.kind == Shape::Kind::kSet) (void)parts_.Fit(set, Shape::SetOf(element.shape), at);
  Draw(element, set, parts_.Fit(element, set.shape.Element(), at), at);
  Sort both = parts_.Joined(parts_.AsValue(element, at), set, at);
  // Such a set as {{}, {k}} is a choice between whole collections.
  if (element.is_spread && !set.is_spread) state_.RefuseAllIds(at);
  if (element.is_batch && set.use == Sort::Use::kSubsets) return EachOfBatch(both, at);
  // [S -> T] demands an entry for each id of S, also of a value that has only one.
  if (element.is_spread || (set.is_spread && set.shape.Element().Contains(Shape::Kind::kTable))) return Each(both, at);
  const Term rest = set.rest();
  if ((rest == Term::kEmpty || rest == Term::kAllIds) && parts_.IsInRest(element, set))
    both.term = rest == Term::kEmpty ? Term::kFalse : Term::kTrue;
  return both;
}

}  // namespace kelpie::slice
