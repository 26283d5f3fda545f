// --require-coverage: the traces of a check must together take every action and meet the premise of every invariant.
//
//   std::vector<TraceCoverage> traces;
//   for (const CheckCase& c : cases) traces.push_back(TraceCoverage::Of(c));
//   for (CheckCase& gap : FindUncovered(traces)) cases.push_back(std::move(gap));
//
// A gap is one more inconclusive result, so every format and the exit code show it as they show any other.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::report {

// The part of a result that the requirement reads. A merge of shards takes it from their JSON.
struct TraceCoverage {
  std::string name;  // of the check in the project file, or empty
  std::string spec;
  std::string spec_file;
  bool conforms = false;
  std::map<std::string, std::uint64_t> step_counts;  // by action
  std::vector<std::string> trivial_invariants;
  std::vector<std::string> unused_rules = {};  // the messages of DeferUnusedRules

  [[nodiscard]] static TraceCoverage Of(const CheckCase& c);
};

// One result for each check and specification with a gap, in the order of their first traces. A specification gets
// none if one of its traces does not conform: the check fails anyway, and that trace may not have been read to its end.
[[nodiscard]] std::vector<CheckCase> FindUncovered(const std::vector<TraceCoverage>& traces);

// --base-coverage: the same for the actions that no trace takes, and that a trace of `base` took. Nothing if the base
// has none of these checks and specifications.
[[nodiscard]] std::optional<std::vector<CheckCase>> FindLostCoverage(std::vector<TraceCoverage> traces,
                                                                     const std::vector<TraceCoverage>& base);

// Under --strict, turns each unused rule of one trace into a note. FindUncovered reports those that no trace uses.
void DeferUnusedRules(refine::CheckResult& result);

}  // namespace kelpie::report
