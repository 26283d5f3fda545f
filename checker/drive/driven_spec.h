// The specification of a drive, loaded as `check` loads it for a saved run.
//
//   DrivenSpec spec(options);
//   auto side = spec.Load();                    // once for each adapter
//   auto goals = spec.ReadGoals(*side);
#pragma once

#include <optional>
#include <string>
#include <tl/expected.hpp>

#include "checker/drive/inputs/input_lister.h"
#include "checker/drive/options.h"
#include "checker/drive/replay/run_files.h"
#include "checker/driver/input/trace_input.h"

namespace kelpie::drive {

class DrivenSpec {
 public:
  // The options outlive the object.
  explicit DrivenSpec(const DriveOptions& options);

  // A side that refers to this object, and whose checker keeps the whole frontier. The error is a result.
  [[nodiscard]] tl::expected<driver::SpecSide, report::CheckCase> Load();
  // The rest requires that Load has succeeded.
  // What --goal and --covered ask for, or what is wrong with them.
  [[nodiscard]] tl::expected<WantedGoals, std::string> ReadGoals(const driver::SpecSide& side) const;
  // For a saved run. `name`: which one it is.
  [[nodiscard]] trace::Header HeaderOf(const std::string& name) const;
  // With which `check` repeats the verdict on a saved run.
  [[nodiscard]] CheckOptions check_options() const;

 private:
  [[nodiscard]] std::optional<report::CheckCase> Open();

  const DriveOptions& options_;
  RunFiles scratch_{""};
  std::optional<driver::TraceInput> input_;
  std::string spec_name_;
};

// What results call all runs together, and the adapter's output.
inline constexpr const char* kAllRunsName = "drive";
inline constexpr const char* kAdapterOutputName = "adapter";

}  // namespace kelpie::drive
