#include "trace/file/observed_state.h"

#include <algorithm>
#include <functional>
#include <span>
#include <utility>
#include <vector>

#include "trace/file/states/itf_values.h"

namespace kelpie::trace::file {

namespace {

bool IsName(const Value& value) { return value.kind() == ValueKind::kString || value.kind() == ValueKind::kModelValue; }

// `value` after an update at a path into it. False: it does not fit, and `value` is of no meaning.
bool ApplyUpdate(std::span<const Value> path, UpdateOp op, const Value& operand, Value& value);

// Updates or removes one of `parts`, whose value `value_of` gives.
template <typename Parts>
bool ApplyAt(Parts& parts, typename Parts::iterator part, auto value_of, std::span<const Value> rest, UpdateOp op,
             const Value& operand) {
  if (part == parts.end()) return false;
  if (!rest.empty() || op != UpdateOp::kRemove || !operand.is_unknown())
    return ApplyUpdate(rest, op, operand, std::invoke(value_of, *part));
  parts.erase(part);
  return true;
}

bool ApplyInside(std::span<const Value> path, UpdateOp op, const Value& operand, Value& value) {
  const Value& step = path.front();
  const std::span<const Value> rest = path.subspan(1);
  switch (value.kind()) {
    case ValueKind::kRecord: {
      std::vector<Value::Field>& fields = value.AssignFields();
      const auto field = std::ranges::find(fields, step.text(), &Value::Field::first);
      return IsName(step) && ApplyAt(fields, field, &Value::Field::second, rest, op, operand);
    }
    case ValueKind::kMap: {
      std::vector<Value::Entry>& entries = value.AssignEntries();
      const auto entry = std::ranges::find_if(entries, [&](const auto& one) { return IsSameInItf(one.first, step); });
      return ApplyAt(entries, entry, &Value::Entry::second, rest, op, operand);
    }
    case ValueKind::kSequence: {
      std::vector<Value>& elements = value.AssignElements(ValueKind::kSequence);
      const bool is_inside = step.kind() == ValueKind::kInt && step.as_int() >= 1 &&
                             static_cast<std::uint64_t>(step.as_int()) <= elements.size();
      // A key that leaves the domain of a sequence leaves no sequence, unless it is the last.
      const bool is_removal = rest.empty() && op == UpdateOp::kRemove && operand.is_unknown();
      if (!is_inside || (is_removal && static_cast<std::uint64_t>(step.as_int()) != elements.size())) return false;
      return ApplyAt(elements, elements.begin() + (step.as_int() - 1), std::identity(), rest, op, operand);
    }
    default: return false;
  }
}

bool ApplyUpdate(std::span<const Value> path, UpdateOp op, const Value& operand, Value& value) {
  if (!path.empty()) return ApplyInside(path, op, operand, value);
  if (op == UpdateOp::kSet) {
    value = operand;
    return true;
  }
  if (value.kind() != (op == UpdateOp::kAppend ? ValueKind::kSequence : ValueKind::kSet)) return false;
  std::vector<Value>& elements = value.AssignElements(value.kind());
  const auto is_operand = [&operand](const Value& element) { return IsSameInItf(element, operand); };
  if (op == UpdateOp::kRemove) {
    const auto element = std::ranges::find_if(elements, is_operand);
    if (element == elements.end()) return false;
    elements.erase(element);
  } else if (op == UpdateOp::kAppend || std::ranges::none_of(elements, is_operand)) {
    elements.push_back(operand);
  }
  return true;
}

void ApplyOrForget(const Update& update, Value& value) {
  if (!ApplyUpdate(update.location.path, update.op, update.value, value)) value = Value::Unknown();
}

void CarryForward(const Claim& claim, ItfState& state) {
  for (const Claim& step : claim.steps) CarryForward(step, state);
  for (const Read& read : claim.reads) {
    Value& value = state[read.location.variable];
    if (read.location.path.empty() && value.is_unknown()) value = read.value;
  }
  for (const Update& update : claim.updates) ApplyOrForget(update, state[update.location.variable]);
}

// What one claim gives: variables that it sets whole, and those that it reads whole and then leaves or changes in a
// way that it lists completely.
ItfState StateGivenByClaim(const Claim& claim, bool is_step) {
  if (!claim.steps.empty()) return StateGivenByClaim(claim.steps.back(), true);
  ItfState state;
  for (const Read& read : claim.reads) {
    const auto frame = claim.frame_closed.find(read.location.variable);
    const bool is_closed = !is_step || (frame != claim.frame_closed.end() && frame->second);
    if (read.location.path.empty() && is_closed) state[read.location.variable] = read.value;
  }
  const auto is_whole = [](const Update& update) {
    return update.location.path.empty() && update.op == UpdateOp::kSet;
  };
  for (const Update& update : claim.updates) {
    if (!is_whole(update) && state.contains(update.location.variable))
      ApplyOrForget(update, state[update.location.variable]);
  }
  for (const Update& update : claim.updates) {
    if (is_whole(update)) state[update.location.variable] = update.value;
  }
  return state;
}

}  // namespace

const Value& ValueIn(const ItfState& state, const std::string& variable) {
  static const Value kUnknownValue;
  const auto found = state.find(variable);
  return found == state.end() ? kUnknownValue : found->second;
}

bool ShowsState(const Event& event) {
  // The step of a group is at its last event, which one event does not show.
  return event.group.empty() &&
         (event.kind == EventKind::kStep || event.kind == EventKind::kInit || event.kind == EventKind::kObserve);
}

ItfState StateGivenBy(const Event& event) {
  ItfState state;
  if (!ShowsState(event)) return state;
  for (const Claim& claim : event.claims) {
    for (auto& [variable, value] : StateGivenByClaim(claim, event.kind == EventKind::kStep)) {
      // Two specifications may each have a variable of one name.
      const auto [entry, is_new] = state.try_emplace(variable, value);
      if (!is_new && !IsSameInItf(entry->second, value)) entry->second = Value::Unknown();
    }
  }
  return state;
}

ItfState StateCarriedForward(ItfState before, const Event& event) {
  if (event.kind == EventKind::kLost) return {};
  if (event.kind == EventKind::kStep || event.kind == EventKind::kInit || event.kind == EventKind::kObserve) {
    for (const Claim& claim : event.claims) CarryForward(claim, before);
  }
  return before;
}

}  // namespace kelpie::trace::file
