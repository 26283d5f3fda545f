// What follows from the rows of MappingAudit::Save without the mapping, for audits of different lines of one log.
#pragma once

#include <string>
#include <vector>

#include "checker/observe/audit/similar_lines.h"
#include "tla/source/source.h"
#include "trace/value/audit_cap.h"
#include "trace/value/doubt.h"

namespace kelpie::observe {

inline constexpr trace::AuditCap kTemplatesCap{10'000, "kinds of ignored lines",
                                               "further ones were not compared with the checked lines after them"};

// As SimilarLines::Found.
[[nodiscard]] std::vector<SimilarLines::Line> FindSimilarLines(const SimilarLines::Tables& tables);

// "Map.tla:7"
[[nodiscard]] std::string KeyOfRule(const tla::Place& rule);
// Its count is 0 unless the rule `has_lines`, which other rules have explained.
[[nodiscard]] trace::Doubt UnusedRuleWarning(const tla::Place& rule, bool has_lines);

// `rows`: those of all audits. Replaces the warnings about similar lines, and drops those about comparisons that were
// true in another audit.
void ReviseWarnings(const std::vector<std::vector<std::string>>& rows, trace::Doubts& warnings);

}  // namespace kelpie::observe
