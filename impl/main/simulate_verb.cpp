#include "impl/main/simulate_verb.h"

#include <algorithm>
#include <exception>
#include <filesystem>
#include <future>
#include <iostream>
#include <map>
#include <optional>
#include <ostream>
#include <sstream>
#include <string>
#include <vector>

#include "impl/drive/adapter.h"
#include "impl/machines/bugs.h"
#include "impl/main/exit_codes.h"
#include "impl/main/run_directory.h"
#include "impl/main/steering.h"
#include "impl/main/system.h"
#include "trace/file/json_write.h"
#include "trace/options/command.h"

namespace kelpie::cluster {
namespace {

struct SimulateOptions {
  SystemOptions run;
  std::string bug;
  std::string regression;
  std::string format = "jsonl";
  RunDirectoryOptions directory;
  std::vector<std::string> kept_faults;
  std::uint64_t runs = 0;  // 0: one run, and --out is its folder
  std::uint64_t jobs = 1;
  std::string steered_by;  // a coverage file; empty: seeds are taken as they come
  std::uint64_t tries = 8;
  bool list_bugs = false;
  bool is_adapter = false;
  bool details = false;
  bool json = false;
};

void Declare(trace::options::Command& command, SimulateOptions& o) {
  command.BeginGroup("Common options");
  command.Add("--out", o.directory.path, "the folder for the trace; it must be empty or absent").ValueName("DIR");
  command.AddFlag("--force", o.directory.force, "replace an earlier run in that folder");
  command
      .Add("--system", o.run.system,
           "what to run: the whole node (node), or one protocol: "
           "actor leases (lease), the write-ahead log (log), actor migration (migration), "
           "membership and election (membership), those two together (ownership), actor lookup and placement "
           "(registry), agents that call tools (agent), or transactions (store). Default: lease, or that of --bug")
      .ValueName("NAME")
      .OneOf({"node", "lease", "log", "migration", "membership", "ownership", "registry", "agent", "store"});
  command.Add("--seed", o.run.lease.seed, "the random seed; the same seed gives the same trace").ShowDefault();
  command.Add("--steps", o.run.lease.steps, "the length of the run, counted in inputs and faults")
      .Range(1, 100'000'000)
      .ShowDefault();
  command.Add("--bug", o.bug, "turn on this planted bug").ValueName("NAME");
  command
      .Add("--regression", o.regression,
           "turn on a change for the worse that conforms, for `kelpie diff` to find; eager_renewal is of the system "
           "node, the others of lease")
      .OneOf({"retry_storm", "rare_retry_storm", "slow_takeover", "no_release", "eager_renewal"});
  command.AddFlag("--list-bugs", o.list_bugs, "list the planted bugs and exit");
  command.AddFlag("--json", o.json, "print the result as one JSON object");

  command.BeginGroup("Cluster");
  command.Add("--nodes", o.run.lease.nodes, "the number of nodes").Range(1, 64).ShowDefault();
  command.Add("--actors", o.run.lease.actors, "the number of actors").Range(1, 10'000).ShowDefault();
  command.Add("--clients", o.run.clients, "the number of clients (default: 3 for node, 2 for log, 4 for store)")
      .Range(1, 100);
  command
      .Add("--ttl-ms", o.run.lease.ttl_ms,
           "milliseconds that a session lasts without renewal (default: 1000; 400 for registry; 500 to 1000 for node)")
      .Range(50, 3'600'000);
  command.Add("--rho", o.run.lease.rho_per_thousand, "the bound on clock drift, in parts per thousand")
      .Range(0, 500)
      .ShowDefault();

  command.BeginGroup("Faults");
  command.AddFlag("--clock-fault", o.run.lease.clock_fault,
                  "for the system lease: let clocks exceed the drift bound, stop or run twice as fast");
  command.AddFlag(
      "--successors", o.run.lease.extra_faults.successors,
      "for node, lease, membership and ownership: "
      "start a node's next process beside a paused one, which then runs again");
  command.AddFlag("--store-errors", o.run.lease.extra_faults.store_errors,
                  "let the store answer some reads and transactions with an error");
  command.Add("--keep-faults", o.kept_faults, "inject only these faults, separated by commas, or `none`")
      .ValueName("NAMES")
      .CommaSeparated();
  command.Add("--without", o.run.left_out, "remove this comparison from all transactions, to test whether it is needed")
      .ValueName("NAME");
  command.AddFlag("--details", o.details, "list the faults and comparisons of the run, with their names");

  command.BeginGroup("Many runs");
  command.Add("--runs", o.runs, "write this many runs with consecutive seeds, each to DIR/seed-N")
      .Range(1, 100'000)
      .Excludes("--keep-faults");
  command
      .Add("--steer", o.steered_by,
           "output of `check --coverage --json`; choose seeds that exercise what the checked traces did not")
      .ValueName("FILE")
      .Needs("--runs");
  command.Add("--tries", o.tries, "seeds to simulate for each run; the best one is written")
      .Range(1, 10'000)
      .ShowDefault()
      .Needs("--steer");
  command.Add("--jobs", o.jobs, "runs to simulate in parallel; the results are the same")
      .Range(1, 1024)
      .ShowDefault()
      .Needs("--runs")
      .Excludes("--steer");

  command.BeginGroup("Other options");
  command.Add("--format", o.format, "the format of the trace files").OneOf({"jsonl", "ktrace"}).ShowDefault();
  command.AddFlag("--adapter", o.is_adapter,
                  "for lease, membership and log: be the adapter of `kelpie drive`, which then schedules the system");
  command.SetShortHelp({"--out", "--force", "--system", "--seed", "--steps", "--runs", "--nodes", "--bug",
                        "--list-bugs", "--json"});
  command.SetExamples({
      {"kelpie simulate --seed 7 --out run-7", "Write a trace of the lease protocol, for `kelpie check run-7`."},
      {"kelpie simulate --bug heartbeat_ownership --out buggy", "Write a trace of a run with a planted bug."},
      {"kelpie simulate --system log --runs 20 --jobs 4 --out runs", "Write 20 traces of the write-ahead log."},
  });
}

void ListBugs(bool json, std::ostream& out) {
  if (!json) {
    for (const machines::BugInfo& info : machines::AllBugs()) out << info.name << "  " << info.description << "\n";
    return;
  }
  out << "{\"format\":\"kelpie.bugs/1\",\"bugs\":[";
  const char* separator = "";
  for (const machines::BugInfo& info : machines::AllBugs()) {
    out << separator << "{\"name\":" << trace::file::JsonString(info.name)
        << ",\"description\":" << trace::file::JsonString(info.description)
        << ",\"spec\":" << trace::file::JsonString(info.spec) << ",\"check\":" << info.expected_check
        << ",\"action\":" << trace::file::JsonString(info.expected_action)
        << ",\"conjunct\":" << trace::file::JsonString(info.expected_conjunct) << "}";
    separator = ",";
  }
  out << "]}\n";
}

template <typename Names>
std::string QuotedList(const Names& names) {
  std::string list;
  for (const std::string& name : names) list += (list.empty() ? "" : ",") + trace::file::JsonString(name);
  return "[" + list + "]";
}

// Everything needed to repeat the run, and what happened in it. No time, no path: the same
// options give the same bytes.
std::string RunJson(const SimulateOptions& o, const SystemRun& run) {
  std::string text = "{\"format\":\"kelpie.simulate/1\"";
  const auto field = [&text](const std::string& name, const std::string& value) {
    text += ",\"" + name + "\":" + value;
  };
  field("seed", std::to_string(o.run.lease.seed));
  field("steps", std::to_string(o.run.lease.steps));
  field("system", trace::file::JsonString(o.run.system));
  for (const auto& [name, size] : SizesOf(o.run)) field(name, std::to_string(size));
  field("clock_fault", o.run.lease.clock_fault ? "true" : "false");
  if (o.run.lease.extra_faults.successors) field("successors", "true");
  if (o.run.lease.extra_faults.store_errors) field("store_errors", "true");
  if (o.run.system == "node" && o.run.given_ttl_ms) field("fixed_ttl", "true");
  field("bug", o.bug.empty() ? "null" : trace::file::JsonString(o.bug));
  if (!o.regression.empty()) field("regression", trace::file::JsonString(o.regression));
  field("without", o.run.left_out.empty() ? "null" : trace::file::JsonString(o.run.left_out));
  field("kept_faults", o.run.kept_faults ? QuotedList(*o.run.kept_faults) : "null");
  field("trace_format", trace::file::JsonString(o.format));
  if (o.details) {
    field("comparisons", QuotedList(run.comparisons));
    field("faults", QuotedList(run.faults));
  }
  std::string counts;
  for (const auto& [name, count] : run.summary) {
    counts += (counts.empty() ? "\"" : ",\"") + name + "\":" + std::to_string(count);
  }
  field("summary", "{" + counts + "}");
  return text + "}\n";
}

void PrintSummary(const SimulateOptions& o, const SystemRun& run, std::ostream& out) {
  const Summary& summary = run.summary;
  const std::map<std::string, std::uint64_t> counts(summary.begin(), summary.end());
  out << "seed " << o.run.lease.seed << ": " << counts.at("steps") << " steps, " << counts.at("events") << " events, "
      << counts.at("true_ms") << " ms of simulated time -> " << o.directory.path << "\n";
  if (o.runs > 0 && !o.details) return;
  for (const auto& [name, count] : summary) {
    if (name != "steps" && name != "events" && name != "true_ms") out << "  " << name << " " << count << "\n";
  }
  if (!o.details) return;
  out << "comparisons:\n";
  for (const std::string& comparison : run.comparisons) out << "  " << comparison << "\n";
  out << "faults:\n";
  for (const std::string& fault : run.faults) out << "  " << fault << "\n";
}

// What was asked for by name and is not in the run, so that the run says nothing about it. Empty: nothing.
std::string MissingName(const SimulateOptions& o, const SystemRun& run) {
  if (!o.run.left_out.empty() && !run.comparisons.contains(o.run.left_out)) {
    return "no transaction of this run compares " + o.run.left_out + "; --details names what is compared";
  }
  if (!o.run.kept_faults) return "";
  const std::set<std::string> happened(run.faults.begin(), run.faults.end());
  for (const std::string& fault : *o.run.kept_faults) {
    if (!happened.contains(fault))
      return "the fault " + fault + " does not happen in this run; --details names those that do";
  }
  return "";
}

// Empty, or what is wrong.
std::string PlantBug(SimulateOptions& o) {
  const machines::BugInfo* info = machines::FindBug(o.bug);
  if (info == nullptr) return "no bug is named " + o.bug;
  const std::string system = SystemOf(*info);
  if (!o.run.system.empty() && !HasBug(o.run.system, *info))
    return "the bug " + o.bug + " is one of the system " + system + "; leave --system out";
  if (o.run.system.empty()) o.run.system = system;
  o.run.lease.bug = info->bug;
  return "";
}

struct Written {
  SystemRun run;
  std::string json;  // as in run.json
};

// Runs it, and publishes it under its name.
int Write(const SimulateOptions& o, Written& written, std::ostream& err) {
  const PreparedRun prepared = PrepareRun(o.run);
  RunDirectory directory(o.directory, prepared.header);
  if (const std::string problem = directory.Open(); !problem.empty()) {
    err << "simulate: " << problem << "\n";
    return kExitBadInput;
  }
  written.run = prepared.trace(directory);
  if (const std::string problem = MissingName(o, written.run); !problem.empty()) {
    directory.Discard();
    err << "simulate: " << problem << "\n";
    return kExitBadInput;
  }
  written.json = RunJson(o, written.run);
  if (const std::string problem = directory.Publish(written.json); !problem.empty()) {
    err << "simulate: " << problem << "\n";
    return kExitBadInput;
  }
  if (written.run.failure.empty()) return kExitOk;
  // A planted bug is meant to do harm.
  err << "simulate: " << (o.bug.empty() ? "" : "warning: ") << written.run.failure << "; the run is in "
      << o.directory.path << "\n";
  return o.bug.empty() ? kExitFailed : kExitOk;
}

// Of so many seeds from `first` on, the one whose run shows most of what is missing; the first of equals. `shown`: what
// of it has a name.
std::uint64_t ChooseSeed(SystemOptions options, std::uint64_t first, std::uint64_t tries, Uncovered& uncovered,
                         std::vector<std::string>& shown) {
  std::optional<Sightings> best;
  std::uint64_t chosen = first;
  for (std::uint64_t i = 0; i < tries; ++i) {
    const std::uint64_t seed = first + i;  // the one after the last is 0
    options.lease.seed = seed;
    Sightings sightings(uncovered);
    (void)RunSystem(options, sightings);
    if (best && uncovered.GainOf(sightings) <= uncovered.GainOf(*best)) continue;
    best.emplace(std::move(sightings));
    chosen = seed;
  }
  shown = uncovered.NewIn(*best);
  uncovered.Remove(*best);
  return chosen;
}

struct SweptRun {
  SimulateOptions options;
  Written written;
  std::string err;
  int exit = kExitOk;
};

SweptRun WriteOne(const SimulateOptions& o) {
  SweptRun swept{.options = o};
  std::ostringstream err;
  swept.exit = Write(o, swept.written, err);
  swept.err = err.str();
  return swept;
}

int Sweep(SimulateOptions o, std::ostream& out, std::ostream& err) {
  if (o.directory.path.empty()) {
    err << "simulate: no directory to write to; name one with --out\n";
    return kExitBadInput;
  }
  Uncovered uncovered;
  std::vector<std::string> specs;
  for (const trace::SpecReference& spec : HeaderOf(o.run).specs) specs.push_back(spec.name);
  const std::string problem = o.steered_by.empty() ? "" : uncovered.Read(o.steered_by, specs);
  if (!problem.empty()) {
    err << "simulate: " << problem << "\n";
    return kExitBadInput;
  }
  const std::string folder = o.directory.path;
  std::string runs;
  for (std::uint64_t left = o.runs; left > 0;) {
    std::vector<std::string> shown;
    std::uint64_t next = o.run.lease.seed + std::min(o.jobs, left);
    if (!o.steered_by.empty()) {
      next = o.run.lease.seed + o.tries;
      o.run.lease.seed = ChooseSeed(o.run, o.run.lease.seed, o.tries, uncovered, shown);
    }
    std::vector<std::future<SweptRun>> together;
    for (; together.size() < o.jobs && left > 0; --left, ++o.run.lease.seed) {
      o.directory.path = (std::filesystem::path(folder) / ("seed-" + std::to_string(o.run.lease.seed))).string();
      together.push_back(std::async(std::launch::async, WriteOne, o));
    }
    for (std::future<SweptRun>& one : together) {
      const SweptRun swept = one.get();
      err << swept.err;
      if (swept.exit != kExitOk) return swept.exit;
      const Written& written = swept.written;
      if (o.json) {
        runs += (runs.empty() ? "" : ",") + ("{\"path\":" + trace::file::JsonString(swept.options.directory.path)) +
                ",\"shows\":" + QuotedList(shown) + ",\"run\":" + written.json.substr(0, written.json.size() - 1) + "}";
      } else {
        PrintSummary(swept.options, written.run, out);
        for (const std::string& name : shown) out << "  the first to show " << name << "\n";
      }
    }
    o.run.lease.seed = next;
  }
  if (o.json) out << "{\"format\":\"kelpie.sweep/1\",\"runs\":[" << runs << "]}\n";
  return kExitOk;
}

// A run without a fault that was asked for would be mistaken for a test of it, so that is an error. False: there is
// one.
bool ReportUnusedOptions(const trace::options::Command& command, const std::string& system, std::ostream& err) {
  for (const char* fault : {"--successors", "--store-errors"}) {
    if (!command.IsGiven(fault) || HasOption(system, fault)) continue;
    err << "simulate: the system " << system << " cannot be run with " << fault << "\n";
    return false;
  }
  for (const char* option : {"--nodes", "--actors", "--clients", "--ttl-ms", "--rho"}) {
    if (!command.IsGiven(option) || HasOption(system, option)) continue;
    err << "simulate: warning: " << option << " has no effect on the system " << system << "\n";
  }
  return true;
}

// `kelpie drive` chooses the schedule and the faults, and its model file gives the sizes.
int Adapt(const trace::options::Command& command, const SimulateOptions& o, std::ostream& out, std::ostream& err) {
  for (const char* option : {"--out", "--force", "--seed", "--steps", "--regression", "--json", "--nodes", "--actors",
                             "--clients", "--ttl-ms", "--rho", "--clock-fault", "--successors", "--store-errors",
                             "--keep-faults", "--without", "--details", "--runs", "--format"}) {
    if (!command.IsGiven(option)) continue;
    err << "simulate: --adapter takes only --system and --bug; leave " << option << " out\n";
    return kExitBadInput;
  }
  const std::string problem = drive::RunAdapter(o.run.system, o.run.lease.bug, std::cin, out);
  if (problem.empty()) return kExitOk;
  err << "simulate: " << problem << "\n";
  return kExitBadInput;
}

int Simulate(const trace::options::Command& command, SimulateOptions& o, std::ostream& out, std::ostream& err) {
  if (!o.bug.empty()) {
    if (const std::string problem = PlantBug(o); !problem.empty()) {
      err << "simulate: " << problem << "; there are:\n";
      ListBugs(false, err);
      return kExitBadInput;
    }
  }
  if (o.run.system.empty()) o.run.system = "lease";
  if (o.is_adapter) return Adapt(command, o, out, err);
  if (o.run.lease.clock_fault && o.run.system != "lease") {
    err << "simulate: --clock-fault is one of the system lease; the clocks of the system " << o.run.system
        << " never leave the envelope\n";
    return kExitBadInput;
  }
  o.run.renews_eagerly = o.regression == "eager_renewal";
  const std::string regressed = o.run.renews_eagerly ? "node" : "lease";
  if (!o.regression.empty() && o.run.system != regressed) {
    err << "simulate: only the system " << regressed << " has --regression " << o.regression
        << ", and this run is of the system " << o.run.system << "\n";
    return kExitBadInput;
  }
  if (o.regression == "retry_storm") o.run.lease.regression = machines::LeaseRegression::kRetryStorm;
  if (o.regression == "rare_retry_storm") o.run.lease.regression = machines::LeaseRegression::kRareRetryStorm;
  if (o.regression == "slow_takeover") o.run.lease.regression = machines::LeaseRegression::kSlowTakeover;
  if (o.regression == "no_release") o.run.lease.regression = machines::LeaseRegression::kNoRelease;
  if (!ReportUnusedOptions(command, o.run.system, err)) return kExitBadInput;
  if (command.IsGiven("--ttl-ms")) o.run.given_ttl_ms = o.run.lease.ttl_ms;
  o.run.lists_faults = o.details;
  if (!o.kept_faults.empty()) {
    o.run.kept_faults.emplace(o.kept_faults.begin(), o.kept_faults.end());
    o.run.kept_faults->erase("none");
  }
  o.directory.json_lines = o.format == "jsonl";
  o.directory.input_file = o.steered_by;
  if (o.runs > 0) return Sweep(o, out, err);
  Written written;
  if (const int exit = Write(o, written, err); exit != kExitOk) return exit;
  if (o.json) {
    out << written.json;
  } else {
    PrintSummary(o, written.run, out);
  }
  return kExitOk;
}

}  // namespace

int RunSimulate(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  SimulateOptions options;
  trace::options::Command command(
      "kelpie simulate", "Runs the reference system in a deterministic simulation with faults, and writes its trace.");
  Declare(command, options);
  if (const auto exit = command.Parse(argc, argv, out, err)) return *exit;
  try {
    if (options.list_bugs) {
      if (argc > (options.json ? 3 : 2)) err << "simulate: warning: --list-bugs ignores every option but --json\n";
      ListBugs(options.json, out);
      return kExitOk;
    }
    return Simulate(command, options, out, err);
  } catch (const std::exception& error) {
    err << "simulate: internal error: " << error.what() << "\n";
    return kExitInternal;
  }
}

}  // namespace kelpie::cluster
