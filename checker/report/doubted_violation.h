// The one rule by which a doubt removes a violation: it does if it could explain it, and the user has not accepted it.
//
//   if (auto limit = FindExplainingDoubts(c.result, c.entities.get(), c.result.doubts, accepted_codes, logs))
//     refine::VerdictBuilder::HitLimit(c.result, *limit, c.result.failed_at);
//
// The column `explains` of trace/value/doubt_kinds.def says which kinds can. Other code only raises doubts.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "checker/refine/verdict.h"

namespace kelpie::report {

struct EntityReport;  // entity_report.h

// Doubts with these keys say that more orders were tried than the log may allow, so they explain no violation.
inline constexpr std::string_view kTieKey = "tie";
inline constexpr std::string_view kEitherOrderKey = "entity";

// Whether both files are parts of one rotated log, and the first is the older.
using IsOlderPart = std::function<bool(const std::string&, const std::string&)>;

// The limit that names those of `doubts` which could explain the violation. Nothing if it stands, or if the result is
// none. `entities` is null for a check of a whole log.
[[nodiscard]] std::optional<refine::LimitReached> FindExplainingDoubts(const refine::CheckResult& result,
                                                                       const EntityReport* entities,
                                                                       std::span<const trace::Doubt> doubts,
                                                                       std::span<const std::string> accepted_codes,
                                                                       const IsOlderPart& is_older_part = nullptr);

// Whether only the end of the log makes it a violation, because work is still pending there.
[[nodiscard]] bool IsViolatedOnlyByEnd(const refine::CheckResult& result);

}  // namespace kelpie::report
