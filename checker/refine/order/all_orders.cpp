#include "checker/refine/order/all_orders.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "checker/base/assert.h"
#include "checker/eval/work_meter.h"
#include "checker/refine/first_turn.h"
#include "checker/refine/furthest_line.h"
#include "checker/refine/order/order_problem.h"
#include "checker/refine/order/round/scheduled_search.h"

namespace kelpie::refine {

namespace {

// One round. Each search runs if it is due, until the trace is decided.
constexpr std::array kRound = {
    // First, if the hidden steps are known to be too many to list. The proof lies between a brief and a long search.
    &kHiddenStepFinder,
    &kAbstractRefutation,
    &kHiddenStepFinder,
    // A proof of the canonical order's rejection reads least of the trace.
    &kCanonicalRefutation,
    &kOrderFinder,
    // If that order violates only a liveness property.
    &kLastStateRefutation,
    &kLiveOrderFinder,
    // If it ends at an event.
    &kGuardedRefutation,
    &kLocalRefutation,
    &kMergingRefutation,
    // If it has met too many hidden steps.
    &kHiddenStepFinder,
    &kAbstractRefutation,
    &kHiddenStepFinder,
};

// Finds OrderSetup::unanswered_calls.
class CallSurvey : public OrderPass {
 public:
  bool Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& /*terms*/,
            const std::string& /*group*/) override {
    if (event.kind == trace::EventKind::kCall) open_[event.operation] = where.index;
    if (event.kind != trace::EventKind::kReturn) return true;
    // A mapping may read the fields of a return, whatever its outcome.
    const auto call = open_.extract(event.operation);
    if (call && event.outcome == trace::Outcome::kUnknown && !read_operation()) unanswered_.insert(call.mapped());
    return true;
  }

  std::set<std::uint64_t> Finish() {
    for (const auto& [operation, index] : open_) unanswered_.insert(index);
    return std::move(unanswered_);
  }

 private:
  std::map<std::string, std::uint64_t> open_;
  std::set<std::uint64_t> unanswered_;
};

Effort FirstEffort(const Inquiry& inquiry) {
  const std::uint64_t window_max = inquiry.setup.budget.orders.events_max;
  // A trace that is still written is worth waiting for only once.
  if (inquiry.is_still_written()) return {.window = window_max, .stall_max = CutBudget::kUnlimited};
  return {.window = std::min(inquiry.setup.window, window_max), .stall_max = inquiry.thresholds.first_stall_max};
}

// --- one round

void RunScheduled(const ScheduledSearch& search, Inquiry& inquiry, const Effort& effort) {
  const Finding finding = search.run(inquiry, effort);
  inquiry.schedule.passes.push_back({search.kind, finding});
}

// Whether a trace is still searched once for its largest cut after the canonical order's rejection was proved.
bool ReportNeedsSearch(const Inquiry& inquiry) {
  // Only the search shows whether the event just waits for another one of the same time.
  const std::optional<EventReference>& rejected = inquiry.furthest->result.failed_at;
  const bool is_observation = rejected && rejected->kind == trace::EventKind::kObserve;
  const bool may_wait =
      inquiry.setup.header.clock_error_ns && (inquiry.suspect().check == Check::kGuard || is_observation);
  return may_wait || inquiry.refuter_notes.item_count <= inquiry.thresholds.short_trace_max ||
         inquiry.setup.budget.orders.keeps_order;
}

bool IsInquiryOver(const Inquiry& inquiry, const Effort& effort) {
  if (inquiry.read_end != ReadEnd::kComplete || inquiry.decision) return true;
  // After a proof of a later event, only the long directed search may bring the report nearer to it.
  if (inquiry.CountPasses(PassKind::kRefuteByAbstraction, Finding::kRefuted) > 0 &&
      !kHiddenStepFinder.is_due(inquiry, effort))
    return true;
  return inquiry.IsFurthestRefuted() && (inquiry.last || !ReportNeedsSearch(inquiry));
}

// Returns whether another round may change the result.
bool RunRound(Inquiry& inquiry, const Effort& effort) {
  for (const ScheduledSearch* const search : kRound) {
    if (!search->is_due(inquiry, effort)) continue;
    RunScheduled(*search, inquiry, effort);
    if (IsInquiryOver(inquiry, effort)) return false;
  }
  return !inquiry.is_overdue();
}

// The walk replays the behavior against the bounds and all properties. The proof holds for any bounds.
void TakeFirstTurn(Inquiry& inquiry, Effort effort) {
  if (!inquiry.setup.budget.hidden.has_unbounded()) effort.turn_begin_ns = eval::WorkMeter::ns();
  RunScheduled(kHiddenStepFinder, inquiry, effort);
  if (!inquiry.decision && kAbstractRefutation.is_due(inquiry, effort))
    RunScheduled(kAbstractRefutation, inquiry, effort);
  // The next check may prove an earlier event.
  if (!inquiry.is_overdue() && !inquiry.IsFurthestRefuted()) inquiry.refutation.reset();
}

// --- retries

// Lets the next searches go on for longer where they get no further. Nothing: that would not help.
std::optional<Retry> LengthenStall(Inquiry& inquiry, Effort& effort) {
  RefuterNotes& notes = inquiry.refuter_notes;
  if (effort.stall_max == CutBudget::kUnlimited || (!inquiry.is_search_spent() && !notes.is_spent)) return std::nullopt;
  const bool is_first = effort.stall_max == inquiry.thresholds.first_stall_max;
  // After a refutation the search only improves the report.
  if (inquiry.refutation && !is_first) return std::nullopt;
  if (std::exchange(notes.is_spent, false)) notes.tried_properties.clear();
  effort.stall_max = is_first ? inquiry.thresholds.growth * effort.stall_max : CutBudget::kUnlimited;
  return Retry::kLongerStall;
}

// Nothing: another round would end as this one did.
std::optional<Retry> PrepareRetry(Inquiry& inquiry, Effort& effort) {
  KELPIE_ASSERT(inquiry.last.has_value(), "every round that does not decide has searched for an order");
  OrderSetup& setup = inquiry.setup;
  RefuterNotes& notes = inquiry.refuter_notes;
  if (inquiry.finder_notes.is_whole) return LengthenStall(inquiry, effort);
  if (std::exchange(notes.has_new_order, false)) return Retry::kProposedOrder;
  if (inquiry.finder_notes.has_calls && !inquiry.is_still_written() && !std::exchange(effort.is_surveyed, true)) {
    CallSurvey survey;
    if (inquiry.read(survey) == ReadEnd::kComplete) setup.unanswered_calls = survey.Finish();
    if (!setup.unanswered_calls.empty()) {
      setup.overtakings.clear();  // the items get other numbers
      notes.tried_properties.clear();
      return Retry::kUnansweredCalls;
    }
  }
  const std::uint64_t window_max = setup.budget.orders.events_max;
  const std::uint64_t growth = inquiry.thresholds.growth;
  if (effort.window == window_max) return LengthenStall(inquiry, effort);
  effort.window = effort.window > window_max / growth ? window_max : effort.window * growth;
  if (notes.has_late_race) notes.tried_properties.clear();
  LengthenStall(inquiry, effort);
  return Retry::kWiderWindow;
}

void RunRounds(Inquiry& inquiry, Effort effort) {
  while (RunRound(inquiry, effort)) {
    const std::optional<Retry> retry = PrepareRetry(inquiry, effort);
    if (!retry) return;
    inquiry.schedule.retries.push_back(*retry);
  }
}

}  // namespace

