// Repeats the last steps before a violation and keeps them, so that the report can name the event behind each element.
// Only if such an event may be older than those steps is the whole trace checked again.
//
//   AddExactWriters(engine, settled);
//
// The verdicts stay as they are.
#pragma once

#include "checker/driver/reading/engine.h"

namespace kelpie::driver {

// Does nothing for a pipe, for a specification with side effects, or if --max-explain does not allow for the work.
void AddExactWriters(const Engine& engine, Attempt& attempt);

}  // namespace kelpie::driver
