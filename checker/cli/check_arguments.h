// The command line of `kelpie check`.
//
//   CheckArguments arguments;
//   if (const auto exit = arguments.Parse(argc, argv, out, err)) return *exit;
//   if (!arguments.Finish(err)) return 3;
#pragma once

#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include "checker/cli/report_files.h"
#include "checker/kelpie.h"
#include "trace/options/command.h"

namespace kelpie::cli {

class CheckArguments {
 public:
  CheckArguments();
  CheckArguments(const CheckArguments&) = delete;
  CheckArguments& operator=(const CheckArguments&) = delete;

  // As Command::Parse.
  [[nodiscard]] std::optional<int> Parse(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
    return command_.Parse(argc, argv, out, err);
  }
  // Checks the combination of options, completes `check` and keeps only the traces of this shard. Returns false after
  // printing an error.
  [[nodiscard]] bool Finish(std::ostream& err);
  // The command that repeats the check of one trace.
  [[nodiscard]] std::string ReplayCommand(const std::string& trace) const;

  std::vector<std::string> traces;
  CheckOptions check;
  ReportPaths reports;
  MinimizeOptions minimize;
  std::vector<std::string> explored_files;
  std::vector<std::string> covered_files;
  std::string expression;  // --eval
  bool is_json = false;

 private:
  void AddCommonOptions();
  void AddInputOptions();
  void AddReportOptions();
  void AddSearchOptions();
  void AddSolverOptions();
  [[nodiscard]] bool KeepShard(std::ostream& err);

  trace::options::Command command_;
  std::vector<std::string> hidden_;
  std::string start_predicate_;
  std::string order_;
  std::string shard_;
  std::string engine_ = "auto";
};

}  // namespace kelpie::cli
