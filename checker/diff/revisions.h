// Compares the verdicts that two revisions of a specification give the same traces.
//
//   Result<RevisionComparison> comparison = CompareRevisions({"old/S.tla", "S.tla"}, traces, options);
#pragma once

#include <array>
#include <string>
#include <vector>

#include "checker/diff/failure.h"
#include "checker/diff/results.h"

namespace kelpie::diff {

// Each revision has the model file beside it; if the base has none, it has the head's. A mapping is replaced by the
// file of its name beside the revision, if there is one. A trace that one revision cannot check is a failure.
[[nodiscard]] Result<RevisionComparison> CompareRevisions(const std::array<std::string, 2>& spec_files,
                                                          const std::vector<std::string>& traces,
                                                          const CheckOptions& options);

}  // namespace kelpie::diff
