// Sets: made, or visited element by element without being made.
#include <algorithm>
#include <iterator>

#include "checker/eval/expr/set_operations.h"
#include "checker/eval/scopes.h"

namespace kelpie::eval {

void Machine::CheckSize(std::size_t size, NodeId at) const {
  if (size > options_.limits.set_size_max) {
    Fail(ErrorKind::kSize,
         "a set or function has more than " + std::to_string(options_.limits.set_size_max) + " elements", at,
         "raise --max-set, or make the set smaller");
  }
}

Value Machine::SetOf(std::vector<Value> elements, NodeId at) {
  CheckSize(elements.size(), at);
  std::optional<Value> set = MakeSet(std::move(elements));
  if (!set) {
    Fail(ErrorKind::kIncomparable, "a set has elements that cannot be compared with one another", at,
         "elements of a set must be of one kind, for TLC too");
  }
  return std::move(*set);
}

const Value& Machine::SetRef(NodeId id, Value* f, Value& scratch) {
  const Value& value = Ref(id, f, scratch);
  if (!value.is_set() && !value.is_lazy()) Fail(ErrorKind::kType, "expected a set, found " + ToString(value), id);
  return value;
}

Value Machine::Listed(NodeId id, Value* f) {
  std::vector<Value> elements;
  ForEachDescribed(id, f, [&](const Value& element) {
    elements.push_back(Force(element));
    CheckSize(elements.size(), id);
    return true;
  });
  return SetOf(std::move(elements), id);
}

bool Machine::IsFinite(NodeId id, Value* f) {
  const Node& node = nodes_[id];
  switch (node.op) {
    case Opcode::kNatSet:
    case Opcode::kIntSet:
    case Opcode::kStringSet:
    case Opcode::kAnySet:
    case Opcode::kSeqSet: return false;
    case Opcode::kInterval:
    case Opcode::kBooleanSet:
    case Opcode::kSetEnumeration:
    case Opcode::kSetMap: return true;
    case Opcode::kBigUnion:
      return !node.is_described() || ForEachPart(node, f, [&](NodeId part) { return IsFinite(part, f); });
    case Opcode::kPowerSet: return IsFinite(node.a, f);
    case Opcode::kSetFilter: return IsFinite(code_->bound(node)[0].set, f);
    case Opcode::kSetMinus: return IsFinite(node.a, f);
    case Opcode::kIntersect: return IsFinite(node.a, f) || IsFinite(node.b, f);
    case Opcode::kUnion:
    case Opcode::kFunctionSet: return IsFinite(node.a, f) && IsFinite(node.b, f);
    case Opcode::kModuleOperator:
      if (node.is_described()) return IsFiniteLibrarySet(node, f);
      break;
    case Opcode::kRecordSet:
    case Opcode::kCross:
      for (const NodeId part : code_->list(node)) {
        if (!IsFinite(part, f)) return false;
      }
      return true;
    case Opcode::kOnce:
      if (node.is_described()) return IsFinite(node.b, f);
      break;
    case Opcode::kInline:
      if (node.is_described()) return InCall(node, f, [&](NodeId body) { return IsFinite(body, f); });
      break;
    case Opcode::kIf:
      if (node.is_described()) return IsFinite(Test(node.a, f) ? node.b : node.c, f);
      break;
    default: break;
  }
  Value scratch;
  const Value& set = SetRef(id, f, scratch);
  if (!set.is_lazy()) return true;
  return AskLazy(set,
                 [&](NodeId rule, Value* frame) { return !IsFunctionNode(nodes_[rule].op) && IsFinite(rule, frame); });
}

// --- operations

// S \cup {e}, S \ {d} and (S \ {d}) \cup {e}, as messages come and go, without sets of one element. False: it is
// something else, or has elements that cannot be compared, and has to be evaluated part by part.
bool Machine::EvalWithOne(const Node& node, Value* f, Value& result) {
  const auto one_of = [&](const Node& operation) {
    const Node& other = nodes_[operation.b];
    const bool is_one = other.op == Opcode::kSetEnumeration && other.list_size == 1;
    return operation.op != Opcode::kIntersect && is_one ? code_->lists[other.list] : kNoNode;
  };
  const NodeId changed = one_of(node);
  if (changed == kNoNode) return false;
  const Node& inner = nodes_[node.a];
  const bool is_exchange = node.op == Opcode::kUnion && inner.op == Opcode::kSetMinus && !inner.is_described();
  const NodeId removed = is_exchange ? one_of(inner) : kNoNode;
  Value set_held;
  const Value& set = Ref(removed == kNoNode ? node.a : inner.a, f, set_held);
  if (!set.is_set()) return false;
  // Empty sets, too: evaluated again, each level of a recursive operator would double the cost.
  const auto is_comparable = [&](const Value& element) {
    bool refused = element.is_lazy();
    if (!refused && set.size() > 0) (void)CompareChecked(set.SomeElement(), element, &refused);
    return !refused;
  };
  Value removed_held;
  const Value* const out = removed == kNoNode ? nullptr : &Ref(removed, f, removed_held);
  if (out != nullptr && !is_comparable(*out)) return false;
  Value held;
  const Value& element = Ref(changed, f, held);
  if (!is_comparable(element)) return false;
  if (out != nullptr) {
    result = set.Exchanged(*out, element);
  } else {
    result = node.op == Opcode::kUnion ? set.WithElement(element) : set.WithoutElement(element);
  }
  return true;
}

Value Machine::EvalSetOperation(NodeId id, const Node& node, Value* f) {
  if (node.is_described()) return IsFinite(id, f) ? Listed(id, f) : MakeLazy(id, f);
  Value changed;
  if (EvalWithOne(node, f, changed)) {
    CheckSize(changed.size(), id);
    return changed;
  }
  Value left;
  Value right;
  const Value& a = SetRef(node.a, f, left);
  const Value& b = SetRef(node.b, f, right);
  if (a.is_lazy() || b.is_lazy()) return IsFinite(id, f) ? Listed(id, f) : MakeLazy(id, f);
  return CombineSets(id, node.op, a, b);
}

Value Machine::CombineSets(NodeId id, Opcode op, const Value& a, const Value& b) {
  std::optional<Value> result = Combine(op, a, b);
  if (!result) {
    Fail(ErrorKind::kIncomparable, "the elements of " + ToString(a) + " and " + ToString(b) + " cannot be compared", id,
         "elements of a set must be of one kind, for TLC too");
  }
  CheckSize(result->size(), id);
  return std::move(*result);
}

Value Machine::EvalSetFilter(NodeId id, const Node& node, Value* f) {
  const Binder& binder = code_->bound(node)[0];
  // Described sets stay so: {f \in [S -> Int] : P(f)} answers membership.
  if (node.is_described()) return IsFinite(id, f) ? Listed(id, f) : MakeLazy(id, f);
  const Value base = Eval(binder.set, f);
  if (base.is_lazy()) return IsFinite(binder.set, f) ? Listed(id, f) : MakeLazy(id, f);
  if (!base.is_set()) Fail(ErrorKind::kType, "expected a set, found " + ToString(base), binder.set);
  const auto is_kept = [&](const Value& element) {
    Bind(binder, 0, element, f);
    return TestWhole(node.a, f);
  };
  const auto filter = [&] {
    SetLike kept(base, base.size());
    for (std::size_t i = 0; i < base.size(); ++i) {
      if (is_kept(base.items()[i])) kept.Keep(i);
    }
    return kept.Take();
  };
  if (base.size() < FilteredSets::kRememberedMin) return filter();
  const FilteredSets::Facts& facts = memory_.filters.FactsOf(*now_.compiled, id);
  if (!facts) return filter();
  std::vector<Value> deciding;
  try {
    for (const NodeId value : *facts) deciding.push_back(Eval(value, f));
  } catch (const EvalFailure&) {
    return filter();  // it may not ask for all of them
  }
  FilteredSets::Known& known = memory_.filters.PlaceOf(id, deciding);
  Value filtered;
  if (known.IsOf(*now_.compiled, id, deciding)) {
    std::vector<Value> added;
    std::vector<Value> removed;
    base.ForEachDifference(known.base, [&](const Value& element, bool is_in) {
      if (!is_in || is_kept(element)) (is_in ? added : removed).push_back(element);
      return true;
    });
    filtered = CombineComparable(Opcode::kSetMinus, known.filtered, Value::SetFromSorted(std::move(removed)));
    filtered = CombineComparable(Opcode::kUnion, filtered, Value::SetFromSorted(std::move(added)));
  } else {
    // Few of many, mostly, and kept for long: without room for all.
    std::vector<Value> kept;
    std::copy_if(base.items().begin(), base.items().end(), std::back_inserter(kept), is_kept);
    filtered = kept.size() == base.size() ? base : Value::SetFromSorted(std::move(kept));
  }
  memory_.filters.Keep(known, {now_.compiled, id, std::move(deciding), base, filtered});
  return filtered;
}

namespace {

// {s[i] : i \in 1..Len(s)} and {s[i] : i \in DOMAIN s}: where s is; kNoNode: another set. `s' is a name, which stands
// for one value in both places.
NodeId NameOfSequence(const program::Code& code, const Node& map) {
  const std::span<const Binder> binders = code.bound(map);
  const Node& item = code.nodes[map.a];
  if (item.op != Opcode::kApply || binders.size() != 1 || binders[0].set == kNoNode || binders[0].is_tuple ||
      binders[0].slots.size() != 1) {
    return kNoNode;
  }
  const Node& index = code.nodes[item.b];
  if (index.op != Opcode::kLocal || index.a != binders[0].slots[0]) return kNoNode;
  const Node& places = code.nodes[binders[0].set];
  NodeId counted = places.op == Opcode::kDomain ? places.a : kNoNode;
  if (places.op == Opcode::kInterval && code.nodes[places.a].op == Opcode::kLiteral) {
    const program::Literal& first = code.literals[code.nodes[places.a].a];
    const Node& last = code.nodes[places.b];
    if (first.kind == program::Literal::Kind::kInt && first.integer == 1 && last.op == Opcode::kLen) counted = last.a;
  }
  if (counted == kNoNode) return kNoNode;
  const Node& name = code.nodes[counted];
  const Node& applied = code.nodes[item.a];
  // An argument that reads the next state is not remembered, but copied to where its name stands.
  const bool is_copy = name.op == Opcode::kApply && name.is_place() && applied.b == name.b;
  const bool is_name = name.op == Opcode::kMemo || name.op == Opcode::kLocal || is_copy;
  return is_name && applied.op == name.op && applied.a == name.a ? counted : kNoNode;
}

}  // namespace

Value Machine::EvalSetMap(NodeId id, const Node& node, Value* f) {
  if (const NodeId name = NameOfSequence(*code_, node); name != kNoNode) {
    Value scratch;
    const Value& sequence = Ref(name, f, scratch);
    if (sequence.is_sequence()) {
      CheckSize(sequence.size(), id);
      if (std::optional<Value> elements = memory_.sequences.Of(sequence)) return std::move(*elements);
    }
  }
  std::vector<Value> elements;
  const auto add = [&] {
    elements.push_back(Finite(node.a, f));
    CheckSize(elements.size(), id);
    return true;
  };
  const std::span<const Binder> binders = code_->bound(node);
  const NodeId only = binders.size() == 1 && binders[0].slots.size() == 1 ? binders[0].set : kNoNode;
  if (only != kNoNode && !nodes_[only].is_described() && nodes_[only].op != Opcode::kInterval) {
    const Value base = Eval(only, f);
    elements.reserve(base.size());
    (void)ForEachValue(base, only, [&](const Value& element) {
      Bind(binders[0], 0, element, f);
      return add();
    });
  } else {
    (void)ForEachBinding(binders, f, id, add);
  }
  return SetOf(std::move(elements), id);
}

// The sets of a described UNION, each bound as it stands. False: the visitor stopped.
bool Machine::ForEachPart(const Node& big_union, Value* f, FunctionRef<bool(NodeId)> visit) {
  const NodeId at = program::SetsOfUnion(*code_, big_union);
  const Node& sets = nodes_[at];
  if (sets.op == Opcode::kSetMap) return ForEachBinding(code_->bound(sets), f, at, [&] { return visit(sets.a); });
  for (const NodeId item : code_->list(sets)) {
    if (!visit(item)) return false;
  }
  return true;
}

Value Machine::EvalBigUnion(NodeId id, const Node& node, Value* f) {
  if (node.is_described() && !IsFinite(id, f)) return MakeLazy(id, f);
  std::vector<Value> elements;
  ForEach(node.a, f, [&](const Value& inner) {
    if (!inner.is_set()) Fail(ErrorKind::kType, "UNION of a set that has " + ToString(inner) + " as an element", id);
    elements.insert(elements.end(), inner.items().begin(), inner.items().end());
    return true;
  });
  return SetOf(std::move(elements), id);
}

Value Machine::EvalDomain(NodeId id, const Node& node, Value* f) {
  Value scratch;
  const Value& function = Ref(node.a, f, scratch);
  if (function.is_lazy()) return DomainOfRule(Value(function), id);
  if (!function.is_function()) Fail(ErrorKind::kType, "DOMAIN of " + ToString(function) + ", which is no function", id);
  return function.Domain();
}

}  // namespace kelpie::eval
