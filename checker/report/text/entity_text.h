// The text of a log that was checked entity by entity.
//
//   app.log: Order violated: 4167 entities, 82 violating, 154 open
//
//     count  first        last           cause
//        19  app.log:229  app.log:19267  Pay: paid + n <= total is false
//
// Keys, titles and lines are made printable here.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "checker/report/entity_report.h"

namespace kelpie::report {

inline constexpr std::size_t kExamplesShownMax = 10;

// True if the reports list causes. With --entity they are the ordinary ones.
[[nodiscard]] inline bool IsByEntity(const CheckCase& c) { return c.entities && !c.entities->selected; }

// The next five require IsByEntity(c).
// The verdict and the counts, in one line.
[[nodiscard]] std::string EntitiesHeadline(const CheckCase& c);
// Why the log has no verdict. Empty if it has one, or if its causes are the reason.
[[nodiscard]] std::string LogReason(const CheckCase& c);
// Both, with the causes that are not accepted.
[[nodiscard]] std::string EntitiesSummary(const CheckCase& c);
[[nodiscard]] std::string EntitiesText(const CheckCase& c, bool with_time);
// Its end, which is about no single cause.
[[nodiscard]] std::string WholeLogText(const CheckCase& c, bool with_time);

// True if the verdict of the log is that of its causes, and not of a limit or of --strict.
[[nodiscard]] bool DoCausesDecide(const EntityReport& report, refine::Verdict verdict, const std::string& limit_name);
// A violation is not proved if the log as a whole has another verdict.
[[nodiscard]] refine::Verdict VerdictOfCause(const EntityCause& cause, refine::Verdict of_log);
// Those that are not accepted, up to kExamplesShownMax. Violations come first.
[[nodiscard]] std::vector<const EntityCause*> CausesToExplain(const EntityReport& report);

// A row for each cause, with its count and its first and last line.
[[nodiscard]] std::string CauseTable(const std::vector<EntityCause>& causes);
// "app.log:12"
[[nodiscard]] std::string FailurePlaceText(const EntityFailure& failure);
// "Ship: paid = total is false (19 entities)"
[[nodiscard]] std::string CauseSummary(const EntityCause& cause);
// The summary, the first and last line, and the example.
[[nodiscard]] std::string CauseText(const EntityCause& cause);
// The key and the lines.
[[nodiscard]] std::string ExampleLinesText(const EntityExample& example);
// Those, the explanation, the hint and the replay command.
[[nodiscard]] std::string ExampleText(const EntityExample& example);
[[nodiscard]] std::string PendingText(const CheckCase& c);

// Parts of the ordinary text, which text.cpp defines.
// Why the check does not conform, without a heading and counts.
[[nodiscard]] std::string FailureText(const CheckCase& c);
[[nodiscard]] std::string LivenessText(const CheckCase& c);
[[nodiscard]] std::string HiddenText(const CheckCase& c);
// The counts, the basis and the doubts.
[[nodiscard]] std::string CountsText(const CheckCase& c, bool with_liveness, bool with_time);

}  // namespace kelpie::report
