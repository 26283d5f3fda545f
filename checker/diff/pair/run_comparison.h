// Compares two runs in the terms of their specifications (docs/diff.md, "Two runs").
//
//   Result<RunComparison> comparison = CompareRuns("a", "b", read_options, {});
//   out << RunsText(*comparison);
//
// Cost: one check of each run, and more where steps are out of order. A difference whose cause lies before the point
// where it shows takes a second pass up to that cause. Memory: the two windows, and the ids.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/diff/failure.h"
#include "checker/diff/options.h"
#include "checker/diff/pair/divergence.h"
#include "checker/diff/pair/matcher.h"

namespace kelpie::diff {

struct PairOptions {
  std::size_t window_max = MatchOptions().window_max;  // --max-reorder
  bool renames = true;                                 // --no-ids: false
};

struct SpecComparison {
  std::string spec;
  std::uint64_t matched_count = 0;
  std::uint64_t moved_count = 0;  // pairs whose steps are in different places
  std::uint64_t renamed_count = 0;
  std::vector<RenamedId> first_renamed;
  std::vector<std::pair<std::uint64_t, std::uint64_t>> alignment;  // event numbers of some pairs
  std::optional<Divergence> divergence;
};

struct RunComparison {
  std::array<std::string, 2> runs;    // left, right
  std::vector<SpecComparison> specs;  // the earliest divergence first
  std::vector<std::string> notes;
  trace::file::ReadWarnings warnings;

  [[nodiscard]] bool is_equal() const { return !specs.front().divergence; }
};

[[nodiscard]] Result<RunComparison> CompareRuns(const std::string& left, const std::string& right, ReadOptions read,
                                                const PairOptions& options);

}  // namespace kelpie::diff
