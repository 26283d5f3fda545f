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
  // The same state with values that an evaluator may keep. Empty: those of `state` are such.
  std::function<eval::State(std::size_t)> own_state = {};
  bool is_whole = true;                          // it begins in an initial state
  EventReference rejected = {};                  // the step that the explanation is about
  std::vector<std::uint32_t> cursor_slots = {};  // the position in a log, which is an argument of that step

  [[nodiscard]] eval::State OwnState(std::size_t index) const { return own_state ? own_state(index) : state(index); }
};

// Requires: the path ends in the state that the explanation is about. Cost: reads the path backwards, up to the
// earliest writer.
void AddWritersAlong(const program::Program& program, const GivenPath& path, Explanation& explanation);

}  // namespace kelpie::refine
