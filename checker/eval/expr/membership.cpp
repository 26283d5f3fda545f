#include "checker/eval/expr/membership.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/cache/loop_cache.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/large_collections.h"
#include "checker/eval/expr/rules.h"
#include "checker/eval/expr/set_operations.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/formula_costs.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/modules/standard.h"
#include "checker/eval/scoped_value.h"
#include "checker/value/hash_multiplier.h"
#include "checker/value/integer.h"
#include "checker/value/model_value.h"

namespace kelpie::eval {

namespace {

[[gnu::noinline]] bool InInteger(Interpreter& in, const Node& node, Value* f, const Value& value, NodeId at) {
  if (node.op == Opcode::kInterval) {
    const Value low = in.Integer(node.a, f);
    const Value high = in.Integer(node.b, f);
    if (value.is_int() && low.is_int() && high.is_int())
      return value.as_int() >= low.as_int() && value.as_int() <= high.as_int();
    if (value.is_integer()) return CompareIntegers(low, value) <= 0 && CompareIntegers(value, high) <= 0;
    if (CompareIntegers(low, high) > 0) return false;
  } else if (value.is_integer()) {
    return node.op == Opcode::kIntSet || SignOf(value) >= 0;
  }
  if (IsUntypedModelValue(value)) return false;
  FailMember(in, value, "a set of integers", at);
}

[[gnu::noinline]] bool InTwo(Interpreter& in, NodeId id, const Node& node, Value* f, const Value& value, NodeId at) {
  const auto of_two = [&](auto in_left, auto in_right) {
    if (node.op == Opcode::kUnion) return in_left() || in_right();
    return in_left() && in_right() == (node.op == Opcode::kIntersect);
  };
  if (node.is_described()) {
    Touch(in, id, f);
    // Of Nat \cup {"none"} the list is asked first, as by TLC; where it refuses, the other set may still know.
    if (node.op == Opcode::kUnion && !in.node(node.b).is_described()) {
      Value scratch;
      const Value listed = SetRef(in, node.b, f, scratch);
      if (listed.is_set() && IsComparableWith(listed, value))
        return listed.Contains(value) || Contains(in, node.a, f, value, at);
    }
    return of_two([&] { return Contains(in, node.a, f, value, at); },
                  [&] { return Contains(in, node.b, f, value, at); });
  }
  Value left;
  Value right;
  const Value& a = SetRef(in, node.a, f, left);
  const Value& b = SetRef(in, node.b, f, right);
  return of_two([&] { return ContainsValue(in, a, value, at); }, [&] { return ContainsValue(in, b, value, at); });
}

// Whether the set `set` has each element of a large set, or each value of a large function.
[[gnu::noinline]] bool ContainsAllOf(Interpreter& in, NodeId set, Value* f, const Value& all, NodeId at) {
  const CostScope cost(in, at, all.size());
  const bool is_set = all.is_set();
  const LoopElements keys = is_set ? LoopElements(all) : LoopElements::KeysOf(all);
  LoopRun run(in, {set, is_set ? Loop::kMembership : Loop::kMembershipOfItems, 0, true, at}, keys, f,
              {&all, is_set ? 0U : 1U});
  const auto contains = [&](const Value& key) {
    return is_set ? Contains(in, set, f, key, at) : ContainsPart(in, set, f, *all.Apply(key), key.hash(), at);
  };
  if (!run.pending().ForEach(in, f, contains)) return false;
  run.Keep(Value::Bool(true));
  return true;
}

bool InFunctionSet(Interpreter& in, const Node& node, Value* f, const Value& value, NodeId at) {
  if (!value.is_function()) FailMember(in, value, "a set of functions", at);
  Value scratch;
  const Value& domain = SetRef(in, node.a, f, scratch);
  const bool is_same = value.kind() == ValueKind::kFunction && value.domain_ref().is_same_object(domain);
  if (!is_same && !AreEqual(in, at, DomainOfValue(in, value, at), domain, f)) return false;
  // Of [S -> SUBSET T], a T that has to be made is made once for all.
  const Node& range = in.node(node.b);
  const bool is_made = range.op == Opcode::kPowerSet && IsMadeToBeAsked(in.code(), range.a);
  const Value base = is_made && value.size() > 0 ? in.Eval(range.a, f) : Value();
  // A function over a fixed set is checked by what changed where it is a variable (incremental_checker.h).
  if (!is_made && LoopRun::IsWorthIt(in, value.size()) && (!in.node(node.a).is_fixed_set() || LoopRun::IsFollowed(in)))
    return ContainsAllOf(in, node.b, f, value, at);
  const auto is_in_base = [&](const Value& element) { return ContainsValue(in, base, element, at); };
  std::uint64_t place = 0;
  return std::ranges::all_of(value.items(), [&](const Value& item) {
    return base.is_set() && item.is_set() ? std::ranges::all_of(item.items(), is_in_base)
                                          : ContainsPart(in, node.b, f, item, ++place, at);
  });
}

// Tuples, records, sets and sequences by their parts.
[[gnu::noinline]] bool InStructure(Interpreter& in, const Node& node, Value* f, const Value& value, NodeId at) {
  if (IsUntypedModelValue(value)) return false;
  const auto all_in = [&](NodeId set) {
    const auto contains = [&](const Value& item) { return Contains(in, set, f, item, at); };
    if (LoopRun::IsWorthIt(in, value.size())) return ContainsAllOf(in, set, f, value, at);
    return std::ranges::all_of(value.items(), contains);
  };
  switch (node.op) {
    case Opcode::kPowerSet:
      if (!value.is_set()) FailMember(in, value, "a set of sets", at);
      return all_in(node.a);
    case Opcode::kSeqSet:
      if (!value.is_sequence()) FailMember(in, value, "a set of sequences", at);
      return all_in(node.a);
    case Opcode::kFunctionSet: return InFunctionSet(in, node, f, value, at);
    case Opcode::kCross: {
      if (!value.is_function()) FailMember(in, value, "a set of tuples", at);
      if (!value.is_sequence() || value.size() != node.list_size) return false;
      for (std::uint32_t i = 0; i < node.list_size; ++i) {
        if (!Contains(in, in.code().lists[node.list + i], f, value.items()[i], at)) return false;
      }
      return true;
    }
    default: break;
  }
  // Names are in the order of their text on both sides: equal DOMAINs agree place by place.
  const std::size_t count = node.list_size;
  const bool is_domain = value.kind() == ValueKind::kFunction && value.size() == count &&
                         FirstOtherObject(value.domain_ref().items().data(), in.literals() + node.a, 0, count) == count;
  if (!is_domain) {
    if (!value.is_record()) FailMember(in, value, "a set of records", at);
    return false;
  }
  const NodeId* set = in.code().list(node).data();
  for (const Value& field : value.items()) {
    const bool is_natural = in.node(*set).op == Opcode::kNatSet && field.is_int() && field.as_int() >= 0;
    if (!is_natural && !Contains(in, *set, f, field, at)) return false;
    ++set;
  }
  return true;
}

// A list is gone through in text order, as TLC does before it makes a set of it: 1 is in {1, "a"}, which is no set.
// `node` is the list, or what remembers it once it is a set. All elements are evaluated.
[[gnu::noinline]] bool InEnumeration(Interpreter& in, const Node& node, Value* f, const Value& value, NodeId at) {
  bool is_found = false;
  Value refused = Value::Unset();
  const auto see = [&](const Value& element) {
    if (is_found || !refused.is_unset()) return;
    if (element.is_same_object(value)) {
      is_found = true;
    } else if (element.kind() != value.kind() || element.kind() >= ValueKind::kSet) {
      const std::optional<bool> is_equal = Equal(element, value);
      is_found = is_equal.value_or(false);
      if (!is_equal) refused = element;
    }
  };
  if (node.op != Opcode::kSetEnumeration) {
    std::optional<Chance::Fixed> fixed;
    if (node.op == Opcode::kOnce) fixed.emplace(in.runtime().chance(), node.a);
    std::vector<Value> elements;
    bool has_end = true;
    for (const NodeId item : in.code().list(in.node(node.b))) {
      elements.push_back(PartOf(in, item, f));
      has_end = has_end && !elements.back().is_lazy();
      if (!elements.back().is_lazy()) see(elements.back());
    }
    std::optional<Value> set = has_end ? MakeSet(std::move(elements)) : std::nullopt;
    if (set) (node.op == Opcode::kOnce ? in.once(node.a) : f[node.a]) = std::move(*set);
  } else {
    for (const NodeId item : in.code().list(node)) {
      Value scratch;
      const Value& element = in.Ref(item, f, scratch);
      if (!element.is_lazy()) {
        see(element);
      } else if (HasEnd(in, element)) {  // what has none is no value that could be asked about
        see(Force(in, element));
      }
    }
  }
  if (!refused.is_unset()) (void)in.EqualValues(refused, value, at);
  return is_found;
}

[[gnu::noinline]] bool InDomain(Interpreter& in, const Node& node, Value* f, const Value& value, NodeId at) {
  Value scratch;
  const Value& function = in.Ref(node.a, f, scratch);
  if (function.kind() == ValueKind::kFunction) return ContainsValue(in, function.domain_ref(), value, at);
  if (function.is_sequence() && (value.is_int() || function.size() == 0)) {
    return function.size() > 0 && value.as_int() >= 1 && value.as_int() <= static_cast<std::int64_t>(function.size());
  }
  return ContainsValue(in, EvalDomain(in, in.IdOf(node), node, f), value, at);
}

[[gnu::noinline]] bool ContainsOther(Interpreter& in, NodeId id, Value* f, const Value& value, NodeId at) {
  const Node& node = in.node(id);
  switch (node.op) {
    case Opcode::kAnySet: return true;
    case Opcode::kNatSet:
    case Opcode::kIntSet:
    case Opcode::kInterval: return InInteger(in, node, f, value, at);
    case Opcode::kStringSet:
      if (value.kind() == ValueKind::kString) return true;
      if (IsUntypedModelValue(value)) return false;
      FailMember(in, value, "STRING", at);
    case Opcode::kBooleanSet:
      if (value.is_bool()) return true;
      if (IsUntypedModelValue(value)) return false;
      FailMember(in, value, "BOOLEAN", at);
    case Opcode::kPowerSet:
    case Opcode::kFunctionSet:
    case Opcode::kRecordSet:
    case Opcode::kCross:
    case Opcode::kSeqSet: {
      const bool is_in = InStructure(in, node, f, value, at);
      // Parts that were not asked would have been made, and may be errors.
      if (!is_in || value.size() == 0) Touch(in, id, f);
      return is_in;
    }
    case Opcode::kUnion:
    case Opcode::kIntersect:
    case Opcode::kSetMinus: return InTwo(in, id, node, f, value, at);
    case Opcode::kSetEnumeration: return InEnumeration(in, node, f, value, at);
    case Opcode::kSetFilter: {
      // A listed set is filtered as a whole, errors of all its elements included, as TLC does.
      if (!node.is_described()) break;
      const Binder& binder = in.code().bound(node)[0];
      if (!Contains(in, binder.set, f, value, at)) {
        Touch(in, id, f);
        return false;
      }
      in.Bind(binder, 0, value, f);
      return in.Test(node.a, f);
    }
    case Opcode::kBigUnion: {
      if (!node.is_described()) break;
      bool is_in = false;
      (void)ForEachPart(in, node, f, [&](NodeId part) {
        if (is_in) {
          Touch(in, part, f);
        } else {
          is_in = Contains(in, part, f, value, at);
        }
        return true;
      });
      return is_in;
    }
    case Opcode::kDomain: return InDomain(in, node, f, value, at);
    case Opcode::kModuleOperator: return InLibrarySet(in, id, node, f, value, at);
    case Opcode::kOnce:
      if (!in.once(node.a).is_unset()) break;
      if (in.node(node.b).op == Opcode::kSetEnumeration) return InEnumeration(in, node, f, value, at);
      if (!node.is_described()) break;
      return Contains(in, node.b, f, value, at);
    case Opcode::kMemo:
      if (!f[node.a].is_unset() || in.node(node.b).op != Opcode::kSetEnumeration) break;
      return InEnumeration(in, node, f, value, at);
    case Opcode::kConstant:
      if (!node.is_described() || !in.constant(node.a).is_unset()) break;
      return Contains(in, node.b, f, value, at);
    case Opcode::kInline: return in.InCall(node, f, [&](NodeId body) { return Contains(in, body, f, value, at); });
    case Opcode::kIf: return Contains(in, in.Test(node.a, f) ? node.b : node.c, f, value, at);
    default: break;
  }
  Value scratch;
  if (in.now().reads != nullptr && node.op == Opcode::kVariable && in.now().state != nullptr &&
      in.now().state[node.a].is_set()) {
    in.now().reads->AddMember(node.a, value);
    return ContainsValue(in, in.now().state[node.a], value, at);
  }
  return ContainsValue(in, in.Ref(id, f, scratch), value, at);
}

}  // namespace

void FailMember(const Interpreter& in, const Value& value, const char* what, NodeId at) {
  in.Fail(ErrorKind::kIncomparable, "cannot decide whether " + ToString(value) + " is in " + what, at);
}

bool ContainsValue(Interpreter& in, const Value& set, const Value& value, NodeId at) {
  if (set.is_lazy()) {
    return AskLazy(in, set, [&](NodeId rule, Value* f) {
      if (IsFunctionNode(in.node(rule).op)) in.Fail(ErrorKind::kType, "expected a set, found a function", rule);
      return Contains(in, rule, f, value, rule);
    });
  }
  if (!set.is_set()) in.Fail(ErrorKind::kType, "expected a set, found " + ToString(set), at);
  if (!MayBeAskedFor(set, value)) FailMember(in, value, ToString(set).c_str(), at);
  return set.Contains(value);
}

// The parts of a type are mostly sets that are there already, which need no call.
[[gnu::always_inline]] static inline void TouchPart(Interpreter& in, NodeId id, Value* f) {
  const Node& node = in.node(id);
  if (node.op == Opcode::kNatSet || node.op == Opcode::kIntSet) return;
  const bool is_fixed = node.op == Opcode::kOnce || node.op == Opcode::kConstant || node.op == Opcode::kLiteral;
  const Value* const fixed = is_fixed ? in.Leaf(node.op, node.a, f) : nullptr;
  if (fixed == nullptr || !fixed->is_set()) Touch(in, id, f);
}

// Evaluates what making the set would evaluate, so that its errors are met as TLC meets them.
static void TouchParts(Interpreter& in, NodeId id, Value* f) {
  const Node& node = in.node(id);
  switch (node.op) {
    case Opcode::kInterval:
      (void)in.Integer(node.a, f);
      (void)in.Integer(node.b, f);
      return;
    case Opcode::kPowerSet:
    case Opcode::kSeqSet: Touch(in, node.a, f); return;
    case Opcode::kFunctionSet:
    case Opcode::kUnion:
    case Opcode::kIntersect:
    case Opcode::kSetMinus:
      TouchPart(in, node.a, f);
      TouchPart(in, node.b, f);
      return;
    case Opcode::kRecordSet:
    case Opcode::kCross:
      for (const NodeId part : in.code().list(node)) TouchPart(in, part, f);
      return;
    case Opcode::kSetEnumeration:  // which may be no set, and is not made to be asked
      for (const NodeId item : in.code().list(node)) (void)in.Eval(item, f);
      return;
    case Opcode::kBigUnion:
      if (!node.is_described()) break;
      (void)ForEachPart(in, node, f, [&](NodeId part) {
        Touch(in, part, f);
        return true;
      });
      return;
    case Opcode::kSetFilter:
      if (!node.is_described()) break;
      Touch(in, in.code().bound(node)[0].set, f);
      return;
    case Opcode::kOnce:
      if (!node.is_described() && in.node(node.b).op != Opcode::kSetEnumeration) break;
      if (in.once(node.a).is_unset()) Touch(in, node.b, f);
      return;
    case Opcode::kInline:
      if (!node.is_described()) break;
      in.InCall(node, f, [&](NodeId body) { Touch(in, body, f); });
      return;
    case Opcode::kIf:
      if (!node.is_described()) break;
      Touch(in, in.Test(node.a, f) ? node.b : node.c, f);
      return;
    case Opcode::kNatSet:
    case Opcode::kIntSet:
    case Opcode::kStringSet:
    case Opcode::kAnySet: return;
    case Opcode::kModuleOperator:
      if (IsAskedLibrarySet(in, node)) return;
      break;
    default: break;
  }
  Value scratch;
  (void)SetRef(in, id, f, scratch);
}

void Touch(Interpreter& in, NodeId id, Value* f) {
  const Closure& closure = in.closure(id);
  if (closure.is_touched) return;
  TouchParts(in, id, f);
  const Node& node = in.node(id);
  closure.is_touched = (node.is_fixed_set() || node.op == Opcode::kOnce) && !node.has_effects() &&
                       in.options().use_caches && !in.options().counts_truths;
}

// What the fields of a type are asked, in a function whose frame is small: numbers, and names in constant sets.
bool Contains(Interpreter& in, NodeId id, Value* f, const Value& value, NodeId at) {
  in.CountAsked();
  const Node* node = &in.node(id);
  if (node->op == Opcode::kOnce || node->op == Opcode::kConstant) {
    const Value& set = node->op == Opcode::kOnce ? in.once(node->a) : in.constant(node->a);
    if (set.is_set() && value.is_scalar() && set.size() > 0 && set.SomeElement().kind() == value.kind())
      return set.Contains(value);
    if (set.is_unset() && node->is_described() && in.node(node->b).op != Opcode::kSetEnumeration)
      return Contains(in, node->b, f, value, at);
    if (node->op == Opcode::kOnce) node = &in.node(node->b);
  }
  if (value.is_int() && (node->op == Opcode::kNatSet || node->op == Opcode::kIntSet))
    return node->op == Opcode::kIntSet || value.as_int() >= 0;
  return ContainsOther(in, id, f, value, at);
}

bool ContainsPart(Interpreter& in, NodeId id, Value* f, const Value& part, std::uint64_t place, NodeId at) {
  if (part.is_scalar()) return Contains(in, id, f, part, at);
  const ScopedValue below(in.loops().path(), (in.loops().path() + place + 1) * kHashMultiplier);
  return Contains(in, id, f, part, at);
}

// The node that describes a set: behind names and what remembers it.
NodeId DescriptionOf(const Interpreter& in, NodeId id) {
  const Node& node = in.node(id);
  if (!node.is_described()) return id;
  if (node.op == Opcode::kOnce) return DescriptionOf(in, node.b);
  return node.op == Opcode::kInline && in.code().calls[node.b].memo_slots.empty() ? DescriptionOf(in, node.a) : id;
}

// Sets that are described alike are compared by their parts: SUBSET A \subseteq SUBSET B lists neither side.
bool IsSubset(Interpreter& in, NodeId id, NodeId left, NodeId right, Value* f) {
  const Node& a = in.node(DescriptionOf(in, left));
  const Node& b = in.node(DescriptionOf(in, right));
  if (a.op == Opcode::kPowerSet && b.op == Opcode::kPowerSet) return IsSubset(in, id, a.a, b.a, f);
  if (a.op == Opcode::kFunctionSet && b.op == Opcode::kFunctionSet) {
    const Value domain = in.Finite(a.a, f);
    if (domain.is_set() && domain.size() > 0 && in.EqualValues(domain, in.Finite(b.a, f), id)) {
      return IsSubset(in, id, a.b, b.b, f);
    }
  }
  bool is_any = false;
  const bool is_made = IsMadeToBeAsked(in.code(), right);
  Value made;
  const auto contains = [&](const Value& element) {
    if (is_made && !is_any) made = in.Eval(right, f);
    is_any = true;
    return is_made ? ContainsValue(in, made, element, id) : Contains(in, right, f, element, id);
  };
  const LoopElements elements(in, left, f);
  const CostScope cost(in, id, elements.size());
  if (LoopRun::IsWorthIt(in, left, elements)) {
    LoopRun run(in, {.id = right, .binder = Loop::kMembership, .at = id}, elements, f);
    if (!run.pending().ForEach(in, f, contains)) return false;
    run.Keep(Value::Bool(true));
    return true;
  }
  const bool are_in = elements.ForEach(in, f, contains);
  if (!is_any) Touch(in, right, f);  // no element asked for it
  return are_in;
}

}  // namespace kelpie::eval
