#include "checker/eval/expr/functions.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/action/path_reads.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/large_functions.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/expr/rules.h"
#include "checker/eval/expr/sets.h"
#include "checker/eval/formula_costs.h"
#include "checker/eval/interpreter.h"
#include "checker/value/environment_text.h"

namespace kelpie::eval {

namespace {

std::size_t CountArguments(std::span<const Binder> binders) {
  std::size_t count = 0;
  for (const Binder& binder : binders) count += binder.is_tuple ? 1 : binder.slots.size();
  return count;
}

// v[e], where v is a variable of the present state.
[[gnu::noinline]] const Value& ApplyVariableWatched(Interpreter& in, NodeId id, const Node& node, Value* f,
                                                    Value& scratch) {
  const std::uint32_t slot = in.node(node.a).a;
  Value held;
  const Value& argument = in.Ref(node.b, f, held);
  const Value& function = in.now().state[slot];
  if (!function.is_function()) in.now().reads->AddWhole(slot);
  if (argument.is_lazy()) {
    in.now().reads->AddWhole(slot);
    scratch = ApplyTo(in, function, Force(in, argument), id);
    return scratch;
  }
  if (function.is_function()) in.now().reads->AddAt(slot, argument);
  return ApplyTo(in, function, argument, id);
}

// As Ref(function)[argument], where the function is a variable that the text changes first, and is not made yet:
// [v EXCEPT ![k] = e][argument] reads v at k and at the argument. Unset: outside the DOMAIN. Nothing: it is none such.
std::optional<Value> PartThrough(Interpreter& in, NodeId function, const Value& argument, Value* f) {
  const Node& node = in.node(function);
  if (node.op == Opcode::kMemo) {
    if (!f[node.a].is_unset()) return std::nullopt;
    return PartThrough(in, node.b, argument, f);
  }
  if (node.op == Opcode::kVariable) {
    if (in.now().state == nullptr || !in.now().state[node.a].is_function()) return std::nullopt;
    in.now().reads->AddAt(node.a, argument);
    const Value* part = in.now().state[node.a].Apply(argument);
    return part != nullptr ? *part : Value::Unset();
  }
  if (node.op != Opcode::kExcept) return std::nullopt;
  std::vector<std::pair<Value, Value>> changed;  // by key
  const auto part_at = [&](const Value& key) -> std::optional<Value> {
    for (auto known = changed.rbegin(); known != changed.rend(); ++known) {
      if (Same(known->first, key)) return known->second;
    }
    return PartThrough(in, node.a, key, f);
  };
  for (const program::Update& update : in.code().updates_of(node)) {
    Value scratch;
    const Value key = in.Ref(update.path[0], f, scratch);
    if (key.is_lazy()) return std::nullopt;
    std::optional<Value> old = part_at(key);
    if (!old || old->is_unset()) return std::nullopt;  // a key outside the DOMAIN may be an error
    changed.emplace_back(key, UpdateAt(in, std::move(*old), update, 1, f));
  }
  return part_at(argument);
}

// TLC compares the key of an EXCEPT with each argument, unless the DOMAIN is an interval.
[[gnu::noinline]] void RequireComparableKey(Interpreter& in, const Value& function, const Value& key, const Span& at) {
  if (function.is_sequence() || key.is_lazy()) return;
  for (const Value& argument : function.domain_ref().items()) {
    if (Equal(argument, key)) continue;
    in.FailAt(ErrorKind::kIncomparable,
              "EXCEPT changes the function at " + ShortText(key) + ", which cannot be compared with its argument " +
                  ShortText(argument),
              at);
  }
}

[[gnu::cold, gnu::noinline]] void ReportMissingKey(Interpreter& in, const program::Update& update, std::size_t step) {
  if (in.options().outside) in.options().outside->NoteMissingKey(update.span, step);
}

[[gnu::cold, gnu::noinline]] std::string OutsideDomainText(const Value& function, const Value& argument) {
  const bool is_name = argument.kind() == ValueKind::kString;
  if (is_name && HoldsEnvironment(function))
    return "the environment variable " + argument.symbol().text() + " is not set";
  if (is_name && function.is_record())
    return "the record " + ToString(function) + " has no field " + argument.symbol().text();
  return "the function " + ToString(function) + " is applied to " + ToString(argument) + ", outside its DOMAIN";
}

}  // namespace

const Value& ApplyTo(Interpreter& in, const Value& function, const Value& argument, NodeId at) {
  if (!function.is_function()) in.Fail(ErrorKind::kType, ToString(function) + " is applied like a function", at);
  const Value* result = function.Apply(argument);
  if (result == nullptr) in.Fail(ErrorKind::kOutsideDomain, OutsideDomainText(function, argument), at);
  return *result;
}

const Value& ApplyRef(Interpreter& in, NodeId id, const Node& node, Value* f, Value& scratch) {
  // [x \in S |-> e][k] needs one value, not all.
  const Node& function_node = in.node(node.a);
  if (function_node.op == Opcode::kFunction && function_node.c == 1 &&
      in.code().binders[function_node.b].slots.size() == 1) {
    const Binder& binder = in.code().binders[function_node.b];
    const Value argument = in.Finite(node.b, f);
    if (!Contains(in, binder.set, f, argument, id)) {
      in.Fail(ErrorKind::kOutsideDomain, "the function is applied to " + ToString(argument) + ", outside its DOMAIN",
              id);
    }
    in.Bind(binder, 0, argument, f);
    scratch = PartOf(in, function_node.a, f);
    return scratch;
  }
  if (in.now().reads != nullptr && function_node.op == Opcode::kVariable && in.now().state != nullptr) [[unlikely]]
    return ApplyVariableWatched(in, id, node, f, scratch);
  if (in.now().reads != nullptr && IsPathOfVariable(in.code(), id)) [[unlikely]] {
    if (const Value* const value = ReadPath(in, id, f, PathArguments::kEvaluate)) return *value;
  }
  if (in.now().reads != nullptr && (function_node.op == Opcode::kMemo || function_node.op == Opcode::kExcept))
      [[unlikely]] {
    const Value argument = in.Finite(node.b, f);
    const std::optional<Value> part = PartThrough(in, node.a, argument, f);
    if (part && !part->is_unset()) {
      scratch = *part;
      return scratch;
    }
  }
  Value held;
  const Value& function = in.Ref(node.a, f, held);
  Value argument_held;
  const Value& argument = in.Ref(node.b, f, argument_held);
  if (function.is_lazy() || argument.is_lazy()) {
    const Value rule = function;
    const Value given = Force(in, argument);
    scratch = rule.is_lazy() ? ApplyRule(in, rule, given, id) : ApplyTo(in, rule, given, id);
    return scratch;
  }
  const Value& result = ApplyTo(in, function, argument, id);
  // A part of a temporary must outlive it.
  if (&function != &held) return result;
  scratch = result;
  return scratch;
}

bool IsArgument(Interpreter& in, std::span<const Binder> binders, const Value& argument, Value* f, NodeId at) {
  const std::size_t count = CountArguments(binders);
  if (count > 1 && (!argument.is_sequence() || argument.size() != count)) return false;
  std::size_t part = 0;
  for (const Binder& binder : binders) {
    const std::size_t times = binder.is_tuple ? 1 : binder.slots.size();
    for (std::size_t i = 0; i < times; ++i, ++part) {
      if (!Contains(in, binder.set, f, count == 1 ? argument : argument.items()[part], at)) return false;
    }
  }
  return true;
}

void BindArgument(Interpreter& in, std::span<const Binder> binders, const Value& argument, Value* f) {
  const bool is_single = CountArguments(binders) == 1;
  std::size_t part = 0;
  for (const Binder& binder : binders) {
    const std::size_t times = binder.is_tuple ? 1 : binder.slots.size();
    for (std::size_t i = 0; i < times; ++i, ++part)
      in.Bind(binder, i, is_single ? argument : argument.items()[part], f);
  }
}

// The DOMAIN of a constructor: the set of its one variable, or tuples of several.
Value DomainOf(Interpreter& in, std::span<const Binder> binders, Value* f, NodeId at) {
  if (CountArguments(binders) == 1) {
    Value domain = FiniteSet(in, binders[0].set, f);
    CheckSize(in, domain.size(), at);
    return domain;
  }
  std::vector<Value> keys;
  ForEachBinding(in, binders, f, at, [&] {
    ValueBuilder key(CountArguments(binders));
    for (const Binder& binder : binders) {
      if (binder.is_tuple) {
        ValueBuilder tuple(binder.slots.size());
        for (const SlotId slot : binder.slots) tuple.Add(f[slot]);
        key.Add(tuple.TakeSequence());
      } else {
        for (const SlotId slot : binder.slots) key.Add(f[slot]);
      }
    }
    keys.push_back(key.TakeSequence());
    CheckSize(in, keys.size(), at);
    return true;
  });
  return SetOf(in, std::move(keys), at);
}

Value EvalFunction(Interpreter& in, NodeId id, const Node& node, Value* f) {
  const auto binders = in.code().bound(node);
  bool is_finite = node.op == Opcode::kFunction;
  for (const Binder& binder : binders) is_finite = is_finite && IsFinite(in, binder.set, f);
  if (!is_finite) return MakeLazy(in, id, f);
  const Value domain = DomainOf(in, binders, f, id);
  const CostScope cost(in, id, domain.size());
  try {
    if (domain.size() >= 4 * in.options().cached_loop_min && in.options().use_caches && CountArguments(binders) == 1)
        [[unlikely]] {
      if (std::optional<Value> similar = BuildFromSimilar(in, id, domain, f)) return std::move(*similar);
    }
    ValueBuilder values(domain.size());
    for (const Value& key : domain.items()) {
      BindArgument(in, binders, key, f);
      values.Add(in.Finite(node.a, f));
    }
    return values.TakeFunction(domain);
  } catch (const EvalFailure& failure) {
    if (failure.error.kind == ErrorKind::kDepth) throw;  // each function on the way would try once more
    return MakeLazy(in, id, f);  // the error is met if the value in question is asked for, as in TLC
  }
}

Value EvalRecord(Interpreter& in, NodeId id, const Node& node, Value* f) {
  Value& domain = in.now().compiled->domains[id];
  if (domain.is_unset()) domain = in.SharedDomain(FieldNamesOf(in, node));
  ValueBuilder values(node.list_size);
  for (const NodeId item : in.code().list(node)) {
    Value part = PartOf(in, item, f);
    if (part.is_lazy()) [[unlikely]]
      return MakeLazy(in, id, f);
    values.Add(std::move(part));
  }
  return values.TakeFunction(domain);
}

Value UpdateAt(Interpreter& in, Value base, const program::Update& update, std::size_t step, Value* f) {
  if (step == update.path.size()) {
    f[update.at] = std::move(base);
    return PartOf(in, update.value, f);
  }
  if (base.is_lazy()) [[unlikely]] {
    const Value key = in.Finite(update.path[step], f);
    if (!IsInDomainOf(in, base, key, update.value)) {
      ReportMissingKey(in, update, step);
      return base;
    }
    return ChangedRule(in, base, key, UpdateAt(in, ApplyRule(in, base, key, update.value), update, step + 1, f),
                       update.value);
  }
  if (!base.is_function())
    in.FailAt(ErrorKind::kType, "EXCEPT changes " + ToString(base) + ", which is no function", update.span);
  Value scratch;
  const Value& key = in.Ref(update.path[step], f, scratch);
  const std::size_t index = base.IndexOf(key);
  if (index == Value::kNowhere) [[unlikely]] {
    RequireComparableKey(in, base, key, update.span);
    ReportMissingKey(in, update, step);
    return base;  // as in TLC, and by the semantics of TLA+
  }
  Value changed = UpdateAt(in, base.item(index), update, step + 1, f);
  if (changed.is_lazy()) [[unlikely]]
    return ChangedRule(in, base, base.Key(index), std::move(changed), update.value);
  if (!base.is_sole_owner()) return base.WithItem(index, std::move(changed), in.options().function_block_max);
  base.ReplaceItem(index, std::move(changed));
  return base;
}

Value EvalExcept(Interpreter& in, const Node& node, Value* f) {
  Value value = PartOf(in, node.a, f);
  for (const program::Update& update : in.code().updates_of(node)) value = UpdateAt(in, std::move(value), update, 0, f);
  return value;
}

Value CallLambda(Interpreter& in, NodeId lambda, Value* f, std::initializer_list<const Value*> args) {
  const Node& node = in.node(lambda);
  in.CountWork(1);
  std::size_t i = 0;
  for (const Value* argument : args) f[in.code().lists[node.list + i++]] = *argument;
  return in.Finite(node.a, f);
}

}  // namespace kelpie::eval
