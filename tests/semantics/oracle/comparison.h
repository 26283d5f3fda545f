// Compares the verdicts of `check` with those of the walk.
//
//   Report report;
//   Compare(checker, {model, graph, traces}, AllModes(), folder, report);
//   report.Passes();
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "tests/semantics/oracle/checker.h"
#include "tests/semantics/oracle/walk.h"

namespace kelpie::oracle {

enum class Agreement {
  kAgrees,
  kDisagrees,
  kInconclusive,  // `check` reached a limit
  kUndecided,     // the verdict is one of several that the graph leaves possible
};

[[nodiscard]] Agreement Classify(const Expectation& expected, const Verdict& verdict);

struct Mode {
  std::string name;
  Words options;
  std::size_t decided_percent_min = 95;
};

// The four values of --guards, and --depth-first.
[[nodiscard]] const std::vector<Mode>& AllModes();

struct Totals {
  std::size_t conforms = 0;  // the first three: both sides agree
  std::size_t violates = 0;
  std::size_t bad_input = 0;
  std::size_t inconclusive = 0;
  std::size_t undecided = 0;
  std::size_t disagreements = 0;

  [[nodiscard]] std::size_t decided() const { return conforms + violates + bad_input + disagreements; }
  [[nodiscard]] std::size_t count() const { return decided() + inconclusive + undecided; }
};

struct Report {
  std::map<std::string, Totals> totals;       // by mode
  std::map<std::string, std::size_t> limits;  // that made `check` inconclusive, by name
  std::vector<std::string> failures;          // each with the command that shows it

  // No failure, and enough traces decided in each mode.
  [[nodiscard]] bool Passes() const;
  [[nodiscard]] std::string Summary() const;
};

struct Case {
  const Model& model;
  const Graph& graph;
  const std::vector<Trace>& traces;
};

// Adds to the totals, and adds one failure for each trace with a disagreement. Such traces are kept in `folder`.
void Compare(const Checker& checker, const Case& given, const std::vector<Mode>& modes, const std::string& folder,
             Report& report);

}  // namespace kelpie::oracle
