// Liveness along the behaviors that explain a trace: what each of them still owes, told at the end.
#include <algorithm>
#include <utility>

#include "checker/refine/checker.h"

namespace kelpie::refine {

using liveness::LivenessStatus;
using liveness::PropertyProgress;

void Checker::BeginOwing() {
  if (!progress_) return;
  for (Candidate& candidate : frontier_) candidate.owed = progress_->Begin();
}

void Checker::NoteClosing(const trace::Event& event, const EventReference& where) {
  if (!progress_) return;
  is_node_open_[event.id.node] = event.kind != trace::EventKind::kEnd;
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

// One behavior that explains the trace and keeps all promises will do.
void Checker::TellOwed() {
  if (!progress_ || frontier_.empty()) return;
  const bool is_closed = !is_node_open_.empty() && std::none_of(is_node_open_.begin(), is_node_open_.end(),
                                                                [](const auto& node) { return node.second; });
  const auto tell_best = [&] {
    for (const Candidate& candidate : frontier_) {
      std::vector<PropertyProgress> told = progress_->Tell(candidate.owed, candidate.state, is_closed);
      if (result_.liveness.empty() || Debts(told) < Debts(result_.liveness)) result_.liveness = std::move(told);
    }
    return std::ranges::find(result_.liveness, LivenessStatus::kViolated, &PropertyProgress::status);
  };
  auto violated = tell_best();
  if (violated != result_.liveness.end() && is_closed && !hidden_claims_.empty()) {
    // `end` is an event, too: steps that nobody reported may come before it.
    const std::string name = violated->name;
    TakeHidden(last_);
    if (is_final_) return;
    WarnOfError(&last_);
    violated = tell_best();
    if (violated == result_.liveness.end())
      result_.warnings.push_back("the property " + name + " holds only with hidden steps behind the last one reported");
  }
  for (const PropertyProgress& one : result_.liveness) {
    if (one.status == LivenessStatus::kUndecided)
      result_.warnings.push_back("the property " + one.name + " was not decided: " + one.reason);
  }
  if (violated == result_.liveness.end()) return;
  // With an incomplete search another behavior may have kept it.
  if (!result_.is_complete || lost_) {
    result_.warnings.push_back("the property " + violated->name +
                               " is violated by the behaviors that were found, but not all were looked for");
    result_.verdict = Verdict::kInconclusive;
    result_.limit = lost_;
    return;
  }
  if (FailWithEarlierError(last_)) return;
  result_.verdict = Verdict::kViolates;
  result_.failed_at = last_;
  if (violated->at > 0 && violated->at != last_.index) {
    result_.failed_at = EventReference();
    result_.failed_at->index = violated->at;
  }
}

}  // namespace kelpie::refine
