// Shrinks a value that was drawn from a large set: integers towards zero, strings and collections towards empty ones.
//
//   const trace::Value least = Simplify(value, [&](const trace::Value& simpler) { return StillFails(simpler); });
//
// Each value that is proposed is simpler than the last one accepted, so the search ends.
#pragma once

#include "checker/value/function_ref.h"
#include "trace/value/value.h"

namespace kelpie::drive {

// Returns the last value that was accepted, or `value`.
[[nodiscard]] trace::Value Simplify(const trace::Value& value, eval::FunctionRef<bool(const trace::Value&)> accepts);

}  // namespace kelpie::drive
