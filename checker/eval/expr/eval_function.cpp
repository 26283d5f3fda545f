// Functions: made, applied, changed.
#include <algorithm>

#include "checker/eval/scopes.h"

namespace kelpie::eval {

// --- application

const Value& Machine::ApplyTo(const Value& function, const Value& argument, NodeId at) {
  if (!function.is_function()) Fail(ErrorKind::kType, ToString(function) + " is applied like a function", at);
  const Value* result = function.Apply(argument);
  if (result == nullptr) {
    const bool is_field = function.is_record() && argument.kind() == ValueKind::kString;
    Fail(ErrorKind::kOutsideDomain,
         is_field
             ? "the record " + ToString(function) + " has no field " + argument.symbol().text()
             : "the function " + ToString(function) + " is applied to " + ToString(argument) + ", outside its DOMAIN",
         at);
  }
  return *result;
}

const Value& Machine::ApplyRef(NodeId id, const Node& node, Value* f, Value& scratch) {
  // [x \in S |-> e][k] needs one value, not all.
  const Node& function_node = nodes_[node.a];
  if (function_node.op == Opcode::kFunction && function_node.c == 1 &&
      code_->binders[function_node.b].slots.size() == 1) {
    const Binder& binder = code_->binders[function_node.b];
    const Value argument = Finite(node.b, f);
    if (!Contains(binder.set, f, argument, id)) {
      Fail(ErrorKind::kOutsideDomain, "the function is applied to " + ToString(argument) + ", outside its DOMAIN", id);
    }
    Bind(binder, 0, argument, f);
    scratch = PartOf(function_node.a, f);
    return scratch;
  }
  if (now_.reads != nullptr && function_node.op == Opcode::kVariable && now_.state != nullptr) [[unlikely]]
    return ApplyVariableWatched(id, node, f, scratch);
  if (now_.reads != nullptr && (function_node.op == Opcode::kMemo || function_node.op == Opcode::kExcept))
      [[unlikely]] {
    const Value argument = Finite(node.b, f);
    const std::optional<Value> part = PartThrough(node.a, argument, f);
    if (part && !part->is_unset()) {
      scratch = *part;
      return scratch;
    }
  }
  Value held;
  const Value& function = Ref(node.a, f, held);
  Value argument_held;
  const Value& argument = Ref(node.b, f, argument_held);
  if (function.is_lazy() || argument.is_lazy()) {
    const Value rule = function;
    const Value given = Force(argument);
    scratch = rule.is_lazy() ? ApplyRule(rule, given, id) : ApplyTo(rule, given, id);
    return scratch;
  }
  const Value& result = ApplyTo(function, argument, id);
  // A part of a temporary must outlive it.
  if (&function != &held) return result;
  scratch = result;
  return scratch;
}

namespace {
std::size_t CountArguments(std::span<const Binder> binders) {
  std::size_t count = 0;
  for (const Binder& binder : binders) count += binder.is_tuple ? 1 : binder.slots.size();
  return count;
}
}  // namespace

bool Machine::IsArgument(std::span<const Binder> binders, const Value& argument, Value* f, NodeId at) {
  const std::size_t count = CountArguments(binders);
  if (count > 1 && (!argument.is_sequence() || argument.size() != count)) return false;
  std::size_t part = 0;
  for (const Binder& binder : binders) {
    const std::size_t times = binder.is_tuple ? 1 : binder.slots.size();
    for (std::size_t i = 0; i < times; ++i, ++part) {
      if (!Contains(binder.set, f, count == 1 ? argument : argument.items()[part], at)) return false;
    }
  }
  return true;
}

void Machine::BindArgument(std::span<const Binder> binders, const Value& argument, Value* f, NodeId) const {
  const bool is_single = CountArguments(binders) == 1;
  std::size_t part = 0;
  for (const Binder& binder : binders) {
    const std::size_t times = binder.is_tuple ? 1 : binder.slots.size();
    for (std::size_t i = 0; i < times; ++i, ++part) Bind(binder, i, is_single ? argument : argument.items()[part], f);
  }
}

// --- construction

// The DOMAIN of a constructor: the set of its one variable, or tuples of several.
Value Machine::DomainOf(std::span<const Binder> binders, Value* f, NodeId at) {
  if (CountArguments(binders) == 1) {
    Value domain = Finite(binders[0].set, f);
    if (!domain.is_set()) Fail(ErrorKind::kType, "expected a set, found " + ToString(domain), binders[0].set);
    CheckSize(domain.size(), at);
    return domain;
  }
  std::vector<Value> keys;
  ForEachBinding(binders, f, at, [&] {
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
    CheckSize(keys.size(), at);
    return true;
  });
  return SetOf(std::move(keys), at);
}

Value Machine::EvalFunction(NodeId id, const Node& node, Value* f) {
  const auto binders = code_->bound(node);
  bool is_finite = node.op == Opcode::kFunction;
  for (const Binder& binder : binders) is_finite = is_finite && IsFinite(binder.set, f);
  if (!is_finite) return MakeLazy(id, f);
  const Value domain = DomainOf(binders, f, id);
  try {
    ValueBuilder values(domain.size());
    for (const Value& key : domain.items()) {
      BindArgument(binders, key, f, id);
      values.Add(Finite(node.a, f));
    }
    return values.TakeFunction(domain);
  } catch (const EvalFailure& failure) {
    if (failure.error.kind == ErrorKind::kDepth) throw;  // each function on the way would try once more
    return MakeLazy(id, f);  // the error is met if the value in question is asked for, as in TLC
  }
}

Value Machine::SharedDomain(Value domain) {
  constexpr std::size_t kKnownMax = 256;  // further ones stay alone
  const auto known =
      std::find_if(record_domains_.begin(), record_domains_.end(), [&](const Value& one) { return Same(one, domain); });
  if (known != record_domains_.end()) return *known;
  if (record_domains_.size() < kKnownMax) record_domains_.push_back(domain);
  return domain;
}

Value Machine::EvalRecord(NodeId id, const Node& node, Value* f) {
  Value& domain = now_.compiled->domains[id];
  if (domain.is_unset()) {
    ValueBuilder names(node.list_size);
    for (std::uint32_t i = 0; i < node.list_size; ++i) names.Add(literals_[node.a + i]);
    domain = SharedDomain(names.TakeSet());
  }
  ValueBuilder values(node.list_size);
  for (const NodeId item : code_->list(node)) {
    const Value* const place = nodes_[item].is_place() ? Place(item, f) : nullptr;
    Value part = place != nullptr && !place->is_lazy() ? *place : PartOf(item, f);
    if (part.is_lazy()) [[unlikely]]
      return MakeLazy(id, f);
    values.Add(std::move(part));
  }
  return values.TakeFunction(domain);
}

// --- EXCEPT

Value Machine::UpdateAt(Value base, const program::Update& update, std::size_t step, Value* f) {
  if (step == update.path.size()) {
    f[update.at] = std::move(base);
    return PartOf(update.value, f);
  }
  if (base.is_lazy()) [[unlikely]] {
    const Value key = Finite(update.path[step], f);
    if (!IsInDomainOf(base, key, update.value)) return base;
    return ChangedRule(base, key, UpdateAt(ApplyRule(base, key, update.value), update, step + 1, f), update.value);
  }
  if (!base.is_function())
    FailAt(ErrorKind::kType, "EXCEPT changes " + ToString(base) + ", which is no function", update.span);
  Value scratch;
  const Value& key = Ref(update.path[step], f, scratch);
  const std::size_t index = base.IndexOf(key);
  // TLC leaves the function as it is and warns; so do the semantics of TLA+.
  if (index == Value::kNowhere) return base;
  Value changed = UpdateAt(base.item(index), update, step + 1, f);
  if (changed.is_lazy()) [[unlikely]]
    return ChangedRule(base, base.Key(index), std::move(changed), update.value);
  if (!base.is_sole_owner()) return base.WithItem(index, std::move(changed), options_.function_block_max);
  base.ReplaceItem(index, std::move(changed));
  return base;
}

Value Machine::EvalExcept(NodeId, const Node& node, Value* f) {
  Value value = PartOf(node.a, f);
  for (const program::Update& update : code_->updates_of(node)) value = UpdateAt(std::move(value), update, 0, f);
  return value;
}

}  // namespace kelpie::eval
