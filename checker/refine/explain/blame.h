// Names the earlier steps behind the values and elements that an explanation shows.
//
// Explainer::AddWriters does so for a check, and AddWritersAlong for a behavior that an exploration has found.
#pragma once

#include <cstddef>
#include <functional>

#include "checker/refine/verdict.h"

namespace kelpie::refine {

struct GivenPath {
  std::size_t state_count = 0;
  std::function<eval::State(std::size_t)> state;    // its values need to live only during the call that reads the path
  std::function<EventReference(std::size_t)> step;  // that leads to the state with this index
};

// Requires: the path ends in the state that the explanation is about. Cost: reads the path backwards, up to the
// earliest writer.
void AddWritersAlong(const program::Program& program, const GivenPath& path, Explanation& explanation);

}  // namespace kelpie::refine
