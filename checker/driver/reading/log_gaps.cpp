#include "checker/driver/reading/log_gaps.h"

#include <algorithm>

#include "checker/driver/input/read_warnings.h"
#include "checker/report/entity_report.h"
#include "trace/file/follower.h"
#include "trace/file/log/related_logs.h"
#include "trace/value/accepted_doubts.h"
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

void DoubtGaps(LogSurvey& survey, Attempt& attempt) {
  const LogList none;
  for (report::CheckCase& c : attempt.cases) {
    if (!Violates(c.result)) continue;
    const auto found = std::ranges::find_if(c.result.doubts, [&](const trace::Doubt& one) {
      return (one.is(trace::DoubtKind::kMissingPart) || one.is(trace::DoubtKind::kLostLines)) &&
             !trace::IsAccepted(survey.options().accepted_doubts, one.code) &&
             !FailsAboveGap(c, one.place, survey.is_folder() ? survey.Logs(*attempt.input) : none);
    });
    if (found == c.result.doubts.end()) continue;
    trace::Doubt gap = *found;
    const std::string cure = "check the whole log, or give --accept-doubt " + gap.code + " if no step is missing";
    gap.cure = cure;
    Withdraw(c.result, gap, "the log has a gap at " + gap.PlaceText());
  }
}

// A file that is named like an older part of a log, and is not among the logs. Empty if there is none.
std::string FindUnreadPart(const LogList& logs) {
  for (const trace::file::Log& log : logs) {
    for (const std::string& part : trace::file::FindOlderParts(log.path)) {
      if (std::ranges::count(logs, part, &trace::file::Log::path) == 0) return part;
    }
  }
  return "";
}

// Only the whole log could show whether the skipped part matters.
void DoubtSkippedPart(const LogSurvey& survey, Attempt& attempt) {
  for (report::CheckCase& c : attempt.cases) {
    if (survey.skipped_part().empty() || !IsDecided(c.result) || c.result.assumed_start) continue;
    trace::Doubt doubt(trace::DoubtKind::kMissingPart, {.file = survey.skipped_part()},
                       "this part was rotated before --follow began, and was not read");
    c.result.AddDoubt(doubt);
    doubt.cure = "the folder, without --follow";
    Withdraw(c.result, doubt, "the beginning of the log was not read");
  }
}

// A file with a header is a whole, so the reader leaves out what is named like its older parts.
void DoubtUnreadParts(LogSurvey& survey, Attempt& attempt) {
  const CheckOptions& options = survey.options();
  if (!HasResult(attempt, Violates) || options.at > 0 || (options.follow && survey.skipped_part().empty())) return;
  LogList logs;
  if (survey.is_folder() && !options.follow) {
    logs = survey.Logs(*attempt.input);
  } else if (const auto files = trace::file::Follower::FilesOfFolder(survey.path(), !options.maps.empty());
             files.ok()) {
    for (const std::string& file : *files) logs.push_back({file, {}});
  }
  for (report::CheckCase& c : attempt.cases) {
    if (!Violates(c.result) || c.result.assumed_start) continue;
    trace::Doubt doubt(trace::DoubtKind::kMissingPart, {.file = FindUnreadPart(logs)},
                       "this file is named like an older part of the trace, and was not read");
    if (doubt.place.file.empty()) return;
    doubt.cure = "join the parts into one file with at most one header, or move the older one out of the folder";
    c.result.AddDoubt(doubt);
    Withdraw(c.result, doubt, "the beginning of the trace may not have been read");
  }
}

}  // namespace

void DoubtMissingLines(Engine::Kind kind, LogSurvey& survey, Attempt& attempt) {
  const bool is_by_entity = kind == Engine::Kind::kByEntity;
  if (!is_by_entity && !attempt.has_header) DoubtSkippedPart(survey, attempt);
  if (attempt.has_header || (survey.options().maps.empty() && !survey.is_folder())) DoubtUnreadParts(survey, attempt);
  // A monitor by entity outlives a gap, and must still report the violations of later entities.
  if (!is_by_entity || survey.is_whole_check()) DoubtGaps(survey, attempt);
}

}  // namespace kelpie::driver
