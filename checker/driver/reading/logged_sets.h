// The constants of a model that take their value from LogLines. Most are sets.
//
//   for (const LoggedSet& set : FindLoggedSets(c, options)) ...
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "checker/driver/check_options.h"
#include "checker/report/results.h"

namespace kelpie::driver {

struct LoggedSet {
  std::string name;
  std::size_t size = 0;
  // These three are set only if the specification's own model file lists more elements.
  std::string model_file = {};
  std::size_t model_size = 0;
  std::string padded = {};  // the logged set with elements of the model's set up to its size, as --constant takes it
  std::string value = {};   // of a constant that is no set
};

// Requires: `c` has a program.
[[nodiscard]] std::vector<LoggedSet> FindLoggedSets(const report::CheckCase& c, const CheckOptions& options);

// Lists the sets in the basis of a pass, if `c` has one.
void AddToBasis(const std::vector<LoggedSet>& sets, report::CheckCase& c);

}  // namespace kelpie::driver
