#include "checker/eval/expr/sets.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/rules.h"
#include "checker/eval/expr/set_operations.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/modules/standard.h"

namespace kelpie::eval {

namespace {

// S \cup {e}, S \ {d} and (S \ {d}) \cup {e}, as messages come and go, without sets of one element. False: it is
// something else, or has elements that cannot be compared, and has to be evaluated part by part.
bool EvalWithOne(Interpreter& in, const Node& node, Value* f, Value& result) {
  const auto one_of = [&](const Node& operation) {
    const Node& other = in.node(operation.b);
    const bool is_one = other.op == Opcode::kSetEnumeration && other.list_size == 1;
    return operation.op != Opcode::kIntersect && is_one ? in.code().lists[other.list] : kNoNode;
  };
  const NodeId changed = one_of(node);
  if (changed == kNoNode) return false;
  const Node& inner = in.node(node.a);
  const bool is_exchange = node.op == Opcode::kUnion && inner.op == Opcode::kSetMinus && !inner.is_described();
  const NodeId removed = is_exchange ? one_of(inner) : kNoNode;
  Value set_held;
  const Value& set = in.Ref(removed == kNoNode ? node.a : inner.a, f, set_held);
  if (!set.is_set()) return false;
  // Empty sets, too: evaluated again, each level of a recursive operator would double the cost.
  const auto is_comparable = [&](const Value& element) {
    bool refused = element.is_lazy();
    if (!refused && set.size() > 0) (void)CompareChecked(set.SomeElement(), element, &refused);
    return !refused;
  };
  Value removed_held;
  const Value* const out = removed == kNoNode ? nullptr : &in.Ref(removed, f, removed_held);
  if (out != nullptr && !is_comparable(*out)) return false;
  Value held;
  const Value& element = in.Ref(changed, f, held);
  if (!is_comparable(element)) return false;
  if (out != nullptr) {
    result = set.Exchanged(*out, element);
  } else {
    result = node.op == Opcode::kUnion ? set.WithElement(element) : set.WithoutElement(element);
  }
  return true;
}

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

Value Comparable(const Interpreter& in, std::optional<Value> set, NodeId at) {
  if (!set) {
    in.Fail(ErrorKind::kIncomparable, "a set has elements that cannot be compared with one another", at,
            "elements of a set must be of one kind, for TLC too");
  }
  return std::move(*set);
}

}  // namespace

void CheckSize(const Interpreter& in, std::size_t size, NodeId at) {
  if (size > in.options().limits.set_size_max) {
    in.Fail(ErrorKind::kSize,
            "a set or function has more than " + std::to_string(in.options().limits.set_size_max) + " elements", at,
            "raise --max-set, or make the set smaller");
  }
}

Value SetOf(Interpreter& in, std::vector<Value> elements, NodeId at) {
  CheckSize(in, elements.size(), at);
  return Comparable(in, MakeSet(std::move(elements)), at);
}

Value SetOf(Interpreter& in, ValueBuilder& elements, NodeId at) {
  CheckSize(in, elements.size(), at);
  return Comparable(in, MakeSet(elements), at);
}

const Value& SetRef(Interpreter& in, NodeId id, Value* f, Value& scratch) {
  const Value& value = in.Ref(id, f, scratch);
  if (!value.is_set() && !value.is_lazy()) in.Fail(ErrorKind::kType, "expected a set, found " + ToString(value), id);
  return value;
}

Value Listed(Interpreter& in, NodeId id, Value* f) {
  std::vector<Value> elements;
  ForEachDescribed(in, id, f, [&](const Value& element) {
    elements.push_back(Force(in, element));
    CheckSize(in, elements.size(), id);
    return true;
  });
  return SetOf(in, std::move(elements), id);
}

bool IsFinite(Interpreter& in, NodeId id, Value* f) {
  const Node& node = in.node(id);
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
      return !node.is_described() || ForEachPart(in, node, f, [&](NodeId part) { return IsFinite(in, part, f); });
    case Opcode::kPowerSet: return IsFinite(in, node.a, f);
    case Opcode::kSetFilter: return IsFinite(in, in.code().bound(node)[0].set, f);
    case Opcode::kSetMinus: return IsFinite(in, node.a, f);
    case Opcode::kIntersect: return IsFinite(in, node.a, f) || IsFinite(in, node.b, f);
    case Opcode::kUnion:
    case Opcode::kFunctionSet: return IsFinite(in, node.a, f) && IsFinite(in, node.b, f);
    case Opcode::kModuleOperator:
      if (node.is_described()) return IsFiniteLibrarySet(in, node, f);
      break;
    case Opcode::kRecordSet:
    case Opcode::kCross:
      for (const NodeId part : in.code().list(node)) {
        if (!IsFinite(in, part, f)) return false;
      }
      return true;
    case Opcode::kOnce:
      if (node.is_described()) return IsFinite(in, node.b, f);
      break;
    case Opcode::kInline:
      if (node.is_described()) return in.InCall(node, f, [&](NodeId body) { return IsFinite(in, body, f); });
      break;
    case Opcode::kIf:
      if (node.is_described()) return IsFinite(in, in.Test(node.a, f) ? node.b : node.c, f);
      break;
    default: break;
  }
  Value scratch;
  const Value& set = SetRef(in, id, f, scratch);
  if (!set.is_lazy()) return true;
  return AskLazy(in, set, [&](NodeId rule, Value* frame) {
    return !IsFunctionNode(in.node(rule).op) && IsFinite(in, rule, frame);
  });
}

