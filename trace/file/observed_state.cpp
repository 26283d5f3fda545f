#include "trace/file/observed_state.h"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include "trace/file/states/itf_values.h"

namespace kelpie::trace::file {

namespace {

bool IsName(const Value& value) { return value.kind() == ValueKind::kString || value.kind() == ValueKind::kModelValue; }

// `value` after an update at a path into it. False: it does not fit, and `value` is of no meaning.
bool ApplyUpdate(std::span<const Value> path, UpdateOp op, const Value& operand, Value& value);

// Replaces, or removes, the part of `parts` at `at`.
template <typename Part, typename GetValue>
bool ApplyAt(std::vector<Part>& parts, std::size_t at, GetValue part_value, std::span<const Value> rest, UpdateOp op,
             const Value& operand) {
  if (rest.empty() && op == UpdateOp::kRemove && operand.is_unknown()) {
    parts.erase(parts.begin() + static_cast<std::ptrdiff_t>(at));
    return true;
  }
  return ApplyUpdate(rest, op, operand, part_value(parts[at]));
}

template <typename Part, typename IsHere>
std::size_t Find(const std::vector<Part>& parts, IsHere is_here) {
  return static_cast<std::size_t>(std::find_if(parts.begin(), parts.end(), is_here) - parts.begin());
}

bool ApplyInside(std::span<const Value> path, UpdateOp op, const Value& operand, Value& value) {
  const Value& step = path.front();
  const std::span<const Value> rest = path.subspan(1);
  switch (value.kind()) {
    case ValueKind::kRecord: {
      std::vector<Value::Field> fields = value.fields();
      const std::size_t at =
          Find(fields, [&step](const Value::Field& f) { return IsName(step) && f.first == step.text(); });
      const auto get = [](Value::Field& field) -> Value& { return field.second; };
      if (at == fields.size() || !ApplyAt(fields, at, get, rest, op, operand)) return false;
      value = Value::Record(std::move(fields));
      return true;
    }
    case ValueKind::kMap: {
      std::vector<Value::Entry> entries = value.entries();
      const std::size_t at = Find(entries, [&step](const Value::Entry& e) { return IsSameInItf(e.first, step); });
      const auto get = [](Value::Entry& entry) -> Value& { return entry.second; };
      if (at == entries.size() || !ApplyAt(entries, at, get, rest, op, operand)) return false;
      value = Value::Map(std::move(entries));
      return true;
    }
    case ValueKind::kSequence: {
      std::vector<Value> elements = value.elements();
      const bool is_inside = step.kind() == ValueKind::kInt && step.as_int() >= 1 &&
                             static_cast<std::uint64_t>(step.as_int()) <= elements.size();
      // A key that leaves the domain of a sequence leaves no sequence, unless it is the last.
      const bool is_removal = rest.empty() && op == UpdateOp::kRemove && operand.is_unknown();
      if (!is_inside || (is_removal && static_cast<std::uint64_t>(step.as_int()) != elements.size())) return false;
      const auto get = [](Value& element) -> Value& { return element; };
      if (!ApplyAt(elements, static_cast<std::size_t>(step.as_int() - 1), get, rest, op, operand)) return false;
      value = Value::Sequence(std::move(elements));
      return true;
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
  if (op == UpdateOp::kAppend) {
    if (value.kind() != ValueKind::kSequence) return false;
    std::vector<Value> elements = value.elements();
    elements.push_back(operand);
    value = Value::Sequence(std::move(elements));
    return true;
  }
  if (value.kind() != ValueKind::kSet) return false;
  std::vector<Value> elements = value.elements();
  const std::size_t at = Find(elements, [&operand](const Value& e) { return IsSameInItf(e, operand); });
  if (op == UpdateOp::kAdd) {
    if (at == elements.size()) elements.push_back(operand);
  } else {
    if (at == elements.size()) return false;
    elements.erase(elements.begin() + static_cast<std::ptrdiff_t>(at));
  }
  value = Value::Set(std::move(elements));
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
