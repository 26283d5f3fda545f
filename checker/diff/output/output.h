// The results of the three comparisons as text, JSON (docs/diff.md) and HTML. Each string ends with a line break.
//
// The text fits a screen and may leave things out; it then says so. The pages have no script and load nothing.
#pragma once

#include <string>

#include "checker/diff/pair/run_comparison.h"
#include "checker/diff/revisions.h"
#include "checker/diff/sets/set_comparison.h"

namespace kelpie::diff {

[[nodiscard]] std::string RunsText(const RunComparison& comparison);
[[nodiscard]] std::string RunsJson(const RunComparison& comparison, int exit);
[[nodiscard]] std::string RunsHtml(const RunComparison& comparison);

// `shown_max`: findings.
[[nodiscard]] std::string SetsText(const SetComparison& comparison, std::size_t shown_max);
[[nodiscard]] std::string SetsJson(const SetComparison& comparison, int exit);
[[nodiscard]] std::string SetsHtml(const SetComparison& comparison);

[[nodiscard]] std::string RevisionsText(const RevisionComparison& comparison);
[[nodiscard]] std::string RevisionsJson(const RevisionComparison& comparison, int exit);
[[nodiscard]] std::string RevisionsHtml(const RevisionComparison& comparison);

inline constexpr const char* kRunsFormat = "kelpie.diff.runs/1";
inline constexpr const char* kSetsFormat = "kelpie.diff.sets/1";
inline constexpr const char* kRevisionsFormat = "kelpie.diff.revisions/1";
inline constexpr const char* kProjectFormat = "kelpie.diffs/1";

[[nodiscard]] std::string FailureJson(const char* format, const Failure& failure);
// Of --save-baseline without --head.
[[nodiscard]] std::string SavedJson(const RunSet& base, int exit);

}  // namespace kelpie::diff
