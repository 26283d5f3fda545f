// The command line of `kelpie check`.
//
//   CheckArguments arguments;
//   if (const auto exit = arguments.Parse(words, out, err)) return *exit;
#pragma once

#include <initializer_list>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/cli/ci_outputs.h"
#include "checker/cli/report_files.h"
#include "checker/driver/entity_options.h"
#include "checker/kelpie.h"
#include "trace/options/command.h"

namespace kelpie::cli {

class CheckArguments {
 public:
  struct ShardChoice {
    std::size_t index = 1;
    std::size_t count = 1;
  };

  CheckArguments();
  CheckArguments(const CheckArguments&) = delete;
  CheckArguments& operator=(const CheckArguments&) = delete;

  // As ParseWords. It also checks the combination of options, and completes `check` and `shard`.
  [[nodiscard]] std::optional<int> Parse(const std::vector<std::string>& words, std::ostream& out, std::ostream& err);
  [[nodiscard]] bool IsGiven(const std::string& option) const { return command_.IsGiven(option); }
  // The command that repeats the check of one trace.
  [[nodiscard]] std::string ReplayCommand(const std::string& trace) const;
  // The same for one entity of it.
  [[nodiscard]] std::string ReplayCommand(const std::string& trace, const std::string& key) const;
  // The options that can change a result or its coverage, each after a space.
  [[nodiscard]] std::string ResultOptions() const;

  bool is_of_project = false;  // set before Parse: the project file gives the traces
  std::vector<std::string> traces;
  std::string project_file;
  std::vector<std::string> only;
  std::optional<ShardChoice> shard;
  CheckOptions check;
  std::shared_ptr<driver::EntityOptions> entities = std::make_shared<driver::EntityOptions>();  // also in `check`
  ReportPaths reports;
  CiOutputs ci_outputs;
  MinimizeOptions minimize;
  std::vector<std::string> explored_files;
  std::vector<std::string> covered_files;
  std::optional<std::string> expected_violation;  // a part of its summary
  std::string base_coverage;
  std::string accepted_file;
  double seconds_max = 0;  // 0: no limit
  bool is_json = false;

 private:
  void AddCommonOptions();
  void AddInputOptions();
  void AddEntityOptions();
  void AddReportOptions();
  void AddCiOptions();
  void AddSearchOptions();
  void AddSolverOptions();
  // These two return what is wrong, or an empty string.
  [[nodiscard]] std::string CheckChoiceOfTraces() const;
  [[nodiscard]] std::string Finish();
  [[nodiscard]] std::string GivenValues(std::initializer_list<const char*> options) const;
  [[nodiscard]] std::string VerdictOptions() const;

  trace::options::Command command_;
  std::vector<std::string> hidden_;
  std::string start_predicate_;
  std::string expected_text_;
  std::string order_;
  std::string shard_;
  std::string entity_;
  std::string engine_ = "auto";
};

}  // namespace kelpie::cli
