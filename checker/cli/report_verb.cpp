#include <algorithm>
#include <filesystem>
#include <ostream>
#include <system_error>

#include "checker/ci/formats.h"
#include "checker/ci/project_results.h"
#include "checker/cli/ci_outputs.h"
#include "checker/cli/older_reports.h"
#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/report/phrases.h"

namespace kelpie::cli {

namespace {

// The files of [report] that the command line does not replace. One that is among the results is left as it is.
void AddProjectReports(const ci::Project& project, const std::vector<std::string>& results,
                       const trace::options::Command& command, CiOutputs& outputs) {
  for (const ci::Setting& setting : project.reports) {
    const auto is_its_file = [&](const std::string& result) {
      std::error_code ignored;
      return !setting.paths.empty() && std::filesystem::equivalent(setting.paths.front(), result, ignored);
    };
    if (command.IsGiven(setting.option) || std::ranges::any_of(results, is_its_file)) continue;
    std::ranges::for_each(setting.paths, CreateFolderOfReport);
    outputs.Apply(setting);
  }
}

}  // namespace

int RunReport(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  std::vector<std::string> paths;
  std::string project_file;
  bool is_json = false;
  bool is_partial = false;
  std::string base_coverage;
  ci::MergeRequest request;
  CiOutputs outputs;
  trace::options::Command command("kelpie report",
                                  "Merges the JSON results of check, its shards, drive, diff and bench, and writes "
                                  "reports. Exit code: the worst of "
                                  "the results; 3 also if results overlap, are missing or are of other inputs.");
  command.Add("RESULT", paths, "what --json printed, or a folder with such files *.json in or below it")
      .ValueName("PATH")
      .Required();
  AddJsonOption(command, is_json);
  command.AddFlag("--require-coverage", request.requires_coverage,
                  "report inconclusive unless the traces of each check together take every action and meet the premise "
                  "of every invariant");
  command
      .Add("--base-coverage", base_coverage,
           "report inconclusive if no trace takes an action that those of this JSON result took")
      .ValueName("FILE");
  command.AddFlag("--partial", is_partial, "accept that entries of the project file have no result");
  command
      .Add("--project", project_file,
           "require the results that this file names, and write its reports (default: the nearest kelpie.toml, if a "
           "result is of a project file)")
      .ValueName("FILE");
  outputs.AddOptions(command, true);
  command.SetExamples({
      {"kelpie report shard-1.json shard-2.json", "Print the results of both shards, with one exit code."},
      {"kelpie report results --github --sarif kelpie.sarif", "Annotate a pull request from the shards in a folder."},
  });
  bool is_of_project = true;  // until the results show otherwise
  const auto fail = [&](const std::string& message) {
    err << message << (message.empty() ? "" : "\n");
    if (project_file.empty() && is_of_project) project_file = ci::FindProjectFile().value_or("");
    RemoveOlderReports({argv + 1, argv + argc}, project_file, err);
    return 3;
  };
  if (const auto exit = command.Parse(argc, argv, out, err)) return *exit == 0 ? 0 : fail("");

  const auto files = ci::FindResultFiles(paths);
  if (!files) return fail(files.error());
  if (!base_coverage.empty()) {
    auto base = ci::ReadTraceCoverage(base_coverage);
    if (!base) return fail(base.error());
    request.base_coverage = std::move(*base);
  }
  const auto merged = ci::MergeResults(*files, request);
  if (!merged) return fail(merged.error());
  const auto model = ci::ReadModel(merged->json, outputs.root());
  if (!model) return fail("kelpie report: error: the results are damaged: " + model.error());

  // Only the entries of a project file have names.
  is_of_project = std::ranges::any_of(merged->origins, [](const ci::ResultOrigin& one) { return !one.name.empty(); });
  if (project_file.empty() && is_of_project) project_file = ci::FindProjectFile().value_or("");
  if (!project_file.empty()) {
    const auto project = ci::ReadProject(project_file, ci::ProjectUse::kReports);
    if (!project) return fail(project.error());
    const auto absent_count = ci::VerifyResults(*project, merged->origins, is_partial || !is_of_project);
    if (!absent_count) return fail(absent_count.error());
    if (*absent_count > 0)
      err << "note: the results name " << report::Counted(*absent_count, "input")
          << " that this machine lacks, so a change would not be noticed\n";
    AddProjectReports(*project, *files, command, outputs);
  }
  if (outputs.needs_coverage() && !model->coverage)
    return fail("--lcov: the results have no coverage; run the check with --coverage");
  trace::io::OutputPlan plan;
  plan.AddInput(project_file);
  plan.AddInput(base_coverage);
  for (const std::string& file : *files) plan.AddInput(file);
  for (const trace::io::PlannedOutput& output : outputs.outputs()) plan.AddOutput(output);
  if (!Succeeded(plan.Check(), err) || !outputs.Open(err)) return fail("");
  out << (is_json ? merged->json : outputs.ForLog(ci::TextSummary(*model), *model));
  out.flush();  // a report may go to the same file or terminal
  return outputs.Write(*model, merged->json, err) || model->exit() == 1 ? model->exit() : 3;
}

}  // namespace kelpie::cli
