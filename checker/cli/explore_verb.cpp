#include <unistd.h>

#include <algorithm>
#include <ostream>

#include "checker/cli/older_reports.h"
#include "checker/cli/tlc_options.h"
#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/driver/settings.h"
#include "checker/explore/step_instances.h"
#include "checker/os/stack.h"
#include "checker/report/coverage.h"
#include "checker/report/graph.h"
#include "checker/report/json.h"
#include "checker/report/junit.h"
#include "checker/report/stuck.h"
#include "checker/report/text.h"
#include "checker/tlc/trace_files.h"
#include "trace/cli/strict.h"
#include "trace/io/output_file.h"
#include "trace/value/text.h"

namespace kelpie::cli {

namespace {

struct ExploreArguments {
  SpecOptions spec;
  ExploreOptions explore;
  std::string deadlock;
  std::string workers = "1";
  std::uint64_t memory_mib = 0;
  std::string inductive;
  std::string graph_form;
  std::string graph_file;
  std::string junit;
  std::string html;
  tlc::TraceFileOptions traces;
  std::string dumped_trace;
  bool has_run_folder = false;  // the checkpoint goes to a folder that is made when it is needed
  bool is_json = false;
  bool only_changes = false;

  [[nodiscard]] bool is_graph_on_out() const { return !graph_form.empty() && graph_file.empty(); }
};

// 0 stands for auto.
std::optional<std::size_t> ReadWorkerCount(const std::string& text) {
  if (text == "auto") return 0;
  std::size_t count = 0;
  const bool is_valid = trace::ParseNumber(text, count) && count >= 1 && count <= 256;
  return is_valid ? std::optional(count) : std::nullopt;
}

void AddExploreOptions(trace::options::Command& command, ExploreArguments& o) {
  command.BeginGroup("Common options");
  command.Add("SPEC", o.spec.file, "the specification").ValueName("FILE").Required();
  command
      .Add("--config", o.spec.config,
           "the model file, or a .tla file with a CONFIG section (default: F.cfg beside F.tla)")
      .ValueName("FILE");
  command.Add("--workers", o.workers, "threads to use; auto: one for each processor. The result is the same")
      .Check([](const std::string& text) {
        return ReadWorkerCount(text) ? "" : text + " is neither auto nor a number from 1 to 256";
      })
      .ValueName("N|auto")
      .ShowDefault();
  command.Add("--deadlock", o.deadlock, "whether a deadlock is a violation (default: as the model file says, else on)")
      .OneOf({"on", "off"});
  command.Add("--simulate", o.explore.behavior_count, "check N random behaviors instead of all states")
      .ValueName("N")
      .AtLeastOne();
  command
      .Add("--depth", o.explore.depth_max,
           "stop after N levels, as inconclusive; with --simulate, the length of a behavior (default: 100)")
      .ValueName("N")
      .AtLeastOne();
  command.AddFlag("--continue", o.explore.continues, "continue after a violation, and count how often each occurs");
  command.AddFlag("--coverage", o.explore.with_coverage,
                  "print how often each action was taken, and the conditions that were never true");
  AddJsonOption(command, o.is_json);

  command.BeginGroup("What to check");
  AddConstantOption(command, o.spec.constants);
  AddLibraryOption(command, o.spec.library);
  command.AddOffFlag("--skip-liveness", o.explore.check_liveness, "do not check liveness properties");
  command
      .Add("--inductive", o.inductive,
           "instead of exploring, check that the conjunction of these predicates is an inductive invariant (default: "
           "all invariants)")
      .ValueName("P1,P2")
      .OptionalValue();
  command
      .AddFlag("--strict", o.explore.is_strict,
               "look for advice, such as on a vacuous invariant, and report inconclusive if there is any")
      .Excludes("--inductive");
  trace::cli::AddAcceptDoubtOption(command, o.explore.accepted_doubts);
  command.AddFlag("--refine-all", o.explore.refine_all,
                  "for a specification that follows a log: check action properties also on behaviors that do not "
                  "match the whole log");
  command
      .Add("--generate", o.explore.behavior_count, "like --simulate, for specifications that need TLC's -generate mode")
      .ValueName("N")
      .AtLeastOne()
      .Excludes("--simulate");
  command.Add("--load-trace", o.traces.loaded.path, "check only the behavior in this file of --dump-trace or of TLC")
      .ValueName("FILE")
      .Excludes("--simulate")
      .Excludes("--generate");
  command.Add("--seed", o.explore.seed, "seed of the first random behavior and of random operators").ShowDefault();

  command.BeginGroup("Reports");
  command.AddFlag("--difftrace", o.only_changes, "print only the changed variables in a counterexample");
  command.Add("--junit", o.junit, "also write the results as JUnit XML").ValueName("FILE");
  command.Add("--html", o.html, "also write an HTML report").ValueName("FILE");
  command
      .Add("--eval", o.explore.stuck.expressions,
           "show this expression in the stuck state, or in each state of a counterexample")
      .ValueName("EXPR");
  command
      .Add("--cursor", o.explore.stuck.cursor,
           "the position in the log, if a trace specification has several candidates")
      .ValueName("EXPR");
  command.Add("--dump-graph", o.graph_form, "write the state graph to standard output or to --out")
      .OneOf({"dot", "json"})
      .Excludes("--simulate");
  command.Add("--out", o.graph_file, "the file for --dump-graph").ValueName("FILE").Needs("--dump-graph");

  command.Add("--dump-trace", o.dumped_trace, "write the counterexample in TLC's JSON").ValueName("FILE");

  command.BeginGroup("Long runs");
  command
      .Add("--progress", o.explore.progress_seconds,
           "seconds between two lines of progress on standard error; 0: none (default: 2 on a terminal, else 10)")
      .ValueName("SECONDS")
      .NonNegative();
  command.Add("--checkpoint", o.explore.checkpoint.file, "save the search periodically, at a limit, and on SIGINT")
      .ValueName("FILE");
  command.Add("--checkpoint-every", o.explore.checkpoint.seconds, "seconds between two checkpoints")
      .Needs("--checkpoint")
      .NonNegative()
      .ShowDefault();
  command.Add("--resume", o.explore.checkpoint.resume, "continue from a checkpoint").ValueName("FILE");

  command.BeginGroup("Limits");
  command.Add("--max-states", o.explore.states_max, "distinct states; beyond a limit the result is inconclusive")
      .AtLeastOne();
  command.Add("--max-memory", o.memory_mib, "MiB for the search (default: half of the machine's memory)")
      .Range(1, std::int64_t{1} << 30)
      .ValueName("MIB");
  command
      .Add("--spill", o.explore.spill_directory,
           "to stay within --max-memory, keep states and values in files in this folder")
      .ValueName("DIR")
      .ExistingDirectory()
      .Needs("--max-memory");
  command.Add("--max-tableau", o.explore.liveness.tableau_max, "nodes of the tableau of one liveness property")
      .AtLeastOne()
      .ShowDefault();
  command.Add("--max-explain", o.explore.stuck.work_max, "evaluation steps for explaining a deadlock or a stuck log")
      .AtLeastOne()
      .ShowDefault();

  AddEvaluationOptions(command, o.explore.evaluation);
  AddNoCachesOption(command, o.explore.evaluation);
  command.BeginGroup("Help");
  command.SetShortHelp({"--config", "--constant", "--workers", "--deadlock", "--simulate", "--depth", "--continue",
                        "--coverage", "--strict", "--json"});
  command.SetExamples({
      {"kelpie explore Queue.tla", "Check all reachable states of the model in Queue.cfg."},
      {"kelpie explore Queue.tla --config Large.cfg --workers auto", "Check another model on all processors."},
      {"kelpie explore Queue.tla --simulate 1000 --depth 50", "Check 1000 random behaviors of up to 50 states."},
      {"kelpie explore Queue.tla --inductive TypeOK,Safe", "Check that TypeOK /\\ Safe is an inductive invariant."},
      {"kelpie explore -workers 4 -deadlock Queue", "Use a TLC command line."},
  });
}

// The options of TLC that have no flag of their own. Requires: the flags were parsed.
void ApplyTlcOptions(TlcOptions& translated, ExploreArguments& o) {
  const tlc::CommandLine& line = translated.line;
  o.spec.file = tlc::CompleteFileName(o.spec.file, ".tla");
  if (!o.spec.config.empty()) o.spec.config = tlc::CompleteFileName(o.spec.config, ".cfg");
  for (std::string& folder : tlc::LibraryOf(line)) o.spec.library.push_back(std::move(folder));
  o.explore.tlc = {.properties = tlc::PropertiesOf(line), .has_coverage = o.explore.with_coverage};
  if (!o.dumped_trace.empty()) o.traces.dumped.push_back({"json", o.dumped_trace});
  tlc::CreateDumpFolder(line);
  const bool is_search = o.explore.behavior_count == 0 && o.traces.loaded.path.empty() && !o.explore.with_coverage;
  if (line.Has("-recover") || (line.Has("-checkpoint") && is_search)) {
    o.explore.checkpoint = tlc::CheckpointsOf(line);
    o.has_run_folder = true;
  } else if (line.Has("-checkpoint")) {
    translated.ignored.emplace_back("-checkpoint");
  }
}

std::optional<int> ParseExploreArguments(trace::options::Command& command, int argc, const char* const* argv,
                                         ExploreArguments& o, std::ostream& out, std::ostream& err) {
  AddExploreOptions(command, o);
  TlcOptions translated = TlcOptions::From({argv + 1, argv + argc});
  o.traces = tlc::TraceFilesOf(translated.line);
  const std::string error = translated.line.error.empty() ? tlc::UnsupportedFormat(o.traces) : translated.line.error;
  if (!error.empty()) return ReportBadInput(error, err);
  o.explore.progress_seconds = isatty(STDERR_FILENO) != 0 ? 2 : 10;
  if (const auto exit = ParseWords(command, translated.arguments, out, err)) return exit;
  ApplyTlcOptions(translated, o);
  for (const std::string& option : translated.ignored) err << option << " has no meaning here and is ignored\n";
  if (o.is_graph_on_out() && o.is_json)
    return ReportBadInput("--json and --dump-graph both want standard output; give --out FILE for the graph", err);
  if (!o.deadlock.empty()) o.explore.check_deadlock = o.deadlock == "on";
  o.explore.worker_count = ReadWorkerCount(o.workers).value_or(1);
  o.explore.memory_bytes_max = o.memory_mib << 20U;
  o.explore.measures_memory = true;
  o.explore.stuck.is_behavior_wanted = o.is_json || !o.traces.dumped.empty();
  o.explore.is_called_generate = command.IsGiven("--generate");
  return std::nullopt;
}

// The exit of a run whose file of results, if there is to be one, has this text.
int CommitFile(std::optional<trace::io::OutputFile>& file, const std::string& text, int exit, std::ostream& err) {
  return !file || Succeeded(file->Write(text), err) ? exit : report::WorstExit({exit, 3});
}

int PrintInduction(const Spec& spec, const ExploreArguments& o, std::ostream& out, std::ostream& err) {
  err << tla::Render(*spec.sources, spec.warnings);
  if (!o.junit.empty()) err << "warning: --junit is not written with --inductive\n";
  if (!o.html.empty()) err << "warning: --html is not written with --inductive\n";
  if (!o.graph_form.empty()) err << "warning: --dump-graph is not written with --inductive\n";
  InductionOptions options{.evaluation = o.explore.evaluation, .accepted_doubts = o.explore.accepted_doubts};
  if (!o.inductive.empty()) options.predicates = trace::SplitAt(o.inductive + ",", ',');
  const auto induction = CheckInductive(spec, options);
  if (!induction) return ReportError(induction.error(), err);
  out << (o.is_json ? report::InductionJson : report::InductionText)(*induction, *spec.program, *spec.sources);
  return report::ExitOf(induction->result.kind);
}

void PrintProgress(const explore::Progress& p, const ExploreOptions& options, std::ostream& err) {
  using Event = explore::Progress::Event;
  const auto whole = [](double number) { return std::to_string(static_cast<std::uint64_t>(number)); };
  const std::string counts =
      std::to_string(p.distinct_count) + " distinct states, " + std::to_string(p.queue_count) + " left on the queue\n";
  if (p.event == Event::kResumed) err << "resumed from " + options.checkpoint.resume + ": " + counts;
  if (p.event == Event::kCheckpoint) err << "checkpoint written to " + options.checkpoint.file + ": " + counts;
  if (p.event == Event::kCheckpointFailed) err << "warning: " + p.failure + "\n";
  if (p.event != Event::kPeriodic) return;
  const std::string generated =
      std::to_string(p.generated_count) + " states generated (" + whole(p.generated_per_second);
  err << whole(p.seconds) << " s: ";
  if (p.liveness_count > 0) {
    err << "checking liveness on " << p.distinct_count << " states, " << p.liveness_count << " formulas evaluated\n";
  } else if (p.audited_count > 0) {
    err << "no violation; looking for vacuous or forgotten formulas, " << p.audited_count << " states visited\n";
  } else if (p.behavior_count > 0) {
    err << generated << "/s), " << p.behavior_count << " behaviors\n";
  } else {
    err << generated << "/s), " << p.distinct_count << " distinct (" << whole(p.distinct_per_second) << "/s), "
        << p.queue_count << " queued, depth " << p.depth << "\n";
  }
}

void PrintExploration(const ExploreResult& explored, const Spec& spec, const ExploreArguments& o, std::ostream& out,
                      std::ostream& err) {
  if (o.is_json) {
    out << report::ExploreJson(explored, *spec.program, *spec.sources, spec.warnings);
    return;
  }
  err << tla::Render(*spec.sources, spec.warnings);
  std::ostream& text = o.is_graph_on_out() ? err : out;
  text << report::ExploreText(explored, *spec.program, *spec.sources, o.only_changes);
  if (o.explore.with_coverage) text << report::CoverageText(explored.result, *spec.program, *spec.sources);
}

}  // namespace

int RunExplore(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  os::ExitOnStackOverflow();
  trace::options::Command command(
      "kelpie explore",
      "Model-checks a TLA+ specification by a breadth-first search of its reachable states. TLC's options, such as "
      "-workers, are accepted too. Exit code: 0 no violation, 1 violation, 2 inconclusive, 3 bad input.");
  ExploreArguments o;
  const std::optional<int> early_exit = ParseExploreArguments(command, argc, argv, o, out, err);
  if (early_exit != 0) RemoveOlderReports({argv + 1, argv + argc}, "", err);
  if (early_exit) return *early_exit;
  const Result<Spec> spec = LoadSpec(o.spec);
  if (!spec && spec.error().kind != Error::Kind::kBadInput) return ReportError(spec.error(), err);

  const auto plan = o.explore.evaluation.outside.plan = std::make_shared<trace::io::OutputPlan>();
  plan->AddInput(o.spec.file);
  plan->AddInput(o.spec.config);
  if (spec) AddSpecInputs(*spec->program, spec->config_file, *plan);
  plan->AddOutput({"--junit", o.junit});
  plan->AddOutput({"--html", o.html});
  plan->AddOutput({"--out", o.graph_file});
  const driver::CheckpointOptions& checkpoint = o.explore.checkpoint;
  if (checkpoint.file.empty()) plan->AddInput(checkpoint.resume);
  if (!checkpoint.file.empty() && !o.has_run_folder) {
    plan->AddOutput({.option = "--checkpoint", .path = checkpoint.file, .updated_input = checkpoint.resume});
    if (!Succeeded(plan->Check(), err) || !Succeeded(trace::io::OutputFile(checkpoint.file).Prepare(), err)) return 3;
  }
  std::optional<trace::io::OutputFile> junit_file;
  std::optional<trace::io::OutputFile> html_file;
  std::optional<trace::io::OutputFile> graph_file;
  if (!Succeeded(plan->Check(), err) || (!o.junit.empty() && !Succeeded(junit_file.emplace(o.junit).Prepare(), err)) ||
      (!o.html.empty() && !Succeeded(html_file.emplace(o.html).Prepare(), err)) ||
      (!o.graph_file.empty() && !Succeeded(graph_file.emplace(o.graph_file).Prepare(), err))) {
    return 3;
  }
  if (!spec) {
    const Error& error = spec.error();
    if (o.is_json) out << report::BadSpecJson(error.diagnostics, *error.sources);
    if (!o.is_json) err << error.message << "\n";
    return CommitFile(junit_file, report::BadSpecJUnit(o.spec.file, error.message + "\n"), 3, err);
  }
  if (command.IsGiven("--inductive")) return PrintInduction(*spec, o, out, err);

  const program::Program& program = *spec->program;
  o.explore.evaluation.print = [&err](const std::string& text) { err << text << "\n"; };
  o.explore.observe = [&](const explore::Progress& progress) { PrintProgress(progress, o.explore, err); };
  tlc::TraceFiles traces(o.traces, *spec, *plan);
  if (!traces.Prepare(o.explore)) return ReportError({.message = traces.error()}, err);
  for (const std::string& warning : traces.warnings()) err << "warning: " << warning << "\n";
  std::string graph;
  if (!o.graph_form.empty()) {
    o.explore.show_graph = [&](const explore::StateGraph& found) {
      // This evaluator may read files, and nothing else.
      eval::Evaluator evaluator(spec->program, {}, driver::EvalOptionsOf({.limits = o.explore.evaluation.limits}));
      explore::StepInstances instances(found, evaluator);
      const auto actions = [&](const explore::GraphStep& step) { return instances.Of(step); };
      graph = o.graph_form == "dot" ? report::GraphToDot(found, program) : report::GraphToJson(found, program, actions);
    };
  }
  Result<ExploreResult> explored = Explore(*spec, o.explore);
  if (!explored) return ReportError(explored.error(), err);
  if (const std::string mismatch = traces.ReplayMismatch(explored->result); !mismatch.empty())
    return ReportError({.message = mismatch}, err);

  if (o.is_graph_on_out()) out << graph;
  PrintExploration(*explored, *spec, o, out, err);
  out.flush();                                   // a file may be standard output itself
  if (!Succeeded(plan->Check(), err)) return 3;  // the specification may have read one of the outputs
  if (!o.graph_form.empty() && graph.empty()) {
    err << "warning: --dump-graph is not written: this run built no graph of states\n";
    graph_file.reset();
  }
  for (const std::string& path : traces.WriteCounterexample(explored->result))
    err << "counterexample written to " << path << "\n";
  int exit = CommitFile(graph_file, graph, report::ExitOf(explored->result.outcome), err);
  if (!traces.error().empty()) exit = report::WorstExit({exit, ReportError({.message = traces.error()}, err)});
  if (html_file) exit = CommitFile(html_file, report::ExploreHtml(*explored, program, *spec->sources), exit, err);
  if (!junit_file) return exit;
  const bool is_deadlock_checked = o.explore.check_deadlock.value_or(program.check_deadlock());
  return CommitFile(junit_file, report::ExploreJUnit(*explored, program, *spec->sources, is_deadlock_checked), exit,
                    err);
}

}  // namespace kelpie::cli
