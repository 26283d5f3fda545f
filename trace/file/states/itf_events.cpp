#include "trace/file/states/itf_events.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "trace/file/itf_writer.h"
#include "trace/file/json_write.h"
#include "trace/file/states/itf_values.h"
#include "trace/value/printable.h"
#include "trace/value/reserved_names.h"

namespace kelpie::trace::file {

namespace {

std::string ShortJson(const Value& value) {
  constexpr std::size_t kBytesMax = 200;
  std::string text;
  AppendJson(value, text);
  if (text.size() <= kBytesMax) return text;
  return std::string(Utf8Prefix(text, kBytesMax)) + "...";
}

JsonFailure StateDisagrees(const std::string& variable, const Value& found, const Value& given) {
  return {.kind = ErrorKind::kMixedForms,
          .message = "a state and the event in its #meta disagree about " + variable,
          .found = ShortJson(found),
          .expected = given.is_unknown() ? "an unknown value, as this event cannot carry one" : ShortJson(given),
          .hint = "change the event as well, or remove `event` from the #meta to have the state checked alone"};
}

// Adds "the variable has this value afterwards" to the claims about it. False: the event has no place for that.
bool AddValue(const std::string& variable, const Value& value, Event& event) {
  if (!ShowsState(event)) return false;
  bool is_added = false;
  for (Claim& claim : event.claims) {
    std::set<std::string> named;
    CollectVariables(claim, named);
    if (event.claims.size() > 1 && !named.contains(variable)) continue;
    Claim& last = claim.steps.empty() ? claim : claim.steps.back();
    // An update of the whole variable would void its closed frame.
    const auto frame = last.frame_closed.find(variable);
    if (frame != last.frame_closed.end() && frame->second) return false;
    last.updates.push_back({.location = {.variable = variable, .path = {}}, .value = value});
    is_added = true;
  }
  return is_added;
}

}  // namespace

bool ItfEvents::MayRepeat(const std::vector<Value::Field>& values) const {
  return previous_ && std::all_of(values.begin(), values.end(), [&before = *previous_](const Value::Field& field) {
           const Value& old = ValueIn(before, field.first);
           return IsToolNote(field.first) || HasUnknownPart(old) || HasUnknownPart(field.second) ||
                  IsSameInItf(old, field.second);
         });
}

void ItfEvents::Remember(std::vector<Value::Field> values) {
  previous_.emplace(std::make_move_iterator(values.begin()), std::make_move_iterator(values.end()));
}

std::optional<Event> ItfEvents::FromState(std::vector<Value::Field> values) {
  Event event;
  event.kind = previous_ ? EventKind::kStep : EventKind::kInit;
  Claim& claim = event.claims.emplace_back();
  if (MayRepeat(values)) claim.action = WithStutter({});
  for (const auto& [variable, value] : values) {
    if (!value.is_unknown()) claim.updates.push_back({.location = {.variable = variable, .path = {}}, .value = value});
  }
  Remember(std::move(values));
  if (origin_ == Origin::kObserved && event.kind == EventKind::kInit && claim.updates.empty()) return std::nullopt;
  return event;
}

std::optional<JsonFailure> ItfEvents::AddState(std::vector<Value::Field> values, Event& event) {
  const ItfState given = StateGivenBy(event);
  const bool is_carried = origin_ == Origin::kCarriedForward;
  const ItfState carried =
      is_carried ? StateCarriedForward(std::move(previous_).value_or(ItfState()), event) : ItfState();
  for (const auto& [variable, value] : values) {
    const Value& expected = ValueIn(given, variable);
    if (value.is_unknown() || IsSameInItf(value, expected)) continue;
    if (is_carried && IsSameInItf(value, ValueIn(carried, variable))) continue;
    const bool is_contradicted = !HasUnknownPart(expected) && !HasUnknownPart(value);
    if (is_contradicted || !AddValue(variable, value, event)) return StateDisagrees(variable, value, expected);
  }
  Remember(std::move(values));
  return std::nullopt;
}

}  // namespace kelpie::trace::file
