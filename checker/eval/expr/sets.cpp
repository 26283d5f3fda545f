#include "checker/eval/expr/sets.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/cache/element_index.h"
#include "checker/eval/cache/loop_selection.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/large_collections.h"
#include "checker/eval/expr/rules.h"
#include "checker/eval/expr/set_operations.h"
#include "checker/eval/formula_costs.h"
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
  const auto is_comparable = [&](const Value& element) { return !element.is_lazy() && IsComparableWith(set, element); };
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

Value Comparable(const Interpreter& in, std::optional<Value> set, NodeId at) {
  if (!set) {
    in.Fail(ErrorKind::kIncomparable, "a set has elements that cannot be compared with one another", at,
            "elements of a set must be of one kind, for TLC too");
  }
  return std::move(*set);
}

[[gnu::noinline]] Value FilterNewElements(Interpreter& in, NodeId id, const LoopElements& base, Value* f,
                                          ElementVisitor is_kept) {
  LoopRun run(in, {id}, base, f);
  std::vector<Value> kept;
  (void)run.pending().ForEach(in, f, [&](const Value& element) {
    if (is_kept(element)) kept.push_back(element);
    return true;
  });
  const bool is_whole_set = base.value().is_set() && kept.size() == base.size();
  Value filtered = is_whole_set ? base.value() : Value::SetFromSorted(std::move(kept));
  if (run.goes_on() && !is_whole_set) {
    filtered = CombineComparable(Opcode::kUnion, CombineComparable(Opcode::kSetMinus, run.earlier_result(), run.removed()),
                                 filtered);
  }
  run.Keep(filtered);
  return filtered;
}

// Nothing: two images cannot be compared. Requires: the elements are listed.
std::optional<Value> ImagesOf(Interpreter& in, const Node& map, const LoopElements& elements, Value* f) {
  const Binder& binder = in.code().bound(map)[0];
  ValueBuilder images(elements.size());
  (void)elements.ForEach(in, f, [&](const Value& element) {
    in.Bind(binder, 0, element, f);
    images.Add(in.Finite(map.a, f));
    return true;
  });
  return MakeSet(images);
}

