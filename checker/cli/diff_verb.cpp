#include <algorithm>
#include <optional>
#include <ostream>

#include "checker/cli/deadline.h"
#include "checker/cli/diff_arguments.h"
#include "checker/cli/diff_project.h"
#include "checker/cli/older_reports.h"
#include "checker/cli/progress_display.h"
#include "checker/cli/report_files.h"
#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/diff/number_text.h"
#include "checker/diff/output/frame.h"
#include "checker/diff/output/open_json.h"
#include "checker/diff/output/output.h"
#include "checker/diff/sets/baseline.h"
#include "checker/diff/sets/run_set.h"
#include "checker/os/stack.h"
#include "checker/report/json.h"
#include "checker/report/text.h"
#include "checker/report/unknown_lines.h"
#include "trace/file/json_builder.h"
#include "trace/io/output_file.h"
#include "trace/value/text.h"

namespace kelpie::cli {

namespace {

// What a comparison prints and writes.
struct DiffOutput {
  int exit = 0;
  std::string text;
  trace::file::JsonBuilder json;  // an open object
  std::string html;
  std::string baseline;
};

tl::unexpected<Error> ErrorOf(diff::Failure failure) {
  failure.text.pop_back();
  return tl::unexpected<Error>({.message = std::move(failure.text), .code = std::move(failure.code)});
}

// Checks one run for its explorer. `at`: the last event that is checked; 0: all.
Result<TraceResult> CheckForPage(const diff::RunComparison& comparison, std::size_t side, CheckOptions options,
                                 std::uint64_t at) {
  options.specs = {comparison.specs.front().spec_file};
  options.page.is_wanted = true;
  options.page.run_count = 2;
  options.budget.repairs_max = 0;
  options.evaluation.print = nullptr;
  options.at = at;
  return CheckTraces({comparison.runs[side]}, options).map([](std::vector<TraceResult> all) {
    return std::move(all.front());
  });
}

Result<std::string> PageOfRuns(const diff::RunComparison& comparison, const CheckOptions& options) {
  constexpr std::uint64_t kLaterEventsMax = 100;
  diff::ExploredRuns runs;
  std::vector<TraceResult> results;
  for (std::size_t side = 0; side < 2; ++side) {
    const std::uint64_t event = diff::DivergingEvent(comparison.specs.front(), side);
    Result<TraceResult> c = CheckForPage(comparison, side, options, 0);
    if (c && c->run && comparison.has_divergence() && c->run->first_event > std::max<std::uint64_t>(event, 1))
      c = CheckForPage(comparison, side, options, event + kLaterEventsMax);
    if (!c) return tl::unexpected<Error>(c.error());
    runs[side] =
        c->run ? c->run
               : std::make_shared<const report::PackedRun>(report::PackedRun{.omission = report::CheckSummary(*c)});
    results.push_back(std::move(*c));
  }
  if (std::string error = FindExpressionError(results); !error.empty())
    return ErrorOf({"bad-expression", std::move(error)});
  return diff::RunsHtml(comparison, runs);
}

Result<DiffOutput> OutputOfRuns(const DiffArguments& arguments) {
  const Result<diff::RunComparison> comparison = DiffRuns(arguments.traces[0], arguments.traces[1], arguments.options);
  if (!comparison) return tl::unexpected<Error>(comparison.error());
  Result<std::string> page = arguments.html.empty() ? std::string() : PageOfRuns(*comparison, arguments.options.check);
  if (!page) return tl::unexpected<Error>(page.error());
  const int exit = comparison->exit_code();
  return DiffOutput{exit, diff::RunsText(*comparison), diff::OpenRunsJson(*comparison, exit), std::move(*page), ""};
}

Result<DiffOutput> OutputOfRevisions(const DiffArguments& arguments) {
  return DiffRevisions(arguments.revisions, arguments.traces, arguments.options)
      .map([&](const diff::RevisionComparison& comparison) {
        const int exit = comparison.exit_code();
        return DiffOutput{exit, diff::RevisionsText(comparison), diff::OpenRevisionsJson(comparison, exit),
                          arguments.html.empty() ? "" : diff::RevisionsHtml(comparison), ""};
      });
}

Result<DiffOutput> OutputOfSets(const DiffArguments& arguments) {
  const Result<Baseline> base = arguments.baseline.empty()
                                    ? MakeBaseline(arguments.base, arguments.options, arguments.head.size())
                                    : LoadBaseline(arguments.baseline);
  if (!base) return tl::unexpected<Error>(base.error());
  // A baseline keeps no doubts, so later comparisons would pass without them.
  const bool is_strict = arguments.options.check.is_strict;
  const int base_exit = trace::file::ExitWithWarnings(0, base->warnings, is_strict);
  const bool is_saved = !arguments.saved_baseline.empty() && base_exit == 0;
  const std::string baseline = is_saved ? diff::BaselineText(*base, arguments.options.check.shows_ignored) : "";
  const std::string saved_text =
      arguments.saved_baseline + (is_saved ? ": the baseline of " + trace::Counted(base->run_count, "run") + "\n"
                                           : ": not written, because the base is in doubt\n");
  if (arguments.head.empty()) {
    return DiffOutput{base_exit, saved_text + diff::NotesText({}, base->warnings, base_exit, is_strict),
                      diff::OpenSavedJson(*base, base_exit), "", baseline};
  }
  const bool is_unsaved = !arguments.saved_baseline.empty() && !is_saved;
  return DiffSets(*base, arguments.head, arguments.options).map([&](const diff::SetComparison& comparison) {
    const int exit = comparison.exit_code();
    return DiffOutput{exit, diff::SetsText(comparison, arguments.top) + (is_unsaved ? saved_text : ""),
                      diff::OpenSetsJson(comparison, exit), arguments.html.empty() ? "" : diff::SetsHtml(comparison),
                      baseline};
  });
}

// Also replaces each folder of runs by its runs. Modules and model files are recognized by their content.
diff::Result<void> PlanDiffFiles(DiffArguments& arguments) {
  trace::io::OutputPlan& plan = *arguments.plan;
  for (std::vector<std::string>* const paths :
       {&arguments.base, &arguments.head, &arguments.traces, &arguments.options.noise}) {
    if (arguments.mode != DiffArguments::Mode::kRuns) {
      diff::Result<std::vector<std::string>> runs = diff::ListRuns(*paths);
      if (!runs) return tl::unexpected<diff::Failure>(runs.error());
      *paths = std::move(*runs);
    }
    for (const std::string& run : *paths) plan.AddTraceInput(run);
  }
  plan.AddInput(arguments.baseline);
  plan.AddInput(arguments.options.accepted_file);
  plan.AddOutput({.option = "--save-json", .path = arguments.saved_json});
  plan.AddInput(arguments.options.check.config);
  plan.AddOutput({.option = "--html", .path = arguments.html});
  plan.AddOutput({.option = "--save-baseline", .path = arguments.saved_baseline});
  if (const trace::Status safe = plan.Check(); !safe.ok()) return diff::Fail(safe.error());
  return {};
}

// Two revisions list each trace that the time left undecided. The other comparisons need all runs whole.
Result<DiffOutput> CompareWithProgress(DiffArguments& arguments) {
  std::vector<std::string> runs = arguments.traces;
  for (const std::vector<std::string>* const set : {&arguments.base, &arguments.head, &arguments.options.noise})
    runs.insert(runs.end(), set->begin(), set->end());
  const Deadline deadline(arguments.seconds_max, arguments.options.check);
  using Mode = ProgressDisplay::Mode;
  ProgressDisplay display(runs, arguments.literal.is_json() ? Mode::kWithoutLines : Mode::kAll);
  arguments.options.progress_of = [&](const std::string& run) -> refine::SearchProgress* {
    const auto index = static_cast<std::size_t>(std::ranges::find(runs, run) - runs.begin());
    return index < runs.size() ? &display.progress()[index] : nullptr;
  };
  if (arguments.mode == DiffArguments::Mode::kRevisions) {
    arguments.options.check.progress = display.progress();
    return OutputOfRevisions(arguments);
  }
  Result<DiffOutput> output =
      arguments.mode == DiffArguments::Mode::kRuns ? OutputOfRuns(arguments) : OutputOfSets(arguments);
  if (!refine::TimeLimit::IsReached(&deadline.limit())) return output;
  return ErrorOf(
      {diff::DiffOptions::kOutOfTime, "inconclusive: " + deadline.limit().Reason() + "; " + display.Describe() + "\n"});
}

Result<DiffOutput> DiffAndWrite(DiffArguments& arguments) {
  if (diff::Result<void> planned = PlanDiffFiles(arguments); !planned) return ErrorOf(planned.error());
  trace::io::OutputFile html(arguments.html);
  trace::io::OutputFile baseline(arguments.saved_baseline);
  for (trace::io::OutputFile* const file : {&html, &baseline}) {
    const trace::Status prepared = file->path().empty() ? trace::Status() : file->Prepare();
    if (!prepared.ok()) return ErrorOf(diff::Fail(prepared.error()).value());
  }
  Result<DiffOutput> output = CompareWithProgress(arguments);
  if (!output) return output;
  trace::Status written = arguments.plan->Check();
  if (written.ok() && !html.path().empty()) written = html.Write(output->html);
  if (written.ok() && !output->baseline.empty()) written = baseline.Write(output->baseline);
  if (!written.ok()) return ErrorOf(diff::Fail(written.error()).value());
  return output;
}

// Adds the fields that `kelpie report` reads. `job` is null without a project file.
void AddReportFields(const DiffJob* job, DiffOutput& output) {
  trace::file::JsonBuilder& json = output.json;
  json.Key("summary").Text(output.text.substr(0, output.text.find('\n'))).Key("text").Text(output.text);
  if (job == nullptr) return;
  json.Key("name").Text(job->name).Key("inputs").Object().Key("entry").Text(job->inputs.entry).Key("files").Object();
  for (const auto& [name, digest] : job->inputs.files) json.Key(name).Text(digest);
  json.End().Key("absent").Array();
  for (const std::string& name : job->inputs.absent) json.Text(name);
  json.End().End();
}

Result<DiffOutput> DiffProject(const DiffArguments& command_line, const std::vector<std::string>& words) {
  ci::Expected<std::vector<DiffJob>> jobs = MakeDiffJobs(command_line, words);
  if (!jobs) return tl::unexpected<Error>({.message = jobs.error(), .code = "bad-project"});
  DiffOutput all;
  trace::file::JsonBuilder results;
  results.Array();
  for (DiffJob& job : *jobs) {
    job.arguments->options.on_loaded = [&](const tla::SourceMap& sources) {
      job.digests.AddSources(sources, job.inputs);
    };
    Result<DiffOutput> output = DiffAndWrite(*job.arguments);
    if (!output) return output;
    all.exit = report::WorstExit({all.exit, output->exit});
    all.text += (all.text.empty() ? "" : "\n") + job.name + ": " + output->text;
    AddReportFields(&job, *output);
    results.Raw(output->json.End().text());
  }
  all.json.Object().Key("format").Text(diff::kProjectFormat).Key("exit").Raw(std::to_string(all.exit));
  all.json.Key("diffs").Raw(results.End().text());
  return all;
}

// A comparison stops at the first unknown line, so a check lists those of all runs.
std::string UnknownLinesOfRuns(const DiffArguments& arguments) {
  CheckOptions options = arguments.options.check;
  if (arguments.mode == DiffArguments::Mode::kRevisions) options.specs = {arguments.revisions[1]};
  options.budget.repairs_max = 0;
  options.budget.time_limit = nullptr;  // it has ended with the comparison, as has the display of progress
  options.progress = {};
  options.evaluation.print = nullptr;
  const Result<std::vector<TraceResult>> results = CheckTraces(arguments.traces, options);
  return results ? report::UnknownLinesText(*results) : "";
}

int DiffAndPrint(DiffArguments& arguments, const std::vector<std::string>& words, std::ostream& out,
                 std::ostream& err) {
  using Mode = DiffArguments::Mode;
  if (arguments.mode == Mode::kLiteral)
    return arguments.literal.Run(arguments.traces[0], arguments.traces[1], out, err);
  Result<DiffOutput> output =
      arguments.mode == Mode::kProject ? DiffProject(arguments, words) : DiffAndWrite(arguments);
  if (output) {
    if (arguments.mode != Mode::kProject) AddReportFields(nullptr, *output);
    const std::string json = diff::CloseJson(output->json);
    out << (arguments.literal.is_json() ? json : output->text) << std::flush;
    const bool is_saved =
        arguments.saved_json.empty() || Succeeded(trace::io::OutputFile(arguments.saved_json).Write(json), err);
    return is_saved ? output->exit : 3;
  }
  const Error& error = output.error();
  if (error.kind != Error::Kind::kBadInput) return ReportError(error, err);
  err << error.message << "\n";
  if (error.code == "other-line") err << UnknownLinesOfRuns(arguments);
  const char* const format = arguments.mode == Mode::kRuns        ? diff::kRunsFormat
                             : arguments.mode == Mode::kRevisions ? diff::kRevisionsFormat
                                                                  : diff::kSetsFormat;
  if (arguments.literal.is_json()) out << diff::FailureJson(format, {error.code, error.message + "\n"});
  return error.code == diff::DiffOptions::kOutOfTime ? 2 : 3;
}

}  // namespace

int RunDiff(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  os::ExitOnStackOverflow();
  const std::vector<std::string> words(argv + 1, argv + argc);
  DiffArguments arguments;
  const std::optional<int> early_exit = arguments.Parse(words, out, err);
  if (early_exit != 0) RemoveOlderReports(words, "", err);
  return early_exit ? *early_exit : DiffAndPrint(arguments, words, out, err);
}

}  // namespace kelpie::cli
