// Merges the checks of one log whose entities were dealt out to shards. Private to this library.
//
// Invariant: the verdict, the counts, the causes and their examples equal those of one call without --shard.
#pragma once

#include <string>
#include <vector>

#include "checker/ci/expected.h"
#include "checker/ci/shard_merge.h"

namespace kelpie::ci {

// `parts`: the check of each shard with the file of its result, in the order of the shards. Throws as json_fields.h,
// about `current_file`.
[[nodiscard]] Expected<Json> MergeEntityChecks(const std::vector<ResultFile>& parts, bool has_base_coverage,
                                               std::string& current_file);

}  // namespace kelpie::ci
