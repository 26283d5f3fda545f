// Operators of the state without parameters, such as the votes that a refinement finds among the messages: asked for by
// many guards, and remembered by what they read.
#include <algorithm>

#include "checker/eval/scopes.h"

namespace kelpie::eval {

// Where the variables have their values. Nothing: one of them has no value yet.
std::optional<StateValues::Reading> Machine::ReadingOf(const Node& node) const {
  const program::Call& call = code_->calls[node.b];
  const Value* values = node.is_step() ? now_.next : now_.state;
  if (values == nullptr) return std::nullopt;
  for (const std::uint32_t slot : call.reads) {
    if (node.is_step() && now_.assigned[slot] == 0) return std::nullopt;
    if (values[slot].is_lazy() || values[slot].is_unset()) return std::nullopt;
  }
  return StateValues::Reading{call.effective, values, call.reads};
}

// What is known was found so many operators deep: where that would be too deep, the error is met.
StateValues::Entry* Machine::KnownOfState(const Node& node, const StateValues::Reading& reading) {
  StateValues::Entry* known = memory_.of_state.Find(reading);
  if (known == nullptr || now_.depth + known->depth >= options_.limits.depth_max) return nullptr;
  deepest_ = std::max(deepest_, now_.depth + known->depth);
  for (const std::uint32_t slot : code_->calls[node.b].reads) {
    if (node.is_step()) {
      WatchNext(slot);
    } else {
      Watch(slot);
    }
  }
  return known;
}

Value Machine::EvalOfState(const Node& node, Value* f) {
  const auto evaluate = [&] { return InCall(node, f, [&](NodeId body) { return Eval(body, f); }); };
  const std::optional<StateValues::Reading> reading = ReadingOf(node);
  if (!reading) return evaluate();
  if (const StateValues::Entry* known = KnownOfState(node, *reading); known != nullptr && !known->value.is_unset())
    return known->value;
  const std::size_t outer_deepest = std::exchange(deepest_, now_.depth);
  const bool is_followed = options_.follows_changes() && now_.reads == nullptr;
  const StateValues::Entry* const newest = is_followed ? memory_.of_state.Newest(reading->definition) : nullptr;
  Value value = Value::Unset();
  if (newest != nullptr && !newest->value.is_unset()) {
    deepest_ += newest->depth;
    value = DerivedSince(node, *newest, f);
  }
  if (value.is_unset()) value = evaluate();
  if (!value.is_lazy()) {
    StateValues::Entry& entry = memory_.of_state.Keep(*reading);
    entry.value = value;
    entry.depth = std::max(entry.depth, deepest_ - now_.depth);
  }
  deepest_ = std::max(outer_deepest, deepest_);
  return value;
}

// A set that was gone through to its end need not be looked for again; one whose first elements were enough is never
// made for that.
bool Machine::ForEachOfState(const Node& node, Value* f, ElementVisitor visit) {
  constexpr std::size_t kElementsMax = 4096;
  const auto go = [&](ElementVisitor take) {
    return InCall(node, f, [&](NodeId body) { return ForEach(body, f, take); });
  };
  const std::optional<StateValues::Reading> reading = ReadingOf(node);
  if (!reading) return go(visit);
  if (const StateValues::Entry* known = KnownOfState(node, *reading); known != nullptr && !known->elements.is_unset()) {
    const Value held = known->elements;  // what the visitor asks may take the entry's place
    return std::all_of(held.items().begin(), held.items().end(), visit);
  }
  const std::size_t outer_deepest = std::exchange(deepest_, now_.depth);
  std::vector<Value> elements;
  bool is_kept = true;
  const bool goes_on = go([&](const Value& element) {
    is_kept = is_kept && elements.size() < kElementsMax && !element.is_lazy();
    if (is_kept) elements.push_back(element);
    return visit(element);
  });
  if (goes_on && is_kept) {
    StateValues::Entry& entry = memory_.of_state.Keep(*reading);
    entry.elements = Value::Sequence(std::move(elements));
    entry.depth = std::max(entry.depth, deepest_ - now_.depth);
  }
  deepest_ = std::max(outer_deepest, deepest_);
  return goes_on;
}

}  // namespace kelpie::eval
