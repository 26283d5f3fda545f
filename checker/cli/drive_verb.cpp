#include <algorithm>
#include <array>
#include <filesystem>
#include <iterator>
#include <memory>
#include <ostream>
#include <stdexcept>

#include "checker/ci/project.h"
#include "checker/cli/drive_arguments.h"
#include "checker/cli/older_reports.h"
#include "checker/cli/progress_display.h"
#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/drive/output.h"
#include "checker/os/stack.h"
#include "checker/report/json.h"
#include "checker/report/text.h"

namespace kelpie::cli {

namespace {

using DriveJobs = std::vector<std::unique_ptr<DriveArguments>>;

// An option of the command line replaces the key of that name.
ci::Expected<std::unique_ptr<DriveArguments>> MakeDriveJob(const ci::Project& project, const ci::ProjectDrive& entry,
                                                           const DriveArguments& command_line,
                                                           const std::vector<std::string>& words) {
  const bool has_replays = command_line.IsGiven("--replay");
  std::vector<std::string> all;
  for (const auto* table : {&entry.settings, &project.reports}) {
    for (const ci::Setting& setting : *table) {
      if (auto alone = ParseSettings<DriveArguments>(setting.arguments, ci::FileAndLine(project.file, setting.line));
          !alone)
        return alone;
      const bool is_of_runs = setting.option == "--runs" || setting.option == "--seconds" || setting.option == "--out";
      if (command_line.IsGiven(setting.option) || (has_replays && is_of_runs)) continue;
      all.insert(all.end(), setting.arguments.begin(), setting.arguments.end());
      if (table == &project.reports) std::ranges::for_each(setting.paths, CreateFolderOfReport);
    }
  }
  all.insert(all.end(), words.begin(), words.end());
  auto arguments = ParseSettings<DriveArguments>(all, ci::FileAndLine(project.file, entry.line));
  if (!arguments) return arguments;
  auto replays = ci::ExpandTraces(project, entry);
  if (!replays) return tl::make_unexpected(replays.error());
  DriveOptions& options = (*arguments)->drive;
  (*arguments)->name = entry.name;
  (*arguments)->project_file = project.file;
  options.command = entry.command;
  options.folder = entry.folder;
  if (!has_replays) options.replays = std::move(*replays);
  if (project.drives.size() > 1 && command_line.IsGiven("--out"))
    options.out = (std::filesystem::path(options.out) / entry.name).string();
  return arguments;
}

// Empty if the call runs no drives of a project.
std::string ProjectFileOf(const DriveArguments& command_line, const std::vector<std::string>& words) {
  const auto is_given = [&](const char* option) { return command_line.IsGiven(option); };
  if (std::ranges::any_of(std::array{"--spec", "--map", "--config", "--export"}, is_given) ||
      !command_line.drive.command.empty() || std::ranges::count(words, "--") > 0)
    return "";
  return is_given("--project") ? command_line.project_file : ci::FindProjectFile().value_or("");
}

ci::Expected<DriveJobs> MakeDriveJobs(std::unique_ptr<DriveArguments> command_line,
                                      const std::vector<std::string>& words) {
  const char* const verb = "kelpie drive";
  const char* const hint = "write `kelpie drive --spec FILE -- COMMAND...`; --help lists the options";
  const auto is_given = [&](const char* option) { return command_line->IsGiven(option); };
  DriveJobs jobs;
  if (!command_line->drive.command.empty() || is_given("--export")) {
    if (is_given("--project") || is_given("--only"))
      return ci::InputError(verb,
                            "--project and --only exclude a command and --export: the project file names the adapters");
    jobs.push_back(std::move(command_line));
    return jobs;
  }
  if (is_given("--spec") || is_given("--map") || is_given("--config") || std::ranges::count(words, "--") > 0)
    return ci::InputError(verb, "no adapter is given", hint);
  const std::string file = ProjectFileOf(*command_line, words);
  if (file.empty())
    return ci::InputError(verb, "no adapter is given, and there is no kelpie.toml in this folder or above it", hint);
  const auto project = ci::ReadProject(file, ci::ProjectUse::kDrives, command_line->only);
  if (!project) return tl::make_unexpected(project.error());
  if (is_given("--replay") && project->drives.size() > 1)
    return ci::InputError(file, "--replay needs one drive, and the file has several", "choose one with --only");
  for (const ci::ProjectDrive& entry : project->drives) {
    auto job = MakeDriveJob(*project, entry, *command_line, words);
    if (!job) return tl::make_unexpected(job.error());
    jobs.push_back(std::move(*job));
  }
  return jobs;
}

std::shared_ptr<trace::io::OutputPlan> PlanDriveFiles(const DriveJobs& jobs) {
  using Kind = trace::io::PlannedOutput::Kind;
  auto plan = std::make_shared<trace::io::OutputPlan>();
  for (const auto& job : jobs) {
    CheckOptions& check = job->drive.check;
    for (const auto* paths : {&check.specs, &check.maps, &check.library, &job->explored_files, &job->covered_files}) {
      for (const std::string& path : *paths) plan->AddInput(path);
    }
    for (const std::string& replay : job->drive.replays) plan->AddTraceInput(replay);
    for (const std::string& word : job->drive.command) {
      std::error_code ignored;
      const std::filesystem::path file = std::filesystem::path(job->drive.folder) / word;
      if (std::filesystem::is_regular_file(file, ignored)) plan->AddInput(file.string());
    }
    plan->AddInput(check.config);
    plan->AddInput(job->project_file);
    plan->AddOutput({"--out", job->drive.out, Kind::kFolder});
    plan->AddOutput({"--export", job->drive.export_folder, Kind::kFolder});
    check.evaluation.outside.plan = plan;
  }
  for (const auto& reports : {jobs.front()->reports.outputs(), jobs.front()->ci_outputs.outputs()}) {
    for (const trace::io::PlannedOutput& report : reports) plan->AddOutput(report);
  }
  return plan;
}

Result<DriveResult> DriveWithProgress(const DriveArguments& job, const report::OtherCoverage& other) {
  StatusLine status;
  DriveOptions options = job.drive;
  options.check.page.is_wanted = !job.reports.html.empty();
  if (!job.covered_files.empty() || !job.explored_files.empty()) options.other_coverage = &other;
  if (status.is_terminal())
    options.progress = [&status](const drive::Progress& progress) { status.Show(drive::ProgressText(progress)); };
  Result<DriveResult> result = Drive(options);
  if (!result) return result;
  result->name = job.name;
  for (std::size_t i = 0; i < result->cases.size(); ++i) {
    TraceResult& c = result->cases[i];
    const bool is_saved = !options.out.empty() && c.result.verdict == Verdict::kViolates;
    c.name = job.name;
    c.replay = job.ReplayCommand(i < result->replays.size() ? options.replays[i] : is_saved ? c.trace : "");
    if (c.program) AddSpecInputs(*c.program, c.config_file, *options.check.evaluation.outside.plan);
  }
  for (report::MergedCoverage& coverage : result->coverage) coverage.name = job.name;
  return result;
}

std::string DriveText(const DriveResult& result) {
  std::string text = drive::RunsText(result);
  for (const TraceResult& c : result.cases) text += report::CheckText(c);
  for (const report::MergedCoverage& coverage : result.coverage) text += report::MergedCoverageText(coverage);
  return text + drive::ClosingText(result);
}

// Prints the results, writes the reports, and returns the exit code.
int ReportDrives(const std::vector<DriveResult>& results, const DriveJobs& jobs, ReportFiles& files, std::ostream& out,
                 std::ostream& err) {
  DriveArguments& shared = *jobs.front();
  std::vector<TraceResult> cases;
  std::string text;
  for (const DriveResult& result : results) {
    std::ranges::copy(result.cases, std::back_inserter(cases));
    text += (text.empty() ? "" : "\n") + DriveText(result);
  }
  const bool with_coverage = std::ranges::any_of(jobs, [](const auto& job) { return job->drive.check.with_coverage; });
  const std::string json = drive::DriveJson(results, with_coverage);
  if (cases.empty()) {  // --export has no verdict
    out << (shared.is_json ? json : text);
    return 0;
  }
  CiOutputs& outputs = shared.ci_outputs;
  const ci::Expected<ci::Model> model = outputs.is_wanted() ? ci::ReadModel(json, outputs.root()) : ci::Model();
  if (!model) throw std::logic_error("the result of the drive cannot be read back: " + model.error());
  out << (shared.is_json ? json : outputs.ForLog(text, *model));
  out.flush();  // a report may go to the same file or terminal
  if (!Succeeded(shared.drive.check.evaluation.outside.plan->Check(), err)) return 3;
  const bool are_files_written = files.Write(cases, shared.drive.check, err);
  std::vector<int> exits = {outputs.Write(*model, json, err) && are_files_written ? 0 : 3};
  for (const TraceResult& c : cases) exits.push_back(report::ExitOf(c.result.verdict));
  return report::WorstExit(exits);
}

}  // namespace

int RunDrive(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  os::ExitOnStackOverflow();
  const std::vector<std::string> words(argv + 1, argv + argc);
  auto command_line = std::make_unique<DriveArguments>();
  const std::optional<int> exit = command_line->Parse(words, out, err);
  if (exit != 0) RemoveOlderReports(words, ProjectFileOf(*command_line, words), err);
  if (exit) return *exit;
  const ci::Expected<DriveJobs> jobs = MakeDriveJobs(std::move(command_line), words);
  if (!jobs) return ReportBadInput(jobs.error(), err);
  if (!Succeeded(PlanDriveFiles(*jobs)->Check(), err)) return 3;
  ReportFiles files(jobs->front()->reports);
  if (!files.Open(err) || !jobs->front()->ci_outputs.Open(err)) return 3;
  std::vector<DriveResult> results;
  for (const auto& job : *jobs) {
    const auto other = ReadOtherCoverage(job->explored_files, job->covered_files, err);
    if (!other) return 3;
    Result<DriveResult> result = DriveWithProgress(*job, *other);
    if (!result) return ReportError(result.error(), err);
    if (results.emplace_back(std::move(*result)).is_interrupted) break;
  }
  return ReportDrives(results, *jobs, files, out, err);
}

}  // namespace kelpie::cli
