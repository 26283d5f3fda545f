// The verb `demo`: simulates the reference systems with and without planted bugs, checks every run, prints a summary
// and writes an HTML report. ./kelpie sets KELPIE_CHECKOUT, so that the default folder is the checkout's.
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <mutex>
#include <ostream>
#include <stdexcept>
#include <thread>

#include "checker/os/stack.h"
#include "checker/os/worker_pool.h"
#include "command/demo/summary.h"
#include "trace/io/program.h"
#include "trace/options/command.h"

namespace kelpie::demo {

namespace {

namespace fs = std::filesystem;

struct Arguments {
  RunOptions run;
  std::vector<std::string> bugs;
  std::uint32_t jobs = std::max(1U, std::thread::hardware_concurrency());
  bool is_json = false;
};

std::optional<int> Parse(int argc, const char* const* argv, Arguments& arguments, std::ostream& out,
                         std::ostream& err) {
  trace::options::Command command(
      "kelpie demo",
      "Simulates clusters under faults and checks their traces. Correct runs must conform and every planted bug must "
      "be\ncaught; otherwise the exit code is 1. If the node is built, it also kills one of three real processes and "
      "checks that run.");
  command.Add("--out", arguments.run.out, "folder for the runs and report.html (default: out/demo)").ValueName("DIR");
  command.Add("--bug", arguments.bugs, "only this planted bug and one correct run of its system; may be repeated")
      .ValueName("NAME")
      .SingleValue();
  command.Add("--steps", arguments.run.step_count, "length of each run").Range(1, 9'999'999).ShowDefault();
  command.Add("--jobs", arguments.jobs, "runs at a time (default: the number of processors)").Range(1, 9'999);
  command.AddFlag("--json", arguments.is_json, "one JSON object on standard output, the text on standard error");
  command.SetExamples(
      {{"kelpie demo --bug no_fencing", "A demo of two runs. `kelpie simulate --list-bugs` prints the other names."}});
  return command.Parse(argc, argv, out, err);
}

// Calls job(0) to job(count - 1), `jobs` at a time. A terminal gets a counter.
void RunAll(const char* label, std::size_t count, std::size_t jobs, const std::function<void(std::size_t)>& job,
            std::ostream& err) {
  const bool is_terminal = isatty(STDERR_FILENO) == 1;
  std::mutex mutex;
  std::size_t done_count = 0;
  os::WorkerPool(std::clamp<std::size_t>(count, 1, jobs)).ForEach(count, [&](std::size_t i) {
    job(i);
    const std::lock_guard lock(mutex);
    if (is_terminal) err << '\r' << label << ": " << ++done_count << " of " << count << std::flush;
  });
  if (is_terminal) err << '\r' << std::string(40, ' ') << '\r' << std::flush;
}

// One correct run of the whole node, and one run with a bug for each of its specifications.
void RunWholeNode(std::vector<Bug> bugs, std::size_t jobs, Summary& summary, std::ostream& err) {
  // The simulator does not list the bugs that only the whole node has.
#define KELPIE_BUG(name, spec, description, check, action, conjunct) \
  bugs.push_back({#name, description, #spec, check, action, conjunct});
#include "impl/machines/node/node_bugs.def"
#undef KELPIE_BUG
  const Runner runner(summary.options);
  summary.node_bugs.resize(kNodeSpecs.size());
  const auto run = [&](std::size_t i) {
    if (i == kNodeSpecs.size()) {
      summary.node = runner.RunClean(*std::ranges::find(Systems(), "node", &System::name), 1);
      return;
    }
    const auto listed = std::ranges::find(bugs, kNodeSpecs[i].bug, &Bug::name);
    if (listed == bugs.end() || listed->spec != kNodeSpecs[i].name)
      throw std::runtime_error(std::string(kNodeSpecs[i].bug) + " is no planted bug of " + kNodeSpecs[i].name);
    Bug bug = *listed;
    bug.is_in_node = true;
    summary.node_bugs[i] = runner.Catch(bug);
  };
  RunAll("the whole node", kNodeSpecs.size() + 1, jobs, run, err);
}

// With some of the bugs: one correct run of each of their systems.
std::vector<CleanRun> PlanCleanRuns(const std::vector<BugRun>& bugs, bool has_all_bugs) {
  std::vector<CleanRun> runs;
  for (const System& system : Systems()) {
    if (std::ranges::count(bugs, system.name, &BugRun::system) == 0) continue;
    const int count = has_all_bugs ? system.clean_run_count : 1;
    for (int seed = 1; seed <= count; ++seed) runs.push_back({.system = &system, .seed = seed});
  }
  return runs;
}

// Returns false if the folder cannot be written.
bool PrepareFolder(const char* checkout, std::string& out) {
  if (out.empty() && checkout != nullptr) {  // the commands that the demo prints work there
    fs::current_path(checkout);
    setenv("KELPIE_SPECS", "tla/specs", 0);  // NOLINT(concurrency-mt-unsafe): no other thread reads the environment
  }
  if (out.empty()) out = "out/demo";
  if (out.starts_with('-')) out.insert(0, "./");
  std::error_code ignored;
  fs::create_directories(out, ignored);
  return fs::is_directory(out, ignored) && access(out.c_str(), W_OK) == 0;
}

int RunDemo(Arguments arguments, std::ostream& out, std::ostream& err) {
  const auto begin = std::chrono::steady_clock::now();
  const char* const checkout = std::getenv("KELPIE_CHECKOUT");  // NOLINT(concurrency-mt-unsafe)
  Summary summary{.command = checkout != nullptr ? "./kelpie" : "kelpie", .options = arguments.run};
  summary.options.programs = fs::read_symlink("/proc/self/exe").parent_path();
  std::vector<Bug> bugs = Runner(summary.options).ListBugs();
  for (const std::string& name : arguments.bugs) {
    if (std::ranges::count(bugs, name, &Bug::name) > 0) continue;
    err << "kelpie demo: no planted bug '" << name << "'; see " << summary.command << " simulate --list-bugs\n";
    return 3;
  }
  const bool has_all_bugs = arguments.bugs.empty();
  if (!has_all_bugs)
    std::erase_if(bugs, [&](const Bug& bug) { return std::ranges::count(arguments.bugs, bug.name) == 0; });
  if (!PrepareFolder(checkout, summary.options.out)) {
    err << "kelpie demo: cannot write to " << summary.options.out << "; name another folder with --out\n";
    return 3;
  }

  std::ostream& text = arguments.is_json ? err : out;
  text << "Kelpie simulates clusters of " << kNodeCount
       << " nodes with crashes and lost messages, and checks each trace\n"
       << "against TLA+ specifications. Correct runs must conform; a run with a planted bug must not.\n"
       << std::flush;
  if (has_all_bugs) {
    RunWholeNode(bugs, arguments.jobs, summary, err);
    text << NodeText(summary) << std::flush;
  }
  const Runner runner(summary.options);
  summary.bugs.resize(bugs.size());
  const auto catch_bug = [&](std::size_t i) { summary.bugs[i] = runner.Catch(bugs[i]); };
  RunAll("planted bugs", bugs.size(), arguments.jobs, catch_bug, err);
  std::vector<CleanRun>& clean = summary.clean = PlanCleanRuns(summary.bugs, has_all_bugs);
  const auto run_clean = [&](std::size_t i) { clean[i] = runner.RunClean(*clean[i].system, clean[i].seed); };
  RunAll("correct runs", clean.size(), arguments.jobs, run_clean, err);
  if (std::ranges::count(bugs, "no_fencing", &Bug::name) > 0) summary.driven = runner.Drive();
  summary.real = runner.RunReal(has_all_bugs);
  summary.seconds = std::chrono::round<std::chrono::seconds>(std::chrono::steady_clock::now() - begin).count();
  runner.Write("report.html", SummaryHtml(summary));
  text << SummaryText(summary);
  if (arguments.is_json) out << SummaryJson(summary);
  return ExitOf(summary);
}

}  // namespace

}  // namespace kelpie::demo

int main(int argc, char** argv) {
  return kelpie::trace::io::RunProgram(argc, argv, [&](std::ostream& out, std::ostream& err) {
    try {
      kelpie::demo::Arguments arguments;
      std::optional<int> exit = kelpie::demo::Parse(argc, argv, arguments, out, err);
      if (!exit) kelpie::os::RunOnLargeStack([&] { exit = kelpie::demo::RunDemo(arguments, out, err); });
      return exit.value_or(70);
    } catch (const std::exception& error) {
      err << "kelpie demo: " << error.what() << "\n";
      return 70;
    }
  });
}
