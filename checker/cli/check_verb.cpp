#include <algorithm>
#include <filesystem>
#include <iterator>
#include <ostream>
#include <stdexcept>

#include "checker/base/assert.h"
#include "checker/ci/formats.h"
#include "checker/ci/project_results.h"
#include "checker/cli/check_plan.h"
#include "checker/cli/deadline.h"
#include "checker/cli/progress_display.h"
#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/os/interrupt.h"
#include "checker/os/result_folder.h"
#include "checker/os/stack.h"
#include "checker/report/expected_violation.h"
#include "checker/report/json.h"
#include "checker/report/merged_coverage.h"
#include "checker/report/required_coverage.h"
#include "checker/report/text.h"
#include "checker/report/unknown_lines.h"
#include "trace/file/log/related_logs.h"

namespace kelpie::cli {

namespace {

// The modules and default model files are not known yet; no output replaces such a file.
void PlanCheckInputs(const CheckArguments& arguments, trace::io::OutputPlan& plan) {
  const CheckOptions& options = arguments.check;
  for (const std::string& trace : arguments.traces) plan.AddTraceInput(trace);  // of all shards
  for (const auto* paths : {&options.specs, &options.maps, &options.library}) {
    for (const std::string& path : *paths) plan.AddInput(path);
  }
  plan.AddInput(options.config);
  plan.AddInput(arguments.base_coverage);
  plan.AddInput(arguments.accepted_file);
  if (options.checkpoint.file.empty()) plan.AddInput(options.checkpoint.resume);
  for (const std::string& file : arguments.explored_files) plan.AddInput(file);
  for (const std::string& file : arguments.covered_files) plan.AddInput(file);
}

std::vector<trace::io::PlannedOutput> ReportsOf(const CheckArguments& arguments) {
  std::vector<trace::io::PlannedOutput> reports = arguments.reports.outputs();
  std::ranges::move(arguments.ci_outputs.outputs(), std::back_inserter(reports));
  return reports;
}

std::shared_ptr<trace::io::OutputPlan> PlanCheckFiles(CheckPlan& work) {
  using Kind = trace::io::PlannedOutput::Kind;
  auto plan = std::make_shared<trace::io::OutputPlan>();
  plan->AddInput(work.project_file());
  for (CheckJob& job : work.jobs()) {
    PlanCheckInputs(*job.arguments, *plan);
    job.arguments->check.evaluation.outside.plan = plan;
  }
  const CheckArguments& arguments = work.shared();
  plan->AddOutput({"--checkpoint", arguments.check.checkpoint.file, Kind::kReport, arguments.check.checkpoint.resume});
  for (const CheckJob& job : work.jobs())
    plan->AddOutput({"--write-failures", job.arguments->entities->failures_file, Kind::kReport});
  plan->AddOutput({"--partition", arguments.entities->partition_file, Kind::kReport});
  plan->AddOutput({"--minimize", arguments.minimize.folder, Kind::kFolder});
  for (const trace::io::PlannedOutput& report : ReportsOf(arguments)) plan->AddOutput(report);
  return plan;
}

bool MayMinimize(const MinimizeOptions& options, std::ostream& err) {
  const std::string why = options.folder.empty() ? "" : os::WhyNotWritten(options.folder);
  if (!why.empty()) err << "--minimize: " << why << "; name a folder that is new or empty\n";
  return why.empty();
}

struct Findings {
  std::vector<TraceResult> results;
  std::optional<std::vector<report::MergedCoverage>> coverage;
  std::ostream* early_out = nullptr;  // gets the beginning of the text before repairs are searched for; may be null
  std::string printed = {};           // there
  std::optional<ci::InputDigests> digests = {};  // of a project
};

Result<std::vector<TraceResult>> CheckWithProgress(const std::vector<std::string>& traces,
                                                   const CheckArguments& arguments, Findings& findings) {
  CheckOptions options = arguments.check;
  Deadline deadline(arguments.seconds_max, options);
  using Mode = ProgressDisplay::Mode;
  const Mode mode = arguments.is_json ? Mode::kWithoutLines : Mode::kAll;
  ProgressDisplay display(traces, options.follow ? Mode::kNotices : mode);
  options.progress = display.progress();
  if (options.follow && !options.progress.empty()) deadline.StopIfStuckAfterSignal(options.progress.front());
  if (findings.early_out != nullptr && traces.size() == 1) {
    options.before_repairs = [&](std::span<const TraceResult> results) {
      if (results.size() > 1) return;  // the passes come first
      display.Erase();
      findings.printed = report::TextBeforeRepairs(results.front());
      *findings.early_out << findings.printed << std::flush;
    };
  }
  return CheckTraces(traces, options);
}

report::ProjectInputs DescribeInputs(const TraceResult& c, const CheckJob& job, ci::InputDigests& digests) {
  std::vector<std::string> paths = job.arguments->check.maps;
  paths.insert(paths.end(), {c.trace, c.spec_file, c.config_file, job.arguments->accepted_file});
  report::ProjectInputs inputs = digests.Describe(job.digest, paths);
  if (c.sources) digests.AddSources(*c.sources, inputs);
  return inputs;
}

// `logs/*.log` and `app.log*` make each file a run of its own, which lacks the steps of the others.
void SuggestFolder(const std::vector<std::string>& traces, const std::vector<TraceResult>& results, std::ostream& err) {
  const std::filesystem::path folder = std::filesystem::path(traces.front()).parent_path();
  const auto is_log_there = [&](const std::filesystem::path& trace) {
    return trace.extension() == ".log" && trace.parent_path() == folder;
  };
  const auto violates = [](const TraceResult& c) { return c.result.verdict == refine::Verdict::kViolates; };
  const auto violation_count = std::ranges::count_if(results, violates);
  if (traces.size() < 2 || violation_count == 0) return;
  const auto is_part_there = [&, log = trace::file::LogNameOf(traces.front())](const std::filesystem::path& trace) {
    return trace.parent_path() == folder && trace::file::LogNameOf(trace.string()) == log;
  };
  const bool are_processes = violation_count > 1 && std::ranges::all_of(traces, is_log_there);
  if (!are_processes && !std::ranges::all_of(traces, is_part_there)) return;
  err << "note: each file was checked as a run of its own; if they are the logs of one run, name their folder\n";
}

std::string FolderOf(const std::filesystem::path& file) {
  return file.has_parent_path() ? file.parent_path().string() : ".";
}

// After a resume the lines may be in a rotated part of the trace, or in several parts, which their folder joins.
std::string TraceWithLines(const report::EntityExample& example, const std::string& trace) {
  std::error_code ignored;
  if (example.lines.empty() || !std::filesystem::is_regular_file(trace, ignored)) return trace;
  const std::filesystem::path first = example.lines.front().file;
  if (!std::filesystem::is_regular_file(first, ignored)) return trace;
  if (first == example.lines.back().file)
    return std::filesystem::equivalent(first, trace, ignored) ? trace : first.string();
  return FolderOf(first);
}

void AddEntityReplays(const CheckArguments& arguments, TraceResult& c) {
  report::EntityReport entities = *c.entities;
  // EntityStart may count the lines of the earlier parts.
  const bool needs_all_parts = entities.has_start &&
                               (arguments.check.follow || !arguments.check.checkpoint.resume.empty()) &&
                               !trace::file::FindOlderParts(c.trace).empty();
  for (report::EntityCause& cause : entities.causes) {
    const std::string trace = needs_all_parts ? FolderOf(c.trace) : TraceWithLines(cause.example, c.trace);
    cause.example.check.replay = arguments.ReplayCommand(trace, cause.example.key);
  }
  c.entities = std::make_shared<const report::EntityReport>(std::move(entities));
}

// Appends the results of a job. Returns 0, or the exit code of an error that it has printed.
int RunJob(const CheckJob& job, const report::OtherCoverage& other, Findings& findings, std::ostream& err) {
  const CheckArguments& arguments = *job.arguments;
  if (arguments.check.with_coverage && !findings.coverage) findings.coverage.emplace();
  if (job.traces.empty()) return 0;
  if (arguments.check.follow) {
    arguments.entities->on_failure = [&err](const report::EntityFailure& failure) {
      err << report::EntityFailureText(failure) << "\n" << std::flush;
    };
  }
  auto results = CheckWithProgress(job.traces, arguments, findings);
  if (!results) return ReportError(results.error(), err);
  for (TraceResult& c : *results) {
    c.name = job.name;
    c.position = job.positions[c.position - 1];
    if (!c.spec_file.empty()) c.replay = arguments.ReplayCommand(c.trace);
    if (c.entities) AddEntityReplays(arguments, c);
    if (c.entities && !c.entities->causes.empty() && arguments.IsGiven("--keep-going"))
      err << "note: with Entities, --keep-going changes nothing; each entity is checked up to its first failure\n";
    if (c.program) AddSpecInputs(*c.program, c.config_file, *arguments.check.evaluation.outside.plan);
    if (findings.digests) c.inputs = DescribeInputs(c, job, *findings.digests);
  }
  if (!arguments.expected_violation) SuggestFolder(job.traces, *results, err);
  if (arguments.expected_violation && arguments.check.at == 0)
    *results = report::WithExpectedViolation(std::move(*results), *arguments.expected_violation);
  if (arguments.check.with_coverage)
    std::ranges::move(report::MergeCoverage(*results, other), std::back_inserter(*findings.coverage));
  std::ranges::move(*results, std::back_inserter(findings.results));
  return 0;
}

// A shard has only some of the traces, so the requirement is left to `kelpie report`.
void RequireCoverage(CheckPlan& work, std::vector<TraceResult>& results, std::ostream& err) {
  std::vector<report::TraceCoverage> traces;
  for (const TraceResult& c : results) {
    if (std::ranges::find(work.jobs(), c.name, &CheckJob::name)->arguments->check.is_coverage_joint)
      traces.push_back(report::TraceCoverage::Of(c));
  }
  if (!work.shared().shard) {
    std::ranges::move(report::FindUncovered(traces), std::back_inserter(results));
  } else if (!traces.empty()) {
    err << "note: a shard does not decide --require-coverage; `kelpie report` does, for all shards together\n";
  }
}

// Returns false after printing an error.
bool CompareCoverage(const CheckArguments& arguments, const std::vector<report::TraceCoverage>& base,
                     std::vector<TraceResult>& results, std::ostream& err) {
  if (base.empty()) return true;
  if (arguments.shard) {
    err << "note: a shard does not decide --base-coverage; give the option to `kelpie report`\n";
    return true;
  }
  std::vector<report::TraceCoverage> traces;
  for (const TraceResult& c : results) {
    if (c.position > 0) traces.push_back(report::TraceCoverage::Of(c));  // a gap in coverage is of no trace
  }
  auto lost = report::FindLostCoverage(std::move(traces), base);
  if (lost) std::ranges::move(*lost, std::back_inserter(results));
  if (!lost) err << ci::kOtherBaseError << "\n";
  return lost.has_value();
}

// --at and --eval.
int PrintStates(const std::vector<TraceResult>& results, const CheckArguments& arguments, std::ostream& out,
                std::ostream& err) {
  for (const auto& report : ReportsOf(arguments)) err << "warning: " << report.option << " is not written with --at\n";
  if (!arguments.minimize.folder.empty()) err << "warning: --minimize is not written with --at\n";
  std::vector<report::StatesAt> shown;
  int exit = 0;
  for (const TraceResult& c : results) {
    const std::uint64_t event_count = c.result.event_count + c.result.ignored_count;
    if (c.result.verdict == Verdict::kConforms && event_count < c.at) {
      err << "--at " << c.at << ": " << c.trace << " has " << event_count
          << (event_count == 1 ? " event\n" : " events\n");
      exit = 3;
      continue;
    }
    // After a limit or an error, the search has the states of an earlier event.
    const bool is_decided = c.result.verdict == Verdict::kConforms || c.result.verdict == Verdict::kViolates;
    const bool is_stopped = !is_decided && c.result.failed_at;
    if (!c.program || c.frontier.empty() || is_stopped) {
      (arguments.is_json ? err : out) << report::CheckText(c);
      exit = std::max(exit, c.result.verdict == Verdict::kInconclusive ? 2 : 3);
      continue;
    }
    const std::vector<std::string>& expressions = arguments.check.page.expressions;
    const auto show = [&](report::StatesAt states, const std::string& label) {
      if (!arguments.is_json) out << label << report::StatesAtText(states);
      shown.push_back(std::move(states));
    };
    if (expressions.empty()) show({&c}, "");
    for (const std::string& expression : expressions) {
      auto values = EvaluateAndExplain(c, expression, arguments.check);
      if (!values) return ReportError(values.error(), err);
      show(std::move(*values), expressions.size() > 1 ? expression + " in " : "");
    }
  }
  if (arguments.is_json) out << report::StatesAtJson(shown, exit);
  (arguments.is_json ? err : out) << report::UnknownLinesText(results);
  return exit;
}

std::string FindingsText(const Findings& findings) {
  std::string text = report::ChecksText(findings.results);
  KELPIE_ASSERT(text.starts_with(findings.printed), "repairs change nothing that precedes them");
  text.erase(0, findings.printed.size());
  if (!findings.coverage) return text;
  for (const report::MergedCoverage& of_spec : *findings.coverage) text += report::MergedCoverageText(of_spec);
  return text;
}

// Prints the results and writes the reports. Returns whether all were written, or nothing if one of them turns out to
// be an input.
std::optional<bool> ReportFindings(Findings& findings, CheckPlan& work, ReportFiles& files, std::ostream& out,
                                   std::ostream& err) {
  CheckArguments& arguments = work.shared();
  CiOutputs& outputs = arguments.ci_outputs;
  const bool is_project = !work.project_file().empty();
  const bool needs_model = is_project || outputs.is_wanted();
  std::string json;
  if (needs_model || arguments.is_json) {
    const std::optional<report::Shard> shard = work.DescribeShard(findings.results);
    json = report::CheckJson(findings.results, findings.coverage ? &*findings.coverage : nullptr,
                             shard ? &*shard : nullptr);
  }
  // The reports are written from the JSON, as `kelpie report` writes them.
  const ci::Expected<ci::Model> model = needs_model ? ci::ReadModel(json, outputs.root()) : ci::Model();
  if (!model) throw std::logic_error("the result of the check cannot be read back: " + model.error());
  out << (arguments.is_json ? json
                            : outputs.ForLog(is_project ? ci::TextSummary(*model) : FindingsText(findings), *model));
  out.flush();  // a report may go to the same file or terminal
  (arguments.is_json ? err : out) << report::UnknownLinesText(findings.results) << std::flush;
  if (!Succeeded(arguments.check.evaluation.outside.plan->Check(), err)) return std::nullopt;
  const bool are_files_written = files.Write(findings.results, arguments.check, err);
  return outputs.Write(*model, json, err) && are_files_written;
}

// Minimizes the first violation. Returns 0 also if no small trace was found, since that changes no verdict.
int MinimizeFirst(const std::vector<TraceResult>& results, std::span<const CheckJob> jobs, std::ostream& err) {
  const auto violation = std::ranges::find_if(results, CanMinimize);
  if (violation == results.end()) {
    const bool has_entities = std::ranges::any_of(results, [](const TraceResult& c) { return c.entities != nullptr; });
    err << (has_entities
                ? "--minimize does not apply to a mapping that defines Entities; each example is the shortest "
                  "of its cause, and --entity KEY checks one entity\n"
                : "--minimize wrote nothing: it needs a trace file that has the verdict `violates` at an event\n");
    return 0;
  }
  const CheckArguments& arguments = *std::ranges::find(jobs, violation->name, &CheckJob::name)->arguments;
  const auto small = Minimize(*violation, arguments.check, arguments.minimize);
  if (!small && small.error().kind != Error::Kind::kBadInput) return ReportError(small.error(), err);
  if (!small) {
    err << "minimized: " << small.error().message << "\n";
    return 0;
  }
  err << "minimized: " << small->kept_count << " of " << small->event_count << " events, ";
  if (arguments.check.maps.empty())
    err << small->facts_left_out << " observed places and " << small->arguments_left_out << " arguments left out, ";
  err << "refused for the same reason, in " << arguments.minimize.folder << " (" << small->tries << " tries)"
      << (small->is_out_of_tries ? "; a higher --minimize-tries may leave out more\n" : "\n");
  return 0;
}

int RunPlan(CheckPlan& work, Findings& findings, std::ostream& out, std::ostream& err) {
  CheckArguments& arguments = work.shared();
  if (!arguments.check.page.expressions.empty() && !arguments.check.page.is_wanted && arguments.check.at == 0)
    return ReportBadInput("--eval needs --at N for one event, or --html FILE for all", err);
  if (!Succeeded(PlanCheckFiles(work)->Check(), err) || !MayMinimize(arguments.minimize, err)) return 3;
  work.CreateReportFolders();
  std::vector<report::OtherCoverage> other_coverage;
  for (const CheckJob& job : work.jobs()) {
    auto other = ReadOtherCoverage(job.arguments->explored_files, job.arguments->covered_files, err);
    if (!other) return 3;
    other_coverage.push_back(std::move(*other));
  }
  const auto base = arguments.base_coverage.empty() ? std::vector<report::TraceCoverage>()
                                                    : ci::ReadTraceCoverage(arguments.base_coverage);
  if (!base) return ReportBadInput(base.error(), err);
  for (const CheckJob& job : work.jobs()) job.arguments->check.has_base_coverage = !base->empty();
  ReportFiles files(arguments.reports);
  if (!files.Open(err) || !arguments.ci_outputs.Open(err)) return 3;

  if (!work.project_file().empty()) findings.digests.emplace(work.project_file());
  const bool is_plain_text =
      !arguments.is_json && arguments.check.at == 0 && work.project_file().empty() && !arguments.ci_outputs.wraps_log();
  if (is_plain_text && work.jobs().size() == 1 && !arguments.expected_violation) findings.early_out = &out;
  for (std::size_t i = 0; i < work.jobs().size(); ++i) {
    if (const int exit = RunJob(work.jobs()[i], other_coverage[i], findings, err); exit != 0) return exit;
  }
  if (arguments.check.at > 0) return PrintStates(findings.results, arguments, out, err);
  RequireCoverage(work, findings.results, err);
  if (!CompareCoverage(arguments, *base, findings.results, err)) return 3;
  const std::optional<bool> is_written = ReportFindings(findings, work, files, out, err);
  if (!is_written) return 3;
  std::vector<int> exits = {*is_written ? 0 : 3};
  for (const TraceResult& c : findings.results) exits.push_back(report::ExitOf(c.result.verdict));
  if (!arguments.minimize.folder.empty()) exits.push_back(MinimizeFirst(findings.results, work.jobs(), err));
  return report::WorstExit(exits);
}

}  // namespace

int RunCheck(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  os::ExitOnStackOverflow();
  CheckPlan work;
  Findings findings;
  const std::optional<int> early_exit = work.Read({argv + 1, argv + argc}, out, err);
  return early_exit ? *early_exit : RunPlan(work, findings, out, err);
}

}  // namespace kelpie::cli
