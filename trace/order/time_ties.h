// Notices times that are meant to order the events and do not, as after a spreadsheet has rounded them.
//
//   ties.Note(event);                 // each event, in canonical order
//   if (auto doubt = ties.Finish()) ...
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "trace/file/located_event.h"
#include "trace/value/doubt.h"

namespace kelpie::trace::order {

class TimeTies {
 public:
  void Note(const file::LocatedEvent& located);
  [[nodiscard]] std::optional<Doubt> Finish() const;
  // Until then it matters whether an event is a step: the time of an ignored line orders nothing.
  [[nodiscard]] bool has_two_times() const { return time_count_ > 1; }

 private:
  std::optional<std::int64_t> time_;  // of the last event that has one; these three describe the events at that time
  std::string node_;                  // of the first
  std::uint64_t instant_count_ = 0;   // operations that start and end then
  bool has_tie_ = false;              // the order of a node does not decide among them

  std::optional<Place> first_tie_;
  std::uint64_t time_count_ = 0;  // distinct ones
  std::uint64_t operation_count_ = 0;
  std::uint64_t tied_count_ = 0;  // operations, before the last time
  bool has_late_step_ = false;
  bool has_other_order_ = false;
};

}  // namespace kelpie::trace::order
