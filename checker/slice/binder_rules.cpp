#include "checker/slice/binder_rules.h"

#include <vector>

namespace kelpie::slice {

using resolve::ExprKind;

BinderRules::Cases BinderRules::Split(ExprId id, const Sort& set, const Body& body, const RestRule& rest_of) {
  Cases cases{.element = set.Plain(), .is_batched = set.is_batched};
  Sort& element = cases.element;
  element.shape = set.shape.Element();
  element.term = state_.terms.Fresh();
  if (!set.is_spread) {
    cases.body = body(element);
    return cases;
  }
  if (set.use == Sort::Use::kTest) state_.RefuseTwoIds(id);
  if (!element.shape.has_owner) state_.RefuseAllIds(id);
  element = {.shape = element.shape, .key = state_.NewKey(), .term = element.term};
  const bool has_ids_in_scope = bound_count_++ > 0 || state_.uses() != nullptr;
  if (has_ids_in_scope) {
    MappingProof found = state_.found;
    state_.outsiders.push_back({element.key});
    const Term rest = rest_of(element.term, body(element).term);
    const Outsider outsider = std::move(state_.outsiders.back());
    state_.outsiders.pop_back();
    // Only the term counts, and what was learned.
    found.line_ids = std::move(state_.found.line_ids);
    found.line_batches = std::move(state_.found.line_batches);
    state_.found = std::move(found);
    if (rest != Term::kUnknown && outsider.unlike.size() + (outsider.is_outside_batch ? 1 : 0) <= 1) {
      cases.rest = rest;
      cases.is_batched = cases.is_batched || outsider.is_outside_batch;
      cases.is_own = !outsider.unlike.empty();
      if (cases.is_own) element.key = *outsider.unlike.begin();
    }
  }
  cases.body = body(element);
  --bound_count_;
  return cases;
}

void BinderRules::BindTuple(ExprId id, const std::vector<resolve::LocalId>& locals, const Sort& tuple) {
  const std::vector<std::string> names = TupleNames(locals.size());
  for (std::size_t i = 0; i < locals.size(); ++i)
    state_.locals[locals[i]] = parts_.Index(tuple, {.term = state_.terms.Literal(names[i])}, id);
}

Sort BinderRules::ExistsBatch(ExprId id, const Sort& sets, const Body& body) {
  // Only in Next can a line name the subset. Elsewhere each id decides for itself whether it is in it.
  const bool is_batch = state_.role == Role::kNext;
  if (!is_batch && sets.use == Sort::Use::kNonemptySubsets) state_.RefuseAllIds(id);
  Sort batch = Collection({}, sets.shape.Element(), is_batch ? Term::kEmpty : Term::kUnknown, is_batch);
  batch.is_batch = is_batch;
  ++bound_count_;
  const Sort formula = body(batch);
  --bound_count_;
  return formulas_.And(is_batch ? formulas_.EachOfBatch(sets, id) : formulas_.Each(sets, id), formula, id);
}

Sort BinderRules::ExistsId(ExprId id, ExprId set_id, const Sort& set, const Cases& cases) {
  const Sort membership = set.term == Term::kAllIds ? set.Plain() : parts_.Joined(set, cases.element, id);
  Sort formula = formulas_.AsFormula(formulas_.And(membership, cases.body, id), id);
  for (Branch& branch : formula.branches) {
    if (!branch.Has(cases.element.key)) continue;
    branch.some = id;
    if (!branch.second) continue;
    state_.found.projection.sets.insert(set_id);
    if (!cases.body.has_two_ids() || !cases.element.is_id() || (set.key && !set.reads.empty())) state_.RefuseTwoIds(id);
  }
  return formula;
}

Sort BinderRules::Quantifier(ExprId id, const Expr& e, std::size_t bound, std::size_t local) {
  if (bound == e.bounds.size()) return visit_(e.operands[0]);
  const resolve::Bound& binder = e.bounds[bound];
  if (local == binder.locals.size()) return Quantifier(id, e, bound + 1, 0);
  const resolve::LocalId name = binder.locals[local];
  const bool is_exists = e.kind == ExprKind::kExists;
  const Sort set = binder.set.is_valid() ? parts_.AsValue(visit_(binder.set), id) : Sort();
  const Body body = [&](Sort element) {
    if (is_exists && !element.shape.has_id()) element.choices.insert(name.index);
    state_.locals[name] = element;
    if (binder.is_tuple) BindTuple(id, binder.locals, element);
    state_.scope.push_back(name);
    Sort formula = Quantifier(id, e, bound, binder.is_tuple ? binder.locals.size() : local + 1);
    state_.scope.pop_back();
    formula.choices.erase(name.index);
    return formula;
  };
  const bool has_subsets = set.use == Sort::Use::kSubsets || set.use == Sort::Use::kNonemptySubsets;
  if (is_exists && has_subsets) return ExistsBatch(id, set, body);
  const Term neutral = is_exists ? Term::kFalse : Term::kTrue;
  Cases cases = Split(id, set, body, [&](Term, Term truth) { return truth == neutral ? neutral : Term::kUnknown; });
  Sort whole;
  if (!set.is_spread || cases.is_own) {
    for (Branch& branch : cases.body.branches) {
      if (!is_exists) branch.pinned = branch.kept = {};  // the set may be empty
      if (!is_exists && branch.some.is_valid()) state_.RefuseTwoIds(id);
    }
    const Sort range = parts_.Joined(set, cases.element, id);
    whole = formulas_.And(range, cases.body.is_data() ? cases.body : formulas_.AsFormula(cases.body, id), id);
    if (range.key && whole.has_two_ids()) state_.RefuseTwoIds(id);
  } else if (is_exists) {
    if (cases.is_batched) state_.RefuseAllIds(id);
    whole = ExistsId(id, binder.set, set, cases);
  } else {
    Sort claim = parts_.Joined(cases.element, parts_.AsData(cases.body, id), id);
    claim.key.reset();
    claim = parts_.Joined(claim, set, id);
    const bool is_of_batch = cases.is_batched && (set.term == Term::kEmpty || cases.rest == neutral);
    whole = is_of_batch ? formulas_.EachOfBatch(claim, id) : formulas_.Each(claim, id);
  }
  whole.term = cases.body.term == neutral ? neutral : Term::kUnknown;
  return whole;
}

Sort BinderRules::SetOfBounds(ExprId id, const Expr& e) {
  std::vector<Sort> sets;
  for (const resolve::Bound& bound : e.bounds) {
    const Sort set = bound.set.is_valid() ? parts_.AsValue(visit_(bound.set), id) : Sort();
    sets.insert(sets.end(), bound.is_tuple ? 1 : bound.locals.size(), set);
  }
  return sets.size() == 1 ? sets.front() : parts_.StructSet(TupleNames(sets.size()), sets, id);
}

BinderRules::Cases BinderRules::Split(ExprId id, const Expr& e, const Sort& set, const RestRule& rest_of) {
  const auto body = [&](const Sort& element) {
    const bool is_one = e.bounds.size() == 1 && (e.bounds[0].is_tuple || e.bounds[0].locals.size() == 1);
    std::size_t count = 0;
    for (const resolve::Bound& bound : e.bounds) {
      for (std::size_t i = 0; i < (bound.is_tuple ? 1 : bound.locals.size()); ++i) {
        const Sort place{.term = state_.terms.Literal(std::to_string(++count))};
        const Sort component = is_one ? element : parts_.Index(element, place, id);
        state_.locals[bound.locals[i]] = component;
        if (bound.is_tuple) BindTuple(id, bound.locals, component);
      }
    }
    return parts_.AsValue(visit_(e.operands[0]), id);
  };
  return Split(id, set, body, rest_of);
}

Sort BinderRules::Dependencies(ExprId id, const Sort& set, const Cases& cases) {
  Sort entry = cases.body.Plain();
  if (cases.body.second) state_.RefuseTwoIds(id);
  if (set.shape.has_id() && cases.body.is_spread) state_.RefuseAllIds(id);
  // An id in the body must be the owner of the element.
  if (cases.is_own || (set.is_spread && cases.body.shape.has_id())) parts_.Join(entry, cases.element, id);
  if (set.is_spread && !cases.is_own && entry.key == cases.element.key) entry.key.reset();
  return parts_.Joined(set, entry, id);
}

Sort BinderRules::Filter(ExprId id, const Expr& e) {
  const Sort set = SetOfBounds(id, e);
  const Cases cases = Split(id, e, set, [&](Term, Term truth) {
    if (truth == Term::kFalse) return Term::kEmpty;
    return truth == Term::kTrue ? set.term : Term::kUnknown;
  });
  (void)parts_.AsData(cases.body, id);
  const Term rest = !set.is_spread || set.term == Term::kEmpty ? Term::kEmpty : cases.rest;
  return Collection(Dependencies(id, set, cases), set.shape, rest, cases.is_batched);
}

Sort BinderRules::Choose(ExprId id, const Expr& e) {
  const Sort set = Filter(id, e);
  Sort element = parts_.AsLocal(set, id);
  element.shape = set.shape.Element();
  return element;
}

Sort BinderRules::Image(ExprId id, const Expr& e, bool is_union, bool is_subset) {
  const Sort set = SetOfBounds(id, e);
  if (is_union && set.use == Sort::Use::kSubsets && !set.key && !e.bounds[0].is_tuple) {
    // As in the type of a table, UNION {[S -> T] : S \in SUBSET Id}.
    state_.locals[e.bounds[0].locals[0]] = Collection(set.Plain(), set.shape.Element(), Term::kUnknown, false);
    Sort sets = parts_.AsValue(visit_(e.operands[0]), id);
    if (sets.key || sets.shape.Element().kind != Shape::Kind::kTable) state_.RefuseAllIds(id);
    return sets;
  }
  const Cases cases = Split(id, e, set, [&](Term element, Term image) {
    return !is_union && AreSame(element, image) ? set.term : Term::kUnknown;
  });
  const Sort& body = cases.body;
  const Shape shape = is_union ? body.shape : Shape::SetOf(body.shape);
  if (body.is_spread && (!is_union || body.use != Sort::Use::kAny)) state_.RefuseAllIds(id);
  Term rest = set.is_spread && set.term != Term::kEmpty ? cases.rest : Term::kEmpty;
  if (body.is_spread && body.term != Term::kEmpty) rest = Term::kUnknown;
  Sort image = Dependencies(id, set, cases);
  image.is_spread = set.is_spread || body.is_spread;
  image.is_batched = cases.is_batched || body.is_batched;
  return parts_.Image(image, shape, rest, is_subset, id);
}

std::string BinderRules::NameOfDomain(ExprId id, const Sort& set) const {
  if (set.term == Term::kAllIds && !set.key && !set.is_batched) return Shape::kAllIds;
  const Expr& e = state_.program().expr(id);
  if (set.shape.has_id() || !set.reads.empty() || set.reads_line || !e.operands.empty()) return "";
  const resolve::ResolvedSpec& spec = *state_.program().spec;
  if (e.kind == ExprKind::kConstant) return spec.constants[e.constant.index].name;
  return e.kind == ExprKind::kApply && !spec.definition(e.definition).is_local ? spec.definition(e.definition).name
                                                                               : "";
}

Sort BinderRules::Function(ExprId id, const Expr& e) {
  const Sort set = SetOfBounds(id, e);
  const bool is_plain = e.bounds.size() == 1 && e.bounds[0].locals.size() == 1;
  const std::string domain = is_plain ? NameOfDomain(e.bounds[0].set, set) : "";
  const Cases cases = Split(id, e, set, [&](Term element, Term entry) {
    return parts_.RestOfTable(set.term, state_.terms.FunctionOf(entry, element));
  });
  Sort made = Dependencies(id, set, cases);
  Shape shape = Shape::Function(cases.element.shape, cases.body.shape, domain);
  if (set.is_spread)
    return Collection(made, std::move(shape), set.term == Term::kEmpty ? Term::kEmpty : cases.rest, cases.is_batched);
  made.shape = std::move(shape);
  made.is_spread = cases.body.is_spread;
  made.is_batched = cases.body.is_batched;
  if (cases.body.use != Sort::Use::kAny) state_.RefuseAllIds(id);
  if (made.is_spread && !domain.empty())
    made.term = state_.terms.FunctionOf(cases.body.term, cases.element.term, domain);
  return made;
}

Sort BinderRules::Update(ExprId id, const Sort& function, const resolve::ExceptUpdate& update, std::size_t step,
                         bool& is_in_table) {
  if (step == update.path.size()) {
    state_.locals[update.at_local] = function;
    return parts_.AsValue(visit_(update.value), id);
  }
  Sort index = parts_.AsValue(visit_(update.path[step]), id);
  if (index.term == Term::kUnknown) index.term = state_.terms.Fresh();
  is_in_table = is_in_table || (function.is_spread && index.is_id());
  const Sort old = parts_.Index(function, index, id);
  return parts_.Replace(function, index, old, Update(id, old, update, step + 1, is_in_table), id);
}

Sort BinderRules::Except(ExprId id, const Expr& e) {
  const Sort function = parts_.AsValue(visit_(e.operands[0]), id);
  Sort changed = parts_.Joined(function, {}, id);
  Sort base = function;
  bool are_all_in_table = true;
  for (const resolve::ExceptUpdate& update : e.updates) {
    bool is_in_table = false;
    Sort one = Update(id, base, update, 0, is_in_table);
    are_all_in_table = are_all_in_table && is_in_table;
    // The slice of one id ignores an update of the other one.
    if (state_.is_step() && are_all_in_table && changed.key && one.key && changed.key != one.key &&
        changed.second.value_or(*one.key) == *one.key)
      changed.second = std::exchange(one.key, std::nullopt);
    if (changed.second && !are_all_in_table) state_.RefuseTwoIds(id);
    parts_.Join(changed, one, id);
    base.DependOn(one);
    if (!is_in_table && !base.key) base.key = one.key;
    for (Sort* const sort : {&base, &changed}) {
      sort->shape = one.shape;
      sort->term = one.term;
      sort->is_spread = one.is_spread;
      sort->is_batched = one.is_batched;
    }
    base.variable.reset();
    base.items.clear();
  }
  return changed;
}

}  // namespace kelpie::slice
