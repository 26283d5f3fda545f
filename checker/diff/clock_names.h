// The arguments, variables and record fields that a run declares as readings of a real clock.
//
//   {"kind": "init", "updates": {"__clocks": {"#set": ["now", "deadline"]}}}
//
//   clocks.Learn(event);
//   if (!clocks.names().empty()) const trace::Event compared = clocks.WithoutReadings(event);
//
// No two runs share such values, so a comparison of two runs leaves them out. The checker still gets them.
#pragma once

#include <set>
#include <string>

#include "trace/value/event.h"

namespace kelpie::diff {

class ClockNames {
 public:
  // Takes the strings of an annotation `__clocks`, if the event has one.
  void Learn(const trace::Event& event);
  [[nodiscard]] trace::Event WithoutReadings(trace::Event event) const;

  [[nodiscard]] const std::set<std::string>& names() const { return names_; }

 private:
  void RemoveFrom(trace::Claim& claim) const;
  void RemoveFrom(trace::Value& value) const;
  [[nodiscard]] bool IsReading(const trace::Location& location) const;

  std::set<std::string> names_;
};

}  // namespace kelpie::diff
