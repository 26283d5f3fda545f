// Checks a violating trace once more and keeps its steps, so that the report can name the event behind each element.
//
//   AddExactWriters(input, [](TraceInput& again) { return Check(again); }, cases);
//
// A check that passes keeps no steps, and so pays nothing for this. The verdicts stay as they are.
#pragma once

#include <functional>
#include <vector>

#include "checker/driver/input/trace_input.h"

namespace kelpie::driver {

// Does nothing for a pipe, for a specification with side effects, or if --max-explain does not allow for the work.
void AddExactWriters(const TraceInput& input, const std::function<std::vector<report::CheckCase>(TraceInput&)>& check,
                     std::vector<report::CheckCase>& cases);

}  // namespace kelpie::driver
