#include "checker/eval/expr/enumeration.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "checker/eval/expr/large_choices.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/expr/quantifiers.h"
#include "checker/eval/expr/rules.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/formula_costs.h"
#include "checker/eval/interpreter.h"
#include "checker/eval/modules/standard.h"
#include "checker/eval/reading_order.h"
#include "checker/value/integer.h"

namespace kelpie::eval {

namespace {

bool ForEachFunction(Interpreter& in, NodeId id, const Node& node, Value* f, ElementVisitor visit) {
  const Value domain = FiniteSet(in, node.a, f);
  if (domain.size() == 0) return visit(Value::Sequence({}));
  if (!IsFinite(in, node.b, f)) {
    in.Fail(ErrorKind::kNotEnumerable, "an infinite set would have to be listed", id,
            "choose from a finite set, or let the event say which element it is");
  }
  const Value range = FiniteSet(in, node.b, f);
  const std::vector<std::span<const Value>> choices(domain.size(), range.items());
  return ForEachChoice(choices, [&](ValueBuilder& values) { return visit(values.TakeFunction(domain)); });
}

bool ForEachProduct(Interpreter& in, const Node& node, Value* f, ElementVisitor visit) {
  std::vector<Value> sets;
  std::vector<std::span<const Value>> choices;
  for (const NodeId part : in.code().list(node)) sets.push_back(FiniteSet(in, part, f));
  for (const Value& set : sets) choices.push_back(set.items());
  const Value domain = node.op == Opcode::kRecordSet ? FieldNamesOf(in, node) : Value();
  return ForEachChoice(choices, [&](ValueBuilder& values) {
    return visit(node.op == Opcode::kCross ? values.TakeSequence() : values.TakeFunction(domain));
  });
}

[[gnu::noinline]] bool ForEachBigInterval(Interpreter& in, NodeId id, const Value& low, const Value& high,
                                          ElementVisitor visit) {
  if (CompareIntegers(low, high) > 0) return true;
  const Value distance = in.ArithmeticOn(Opcode::kMinus, high, low, id);
  // No option would help, so it counts as infinite, and a search asks the solver.
  if (!distance.is_int()) in.Fail(ErrorKind::kNotEnumerable, "a range of more than 2^63 integers cannot be listed", id);
  CheckSize(in, static_cast<std::size_t>(distance.as_int()), id);
  for (Value element = low;; element = in.ArithmeticOn(Opcode::kPlus, element, Value::Int(1), id)) {
    if (!visit(element)) return false;
    if (element.is_same_object(high)) return true;
  }
}

bool ForEachInterval(Interpreter& in, NodeId id, const Node& node, Value* f, ElementVisitor visit) {
  const Value first = in.Integer(node.a, f);
  const Value last = in.Integer(node.b, f);
  if (!first.is_int() || !last.is_int()) return ForEachBigInterval(in, id, first, last, visit);
  const std::int64_t low = first.as_int();
  const std::int64_t high = last.as_int();
  if (low > high) return true;
  CheckSize(in, static_cast<std::size_t>(static_cast<std::uint64_t>(high) - static_cast<std::uint64_t>(low)), id);
  for (std::int64_t i = low;; ++i) {
    if (!visit(Value::Int(i))) return false;
    if (i == high) return true;
  }
}

// Collected first: the elements come in the order of the set, not of its parts.
[[gnu::noinline]] bool ForEachOfTwo(Interpreter& in, NodeId id, const Node& node, Value* f, ElementVisitor visit) {
  std::vector<Value> elements;
  const auto take = [&](const Value& element) {
    elements.push_back(Force(in, element));
    CheckSize(in, elements.size(), id);
    return true;
  };
  Value made = Value::Unset();
  const auto take_if = [&](NodeId other, bool is_wanted) {
    const bool is_made = IsMadeToBeAsked(in.code(), other);
    return [&, other, is_wanted, is_made](const Value& element) {
      if (is_made && made.is_unset()) made = in.Eval(other, f);
      const bool is_in = is_made ? ContainsValue(in, made, element, id) : Contains(in, other, f, element, id);
      return is_in != is_wanted || take(element);
    };
  };
  switch (node.op) {
    case Opcode::kUnion:
      (void)ForEach(in, node.a, f, take);
      (void)ForEach(in, node.b, f, take);
      break;
    case Opcode::kIntersect:
      // The side that is listed already is gone through, and the other one asked.
      if (IsFinite(in, node.a, f) && (!in.node(node.a).is_described() || in.node(node.b).is_described())) {
        (void)ForEach(in, node.a, f, take_if(node.b, true));
      } else {
        (void)ForEach(in, node.b, f, take_if(node.a, true));
      }
      break;
    default: (void)ForEach(in, node.a, f, take_if(node.b, false)); break;
  }
  return ForEachValue(in, SetOf(in, std::move(elements), id), id, visit);
}

// The names in an expression that are bound around it, each once. Those that it binds itself count as `seen`.
void CollectNames(const Code& code, const resolve::ResolvedSpec& spec, NodeId id, std::vector<LocalId>& seen,
                  std::vector<NodeId>& names) {
  const Node& node = code.node(id);
  const resolve::Expr& origin = spec.expr(node.origin);
  if ((node.flags & program::kFlagName) != 0 && node.is_place() && origin.kind == resolve::ExprKind::kLocal) {
    if (std::find(seen.begin(), seen.end(), origin.local) != seen.end()) return;
    seen.push_back(origin.local);
    names.push_back(id);
    return;
  }
  const auto collect = [&](NodeId part) {
    if (part != kNoNode) CollectNames(code, spec, part, seen, names);
  };
  if (node.op == Opcode::kInline) {  // the names in its body are its own
    for (const NodeId argument : code.calls[node.b].parameters) collect(argument);
    return;
  }
  if (program::ChildrenOf(node.op).ends_with('B')) {
    for (const Binder& binder : code.bound(node)) seen.insert(seen.end(), binder.locals.begin(), binder.locals.end());
  }
  program::ForEachChild(code, node, collect);
}

}  // namespace

bool ForEachChoice(const std::vector<std::span<const Value>>& choices, FunctionRef<bool(ValueBuilder&)> visit) {
  if (std::ranges::any_of(choices, [](const auto& list) { return list.empty(); })) return true;
  std::vector<std::size_t> at(choices.size(), 0);
  while (true) {
    ValueBuilder chosen(at.size());
    for (std::size_t i = 0; i < at.size(); ++i) chosen.Add(choices[i][at[i]]);
    if (!visit(chosen)) return false;
    std::size_t i = choices.size();
    while (i > 0 && at[i - 1] + 1 == choices[i - 1].size()) at[--i] = 0;
    if (i == 0) return true;
    ++at[i - 1];
  }
}

bool ForEachBinding(Interpreter& in, std::span<const Binder> binders, Value* f, NodeId at, FunctionRef<bool()> visit) {
  if (binders.empty()) return visit();
  const Binder& binder = binders.front();
  if (binder.set == kNoNode) {
    in.FailAt(ErrorKind::kNotEnumerable, "an unbounded quantifier cannot be evaluated", binder.span, "give it a set");
  }
  const std::span<const Binder> rest = binders.subspan(1);
  const std::size_t count = binder.is_tuple ? 1 : binder.slots.size();
  if (count == 1) {
    return ForEach(in, binder.set, f, [&](const Value& element) {
      in.Bind(binder, 0, element, f);
      return rest.empty() ? visit() : ForEachBinding(in, rest, f, at, visit);
    });
  }
  // `x, y \in S` is one set and several variables.
  const Value set = in.node(binder.set).is_described() ? Value::Unset() : in.Eval(binder.set, f);
  const auto each = [&](ElementVisitor go) {
    return set.is_unset() ? ForEach(in, binder.set, f, go) : ForEachValue(in, set, binder.set, go);
  };
  const auto bind = [&](const auto& self, std::size_t i) -> bool {
    if (i == count) return ForEachBinding(in, rest, f, at, visit);
    return each([&](const Value& element) {
      f[binder.slots[i]] = element;
      return self(self, i + 1);
    });
  };
  return bind(bind, 0);
}

bool ForEachValue(Interpreter& in, const Value& set, NodeId at, ElementVisitor visit) {
  if (set.is_lazy()) {
    Compiled& outside = *in.now().compiled;
    const std::size_t outside_size = in.frame_size();
    return AskLazy(in, set, [&](NodeId rule, Value* f) {
      Compiled& inside = *in.now().compiled;
      const std::size_t inside_size = in.frame_size();
      if (IsFunctionNode(in.node(rule).op)) in.Fail(ErrorKind::kType, "expected a set, found a function", rule);
      return ForEachDescribed(in, rule, f, [&](const Value& element) {
        // The visitor belongs to the code outside.
        in.Enter(outside);
        in.set_frame_size(outside_size);
        const bool goes_on = visit(element);
        in.Enter(inside);
        in.set_frame_size(inside_size);
        return goes_on;
      });
    });
  }
  if (!set.is_set()) in.Fail(ErrorKind::kType, "expected a set, found " + ToString(set), at);
  for (const Value& element : set.items()) {
    if (!visit(element)) return false;
  }
  return true;
}

bool ForEach(Interpreter& in, NodeId id, Value* f, ElementVisitor visit) {
  if (in.node(id).is_described() || in.node(id).op == Opcode::kInterval) return ForEachDescribed(in, id, f, visit);
  // A copy: what the visitor does may replace the place where the set is kept.
  const Value set = in.Eval(id, f);
  return ForEachValue(in, set, id, visit);
}

// By its description, whether or not the set could be made.
bool ForEachDescribed(Interpreter& in, NodeId id, Value* f, ElementVisitor visit) {
  const Node& node = in.node(id);
  switch (node.op) {
    case Opcode::kInterval: return ForEachInterval(in, id, node, f, visit);
    case Opcode::kSetEnumeration: {  // of a rule: {Nat, Int} is gone through as it is written
      std::vector<Value> parts;
      for (const NodeId part : in.code().list(node)) parts.push_back(PartOf(in, part, f));
      return std::all_of(parts.begin(), parts.end(), visit);
    }
    case Opcode::kPowerSet: return ForEachSubset(in, id, node.a, f, visit);
    case Opcode::kFunctionSet: return ForEachFunction(in, id, node, f, visit);
    case Opcode::kRecordSet:
    case Opcode::kCross: return ForEachProduct(in, node, f, visit);
    case Opcode::kSetFilter: {
      const Binder& binder = in.code().bound(node)[0];
      return ForEach(in, binder.set, f, [&](const Value& element) {
        in.Bind(binder, 0, element, f);
        return !in.Test(node.a, f) || visit(element);
      });
    }
    case Opcode::kUnion:
    case Opcode::kIntersect:
    case Opcode::kSetMinus: Touch(in, id, f); return ForEachOfTwo(in, id, node, f, visit);
    case Opcode::kOnce:
      if (!in.once(node.a).is_unset()) return ForEachValue(in, Value(in.once(node.a)), id, visit);
      return ForEach(in, node.b, f, visit);
    case Opcode::kConstant:
      if (!in.constant(node.a).is_unset()) break;
      return ForEach(in, node.b, f, visit);
    case Opcode::kInline:
      if (node.is_of_state()) return in.cache().ForEachOfState(node, f, visit);
      return in.InCall(node, f, [&](NodeId body) { return ForEach(in, body, f, visit); });
    case Opcode::kIf: return ForEach(in, in.Test(node.a, f) ? node.b : node.c, f, visit);
    case Opcode::kModuleOperator:
      if (!node.is_described()) break;
      return ForEachValue(in, EvalLibrary(in, id, node, f), id, visit);
    case Opcode::kBigUnion:
      if (IsFinite(in, id, f)) break;
      [[fallthrough]];
    case Opcode::kNatSet:
    case Opcode::kIntSet:
    case Opcode::kStringSet:
    case Opcode::kAnySet:
    case Opcode::kSeqSet:
      in.Fail(ErrorKind::kNotEnumerable, "an infinite set would have to be listed", id,
              "choose from a finite set, or let the event say which element it is");
    default: break;
  }
  return ForEachValue(in, in.Eval(id, f), id, visit);
}

// Subsets in the order of size, and by elements within one size: TLC's order for CHOOSE.
bool ForEachSubset(Interpreter& in, NodeId id, NodeId of, Value* f, ElementVisitor visit) {
  const Value base = FiniteSet(in, of, f);
  const std::span<const Value> items = base.items();
  constexpr std::size_t kBaseMax = 40;  // 2^40 subsets are beyond every limit
  if (items.size() > kBaseMax) CheckSize(in, SIZE_MAX, id);
  return ForEachSubsetOfSizes(items, 0, items.size(), visit);
}

bool ForEachSubsetOfSizes(std::span<const Value> items, std::size_t least, std::size_t most, ElementVisitor visit) {
  std::vector<std::size_t> picked;
  for (std::size_t size = least; size <= most; ++size) {
    picked.resize(size);
    for (std::size_t i = 0; i < size; ++i) picked[i] = i;
    while (true) {
      ValueBuilder subset(size);
      for (const std::size_t i : picked) subset.Add(items[i]);
      if (!visit(subset.TakeSet())) return false;
      std::size_t i = size;
      while (i > 0 && picked[i - 1] == items.size() - size + i - 1) --i;
      if (i == 0) break;
      ++picked[i - 1];
      for (std::size_t j = i; j < size; ++j) picked[j] = picked[j - 1] + 1;
    }
  }
  return true;
}

Value EvalChoose(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const Binder& binder = in.code().bound(node)[0];
  if (binder.set == kNoNode) {
    in.Fail(ErrorKind::kNotEnumerable, "an unbounded CHOOSE cannot be evaluated", id,
            "give it a set, or override the definition by a model value");
  }
  const LoopElements elements(in, binder.set, f);
  const CostScope cost(in, id, elements.is_listed() ? elements.size() : CostScope::kUnlisted);
  Value chosen = Value::Unset();
  if (LoopRun::IsWorthIt(in, elements.size()) && LoopRun::IsFollowed(in) && !node.has_effects()) {
    chosen = ChooseDirectly(in, id, elements, f);
    if (!chosen.is_unset()) return chosen;
  }
  const auto choose = [&](const Value& element) {
    in.Bind(binder, 0, element, f);
    if (in.Test(node.a, f)) chosen = element;
    return chosen.is_unset();
  };
  std::vector<Value> words;
  (void)elements.ForEach(in, f, [&](const Value& element) {
    if (words.empty() && !IsOrderedAsRead(in.program().words_as_read, element)) return choose(element);
    words.push_back(element);
    return words.size() <= kOrderedAsReadMax;
  });
  in.CountWork(2 + 3 * words.size());
  if (words.size() > kOrderedAsReadMax) {
    (void)elements.ForEach(in, f, choose);
  } else if (!words.empty()) {
    for (const std::size_t place : OrderAsRead(in.program().words_as_read, words)) {
      if (!choose(words[place])) break;
    }
  }
  if (!chosen.is_unset()) return chosen;
  constexpr std::size_t kToldBytes = 60;
  std::string set;
  ForEach(in, binder.set, f, [&](const Value& element) {
    const bool is_full = set.size() > kToldBytes;
    set += (set.empty() ? "" : ", ") + (is_full ? "..." : ShortText(element));
    return !is_full;
  });
  std::vector<LocalId> seen = binder.locals;
  std::vector<NodeId> names;
  for (const NodeId part : {binder.set, node.a}) CollectNames(in.code(), in.spec(), part, seen, names);
  std::string told;
  for (const NodeId name : names) {
    const Value* value = in.Place(name, f);  // evaluating it could fail in the same way
    if (value == nullptr || value->is_unset() || value->is_lazy()) continue;
    told += ", " + in.spec().local_names[in.spec().expr(in.node(name).origin).local.index] + " = " + ShortText(*value);
  }
  throw EvalFailure{{.kind = ErrorKind::kNoWitness,
                     .message = "CHOOSE found no element of {" + set + "} with the property" + told,
                     .span = in.SpanOf(id),
                     .cause = ErrorCause::kEmptyChoice}};
}

}  // namespace kelpie::eval
