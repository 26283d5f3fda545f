// The events around one of them, read again from the trace: only who wants to see them pays for them.
#pragma once

#include <string>
#include <vector>

#include "checker/driver/input/event_stream.h"
#include "checker/driver/spec_side.h"

namespace kelpie::driver {

// Up to `before` events that stand before `index` in the canonical order, itself, and a few behind it. None where the
// trace cannot be read twice.
[[nodiscard]] std::vector<report::PlacedEvent> EventsAround(const std::string& trace, std::uint64_t index,
                                                            const trace::order::MergeOptions& reading,
                                                            std::uint64_t before = 5'000);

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
