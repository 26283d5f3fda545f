#include "impl/main/simulate_verb.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <exception>
#include <filesystem>
#include <future>
#include <map>
#include <optional>
#include <ostream>
#include <sstream>
#include <string>
#include <vector>

#include "impl/machines/bugs.h"
#include "impl/main/exit_codes.h"
#include "impl/main/run_directory.h"
#include "impl/main/steering.h"
#include "impl/main/system.h"
#include "trace/file/json_write.h"

namespace kelpie::cluster {
namespace {

struct SimulateOptions {
  SystemOptions run;
  std::string bug;
  std::string format = "jsonl";
  RunDirectoryOptions directory;
  std::vector<std::string> kept_faults;
  std::optional<std::uint64_t> runs;  // none: one run, and --out is its folder
  std::uint64_t jobs = 1;
  std::string steered_by;  // a coverage file; empty: seeds are taken as they come
  std::uint64_t tries = 8;
  bool list_bugs = false;
  bool details = false;
  bool json = false;
};

void Declare(CLI::App& app, SimulateOptions& o) {
  app.add_option(
         "--system", o.run.system,
         "lease: nodes and actors; log: a node's log and its clients; migration: actors that move between nodes; "
         "membership: nodes that join, leave and are elected; ownership: both at once, with sessions that lapse; "
         "registry: actors that are found, placed and "
         "served; agent: agents that call tools; store: transactions of the store itself (default: lease, or the "
         "bug's)")
      ->check(CLI::IsMember({"lease", "log", "migration", "membership", "ownership", "registry", "agent", "store"}));
  app.add_option("--seed", o.run.lease.seed, "source of all randomness of the run")->capture_default_str();
  app.add_option("--steps", o.run.lease.steps, "inputs to machines and faults, all together")
      ->capture_default_str()
      ->check(CLI::Range(std::uint64_t{1}, std::uint64_t{100'000'000}));
  app.add_option("--nodes", o.run.lease.nodes, "nodes, n1 and so on")
      ->capture_default_str()
      ->check(CLI::Range(std::size_t{1}, std::size_t{64}));
  app.add_option("--actors", o.run.lease.actors, "actors, a1 and so on")
      ->capture_default_str()
      ->check(CLI::Range(std::size_t{1}, std::size_t{10'000}));
  app.add_option("--clients", o.run.clients, "clients, c1 and so on: of the log (default: 2) or of the store (4)")
      ->check(CLI::Range(std::size_t{1}, std::size_t{100}));
  app.add_option("--ttl-ms", o.run.lease.ttl_ms, "how long a session lives without renewal")
      ->capture_default_str()
      ->check(CLI::Range(std::int64_t{50}, std::int64_t{3'600'000}));
  app.add_option("--rho", o.run.lease.rho_per_thousand, "bound on clock rate errors, per thousand")
      ->capture_default_str()
      ->check(CLI::Range(std::int64_t{0}, std::int64_t{500}));
  app.add_flag("--clock-fault", o.run.lease.clock_fault,
               "of the system lease: let clocks leave the envelope, stand still, run at twice the rate");
  app.add_option("--bug", o.bug, "plant this bug (see --list-bugs)");
  app.add_option("--without", o.run.left_out,
                 "leave this comparison out of all transactions (--details names them): who must be missed?");
  CLI::Option* kept =
      app.add_option(
             "--keep-faults", o.kept_faults,
             "of the run's faults only these happen, separated by commas (--details names them; none: no fault at all)")
          ->delimiter(',');
  CLI::Option* runs = app.add_option("--runs", o.runs, "so many runs, each of a seed of its own: DIR/seed-N")
                          ->check(CLI::Range(std::uint64_t{1}, std::uint64_t{100'000}))
                          ->excludes(kept);
  CLI::Option* steer =
      app.add_option("--steer", o.steered_by,
                     "what `check --coverage --json` printed of earlier runs: choose runs whose faults lead to what "
                     "none of them exercised")
          ->type_name("FILE")
          ->needs(runs);
  app.add_option("--tries", o.tries, "seeds that each run is chosen from; all are simulated, one is written")
      ->capture_default_str()
      ->check(CLI::Range(std::uint64_t{1}, std::uint64_t{10'000}))
      ->needs(steer);
  app.add_option("--jobs", o.jobs, "runs to simulate at a time; the result is the same")
      ->capture_default_str()
      ->check(CLI::Range(std::uint64_t{1}, std::uint64_t{1024}))
      ->needs(runs)
      ->excludes(steer);
  app.add_flag("--details", o.details, "name the faults that happened and the comparisons that transactions made");
  app.add_option("--format", o.format, "jsonl or ktrace")
      ->capture_default_str()
      ->check(CLI::IsMember({"jsonl", "ktrace"}));
  app.add_option("--out", o.directory.path, "directory for the run; must be empty or absent");
  app.add_flag("--force", o.directory.force, "replace an older run in that directory");
  app.add_flag("--list-bugs", o.list_bugs, "print the planted bugs, one a line, and stop");
  app.add_flag("--json", o.json, "print one JSON object");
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
  field("bug", o.bug.empty() ? "null" : trace::file::JsonString(o.bug));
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
  if (o.runs && !o.details) return;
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
  if (!o.run.system.empty() && o.run.system != system)
    return "the bug " + o.bug + " is one of the system " + system + "; leave --system out";
  o.run.system = system;
  o.run.lease.bug = info->bug;
  return "";
}

struct Written {
  SystemRun run;
  std::string json;  // as in run.json
};

// Runs it, and publishes it under its name.
int Write(const SimulateOptions& o, Written& written, std::ostream& err) {
  RunDirectory directory(o.directory, HeaderOf(o.run));
  if (const std::string problem = directory.Open(); !problem.empty()) {
    err << "simulate: " << problem << "\n";
    return kExitBadInput;
  }
  written.run = RunSystem(o.run, directory);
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
  return kExitOk;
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
  for (std::uint64_t left = *o.runs; left > 0;) {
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

int Simulate(SimulateOptions& o, std::ostream& out, std::ostream& err) {
  if (!o.bug.empty()) {
    if (const std::string problem = PlantBug(o); !problem.empty()) {
      err << "simulate: " << problem << "; there are:\n";
      ListBugs(false, err);
      return kExitBadInput;
    }
  }
  if (o.run.system.empty()) o.run.system = "lease";
  if (o.run.lease.clock_fault && o.run.system != "lease") {
    err << "simulate: --clock-fault is one of the system lease; the clocks of the system " << o.run.system
        << " never leave the envelope\n";
    return kExitBadInput;
  }
  o.run.lists_faults = o.details;
  if (!o.kept_faults.empty()) {
    o.run.kept_faults.emplace(o.kept_faults.begin(), o.kept_faults.end());
    o.run.kept_faults->erase("none");
  }
  o.directory.json_lines = o.format == "jsonl";
  o.directory.input_file = o.steered_by;
  if (o.runs) return Sweep(o, out, err);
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
  CLI::App app("Runs the reference cluster in a simulated world and writes its trace.", "simulate");
  Declare(app, options);
  try {
    app.parse(argc, argv);
    if (options.list_bugs) {
      ListBugs(options.json, out);
      return kExitOk;
    }
    return Simulate(options, out, err);
  } catch (const CLI::ParseError& error) {
    const int code = app.exit(error, out, err);
    return code == 0 ? kExitOk : kExitBadInput;
  } catch (const std::exception& error) {
    err << "simulate: internal error: " << error.what() << "\n";
    return kExitInternal;
  }
}

}  // namespace kelpie::cluster
