#include "checker/driver/reading/finished_log.h"

#include <algorithm>
#include <utility>

#include "checker/driver/input/read_warnings.h"
#include "checker/driver/log/log_fields.h"
#include "checker/driver/reading/alternatives.h"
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

// A pipe is sorted only within the window, and its orders cannot be searched.
bool PipeMayDiffer(const trace::file::ReaderOptions& reader, const refine::CheckResult& result) {
  return HasLateStep(result) || HasDoubt(result, trace::DoubtKind::kBehindClock) ||
         (reader.stamp_order && result.limit && result.limit->name == "orders") ||
         (ViolatesByOrder(result) && reader.late_lines->lateness_ns > 0);
}

bool CheckpointMayDiffer(const LogSurvey& survey, const trace::file::ReaderOptions& reader,
                         const refine::CheckResult& result) {
  if (result.bad_input) return MaySortByTime(reader) && HasLateStep(result);
  if (!MaySortByTime(reader))
    return ViolatesByOrder(result) && (reader.late_lines->lateness_ns > 0 || HasLateStep(result) ||
                                       HasDoubt(result, trace::DoubtKind::kUnusedClock));
  // With a checkpoint, `time` leaves the lines in their places, which is only one of their orders.
  return HasLateStep(result) || ViolatesByOrder(result) || (survey.is_folder() && reader.envelope->has_late_line);
}

bool PassesOnlyByFiles(const Attempt& attempt, const refine::CheckResult& result) {
  return Conforms(result) && attempt.input->is_order_guessed() && (attempt.has_unordered_nodes || HasLateStep(result));
}

bool MayDifferWhenFinished(Engine::Kind kind, const LogSurvey& survey, const Attempt& attempt,
                           const refine::CheckResult& result) {
  const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
  if (survey.pipe_copy()) return PipeMayDiffer(reader, result);
  if (kind != Engine::Kind::kWholeLog || attempt.has_header || survey.options().maps.empty()) return false;
  if (!survey.options().follow)
    return survey.options().checkpoint.is_wanted() && CheckpointMayDiffer(survey, reader, result);
  return survey.is_order_open() && survey.skipped_part().empty() &&
         (ViolatesByOrder(result) || PassesOnlyByFiles(attempt, result));
}

// TraceInput::KeepRotatedParts keeps the follower only then.
bool WasRotatedWhileFollowed(const trace::file::ReaderOptions& reader) { return static_cast<bool>(reader.wait); }

bool ViolatesAlike(const refine::CheckResult& violation, const refine::CheckResult& other) {
  return violation.verdict == other.verdict && FailedPlaceOf(violation) == FailedPlaceOf(other);
}

// The finished log has had both readings, so its doubts about order replace those of the followed one.
void AdoptOrderDoubts(const refine::CheckResult& finished, refine::CheckResult& result) {
  using Kind = trace::DoubtKind;
  for (const Kind kind : {Kind::kTimeGoesBack, Kind::kStampOrder, Kind::kUnusedClock}) {
    TakeDoubt(result, kind);
    for (const trace::Doubt& doubt : finished.doubts) {
      if (doubt.is(kind)) result.AddDoubt(doubt);
    }
  }
}

void CompareFollowedPass(const std::string& path, const refine::CheckResult& finished, refine::CheckResult& result) {
  if (Conforms(finished) && finished.event_count >= result.event_count) {
    AdoptOrderDoubts(finished, result);
  } else if (!HasLateStep(result)) {
    const bool is_open = finished.verdict == refine::Verdict::kInconclusive;
    result.AddDoubt({trace::DoubtKind::kStampOrder,
                     {.file = path},
                     std::string("the nodes have no declared order, so Kelpie accepted any; ") +
                         (is_open ? "the check of the finished files by their time stamps was inconclusive"
                                  : "the files have changed, so the order of the time stamps was not checked")});
  }
}

void CompareFollowedLog(const std::string& path, const trace::file::ReaderOptions& reader,
                        const refine::CheckResult& finished, refine::CheckResult& result) {
  if (!ViolatesByOrder(result) || finished.bad_input) return;
  if (ViolatesAlike(result, finished)) return (void)TakeDoubt(result, trace::DoubtKind::kTimeGoesBack);
  const bool is_sorted = reader.stamp_order && reader.stamp_order->sorts_lines;
  // A file that rotation has replaced lacks the rejected line, or those before it.
  if (WasRotatedWhileFollowed(reader) &&
      (Violates(finished) || finished.event_count < result.event_count || (is_sorted && !IsDecided(finished))))
    return;
  // The finished log has settled the late lines and used the clock.
  TakeDoubt(result, trace::DoubtKind::kTimeGoesBack);
  TakeDoubt(result, trace::DoubtKind::kUnusedClock);
  const bool is_late = is_sorted || HasDoubt(finished, trace::DoubtKind::kTimeGoesBack);
  trace::Doubt doubt(is_late ? trace::DoubtKind::kTimeGoesBack : trace::DoubtKind::kStampOrder, {.file = path},
                     is_sorted ? "--follow sorts the lines only within its window; without it"
                               : "--follow has left the lines in their places; without it");
  doubt.cure = "check the finished log without --follow";
  CompareVerdicts(result, finished, std::move(doubt));
}

// Whether the log as it stands has the better report: it rejects another line, or says why the order is open.
// A pass is never taken over, because the log may go on.
bool CorrectsFollowedLog(const report::CheckCase& finished, const report::CheckCase& followed) {
  const refine::CheckResult& result = finished.result;
  if (Conforms(followed.result)) return false;
  if (result.verdict == refine::Verdict::kInconclusive)
    return result.limit && (result.limit->name == "orders" || result.limit->is(refine::LimitKind::kReadings));
  return Violates(result) && !ViolatesAlike(result, followed.result);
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
  CheckOptions options = given;
  options.checkpoint = {};
  if (given.follow) {
    options.follow = options.requires_end = options.budget.is_sensitivity_wanted = false;
    options.evaluation.print = nullptr;
  }
  Attempt finished = settle(path, options);
  const trace::file::ReaderOptions& reader = attempt.input->reading().lanes.reader;
  if (given.follow &&
      (WasRotatedWhileFollowed(reader) || !std::ranges::equal(finished.cases, attempt.cases, CorrectsFollowedLog))) {
    for (std::size_t i = 0; i < attempt.cases.size(); ++i) {
      refine::CheckResult& result = attempt.cases[i].result;
      if (PassesOnlyByFiles(attempt, result)) CompareFollowedPass(path, Counterpart(finished.cases, i), result);
      CompareFollowedLog(path, reader, Counterpart(finished.cases, i), result);
    }
    return false;
  }
  attempt = std::move(finished);
  for (report::CheckCase& c : attempt.cases) {
    if (survey.pipe_copy()) NameAsPipe(*survey.pipe_copy(), survey.path(), c);
    if (given.checkpoint.is_wanted() && Conforms(c.result)) {
      c.result.AddDoubt(
          {trace::DoubtKind::kCheckpoint,
           "the lines had to be put in another order, so the whole log was checked again without a checkpoint"});
    }
  }
  return true;
}

}  // namespace kelpie::driver
