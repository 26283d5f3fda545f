// What `check` and `explore` share in their use of trace::io::OutputPlan.
//
//   AddSpecInputs(*loaded.program, loaded.config_file, plan);
//   if (!Succeeded(plan.Check(), err)) return 3;
#pragma once

#include <ostream>
#include <string>

#include "checker/program/program.h"
#include "trace/io/output_plan.h"

namespace kelpie::cli {

// Adds the modules and the model file of a loaded specification.
inline void AddSpecInputs(const program::Program& program, const std::string& config_file,
                          trace::io::OutputPlan& plan) {
  for (const std::string& module : program.spec->module_files) plan.AddInput(module);
  plan.AddInput(config_file);
}

// Prints the error of a failed `status`.
[[nodiscard]] inline bool Succeeded(const trace::Status& status, std::ostream& err) {
  if (!status.ok()) err << status.error().Render();
  return status.ok();
}

}  // namespace kelpie::cli
