// The runs of the demo: it simulates each with kelpie-simulate, checks it, and writes its result and its page.
//
//   const Runner runner({.programs = "bin", .out = "out/demo"});
//   for (const Bug& bug : runner.ListBugs()) const BugRun run = runner.Catch(bug);
//
// The methods throw std::runtime_error if a program fails or a file cannot be written. Threads: any.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::demo {

inline constexpr int kNodeCount = 3;
inline constexpr int kBugSeedCount = 8;

// The specifications of the whole node that the demo begins with, each with a bug that it must catch there.
struct NodeSpec {
  const char* name;
  const char* bug;
  bool uses_solver = true;  // Z3 decides the guards beside the evaluator
};
inline constexpr std::array kNodeSpecs = {
    NodeSpec{"KelpieLease", "deadline_from_reply"}, NodeSpec{"KelpieClusterMembership", "elected_by_silence"},
    NodeSpec{"KelpieWAL", "ack_before_sync"}, NodeSpec{"KelpieClients", "lost_update", false}};

struct System {
  struct Count {
    std::string field;  // of the simulator's summary
    std::string words;
  };
  std::string name;
  int clean_run_count = 0;
  std::string spec;  // its main specification
  std::string description;
  std::vector<Count> counts;
};

[[nodiscard]] const std::vector<System>& Systems();

// A row of `simulate --list-bugs`.
struct Bug {
  std::string name;
  std::string description;
  std::string spec;
  int check = 0;
  std::string action;
  std::string conjunct;
  bool is_in_node = false;  // it is planted in the whole node, and not in the system of its protocol
};

struct BugRun {
  Bug bug;
  std::string system;
  bool is_caught = false;  // at the check, the action and the conjunct that `bug` names; the rest is set only then
  int seed = 0;
  std::uint64_t event = 0;
  std::string excerpt;  // the false conjunct with two of its values

  [[nodiscard]] std::string name() const { return (bug.is_in_node ? "node-bug-" : "bug-") + bug.name; }
};

// The check of a correct run against one specification, with Z3 deciding the guards beside the evaluator.
struct SolvedCheck {
  std::string spec;
  refine::Verdict verdict = refine::Verdict::kConforms;  // the worst of its instances
  std::uint64_t event_count = 0;
  std::uint64_t query_count = 0;
};

struct CleanRun {
  const System* system = nullptr;
  int seed = 0;
  refine::Verdict verdict = refine::Verdict::kBadInput;  // the worst for any specification that its trace names
  std::uint64_t event_count = 0;                         // this and the time are of the main specification
  double seconds = 0;
  std::vector<std::uint64_t> counts;  // as in `system`
  std::vector<SolvedCheck> solved;

  [[nodiscard]] std::string name() const;
};

// Three real processes, one of which is killed.
struct RealRun {
  std::string verdict = "skipped";  // or that of `torture`
  std::string text;

  [[nodiscard]] bool has_failed() const { return verdict != "passed" && verdict != "skipped"; }
};

// `drive` chooses the inputs for the lease system with one planted bug.
struct DrivenRun {
  std::string bug;  // empty: it was skipped
  bool is_caught = false;
  std::string text;  // what was found, in one line
};

struct RunOptions {
  std::string programs;  // the folder of kelpie-simulate and kelpie-node
  std::string out;       // a run has a folder and some files of its name here
  std::uint32_t step_count = 3000;
};

class Runner {
 public:
  explicit Runner(RunOptions options) : options_(std::move(options)) {}

  [[nodiscard]] std::vector<Bug> ListBugs() const;
  // Tries up to kBugSeedCount seeds, and stops at the first that does not conform.
  [[nodiscard]] BugRun Catch(const Bug& bug) const;
  [[nodiscard]] CleanRun RunClean(const System& system, int seed) const;
  [[nodiscard]] RealRun RunReal(bool is_wanted) const;
  // Writes drive.txt and drive.html, and the failing run into the folder drive.
  [[nodiscard]] DrivenRun Drive() const;
  // Writes a file into the folder `out`.
  void Write(const std::string& name, const std::string& text) const;

 private:
  // Returns the simulator's JSON.
  [[nodiscard]] std::string Simulate(const std::string& run, int seed, const std::vector<std::string>& choice) const;
  // `spec_name` empty: all specifications that the trace names.
  [[nodiscard]] std::vector<report::CheckCase> Check(const std::string& run, const std::string& spec_name) const;
  void WriteResults(const std::string& run, const std::string& title, std::vector<report::CheckCase>& cases) const;

  RunOptions options_;
};

}  // namespace kelpie::demo
