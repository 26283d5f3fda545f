#include "checker/tlc/tlc_verb.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <mutex>
#include <optional>
#include <sstream>

#include "checker/explore/store/state_store.h"
#include "checker/os/stack.h"
#include "checker/report/stuck.h"
#include "checker/tlc/dot_graph.h"
#include "checker/tlc/load_report.h"
#include "checker/tlc/run_report.h"
#include "checker/tlc/state_text.h"
#include "trace/io/output_file.h"
#include "trace/options/command.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::tlc {

namespace {

constexpr const char* kVerbDescription =
    "Model-checks a TLA+ specification with the command line, output and exit codes of TLC, for scripts and editors.";

// The end of --help. SplitCommandLine reads these options, so the parser does not know them.
constexpr const char* kTlcOptionsHelp = R"(
Options of TLC:
  -config FILE                the model file (default: F.cfg beside F.tla)
  -workers N                  threads to use, or auto for one on each processor
  -deadlock                   do not check for deadlock
  -continue                   continue after a violation
  -difftrace                  print only the changed variables in a counterexample
  -simulate [num=N,file=PREFIX]
                              check random behaviors instead of all states
  -depth N                    the length of a random behavior
  -seed N                     the random seed
  -dumpTrace FORMAT FILE      write the counterexample
  -explain                    also explain a deadlock or a stuck log on standard error (not in TLC)
)";

// Only --help-all has this part.
constexpr const char* kMoreTlcOptionsHelp = R"(
More options of TLC:
  -tool                       print messages in the form that editors read
  -generate                   like -simulate
  -inv EXPR                   also check this invariant
  -invlevel N                 stop with a behavior that reaches this level
  -postCondition MODULE!OP    evaluate this operator after the search
  -loadTrace FORMAT FILE      check only the behavior in this file
  -dump [dot] FILE            write all states, or the state graph
  -coverage MINUTES           print the coverage of actions
  -checkpoint MINUTES         the time between two checkpoints
  -metadir DIR                the folder for checkpoints
  -recover DIR                continue from a checkpoint
  -userFile FILE              write the output of Print to this file
  -maxSetSize N               elements of one set or function
  -nowarning                  print no warnings
  -suppressMessages CODES     do not print the messages with these codes
  -DTLA-Library=DIRS          further folders to search for modules
  -DKEY=VALUE                 the value of TLCGet("-DKEY")
  -XssSIZE                    the stack for deep recursions, such as -Xss512m
  -Dtlc2.TLC.stopAfter=N      end a search or simulation after N seconds
  -Dtlc2.tool.queue.IStateQueue=StateDeque
                              search depth first, with one worker
)";

constexpr const char* kTlcHelpEnd = R"(
Exit status:
  0                           no error
  10, 11, 12, 13, 14          a false assumption, a deadlock, a violated invariant, a violated
                              property, a failed Assert
  75, 76                      an evaluation error
  150, 151, 152               an error in the specification, an error in the model, a limit
  1, 255                      a bad command line, any other error

Examples:
  kelpie tlc -workers auto -config Large.cfg Queue
      Check a model on all processors.
  kelpie tlc -dumpTrace json cex.json Queue
      Save the counterexample.
)";

