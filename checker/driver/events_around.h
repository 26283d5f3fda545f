// Events that a report shows beside the rejected one. They are read again, so only a failing check pays for them.
#pragma once

#include <string>
#include <vector>

#include "checker/driver/input/event_stream.h"
#include "checker/driver/spec_side.h"

namespace kelpie::driver {

// What the events were since which liveness properties are owed something, by index. Requires: `trace` can rewind.
// Cost: reads the trace up to the last of them, if there is one.
[[nodiscard]] std::vector<refine::EventReference> OwedEvents(const SpecSide& side, const EventStream& trace);

// After a violation that no order avoids: the next event of each other node, up to 8. Where events name no causes, the
// fault may as well be in one of these as in the one that is reported. It leaves out an event that the clocks put
// after another of them, and all if causes order the events or they are operations.
// Requires: `trace` can rewind. Cost: reads the events that the search read.
[[nodiscard]] std::vector<report::StuckEvent> StuckEvents(const SpecSide& side, const EventStream& trace,
                                                          const trace::file::ReaderOptions& reader);

}  // namespace kelpie::driver
