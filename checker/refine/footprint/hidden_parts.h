// Which hidden steps can matter to an event.
//
//   HiddenParts parts(finder, hidden_steps, properties);
//   if (parts.is_split()) hidden_steps.Restrict(&parts.Join(footprint));
//
// An instance is a hidden action with values for the arguments that range over constant sets, such as Expire(3).
// Instances that conflict, directly or through others, form a part. A hidden step commutes with every event that does
// not conflict with its part, so it can wait until just before the next one that does.
// Waiting moves steps of several gaps into one. A search that meets the bound of an action there refutes nothing.
#pragma once

#include <cstddef>
#include <map>
#include <vector>

#include "checker/refine/hidden_steps.h"
#include "checker/refine/order/footprint.h"

namespace kelpie::refine {

class HiddenParts {
 public:
  static constexpr std::size_t kInstancesMax = 1'024;  // of one action; further arguments stay open

  // `steps` outlives the object. `properties`: what the invariants and action properties read.
  // Cost: the square of the instances. Once the time is over, there are no parts.
  HiddenParts(FootprintFinder& finder, const HiddenSteps& steps, std::vector<Footprint> properties,
              const TimeLimit* time_limit = nullptr);

  // False: there are no hidden steps, or they may matter to every event alike.
  [[nodiscard]] bool is_split() const { return parts_.size() > 1; }
  // Returns the instances that may come before a step, and adds their accesses to its footprint.
  [[nodiscard]] const HiddenSteps::Instances& Join(Footprint& footprint);

 private:
  struct Part {
    Footprint footprint;
    HiddenSteps::Instances instances;
  };

  void Add(Part added);

  std::vector<Footprint> properties_;
  std::vector<Part> parts_;
  std::map<std::vector<std::size_t>, Part> unions_;  // by the parts that they join
};

}  // namespace kelpie::refine
