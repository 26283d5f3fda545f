// An event that the depth-first search holds, and that the FrontierSearch has not taken yet.
#pragma once

#include <deque>

#include "checker/observe/observation.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

struct PendingEvent {
  observe::Observation observation;
  EventReference where;
  eval::State after = {};  // on the path that was last recorded; empty: no path reached it then
};

using PendingEvents = std::deque<PendingEvent>;

}  // namespace kelpie::refine
