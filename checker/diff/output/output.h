// The results of the three comparisons as text, JSON (docs/diff.md) and HTML. Each string ends with a line break.
//
// The text fits a screen and may leave things out; it then says so. The pages load nothing.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "checker/diff/failure.h"
#include "checker/diff/results.h"

namespace kelpie::report {
struct PackedRun;  // packed_run.h
}  // namespace kelpie::report

namespace kelpie::diff {

[[nodiscard]] std::string RunsText(const RunComparison& comparison);
[[nodiscard]] std::string RunsJson(const RunComparison& comparison, int exit);
// The two runs under the first specification of their comparison. A run that is null gets no explorer.
using ExploredRuns = std::array<std::shared_ptr<const report::PackedRun>, 2>;
[[nodiscard]] std::string RunsHtml(const RunComparison& comparison, const ExploredRuns& runs = {});
// The event of one run that differs from the other run, or else its last equal one. 0: there is none.
[[nodiscard]] std::uint64_t DivergingEvent(const SpecComparison& spec, std::size_t side);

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
