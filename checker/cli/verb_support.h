// What several verbs share: options, the reporting of errors, and their use of trace::io::OutputPlan.
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

#include "checker/kelpie.h"
#include "trace/io/output_plan.h"
#include "trace/options/command.h"

namespace kelpie::cli {

void AddJsonOption(trace::options::Command& command, bool& is_json);
trace::options::Option AddLibraryOption(trace::options::Command& command, std::vector<std::string>& library);
void AddConstantOption(trace::options::Command& command, std::vector<std::string>& constants);
// Begins the group "Evaluation".
void AddEvaluationOptions(trace::options::Command& command, EvaluationOptions& options);
void AddNoCachesOption(trace::options::Command& command, EvaluationOptions& options);
// A value of --hidden; nothing if it is malformed.
[[nodiscard]] std::optional<refine::HiddenAction> ReadHidden(const std::string& text);

// Reads the files of --explored and --covered. Returns nothing after printing an error.
[[nodiscard]] std::optional<report::OtherCoverage> ReadOtherCoverage(const std::vector<std::string>& explored_files,
                                                                     const std::vector<std::string>& covered_files,
                                                                     std::ostream& err);

// Prints the error and returns its exit code.
[[nodiscard]] int ReportError(const Error& error, std::ostream& err);
// Prints the error of a failed `status`.
[[nodiscard]] bool Succeeded(const trace::Status& status, std::ostream& err);

// Adds the modules and the model file of a loaded specification.
void AddSpecInputs(const program::Program& program, const std::string& config_file, trace::io::OutputPlan& plan);

}  // namespace kelpie::cli