// Messages that all verbs share name these options.
void AddSharedLimits(trace::options::Command& command, ExploreOptions& o) {
  os::ProcessLimits& outside = o.evaluation.outside.limits;
  command.Add("--max-depth", o.evaluation.limits.depth_max, "nesting of operator applications").Range(1, 20'000);
  command.Add("--max-set", o.evaluation.limits.set_size_max, "the same as -maxSetSize").AtLeastOne();
  command.Add("--max-text", outside.bytes_max, "bytes that are read from one file or program").AtLeastOne();
  command.Add("--max-exec", outside.seconds_max, "seconds that a program started by IOExec may run").AtLeastOne();
  command.Add("--max-states", o.states_max, "distinct states").AtLeastOne();
  command.Add("--max-tableau", o.liveness.tableau_max, "nodes of the tableau of one liveness property").AtLeastOne();
  command.Add("--max-explain", o.stuck.work_max, "evaluation steps for -explain").AtLeastOne();
}

// TLC's exit codes know no doubts.
std::vector<std::string> AllDoubtCodes() {
  return {
#define KELPIE_DOUBT(name, code, ...) code,
#include "trace/value/doubt_kinds.def"
#undef KELPIE_DOUBT
  };
}

// Each doubt with its remedy, the advice of which TLC warns, with its codes, and some advice about liveness.
void PrintModelDoubts(const trace::Doubts& doubts, Messages& messages) {
  using Kind = trace::DoubtKind;
  constexpr std::pair<Kind, Code> kCodes[] = {{Kind::kChangedAndUnchanged, Code::kChangedAndUnchanged},
                                              {Kind::kExceptOutsideDomain, Code::kExceptOutsideDomain},
                                              {Kind::kConstantFormula, Code::kConstantInvariant},
                                              {Kind::kInitialProperty, Code::kInitialProperty},
                                              {Kind::kTautology, Code::kAssumedProperty},
                                              {Kind::kVacuousProperty, Code::kGeneral},
                                              {Kind::kModelSymmetry, Code::kGeneral}};
  for (trace::Doubt doubt : doubts) {
    doubt.is_accepted = false;  // the user has not chosen that
    const auto* const listed = std::ranges::find_if(kCodes, [&](const auto& one) { return doubt.is(one.first); });
    const bool is_listed = listed != std::end(kCodes);
    const bool is_doubt = doubt.doubt_class() == trace::DoubtClass::kDoubt;
    if (!is_listed && !is_doubt) continue;
    messages.Warning(is_listed ? listed->second : Code::kGeneral,
                     doubt.Text() + (is_doubt ? "\nTo resolve it, " + doubt.cure + "." : ""));
  }
}

// Fills `settings`. Returns an exit code if the verb must not run.
std::optional<int> ReadCommandLine(const CommandLine& line, Settings& settings, Messages& messages, std::ostream& out) {
  trace::options::Command command("kelpie tlc", kVerbDescription);
  std::string spec;
  std::uint64_t memory_mib = 0;
  os::OutsideOptions& outside = settings.explore.evaluation.outside;
  command.Add("SPEC", spec, "the specification, with or without .tla").ValueName("FILE");
  command.Add("--allow-write", outside.write_folder, "let the specification write files in this folder")
      .ValueName("DIR");
  command.AddFlag("--allow-exec", outside.may_execute, "let the specification run programs (IOExec)");
  command.Add("--max-memory", memory_mib, "MiB for the search (default: half of the machine's memory)")
      .Range(1, std::int64_t{1} << 30)
      .ValueName("MIB");
  command
      .Add("--spill", settings.explore.spill_directory,
           "to stay within --max-memory, keep states and values in this folder")
      .ValueName("DIR")
      .ExistingDirectory()
      .Needs("--max-memory");
  command.Add("--cursor", settings.explore.stuck.cursor, "for -explain: the position in the log, if there are several")
      .ValueName("EXPR");
  command.AddFlag("--parse", settings.model.only_modules, "only print the errors of the modules, as SANY does");
  std::vector<std::string> library;
  command.Add("--library", library, "a further folder to search for modules").ValueName("DIR").SingleValue();
  AddSharedLimits(command, settings.explore);
  command.SetShortHelp({"--max-memory"});

  std::string error = line.error;
  std::vector<const char*> words = {"kelpie tlc"};
  if (line.Has("-help")) words.push_back("--help");
  for (const std::string& word : line.rest) {
    if (word.starts_with('-') && !word.starts_with("--")) error = "unrecognized option: " + word;
    words.push_back(word.c_str());
  }
  if (error.empty()) {
    std::ostringstream complaint;
    if (command.Parse(static_cast<int>(words.size()), words.data(), out, complaint) == 0) {
      out << kTlcOptionsHelp << (command.IsGiven("--help-all") ? kMoreTlcOptionsHelp : "") << kTlcHelpEnd;
      return kExitSuccess;
    }
    error = complaint.str().substr(0, complaint.str().find('\n'));
  }
  if (error.empty()) error = spec.empty() ? "Missing input TLA+ module." : ApplyCommandLine(line, spec, settings);
  for (std::string& folder : library) settings.model.spec.library.push_back(std::move(folder));
  settings.explore.memory_bytes_max = memory_mib << 20U;
  settings.explore.measures_memory = true;
  settings.explore.stuck.is_wanted = line.Has("-explain");
  if (error.empty() && !settings.dump_file.empty()) CreateDumpFolder(line);
  if (error.empty()) return std::nullopt;
  messages.Error(Code::kCommandLine, error + "\nUsage: kelpie tlc [-help] [-option] inputfile");
  return kExitCommandLine;
}

void PrintBanner(const Settings& settings, Messages& messages) {
  std::string banner = "Kelpie, with the command line and output of TLC";
  if (!settings.needless.empty()) banner += "\nOptions without effect in Kelpie: " + trace::Joined(settings.needless);
  if (settings.explore.is_depth_first) banner += "\nStateDeque: the state that was found last is expanded first";
  messages.Info(Code::kVersion, banner);
  const ExploreOptions& explore = settings.explore;
  const std::string seed = "seed " + std::to_string(static_cast<std::int64_t>(explore.seed));
  if (explore.behavior_count > 0) {
    messages.Info(Code::kSimulation, "Running Random Simulation with " + seed + " with 1 worker.");
  } else {
    messages.Info(Code::kModelChecking, "Running breadth-first search Model-Checking with " + seed + " with " +
                                            std::to_string(explore.worker_count) +
                                            (explore.worker_count == 1 ? " worker." : " workers."));
  }
  for (const std::string& option : settings.ignored)
    messages.Warning(Code::kUnsupported, option + " is not supported by Kelpie, and is ignored.");
}

std::string DumpText(const explore::StateGraph& graph, const program::Program& program) {
  std::string text;
  for (std::uint32_t i = 0; i < graph.store.size(); ++i)
    text += "State " + std::to_string(i + 1) + ":\n" + StateText(program, {graph.store.state(i), {}, {}}) + "\n";
  return text;
}

// The search of a loaded model, with the files that it reads and writes.
class ModelRun {
 public:
  ModelRun(const Spec& spec, Settings& settings, Messages& messages)
      : spec_(spec), settings_(settings), messages_(messages), traces_(settings.traces, spec, *plan_) {}

  // `err` gets the report of -explain.
  ExitCode Run(std::ostream& err) {
    if (!PrepareFiles()) return kExitOther;
    RunReport report(spec_, settings_, messages_);
    ExploreOptions& options = settings_.explore;
    options.observe = [&report](const explore::Progress& progress) { report.Observe(progress); };
    options.evaluation.print = [this](const std::string& text) { Print(text); };
    options.accepted_doubts = AllDoubtCodes();
    const Result<ExploreResult> explored = Explore(spec_, options);
    if (!explored) {
      Fail(explored.error().message);
      return explored.error().kind == Error::Kind::kNoMemory ? kExitTooLarge : kExitOther;
    }
    const explore::ExploreResult& result = explored->result;
    PrintModelDoubts(explored->doubts, messages_);
    if (const std::string mismatch = traces_.ReplayMismatch(result); !mismatch.empty())
      messages_.Warning(Code::kGeneral, mismatch);
    const ExitCode exit = report.Verdict(result);
    const bool are_written = CommitFiles(result);
    report.Summary(*explored);
    if (const auto& stuck = explored->stuck; stuck && options.stuck.is_wanted) {
      for (const report::Warning& warning : stuck->warnings) err << "warning: " << warning.text << "\n";
      err << report::StuckReportText(*stuck, false);
    }
    return are_written || exit != kExitSuccess ? exit : kExitOther;
  }

 private:
  ExitCode Fail(const std::string& message) {
    messages_.Error(Code::kGeneral, message);
    return kExitOther;
  }
  bool Succeeded(const trace::Status& status) {
    if (!status.ok()) Fail(status.error().Render());
    return status.ok();
  }

  bool PrepareFiles() {
    ExploreOptions& options = settings_.explore;
    options.evaluation.outside.plan = plan_;
    for (const std::string& module : spec_.program->spec->module_files) plan_->AddInput(module);
    plan_->AddInput(spec_.config_file);
    plan_->AddOutput({"-dump", settings_.dump_file});
    plan_->AddOutput({"-userFile", settings_.user_file, trace::io::PlannedOutput::Kind::kOfTlc});
    if (!Succeeded(plan_->Check())) return false;
    if (!traces_.Prepare(options)) return Fail(traces_.error()) == kExitSuccess;
    for (const std::string& warning : traces_.warnings()) messages_.Warning(Code::kGeneral, warning);
    if (!settings_.user_file.empty() && !Succeeded(user_file_.emplace(settings_.user_file).Append(""))) return false;
    if (settings_.dump_file.empty()) return true;
    options.show_graph = [this](const explore::StateGraph& graph) {
      dump_ = settings_.is_dump_dot ? DotOf(graph) : DumpText(graph, *spec_.program);
    };
    return Succeeded(dump_file_.emplace(settings_.dump_file).Prepare());
  }

  [[nodiscard]] std::string DotOf(const explore::StateGraph& graph) const {
    eval::Evaluator evaluator(spec_.program, {}, {.limits = settings_.explore.evaluation.limits});
    explore::StepInstances instances(graph, evaluator);
    return DotGraph(graph, *spec_.program, settings_.has_action_labels ? &instances : nullptr);
  }

  void Print(const std::string& text) {
    const std::lock_guard lock(print_mutex_);
    if (!user_file_) return messages_.Line(text);
    if (user_status_.ok()) user_status_ = user_file_->Append(text + "\n");
  }

  bool CommitFiles(const explore::ExploreResult& result) {
    for (const std::string& path : traces_.WriteCounterexample(result)) {
      // After TLC's line, an editor offers the file to TLC's debugger, which cannot read it.
      const bool is_for_debugger = messages_.is_tool() && path.ends_with(".tlc");
      messages_.Line(is_for_debugger ? "Saved for -loadTrace: " + path : "\"CounterExample written: " + path + "\"");
    }
    if (!traces_.error().empty()) Fail(traces_.error());
    const bool is_out_of_time = result.is_stopped && settings_.explore.stop_seconds;
    if (result.outcome != explore::Outcome::kLimit && !is_out_of_time) RemoveCheckpoint();
    return Succeeded(plan_->Check()) && (!dump_file_ || Succeeded(dump_file_->Write(dump_))) &&
           (!user_file_ || (Succeeded(user_status_) && Succeeded(user_file_->Commit()))) && traces_.error().empty();
  }

  // A finished run needs none. One that the user named with -recover stays.
  void RemoveCheckpoint() const {
    const driver::CheckpointOptions& checkpoint = settings_.explore.checkpoint;
    std::error_code ignored;
    if (checkpoint.resume.empty() && std::filesystem::remove(checkpoint.file, ignored))
      std::filesystem::remove(std::filesystem::path(checkpoint.file).parent_path(), ignored);
  }

  const Spec& spec_;
  Settings& settings_;
  Messages& messages_;
  std::shared_ptr<trace::io::OutputPlan> plan_ = std::make_shared<trace::io::OutputPlan>();
  TraceFiles traces_;
  std::optional<trace::io::OutputFile> dump_file_;
  std::string dump_;
  std::mutex print_mutex_;
  std::optional<trace::io::OutputFile> user_file_;
  trace::Status user_status_;
};

ExitCode ParseModules(const Settings& settings, Messages& messages) {
  LoadedModel loaded;
  os::RunOnLargeStack([&] { loaded = LoadModel(settings.model); });
  ReportModules(loaded, messages);
  return loaded.are_modules_valid ? kExitSuccess : kExitSpecification;
}

ExitCode LoadAndRun(Settings& settings, Messages& messages, std::ostream& err) {
  const std::string& config = settings.model.spec.config;
  if (std::error_code error; !std::filesystem::exists(config, error)) {
    messages.Error(Code::kGeneral, "The configuration file " + config + " does not exist; -config names another one.");
    return kExitOther;
  }
  LoadedModel loaded;
  os::RunOnLargeStack([&] { loaded = LoadModel(settings.model); });
  const ExitCode exit = ReportLoading(loaded, messages);
  return exit != kExitSuccess ? exit : ModelRun(loaded.spec, settings, messages).Run(err);
}

}  // namespace

int RunTlc(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  os::ExitOnStackOverflow();
  const auto start = std::chrono::steady_clock::now();
  const CommandLine line = SplitCommandLine({argv + 1, argv + argc});
  Messages messages(out, line.Has("-tool"));
  Settings settings;
  if (const std::optional<int> exit = ReadCommandLine(line, settings, messages, out)) return *exit;
  if (line.Has("-nowarning")) messages.HideWarnings();
  messages.Hide(settings.hidden_codes);
  if (settings.model.only_modules) return ParseModules(settings, messages);
  PrintBanner(settings, messages);
  const ExitCode exit = LoadAndRun(settings, messages, err);
  const double seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
  messages.Info(Code::kFinished, "Finished in " + DurationText(seconds, messages.is_tool()) + " at (" + Now() + ")");
  return exit;
}

}  // namespace kelpie::tlc
