// The paths of the state whose values follow from the lines so far, whatever state came before those lines.
//
//   SettledPaths settled(variable_count);
//   settled.Take(step, finder.Of(step), false);
//   if (settled.HasReadsOf(finder.Of(rejected))) ...
//
// A path is a variable, or a variable at one key. A step settles a path if it shows its value, requires one value of
// it, or computes it from settled paths. Every answer is a lower bound. Memory: O(keys).
#pragma once

#include <cstddef>
#include <set>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/refine/footprint/access.h"
#include "checker/value/value_order.h"

namespace kelpie::driver {

class SettledPaths {
 public:
  SettledPaths(std::size_t variable_count, bool are_all_settled)
      : variables_(variable_count, Variable{are_all_settled}) {}

  // Lines are missing here.
  void Forget() { variables_.assign(variables_.size(), {}); }
  // A step that was accepted. `has_choices`: the lines may leave several states possible, among which a guard chooses.
  void Take(const observe::ObservedStep& step, const refine::Footprint& footprint, bool has_choices);
  // A step that may have happened any number of times.
  void Allow(const refine::Footprint& footprint);

  [[nodiscard]] bool Has(const refine::Access& path) const;
  [[nodiscard]] bool HasReadsOf(const refine::Footprint& footprint) const;

 private:
  struct Variable {
    bool is_settled = false;  // at each key but these:
    std::set<eval::Value, eval::ValueLess> exceptions = {};
  };

  void Set(const refine::Access& path, bool is_settled);
  void Show(const std::vector<observe::Fact>& facts);

  std::vector<Variable> variables_;
};

}  // namespace kelpie::driver
