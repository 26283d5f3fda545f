// Reads the JSON results of `check`, `drive`, `diff` and `bench`, and joins them into one result.
//
//   const auto files = FindResultFiles({"results"});
//   const auto merged = MergeResults(*files, {});
//   const auto model = ReadModel(merged->json, root);
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checker/ci/expected.h"
#include "checker/report/required_coverage.h"

namespace kelpie::ci {

// What one result is of.
struct ResultOrigin {
  std::string file;
  std::string verb;
  std::string name;                             // in the project file, or empty
  std::optional<report::ProjectInputs> inputs;  // absent: the result does not record them
  std::size_t index = 0;                        // among the checks, or among the comparisons
};

// A result whose inputs have changed since it was written.
struct StaleResult {
  ResultOrigin origin;
  std::string message;
};

struct MergedResults {
  std::string json;  // ReadModel accepts it
  std::vector<ResultOrigin> origins;
  std::set<std::string> failing_doubts = {};  // the codes of the doubts that fail --strict in inconclusive results
};

struct MergeRequest {
  bool requires_coverage = false;  // of all checks, and not only of those whose shards had that option
  std::vector<report::TraceCoverage> base_coverage = {};
  std::vector<std::string> accepted_doubts = {};  // for the logs whose shards are joined
};

// Replaces each folder by the files *.json in and below it. A folder without any is an error.
[[nodiscard]] Expected<std::vector<std::string>> FindResultFiles(const std::vector<std::string>& paths);

// Takes all shards of one call of `check`, whole results of different entries of a project, and comparisons. A whole
// check without a name excludes every other check. Requires: `files` is not empty.
[[nodiscard]] Expected<MergedResults> MergeResults(const std::vector<std::string>& files, const MergeRequest& request);

// Adds the doubt `other-sources` to the stale results, and lets the doubts that are not accepted remove the verdicts.
// Requires: `stale` and `json` are of one MergedResults.
[[nodiscard]] std::string WithWeighedDoubts(const std::string& json, const std::vector<StaleResult>& stale,
                                            const std::vector<std::string>& accepted_codes);

inline constexpr const char* kOtherBaseError =
    "--base-coverage: the result is of none of these checks and specifications; give that of the same call on the base "
    "revision";

// What the traces of a result of `check` covered, for --base-coverage.
[[nodiscard]] Expected<std::vector<report::TraceCoverage>> ReadTraceCoverage(const std::string& file);

}  // namespace kelpie::ci