std::optional<OrderOutcome> CheckAllOrders(OrderSetup setup, const ReadTrace& read,
                                           std::optional<OrderOutcome> canonical, const OrderThresholds& thresholds) {
  KELPIE_ASSERT(thresholds.growth > 1 && thresholds.first_stall_max > 0 && setup.window > 0,
                "each retry has more effort than the round before");
  Inquiry inquiry(std::move(setup), read, thresholds);
  const Budget& budget = inquiry.setup.budget;
  if (budget.furthest != nullptr) budget.furthest->Reach(0);
  if (canonical) {
    inquiry.first_rejected = FirstUnexplained(canonical->result);
    inquiry.OfferFurthestLine(canonical->result);
  }
  if (canonical && IsRejection(canonical->result)) {
    canonical->result.orders = OrderReport{.cuts = 0, .order = {}, .is_canonical = true};
    canonical->result.orders->reached_count = canonical->result.event_count;
    inquiry.furthest = std::move(canonical);
  } else {
    inquiry.finder_notes.has_overflowed =
        budget.hidden.has_unbounded() || (canonical && HasTooManyStates(canonical->result));
  }
  if (budget.first_turn != nullptr && budget.first_turn->stage == FirstTurn::Stage::kRunning) {
    TakeFirstTurn(inquiry, FirstEffort(inquiry));
  } else {
    RunRounds(inquiry, FirstEffort(inquiry));
  }
  if (inquiry.read_end == ReadEnd::kFailed) return std::nullopt;
  OrderOutcome outcome = inquiry.Conclude();
  outcome.schedule = std::move(inquiry.schedule);
  return outcome;
}

CheckResult CheckAllOrders(OrderSetup setup, const std::vector<trace::Event>& events,
                           const std::vector<bool>& is_kept) {
  const ReadTrace read = [&](OrderPass& pass) {
    EventReference where;
    for (std::size_t i = 0; i < events.size(); ++i) {
      where.id = events[i].id;
      where.index = i + 1;
      if (is_kept[i] && !pass.Feed(events[i], where, {}, "")) break;
    }
    return ReadEnd::kComplete;
  };
  setup.budget.finds_writers = false;
  OrderOutcome outcome = CheckAllOrders(std::move(setup), read).value();
  if (outcome.result.verdict == Verdict::kViolates) outcome.add_repairs(outcome.result);
  return std::move(outcome.result);
}

}  // namespace kelpie::refine
