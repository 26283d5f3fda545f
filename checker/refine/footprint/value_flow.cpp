#include "checker/refine/footprint/value_flow.h"

#include <algorithm>

#include "checker/refine/footprint/access.h"

namespace kelpie::refine {

using eval::Value;
using resolve::Builtin;
using resolve::ExprKind;

namespace {

bool IsClosed(const program::Term& term) { return !term.reads_state && term.free.empty(); }

// The parts of an IF or a CASE are conditions and branches in turn, and perhaps a last branch.
bool IsConditionPart(const program::Term& choice, std::size_t part) {
  return part % 2 == 0 && part + 1 < choice.parts.size();
}

}  // namespace

ValueFlow::ValueFlow(TermEvaluator& terms, bool overlooks_inequalities)
    : terms_(terms), overlooks_inequalities_(overlooks_inequalities) {
  while (nodes_.size() < terms.expander().program().spec->variables.size()) (void)NewSort();
}

// --- sorts

ValueFlow::Sort ValueFlow::NewSort() { return nodes_.emplace_back(Node{nodes_.size()}).parent; }

ValueFlow::Sort ValueFlow::Find(Sort sort) {
  while (nodes_[sort].parent != sort) sort = nodes_[sort].parent = nodes_[nodes_[sort].parent].parent;
  return sort;
}

ValueFlow::Sort ValueFlow::Unify(Sort a, Sort b) {
  a = Find(a);
  b = Find(b);
  if (a == b) return a;
  nodes_[b].parent = a;
  nodes_[a].is_inspected = nodes_[a].is_inspected || nodes_[b].is_inspected;
  if (nodes_[a].element == kNoSort) nodes_[a].element = nodes_[b].element;
  if (nodes_[b].element != kNoSort) Unify(nodes_[a].element, nodes_[b].element);
  return a;
}

ValueFlow::Sort ValueFlow::Inspect(Sort sort) {
  nodes_[Find(sort)].is_inspected = true;
  return sort;
}

ValueFlow::Sort ValueFlow::CollectionOf(Sort element) {
  return nodes_.emplace_back(Node{nodes_.size(), element}).parent;
}

ValueFlow::Sort ValueFlow::ElementOf(Sort sort) {
  if (nodes_[Find(sort)].element == kNoSort) Unify(sort, CollectionOf(NewSort()));
  return nodes_[Find(sort)].element;
}

ValueFlow::Sort ValueFlow::OfArgument(const program::ClaimPaths& action, const std::string& name) {
  const auto [known, is_new] = arguments_.try_emplace({action.definition, name});
  return is_new ? known->second = NewSort() : known->second;
}

ValueFlow::Sort ValueFlow::OfName(program::NameId name) {
  const auto [known, is_new] = names_.try_emplace(name);
  if (is_new) known->second = NewSort();
  if (action_ == nullptr) return known->second;
  const auto bound = action_->bound_names.find(terms_.expander().LocalOf(name).index);
  return bound == action_->bound_names.end() ? known->second
                                             : Unify(known->second, OfArgument(*action_, bound->second));
}

ValueFlow::Sort ValueFlow::OfPath(const observe::StatePath& path) {
  Sort sort = path.slot;
  for (std::size_t i = 0; i < path.steps.size(); ++i) sort = ElementOf(sort);
  return sort;
}

// --- formulas

void ValueFlow::AddFormula(const Term& term, bool is_positive) {
  if (term.form == Term::Form::kExcluded || IsClosed(term)) return;
  if (term.form == Term::Form::kClaimed) {
    for (std::size_t i = 0; i < term.names.size(); ++i)
      Unify(Unify(OfName(term.names[i]), OfValue(term[i + 1][0])), OfArgument(*action_, std::to_string(i)));
    return AddFormula(term[0], is_positive);
  }
  if (term.Is(ExprKind::kExists) || term.Is(ExprKind::kForAll)) return AddQuantifier(term, is_positive);
  if (term.Is(Builtin::kEqual) || term.Is(Builtin::kIn)) return AddComparison(term, is_positive);
  if (term.Is(Builtin::kNotEqual) || term.Is(Builtin::kNotIn)) return AddComparison(term, overlooks_inequalities_);
  if (term.Is(Builtin::kNot)) return AddFormula(term[0], false);
  const bool is_choice = term.Is(ExprKind::kIf) || term.Is(ExprKind::kCase) || term.Is(Builtin::kImplies);
  if (is_choice || term.Is(ExprKind::kAnd) || term.Is(ExprKind::kOr)) {
    for (std::size_t i = 0; i < term.parts.size(); ++i)
      AddFormula(term[i], is_positive && !(is_choice && IsConditionPart(term, i)));
  } else if (is_positive && (term.Is(ExprKind::kUnchanged) || term.Is(ExprKind::kSquareAction))) {
    if (term.parts.size() == 2) AddFormula(term[0], true);
    // The variables of a tuple keep their own sorts.
    for (std::vector<const Term*> open = {term.parts.back()}; !open.empty();) {
      const Term& kept = *open.back();
      open.pop_back();
      if (!kept.Is(ExprKind::kTuple)) OfValue(kept);
      if (kept.Is(ExprKind::kTuple)) open.insert(open.end(), kept.parts.begin(), kept.parts.end());
    }
  } else {
    Inspect(OfValue(term));
  }
}

void ValueFlow::AddQuantifier(const Term& term, bool is_positive) {
  auto name = term.names.begin();
  std::size_t part = 1;
  for (const resolve::Bound& bound : term.expr->bounds) {
    const Term* const set = bound.set.is_valid() ? &term[part++] : nullptr;
    for (std::size_t i = 0; i < bound.locals.size(); ++i) {
      const Sort sort = bound.is_tuple ? CollectionOf(OfName(*name++)) : OfName(*name++);
      if (set == nullptr) {
        Inspect(sort);
      } else if (is_positive && term.Is(ExprKind::kExists) && IsClosed(*set)) {
        ranges_.emplace_back(sort, set);
      } else {
        Unify(CollectionOf(sort), OfValue(*set));
      }
    }
  }
  AddFormula(term[0], is_positive);
}

// No other value is renamed to a constant, so a comparison with one keeps its truth either way.
void ValueFlow::AddComparison(const Term& term, bool is_positive) {
  const Sort left = OfValue(term[0]);
  const bool is_membership = term.Is(Builtin::kIn) || term.Is(Builtin::kNotIn);
  if (is_positive && term.Is(Builtin::kIn) && IsClosed(term[1])) {
    ranges_.emplace_back(left, &term[1]);
    return;
  }
  Unify(is_membership ? CollectionOf(left) : left, OfValue(term[1]));
  if (!is_positive && !IsClosed(term[0]) && !IsClosed(term[1])) Inspect(left);
}

// --- values

ValueFlow::Sort ValueFlow::OfUnknown(const Term& term) {
  if (term.has_claim || (term.form == Term::Form::kOpaque && term.level > resolve::Level::kState)) is_followed_ = false;
  for (const Term* part : term.parts) Inspect(OfValue(*part));
  for (const std::uint32_t slot : term.variables) Inspect(slot);
  for (const program::NameId name : term.form == Term::Form::kOpaque ? term.free : term.names) Inspect(OfName(name));
  return Inspect(NewSort());
}

ValueFlow::Sort ValueFlow::OfAll(const Term& term) {
  const Sort sort = NewSort();
  for (std::size_t i = 0; i < term.parts.size(); ++i) {
    if ((term.Is(ExprKind::kIf) || term.Is(ExprKind::kCase)) && IsConditionPart(term, i)) {
      AddFormula(term[i], false);
    } else {
      Unify(sort, OfValue(term[i]));
    }
  }
  return sort;
}

ValueFlow::Sort ValueFlow::OfUpdate(const Term& except) {
  const Sort function = OfValue(except[0]);
  std::size_t part = 1;
  for (std::size_t i = 0; i < except.names.size(); ++i) {
    Sort entry = function;
    for (std::size_t step = 0; step < except.expr->updates[i].path.size(); ++step, entry = ElementOf(entry))
      Inspect(OfValue(except[part++]));
    Unify(Unify(entry, OfName(except.names[i])), OfValue(except[part++]));
  }
  return function;
}

// A sort with elements is never renamed as a whole, so a string that is measured or joined keeps its text.
ValueFlow::Sort ValueFlow::OfBuiltin(const Term& term) {
  switch (term.expr->builtin) {
    case Builtin::kHead: return ElementOf(OfValue(term[0]));
    case Builtin::kAppend: return Unify(OfValue(term[0]), CollectionOf(OfValue(term[1])));
    case Builtin::kTail:
    case Builtin::kConcat:
    case Builtin::kUnion2:
    case Builtin::kMergeFunctions: return Unify(OfAll(term), CollectionOf(NewSort()));
    case Builtin::kMakeFunction: Inspect(OfValue(term[0])); return CollectionOf(OfValue(term[1]));
    case Builtin::kSubSeq:
      Inspect(Unify(OfValue(term[1]), OfValue(term[2])));
      return Unify(OfValue(term[0]), CollectionOf(NewSort()));
    case Builtin::kLen:
    case Builtin::kDomain: ElementOf(OfValue(term[0])); return Inspect(NewSort());
    default: return OfUnknown(term);
  }
}

ValueFlow::Sort ValueFlow::OfValue(const Term& term) {
  if (term.form == Term::Form::kName) return OfName(term.names[0]);
  if (IsClosed(term)) return constants_.emplace_back(NewSort(), &term).first;
  if (term.form != Term::Form::kPlain) return OfUnknown(term);
  switch (term.expr->kind) {
    case ExprKind::kVariable: return term.expr->variable.index;
    case ExprKind::kPrime:
    case ExprKind::kIf:
    case ExprKind::kCase: return OfAll(term);
    case ExprKind::kTuple:
    case ExprKind::kRecord:
    case ExprKind::kSetEnumeration: return CollectionOf(OfAll(term));
    case ExprKind::kFunctionApply: Inspect(OfValue(term[1])); [[fallthrough]];
    case ExprKind::kField: return ElementOf(OfValue(term[0]));
    case ExprKind::kExcept: return OfUpdate(term);
    case ExprKind::kBuiltin: return OfBuiltin(term);
    case ExprKind::kFunction:
      for (std::size_t i = 1; i < term.parts.size(); ++i) Inspect(OfValue(term[i]));
      for (const program::NameId name : term.names) Inspect(OfName(name));
      return CollectionOf(OfValue(term[0]));
    default: return OfUnknown(term);
  }
}

// --- steps

bool ValueFlow::AddStep(const observe::ObservedStep& step) {
  action_ = step.action ? step.action->paths : nullptr;
  if (step.terms || step.formulas || step.guess || (action_ != nullptr && !action_->is_direct)) return false;
  if (actions_.insert(action_ != nullptr ? action_->definition : resolve::DefinitionId()).second)
    AddFormula(*terms_.Begin(step.action ? &*step.action : nullptr).term, true);
  for (const auto* facts : {&step.reads, &step.updates}) {
    for (const observe::Fact& fact : *facts) {
      const Sort sort = OfPath(fact.path);
      if (fact.op != trace::UpdateOp::kSet || !fact.pattern.is_exact()) Inspect(sort);
    }
  }
  return is_followed_;
}

void ValueFlow::Finish(const std::vector<eval::State>& initial_states) {
  const Visitor keep = [&](Sort sort, Value& value) { nodes_[sort].constants.insert(value); };
  for (const auto& [sort, term] : constants_) {
    Value value = nodes_[Find(sort)].is_inspected ? Value::Unset() : terms_.Known(*term);
    VisitLeaves(value.is_unset() ? Inspect(sort) : sort, value, keep);
  }
  for (eval::State state : initial_states) {
    for (Sort slot = 0; slot < state.size(); ++slot) VisitLeaves(slot, state[slot], keep);
  }
  for (const auto& [sort, set] : ranges_) {
    if (nodes_[Find(sort)].element != kNoSort) Inspect(sort);
  }
  // What inspects a collection inspects its elements.
  for (Sort outer = 0; outer < nodes_.size(); ++outer) {
    for (Sort sort = Find(outer); nodes_[sort].is_inspected && nodes_[sort].element != kNoSort;) {
      sort = Find(nodes_[sort].element);
      if (std::exchange(nodes_[sort].is_inspected, true)) break;
    }
  }
}

void ValueFlow::VisitLeaves(Sort sort, Value& value, const Visitor& visit) {
  const Node& node = nodes_[sort = Find(sort)];
  if (node.is_inspected || node.constants.contains(value)) return;
  if (node.element == kNoSort) return visit(sort, value);
  if (value.is_scalar()) return;
  std::vector<Value> items(value.items().begin(), value.items().end());
  for (Value& item : items) VisitLeaves(node.element, item, visit);
  if (std::ranges::equal(items, value.items(), eval::ValueSame())) return;
  if (value.is_set()) value = Value::SetFromSorted({});
  for (std::size_t i = 0; i < items.size(); ++i) {
    const bool is_set = value.is_set();
    SetPath(is_set ? items[i] : value.Key(i), is_set ? Value::Bool(true) : items[i], value);
  }
}

void ValueFlow::ForEachCopied(observe::ObservedStep& step, const Visitor& visit) {
  for (auto* facts : {&step.reads, &step.updates}) {
    for (observe::Fact& fact : *facts) {
      if (!fact.pattern.is_exact()) continue;
      Value value = fact.pattern.value();
      VisitLeaves(OfPath(fact.path), value, visit);
      fact.pattern.AssignExact(std::move(value));
    }
  }
  if (!step.action) return;
  const auto visit_argument = [&](const std::string& name, Value& value) {
    const auto known = arguments_.find({step.action->paths->definition, name});
    if (known != arguments_.end()) VisitLeaves(known->second, value, visit);
  };
  for (std::size_t i = 0; i < step.action->parameters.size(); ++i) {
    if (std::optional<Value>& value = step.action->parameters[i]) visit_argument(std::to_string(i), *value);
  }
  for (auto& [name, value] : step.action->bound) visit_argument(name, value);
}

bool ValueFlow::MayRepresent(Sort sort, const Value& value) {
  return std::ranges::all_of(
      ranges_, [&](const auto& range) { return Find(range.first) != sort || terms_.Contains(*range.second, value); });
}

}  // namespace kelpie::refine
