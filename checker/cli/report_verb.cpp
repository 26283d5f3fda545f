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
#include "trace/cli/strict.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/text.h"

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

ci::Expected<std::vector<std::string>> AcceptedDoubtsOf(const ci::Project& project) {
  const ci::Setting& setting = project.accepted_doubts;
  std::vector<std::string> codes;
  for (const std::string& argument : setting.arguments) {
    for (const std::string& code : trace::SplitAt(argument.substr(setting.option.size() + 1), ',')) {
      if (const std::string problem = trace::CheckDoubtCode(code); !problem.empty())
        return ci::InputError(ci::FileAndLine(project.file, setting.line), problem);
      codes.push_back(code);
    }
  }
  return codes;
}

void WriteNotesOnResults(const ci::Freshness& freshness, const std::vector<std::string>& accepted_codes,
                         const ci::MergedResults& merged, std::ostream& err) {
  if (freshness.absent_count > 0) {
    const std::string sources = trace::PrintableLine(trace::JoinedAtMost(freshness.absent_sources, 5));
    err << "note: the results name " << report::Counted(freshness.absent_count, "input")
        << " that this machine lacks, so a change would not be noticed"
        << (sources.empty() ? "" : "; if you moved or deleted " + sources + ", run the checks again") << "\n";
  }
  // A result does not record all that its verdict would have depended on, such as --expect-violation.
  for (const std::string& code : merged.failing_doubts) {
    if (std::ranges::count(accepted_codes, code) > 0)
      err << "note: a saved verdict stays as it is; give --accept-doubt " << code << " to the verb that wrote it\n";
  }
}

}  // namespace

int RunReport(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  std::vector<std::string> accepted_codes;
  std::vector<std::string> paths;
  std::string project_file;
  bool is_json = false;
  bool is_partial = false;
  std::string base_coverage;
  ci::MergeRequest request;
  CiOutputs outputs;
  trace::options::Command command(
      "kelpie report",
      "Merges the JSON results of check, its shards, drive, diff and bench, and writes "
      "reports. Exit code: the worst of "
      "the results; 2 if a result is of other inputs, and 3 if results overlap or are missing.");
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
  trace::cli::AddAcceptDoubtOption(command, accepted_codes);
  outputs.AddOptions(command, true);
  command.SetExamples({
      {"kelpie report shard-1.json shard-2.json", "Print the results of both shards, with one exit code."},
      {"kelpie report results --github --sarif kelpie.sarif", "Annotate a pull request from the shards in a folder."},
  });
  bool is_of_project = true;  // until the results show otherwise
  const auto remove_reports = [&] { RemoveOlderReports({argv + 1, argv + argc}, project_file, err, true); };
  const auto fail = [&](const std::string& message) {
    err << message << (message.empty() ? "" : "\n");
    if (project_file.empty() && is_of_project) project_file = ci::FindProjectFile().value_or("");
    remove_reports();
    return 3;
  };
  if (const auto exit = command.Parse(argc, argv, out, err)) return *exit == 0 ? 0 : fail("");
  remove_reports();

  const auto files = ci::FindResultFiles(paths);
  if (!files) return fail(files.error());
  if (!base_coverage.empty()) {
    auto base = ci::ReadTraceCoverage(base_coverage);
    if (!base) return fail(base.error());
    request.base_coverage = std::move(*base);
  }
  request.accepted_doubts = accepted_codes;
  auto merged = ci::MergeResults(*files, request);
  if (!merged) return fail(merged.error());

  // Only the entries of a project file have names.
  is_of_project = std::ranges::any_of(merged->origins, [](const ci::ResultOrigin& one) { return !one.name.empty(); });
  if (project_file.empty() && is_of_project) project_file = ci::FindProjectFile().value_or("");
  ci::Freshness freshness;
  if (!project_file.empty()) {
    remove_reports();
    const auto project = ci::ReadProject(project_file, ci::ProjectUse::kReports);
    if (!project) return fail(project.error());
    auto verified = ci::VerifyResults(*project, merged->origins, is_partial || !is_of_project);
    if (!verified) return fail(verified.error());
    freshness = std::move(*verified);
    auto codes = AcceptedDoubtsOf(*project);
    if (!codes) return fail(codes.error());
    if (accepted_codes.empty()) accepted_codes = std::move(*codes);
    AddProjectReports(*project, *files, command, outputs);
  }
  ci::VerifyBenchResults(project_file, merged->origins, freshness);
  if (project_file.empty() && accepted_codes.empty() && !freshness.stale.empty()) {
    // A result of `bench` alone asks for no project file, but the nearest one may accept the doubt.
    const auto nearest = ci::ReadProject(ci::FindProjectFile().value_or(""), ci::ProjectUse::kReports);
    accepted_codes = nearest.and_then(AcceptedDoubtsOf).value_or(std::vector<std::string>());
  }
  if (accepted_codes != request.accepted_doubts) {  // only the results tell which project file applies
    request.accepted_doubts = accepted_codes;
    merged = ci::MergeResults(*files, request);
    if (!merged) return fail(merged.error());
  }
  WriteNotesOnResults(freshness, accepted_codes, *merged, err);
  merged->json = ci::WithWeighedDoubts(merged->json, freshness.stale, accepted_codes);
  const auto model = ci::ReadModel(merged->json, outputs.root());
  if (!model) return fail("kelpie report: error: the results are damaged: " + model.error());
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
