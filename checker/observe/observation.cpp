#include "checker/observe/observation.h"

#include "checker/observe/follow_path.h"
#include "checker/value/value_order.h"

namespace kelpie::observe {

using eval::State;
using eval::Value;
using trace::UpdateOp;

namespace {

// Null: the state agrees with all.
const Fact* FirstOtherRead(const std::vector<Fact>& reads, const State& before, bool& is_impossible) {
  for (const Fact& fact : reads) {
    const Value* value = Follow(before[fact.path.slot], fact.path.steps, &is_impossible);
    if (value == nullptr || !fact.pattern.Agrees(*value)) return &fact;
  }
  return nullptr;
}

[[gnu::cold]] Mismatch MakeMismatch(const Fact& fact, const Value* expected, std::string remark = {}) {
  Mismatch mismatch{.path = fact.path, .found = fact.pattern.ToString(), .remark = std::move(remark)};
  if (fact.pattern.is_exact()) mismatch.found_value = fact.pattern.value();
  if (expected != nullptr) mismatch.expected = *expected;
  return mismatch;
}

// `remove` of a key: the last step of the path leaves the DOMAIN of what is before it.
[[gnu::noinline]] std::optional<Mismatch> CheckKeyRemoved(const Fact& fact, const State& before, const State& after) {
  std::vector<Value> container_steps = fact.path.steps;
  const Value key = container_steps.back();
  container_steps.pop_back();
  bool is_impossible = false;
  const Value* old_container = Follow(before[fact.path.slot], container_steps, &is_impossible);
  const Value* new_container = Follow(after[fact.path.slot], container_steps, &is_impossible);
  const bool was = old_container != nullptr && old_container->is_function() && old_container->Apply(key) != nullptr;
  const bool is = new_container != nullptr && new_container->is_function() && new_container->Apply(key) != nullptr;
  if (was && !is) return std::nullopt;
  Mismatch mismatch = MakeMismatch(fact, is ? new_container->Apply(key) : nullptr,
                                   was ? "is still in the DOMAIN" : "was not in the DOMAIN before");
  mismatch.is_impossible = is_impossible;
  return mismatch;
}

std::optional<Mismatch> CheckUpdate(const Fact& fact, const State& before, const State& after) {
  if (fact.op == UpdateOp::kRemove && fact.pattern.is_unknown()) return CheckKeyRemoved(fact, before, after);
  bool is_impossible = false;
  const Value* now = Follow(after[fact.path.slot], fact.path.steps, &is_impossible);
  if (now == nullptr) {
    Mismatch mismatch = MakeMismatch(fact, nullptr);
    mismatch.is_impossible = is_impossible;
    return mismatch;
  }
  if (fact.op == UpdateOp::kSet) {
    if (fact.pattern.Agrees(*now)) return std::nullopt;
    return MakeMismatch(fact, now);
  }
  const Value* old = Follow(before[fact.path.slot], fact.path.steps, &is_impossible);
  if (old == nullptr) return MakeMismatch(fact, now, "was not there before");
  if (fact.op == UpdateOp::kAppend) {
    const bool is_appended =
        old->is_sequence() && now->is_sequence() && now->size() == old->size() + 1 && now->StartsWith(*old);
    if (!is_appended) return MakeMismatch(fact, now, "is not the old sequence with one element more");
    const Value& last = now->item(old->size());
    if (fact.pattern.Agrees(last)) return std::nullopt;
    Mismatch mismatch = MakeMismatch(fact, &last);
    mismatch.path.steps.push_back(Value::Int(static_cast<std::int64_t>(now->size())));
    return mismatch;
  }
  if (!old->is_set() || !now->is_set()) return MakeMismatch(fact, now, "is no set");
  const Value& element = fact.pattern.value();
  const bool was = old->Contains(element);
  const bool is = now->Contains(element);
  const bool is_add = fact.op == UpdateOp::kAdd;
  if (was != is_add && is == is_add) return std::nullopt;
  return MakeMismatch(fact, now,
                      is_add ? (was ? "had that element already" : "did not get that element")
                             : (was ? "still has that element" : "did not have that element"));
}

// `value` with the place at `steps` set, or taken out of the DOMAIN when `item` is null.
Value Replace(const Value& value, const std::vector<Value>& steps, std::size_t at, const Value* item) {
  if (at == steps.size()) return item != nullptr ? *item : value;
  if (!value.is_function()) return value;
  const Value* inner = value.Apply(steps[at]);
  const bool is_last = at + 1 == steps.size();
  if (inner != nullptr && !(is_last && item == nullptr)) {
    return value.With(steps[at], Replace(*inner, steps, at + 1, item));
  }
  if (!is_last || (inner == nullptr && item == nullptr)) return value;
  if (item != nullptr) return value.WithEntry(steps[at], *item);
  const Value domain = value.Domain().WithoutElement(steps[at]);
  std::vector<Value> values;
  for (const Value& key : domain.items()) values.push_back(*value.Apply(key));
  return Value::Function(domain, std::move(values));
}

// Puts the old contents back at every listed place; the rest must then be as it was.
[[gnu::noinline]] std::optional<Mismatch> CheckClosed(const ObservedStep& step, std::uint32_t slot, const State& before,
                                                      const State& after) {
  Value restored = after[slot];
  for (const Fact& fact : step.updates) {
    if (fact.path.slot != slot) continue;
    const Value* old = Follow(before[slot], fact.path.steps);
    const bool is_element = fact.op == UpdateOp::kAdd || (fact.op == UpdateOp::kRemove && !fact.pattern.is_unknown());
    if (!is_element) {
      restored = Replace(restored, fact.path.steps, 0, old);
      continue;
    }
    const Value* now = Follow(restored, fact.path.steps);
    if (now == nullptr || !now->is_set()) continue;
    const Value& element = fact.pattern.value();
    const Value put_back = fact.op == UpdateOp::kRemove ? now->WithElement(element) : now->WithoutElement(element);
    restored = Replace(restored, fact.path.steps, 0, &put_back);
  }
  if (eval::Same(restored, before[slot])) return std::nullopt;
  return Mismatch{.path = {slot}, .found = "unchanged but for what is listed (frame closed)", .expected = after[slot]};
}

}  // namespace

bool ReadsAgree(const std::vector<Fact>& reads, const State& before, bool& is_impossible) {
  return FirstOtherRead(reads, before, is_impossible) == nullptr;
}

std::optional<Mismatch> FirstReadMismatch(const std::vector<Fact>& reads, const State& before) {
  bool is_impossible = false;
  const Fact* const fact = FirstOtherRead(reads, before, is_impossible);
  if (fact == nullptr) return std::nullopt;
  Mismatch mismatch = MakeMismatch(*fact, ValueAt(before, fact->path));
  mismatch.is_impossible = is_impossible;
  return mismatch;
}

std::optional<Mismatch> FirstUpdateMismatch(const ObservedStep& step, const State& before, const State& after) {
  for (const Fact& fact : step.updates) {
    if (auto mismatch = CheckUpdate(fact, before, after)) return mismatch;
  }
  for (const std::uint32_t slot : step.closed_slots) {
    if (auto mismatch = CheckClosed(step, slot, before, after)) return mismatch;
  }
  return std::nullopt;
}

std::vector<std::optional<Value>> PinnedValues(const ObservedStep& step, std::size_t slot_count) {
  std::vector<std::optional<Value>> pinned(slot_count);
  FindPinnedValues(step, pinned);
  return pinned;
}

void FindPinnedValues(const ObservedStep& step, std::vector<std::optional<Value>>& pinned) {
  for (std::optional<Value>& value : pinned) value.reset();
  for (const Fact& fact : step.updates) {
    if (fact.op == UpdateOp::kSet && fact.path.steps.empty() && fact.pattern.is_exact()) {
      pinned[fact.path.slot] = fact.pattern.value();
    }
  }
}

std::string PathText(const std::string& variable, const std::vector<Value>& steps) {
  std::string text = variable;
  for (const Value& step : steps) {
    if (step.kind() == eval::ValueKind::kString) {
      text += "." + step.symbol().text();
    } else {
      text += "[" + eval::ToString(step) + "]";
    }
  }
  return text;
}

const Value* ValueAt(const State& state, const StatePath& path) { return Follow(state[path.slot], path.steps); }

std::string PathText(const program::Program& program, const StatePath& path) {
  return PathText(program.spec->variables[path.slot].name, path.steps);
}

}  // namespace kelpie::observe
