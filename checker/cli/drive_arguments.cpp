#include "checker/cli/drive_arguments.h"

#include <algorithm>
#include <cmath>
#include <initializer_list>
#include <ostream>

#include "checker/cli/verb_support.h"
#include "checker/os/shell_quote.h"
#include "trace/cli/strict.h"

namespace kelpie::cli {

DriveArguments::DriveArguments()
    : command_("kelpie drive",
               "Tests a system with inputs that its TLA+ specification chooses. The command after -- is the adapter, "
               "which applies each input and answers in a line of JSON. Exit code: 0 conforms, 1 violates, 2 "
               "inconclusive, as after a doubt that --accept-doubt does not name, 3 bad input.") {
  reports.html_title = "Kelpie drive";
  AddCommonOptions();
  AddStrategyOptions();
  AddReportOptions();
  AddLimitOptions();
  AddEvaluationOptions(command_, drive.check.evaluation);
  AddNoCachesOption(command_, drive.check.evaluation);
  command_.BeginGroup("Help");
  command_.SetShortHelp({"--spec", "--config", "--constant", "--runs", "--depth", "--seconds", "--seed", "--jobs",
                         "--out", "--replay", "--html", "--json"});
  command_.SetExamples({
      {"kelpie drive --spec Lock.tla --out failure -- python3 adapter.py",
       "Make 1,000 runs, and keep the first one that fails with its shrunk form."},
      {"kelpie drive --spec Lock.tla --replay failure/shrunk.jsonl -- python3 adapter.py",
       "Send the inputs of a saved run again."},
      {"kelpie drive", "Run the drives that the nearest kelpie.toml names."},
      {"kelpie drive --spec Lock.tla --runs 20 --export runs", "Write runs of the specification as ITF files."},
  });
}

void DriveArguments::AddCommonOptions() {
  CheckOptions& check = drive.check;
  command_.BeginGroup("Common options");
  command_
      .Add("COMMAND", stray_words_, "the adapter and its arguments, after -- (default: run the drives of kelpie.toml)")
      .ValueName("WORD");
  command_.Add("--spec", check.specs, "the specification").ValueName("FILE").SingleValue();
  command_.Add("--config", check.config, "the model file (default: F.trace.cfg or else F.cfg, beside F.tla)")
      .ValueName("FILE");
  command_.Add("--map", check.maps, "a TLA+ module that maps each request with its answer to actions")
      .ValueName("FILE")
      .SingleValue();
  command_.Add("--hidden", hidden_, "allow up to N unreported steps of this action between two events (default: N = 1)")
      .ValueName("ACTION[:N]");
  AddConstantOption(command_, check.constants);
  AddLibraryOption(command_, check.library);
  command_.Add("--out", drive.out, "keep the failing run, its shrunk form and the adapter's log in this folder")
      .ValueName("DIR");
  command_.Add("--replay", drive.replays, "send the inputs of saved runs again, and make no others unless --runs asks")
      .ValueName("FILE");
  command_.Add("--export", drive.export_folder, "write runs of the specification as ITF files, without an adapter")
      .ValueName("DIR")
      .Excludes("--out")
      .Excludes("--replay");
  command_.Add("--timeout", drive.timeout_seconds, "seconds to wait for the adapter's first line, and for each answer")
      .ShowDefault();
  command_.Add("--jobs", drive.jobs, "adapters at a time, each with its own system and its number in KELPIE_JOB")
      .Range(1, 128)
      .ShowDefault();
  command_.AddFlag("--keep-going", drive.keeps_going, "go on after a failure, and report one for each reason");
  command_.AddFlag("--strict", check.is_strict,
                   "report inconclusive also for advice, such as an action that was never taken or a missed goal; a "
                   "doubt does so without this option");
  trace::cli::AddAcceptDoubtOption(command_, check.accepted_doubts);
  AddJsonOption(command_, is_json);
}

void DriveArguments::AddStrategyOptions() {
  command_.BeginGroup("Choice of inputs");
  command_.Add("--runs", drive.runs_max, "runs to make (default: 1000, or with --seconds as many as fit)");
  command_.Add("--depth", drive.depth_max, "inputs of one run").Range(1, 1'000'000).ShowDefault();
  command_.Add("--seconds", drive.seconds_max, "stop making runs after this time");
  command_.Add("--seed", drive.seed, "the same seed gives the same inputs").ShowDefault();
  command_.Add("--strategy", strategy_, "how inputs are chosen (default: cover and aim take turns)")
      .OneOf({"random", "cover", "aim"})
      .ValueName("random|cover|aim");
  command_.Add("--goal", drive.goal, "aim at states that satisfy this TLA+ predicate").ValueName("P");
  command_
      .Add("--covered", covered_files, "output of an earlier `--coverage --json`; aim at its gaps, and add its counts")
      .ValueName("FILE");
}

void DriveArguments::AddReportOptions() {
  command_.BeginGroup("Reports");
  command_.Add("--html", reports.html, "also write an HTML report").ValueName("FILE");
  command_.Add("--eval", drive.check.page.expressions, "a TLA+ expression to show in each state, with --html")
      .ValueName("EXPR")
      .SingleValue()
      .Needs("--html");
  command_.Add("--html-title", reports.html_title, "the title of the HTML report");
  command_.Add("--junit", reports.junit, "also write the results as JUnit XML").ValueName("FILE");
  command_.AddFlag("--show-ignored", drive.check.shows_ignored, "put the text of ignored lines into reports");
  command_.AddFlag("--coverage", drive.check.with_coverage,
                   "list the actions, guards and branches that no run exercised");
  command_
      .Add("--explored", explored_files,
           "output of `explore --coverage --json`; list the pairs of actions that the model has and no run has")
      .ValueName("FILE");
  command_.Add("--repairs", drive.check.budget.repairs_max, "states to search for a change that repairs a run; 0: none")
      .ShowDefault();

  command_.BeginGroup("Continuous integration");
  command_.Add("--project", project_file, "run the drives of this file (default: the nearest kelpie.toml)")
      .ValueName("FILE");
  command_.Add("--only", only, "run only this drive of the project file").ValueName("NAME");
  ci_outputs.AddOptions(command_, false);
}

void DriveArguments::AddLimitOptions() {
  refine::Budget& budget = drive.check.budget;
  const auto add_limit = [this](const char* option, std::uint64_t& limit, const char* help) {
    command_.Add(option, limit, help).AtLeastOne().ShowDefault();
  };
  command_.BeginGroup("Limits");
  add_limit("--max-frontier", budget.frontier_max, "possible states of a run; beyond it the verdict is inconclusive");
  command_
      .Add("--max-hidden", budget.hidden.steps_max,
           "hidden steps of all actions between two events (default: the largest N of --hidden, at least 10)")
      .AtLeastOne();
  command_.Add("--max-states", drive.states_max, "states that cover and aim remember")
      .Range(1, 100'000'000)
      .ShowDefault();
  command_.Add("--max-shrink", drive.shrink_runs_max, "runs for shrinking a failure; 0: it is not shrunk")
      .ShowDefault();
  add_limit("--max-line", drive.line_bytes_max, "bytes in a line of the adapter");
  add_limit("--max-log", drive.log_bytes_max, "bytes at the end of the adapter's log that are kept");
}

std::optional<int> DriveArguments::Parse(const std::vector<std::string>& words, std::ostream& out, std::ostream& err) {
  const auto separator = std::ranges::find(words, "--");
  if (separator != words.end()) drive.command.assign(separator + 1, words.end());
  if (const auto exit = ParseWords(command_, {words.begin(), separator}, out, err)) return exit;
  const std::string problem = Finish();
  return problem.empty() ? std::nullopt : std::optional(ReportBadInput(problem, err));
}

std::string DriveArguments::Finish() {
  const auto is_duration = [](double seconds) { return std::isfinite(seconds) && seconds > 0 && seconds < 1e9; };
  if (!stray_words_.empty())
    return stray_words_.front() + ": the adapter's command comes after --, as in `-- python3 adapter.py`";
  if (!is_duration(drive.timeout_seconds)) return "--timeout: expected a number of seconds above 0";
  if (IsGiven("--seconds") && !is_duration(drive.seconds_max)) return "--seconds: expected a number above 0";
  if (!drive.export_folder.empty() && !drive.command.empty())
    return "--export starts no adapter; leave out its command";
  if (std::string problem = AllowHidden(hidden_, drive.check.budget.hidden); !problem.empty()) return problem;
  if (strategy_ == "random") drive.strategy = drive::Strategy::kRandom;
  if (strategy_ == "cover") drive.strategy = drive::Strategy::kCover;
  if (strategy_ == "aim") drive.strategy = drive::Strategy::kAim;
  if (!IsGiven("--runs") && !drive.replays.empty()) drive.runs_max = 0;
  if (!IsGiven("--runs") && IsGiven("--seconds")) drive.runs_max = UINT64_MAX;
  drive.check.is_frontier_only = IsGiven("--max-frontier");
  drive.check.is_hidden_limited = IsGiven("--max-hidden");
  drive.check.with_coverage |= ci_outputs.needs_coverage() || !explored_files.empty();
  drive.handles_signals = true;
  return "";
}

std::string DriveArguments::ReplayCommand(const std::string& file) const {
  std::string text = "kelpie drive";
  const auto add = [&text](const char* option, const std::vector<std::string>& values) {
    for (const std::string& value : values)
      text.append(" ").append(option).append(" ").append(os::QuoteForShell(value));
  };
  const auto add_given = [&](std::initializer_list<const char*> options) {
    for (const char* const option : options) {
      if (IsGiven(option)) add(option, {command_.TextOf(option)});
    }
  };
  if (name.empty()) {
    add("--spec", drive.check.specs);
    add_given({"--config"});
    add("--map", drive.check.maps);
    add("--constant", drive.check.constants);
    add("--library", drive.check.library);
    add("--hidden", hidden_);
    add_given(
        {"--timeout", "--max-frontier", "--max-hidden", "--max-line", "--max-depth", "--max-set", "--allow-write"});
  } else {
    add_given({"--project"});
    add("--only", {name});
  }
  if (drive.check.is_strict) text += " --strict";
  add("--accept-doubt", drive.check.accepted_doubts);
  if (drive.check.evaluation.outside.may_execute) text += " --allow-exec";
  if (file.empty()) {
    add_given({"--runs", "--depth", "--seconds", "--seed", "--strategy", "--goal", "--jobs", "--max-states"});
    add("--covered", covered_files);
    if (drive.keeps_going) text += " --keep-going";
  } else {
    text += " --replay " + os::QuotePathForShell(file);
  }
  if (!name.empty()) return text;
  text += " --";
  for (const std::string& word : drive.command) text += " " + os::QuoteForShell(word);
  return text;
}

}  // namespace kelpie::cli
