// Shows a mapping each element of an event's `steps`, and joins what it says of them.
//
//   for (const trace::Event& step : StepsOf(event)) parts.push_back(mapping.Translate(step).value());
//   std::optional<observe::SaidEvent> whole = JoinSteps(std::move(parts));
#pragma once

#include <optional>
#include <vector>

#include "checker/observe/mapping.h"

namespace kelpie::driver {

// The event once for each action in the `steps` of its claim, at any depth. Each also has the fields of the line.
[[nodiscard]] std::vector<trace::Event> StepsOf(const trace::Event& event);

// Whether a translation is a sequence of actions, without alternatives or observations.
[[nodiscard]] bool IsPlainStep(const observe::SaidEvent& said);

// One event with the steps of all. Nothing if it would have more than 10,000 branches. Requires: a rule took each
// part, and if there are several, all are plain or all have branches.
[[nodiscard]] std::optional<observe::SaidEvent> JoinSteps(std::vector<observe::SaidEvent> parts);

}  // namespace kelpie::driver
