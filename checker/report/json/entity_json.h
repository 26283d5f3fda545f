// The fields `entities` and `divergences` of a check (docs/json-output.md). This header includes nlohmann. The readers
// throw Json::exception if a field is missing or has another type.
#pragma once

#include <optional>

#include "checker/report/entity_report.h"
#include "checker/report/json/json_value.h"

namespace kelpie::report {

// An element of `checks`; json.cpp defines it.
[[nodiscard]] Json CheckToJson(const CheckCase& c);

// Null for an ordinary check. An example that was read from JSON has no `check`.
[[nodiscard]] Json EntitiesToJson(const CheckCase& c);
// The examples have `saved_text` in place of their checks, and a shard lacks `unused_mapping`. The result of an earlier
// release has to pass through stored::UpgradeResult first.
[[nodiscard]] EntityReport ReadEntities(const Json& json);
// Parts of that field: `timeline` of a cause, and an element of `shard.doubts`.
[[nodiscard]] Json TimelineToJson(const FailureTimeline& timeline);
[[nodiscard]] Json ShardDoubtToJson(const trace::Doubt& doubt);
[[nodiscard]] trace::Doubt ReadShardDoubt(const Json& json);

// Null if the check has not looked beyond its first failure.
[[nodiscard]] Json DivergencesToJson(const CheckCase& c);

// Null is no limit.
[[nodiscard]] std::optional<refine::LimitReached> ReadLimit(const Json& json);

}  // namespace kelpie::report
