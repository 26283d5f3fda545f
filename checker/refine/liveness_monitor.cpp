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

// How far a behavior is from what was promised: violated, not decided, pending, satisfied, property by property.
std::vector<int> Debts(const std::vector<PropertyProgress>& told) {
  std::vector<int> debts;
  for (const PropertyProgress& one : told) {
    debts.push_back(one.status == LivenessStatus::kViolated    ? 3
                    : one.status == LivenessStatus::kUndecided ? 2
                    : one.status == LivenessStatus::kPending   ? 1
                                                               : 0);
  }
  std::sort(debts.rbegin(), debts.rend());
  return debts;
}

}  // namespace

void LivenessMonitor::Finish(const Frontier& frontier, const std::function<void(const EventReference&)>& take_hidden,
                             VerdictBuilder& verdict) {
  if (progress_ == nullptr) return;
  std::vector<PropertyProgress>& best = verdict.report().liveness;
  const bool is_closed = !end_.FindOpenNode();
  verdict.report().unended = end_.Describe();
  const auto tell_best = [&] {
    for (const Candidate& candidate : frontier) {
      std::vector<PropertyProgress> told = progress_->Tell(candidate.owed, candidate.state, is_closed);
      if (best.empty() || Debts(told) < Debts(best)) best = std::move(told);
    }
    return std::ranges::find(best, LivenessStatus::kViolated, &PropertyProgress::status);
  };
  auto violated = tell_best();
  if (violated != best.end() && is_closed && take_hidden) {
    // `end` is an event, too: steps that nobody reported may come before it.
    const std::string name = violated->name;
    take_hidden(last_);
    if (verdict.is_final()) return;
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
  if (violated == best.end()) return;
  // With an incomplete search another behavior may have kept it.
  if (verdict.incomplete()) {
    verdict.Warn(trace::DoubtKind::kIncompleteSearch,
                 "the property " + violated->name +
                     " is violated by the behaviors that were found, but not all were looked for");
    return verdict.LeaveUndecided(verdict.incomplete());
  }
  if (verdict.FailWithEarlierError(last_)) return;
  const bool is_earlier = violated->at > 0 && violated->at != last_.index;
  verdict.Violate(std::nullopt, is_earlier ? EventReference{.index = violated->at} : last_);
}

}  // namespace kelpie::refine
