// The scheduled searches that look for an order.
#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "checker/refine/furthest_line.h"
#include "checker/refine/order/order_check.h"
#include "checker/refine/order/round/scheduled_search.h"
#include "checker/refine/verdict_builder.h"

namespace kelpie::refine {

namespace {

// Only a directed search that holds the whole run can go back to the gap in which an obligation was missed.
bool NeedsWholeRun(const Inquiry& inquiry, const OrderCheck& check, const CheckResult& result) {
  const auto violated =
      std::ranges::find(result.liveness, liveness::LivenessStatus::kViolated, &liveness::PropertyProgress::status);
  return violated != result.liveness.end() && check.has_moved() && check.is_closed() &&
         inquiry.read_end != ReadEnd::kInterrupted && !inquiry.is_overdue();
}

// A rejection that is proved comes before a later one that is not.
bool ReplacesFurthest(const Inquiry& inquiry, const CheckResult& rejection) {
  if (!inquiry.furthest) return true;
  const std::uint64_t index = FirstUnexplained(rejection);
  if (inquiry.refutation && inquiry.refutation->event && inquiry.refutation->event->index == index) return true;
  return !inquiry.IsFurthestRefuted() && index >= FirstUnexplained(inquiry.furthest->result);
}

// Keeps what a check has shown that needs a proof.
Finding KeepUnproved(Inquiry& inquiry, const OrderCheck& check, OrderOutcome outcome) {
  FinderNotes& notes = inquiry.finder_notes;
  notes.has_calls = check.has_calls();
  if (!outcome.is_directed) notes.splits_hidden = check.splits_hidden();
  notes.is_whole = !check.has_moved();
  CheckResult unproved = *check.unproved();
  if (unproved.orders) unproved.orders->is_of_first_search = !inquiry.last;
  if (inquiry.setup.budget.orders.is_first_search_enough)
    return inquiry.Decide({std::move(unproved), std::move(outcome.states), nullptr, {}, outcome.is_directed});
  if (check.is_liveness_open() && !inquiry.refutation) {
    inquiry.furthest.reset();
    inquiry.liveness_violation = {unproved, outcome.states, outcome.add_repairs};
    notes.is_closed = check.is_closed();
  }
  if (IsRejection(unproved) && ReplacesFurthest(inquiry, unproved))
    inquiry.furthest = {unproved, outcome.states, outcome.add_repairs, {}, outcome.is_directed};
  inquiry.last = std::move(outcome);
  return Finding::kUndecided;
}

Finding RunOrderCheck(Inquiry& inquiry, OrderCheck::Options options) {
  const std::uint64_t window_max = inquiry.setup.budget.orders.events_max;
  if (inquiry.is_still_written()) options.looks_from = inquiry.first_rejected;
  auto check = std::make_shared<OrderCheck>(inquiry.setup, options);
  inquiry.read_end = inquiry.read(*check);
  // A violation stands if the events before the damage prove it.
  if (inquiry.read_end == ReadEnd::kFailed && !options.looks_from && !check->has_moved()) {
    options.stall_max = CutBudget::kUnlimited;
    options.looks_from = inquiry.first_rejected;
    check = std::make_shared<OrderCheck>(inquiry.setup, options);
    inquiry.read_end = inquiry.read(*check);
  }
  if (inquiry.read_end == ReadEnd::kFailed) return Finding::kUndecided;
  OrderOutcome outcome{check->Finish(), check->States()};
  outcome.is_directed = options.is_directed;
  outcome.add_repairs = [setup = inquiry.shared_setup, check](CheckResult& result) { check->AddRepairs(result); };
  if (inquiry.refutation && (outcome.result.verdict == Verdict::kConforms || check->is_liveness_open()))
    VerdictBuilder::Contradict(outcome.result, "the search over orders found one after all had been refuted");
  if (outcome.result.orders) outcome.result.orders->is_of_first_search = !inquiry.last;
  inquiry.OfferFurthestLine(check->unproved() ? *check->unproved() : outcome.result);
  if (options.is_directed && NeedsWholeRun(inquiry, *check, outcome.result) && options.window < window_max) {
    options.window = window_max;
    return RunOrderCheck(inquiry, options);
  }
  if (check->unproved()) return KeepUnproved(inquiry, *check, std::move(outcome));
  // A walk that overflows shows less than the directed search did, and a refuter may still decide.
  if (inquiry.directed && outcome.result.verdict == Verdict::kInconclusive) return Finding::kUndecided;
  return inquiry.Decide(std::move(outcome));
}

// Even after the time limit, the report needs one search.
bool MayFindOrder(const Inquiry& inquiry, const Effort& /*effort*/) { return !inquiry.last || !inquiry.is_overdue(); }

Finding FindOrder(Inquiry& inquiry, const Effort& effort) {
  const Finding finding = RunOrderCheck(inquiry, {.window = effort.window, .stall_max = effort.stall_max});
  if (inquiry.last && HasTooManyStates(inquiry.last->result)) inquiry.finder_notes.has_overflowed = true;
  return finding;
}

bool MayFindHiddenSteps(const Inquiry& inquiry, const Effort& /*effort*/) {
  const std::size_t earlier_count = inquiry.CountPasses(PassKind::kFindHiddenSteps);
  if (earlier_count == 0) {
    return inquiry.finder_notes.has_overflowed && !inquiry.refutation && !inquiry.liveness_violation &&
           !inquiry.is_overdue() && !inquiry.setup.budget.hidden.actions.empty();
  }
  const std::optional<CheckResult>& brief = inquiry.directed;
  return earlier_count == 1 && brief && brief->limit &&
         (brief->limit->is(LimitKind::kMaxCuts) || brief->limit->is(LimitKind::kHidden)) &&
         !inquiry.IsFurthestRefuted() && !inquiry.is_overdue() && !inquiry.is_still_written();
}

Finding FindHiddenSteps(Inquiry& inquiry, const Effort& effort) {
  constexpr std::uint64_t kFirstShare = 20;  // of --max-cuts
  // The first search gives up early, because a proof often costs less than the rest of it.
  const bool is_brief = inquiry.CountPasses(PassKind::kFindHiddenSteps) == 0 && !inquiry.is_still_written();
  const std::uint64_t stall_max = is_brief ? inquiry.setup.budget.orders.cuts_max / kFirstShare : CutBudget::kUnlimited;
  std::optional<OrderOutcome> exhaustive = inquiry.last;  // the retries depend on how that search has ended
  const bool was_whole = inquiry.finder_notes.is_whole;
  const Finding finding = RunOrderCheck(
      inquiry,
      {.window = effort.window, .stall_max = stall_max, .is_directed = true, .turn_begin_ns = effort.turn_begin_ns});
  if (inquiry.last && !inquiry.decision) inquiry.directed = inquiry.last->result;
  if (exhaustive && !exhaustive->is_directed) {
    inquiry.last = std::move(exhaustive);
    inquiry.finder_notes.is_whole = was_whole;
  }
  return finding;
}

}  // namespace

const ScheduledSearch kOrderFinder = {PassKind::kFindOrder, MayFindOrder, FindOrder};
const ScheduledSearch kHiddenStepFinder = {PassKind::kFindHiddenSteps, MayFindHiddenSteps, FindHiddenSteps};

}  // namespace kelpie::refine
