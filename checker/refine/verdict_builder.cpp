#include "checker/refine/verdict_builder.h"

#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/refine/checkpoint.h"
#include "checker/refine/event_number.h"
#include "checker/refine/solver/guards.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

void VerdictBuilder::Violate(std::optional<Check> check, Where where) {
  report_.verdict = Verdict::kViolates;
  report_.check = check;
  report_.failed_at = std::move(where);
  Close();
}

void VerdictBuilder::Violate(Explanation explanation, Where where) {
  Violate(explanation.check, std::move(where));
  report_.explanations.push_back(std::move(explanation));
}

void VerdictBuilder::RejectInput(observe::BadInput error, Where where) {
  RejectInput(report_, std::move(error), std::move(where));
  Close();
}

void VerdictBuilder::HitLimit(LimitReached limit, const EventReference& where) {
  HitLimit(report_, std::move(limit), where);
  Close();
}

void VerdictBuilder::HitLimitAfterRejection(LimitReached limit, const EventReference& where) {
  HitLimit(std::move(limit), report_.explanations.empty() ? where : report_.failed_at.value_or(where));
}

void VerdictBuilder::Fail(eval::EvalError error, const EventReference& where) {
  Fail(report_, std::move(error), where);
  Close();
}

void VerdictBuilder::LeaveUndecided(std::optional<LimitReached> limit) {
  LeaveUndecided(report_, std::move(limit));
  Close();
}

void VerdictBuilder::Reopen() {
  LeaveUndecided(report_, std::nullopt);
  report_.verdict = Verdict::kConforms;
  report_.failed_at.reset();
  report_.bad_input.reset();
  report_.explanations.clear();
  earlier_error_.reset();
  is_final_ = false;
}

void VerdictBuilder::Contradict(const std::string& what) {
  Contradict(report_, what);
  Close();
}

void VerdictBuilder::Contradict(CheckResult& result, const std::string& what) {
  if (!eval::WorkLimit::is_reached()) throw Disagreement(what);
  HitLimit(result, {"work", 0, "more evaluation work"}, result.failed_at);
}

void VerdictBuilder::RejectInput(CheckResult& result, observe::BadInput error, Where where) {
  result.verdict = Verdict::kBadInput;
  result.check = Check::kWellFormed;
  result.bad_input = std::move(error);
  result.failed_at = std::move(where);
}

void VerdictBuilder::HitLimit(CheckResult& result, LimitReached limit, Where where) {
  LeaveUndecided(result, std::move(limit));
  result.is_complete = false;
  result.bad_input.reset();
  result.failed_at = std::move(where);
}

void VerdictBuilder::Fail(CheckResult& result, eval::EvalError error, Where where) {
  result.verdict = Verdict::kEvaluation;
  result.is_complete = false;
  result.error = std::move(error);
  result.failed_at = std::move(where);
}

void VerdictBuilder::LeaveUndecided(CheckResult& result, std::optional<LimitReached> limit) {
  result.verdict = Verdict::kInconclusive;
  result.check.reset();
  result.error.reset();
  result.repairs.clear();
  result.open_arguments.clear();
  result.limit = std::move(limit);
}

void VerdictBuilder::WeighDoubts(CheckResult& result, bool is_strict, bool needs_coverage) {
  if (result.verdict != Verdict::kConforms) return;
  const bool is_uncovered = !result.vacuity.never_taken.empty() || !result.vacuity.trivial_invariants.empty();
  if (is_strict && (trace::PreventsPass(result.doubts, true) || (needs_coverage && is_uncovered))) {
    const LimitKind kind = needs_coverage ? LimitKind::kStrict : LimitKind::kStrictDoubts;
    LeaveUndecided(result, LimitReached{NameOf(kind), 0, "without --strict"});
  } else if (trace::PreventsPass(result.doubts, false)) {
    LeaveUndecided(result, LimitReached{NameOf(LimitKind::kDoubt), 0, "--accept-doubt"});
  }
}

bool VerdictBuilder::StopIfIncomplete(const eval::Status& error, const EventReference& where) {
  if (error) {
    Fail(*error, where);
  } else if (incomplete_) {
    HitLimit(*incomplete_, where);
  }
  return error || incomplete_;
}

bool VerdictBuilder::FailWithEarlierError(const EventReference& where) {
  if (earlier_error_) Fail(*earlier_error_, where);
  return earlier_error_.has_value();
}

void VerdictBuilder::AddGap(std::optional<Gap>& gap) {
  report_.is_complete = false;
  if (!incomplete_ || gap->overrides) {
    incomplete_ = std::move(gap->limit);
    if (!gap->warning.empty()) Warn(trace::DoubtKind::kIncompleteSearch, std::move(gap->warning));
  }
  gap.reset();
}

void VerdictBuilder::AddError(eval::Status& error, const EventReference* where) {
  const std::string when = where != nullptr ? "event " + EventNumber(*where) : "the start";
  if (warned_errors_.insert(error->message).second)
    Warn(trace::DoubtKind::kBranchError, when + ": a way that was not needed ends in an error: " + error->message);
  if (!earlier_error_) {
    earlier_error_ = error;
    earlier_error_->hint =
        "met at " + when + ", on a way that may explain the trace" + (error->hint.empty() ? "" : "; " + error->hint);
  }
  error.reset();
}

void VerdictBuilder::WarnOfBreak(const EventReference& where) {
  constexpr std::size_t kWarningsMax = 100;  // a long trace may have one at every event
  const std::size_t count = report_.doubts.size();
  if (count > kWarningsMax) return;
  Warn(trace::DoubtKind::kSpecBreaksProperty,
       "event " + EventNumber(where) +
           ": the spec itself reaches a state or step here that breaks an invariant or property" +
           (count == kWarningsMax ? "; later events of this kind are not listed" : ""));
}

void VerdictBuilder::Save(Checkpoint& checkpoint) const {
  checkpoint.is_complete = report_.is_complete;
  checkpoint.event_count = report_.event_count;
  checkpoint.ignored_count = report_.ignored_count;
  checkpoint.frontier_max = report_.frontier_max;
  checkpoint.doubts = report_.doubts;
  checkpoint.assumed_start = report_.assumed_start;
  checkpoint.warned_errors = warned_errors_;
  checkpoint.lost = incomplete_;
}

void VerdictBuilder::Restore(const Checkpoint& checkpoint) {
  report_.is_complete = checkpoint.is_complete;
  report_.event_count = checkpoint.event_count;
  report_.ignored_count = checkpoint.ignored_count;
  report_.frontier_max = checkpoint.frontier_max;
  report_.SetDoubts(checkpoint.doubts);
  report_.assumed_start = checkpoint.assumed_start;
  warned_errors_ = checkpoint.warned_errors;
  incomplete_ = checkpoint.lost;
  if (!warned_errors_.empty())  // its place is not kept
    earlier_error_ = {eval::ErrorKind::kUnsupported, *warned_errors_.begin(), {}, "met before the checkpoint", {}};
}

}  // namespace kelpie::refine
