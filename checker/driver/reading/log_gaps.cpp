#include "checker/driver/reading/log_gaps.h"

#include <algorithm>
#include <utility>

#include "checker/driver/reading/second_check.h"
#include "trace/file/follower.h"
#include "trace/file/log/related_logs.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

using LogList = std::vector<trace::file::Log>;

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
    c.result.AddDoubt(std::move(doubt).WithCure("check the folder, without --follow"));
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
  }
}

}  // namespace

void DoubtMissingLines(Engine::Kind kind, LogSurvey& survey, Attempt& attempt) {
  const bool is_by_entity = kind == Engine::Kind::kByEntity;
  if (!is_by_entity && !attempt.has_header) DoubtSkippedPart(survey, attempt);
  if (attempt.has_header || (survey.options().maps.empty() && !survey.is_folder())) DoubtUnreadParts(survey, attempt);
}

}  // namespace kelpie::driver
