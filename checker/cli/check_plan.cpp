#include "checker/cli/check_plan.h"

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <system_error>

#include "checker/ci/input_file.h"
#include "checker/cli/default_jobs.h"
#include "checker/cli/older_reports.h"
#include "checker/cli/verb_support.h"
#include "checker/entities/entity_check.h"
#include "checker/os/stack.h"
#include "checker/os/worker_pool.h"
#include "trace/value/digest.h"

namespace kelpie::cli {

namespace {

ci::Expected<CheckJob> MakeProjectJob(const ci::Project& project, const ci::ProjectCheck& check,
                                      const CheckArguments& command_line, const std::vector<std::string>& words) {
  std::vector<std::string> settings;
  for (const auto* table : {&check.settings, &project.reports}) {
    for (const ci::Setting& setting : *table) {
      // Each is parsed alone first, so that a bad value is reported at its own line.
      std::vector<std::string> alone = setting.arguments;
      if (setting.option == "--explored") alone.emplace_back("--coverage");
      if (auto parsed = ParseSettings<CheckArguments>(alone, ci::FileAndLine(project.file, setting.line)); !parsed)
        return tl::make_unexpected(parsed.error());
      if (!command_line.IsGiven(setting.option))
        settings.insert(settings.end(), setting.arguments.begin(), setting.arguments.end());
    }
  }
  settings.insert(settings.end(), words.begin(), words.end());
  auto arguments = ParseSettings<CheckArguments>(settings, ci::FileAndLine(project.file, check.line));
  if (!arguments) return tl::make_unexpected(arguments.error());
  auto traces = ci::ExpandTraces(project, check);
  if (!traces) return tl::make_unexpected(traces.error());
  if (traces->size() > 1 && !(*arguments)->entities->failures_file.empty())
    return ci::InputError(ci::FileAndLine(project.file, check.line), "write-failures takes one trace at a time");
  (*arguments)->traces = std::move(*traces);
  return CheckJob{.name = check.name, .arguments = std::move(*arguments), .digest = check.digest};
}

// --entity and --expect-violation need the result of the whole log, so one shard gets it.
bool IsSplitByEntity(const CheckArguments& arguments) {
  if (arguments.entities->key || arguments.expected_violation || arguments.check.maps.empty()) return false;
  bool is_declared = false;
  os::RunOnLargeStack([&] { is_declared = entities::IsDeclared(arguments.traces.front(), arguments.check); });
  return is_declared;
}

// A pipe cannot be read a second time, so it has the digest of an empty file.
std::string DigestOfModule(const std::string& file) {
  constexpr std::uint64_t kSizeMibMax = 1024;
  std::error_code ignored;
  const bool is_file = std::filesystem::is_regular_file(file, ignored);
  return trace::DigestOf(is_file ? ci::ReadInputFile(file, kSizeMibMax).value_or("") : "");
}

// The jobs are sized together, because the threads of one keep those before it from freeing their strings.
void ChooseThreads(std::span<CheckJob> jobs) {
  std::vector<std::string> traces;
  for (const CheckJob& job : jobs) traces.insert(traces.end(), job.traces.begin(), job.traces.end());
  bool has_later_threads = false;
  for (std::size_t i = jobs.size(); i-- > 0;) {
    CheckOptions& check = jobs[i].arguments->check;
    const bool is_given = jobs[i].arguments->IsGiven("--jobs");
    const bool has_several = jobs[i].traces.size() > 1;
    if (has_several && !is_given) check.jobs = DefaultJobCount(traces, check, {os::CoreCount(), os::MemoryBytesMax()});
    if (jobs[i].traces.size() == 1) {
      check.spec_jobs = is_given ? check.jobs : os::CoreCount();
      jobs[i].arguments->entities->jobs =
          is_given ? check.jobs : DefaultEntityJobCount(jobs[i].traces.front(), check, os::CoreCount());
    }
    const bool has_threads = has_several && check.jobs > 1;
    check.is_sole_user = !has_later_threads && !(has_threads && is_given);
    has_later_threads = has_later_threads || has_threads;
  }
}

}  // namespace

std::optional<int> CheckPlan::Read(const std::vector<std::string>& words, std::ostream& out, std::ostream& err) {
  auto arguments = std::make_unique<CheckArguments>();
  const std::optional<int> exit = arguments->Parse(words, out, err);
  if (arguments->traces.empty())
    project_file_ = arguments->project_file.empty() ? ci::FindProjectFile().value_or("") : arguments->project_file;
  if (exit != 0) RemoveOlderReports(words, project_file_, err);
  if (exit) return exit;
  ci::Expected<void> status;
  if (arguments->traces.empty()) {
    status = AddProjectJobs(*arguments, words);
  } else {
    jobs_.push_back({.arguments = std::move(arguments)});
  }
  if (status) status = SelectShard();
  if (!status) return ReportBadInput(status.error(), err);
  ChooseThreads(jobs_);
  return std::nullopt;
}

ci::Expected<void> CheckPlan::AddProjectJobs(const CheckArguments& command_line,
                                             const std::vector<std::string>& words) {
  if (project_file_.empty()) {
    return ci::InputError("kelpie check", "no TRACE is given, and there is no kelpie.toml in this folder or above it",
                          "name a trace, or a project file with --project; --help lists the options");
  }
  const auto project = ci::ReadProject(project_file_, ci::ProjectUse::kChecks, command_line.only);
  if (!project) return tl::make_unexpected(project.error());
  for (const ci::ProjectCheck& check : project->checks) {
    auto job = MakeProjectJob(*project, check, command_line, words);
    if (!job) return tl::make_unexpected(job.error());
    if (const std::string& file = job->arguments->entities->failures_file;
        !file.empty() && !command_line.IsGiven("--write-failures"))
      project_reports_.push_back(file);
    jobs_.push_back(std::move(*job));
  }
  for (const ci::Setting& setting : project->reports) {
    if (!command_line.IsGiven(setting.option))
      project_reports_.insert(project_reports_.end(), setting.paths.begin(), setting.paths.end());
  }
  return {};
}

ci::Expected<void> CheckPlan::SelectShard() {
  const auto [index, count] = shared().shard.value_or(CheckArguments::ShardChoice());
  std::size_t position = 0;
  std::size_t dealt_count = 0;
  for (CheckJob& job : jobs_) {
    job.is_split = count > 1 && IsSplitByEntity(*job.arguments);
    if (job.is_split) {
      job.arguments->entities->shard = index - 1;
      job.arguments->entities->shard_count = count;
    }
    for (const std::string& trace : job.arguments->traces) {
      ++position;
      if (!job.is_split && dealt_count++ % count != index - 1) continue;
      job.traces.push_back(trace);
      job.positions.push_back(position);
    }
  }
  if (index <= dealt_count || dealt_count < position) return {};
  const std::string all = std::to_string(position);
  return tl::make_unexpected("--shard " + std::to_string(index) + "/" + std::to_string(count) +
                             ": there is none of the " + all +
                             " traces in it, and nothing checked is no pass; use at most " + all + " shards");
}

void CheckPlan::CreateReportFolders() const { std::ranges::for_each(project_reports_, CreateFolderOfReport); }

std::optional<report::Shard> CheckPlan::DescribeShard(const std::vector<TraceResult>& results) const {
  const CheckArguments& first = *jobs_.front().arguments;
  if (!first.shard) return std::nullopt;
  report::Shard shard{
      .index = first.shard->index, .count = first.shard->count, .has_earlier_coverage = !first.covered_files.empty()};
  const auto add_file = [&shard](const std::string& file) {
    if (!file.empty() && !shard.file_digests.contains(file)) shard.file_digests[file] = DigestOfModule(file);
  };
  trace::Digest names;
  for (const CheckJob& job : jobs_) {
    shard.options.push_back((job.name.empty() ? "" : job.name + ": ") + "kelpie check" +
                            job.arguments->ResultOptions());
    if (job.arguments->check.is_coverage_joint) shard.required.push_back(job.name);
    if (job.is_split) shard.split.insert(shard.split.end(), job.positions.begin(), job.positions.end());
    shard.trace_count += job.arguments->traces.size();
    for (const std::string& trace : job.arguments->traces) names.Add(job.name + '\0' + trace + '\0');
    std::ranges::for_each(job.arguments->check.maps, add_file);
    std::ranges::for_each(job.arguments->explored_files, add_file);
    add_file(job.arguments->accepted_file);
  }
  shard.traces_digest = names.Text();
  for (const TraceResult& result : results) {
    add_file(result.spec_file);
    add_file(result.config_file);
    if (result.program) std::ranges::for_each(result.program->spec->module_files, add_file);
  }
  return shard;
}

}  // namespace kelpie::cli
