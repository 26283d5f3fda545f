// Decides the requests of one run: a strategy (chooser.h) or a recorded run (replayer.h).
#pragma once

#include <span>

#include "checker/drive/input_graph.h"

namespace kelpie::drive {

class InputSource {
 public:
  virtual ~InputSource() = default;

  // `answer`: the events for the last request, at first for `init`; they have led to `position`. Returns the next
  // request, which lives as long as the position or this object. Null ends the run.
  [[nodiscard]] virtual const Choice* Next(std::span<const trace::Event> answer, const PositionRef& position) = 0;
};

}  // namespace kelpie::drive
