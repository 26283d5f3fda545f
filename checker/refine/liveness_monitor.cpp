#include "checker/refine/liveness_monitor.h"

#include <algorithm>
#include <utility>

#include "checker/liveness/progress.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

using liveness::LivenessStatus;
using liveness::PropertyProgress;

void LivenessMonitor::NoteLast(const trace::Event& event, const EventReference& where) {
  end_.Note(event, where.file, where.line);
  last_ = where;
}

namespace {

// How far a behavior is from what was promised: violated, not decided, open, pending, satisfied, property by
// property. Of two behaviors that are equal in this, the one that violates later shows where the trace has failed.
std::pair<std::vector<int>, std::uint64_t> Debts(const std::vector<PropertyProgress>& told) {
  std::vector<int> debts;
  std::uint64_t earliness = 0;
  for (const PropertyProgress& one : told) {
    if (one.status == LivenessStatus::kViolated && one.at > 0) earliness = std::max(earliness, UINT64_MAX - one.at);
    debts.push_back(one.status == LivenessStatus::kViolated    ? 4
                    : one.status == LivenessStatus::kUndecided ? 3
                    : !one.owed.empty()                        ? 2
                    : one.status == LivenessStatus::kPending   ? 1
                                                               : 0);
  }
  std::sort(debts.rbegin(), debts.rend());
  return {std::move(debts), earliness};
}

}  // namespace

const Candidate* LivenessMonitor::Finish(const Frontier& frontier,
                                         const std::function<void(const EventReference&)>& take_hidden,
                                         VerdictBuilder& verdict) {
  if (progress_ == nullptr) return nullptr;
  std::vector<PropertyProgress>& best = verdict.report().liveness;
  const bool is_closed = end_.HasEnded(assumes_end_);
  if (!is_closed) verdict.report().unended = end_.Describe();
  const Candidate* chosen = nullptr;
  const auto tell_best = [&] {
    for (const Candidate& candidate : frontier) {
      std::vector<PropertyProgress> told = progress_->Tell(candidate.owed, candidate.state, is_closed);
      const bool is_better = best.empty() || Debts(told) < Debts(best);
      if (is_better || (chosen != nullptr && Debts(told) == Debts(best) &&
                        LengthOf(candidate.hidden) < LengthOf(chosen->hidden)))
        chosen = &candidate;
      if (is_better) best = std::move(told);
    }
    return std::ranges::find(best, LivenessStatus::kViolated, &PropertyProgress::status);
  };
  auto violated = tell_best();
  if (violated != best.end() && is_closed && take_hidden) {
    // `end` is an event, too: steps that nobody reported may come before it.
    const std::string name = violated->name;
    chosen = nullptr;  // the frontier moves
    take_hidden(last_);
    if (verdict.is_final()) return nullptr;
    violated = tell_best();
    if (violated == best.end())
      verdict.Warn(trace::DoubtKind::kHiddenAtEnd,
                   "the property " + name + " holds only with hidden steps behind the last one reported");
  }
  for (const PropertyProgress& one : best) {
    if (one.status == LivenessStatus::kUndecided)
      verdict.Warn(trace::DoubtKind::kUndecidedProperty,
                   "the property " + one.name + " was not decided: " + one.reason);
  }
  if (violated == best.end()) return is_closed ? chosen : nullptr;
  // With an incomplete search another behavior may have kept it.
  if (verdict.incomplete()) {
    verdict.Warn(trace::DoubtKind::kIncompleteSearch,
                 "the property " + violated->name +
                     " is violated by the behaviors that were found, but not all were looked for");
    verdict.LeaveUndecided(verdict.incomplete());
  } else if (!verdict.FailWithEarlierError(last_)) {
    const bool is_earlier = violated->at > 0 && violated->at != last_.index;
    verdict.Violate(std::nullopt, is_earlier ? EventReference{.index = violated->at} : last_);
  }
  return nullptr;
}

}  // namespace kelpie::refine
