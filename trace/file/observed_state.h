// The state that an ITF file shows for an event. Private to this library.
//
//   ItfState state = StateGivenBy(event);
//   const Value& x = ValueIn(state, "x");       // unknown where the event does not give it
//
// Nothing is carried over from earlier events: an open frame says nothing about what it does not list, and even a
// closed one speaks of the event's own step, before which hidden steps and steps of other nodes may have happened.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "trace/value/event.h"

namespace kelpie::trace::file {

// Under this key of its `#meta` a file states that its states are those of StateGivenBy.
inline constexpr std::string_view kItfVersionKey = "kelpie-format";
inline constexpr std::string_view kItfVersion = "kelpie.itf/2";

using ItfState = std::map<std::string, Value>;  // by variable; one that is missing is unknown

[[nodiscard]] const Value& ValueIn(const ItfState& state, const std::string& variable);

// Whether the event's claims describe the state that follows it.
[[nodiscard]] bool ShowsState(const Event& event);

// The variables whose whole value behind the event follows from the event alone. O(size of the event).
[[nodiscard]] ItfState StateGivenBy(const Event& event);

// The state that a file without the version has for the event: the one before, stale values included, with the event's
// updates applied.
[[nodiscard]] ItfState StateCarriedForward(ItfState before, const Event& event);

}  // namespace kelpie::trace::file
