#include "checker/refine/order/round/inquiry.h"

#include <algorithm>
#include <tuple>

#include "checker/base/assert.h"
#include "checker/refine/event_number.h"
#include "checker/refine/furthest_line.h"
#include "checker/refine/time_limit.h"
#include "checker/refine/verdict_builder.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

namespace {

std::string DescribeLaterRefutation(const Inquiry& inquiry) {
  if (!inquiry.refutation->event)
    return "another order may get past this event, but all end in a state that breaks " + inquiry.suspect().name;
  const EventReference& event = *inquiry.refutation->event;
  if (inquiry.CountPasses(PassKind::kRefuteByAbstraction, Finding::kRefuted) == 0)
    return "another order may get past this event, but none gets past event " + EventNumber(event);
  return "other hidden steps may get past this event, but none get past event " + EventNumber(event) + " in any order";
}

}  // namespace

Inquiry::Inquiry(OrderSetup problem, const ReadTrace& reader, const OrderThresholds& limits)
    : shared_setup(std::make_shared<OrderSetup>(std::move(problem))),
      setup(*shared_setup),
      read(reader),
      thresholds(limits) {
  setup.sweep_stall = thresholds.sweep_stall;
}

bool Inquiry::is_overdue() const { return TimeLimit::IsReached(setup.budget.time_limit); }

const Explanation& Inquiry::suspect() const {
  KELPIE_ASSERT(furthest && IsRejection(furthest->result), "some order was rejected");
  return furthest->result.explanations.front();
}

bool Inquiry::IsFurthestRefuted() const {
  KELPIE_ASSERT(!refutation || furthest, "a refutation has a rejection that explains it");
  return refutation && (!refutation->event || refutation->event->index == FirstUnexplained(furthest->result));
}

std::size_t Inquiry::CountPasses(PassKind kind, std::optional<Finding> finding) const {
  return static_cast<std::size_t>(std::ranges::count_if(schedule.passes, [&](const PassRecord& pass) {
    return pass.kind == kind && (!finding || pass.finding == *finding);
  }));
}

bool Inquiry::ReadToRefute(OrderPass& pass) {
  const ReadEnd end = read(pass);
  if (end == ReadEnd::kFailed) read_end = end;
  return end == ReadEnd::kComplete;
}

bool Inquiry::RunRefuter(Refuter& refuter) {
  KELPIE_ASSERT(!refutation, "no pass replaces a refutation");
  if (!ReadToRefute(refuter)) return false;
  refutation = refuter.Finish();
  refuter_work += refuter.work();
  refuter_notes.is_spent = refuter_notes.is_spent || refuter.is_spent();
  refuter_notes.item_count = refuter.reader().item_count();
  refuter_notes.read_counts = {refuter.reader().seen_count(), refuter.reader().ignored_count()};
  return true;
}

void Inquiry::OfferFurthestLine(const CheckResult& result) const {
  // Other limits, such as that of the window, name an event that the search need not have come to.
  const bool is_reached = result.verdict == Verdict::kViolates || !result.explanations.empty() ||
                          (result.limit && (HasTooManyStates(result) || is_overdue()));
  if (setup.budget.furthest != nullptr && is_reached) setup.budget.furthest->Offer(result);
}

Finding Inquiry::Decide(OrderOutcome outcome) {
  const Verdict verdict = outcome.result.verdict;
  decision = std::move(outcome);
  if (verdict == Verdict::kConforms) return Finding::kFound;
  return verdict == Verdict::kViolates ? Finding::kRefuted : Finding::kUndecided;
}

OrderOutcome Inquiry::Conclude() {
  if (decision) return std::move(*decision);
  KELPIE_ASSERT(last || refutation, "the trace was searched or refuted");
  if (is_overdue() && last && last->result.limit) {
    LimitReached limit = setup.budget.time_limit->Describe();
    limit.cause = last->result.limit->cause;
    last->result.limit = std::move(limit);
  }
  if (!furthest) return std::move(*last);
  CheckResult& result = furthest->result;
  result.orders->cuts += refuter_work;
  if (refutation) {
    if (result.orders->is_canonical) std::tie(result.event_count, result.ignored_count) = refuter_notes.read_counts;
    if (!IsFurthestRefuted() || !refutation->event) {
      result.AddDoubt(trace::Doubt(trace::DoubtKind::kIncompleteReport, DescribeLaterRefutation(*this))
                          .WithKey(std::string(kFirstSuspectKey)));
    }
    return std::move(*furthest);
  }
  if (!last->result.limit) return std::move(*last);
  if (directed && directed->limit && HasTooManyStates(last->result) &&
      FirstUnexplained(*directed) >= FirstUnexplained(result) && !is_overdue())
    last->result.limit = directed->limit;
  result.orders->cuts = std::max(last->result.orders->cuts, directed ? directed->orders->cuts : 0);
  VerdictBuilder::HitLimit(result, *last->result.limit, result.failed_at);
  return std::move(*furthest);
}

}  // namespace kelpie::refine
