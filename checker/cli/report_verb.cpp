#include <algorithm>
#include <filesystem>
#include <ostream>
#include <system_error>

#include "checker/ci/formats.h"
#include "checker/ci/project.h"
#include "checker/ci/shard_merge.h"
#include "checker/cli/ci_outputs.h"
#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"

namespace kelpie::cli {

namespace {

// The files of [report] that the command line does not replace. One that is among the results is left as it is.
ci::Expected<void> AddProjectReports(const std::string& project_file, const std::vector<std::string>& results,
                                     const trace::options::Command& command, CiOutputs& outputs) {
  return ci::ReadProject(project_file, ci::ProjectUse::kReports).map([&](const ci::Project& project) {
    for (const ci::Setting& setting : project.reports) {
      const auto is_its_file = [&](const std::string& result) {
        std::error_code ignored;
        return !setting.paths.empty() && std::filesystem::equivalent(setting.paths.front(), result, ignored);
      };
      if (command.IsGiven(setting.option) || std::ranges::any_of(results, is_its_file)) continue;
      std::ranges::for_each(setting.paths, CreateFolderOfReport);
      outputs.Apply(setting);
    }
  });
}

}  // namespace

int RunReport(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  std::vector<std::string> paths;
  std::string project_file;
  bool is_json = false;
  bool requires_coverage = false;
  CiOutputs outputs;
  trace::options::Command command(
      "kelpie report",
      "Merges the JSON results of all shards of a check, or takes the result of a whole one, and writes reports. Exit "
      "code: that of the whole check; 3 also if shards overlap, are missing or come from different checks.");
  command.Add("RESULT", paths, "what `check --json` printed, or a folder with such files *.json in or below it")
      .ValueName("PATH")
      .Required();
  AddJsonOption(command, is_json);
  command.AddFlag("--require-coverage", requires_coverage,
                  "report inconclusive unless the traces of each check together take every action and meet the premise "
                  "of every invariant");
  command
      .Add("--project", project_file,
           "write the reports that this file names (default: the nearest kelpie.toml, if the check ran a project file)")
      .ValueName("FILE");
  outputs.AddOptions(command, true);
  command.SetExamples({
      {"kelpie report shard-1.json shard-2.json", "Print the results of both shards, with one exit code."},
      {"kelpie report results --github --sarif kelpie.sarif", "Annotate a pull request from the shards in a folder."},
  });
  if (const auto exit = command.Parse(argc, argv, out, err)) return *exit;

  const auto fail = [&err](const std::string& message) {
    err << message << "\n";
    return 3;
  };
  const auto files = ci::FindResultFiles(paths);
  if (!files) return fail(files.error());
  const auto json = ci::MergeResults(*files, requires_coverage);
  if (!json) return fail(json.error());
  const auto model = ci::ReadModel(*json, outputs.root());
  if (!model) return fail("kelpie report: error: the results are damaged: " + model.error());

  // Only the checks of a project file have names.
  if (project_file.empty() && !model->checks.front().name.empty()) project_file = ci::FindProjectFile().value_or("");
  if (!project_file.empty()) {
    if (const auto added = AddProjectReports(project_file, *files, command, outputs); !added)
      return fail(added.error());
  }
  if (outputs.needs_coverage() && !model->coverage)
    return fail("--lcov: the results have no coverage; run the check with --coverage");
  trace::io::OutputPlan plan;
  plan.AddInput(project_file);
  for (const std::string& file : *files) plan.AddInput(file);
  for (const trace::io::PlannedOutput& output : outputs.outputs()) plan.AddOutput(output);
  if (!Succeeded(plan.Check(), err) || !outputs.Open(err)) return 3;
  out << (is_json ? *json : outputs.ForLog(ci::TextSummary(*model), *model));
  out.flush();  // a report may go to the same file or terminal
  return outputs.Write(*model, *json, err) || model->exit() == 1 ? model->exit() : 3;
}

}  // namespace kelpie::cli
