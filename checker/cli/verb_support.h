// What several verbs share: options, the reporting of errors, and their use of trace::io::OutputPlan.
#pragma once

#include <memory>
#include <span>
#include <sstream>
#include <string>
#include <vector>

#include "checker/ci/expected.h"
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
// As Command::Parse, of the words after the verb.
[[nodiscard]] std::optional<int> ParseWords(trace::options::Command& command, std::span<const std::string> words,
                                            std::ostream& out, std::ostream& err);

// Parses the options that a project file gives to a verb. `where` is the place that an error is reported at.
template <typename Arguments>
[[nodiscard]] ci::Expected<std::unique_ptr<Arguments>> ParseSettings(const std::vector<std::string>& words,
                                                                     const std::string& where) {
  auto arguments = std::make_unique<Arguments>();
  if constexpr (requires { arguments->is_of_project; }) arguments->is_of_project = true;
  std::ostringstream problem;
  if (!arguments->Parse(words, problem, problem)) return arguments;
  const std::string text = problem.str();
  return ci::InputError(where, text.substr(0, text.find('\n')));
}

// Adds the values of --hidden. Returns what is wrong with one of them, or an empty string.
[[nodiscard]] std::string AllowHidden(const std::vector<std::string>& values, refine::HiddenOptions& hidden);

// Reads the files of --explored and --covered. Returns nothing after printing an error.
[[nodiscard]] std::optional<report::OtherCoverage> ReadOtherCoverage(const std::vector<std::string>& explored_files,
                                                                     const std::vector<std::string>& covered_files,
                                                                     std::ostream& err);

// These print the error and return its exit code.
[[nodiscard]] int ReportError(const Error& error, std::ostream& err);
[[nodiscard]] int ReportBadInput(const std::string& message, std::ostream& err);

// Prints the error of a failed `status`.
[[nodiscard]] bool Succeeded(const trace::Status& status, std::ostream& err);

// Adds the modules and the model file of a loaded specification.
void AddSpecInputs(const program::Program& program, const std::string& config_file, trace::io::OutputPlan& plan);

}  // namespace kelpie::cli
