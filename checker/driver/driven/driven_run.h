// The events of a run of `drive` that the searches do not decide: idle and overdue events, and refusals and deaths
// among calls.
//
//   if (IsExtendedRun(header)) WeakenForOrders(event);          // before the search over orders gets it
//   if (IsExtendedRun(header)) CheckExtendedRun(events, side);  // after the searches
//
// docs/trace-format.md defines the events. ADR 0029 says why the searches do not take them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "trace/value/event.h"

namespace kelpie::driver {

class EventStream;
struct SpecSide;

// Begins Header::run if the run has calls or idle events.
inline constexpr std::string_view kExtendedRunPrefix = "kelpie.drive/1.1 ";

[[nodiscard]] inline bool IsExtendedRun(const trace::Header& header) {
  return header.run.starts_with(kExtendedRunPrefix);
}

// Unknown if the record lacks the field.
[[nodiscard]] const trace::Value& FieldOrUnknown(const trace::Value& record, std::string_view name);

// The system takes no further step unless it gets one of these inputs.
[[nodiscard]] trace::Event IdleEvent(const std::vector<std::string>& inputs);
[[nodiscard]] bool IsIdleEvent(const trace::Event& event);

// For the time of --timeout nothing has happened, and the open calls have not returned.
[[nodiscard]] trace::Event OverdueEvent();
[[nodiscard]] bool IsOverdueEvent(const trace::Event& event);

// The return of a refused call says `failed`, which is all that a search over orders needs. Its call has this mark.
void MarkAsRefused(trace::Event& call);
[[nodiscard]] bool IsMarkedAsRefused(const trace::Event& call);

// Leaves of a refusal, a death or another outcome only what it says about steps and states.
void WeakenForOrders(trace::Event& event);

// Reads the run again if the side's result conforms, and replaces that verdict if one of those events contradicts it.
void CheckExtendedRun(const EventStream& first_pass, SpecSide& side);

}  // namespace kelpie::driver
