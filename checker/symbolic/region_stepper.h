// The regions to which a step leads from a region. It needs no Z3.
//
//   UnknownStates& states = stepper.BeginAt(region);
//   states.Take(request);
//   states.Require(invariants);
//   for (DerivedRegion& next : stepper.Project(is_exact)) ...
//
// Every state of a result is reached by such a step. Any method may throw TooComplex.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "checker/symbolic/region.h"
#include "checker/symbolic/sym_value.h"
#include "checker/symbolic/unknown_states.h"

namespace kelpie::symbolic {

class RegionStepper {
 public:
  static constexpr std::size_t kUnknownsMax = 128;  // of a region
  static constexpr std::size_t kStringsMax = 1'024;

  // `evaluator` and `strings` outlive the object. `strings` numbers those of all regions that it gets and returns.
  RegionStepper(std::shared_ptr<const program::Program> program, const eval::ConstantValues& constants,
                eval::Evaluator& evaluator, GuardLimits limits, StringNumbers& strings);

  [[nodiscard]] UnknownStates& BeginAt(const Region& region);
  [[nodiscard]] UnknownStates& BeginWhere(const std::vector<eval::ExprId>& conjuncts);
  // The last states, in regions that are not empty. Clears `is_exact` if a limit or an error may have left some out.
  [[nodiscard]] std::vector<DerivedRegion> Project(bool& is_exact);

 private:
  SolverCounts counts_;
  StringNumbers& strings_;
  UnknownStates states_;
};

// The parts of a region in which the variables of `slots` have one value. Nothing: they are more than `count_max`.
[[nodiscard]] std::optional<std::vector<DerivedRegion>> SplitRegion(const Region& region,
                                                                    const std::vector<bool>& slots,
                                                                    std::size_t count_max,
                                                                    const StringNumbers& strings);
// `values`: a solution of the region's constraints.
[[nodiscard]] eval::State StateAt(const Region& region, const std::vector<std::int64_t>& values,
                                  const StringNumbers& strings);

}  // namespace kelpie::symbolic
