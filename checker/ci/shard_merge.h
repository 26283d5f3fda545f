// Merges the JSON results of `check --shard`. Private to this library.
//
// Invariant: the merged result equals that of one call without --shard, except for the times.
#pragma once

#include <string>
#include <vector>

#include "checker/ci/expected.h"
#include "checker/ci/json_fields.h"

namespace kelpie::ci {

// NOLINTNEXTLINE(bugprone-exception-escape): clang-tidy takes the default constructor of Json for one that throws
struct ResultFile {
  std::string path;
  Json json;
};

// Takes all shards of one call, each once and in any order. Returns the fields `checks`, `unseen` and `exercised`, and
// `required`: the names of the checks with --require-coverage. Throws as json_fields.h, about `current_file`.
// `has_base_coverage`: as in CheckOptions.
[[nodiscard]] Expected<Json> MergeShards(const std::vector<ResultFile>& shards, bool has_base_coverage,
                                         std::string& current_file);

}  // namespace kelpie::ci
