// The program under test, run as a child process.
//
//   const Checker checker("build/release/bin/kelpie-checker");
//   const std::vector<Verdict> verdicts = checker.Check(model, {"--guards", "z3"}, traces, folder);
//
// All files of a call, its output included, are written to the given folder.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "tests/semantics/oracle/trace.h"

namespace kelpie::oracle {

using Words = std::vector<std::string>;  // of a command line

struct Model {
  std::string spec;    // a .tla file
  std::string config;  // its model file
  Words options;       // for both `check` and `explore`
  TraceStyle style = {};
};

struct Verdict {
  std::string name;  // as in the JSON of `check`, or "crash" for exit 70, a signal or output that is not JSON
  std::size_t failed_at = 0;
  std::string detail;          // the limit or the first error
  bool is_wrong_kind = false;  // the event is rejected, and has a value that its place cannot hold
};

struct Exploration {
  std::string result;  // as in the JSON of `explore`, or "crash"
  std::string detail;
  // An edge has the action that `explore` names, without arguments; any other name is possible.
  Graph graph;
};

class Checker {
 public:
  // A call that uses more processor time than `cpu_seconds_max` is ended and counts as a crash.
  explicit Checker(std::string program, std::size_t cpu_seconds_max = 120)
      : program_(std::move(program)), cpu_seconds_max_(cpu_seconds_max) {}
  virtual ~Checker() = default;

  [[nodiscard]] Exploration Explore(const Model& model, const Words& options, const std::string& folder) const;
  // One verdict for each trace. All traces go into one call; after a crash each gets a call of its own.
  [[nodiscard]] virtual std::vector<Verdict> Check(const Model& model, const Words& options,
                                                   const std::vector<Trace>& traces, const std::string& folder) const;
  [[nodiscard]] Words CheckCommand(const Model& model, const Words& options, const Words& trace_files) const;

 private:
  [[nodiscard]] std::vector<Verdict> CheckFiles(const Model& model, const Words& options, const Words& files,
                                                const std::string& folder) const;

  std::string program_;
  std::size_t cpu_seconds_max_;
};

// KELPIE_CHECKER of the environment, or else the kelpie-checker of this build.
[[nodiscard]] std::string DefaultCheckerProgram();

}  // namespace kelpie::oracle
