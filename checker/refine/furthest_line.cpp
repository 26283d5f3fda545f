#include "checker/refine/furthest_line.h"

#include <algorithm>

#include "checker/eval/work_limit.h"
#include "checker/refine/backtrack/adaptive_search.h"
#include "checker/refine/explain/replayed_search.h"
#include "checker/refine/verdict_builder.h"

namespace kelpie::refine {

namespace {

void CopyRejection(const CheckResult& from, CheckResult& to) {
  to.failed_at = from.failed_at;
  to.explanations = from.explanations;
  to.refused_reads = from.refused_reads;
  to.refused_updates = from.refused_updates;
  to.liveness = from.liveness;
  to.cut = from.cut;
  for (const auto& [action, count] : from.coverage) {
    to.coverage[action] = std::max(to.coverage[action], count);
    if (count > 0) std::erase(to.vacuity.never_taken, action);
  }
}

}  // namespace

std::uint64_t FirstUnexplained(const CheckResult& result) {
  if (result.orders && result.orders->waiting_event != 0) return result.orders->waiting_event;
  return result.failed_at ? result.failed_at->index : 0;
}

bool HasTooManyStates(const CheckResult& result) {
  const std::optional<LimitReached>& limit = result.limit;
  return limit && (limit->is(LimitKind::kMaxFrontier) || limit->is(LimitKind::kMaxCuts) || IsBacktrackLimit(*limit));
}

// A behavior that violates a liveness property has explained all events.
FurthestLine::Position FurthestLine::PositionOf(const CheckResult& result) {
  const bool is_at_end =
      std::ranges::count(result.liveness, liveness::LivenessStatus::kViolated, &liveness::PropertyProgress::status) > 0;
  return is_at_end ? Position(UINT64_MAX, true) : Position(FirstUnexplained(result), !result.explanations.empty());
}

void FurthestLine::Listen(Listener listener) {
  listener_ = std::move(listener);
  Reach(0);
  if (listener_) listener_(is_current_ ? &furthest_ : nullptr, false);
}

void FurthestLine::Outdate() {
  is_current_ = false;
  if (listener_) listener_(nullptr, false);
}

void FurthestLine::Notify(const EventReference* where) {
  if (!is_current_ && where != nullptr && where->index >= reached_) Offer({.failed_at = *where});
  if (!is_current_) return;
  is_told_ = true;
  if (listener_) listener_(&furthest_, true);
}

void FurthestLine::OfferRejection(Stepper& stepper, const eval::State& state, const observe::Observation& event,
                                  const EventReference& where) {
  explained_index_ = where.index;
  ReplayedSearch replay(stepper, {{state}});
  replay.search().AdvanceAlong({&state, 1}, std::nullopt, event, where, WitnessKind::kStep);
  CheckResult& result = replay.search().verdict().report();
  for (Explanation& explanation : result.explanations) explanation.written_by.clear();  // the replay knows no writers
  if (!result.explanations.empty()) Offer(result);
}

void FurthestLine::Offer(const CheckResult& result) {
  // A search takes a stopped evaluation for a rejection.
  if (eval::WorkLimit::is_stopped() && PositionOf(result).second) return;
  if (!result.failed_at) return;
  if (const Position position = PositionOf(result); position >= position_) {
    is_told_ = is_told_ && position == position_;
    position_ = position;
    CopyRejection(result, furthest_ = {});
    furthest_.event_count = result.orders ? result.orders->reached_count : result.event_count;
  }
  is_current_ = true;
  if (listener_) listener_(&furthest_, false);
}

bool FurthestLine::MoveResult(CheckResult& result) const {
  if (position_ <= PositionOf(result) || !result.limit) return false;
  CopyRejection(furthest_, result);
  VerdictBuilder::HitLimit(result, *result.limit, furthest_.failed_at);
  result.way = nullptr;
  // A search that gave no count has ignored about as many events as this one.
  const std::uint64_t index = result.failed_at->index;
  const std::uint64_t seen_count = furthest_.event_count > 0 ? std::min(furthest_.event_count, index)
                                                             : index - std::min(index, result.ignored_count);
  if (result.orders) result.orders = OrderReport{.cuts = result.orders->cuts, .order = {}, .reached_count = seen_count};
  if (result.event_count + result.ignored_count < index) {
    result.event_count = seen_count;
    result.ignored_count = index - seen_count;
  }
  return true;
}

}  // namespace kelpie::refine
