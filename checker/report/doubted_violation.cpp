#include "checker/report/doubted_violation.h"

#include <algorithm>
#include <cstdint>
#include <set>

#include "checker/report/entity_report.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::report {

namespace {

using trace::Explains;

Explains ViolationsExplainedBy(const trace::Doubt& doubt) {
  const Explains of_kind = trace::ExplainedBy(doubt);
  const bool adds_orders = of_kind == Explains::kByOrder && (doubt.key == kTieKey || doubt.key == kEitherOrderKey);
  return adds_orders ? Explains::kNone : of_kind;
}

// A gap without a line is at the end of its file. A gap in another log may come before any line of this one.
bool IsAboveGap(const std::string& file, std::uint64_t line, const trace::Place& gap,
                const IsOlderPart& is_older_part) {
  if (file == gap.file) return line > 0 && (gap.line == 0 || line < gap.line);
  return is_older_part && is_older_part(file, gap.file);
}

// By entity, all violations must be above the gap, so that merged shards get the same verdict. An entity that fails no
// check of a step has pending work at the end of the log, although its failure names its last line.
bool FailsAboveGap(const refine::CheckResult& result, const EntityReport* entities, const trace::Place& gap,
                   const IsOlderPart& is_older_part) {
  if (entities == nullptr) {
    return result.failed_at && !IsViolatedOnlyByEnd(result) &&
           IsAboveGap(result.failed_at->file, result.failed_at->line, gap, is_older_part);
  }
  return std::ranges::all_of(entities->causes, [&](const EntityCause& cause) {
    return cause.verdict != refine::Verdict::kViolates || cause.is_accepted ||
           (cause.example.check.result.check && IsAboveGap(cause.last.file, cause.last.line, gap, is_older_part));
  });
}

}  // namespace

bool IsViolatedOnlyByEnd(const refine::CheckResult& result) {
  return result.verdict == refine::Verdict::kViolates && result.explanations.empty() &&
         std::ranges::none_of(result.liveness, [](const liveness::PropertyProgress& one) { return one.at > 0; });
}

std::optional<refine::LimitReached> FindExplainingDoubts(const refine::CheckResult& result,
                                                         const EntityReport* entities,
                                                         std::span<const trace::Doubt> doubts,
                                                         std::span<const std::string> accepted_codes,
                                                         const IsOlderPart& is_older_part) {
  if (result.verdict != refine::Verdict::kViolates) return std::nullopt;
  std::set<std::string> codes;
  bool is_by_order = false;
  for (const trace::Doubt& doubt : doubts) {
    const Explains explains = ViolationsExplainedBy(doubt);
    if (explains == Explains::kNone || trace::IsAccepted(accepted_codes, doubt.code)) continue;
    if (explains == Explains::kLater && FailsAboveGap(result, entities, doubt.place, is_older_part)) continue;
    codes.insert(doubt.code);
    is_by_order = is_by_order || explains == Explains::kByOrder;
  }
  if (codes.empty()) return std::nullopt;
  const std::string remedy = "resolve " + trace::Joined(codes) + ", or give --accept-doubt ";
  // The option replaces the list of a project file, so it repeats the codes that are accepted already.
  codes.insert(accepted_codes.begin(), accepted_codes.end());
  return refine::LimitReached{is_by_order ? "orders" : NameOf(refine::LimitKind::kReadings), 0,
                              remedy + trace::Joined(codes, ",")};
}

}  // namespace kelpie::report
