// What many runs together exercised of a specification (`check --coverage`), and what none of them did.
//
//   for (const MergedCoverage& c : MergeCoverage(cases, {})) out << MergedCoverageText(c);
//
// One entry a specification, in the order of the cases. Invariants: the order of the traces changes nothing; a trace
// that could not be read counts for nothing, and one that violates as far as it went.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checker/report/results.h"

namespace kelpie::report {

using ActionPair = std::pair<std::string, std::string>;
// By specification: which actions explorations of it met right after which (--explored), to compare with.
using ExploredPairs = std::map<std::string, std::set<ActionPair>>;

struct MergedCoverage {
  std::string spec;
  std::string spec_file;
  std::string config_file;
  std::string name;          // as in the first case
  std::size_t position = 0;  // as in the first case
  std::uint64_t trace_count = 0;
  std::map<std::string, std::uint64_t> actions;      // events that took each
  std::map<ActionPair, std::uint64_t> pairs;         // the second read what the first had written last
  std::set<ActionPair> possible_pairs;               // by their text
  std::optional<std::set<ActionPair>> unseen_pairs;  // possible, met by an exploration, and by no trace
  std::vector<eval::TruthCount> truths;
  std::vector<refine::GuardCount> guards;  // in the order of the text
  std::shared_ptr<const program::Program> program;
  std::shared_ptr<const tla::SourceMap> sources;
};

// What the traces of another call exercised of one specification (--covered).
struct EarlierCoverage {
  struct Condition {
    tla::Place place;
    std::uint64_t evaluated_count = 0;
    std::uint64_t true_count = 0;
  };
  struct Guard {
    std::string action;
    tla::Place place;
    std::uint64_t evaluated_count = 0;
    std::uint64_t false_count = 0;
  };
  std::string spec;
  std::uint64_t trace_count = 0;
  std::map<std::string, std::uint64_t> actions;
  std::map<ActionPair, std::uint64_t> pairs;
  std::vector<Condition> conditions;
  std::vector<Guard> guards;
};

// Results of other calls; json.h reads them.
struct OtherCoverage {
  ExploredPairs explored;
  std::vector<EarlierCoverage> earlier;
};

// Earlier coverage counts for the specification of the same name; places are compared by file name, line and column,
// and those that the text does not have any more are left out.
[[nodiscard]] std::vector<MergedCoverage> MergeCoverage(const std::vector<CheckCase>& cases,
                                                        const OtherCoverage& other);
[[nodiscard]] std::string MergedCoverageText(const MergedCoverage& coverage);

}  // namespace kelpie::report
