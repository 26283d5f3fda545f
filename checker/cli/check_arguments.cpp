#include "checker/cli/check_arguments.h"

#include <initializer_list>
#include <ostream>

#include "checker/cli/deadline.h"
#include "checker/cli/list_words.h"
#include "checker/cli/verb_support.h"
#include "checker/diff/sets/acceptance.h"
#include "checker/os/shell_quote.h"
#include "trace/cli/strict.h"
#include "trace/file/run.h"
#include "trace/value/text.h"

namespace kelpie::cli {

namespace {

std::optional<refine::GuardEngine> FindEngine(const std::string& name) {
  if (name == "auto") return refine::GuardEngine::kAuto;
  if (name == "concrete") return refine::GuardEngine::kConcrete;
  if (name == "z3") return refine::GuardEngine::kZ3;
  if (name == "both") return refine::GuardEngine::kBoth;
  return std::nullopt;
}

// "2/8" -> 2 and 8.
bool ReadShard(const std::string& text, std::size_t& which, std::size_t& count) {
  const std::size_t slash = text.find('/');
  return slash != std::string::npos && trace::ParseNumber(text.substr(0, slash), which) &&
         trace::ParseNumber(text.substr(slash + 1), count) && which >= 1 && which <= count;
}

}  // namespace

CheckArguments::CheckArguments()
    : command_("kelpie check",
               "Checks whether recorded traces are behaviors of their TLA+ specifications. Exit code: 0 conforms, 1 "
               "violates, 2 inconclusive, 3 bad input.") {
  AddCommonOptions();
  AddInputOptions();
  AddEntityOptions();
  AddReportOptions();
  AddCiOptions();
  AddSearchOptions();
  AddSolverOptions();
  AddEvaluationOptions(command_, check.evaluation);
  AddNoCachesOption(command_, check.evaluation);
  command_.BeginGroup("Help");
  command_.SetShortHelp({"--spec", "--config", "--constant", "--map", "--hidden", "--strict", "--coverage", "--html",
                         "--minimize", "--seconds", "--assume-end", "--json"});
  command_.SetExamples({
      {"kelpie check", "Run the checks that the nearest kelpie.toml names."},
      {"kelpie check run-7", "Check a folder of trace files against the specifications that they name."},
      {"kelpie check app.jsonl --spec Queue.tla --hidden Timeout:2",
       "Allow up to two unlogged Timeout steps between two events."},
      {"kelpie check server.jsonl --map ServerLog.tla", "Check an existing JSON log through a mapping module."},
      {"kelpie check app.jsonl --spec Queue.tla --html report.html --minimize small",
       "Write a report and, for a violation, a minimized trace."},
      {"kelpie check app.jsonl --spec Queue.tla --at 40 --eval 'Len(queue)'",
       "Evaluate an expression in the states after event 40."},
  });
}

void CheckArguments::AddCommonOptions() {
  command_.BeginGroup("Common options");
  command_
      .Add("TRACE", traces,
           "a trace file, a folder with one file per node, or - for standard input (default: run the checks of "
           "kelpie.toml)")
      .ValueName("PATH");
  command_
      .Add("--spec", check.specs,
           "the specification, or a folder of them (default: those that the trace names, found beside it or among the "
           "shipped ones)")
      .ValueName("FILE")
      .SingleValue();
  command_.Add("--config", check.config, "the model file (default: F.trace.cfg or else F.cfg, beside F.tla)")
      .ValueName("FILE");
  command_.Add("--map", check.maps, "a TLA+ module that maps the lines of an existing log to actions")
      .ValueName("FILE")
      .SingleValue();
  command_.Add("--hidden", hidden_, "allow up to N unlogged steps of this action between two events (default: N = 1)")
      .ValueName("ACTION[:N]")
      .SingleValue();
  command_.AddFlag("--strict", check.is_strict,
                   "report inconclusive also for advice, an action that was never taken, or an invariant that held "
                   "only vacuously; a doubt does so without this option");
  trace::cli::AddAcceptDoubtOption(command_, check.accepted_doubts);
  command_.AddFlag("--require-coverage", check.is_coverage_joint,
                   "report inconclusive unless the traces together take every action and meet the premise of every "
                   "invariant; --strict then does not ask that of each trace");
  AddJsonOption(command_, is_json);
  command_.Add("--html", reports.html, "also write an HTML report").ValueName("FILE");
  command_.Add("--minimize", minimize.folder, "shrink the first violating trace and write the result to this folder")
      .ValueName("DIR");
}

void CheckArguments::AddInputOptions() {
  command_.BeginGroup("Specifications");
  command_
      .AddFlag("--all-specs", check.is_all_specs,
               "also check the specifications, beside the trace or shipped, that extend one that the trace names")
      .Excludes("--spec");
  AddConstantOption(command_, check.constants);
  AddLibraryOption(command_, check.library).SingleValue();
  command_
      .Add("--start", start_predicate_,
           "begin in any state that satisfies the predicate P instead of Init (default: P is all invariants)")
      .ValueName("P")
      .OptionalValue();

  command_.BeginGroup("Reading traces");
  command_.AddFlag("--salvage", check.salvage, "treat damaged data and missing node files as lost events");
  command_
      .Add("--order", order_,
           "file: each line follows the one before it; causal: lines of different nodes are concurrent unless their "
           "fields order them (default: as LogFields says, or else causal)")
      .OneOf({"file", "causal"})
      .ValueName("file|causal");
  command_.AddFlag("--skip-text", check.skip_text, "skip lines of text, and the text around the JSON of a line");
  command_.Add("--unpacked-bytes-max", check.unpacked_bytes_max, "maximum content of a gzip or zstd file")
      .ShowDefault();
  command_.AddFlag("--assume-order", check.assume_order, "check only the canonical order of concurrent events");

  command_.BeginGroup("Many, long or live traces");
  command_.Add("--jobs", check.jobs, "threads for traces, specifications or entities, by default one a core")
      .Range(1, 1024);
  command_.Add("--seconds", seconds_max, "stop after this time; a trace that is not decided by then is inconclusive");
  command_.AddFlag("--require-end", check.requires_end,
                   "report inconclusive unless the run has ended; its liveness properties are then decided");
  command_.AddFlag("--assume-end", check.budget.assumes_end,
                   "treat the run as over after its last event, so that pending work violates a liveness property");
  command_
      .Add("--base-coverage", base_coverage,
           "report inconclusive if no trace takes an action that those of this JSON result took")
      .ValueName("FILE");
  command_
      .Add("--expect-violation", expected_text_,
           "pass only if each trace violates, with this text in the one-line summary")
      .ValueName("TEXT")
      .OptionalValue();
  command_
      .Add("--shard", shard_,
           "check only every N-th trace, beginning with the I-th; of a log with Entities, one N-th of the keys")
      .ValueName("I/N");
  command_.AddFlag("--follow", check.follow,
                   "check a trace while it is being written, until its last `end` event, a violation or SIGINT");
  command_.Add("--checkpoint", check.checkpoint.file, "save the progress periodically, and on SIGINT before exiting")
      .ValueName("FILE");
  command_.Add("--checkpoint-every", check.checkpoint.seconds, "minimum number of seconds between two checkpoints")
      .Needs("--checkpoint")
      .NonNegative()
      .ShowDefault();
  command_.Add("--resume", check.checkpoint.resume, "continue from a checkpoint; the trace may have grown since")
      .ValueName("FILE");
}

void CheckArguments::AddEntityOptions() {
  command_.BeginGroup("Mappings that define Entities");
  command_.Add("--entity", entity_, "check only the entity with this key, and give its whole report").ValueName("KEY");
  command_.Add("--write-failures", entities->failures_file, "write a JSON line for each entity when it fails")
      .ValueName("FILE");
  command_
      .Add("--max-entities", entities->keys_max,
           "entities to remember; beyond it the oldest retired ones are forgotten")
      .AtLeastOne()
      .ShowDefault();
  command_.Add("--partition", entities->partition_file, "for the Spark job: only write the shards of each line")
      .ValueName("FILE")
      .Needs("--shard");
  command_.Add("--partition-after", entities->partition_after, "first lines that only show the notation of the log")
      .Needs("--partition");
  command_
      .Add("--part", entities->part_file, "for the Spark job: the pipe has one shard's lines, and FILE their places")
      .ValueName("FILE")
      .Needs("--shard");
}

void CheckArguments::AddReportOptions() {
  command_.BeginGroup("Reports");
  command_.Add("--junit", reports.junit, "also write the results as JUnit XML").ValueName("FILE");
  command_.Add("--html-title", reports.html_title, "the title of the HTML report");
  command_.Add("--witness", reports.witness, "write the behavior that matches the trace, for `kelpie recheck`")
      .ValueName("FILE");
  command_.Add("--write-order", reports.order, "write the accepted order of the events as JSON lines")
      .ValueName("FILE");
  command_.AddFlag("--show-ignored", check.shows_ignored, "put the text of ignored lines into reports and checkpoints");
  command_.Add("--list-hidden", check.budget.hidden.listed_max, "hidden steps to list; further ones are only counted")
      .ShowDefault();

  command_.BeginGroup("Debugging a violation");
  command_.AddFlag("--keep-going", check.keeps_going,
                   "go on after a rejected line, and list every cause with its count");
  command_
      .Add("--accept", accepted_file,
           "a file of known causes, one title on each line; they do not fail the check (implies --keep-going)")
      .ValueName("FILE");
  command_.Add("--at", check.at, "stop after event N and print the possible states").ValueName("N").AtLeastOne();
  command_.Add("--eval", check.page.expressions, "a TLA+ expression to show in each state, with --html or --at")
      .ValueName("EXPR")
      .SingleValue();
  command_.Add("--repairs", check.budget.repairs_max, "states to search for a change that repairs the trace; 0: none")
      .ShowDefault();
  command_
      .Add("--max-explain", check.budget.explain_work_max,
           "evaluation steps for explaining a violation, and again for its repairs")
      .ShowDefault();
  command_.Add("--minimize-events", minimize.events_max, "events that --minimize may hold in memory")
      .AtLeastOne()
      .ShowDefault();
  command_.Add("--minimize-tries", minimize.tries_max, "candidate traces that --minimize may check")
      .AtLeastOne()
      .ShowDefault();

  command_.BeginGroup("Coverage");
  command_.AddFlag("--coverage", check.with_coverage, "list the actions, guards and branches that no trace exercised");
  command_
      .Add("--explored", explored_files,
           "output of `explore --coverage --json`; list the pairs of actions that the model has and no trace has")
      .ValueName("FILE")
      .SingleValue()
      .Needs("--coverage");
  command_.Add("--covered", covered_files, "output of an earlier `check --coverage --json`; add its counts")
      .ValueName("FILE")
      .SingleValue()
      .Needs("--coverage");
  command_.AddFlag("--sensitivity", check.budget.is_sensitivity_wanted,
                   "alter each logged value and count the changes that the specification rejects");
}

void CheckArguments::AddCiOptions() {
  command_.BeginGroup("Continuous integration");
  command_.Add("--project", project_file, "run the checks of this file (default: the nearest kelpie.toml)")
      .ValueName("FILE");
  command_.Add("--only", only, "run only this check of the project file").ValueName("NAME");
  ci_outputs.AddOptions(command_, false);
}

void CheckArguments::AddSearchOptions() {
  refine::Budget& budget = check.budget;
  command_.BeginGroup("Tuning the search (only if a report names a limit)");
  command_.AddFlag("--depth-first", check.is_depth_first,
                   "follow one behavior and backtrack from the first event on (default: once there are many possible "
                   "states)");
  command_
      .Add("--max-frontier", budget.frontier_max,
           "track all possible states, up to this many, and never switch to the depth-first search (without this "
           "option: up to " +
               std::to_string(budget.frontier_max) + ", and the search may switch)")
      .AtLeastOne();
  command_.Add("--max-backtrack", budget.backtrack_max, "events that the depth-first search can go back")
      .AtLeastOne()
      .ShowDefault();
  command_
      .Add("--max-hidden", budget.hidden.steps_max,
           "hidden steps of all actions between two events (default: the largest N of --hidden, at least 10)")
      .AtLeastOne();
  command_
      .Add("--max-cuts", budget.orders.cuts_max,
           "pairs of a position in the trace and a state that the depth-first search or the search over orders may "
           "hold (default: 1000000, and for orders ten times as many while they fit in about 1 GiB)")
      .AtLeastOne();
  command_.Add("--max-open", budget.orders.events_max, "events that the search over orders may hold in memory")
      .AtLeastOne()
      .ShowDefault();
  command_.Add("--max-lost", budget.orders.lost_max, "steps to try in place of one `lost` event").ShowDefault();
}

void CheckArguments::AddSolverOptions() {
  refine::GuardOptions& guards = check.guards;
  command_.BeginGroup("Tuning the solver (only if a report names a limit)");
  command_
      .Add("--guards", engine_,
           "how steps are decided: by enumeration (concrete), by Z3 (z3), by Z3 only for infinite sets (auto), or by "
           "both with a comparison (both)")
      .Check(
          [](const std::string& name) { return FindEngine(name) ? "" : name + " is none of auto, concrete, z3, both"; })
      .ValueName("auto|concrete|z3|both")
      .ShowDefault();
  const auto add_limit = [this](const char* name, auto& limit, const char* help) {
    command_.Add(name, limit, help).AtLeastOne().ShowDefault();
  };
  add_limit("--max-witnesses", guards.limits.witnesses_max, "successors that Z3 lists for one state and step");
  add_limit("--max-forks", guards.limits.paths_max, "branches of one expression with unknown values");
  command_.Add("--max-unknown-sequence", guards.limits.sequence_length_max, "length of an unknown sequence")
      .Range(0, 64)
      .ShowDefault();
  add_limit("--max-terms", guards.limits.terms_max, "terms in the queries for one step");
  add_limit("--max-queries", guards.queries_max, "queries for one event when the possible states cannot be listed");
  add_limit("--max-back", guards.back_max, "events that Z3 can go back when the possible states cannot be listed");
  command_.Add("--solver-resources", guards.limits.solver.resource_max, "Z3 resource units for one query; 0: no limit")
      .ShowDefault();
  command_
      .Add("--solver-timeout", guards.limits.solver.timeout_ms,
           "milliseconds for one query; 0: only nonlinear queries are limited, to 5000 ms of processor time")
      .ShowDefault();
}

std::optional<int> CheckArguments::Parse(const std::vector<std::string>& words, std::ostream& out, std::ostream& err) {
  const auto repeated = RepeatListOptions(words);
  if (!repeated) return ReportBadInput(repeated.error(), err);
  if (const auto exit = ParseWords(command_, *repeated, out, err)) return exit;
  std::string problem = is_of_project ? "" : CheckChoiceOfTraces();
  if (problem.empty()) problem = Finish();
  return problem.empty() ? std::nullopt : std::optional(ReportBadInput(problem, err));
}

// Some options need a TRACE, and some a project file.
std::string CheckArguments::CheckChoiceOfTraces() const {
  for (const std::string option : {"--project", "--only"}) {
    if (!traces.empty() && IsGiven(option)) return option + " excludes TRACE: the project file names the traces";
  }
  for (const std::string option : {"--spec", "--config", "--map", "--all-specs", "--follow", "--checkpoint", "--resume",
                                   "--at", "--witness", "--covered"}) {
    if (traces.empty() && IsGiven(option))
      return "TRACE is required with " + option + "\nRun with --help for more information.";
  }
  return "";
}

std::string CheckArguments::Finish() {
  if (check.follow && traces.size() != 1)
    return "--follow: one trace at a time; each of several needs a call of its own";
  if (check.checkpoint.is_wanted() && traces.size() != 1) return "--checkpoint and --resume: one trace at a time";
  if (!shard_.empty()) {
    shard = ShardChoice();
    if (!ReadShard(shard_, shard->index, shard->count))
      return "--shard " + shard_ + ": expected I/N, where I is a number from 1 to N";
  }
  if (std::string problem = AllowHidden(hidden_, check.budget.hidden); !problem.empty()) return problem;
  check.page.is_wanted = !reports.html.empty() && check.at == 0;
  if (command_.IsGiven("--start")) check.budget.start = start_predicate_;
  if (IsGiven("--expect-violation")) expected_violation = expected_text_;
  check.budget.is_witness_wanted = !reports.witness.empty();
  check.budget.orders.keeps_order = !reports.order.empty() || check.at > 0;
  if (check.budget.is_witness_wanted && check.budget.start)
    return "--witness: a behavior begins in an initial state, and with --start nobody knows one";
  if (!order_.empty()) check.order = order_ == "file" ? driver::LineOrder::kFile : driver::LineOrder::kCausal;
  if (IsGiven("--seconds") && check.follow) return "--seconds cannot end --follow; send it SIGTERM, as `timeout` does";
  if (IsGiven("--seconds") && !CheckSeconds(seconds_max).empty()) return CheckSeconds(seconds_max);
  if (!IsGiven("--max-cuts")) check.budget.orders.memory_max = std::uint64_t{1} << 30U;
  check.is_frontier_only = command_.IsGiven("--max-frontier");
  check.is_hidden_limited = command_.IsGiven("--max-hidden");
  check.guards.engine = FindEngine(engine_).value_or(refine::GuardEngine::kAuto);
  check.with_coverage |= ci_outputs.needs_coverage();
  check.is_sole_user = true;
  if (IsGiven("--entity")) entities->key = entity_;
  if (!entities->failures_file.empty() && traces.size() > 1) return "--write-failures: one trace at a time";
  if (IsGiven("--accept")) {
    check.keeps_going = true;
    const auto lines = diff::ReadAcceptedLines(accepted_file);
    if (!lines) return lines.error().text.substr(0, lines.error().text.size() - 1);
    for (const auto& [cause, place] : *lines) entities->accepted.push_back({cause, place});
  }
  const bool is_split = IsGiven("--partition") || IsGiven("--part");
  if (is_split && (traces.size() != 1 || check.follow || check.checkpoint.is_wanted() || entities->key))
    return "--partition and --part: one finished trace at a time, without --entity or a checkpoint";
  if (IsGiven("--part") && !trace::file::IsReadOnce(traces.front())) return "--part: the trace must be a pipe";
  check.entities = entities;
  return "";
}

std::string CheckArguments::GivenValues(std::initializer_list<const char*> options) const {
  std::string text;
  for (const char* option : options) {
    if (IsGiven(option)) text += std::string(" ") + option + " " + os::QuotePathForShell(command_.TextOf(option));
  }
  return text;
}

std::string CheckArguments::ReplayCommand(const std::string& trace) const {
  return "kelpie check " + os::QuotePathForShell(trace) + VerdictOptions();
}

std::string CheckArguments::ReplayCommand(const std::string& trace, const std::string& key) const {
  return ReplayCommand(trace) + (entities->key || key.empty() ? "" : " --entity=" + os::QuoteForShell(key));
}

std::string CheckArguments::ResultOptions() const {
  std::string text = VerdictOptions() + GivenValues({"--repairs", "--max-explain", "--list-hidden"});
  // It is about all traces together, so a replay of one leaves it out.
  if (check.is_coverage_joint) text += " --require-coverage";
  if (expected_violation) text += " --expect-violation=" + os::QuoteForShell(*expected_violation);
  if (check.shows_ignored) text += " --show-ignored";
  if (check.with_coverage) text += " --coverage";
  for (const std::string& file : explored_files) text += " --explored " + os::QuotePathForShell(file);
  if (check.budget.is_sensitivity_wanted) text += " --sensitivity";
  return text;
}

std::string CheckArguments::VerdictOptions() const {
  std::string text;
  const auto add_values = [&](std::initializer_list<const char*> options) { text += GivenValues(options); };
  for (const std::string& spec : check.specs) text += " --spec " + os::QuotePathForShell(spec);
  if (check.is_all_specs) text += " --all-specs";
  if (!check.config.empty()) add_values({"--config"});
  for (const std::string& constant : check.constants) text += " --constant " + os::QuoteForShell(constant);
  for (const std::string& folder : check.library) text += " --library " + os::QuotePathForShell(folder);
  for (const std::string& map : check.maps) text += " --map " + os::QuotePathForShell(map);
  for (const std::string& action : hidden_) text += " --hidden " + os::QuoteForShell(action);
  if (check.budget.start)
    text += " --start" + (start_predicate_.empty() ? "" : "=" + os::QuoteForShell(start_predicate_));
  if (entities->key) text += " --entity=" + os::QuoteForShell(entity_);
  if (IsGiven("--keep-going")) text += " --keep-going";
  add_values({"--accept", "--max-entities"});
  if (check.is_strict) text += " --strict";
  for (const std::string& code : check.accepted_doubts) text += " --accept-doubt " + code;
  if (check.requires_end) text += " --require-end";
  if (check.budget.assumes_end) text += " --assume-end";
  if (check.salvage) text += " --salvage";
  if (check.assume_order) text += " --assume-order";
  if (check.skip_text) text += " --skip-text";
  add_values({"--order", "--unpacked-bytes-max"});
  if (check.is_depth_first) text += " --depth-first";
  add_values({"--seconds", "--max-frontier", "--max-hidden", "--max-cuts", "--max-open", "--max-lost",
              "--max-witnesses", "--max-forks", "--max-unknown-sequence", "--max-terms", "--max-queries", "--max-back",
              "--max-backtrack", "--solver-resources", "--solver-timeout"});
  if (engine_ != "auto") add_values({"--guards"});
  if (check.evaluation.outside.may_execute) text += " --allow-exec";
  add_values({"--max-depth", "--max-set", "--max-text", "--max-exec", "--allow-write"});
  if (!check.evaluation.use_caches) text += " --no-caches";
  return text;
}

}  // namespace kelpie::cli
