// The doubts about a whole log, from those of its shards. Private to this library.
#pragma once

#include <vector>

#include "checker/report/entity_report.h"

namespace kelpie::ci {

// Decides again which of the merged causes are accepted, because a title may cover other causes in each shard. It takes
// the doubts about accepted causes out of the shards, and returns those of the whole log.
[[nodiscard]] trace::Doubts MergeAcceptances(std::vector<report::EntityShard>& shards,
                                             std::vector<report::EntityCause>& causes);

// `whole` has the merged counts, and `is_pass` says whether no entity has failed and no limit was reached.
// `captured_fields` are read by a pattern in some shard.
[[nodiscard]] trace::Doubts MergeEntityDoubts(const std::vector<report::EntityShard>& shards,
                                              const report::EntityReport& whole, bool is_pass,
                                              const std::vector<std::string>& captured_fields);

}  // namespace kelpie::ci
