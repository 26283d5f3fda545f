// What the readers of a log know of its late lines, and of the lines that no rule takes.
//
//   options.late_lines = std::make_shared<LateLines>(LateLines{.reach = LateLines::Reach::kNone});
//   ... if a reader fails and `reach` has grown, read again ...
//
// The stamp of an ignored line must not make a step late. Asking the rules about each line costs nearly as much as a
// check, so readers do that only once a stamp has decreased. Threads: one at a time.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "trace/file/located_event.h"

namespace kelpie::trace::file {

struct LateLines {
  // How late the lines of a sorted log may be.
  enum class Reach : std::uint8_t {
    kNone,    // no stamp decreases, so the rules are not asked
    kWindow,  // trace/order/time_window.h sorts the lines
    kAny,     // trace/order/time_sort.h does, unless the log can be read only once or still grows
  };

  Reach reach = Reach::kAny;
  bool finds_ignored_lines = false;  // also where the lines stay in their places
  bool are_all_steps = false;        // as under EntityTick, where each stamp lets time pass
  bool is_followed = false;
  // For stored witnesses and checkpoints: stamps are rounded to the coarsest tick, ignored lines count, and named nodes
  // have no lanes.
  bool has_released_lanes = false;
  std::int64_t lateness_ns = 0;  // the most by which a step was earlier than one above it in its log
  // By log, for each record so far. Later readers then need no rules, and give the lines the same places.
  std::map<std::string, std::vector<bool>> is_ignored = {};
  // Of sorted logs: those whose stamps mostly decrease, and a step in an hour that the end of summer time may repeat.
  std::set<std::string> newest_first = {};
  std::optional<Place> in_repeated_hour = {};
  bool has_repeated_hour = false;  // a stamp has gone back within such an hour
};

// Whether the line is neither a step nor a part of one, nor the end of a run.
[[nodiscard]] inline bool IsIgnoredLine(const LocatedEvent& line, const IsStep& is_step) {
  return line.event.kind == EventKind::kStep && line.event.group.empty() && !is_step(line);
}

}  // namespace kelpie::trace::file