// An image may be that of several elements, so without a table the earlier images help only if no element has gone.
[[gnu::noinline]] Value MapNewElements(Interpreter& in, NodeId id, const LoopElements& base, Value* f) {
  const auto image_of = [&](const Value& element) {
    in.Bind(in.code().bound(in.node(id))[0], 0, element, f);
    return in.Finite(in.node(id).a, f);
  };
  if (LoopRun::IsFollowed(in)) {
    if (std::optional<Value> followed = FollowImage(in, {id}, base, f, {}, image_of)) return std::move(*followed);
  }
  LoopRun run(in, {id}, base, f);
  std::optional<Value> images;
  if (run.goes_on() && run.removed().size() == 0) {
    images = ImagesOf(in, in.node(id), run.pending(), f);
    if (images) images = Combine(Opcode::kUnion, run.earlier_result(), *images);
  }
  Value all = Comparable(in, images ? std::move(images) : ImagesOf(in, in.node(id), base, f), id);
  run.Keep(all);
  return all;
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

Value FiniteSet(Interpreter& in, NodeId id, Value* f) {
  Value value = in.Finite(id, f);
  if (!value.is_set()) in.Fail(ErrorKind::kType, "expected a set, found " + ToString(value), id);
  return value;
}

Value FieldNamesOf(const Interpreter& in, const Node& node) {
  ValueBuilder names(node.list_size);
  names.AddAll({in.literals() + node.a, node.list_size});
  return names.TakeSet();
}

Value Listed(Interpreter& in, NodeId id, Value* f) {
  std::vector<Value> elements;
  const CostScope cost(in, id, in.node(id).op == Opcode::kInterval ? 0 : CostScope::kUnlisted);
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
      return std::ranges::all_of(in.code().list(node), [&](NodeId part) { return IsFinite(in, part, f); });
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
  const std::size_t smaller = std::min(a.size(), b.size());
  const CostScope cost(in, id, smaller);
  if (LoopRun::IsFollowed(in, smaller)) [[unlikely]] {
    std::optional<Value> followed = FollowSetOperation(in, {id, Loop::kOperator}, node.op, a, b, f);
    if (followed && followed->size() <= in.options().limits.set_size_max) return std::move(*followed);
  }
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

namespace {

// In {m \in msgs : m.id # i} an index finds the elements that go. Nothing: there is no index, or they are many.
std::optional<Value> FilterByRemoval(Interpreter& in, NodeId id, const LoopElements& base, Value* f,
                                     FunctionRef<bool(const Value&)> is_kept) {
  constexpr std::size_t kRemovedMax = 16;
  if (base.is_range() || !LoopRun::IsFollowed(in) || PlanOfLoop(in, {id}, kNegatedBody).first_tests.tests.empty())
    return std::nullopt;
  LoopElements selected = base;
  SelectElements(in, {id}, selected, f, kNegatedBody);
  if (selected.size() > kRemovedMax) return std::nullopt;
  Value rest = base.value();
  (void)selected.ForEach(in, f, [&](const Value& element) {
    if (!is_kept(element)) rest = rest.WithoutElement(element);
    return true;
  });
  return rest;
}

}  // namespace

Value EvalSetFilter(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const Binder& binder = in.code().bound(node)[0];
  // Described sets stay so: {f \in [S -> Int] : P(f)} answers membership.
  if (node.is_described()) return IsFinite(in, id, f) ? Listed(in, id, f) : MakeLazy(in, id, f);
  LoopElements base(in, binder.set, f);
  if (!base.is_listed()) {
    const Value set = base.value().is_unset() ? in.Eval(binder.set, f) : base.value();
    if (set.is_lazy()) return IsFinite(in, binder.set, f) ? Listed(in, id, f) : MakeLazy(in, id, f);
    if (!set.is_set()) in.Fail(ErrorKind::kType, "expected a set, found " + ToString(set), binder.set);
    base = LoopElements(set);
  }
  const auto is_kept = [&](const Value& element) {
    in.Bind(binder, 0, element, f);
    return in.Test(node.a, f);
  };
  const CostScope cost(in, id, base.size());
  if (LoopRun::IsWorthIt(in, base.size())) {
    if (std::optional<Value> rest = FilterByRemoval(in, id, base, f, is_kept)) return std::move(*rest);
    SelectElements(in, {id}, base, f);
  }
  if (LoopRun::IsWorthIt(in, binder.set, base)) return FilterNewElements(in, id, base, f, is_kept);
  if (!base.value().is_set()) {
    ValueBuilder numbers(base.size());
    (void)base.ForEach(in, f, [&](const Value& number) {
      if (is_kept(number)) numbers.Add(number);
      return true;
    });
    return numbers.TakeSet();
  }
  SetLike kept(base.value(), base.size());
  const std::span<const Value> elements = base.value().items();
  for (std::size_t i = 0; i < elements.size(); ++i) {
    if (is_kept(elements[i])) kept.Keep(i);
  }
  return kept.Take();
}

Value EvalSetMap(Interpreter& in, NodeId id, const Node& node, Value* f) {
  std::vector<Value> elements;
  const auto add = [&] {
    elements.push_back(in.Finite(node.a, f));
    CheckSize(in, elements.size(), id);
    return true;
  };
  const std::span<const Binder> binders = in.code().bound(node);
  const NodeId only = binders.size() == 1 && binders[0].slots.size() == 1 ? binders[0].set : kNoNode;
  if (only != kNoNode) {
    const LoopElements base(in, only, f);
    CheckSize(in, base.size(), id);
    const CostScope cost(in, id, base.size());
    if (LoopRun::IsWorthIt(in, only, base)) return MapNewElements(in, id, base, f);
    if (base.is_listed()) return Comparable(in, ImagesOf(in, node, base, f), id);
    (void)base.ForEach(in, f, [&](const Value& element) {
      in.Bind(binders[0], 0, element, f);
      return add();
    });
  } else {
    const CostScope cost(in, id, CostScope::kUnlisted);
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
  return std::ranges::all_of(in.code().list(sets), visit);
}

Value EvalBigUnion(Interpreter& in, NodeId id, const Node& node, Value* f) {
  if (node.is_described() && !IsFinite(in, id, f)) return MakeLazy(in, id, f);
  std::vector<Value> elements;
  CostScope cost;
  ForEach(in, node.a, f, [&](const Value& inner) {
    cost.Note(in, id, elements.size() + inner.size());
    if (!inner.is_set()) in.Fail(ErrorKind::kType, "UNION of a set that has " + ToString(inner) + " as an element", id);
    elements.insert(elements.end(), inner.items().begin(), inner.items().end());
    return true;
  });
  return SetOf(in, std::move(elements), id);
}

Value EvalDomain(Interpreter& in, NodeId id, const Node& node, Value* f) {
  Value scratch;
  return DomainOfValue(in, in.Ref(node.a, f, scratch), id);
}

Value DomainOfValue(Interpreter& in, const Value& function, NodeId id) {
  if (function.is_lazy()) return DomainOfRule(in, Value(function), id);
  if (!function.is_function())
    in.Fail(ErrorKind::kType, "DOMAIN of " + ToString(function) + ", which is no function", id);
  const bool is_long = function.is_sequence() && !function.is_grown() && function.size() >= IntervalCache::kSizeMin;
  return is_long && in.options().use_caches ? in.loops().intervals().Make(1, function.size()) : function.Domain();
}

}  // namespace kelpie::eval
