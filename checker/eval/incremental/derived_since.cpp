#include "checker/eval/incremental/derived_since.h"

#include <utility>
#include <vector>

#include "checker/eval/analysis/code_places.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/incremental/change_finder.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

namespace {

// Of functions in a function, so many deep, that all have one DOMAIN.
std::size_t EntryCount(const Value& function, std::size_t depth) {
  if (depth == 0) return 1;
  return function.size() == 0 ? 0 : function.size() * EntryCount(function.item(0), depth - 1);
}

// Entries that are equal to what they were stay the same objects: whoever compares the two passes over them.
Value FunctionSince(Interpreter& in, const Increment& increment, std::size_t depth, Value old,
                    const ChangedBinding& changed, Value* f) {
  if (depth == increment.bounds.size()) {
    Value value = in.Finite(increment.body, f);
    return Same(value, old) ? std::move(old) : std::move(value);
  }
  const Increment::Bound& bound = increment.bounds[depth];
  std::size_t begin = 0;
  std::size_t end = old.size();
  if (const ChangedBinding::Key* key = changed.Find(bound.slot)) {
    begin = old.IndexOf(key->value);
    if (begin == Value::kNowhere) {
      (void)Contains(in, bound.set, f, key->value, bound.quantifier);  // which may refuse to compare it
      return old;
    }
    end = begin + 1;
  }
  for (std::size_t i = begin; i < end; ++i) {
    in.CountAsked();
    f[bound.slot] = old.Key(i);
    Value entry = FunctionSince(in, increment, depth + 1, old.item(i), changed, f);
    if (entry.is_same_object(old.item(i))) continue;
    if (old.is_sole_owner()) {
      old.ReplaceItem(i, std::move(entry));
    } else {
      old = old.WithItem(i, std::move(entry), in.options().function_block_max);
    }
  }
  return old;
}

// Unset: it is about all elements.
Value FilterSince(Interpreter& in, const Increment& increment, const Value& base, Value old,
                  const ChangedBinding& changed, Value* f) {
  const Increment::Bound& bound = increment.bounds[0];
  const ChangedBinding::Key* const key = changed.Find(bound.slot);
  if (key == nullptr) return Value::Unset();
  f[bound.slot] = key->value;
  const bool is_in = ContainsValue(in, base, key->value, bound.quantifier) && in.Test(increment.body, f);
  return is_in ? old.WithElement(key->value) : old.WithoutElement(key->value);
}

}  // namespace

// Unset: it has to be made as a whole, which also meets its errors in text order.
Value DerivedSince(Interpreter& in, const Node& node, const StateValues::Entry& known, Value* f) {
  const auto [place, is_new] = in.now().compiled->derived.try_emplace(node.a);
  Derived& derived = place->second;
  if (is_new) {
    derived.increment = FindDerivedIncrement(in.code(), node.a, static_cast<std::uint32_t>(in.spec().variables.size()));
    derived.through_counts.resize(derived.increment.reads.size());
  }
  const Increment& increment = derived.increment;
  const bool is_function = increment.form == Increment::Form::kFunction;
  if (increment.form == Increment::Form::kWhole) return Value::Unset();
  Value value = known.value;
  try {
    const Value base = is_function ? Value() : in.Eval(increment.bounds[0].set, f);
    if ((is_function ? EntryCount(value, increment.bounds.size()) : base.size()) < in.options().large_min)
      return Value::Unset();
    State state(in.spec().variables.size(), Value::Unset());
    const std::vector<std::uint32_t>& slots = in.code().calls[node.b].reads;
    KnownPair pair{state.data(), state.data(), in.NewGeneration(), 0};
    for (std::size_t i = 0; i < slots.size(); ++i) {
      state[slots[i]] = known.read[i];
      if (!known.read[i].is_same_object((node.is_step() ? in.now().next : in.now().state)[slots[i]]))
        pair.changed |= VariableBit(slots[i]);
    }
    ChangeFinder finder(in, pair, f, derived.found, derived.open);
    if (!finder.AddAll(increment.reads, derived.through_counts.data()))
      return is_function ? FunctionSince(in, increment, 0, std::move(value), {}, f) : Value::Unset();
    for (const ChangedBinding& changed : derived.found.all()) {
      value = is_function ? FunctionSince(in, increment, 0, std::move(value), changed, f)
                          : FilterSince(in, increment, base, std::move(value), changed, f);
      if (value.is_unset()) break;
    }
    return value;
  } catch (const EvalFailure&) {
    return Value::Unset();
  }
}

}  // namespace kelpie::eval
