// Turns the states of an ITF file into events, one after another. Private to this library.
//
//   ItfEvents events(ItfEvents::Origin::kOtherTool);
//   Event event = events.FromState(std::move(values));
//
// Invariant: each known value of a state is in its event, follows from it, or is refused. The one exception is a stale
// value in a file of Origin::kCarriedForward, which is unobserved.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "trace/file/json_cursor.h"
#include "trace/file/observed_state.h"
#include "trace/value/event.h"

namespace kelpie::trace::file {

class ItfEvents {
 public:
  enum class Origin : std::uint8_t {
    kOtherTool,
    kCarriedForward,  // ItfWriter's, without a version: StateCarriedForward
    kObserved,        // ItfWriter's: StateGivenBy
  };
  explicit ItfEvents(Origin origin) : origin_(origin) {}

  [[nodiscard]] Origin origin() const { return origin_; }

  // A state without an event of its own: `init` if it is the first, else a step of no named action. A state that may
  // equal the one before claims [Next]_vars. nullopt: ItfWriter's first state, in which nothing is known.
  [[nodiscard]] std::optional<Event> FromState(std::vector<Value::Field> values);
  // Adds to the event of a state the values that the state has beyond it. A failure, without a position, when the state
  // contradicts the event or has a value that the event cannot carry.
  [[nodiscard]] std::optional<JsonFailure> AddState(std::vector<Value::Field> values, Event& event);

 private:
  [[nodiscard]] bool MayRepeat(const std::vector<Value::Field>& values) const;
  void Remember(std::vector<Value::Field> values);

  Origin origin_;
  std::optional<ItfState> previous_;
};

}  // namespace kelpie::trace::file
