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

// What traces exercised of one specification. Traces, earlier results and shards are all added up by Add.
struct CoverageCounts {
  std::uint64_t trace_count = 0;
  std::map<std::string, std::uint64_t> actions;  // events that took each
  std::map<ActionPair, std::uint64_t> pairs;     // the second read what the first had written last
  std::vector<eval::TruthCount> truths;
  std::vector<refine::GuardCount> guards;

  // Conditions and guards that only `more` has are appended: a run may not have compiled all of them.
  void Add(const CoverageCounts& more);
};

// Its conditions and guards are in the order of the text.
struct MergedCoverage : CoverageCounts {
  std::string spec;
  std::string spec_file;
  std::string config_file;
  std::string name;                                  // as in the first case
  std::size_t position = 0;                          // as in the first case
  std::set<ActionPair> possible_pairs;               // by their text
  std::optional<std::set<ActionPair>> unseen_pairs;  // possible, met by an exploration, and by no trace
  std::shared_ptr<const program::Program> program;
  std::shared_ptr<const tla::SourceMap> sources;
};

// The counts of another call (--covered, or a shard). Its conditions and guards have places instead of expressions.
struct EarlierCoverage : CoverageCounts {
  std::string spec;
  std::vector<tla::Place> truth_places;
  std::vector<tla::Place> guard_places;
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
