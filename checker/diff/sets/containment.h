// Says where one time lies within another, from the paths of the head's latencies.
//
//   const Containment containment(head);
//   const TimeExtent outer = containment.ExtentOf(place_to_confirm), inner = containment.ExtentOf(charge_to_ship);
//   containment.Find(inner, outer);   // Place, Reserve, Charge, Ship, Confirm: the positions 2 to 3
//
// A latency spans the steps of its most frequent path. A duration, which a line logs or a call takes, ends at its step
// and reaches back as far as it is long. A time never lies within a shorter one.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "checker/diff/results.h"

namespace kelpie::diff {

struct TimeExtent {
  MeasureKey median;  // of the time
  StepPath path;      // empty if it is not known
  bool is_duration = false;
  double length_ns = 0;  // the median in the head
};

// Positions in a path.
struct PathRange {
  std::size_t first = 0;
  std::size_t last = 0;
};

class Containment {
 public:
  // `head` outlives this object.
  explicit Containment(const RunSet& head);

  // Requires: a latency of the head.
  [[nodiscard]] TimeExtent ExtentOf(const MeasureKey& key) const;
  // The occurrences of `inner` in the path of `outer`.
  [[nodiscard]] std::vector<PathRange> Find(const TimeExtent& inner, const TimeExtent& outer) const;

 private:
  // Requires: `duration` has the step that ends it as its path.
  [[nodiscard]] StepPath PathWithin(const TimeExtent& duration) const;

  const RunSet& head_;
  // The longest latency between two actions, by the specification, the last action and the first.
  std::map<std::tuple<std::string, std::string, std::string>, TimeExtent> spans_;
};

}  // namespace kelpie::diff
