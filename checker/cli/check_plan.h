// The work of one call of `kelpie check`: the traces on its command line, or else the checks of a project file.
//
//   CheckPlan plan;
//   if (const auto exit = plan.Read(words, out, err)) return *exit;
//   for (CheckJob& job : plan.jobs()) ... check job.traces with job.arguments->check ...
#pragma once

#include <iosfwd>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/ci/project.h"
#include "checker/cli/check_arguments.h"
#include "checker/report/shard.h"

namespace kelpie::cli {

// Traces that are checked with the same options.
struct CheckJob {
  std::string name;                           // in the project file, or empty
  std::unique_ptr<CheckArguments> arguments;  // has the traces of all shards
  std::vector<std::string> traces;            // of this shard; there may be none
  std::vector<std::size_t> positions;         // of those among the traces of all jobs and shards, from 1
  std::string digest = {};                    // of its keys in the project file
  bool is_split = false;                      // every shard reads its logs, and checks some of their entities
};

class CheckPlan {
 public:
  // Returns nothing if the check should run, and otherwise the exit code.
  [[nodiscard]] std::optional<int> Read(const std::vector<std::string>& words, std::ostream& out, std::ostream& err);

  [[nodiscard]] std::span<CheckJob> jobs() { return jobs_; }
  // For the options that all jobs share, such as the reports.
  [[nodiscard]] CheckArguments& shared() { return *jobs_.front().arguments; }
  // Empty if the command line names the traces.
  [[nodiscard]] const std::string& project_file() const { return project_file_; }
  // Creates the folders of the reports that the project file names, since a fresh checkout lacks them.
  void CreateReportFolders() const;
  // Nothing without --shard.
  [[nodiscard]] std::optional<report::Shard> DescribeShard(const std::vector<TraceResult>& results) const;

 private:
  [[nodiscard]] ci::Expected<void> AddProjectJobs(const CheckArguments& command_line,
                                                  const std::vector<std::string>& words);
  [[nodiscard]] ci::Expected<void> SelectShard();

  std::vector<CheckJob> jobs_;
  std::string project_file_;
  std::vector<std::string> project_reports_;
};

}  // namespace kelpie::cli
