#include "checker/driver/reading/log_gaps.h"

#include <algorithm>

#include "checker/driver/input/read_warnings.h"
#include "checker/report/entity_report.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

using LogList = std::vector<trace::file::Log>;

// A gap without a line is at the end of its file. A gap in another log may come before any line of this one.
bool IsAboveGap(const std::string& file, std::uint64_t line, const trace::Place& gap, const LogList& logs) {
  if (file == gap.file) return gap.line == 0 || line < gap.line;
  return std::ranges::any_of(logs, [&](const trace::file::Log& log) {
    const std::vector<std::string>& later = log.options.log.later_parts;
    const auto part = std::ranges::find(later, gap.file);
    return part != later.end() && (file == log.path || std::ranges::find(later, file) < part);
  });
}

// By entity, all violations must be above the gap, so that merged shards get the same verdict. An entity that fails no
// check of a step has pending work at the end of the log, although its failure names its last line.
bool FailsAboveGap(const report::CheckCase& c, const trace::Place& gap, const LogList& logs) {
  const std::optional<refine::EventReference>& failed = c.result.failed_at;
  if (!c.entities) return failed && IsAboveGap(failed->file, failed->line, gap, logs);
  return std::ranges::all_of(c.entities->causes, [&](const report::EntityCause& cause) {
    return cause.verdict != refine::Verdict::kViolates || cause.is_accepted ||
           (cause.example.check.result.check && IsAboveGap(cause.last.file, cause.last.line, gap, logs));
  });
}

}  // namespace

void WithdrawViolationsAfterGaps(LogSurvey& survey, Attempt& attempt) {
  for (report::CheckCase& c : attempt.cases) {
    for (trace::Doubt gap : trace::Doubts(c.result.doubts)) {
      const bool is_gap = gap.is(trace::DoubtKind::kMissingPart) || gap.is(trace::DoubtKind::kLostLines);
      if (!is_gap || !Violates(c.result) || std::ranges::count(survey.options().accepted_doubts, gap.code) > 0)
        continue;
      if (FailsAboveGap(c, gap.place, survey.is_folder() ? survey.Logs(*attempt.input) : LogList())) continue;
      const std::string cure = "check the whole log, or give --accept-doubt " + gap.code + " if no step is missing";
      gap.cure = cure;
      Withdraw(c.result, gap, "the log has a gap at " + gap.PlaceText() + ", and the missing lines may explain this");
    }
  }
}

}  // namespace kelpie::driver
