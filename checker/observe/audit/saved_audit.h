// What follows from the rows of MappingAudit::Save without the mapping, for audits of different lines of one log.
#pragma once

#include <string>
#include <vector>

#include "checker/observe/audit/similar_lines.h"
#include "trace/value/doubt.h"

namespace kelpie::observe {

// As SimilarLines::Found.
[[nodiscard]] std::vector<SimilarLines::Line> FindSimilarLines(const SimilarLines::Tables& tables);

// `rows`: those of all audits. Replaces the warnings about similar lines, and drops those about comparisons that were
// true in another audit.
void ReviseWarnings(const std::vector<std::vector<std::string>>& rows, trace::Doubts& warnings);

}  // namespace kelpie::observe