Value EvalSetOperation(Interpreter& in, NodeId id, const Node& node, Value* f) {
  if (node.is_described()) return IsFinite(in, id, f) ? Listed(in, id, f) : MakeLazy(in, id, f);
  Value changed;
  if (EvalWithOne(in, node, f, changed)) {
    CheckSize(in, changed.size(), id);
    return changed;
  }
  Value left;
  Value right;
  const Value& a = SetRef(in, node.a, f, left);
  const Value& b = SetRef(in, node.b, f, right);
  if (a.is_lazy() || b.is_lazy()) return IsFinite(in, id, f) ? Listed(in, id, f) : MakeLazy(in, id, f);
  return CombineSets(in, id, node.op, a, b);
}

Value CombineSets(Interpreter& in, NodeId id, Opcode op, const Value& a, const Value& b) {
  std::optional<Value> result = Combine(op, a, b);
  if (!result) {
    in.Fail(ErrorKind::kIncomparable, "the elements of " + ToString(a) + " and " + ToString(b) + " cannot be compared",
            id, "elements of a set must be of one kind, for TLC too");
  }
  CheckSize(in, result->size(), id);
  return std::move(*result);
}

Value EvalSetFilter(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const Binder& binder = in.code().bound(node)[0];
  // Described sets stay so: {f \in [S -> Int] : P(f)} answers membership.
  if (node.is_described()) return IsFinite(in, id, f) ? Listed(in, id, f) : MakeLazy(in, id, f);
  const Value base = in.Eval(binder.set, f);
  if (base.is_lazy()) return IsFinite(in, binder.set, f) ? Listed(in, id, f) : MakeLazy(in, id, f);
  if (!base.is_set()) in.Fail(ErrorKind::kType, "expected a set, found " + ToString(base), binder.set);
  const auto is_kept = [&](const Value& element) {
    in.Bind(binder, 0, element, f);
    return in.Test(node.a, f);
  };
  const auto filter = [&] {
    SetLike kept(base, base.size());
    for (std::size_t i = 0; i < base.size(); ++i) {
      if (is_kept(base.items()[i])) kept.Keep(i);
    }
    return kept.Take();
  };
  if (base.size() < FilteredSets::kRememberedMin || !in.options().use_caches) return filter();
  const FilteredSets::Facts& facts = in.cache().filters().FactsOf(*in.now().compiled, id);
  if (!facts) return filter();
  std::vector<Value> deciding;
  try {
    for (const NodeId value : *facts) deciding.push_back(in.Eval(value, f));
  } catch (const EvalFailure&) {
    return filter();  // it may not ask for all of them
  }
  FilteredSets::Known& known = in.cache().filters().PlaceOf(id, deciding);
  Value filtered;
  if (known.IsOf(*in.now().compiled, id, deciding)) {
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
  in.cache().filters().Keep(known, {in.now().compiled, id, std::move(deciding), base, filtered});
  return filtered;
}

Value EvalSetMap(Interpreter& in, NodeId id, const Node& node, Value* f) {
  if (const NodeId name = NameOfSequence(in.code(), node); name != kNoNode && in.options().use_caches) {
    Value scratch;
    const Value& sequence = in.Ref(name, f, scratch);
    if (sequence.is_sequence()) {
      CheckSize(in, sequence.size(), id);
      if (std::optional<Value> elements = in.cache().sequences().Of(sequence)) return std::move(*elements);
    }
  }
  std::vector<Value> elements;
  const auto add = [&] {
    elements.push_back(in.Finite(node.a, f));
    CheckSize(in, elements.size(), id);
    return true;
  };
  const std::span<const Binder> binders = in.code().bound(node);
  const NodeId only = binders.size() == 1 && binders[0].slots.size() == 1 ? binders[0].set : kNoNode;
  if (only != kNoNode && !in.node(only).is_described() && in.node(only).op != Opcode::kInterval) {
    const Value base = in.Eval(only, f);
    if (base.is_set()) {
      ValueBuilder images(base.size());
      for (const Value& element : base.items()) {
        in.Bind(binders[0], 0, element, f);
        images.Add(in.Finite(node.a, f));
      }
      return SetOf(in, images, id);
    }
    (void)ForEachValue(in, base, only, [&](const Value& element) {
      in.Bind(binders[0], 0, element, f);
      return add();
    });
  } else {
    (void)ForEachBinding(in, binders, f, id, add);
  }
  return SetOf(in, std::move(elements), id);
}

// The sets of a described UNION, each bound as it stands. False: the visitor stopped.
bool ForEachPart(Interpreter& in, const Node& big_union, Value* f, FunctionRef<bool(NodeId)> visit) {
  const NodeId at = program::SetsOfUnion(in.code(), big_union);
  const Node& sets = in.node(at);
  if (sets.op == Opcode::kSetMap)
    return ForEachBinding(in, in.code().bound(sets), f, at, [&] { return visit(sets.a); });
  for (const NodeId item : in.code().list(sets)) {
    if (!visit(item)) return false;
  }
  return true;
}

Value EvalBigUnion(Interpreter& in, NodeId id, const Node& node, Value* f) {
  if (node.is_described() && !IsFinite(in, id, f)) return MakeLazy(in, id, f);
  std::vector<Value> elements;
  ForEach(in, node.a, f, [&](const Value& inner) {
    if (!inner.is_set()) in.Fail(ErrorKind::kType, "UNION of a set that has " + ToString(inner) + " as an element", id);
    elements.insert(elements.end(), inner.items().begin(), inner.items().end());
    return true;
  });
  return SetOf(in, std::move(elements), id);
}

Value EvalDomain(Interpreter& in, NodeId id, const Node& node, Value* f) {
  Value scratch;
  const Value& function = in.Ref(node.a, f, scratch);
  if (function.is_lazy()) return DomainOfRule(in, Value(function), id);
  if (!function.is_function())
    in.Fail(ErrorKind::kType, "DOMAIN of " + ToString(function) + ", which is no function", id);
  return function.Domain();
}

}  // namespace kelpie::eval
