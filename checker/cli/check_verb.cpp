#include <algorithm>
#include <fstream>
#include <ostream>
#include <sstream>

#include "checker/cli/check_arguments.h"
#include "checker/cli/progress_display.h"
#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/os/result_folder.h"
#include "checker/os/stack.h"
#include "checker/report/json.h"
#include "checker/report/merged_coverage.h"
#include "checker/report/text.h"

namespace kelpie::cli {

namespace {

// The modules and default model files are not known yet; the plan recognizes them by their content.
void PlanCheckFiles(const CheckArguments& arguments, trace::io::OutputPlan& plan) {
  using Kind = trace::io::PlannedOutput::Kind;
  const CheckOptions& options = arguments.check;
  for (const std::string& trace : arguments.traces) plan.AddTraceInput(trace);
  for (const auto* paths : {&options.specs, &options.maps, &options.library}) {
    for (const std::string& path : *paths) plan.AddInput(path);
  }
  plan.AddInput(options.config);
  if (options.checkpoint.file.empty()) plan.AddInput(options.checkpoint.resume);
  plan.AddOutput({"--checkpoint", options.checkpoint.file, Kind::kReport, options.checkpoint.resume});
  plan.AddOutput({"--minimize", arguments.minimize.folder, Kind::kFolder});
  for (const trace::io::PlannedOutput& report : arguments.reports.outputs()) plan.AddOutput(report);
  for (const std::string& file : arguments.explored_files) plan.AddInput(file);
  for (const std::string& file : arguments.covered_files) plan.AddInput(file);
}

bool MayMinimize(const MinimizeOptions& options, std::ostream& err) {
  const std::string why = options.folder.empty() ? "" : os::WhyNotWritten(options.folder);
  if (!why.empty()) err << "--minimize: " << why << "; name a folder that is new or empty\n";
  return why.empty();
}

// Reads the files of --explored and --covered. Returns nothing after printing an error.
std::optional<report::OtherCoverage> ReadOtherCoverage(const CheckArguments& arguments, std::ostream& err) {
  report::OtherCoverage other;
  const auto read = [&](const std::vector<std::string>& files, const auto& add, const char* command) {
    return std::ranges::all_of(files, [&](const std::string& file) {
      const std::ifstream in(file);
      std::ostringstream text;
      text << in.rdbuf();
      const std::string problem = in.is_open() ? add(text.str(), other) : "cannot be read";
      if (!problem.empty()) err << file << ": " << problem << "; expected what `" << command << "` prints\n";
      return problem.empty();
    });
  };
  const bool has_explored =
      read(arguments.explored_files, &report::AddExploredPairs, "kelpie explore SPEC --coverage --json");
  const bool has_covered = read(arguments.covered_files, &report::AddCovered, "kelpie check ... --coverage --json");
  return has_explored && has_covered ? std::optional(std::move(other)) : std::nullopt;
}

Result<std::vector<TraceResult>> CheckWithProgress(const std::vector<std::string>& traces, CheckOptions options) {
  if (options.follow) return CheckTraces(traces, options);
  ProgressDisplay display(traces);
  options.progress = display.progress();
  return CheckTraces(traces, options);
}

// --at and --eval.
int PrintStates(const std::vector<TraceResult>& results, const CheckArguments& arguments, std::ostream& out,
                std::ostream& err) {
  for (const auto& report : arguments.reports.outputs())
    err << "warning: " << report.option << " is not written with --at\n";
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
    if (!c.program || c.frontier.empty()) {
      (arguments.is_json ? err : out) << report::CheckText(c);
      exit = 3;
      continue;
    }
    report::StatesAt& states = shown.emplace_back(report::StatesAt{&c});
    if (!arguments.expression.empty()) {
      auto values = Evaluate(c, arguments.expression, arguments.check);
      if (!values) return ReportError(values.error(), err);
      states.values = std::move(*values);
    }
    if (!arguments.is_json) out << report::StatesAtText(states);
  }
  if (arguments.is_json) out << report::StatesAtJson(shown, exit);
  return exit;
}

void PrintResults(const std::vector<TraceResult>& results, const CheckArguments& arguments,
                  const report::OtherCoverage& other, std::ostream& out) {
  std::optional<std::vector<report::MergedCoverage>> coverage;
  if (arguments.check.with_coverage) coverage = report::MergeCoverage(results, other);
  if (arguments.is_json) {
    out << report::CheckJson(results, coverage ? &*coverage : nullptr);
    return;
  }
  for (const TraceResult& c : results) out << report::CheckText(c) << report::UnseenText(c);
  out << report::VerdictsText(results);
  if (!coverage) return;
  for (const report::MergedCoverage& of_spec : *coverage) out << report::MergedCoverageText(of_spec);
}

// Minimizes the first violation. Returns 0 also if no small trace was found, since that changes no verdict.
int MinimizeFirst(const std::vector<TraceResult>& results, const CheckArguments& arguments, std::ostream& err) {
  const auto violation = std::ranges::find_if(results, CanMinimize);
  if (violation == results.end()) {
    err << "--minimize: no trace that can be read again is refused at an event\n";
    return 0;
  }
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

}  // namespace

int RunCheck(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  os::ExitOnStackOverflow();
  CheckArguments arguments;
  if (const auto exit = arguments.Parse(argc, argv, out, err)) return *exit;
  const auto plan = arguments.check.evaluation.outside.plan = std::make_shared<trace::io::OutputPlan>();
  PlanCheckFiles(arguments, *plan);  // with the traces of all shards
  if (!Succeeded(plan->Check(), err) || !MayMinimize(arguments.minimize, err) || !arguments.Finish(err)) return 3;
  const auto other_coverage = ReadOtherCoverage(arguments, err);
  ReportFiles files(arguments.reports);
  if (!other_coverage || !files.Open(err)) return 3;

  auto results = CheckWithProgress(arguments.traces, arguments.check);
  if (!results) return ReportError(results.error(), err);

  std::vector<int> exits;
  for (TraceResult& c : *results) {
    if (!c.spec_file.empty()) c.replay = arguments.ReplayCommand(c.trace);
    if (c.program) AddSpecInputs(*c.program, c.config_file, *plan);
    exits.push_back(report::ExitOf(c.result.verdict));
  }
  if (arguments.check.at > 0) return PrintStates(*results, arguments, out, err);
  PrintResults(*results, arguments, *other_coverage, out);
  out.flush();  // a report may go to the same file or terminal
  if (!Succeeded(plan->Check(), err)) return 3;
  if (!files.Write(*results, arguments.check, err)) exits.push_back(3);
  if (!arguments.minimize.folder.empty()) exits.push_back(MinimizeFirst(*results, arguments, err));
  return report::WorstExit(exits);
}

}  // namespace kelpie::cli
