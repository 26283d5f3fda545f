#include <unistd.h>
#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <thread>

#include "checker/cli/at_least_one.h"
#include "checker/cli/eval_options.h"
#include "checker/cli/inductive.h"
#include "checker/cli/planned_files.h"
#include "checker/cli/tlc_options.h"
#include "checker/cli/verbs.h"
#include "checker/eval/running.h"
#include "checker/explore/explorer.h"
#include "checker/explore/simulator.h"
#include "checker/load/spec_loading.h"
#include "checker/os/stack.h"
#include "checker/os/worker_pool.h"
#include "checker/report/coverage.h"
#include "checker/report/graph.h"
#include "checker/report/junit.h"
#include "checker/report/text.h"
#include "trace/io/output_file.h"

namespace kelpie::cli {

namespace {

// The exit of a run whose file of results, if there is to be one, has this text.
int CommitFile(std::optional<trace::io::OutputFile>& file, const std::string& text, int exit, std::ostream& err) {
  return !file || Succeeded(file->Write(text), err) ? exit : report::WorstExit({exit, 3});
}

int ReportBadSpec(const tla::SourceMap& sources, const tla::Diagnostics& diagnostics, bool is_json, std::ostream& out,
                  std::ostream& err) {
  if (is_json) {
    report::Json list = report::Json::array();
    for (const auto& diagnostic : diagnostics.list()) list.push_back(report::ToJson(diagnostic, sources));
    out << report::Json{{"format", "kelpie.explore/1"},
                        {"result", "bad_input"},
                        {"violated", nullptr},
                        {"states_generated", 0},
                        {"states_distinct", 0},
                        {"depth", 0},
                        {"seconds", 0},
                        {"trace", nlohmann::json::array()},
                        {"loop_to", nullptr},
                        {"counts_partial", true},
                        {"diagnostics", std::move(list)}}
               .dump(2, ' ', false, report::Json::error_handler_t::replace)
        << "\n";
  } else {
    err << tla::Render(sources, diagnostics.list());
  }
  return 3;
}

// An algorithm in a comment is nothing until it was translated, and exploring nothing finds no error. What is explored
// has variables, wherever they are declared; where there is no program, the text tells.
void ReportUntranslated(const load::LoadedSpec& loaded, const tla::SourceMap& sources, tla::Diagnostics& diagnostics) {
  constexpr tla::FileId kSpecification{0};
  const std::string_view text = sources.text(kSpecification);
  const std::size_t at = std::min(text.find("--algorithm"), text.find("--fair algorithm"));
  const bool is_translated = loaded.program ? !loaded.program->spec->variables.empty()
                                            : text.find("BEGIN TRANSLATION") != std::string_view::npos ||
                                                  text.find("\nVARIABLE") != std::string_view::npos;
  if (at == std::string_view::npos || is_translated) return;
  const auto line =
      static_cast<std::uint32_t>(std::count(text.begin(), text.begin() + static_cast<long>(at), '\n') + 1);
  diagnostics.Add(
      tla::DiagnosticKind::kModelIncomplete, {kSpecification, line, 1, line, 2},
      {.found = "the PlusCal algorithm was not translated",
       .expected = "translate it first: `java -cp tla2tools.jar pcal.trans FILE` writes it behind the comment",
       .hint = ""});
}

struct Warning {
  std::string code;
  std::string text;
};

// What the user should know about the model beside its result.
std::vector<Warning> WarningsOf(const program::Program& program, bool judges_liveness) {
  std::vector<Warning> warnings;
  // TLC's answer may be wrong there; ours is not, at a price.
  if (judges_liveness && program.model->symmetry && !program.liveness.empty()) {
    warnings.push_back({"model-symmetry", "SYMMETRY is not used for the liveness property " +
                                              program.liveness.front().name +
                                              ": it is judged on all states, which takes time and memory as without "
                                              "SYMMETRY"});
  }
  // For TLC, a class of a module's name may define its operators, and the text is but a description of them.
  for (const std::string& module : program.spec->module_files) {
    std::filesystem::path java = module;
    java.replace_extension(".class");
    std::error_code error;
    if (!std::filesystem::exists(java, error)) continue;
    warnings.push_back({"module-class", java.string() + " is not read: the operators of " + module +
                                            " have the meaning that their text gives them"});
  }
  return warnings;
}

struct VerbOptions {
  std::string file;
  std::string config;
  std::string deadlock;
  std::string workers = "1";
  std::string graph_form;
  std::string graph_file;
  std::vector<std::string> library;
  std::string junit;
  std::uint64_t states_max = 0;  // 0: not given
  std::uint64_t memory_mib = 0;
  bool is_json = false;
  bool skip_liveness = false;
  bool with_coverage = false;
  bool only_changes = false;
  std::string inductive;
  explore::ExploreOptions explore;
  explore::SimulateOptions simulate;
  eval::EvalOptions eval;
  std::shared_ptr<os::OutsideOptions> outside;
};

void AddOptions(CLI::App& app, VerbOptions& o) {
  app.add_option("SPEC", o.file, "specification file")->required();
  app.add_option("--config", o.config,
                 "model file, or F.tla with a CONFIG behind it; default: F.cfg beside the specification");
  AddLibraryOption(app, o.library);
  app.add_option("--deadlock", o.deadlock, "on or off; default: as the model file says, else on")
      ->check(CLI::IsMember({"on", "off"}));
  app.add_option("--workers", o.workers, "threads, or auto: as many as the machine has; the result is the same")
      ->check(CLI::IsMember({"auto"}) | CLI::Range(1, 256))
      ->type_name("N|auto")
      ->capture_default_str();
  app.add_option("--depth", o.explore.depth_max, "levels to explore; reaching it is a limit")->check(AtLeastOne());
  app.add_flag("--continue", o.explore.continues, "go on after a violation, and tell how often each was met");
  app.add_flag("--refine-all", o.explore.refine_all,
               "of a specification that follows a log: judge properties of steps also where the log is not accepted");
  auto* simulate =
      app.add_option("--simulate", o.simulate.behavior_count,
                     "judge this many random behaviors instead of all states; --depth is their length, else 100");
  simulate->check(AtLeastOne());
  app.add_option_function<std::uint64_t>(
         "--generate",
         [&o](std::uint64_t count) {
           o.simulate.behavior_count = count;
           o.simulate.is_called_generate = true;
         },
         "the same, for specifications that ask for TLC's mode of this name")
      ->check(AtLeastOne())
      ->excludes(simulate);
  app.add_option("--seed", o.simulate.seed, "of the first random behavior, and of what the specification draws")
      ->capture_default_str();
  app.add_option("--max-states", o.states_max, "distinct states; reaching it is a limit. Default: what memory holds")
      ->check(AtLeastOne());
  auto* memory =
      app.add_option("--max-memory", o.memory_mib,
                     "MiB of states and values; reaching it is a limit. Default: half of what the machine has");
  memory->check(CLI::Range(std::uint64_t{1}, std::uint64_t{1} << 30))->type_name("MIB");
  app.add_option("--spill", o.explore.spill_directory, "beyond --max-memory tables of states go to files here")
      ->type_name("DIR")
      ->check(CLI::ExistingDirectory)
      ->needs(memory);
  o.outside = AddEvalOptions(app, o.eval);
  app.add_flag("--skip-liveness", o.skip_liveness, "leave out liveness properties");
  app.add_option("--max-tableau", o.explore.liveness.tableau_max, "nodes of the automaton of one liveness property")
      ->check(AtLeastOne())
      ->capture_default_str();
  app.add_flag("--coverage", o.with_coverage,
               "how often each action was taken, and what was never reached or never true");
  app.add_option(
         "--inductive", o.inductive,
         "explore nothing: does each step from any state that satisfies P1 and P2 keep both? Without names: all "
         "invariants of the model")
      ->type_name("P1,P2")
      ->expected(0, 1);
  app.add_flag("--difftrace", o.only_changes, "show of each state of a trace what changed");
  auto* graph = app.add_option("--dump-graph", o.graph_form, "write states and steps to standard output, or to --out");
  graph->check(CLI::IsMember({"dot", "json"}))->excludes(simulate);
  app.add_option("--out", o.graph_file, "a file for --dump-graph")->type_name("FILE")->needs(graph);
  app.add_flag("--json", o.is_json, "one JSON object on standard output");
  app.add_option("--junit", o.junit, "a file to write the results to as JUnit XML as well")->type_name("FILE");
}

// Of the machine, or of the container that this runs in.
std::uint64_t MemoryOfMachine() {
  std::uint64_t container_max = UINT64_MAX;  // the file may say "max", which is no number
  if (!(std::ifstream("/sys/fs/cgroup/memory.max") >> container_max)) container_max = UINT64_MAX;
  const long pages = sysconf(_SC_PHYS_PAGES);
  const long page_bytes = sysconf(_SC_PAGESIZE);
  if (pages <= 0 || page_bytes <= 0) return container_max;
  return std::min(container_max, static_cast<std::uint64_t>(pages) * static_cast<std::uint64_t>(page_bytes));
}

std::size_t WorkerCount(const std::string& workers) {
  if (workers != "auto") return static_cast<std::size_t>(std::stoul(workers));
  return std::max<std::size_t>(1, std::thread::hardware_concurrency());
}

explore::ExploreResult Run(VerbOptions& o, eval::Evaluator& evaluator) {
  if (o.simulate.behavior_count > 0) {
    if (o.explore.depth_max != UINT64_MAX) o.simulate.depth_max = o.explore.depth_max;
    constexpr std::uint64_t kInitialMax = 20'000'000;  // they are listed before one of them is chosen
    o.simulate.initial_max = o.states_max > 0 ? o.states_max : kInitialMax;
    o.simulate.check_deadlock = o.explore.check_deadlock;
    o.simulate.check_liveness = o.explore.check_liveness;
    o.simulate.liveness = o.explore.liveness;
    return explore::Simulate(evaluator, o.simulate);
  }
  o.explore.worker_count = WorkerCount(o.workers);
  if (o.explore.worker_count == 1) return explore::Explore(evaluator, o.explore);
  os::WorkerPool pool(o.explore.worker_count);
  o.explore.execute = [&pool](std::size_t count, const std::function<void(std::size_t)>& job) { pool.Run(count, job); };
  return explore::Explore(evaluator, o.explore);
}

}  // namespace

int RunExplore(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  CLI::App app{
      "Explores all reachable states of a specification, breadth first. TLC's options of these names are taken, too.",
      "kelpie explore"};
  VerbOptions o;
  AddOptions(app, o);
  TlcOptions options = TlcOptions::From({argv + 1, argv + argc});
  std::reverse(options.arguments.begin(), options.arguments.end());  // as CLI11 takes them
  try {
    app.parse(std::move(options.arguments));
  } catch (const CLI::ParseError& error) {
    return app.exit(error, out, err) == 0 ? 0 : 3;
  }
  for (const std::string& option : options.ignored) err << option << " has no meaning here and is ignored\n";
  const bool is_graph_on_out = !o.graph_form.empty() && o.graph_file.empty();
  if (is_graph_on_out && o.is_json) {
    err << "--json and --dump-graph both want standard output; give --out FILE for the graph\n";
    return 3;
  }
  if (!o.deadlock.empty()) o.explore.check_deadlock = o.deadlock == "on";
  o.outside->plan = std::make_shared<trace::io::OutputPlan>();
  o.eval.outside = std::make_shared<os::ProcessOutside>(*o.outside);
  tla::SourceMap sources;
  tla::Diagnostics diagnostics;
  const load::LoadedSpec loaded = load::LoadProgram(o.file, o.config, false, {}, sources, diagnostics, o.library);
  ReportUntranslated(loaded, sources, diagnostics);
  trace::io::OutputPlan& plan = *o.outside->plan;
  plan.AddInput(o.file);
  plan.AddInput(o.config);
  if (loaded.program) AddSpecInputs(*loaded.program, loaded.config_file, plan);
  plan.AddOutput({"--junit", o.junit});
  plan.AddOutput({"--out", o.graph_file});
  std::optional<trace::io::OutputFile> junit_file;
  std::optional<trace::io::OutputFile> graph_file;
  if (!Succeeded(plan.Check(), err) || (!o.junit.empty() && !Succeeded(junit_file.emplace(o.junit).Prepare(), err)) ||
      (!o.graph_file.empty() && !Succeeded(graph_file.emplace(o.graph_file).Prepare(), err))) {
    return 3;
  }
  if (!loaded.program || diagnostics.has_errors()) {
    const int exit = ReportBadSpec(sources, diagnostics, o.is_json, out, err);
    return CommitFile(junit_file, report::BadSpecJUnit(o.file, tla::Render(sources, diagnostics.list())), exit, err);
  }
  const program::Program& program = *loaded.program;
  if (app.count("--inductive") > 0) {
    err << tla::Render(sources, diagnostics.list());
    if (junit_file) err << "warning: --junit is not written with --inductive\n";
    if (!o.graph_form.empty()) err << "warning: --dump-graph is not written with --inductive\n";
    return ShowInductive(loaded.program, o.inductive, o.eval, sources, o.is_json, out, err);
  }
  o.explore.check_liveness = !o.skip_liveness;
  o.explore.states_max = o.states_max > 0 ? o.states_max : UINT64_MAX;
  o.explore.memory_max =
      o.memory_mib > 0 ? o.memory_mib << 20 : std::min(MemoryOfMachine(), os::AddressSpaceBytesMax()) / 2;
  o.eval.counts_truths = o.with_coverage;
  o.eval.print = [&err](const std::string& text) { err << text << "\n"; };
  if (isatty(STDERR_FILENO) != 0) {
    o.explore.progress = [&err](const explore::Progress& p) {
      err << p.generated_count << " states generated, " << p.distinct_count << " distinct, " << p.queue_count
          << " queued, depth " << p.depth << "\n";
    };
  }
  std::string graph;
  if (!o.graph_form.empty()) {
    o.explore.show_graph = [&](const explore::StateGraph& found) {
      graph = o.graph_form == "dot" ? report::GraphToDot(found, program) : report::GraphToJson(found, program);
    };
  }
  o.eval.running = std::make_shared<eval::RunningExploration>();
  o.eval.running->seed = o.simulate.seed;
  o.eval.running->seconds = [start = std::chrono::steady_clock::now()] {
    return std::chrono::duration_cast<std::chrono::seconds>(std::chrono::steady_clock::now() - start).count();
  };
  eval::Evaluator evaluator(loaded.program, {}, o.eval);
  const auto begin = std::chrono::steady_clock::now();
  const explore::ExploreResult result = Run(o, evaluator);
  const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - begin;
  if (is_graph_on_out) out << graph;
  const std::vector<Warning> warnings = WarningsOf(program, o.explore.check_liveness && o.simulate.behavior_count == 0);
  if (o.is_json) {
    report::Json found = report::ExploreToJson(result, program, sources, elapsed.count(), diagnostics.list());
    for (const Warning& warning : warnings)
      found["diagnostics"].push_back(report::WarningDiagnostic(warning.code, warning.text));
    out << found.dump(2, ' ', false, report::Json::error_handler_t::replace) << "\n";
  } else {
    err << tla::Render(sources, diagnostics.list());
    for (const Warning& warning : warnings) err << "warning: " << warning.text << "\n";
    std::ostream& text = is_graph_on_out ? err : out;
    text << report::ExploreText(result, program, sources, elapsed.count(), o.only_changes);
    if (o.with_coverage) text << report::CoverageText(result, program, sources);
  }
  out.flush();                                  // a file may be standard output itself
  if (!Succeeded(plan.Check(), err)) return 3;  // the specification may have read one of the outputs
  if (!o.graph_form.empty() && graph.empty()) {
    err << "warning: --dump-graph is not written: this run built no graph of states\n";
    graph_file.reset();
  }
  const int exit = CommitFile(graph_file, graph, report::ExitOf(result.outcome), err);
  if (!junit_file) return exit;
  const bool is_deadlock_checked = o.explore.check_deadlock.value_or(program.check_deadlock());
  return CommitFile(junit_file, report::ExploreJUnit(result, program, sources, elapsed.count(), is_deadlock_checked),
                    exit, err);
}

}  // namespace kelpie::cli
