#include "checker/cli/diff_arguments.h"

#include <algorithm>
#include <ostream>

#include "checker/ci/project.h"
#include "checker/cli/deadline.h"
#include "checker/cli/verb_support.h"
#include "checker/diff/sets/baseline.h"
#include "trace/value/text.h"

namespace kelpie::cli {

namespace {

std::optional<diff::NamedLatency> ReadLatency(const std::string& text) {
  std::vector<std::string> words = trace::SplitAt(text + ":", ':');
  if (words.size() < 2 || words.size() > 3 || std::ranges::count(words, "") > 0) return std::nullopt;
  words.resize(3);
  return diff::NamedLatency{words[0], words[1], words[2]};
}

}  // namespace

DiffArguments::DiffArguments()
    : command_("kelpie diff",
               "Compares two runs as they are written, two runs by their meaning under a specification, two sets of "
               "runs, or the verdicts of two revisions of a specification. Exit code: 0 equal, 1 different, 2 "
               "inconclusive, as after a doubt that --accept-doubt does not name, 3 bad input.") {
  command_.BeginGroup("Common options");
  command_.Add("TRACE", traces, "the two runs, each a trace file or folder; with --base-spec, the traces to check")
      .ValueName("PATH");
  literal.DeclareShared(command_);
  command_.Add("--html", html, "also write an HTML report; not for runs as they are written").ValueName("FILE");
  command_.Add("--save-json", saved_json, "also write what --json prints; not for runs as they are written")
      .ValueName("FILE");
  command_.BeginGroup("The diffs of kelpie.toml (no run is named)");
  command_.Add("--project", project_file, "the project file (default: the nearest kelpie.toml)").ValueName("FILE");
  command_.Add("--only", only, "run only the diff of this name").ValueName("NAME").SingleValue();
  command_.BeginGroup("Two runs as they are written");
  literal.DeclareOwn(command_);
  command_.BeginGroup("Two runs by meaning (--spec, --map or --by-meaning)");
  command_.AddFlag("--by-meaning", is_by_meaning_, "use the specifications that the runs name");
  command_.AddOffFlag("--no-ids", options.renames, "compare strings and model values literally, except those of --id");
  command_.Add("--max-reorder", options.window_max, "steps that are read ahead to find a step's partner")
      .Range(16, 10'000'000)
      .ShowDefault();
  command_.Add("--eval", options.check.page.expressions, "a TLA+ expression to show in each state, with --html")
      .ValueName("EXPR")
      .SingleValue()
      .Needs("--html");
  AddSetOptions();
  command_.BeginGroup("Two revisions of a specification");
  command_.Add("--base-spec", revisions[0], "the specification before the change").ValueName("FILE");
  command_.Add("--head-spec", revisions[1], "the specification after it").ValueName("FILE");
  AddSpecOptions();
  command_.BeginGroup("Help");
  command_.SetShortHelp(
      {"--spec", "--map", "--base", "--head", "--base-spec", "--head-spec", "--ignore", "--html", "--json"});
  command_.SetExamples({
      {"kelpie diff run-7 replay-7", "Find the first event that a replay wrote differently."},
      {"kelpie diff --spec Queue.tla a.jsonl b.jsonl", "Find the first step that differs, apart from ids and order."},
      {"kelpie diff --base before/* --head after/*", "Find what a nondeterministic system does differently now."},
      {"kelpie diff --base before/* --save-baseline baseline.jsonl", "Keep a summary of the base, for --baseline."},
      {"kelpie diff --base-spec old/Queue.tla --head-spec Queue.tla runs/*", "List the verdicts that a change alters."},
  });
}

void DiffArguments::AddSetOptions() {
  command_.BeginGroup("Two sets of runs");
  command_.Add("--base", base, "the runs before the change; a folder of run folders stands for them").ValueName("PATH");
  command_.Add("--head", head, "the runs after it").ValueName("PATH");
  command_.Add("--save-baseline", saved_baseline, "write a summary of the base runs").ValueName("FILE");
  command_.Add("--baseline", baseline, "such a summary, in place of --base").ValueName("FILE").Excludes("--base");
  command_
      .Add("--false-alarm-rate", options.sets.false_alarm_rate,
           "the probability of any finding for an unchanged system, from 0.0001 to 0.5")
      .ShowDefault();
  command_.Add("--min-change", options.sets.change_min_percent, "percent by which a latency or a number must change")
      .NonNegative()
      .ShowDefault();
  command_.AddFlag("--same-machine", options.sets.is_same_machine,
                   "report a shift of all latencies, which otherwise is the doubt slower-machine");
  command_.AddFlag("--fail-faster", options.sets.fails_faster, "count a shorter latency as a finding");
  command_
      .Add("--noise", options.noise,
           "a second batch of the base; a change within the two batches' difference is no finding")
      .ValueName("PATH");
  command_.Add("--accept", options.accepted_file, "a file of findings that are accepted, one on each line")
      .ValueName("FILE");
  command_
      .Add("--latency", latencies_,
           "also compare the time from a step of the action FROM to the next one of TO with the same argument ARG")
      .ValueName("FROM:TO[:ARG]")
      .SingleValue();
  command_.AddOffFlag("--no-guards", options.has_guards, "do not evaluate the specification's conditions; faster");
  command_.Add("--top", top, "findings to print").ShowDefault();
}

void DiffArguments::AddSpecOptions() {
  command_.BeginGroup("Reading runs under a specification");
  command_.Add("--spec", options.check.specs, "the specification (default: those that the runs name)")
      .ValueName("FILE")
      .SingleValue();
  command_.Add("--map", options.check.maps, "a TLA+ module that maps the lines of a log to actions")
      .ValueName("FILE")
      .SingleValue();
  command_.Add("--config", options.check.config, "the model file (default: as for check)").ValueName("FILE");
  AddConstantOption(command_, options.check.constants);
  AddLibraryOption(command_, options.check.library).SingleValue();
  command_.Add("--id", id_names_, "the values of this argument or record field are ids, also if they are integers")
      .ValueName("NAME")
      .SingleValue();
  command_.Add("--hidden", hidden_, "allow up to N unlogged steps of this action between two events")
      .ValueName("ACTION[:N]")
      .SingleValue();
  command_.Add("--order", order_, "how the lines of a log are ordered, as for check")
      .OneOf({"file", "causal"})
      .ValueName("file|causal");
  command_.AddFlag("--skip-text", options.check.skip_text,
                   "skip lines of text, and the text around the JSON of a line");
  command_.AddFlag("--show-ignored", options.check.shows_ignored,
                   "put the text of ignored lines into findings, pages and baselines");
  command_.Add("--seconds", seconds_max, "stop after this time; a comparison that has not ended is inconclusive");
  command_.Add("--jobs", options.check.jobs, "runs to read in parallel; the results are the same")
      .Range(1, 1024)
      .ShowDefault();
}

std::optional<int> DiffArguments::Parse(const std::vector<std::string>& words, std::ostream& out, std::ostream& err) {
  if (const auto exit = ParseWords(command_, words, out, err)) return exit;
  std::string problem = ChooseMode();
  if (mode != Mode::kProject && !is_of_project && (IsGiven("--project") || IsGiven("--only")))
    problem = "--project and --only exclude runs on the command line: the project file names them";
  if (problem.empty()) problem = FindUnusedOption();
  if (problem.empty() && IsGiven("--seconds")) problem = CheckSeconds(seconds_max);
  if (problem.empty()) problem = FillReadOptions();
  if (problem.empty()) return std::nullopt;
  return ReportBadInput(problem + "\nRun with --help for more information.", err);
}

std::string DiffArguments::ChooseMode() {
  if (!revisions[0].empty() || !revisions[1].empty()) {
    mode = Mode::kRevisions;
    if (revisions[0].empty() || revisions[1].empty()) return "--base-spec and --head-spec are both required";
    return traces.empty() ? "TRACE is required: the traces that both revisions check" : "";
  }
  if (!base.empty() || !head.empty() || !baseline.empty() || !saved_baseline.empty()) {
    mode = Mode::kSets;
    if (base.size() == 1 && diff::IsBaseline(base.front())) baseline = std::exchange(base, {}).front();
    if (!traces.empty()) return traces.front() + " follows neither --base nor --head";
    if (base.empty() && !saved_baseline.empty()) return "--save-baseline needs the runs of --base";
    if (base.empty() && baseline.empty()) return "--base or --baseline is required";
    if (head.empty() && (saved_baseline.empty() || !html.empty())) return "--head is required";
    const bool is_rate = options.sets.false_alarm_rate >= 0.0001 && options.sets.false_alarm_rate <= 0.5;
    return is_rate ? "" : "--false-alarm-rate: expected a probability from 0.0001 to 0.5";
  }
  if (traces.empty() && project_file.empty()) project_file = ci::FindProjectFile().value_or("");
  if (traces.empty() && !project_file.empty()) {
    mode = Mode::kProject;
    return "";
  }
  if (is_by_meaning_ || !options.check.specs.empty() || !options.check.maps.empty()) mode = Mode::kRuns;
  if (traces.size() > 2)
    return "diff compares two runs, and there are " + std::to_string(traces.size()) +
           "; for sets of runs use --base and --head";
  return traces.empty() ? "A is required" : traces.size() == 1 ? "B is required" : "";
}

std::string DiffArguments::FindUnusedOption() const {
  if (mode == Mode::kProject) return "";  // each diff is parsed again, with its runs
  // By mode: literal, runs, sets, revisions.
  const std::vector<std::pair<std::string_view, std::vector<const char*>>> uses = {
      {"y---", {"--context", "--lookahead", "--any-first-seq", "--buffered-events-max"}},
      {"yyy-", {"--ignore"}},
      {"-y--", {"--by-meaning", "--no-ids", "--max-reorder", "--eval"}},
      {"-yy-", {"--spec", "--id", "--show-ignored"}},
      {"-yyy",
       {"--html", "--save-json", "--map", "--config", "--constant", "--library", "--hidden", "--order", "--skip-text",
        "--seconds"}},
      {"--yy", {"--jobs"}},
      {"--y-",
       {"--base", "--head", "--baseline", "--save-baseline", "--false-alarm-rate", "--min-change", "--latency",
        "--same-machine", "--no-guards", "--top", "--fail-faster", "--noise", "--accept"}},
  };
  constexpr std::array<const char*, 4> kModes = {"two runs as they are written, without --spec, --map or --by-meaning",
                                                 "two runs by meaning", "two sets of runs", "two revisions"};
  const auto index = static_cast<std::size_t>(mode);
  for (const auto& [modes, names] : uses) {
    for (const char* option : names) {
      if (modes[index] != 'y' && command_.IsGiven(option))
        return std::string(option) + " does not apply to a comparison of " + kModes[index];
    }
  }
  return "";
}

std::string DiffArguments::FillReadOptions() {
  if (std::string problem = AllowHidden(hidden_, options.check.budget.hidden); !problem.empty()) return problem;
  for (const std::string& text : latencies_) {
    const auto latency = ReadLatency(text);
    if (!latency) return "--latency " + text + ": expected FROM:TO or FROM:TO:ARG, with the names of two actions";
    options.latencies.push_back(*latency);
  }
  if (!order_.empty()) options.check.order = order_ == "file" ? driver::LineOrder::kFile : driver::LineOrder::kCausal;
  options.check.evaluation.outside.plan = plan;
  options.check.is_sole_user = true;
  options.check.accepted_doubts = literal.accepted_doubts();
  options.check.is_strict = literal.options().lanes.is_strict;
  options.ignored = literal.options().ignored;
  options.id_names = {id_names_.begin(), id_names_.end()};
  return "";
}

}  // namespace kelpie::cli
