// The order of events that explains a trace, a JSON line each: what `check --write-order FILE` writes.
#pragma once

#include <string>

#include "checker/report/json.h"

namespace kelpie::report {

// {"spec","trace","index","node","incarnation","seq","kind","action"}: kind is "event", "effect" of an operation whose
// return has that index (or whose call, when it did not return), or "lost", a step in the place of a lost event.
[[nodiscard]] std::string OrderLine(const CheckCase& c, const refine::OrderedEvent& one);

}  // namespace kelpie::report
