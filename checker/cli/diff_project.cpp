#include "checker/cli/diff_project.h"

#include <utility>

#include "checker/cli/verb_support.h"

namespace kelpie::cli {

namespace {

ci::Expected<DiffJob> MakeDiffJob(const ci::Project& project, const ci::ProjectDiff& diff,
                                  const DiffArguments& command_line, std::vector<std::string> words) {
  std::vector<std::string> inputs;
  for (const ci::Setting& setting : diff.settings) {
    if (command_line.IsGiven(setting.option)) continue;
    words.insert(words.end(), setting.arguments.begin(), setting.arguments.end());
    if (setting.option != "--library") inputs.insert(inputs.end(), setting.paths.begin(), setting.paths.end());
  }
  for (const auto& [option, patterns] :
       {std::pair("--base=", &diff.base), {"--head=", &diff.traces}, {"--noise=", &diff.noise}}) {
    ci::ProjectCheck side = diff;
    side.traces = *patterns;
    const auto runs = ci::ExpandTraces(project, side);
    if (!runs) return tl::make_unexpected(runs.error());
    for (const std::string& run : *runs) words.push_back(option + inputs.emplace_back(run));
  }
  auto arguments = ParseSettings<DiffArguments>(words, ci::FileAndLine(project.file, diff.line));
  if (!arguments) return tl::make_unexpected(arguments.error());
  (*arguments)->plan->AddInput(project.file);
  ci::InputDigests digests(project.file);
  return DiffJob{diff.name, std::move(*arguments), digests.Describe(diff.digest, inputs), digests};
}

}  // namespace

ci::Expected<std::vector<DiffJob>> MakeDiffJobs(const DiffArguments& command_line,
                                                const std::vector<std::string>& words) {
  const auto project = ci::ReadProject(command_line.project_file, ci::ProjectUse::kDiffs, command_line.only);
  if (!project) return tl::make_unexpected(project.error());
  if (project->diffs.size() > 1 && !command_line.html.empty())
    return ci::InputError("--html", "a page shows one diff", "select it with --only, or use `kelpie report --html`");
  std::vector<DiffJob> jobs;
  for (const ci::ProjectDiff& diff : project->diffs) {
    auto job = MakeDiffJob(*project, diff, command_line, words);
    if (!job) return tl::make_unexpected(job.error());
    jobs.push_back(std::move(*job));
  }
  return jobs;
}

}  // namespace kelpie::cli
