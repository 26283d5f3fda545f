// The scheduled searches that decide liveness over all orders, once one order has violated it.
#include <algorithm>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "checker/base/assert.h"
#include "checker/refine/order/liveness/last_states.h"
#include "checker/refine/order/order_check.h"
#include "checker/refine/order/round/scheduled_search.h"
#include "checker/refine/verdict_builder.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

namespace {

// No order satisfies all liveness properties, so the report shows the one that was found. `may_hold`: by property.
Finding ViolateLiveness(Inquiry& inquiry, const std::vector<bool>& may_hold) {
  CheckResult& result = inquiry.liveness_violation->result;
  KELPIE_ASSERT(result.liveness.size() == may_hold.size(), "the report lists every liveness property");
  result.orders->cuts += inquiry.refuter_work;
  for (std::size_t i = 0; i < may_hold.size(); ++i) {
    const liveness::PropertyProgress& property = result.liveness[i];
    if (!may_hold[i] || property.status != liveness::LivenessStatus::kViolated) continue;
    result.AddDoubt({trace::DoubtKind::kIncompleteReport,
                     "another order may satisfy " + property.name + ", but none satisfies all liveness properties"});
  }
  return inquiry.Decide(std::move(*inquiry.liveness_violation));
}

bool MayRefuteByLastStates(const Inquiry& inquiry, const Effort& /*effort*/) {
  return inquiry.liveness_violation && inquiry.finder_notes.is_closed && inquiry.setup.budget.hidden.actions.empty();
}

Finding RefuteByLastStates(Inquiry& inquiry, const Effort& effort) {
  const std::uint64_t window_max = inquiry.setup.budget.orders.events_max;
  for (const std::uint64_t window : {effort.window, window_max}) {
    Refuter refuter(inquiry.setup, {.window = window,
                                    .relaxation = {.checks_at_end = true},
                                    .cuts_max = inquiry.thresholds.refuter_share * effort.stall_max});
    if (!inquiry.RunRefuter(refuter)) break;
    if (std::exchange(inquiry.refutation, std::nullopt))
      VerdictBuilder::Contradict(inquiry.last->result, "the Refuter has refuted all orders after one was found");
    const std::vector<bool> may_hold = FindPossibleProperties(inquiry.setup, refuter);
    if (!std::ranges::all_of(may_hold, std::identity())) return ViolateLiveness(inquiry, may_hold);
    if (!refuter.has_late_race() || window == window_max) break;
  }
  return Finding::kUndecided;
}

bool MayMeetLiveness(const Inquiry& inquiry, const Effort& /*effort*/) {
  return inquiry.liveness_violation.has_value();
}

// No retry follows it, so it gets the whole budget at once.
Finding MeetLiveness(Inquiry& inquiry, const Effort& /*effort*/) {
  OrderCheck check(inquiry.setup, {.meets_liveness = true});
  inquiry.read_end = inquiry.read(check);
  if (inquiry.read_end != ReadEnd::kComplete) return Finding::kUndecided;
  OrderOutcome outcome{check.Finish(), check.States()};
  const LivenessAnswer& answer = check.liveness();
  if (answer.finding == Finding::kFound) return inquiry.Decide(std::move(outcome));
  inquiry.refuter_work += answer.cuts;
  if (answer.finding == Finding::kRefuted) return ViolateLiveness(inquiry, answer.may_hold);
  CheckResult& result = inquiry.liveness_violation->result;
  if (answer.error) {
    VerdictBuilder::Fail(result, *answer.error, result.failed_at);
  } else if (std::optional<LimitReached>& limit = outcome.result.limit) {
    limit->cause = "the order found violates a liveness property, and other orders were not ruled out";
    if (answer.wide_property) {
      limit->cause += "; " + inquiry.setup.program->liveness[*answer.wide_property].name +
                      " reads a whole variable or has fairness; a property of the form \\A id \\in Ids : P(id) ~> Q(id)"
                      " or \\A id \\in Ids : <>[]P(id) is decided id by id";
    }
    VerdictBuilder::HitLimit(result, *limit, result.failed_at);
  } else {
    return inquiry.Decide(std::move(outcome));  // the trace has changed since the last reading
  }
  return inquiry.Decide(std::move(*inquiry.liveness_violation));
}

}  // namespace

const ScheduledSearch kLastStateRefutation = {PassKind::kRefuteByLastStates, MayRefuteByLastStates, RefuteByLastStates};
const ScheduledSearch kLiveOrderFinder = {PassKind::kFindLiveOrder, MayMeetLiveness, MeetLiveness};

}  // namespace kelpie::refine
