#include <CLI/CLI.hpp>
#include <iostream>

#include "checker/cli/at_event.h"
#include "checker/cli/eval_options.h"
#include "checker/cli/explored_pairs.h"
#include "checker/cli/planned_files.h"
#include "checker/cli/report_files.h"
#include "checker/cli/search_options.h"
#include "checker/cli/trace_list.h"
#include "checker/cli/verbs.h"
#include "checker/load/spec_loading.h"
#include "checker/minimize/minimize.h"
#include "checker/os/result_folder.h"
#include "checker/os/shell_quote.h"
#include "checker/report/merged_coverage.h"
#include "checker/report/text.h"

namespace kelpie::cli {

namespace {

bool IsVacuous(const refine::CheckResult& r) {
  return !r.vacuity.unread_fields.empty() || !r.vacuity.never_taken.empty() || !r.vacuity.trivial_invariants.empty();
}

// The modules and default model files are not known yet; the plan recognizes them by their content.
void PlanCheckFiles(const std::vector<std::string>& traces, const driver::CheckOptions& options, const ReportFiles& reports,
                    const minimize::MinimizeOptions& minimize, trace::io::OutputPlan& plan) {
  using Kind = trace::io::PlannedOutput::Kind;
  for (const std::string& trace : traces) plan.AddTraceInput(trace);
  for (const auto* paths : {&options.specs, &options.maps, &options.library}) {
    for (const std::string& path : *paths) plan.AddInput(path);
  }
  plan.AddInput(options.config);
  const driver::CheckpointOptions& checkpoint = options.checkpoint;
  if (checkpoint.file.empty()) plan.AddInput(checkpoint.resume);
  plan.AddOutput({"--checkpoint", checkpoint.file, Kind::kReport, checkpoint.resume});
  plan.AddOutput({"--minimize", minimize.folder, Kind::kFolder});
  for (const trace::io::PlannedOutput& report : reports.outputs()) plan.AddOutput(report);
}

// The options of the evaluator that were given, for the command that repeats the check.
std::string EvalCommand(const CLI::App& app) {
  std::string command = app.count("--allow-exec") > 0 ? " --allow-exec" : "";
  for (const std::string name : {"--max-depth", "--max-set", "--max-text", "--max-exec", "--allow-write"}) {
    if (app.count(name) > 0) command += " " + name + " " + os::QuotePathForShell(app.get_option(name)->results().back());
  }
  return command;
}

void AddMinimizeOptions(CLI::App& app, minimize::MinimizeOptions& options) {
  app.add_option("--minimize", options.folder,
                 "a folder for the smallest trace found that is refused for the same reason as the first that violates")
      ->type_name("DIR");
  app.add_option("--minimize-events", options.events_max, "events up to the refused one that are held in memory")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  app.add_option("--minimize-tries", options.tries_max, "smaller traces to check; then the smallest so far is taken")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
}

bool MayMinimize(const minimize::MinimizeOptions& options, std::ostream& err) {
  if (options.folder.empty()) return true;
  const std::string why = os::WhyNotWritten(options.folder);
  if (!why.empty()) err << "--minimize: " << why << "; name a folder that is new or empty\n";
  return why.empty();
}

void MinimizeFirst(const std::vector<report::CheckCase>& cases, const driver::CheckOptions& check,
                   const minimize::MinimizeOptions& options, tla::SourceMap& sources, std::ostream& err) {
  for (const report::CheckCase& c : cases) {
    const bool is_refused = c.result.verdict == refine::Verdict::kViolates && c.result.failed_at &&
                            c.result.failed_at->index > 0 && c.trace != "-";
    if (!is_refused) continue;
    err << "minimized: " << minimize::Minimize(c, check, options, sources) << "\n";
    return;
  }
  err << "--minimize: no trace that can be read again is refused at an event\n";
}

}  // namespace

int RunCheck(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  CLI::App app{"Decides whether traces are behaviors of their specifications.", "kelpie check"};
  driver::CheckOptions options;
  bool is_json = false;
  bool is_strict = false;
  TraceList traces(app, options);
  auto* const specs =
      app.add_option("--spec", options.specs,
                     "specification file, or a folder: all in it that see an event; default: every spec that the trace "
                     "names, found beside it or shipped");
  app.add_flag("--all-specs", options.is_all_specs,
               "also those that refine one that the trace names: all beside the trace and all shipped ones that see an "
               "event")
      ->excludes(specs);
  app.add_option("--config", options.config, "model file; default: F.trace.cfg, else F.cfg beside the specification");
  AddLibraryOption(app, options.library);
  app.add_option("--map", options.maps,
                 "mapping module: extends a specification and says which action each event is (docs/mappings.md)")
      ->type_name("M.tla");
  SearchOptions search(app, options);
  const auto outside = AddEvalOptions(app, options.eval);
  app.add_flag("--strict", is_strict,
               "fields, actions or invariants that the trace does not exercise, and parts of it that were not read, "
               "are inconclusive");
  std::vector<std::string> explored_files;
  app.add_option("--explored", explored_files,
                 "with --coverage: what `explore --coverage --json` printed; pairs of actions that it met and no trace")
      ->type_name("FILE")
      ->needs("--coverage");
  std::vector<std::string> covered_files;
  app.add_option("--covered", covered_files,
                 "with --coverage: what `check --coverage --json` printed for other traces, to be added up with these")
      ->type_name("FILE")
      ->needs("--coverage");
  app.add_flag("--json", is_json, "one JSON object on standard output");
  ReportFiles files(app, options);
  const AtEvent at(app, options);
  minimize::MinimizeOptions small;
  AddMinimizeOptions(app, small);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error, out, err) == 0 ? 0 : 3;
  }
  outside->plan = std::make_shared<trace::io::OutputPlan>();
  trace::io::OutputPlan& plan = *outside->plan;
  PlanCheckFiles(traces.all(), options, files, small, plan);  // the traces of all shards
  for (const std::string& file : explored_files) plan.AddInput(file);
  for (const std::string& file : covered_files) plan.AddInput(file);
  if (!Succeeded(plan.Check(), err) || !MayMinimize(small, err)) return 3;
  if (!traces.Finish(err) || !search.Finish(err) || !at.Finish(err)) return 3;
  options.eval.outside = std::make_shared<os::ProcessOutside>(*outside);
  const auto explored = ReadExploredPairs(explored_files, err);
  const auto covered = ReadCovered(covered_files, err);
  if (!explored || !covered || !files.Open(err)) return 3;
  const auto command_of = [&](const std::string& trace) {
    std::string command = "kelpie check " + os::QuotePathForShell(trace);
    for (const std::string& spec : options.specs) command += " --spec " + os::QuotePathForShell(spec);
    if (options.is_all_specs) command += " --all-specs";
    if (!options.config.empty()) command += " --config " + os::QuotePathForShell(options.config);
    for (const std::string& folder : options.library) command += " --library " + os::QuotePathForShell(folder);
    for (const std::string& map : options.maps) command += " --map " + os::QuotePathForShell(map);
    return command + search.Command() + EvalCommand(app);
  };
  std::vector<report::CheckCase> cases = traces.Check(command_of);
  tla::SourceMap sources;  // of what is read from here on
  if (at.is_wanted()) {
    for (const auto& report : files.outputs()) err << "warning: " << report.option << " is not written with --at\n";
    if (!small.folder.empty()) err << "warning: --minimize is not written with --at\n";
    return at.Show(cases, sources, is_json, out, err);
  }
  for (report::CheckCase& c : cases) {
    if (is_strict && c.result.verdict == refine::Verdict::kConforms && IsVacuous(c.result)) {
      c.result.verdict = refine::Verdict::kInconclusive;
      c.result.limit = refine::LimitReached{"vacuity", 0, "without --strict"};
    }
  }
  if (is_json) {
    const bool with_coverage = options.eval.counts_truths;
    out << report::CheckToJson(cases,
                               with_coverage ? report::CoverageToJson(cases, *explored, *covered) : report::Json())
               .dump(2, ' ', false, report::Json::error_handler_t::replace)
        << "\n";
  } else {
    for (const report::CheckCase& c : cases) out << report::CheckText(c) << report::UnseenText(c);
    out << report::VerdictsText(cases);
    if (options.eval.counts_truths) {
      for (const auto& coverage : report::MergeCoverage(cases, *explored, *covered))
        out << report::MergedCoverageText(coverage);
    }
  }
  std::vector<int> exits;
  for (const report::CheckCase& c : cases) exits.push_back(report::ExitOf(c.result.verdict));
  out.flush();  // a report may go to the same file or terminal
  for (const report::CheckCase& c : cases) {
    if (c.program) AddSpecInputs(*c.program, c.config_file, plan);
  }
  if (!Succeeded(plan.Check(), err)) return 3;
  if (!files.Write(cases, err)) exits.push_back(3);
  if (!small.folder.empty()) MinimizeFirst(cases, options, small, sources, err);
  return report::WorstExit(exits);
}

}  // namespace kelpie::cli
