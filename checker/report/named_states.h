// The part of a cause's title that separates the states from which one guard rejects an action.
#pragma once

#include <string>

#include "checker/report/results.h"

namespace kelpie::report {

// `, with stage = "closed"`: what the false conjunct reads of the state, as far as the values are strings that the
// specification spells out. Those are few, so ids and amounts never split a cause. Empty: it reads no such value.
[[nodiscard]] std::string NamedStatesText(const refine::Explanation& explanation, const CheckCase& c);

}  // namespace kelpie::report
