// Merges the JSON results of `check --shard`.
//
//   const auto files = FindResultFiles({"results"});
//   const auto json = MergeResults(*files);
//
// Invariant: the merged result equals that of one call without --shard, except for the times.
#pragma once

#include <string>
#include <vector>

#include "checker/ci/expected.h"

namespace kelpie::ci {

// Replaces each folder by the files *.json in and below it. A folder without any is an error.
[[nodiscard]] Expected<std::vector<std::string>> FindResultFiles(const std::vector<std::string>& paths);

// Takes all shards of one check, each once and in any order, or one result without shards. Returns a text that
// ReadModel accepts. It decides --require-coverage for the checks whose shards had that option, or for all if
// `requires_coverage`. Requires: `files` is not empty.
[[nodiscard]] Expected<std::string> MergeResults(const std::vector<std::string>& files, bool requires_coverage = false);

}  // namespace kelpie::ci
