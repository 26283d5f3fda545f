// Twins are items with equal observations, which therefore have the same steps in every state.
//
//   if (!twins.IsReplaced(local, choices)) choices.push_back(local);
//
// If two twins may both be next, and all that waits for the second also waits for the first, then an order that takes
// the second now stays an order when the two are swapped. It passes the same states, so no property and no hidden step
// notices. In a history the first twin is the one that returns first.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/refine/order/order_problem.h"
#include "checker/refine/order/part/part_order.h"

namespace kelpie::refine {

class Twins {
 public:
  // Both outlive the object.
  Twins(const OrderProblem& problem, const PartOrder& order);

  // Whether one of the `chosen` items makes it needless to try this one. Requires: all of them are available.
  [[nodiscard]] bool IsReplaced(LocalId local, std::span<const LocalId> chosen) const;
  // Whether one of the few twins just before it in the trace is outside the cut.
  [[nodiscard]] bool HasEarlierOutside(LocalId local, Cut cut) const;
  [[nodiscard]] LocalId first_twin(LocalId local) const { return first_twin_[local]; }

 private:
  [[nodiscard]] bool Replaces(LocalId first, LocalId second) const;

  const PartOrder& order_;
  OverlookedDependence overlooked_;
  std::vector<LocalId> first_twin_;  // by item
  std::vector<LocalId> previous_twin_;
};

}  // namespace kelpie::refine
