// Functions and sets that are derived from the state, such as the variables of a refinement mapping: made of what they
// were in another state, by evaluating the entries that read something else now (increment.h).
#include "checker/eval/incremental/change_finder.h"

namespace kelpie::eval {

namespace {

// Of functions in a function, so many deep, that all have one DOMAIN.
std::size_t EntryCount(const Value& function, std::size_t depth) {
  if (depth == 0) return 1;
  return function.size() == 0 ? 0 : function.size() * EntryCount(function.item(0), depth - 1);
}

}  // namespace

// Entries that are equal to what they were stay the same objects: whoever compares the two passes over them.
Value Machine::FunctionSince(const Increment& increment, std::size_t depth, Value old, const ChangedBinding& changed,
                             Value* f) {
  if (depth == increment.bounds.size()) {
    Value value = Finite(increment.body, f);
    return Same(value, old) ? std::move(old) : std::move(value);
  }
  const Increment::Bound& bound = increment.bounds[depth];
  std::size_t begin = 0;
  std::size_t end = old.size();
  if (const ChangedBinding::Key* key = changed.Find(bound.slot)) {
    begin = old.IndexOf(key->value);
    if (begin == Value::kNowhere) {
      (void)Contains(bound.set, f, key->value, bound.quantifier);  // which may refuse to compare it
      return old;
    }
    end = begin + 1;
  }
  for (std::size_t i = begin; i < end; ++i) {
    ++asked_count_;
    f[bound.slot] = old.Key(i);
    Value entry = FunctionSince(increment, depth + 1, old.item(i), changed, f);
    if (entry.is_same_object(old.item(i))) continue;
    if (old.is_sole_owner()) {
      old.ReplaceItem(i, std::move(entry));
    } else {
      old = old.WithItem(i, std::move(entry), options_.function_block_max);
    }
  }
  return old;
}

// Unset: it is about all elements.
Value Machine::FilterSince(const Increment& increment, const Value& base, Value old, const ChangedBinding& changed,
                           Value* f) {
  const Increment::Bound& bound = increment.bounds[0];
  const ChangedBinding::Key* const key = changed.Find(bound.slot);
  if (key == nullptr) return Value::Unset();
  f[bound.slot] = key->value;
  const bool is_in = ContainsValue(base, key->value, bound.quantifier) && TestWhole(increment.body, f);
  return is_in ? old.WithElement(key->value) : old.WithoutElement(key->value);
}

// Unset: it has to be made as a whole, which also meets its errors in text order.
Value Machine::DerivedSince(const Node& node, const StateValues::Entry& known, Value* f) {
  const auto [place, is_new] = now_.compiled->derived.try_emplace(node.a);
  Derived& derived = place->second;
  if (is_new) {
    derived.increment = FindDerivedIncrement(*code_, node.a, static_cast<std::uint32_t>(spec_.variables.size()));
    derived.through_counts.resize(derived.increment.reads.size());
  }
  const Increment& increment = derived.increment;
  const bool is_function = increment.form == Increment::Form::kFunction;
  if (increment.form == Increment::Form::kWhole) return Value::Unset();
  Value value = known.value;
  try {
    const Value base = is_function ? Value() : Eval(increment.bounds[0].set, f);
    if ((is_function ? EntryCount(value, increment.bounds.size()) : base.size()) < options_.large_min)
      return Value::Unset();
    State state(spec_.variables.size(), Value::Unset());
    const std::vector<std::uint32_t>& slots = code_->calls[node.b].reads;
    KnownPair pair{state.data(), state.data(), ++generation_, 0};
    for (std::size_t i = 0; i < slots.size(); ++i) {
      state[slots[i]] = known.read[i];
      if (!known.read[i].is_same_object((node.is_step() ? now_.next : now_.state)[slots[i]]))
        pair.changed |= VariableBit(slots[i]);
    }
    ChangeFinder finder(*this, pair, f, derived.found, derived.open, nullptr);
    if (!finder.AddAll(increment.reads, derived.through_counts.data()))
      return is_function ? FunctionSince(increment, 0, std::move(value), {}, f) : Value::Unset();
    for (const ChangedBinding& changed : derived.found.all()) {
      value = is_function ? FunctionSince(increment, 0, std::move(value), changed, f)
                          : FilterSince(increment, base, std::move(value), changed, f);
      if (value.is_unset()) break;
    }
    return value;
  } catch (const EvalFailure&) {
    return Value::Unset();
  }
}

}  // namespace kelpie::eval
