#include "checker/driver/reading/finished_log.h"

#include <algorithm>
#include <utility>

#include "checker/driver/input/read_warnings.h"
#include "checker/driver/log/log_fields.h"
#include "checker/driver/reading/alternatives.h"
#include "checker/driver/settings.h"
#include "trace/file/run.h"

namespace kelpie::driver {

namespace {

// The reader has given the lines the name of the pipe, but not its doubts and errors.
void NameAsPipe(const PipeCopy& copy, const std::string& pipe, report::CheckCase& c) {
  c.trace = pipe;
  if (c.result.failed_at && c.result.failed_at->file == copy.path()) c.result.failed_at->file = copy.name();
  trace::Doubts doubts = c.result.doubts;
  for (trace::Doubt& doubt : doubts) {
    if (doubt.place.file == copy.path()) doubt.place.file = copy.name();
  }
  c.result.SetDoubts(std::move(doubts));
}

bool MayDifferWhenFinished(Engine::Kind kind, const LogSurvey& survey, const Attempt& attempt,
                           const refine::CheckResult& result) {
  const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
  // A pipe is sorted only within the window, and its orders cannot be searched.
  if (survey.pipe_copy()) {
    return HasLateStep(result) || (reader.stamp_order && result.limit && result.limit->name == "orders") ||
           (ViolatesByOrder(result) && reader.late_lines->lateness_ns > 0);
  }
  if (kind != Engine::Kind::kWholeLog || attempt.has_header || survey.options().maps.empty()) return false;
  if (survey.options().follow)
    return survey.is_order_open() && !(reader.stamp_order && reader.stamp_order->sorts_lines) &&
           survey.skipped_part().empty() && ViolatesByOrder(result);
  if (!survey.options().checkpoint.is_wanted()) return false;
  if (result.bad_input) return MaySortByTime(reader) && HasLateStep(result);
  if (!MaySortByTime(reader))
    return ViolatesByOrder(result) && (reader.late_lines->lateness_ns > 0 || HasLateStep(result) ||
                                       HasDoubt(result, trace::DoubtKind::kUnusedClock));
  // With a checkpoint, `time` leaves the lines in their places, which is only one of their orders.
  return HasLateStep(result) || ViolatesByOrder(result) || (survey.is_folder() && reader.envelope->has_late_line);
}

void CompareFollowedLog(const std::string& path, const refine::CheckResult& finished, refine::CheckResult& result) {
  // A file that rotation has replaced no longer has the rejected line.
  if (!ViolatesByOrder(result) || finished.verdict == refine::Verdict::kViolates || finished.bad_input ||
      finished.event_count < result.event_count)
    return;
  // The finished log has settled the late lines and used the clock.
  TakeDoubt(result, trace::DoubtKind::kTimeGoesBack);
  TakeDoubt(result, trace::DoubtKind::kUnusedClock);
  const bool is_late = HasDoubt(finished, trace::DoubtKind::kTimeGoesBack);
  trace::Doubt doubt(is_late ? trace::DoubtKind::kTimeGoesBack : trace::DoubtKind::kStampOrder, {.file = path},
                     "--follow has left the lines in their places; without it");
  doubt.cure = "check the finished log without --follow";
  CompareVerdicts(result, finished, std::move(doubt));
}

}  // namespace

bool HasLateStep(const refine::CheckResult& result) {
  return HasDoubt(result, trace::DoubtKind::kTimeGoesBack) || HasDoubt(result, trace::DoubtKind::kRunsBackwards) ||
         (result.bad_input && (result.bad_input->code == trace::CodeOf(trace::ErrorKind::kTimeOrder) ||
                               result.bad_input->code == trace::CodeOf(trace::ErrorKind::kOrderCycle)));
}

bool CheckFinishedLog(Engine::Kind kind, const LogSurvey& survey, const SettleLog& settle, Attempt& attempt) {
  const CheckOptions& given = survey.options();
  const std::string path = trace::file::IsReadOnce(survey.path()) ? survey.finished_path() : survey.path();
  const auto may_differ = [&](const auto& c) { return MayDifferWhenFinished(kind, survey, attempt, c.result); };
  if (path.empty() || given.at > 0 || (os::Interrupt::is_met() && !given.follow) ||
      std::ranges::none_of(attempt.cases, may_differ))
    return false;
  CheckOptions options = given.follow ? ForVerdictOnly(given) : given;
  options.checkpoint = {};
  options.requires_end = options.requires_end && !given.follow;
  Attempt finished = settle(path, options);
  if (given.follow) {
    for (std::size_t i = 0; i < attempt.cases.size(); ++i)
      CompareFollowedLog(path, Counterpart(finished.cases, i), attempt.cases[i].result);
    return false;
  }
  attempt = std::move(finished);
  for (report::CheckCase& c : attempt.cases) {
    if (survey.pipe_copy()) NameAsPipe(*survey.pipe_copy(), survey.path(), c);
  }
  return true;
}

}  // namespace kelpie::driver
