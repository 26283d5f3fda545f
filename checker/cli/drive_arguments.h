// The command line of `kelpie drive`.
//
//   DriveArguments arguments;
//   if (const auto exit = arguments.Parse(words, out, err)) return *exit;
//   Drive(arguments.drive);
#pragma once

#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include "checker/cli/ci_outputs.h"
#include "checker/cli/report_files.h"
#include "checker/kelpie.h"
#include "trace/options/command.h"

namespace kelpie::cli {

class DriveArguments {
 public:
  DriveArguments();
  DriveArguments(const DriveArguments&) = delete;
  DriveArguments& operator=(const DriveArguments&) = delete;

  // As Command::Parse, of the words after the verb. Those after `--` are the adapter's command.
  [[nodiscard]] std::optional<int> Parse(const std::vector<std::string>& words, std::ostream& out, std::ostream& err);
  [[nodiscard]] bool IsGiven(const std::string& option) const { return command_.IsGiven(option); }
  // The command that sends a saved run again, or with an empty `file` the one that makes the same runs.
  [[nodiscard]] std::string ReplayCommand(const std::string& file) const;

  DriveOptions drive;
  std::string name;  // in the project file, or empty
  std::string project_file;
  std::vector<std::string> only;
  ReportPaths reports;
  CiOutputs ci_outputs;
  std::vector<std::string> explored_files;
  std::vector<std::string> covered_files;
  bool is_json = false;

 private:
  void AddCommonOptions();
  void AddStrategyOptions();
  void AddReportOptions();
  void AddLimitOptions();
  [[nodiscard]] std::string Finish();  // returns what is wrong, or an empty string

  trace::options::Command command_;
  std::vector<std::string> hidden_;
  std::vector<std::string> stray_words_;
  std::string strategy_;
};

}  // namespace kelpie::cli
