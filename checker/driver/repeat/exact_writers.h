// Checks a violating trace once more and keeps its steps, so that the report can name the event behind each element.
//
//   AddExactWriters(engine, settled);
//
// A check that passes keeps no steps, and so pays nothing for this. The verdicts stay as they are.
#pragma once

#include "checker/driver/reading/engine.h"

namespace kelpie::driver {

// Does nothing for a pipe, for a specification with side effects, or if --max-explain does not allow for the work.
void AddExactWriters(const Engine& engine, Attempt& attempt);

}  // namespace kelpie::driver
