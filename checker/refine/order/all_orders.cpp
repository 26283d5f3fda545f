#include "checker/refine/order/all_orders.h"

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <utility>

#include "checker/refine/event_number.h"
#include "checker/refine/order/merged_refuter.h"
#include "checker/refine/order/order_check.h"
#include "checker/refine/order/refuter.h"
#include "checker/refine/verdict_builder.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

namespace {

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

// The first event that the result's order does not get past.
std::uint64_t IndexOf(const CheckResult& result) {
  if (result.orders && result.orders->waiting_event != 0) return result.orders->waiting_event;
  return result.failed_at ? result.failed_at->index : 0;
}

bool IsRejection(const CheckResult& result) {
  return result.verdict == Verdict::kViolates && !result.explanations.empty();
}

class AllOrders {
 public:
  AllOrders(OrderSetup setup, const ReadTrace& read)
      : shared_setup_(std::make_shared<OrderSetup>(std::move(setup))), setup_(*shared_setup_), read_(read) {}

  std::optional<OrderOutcome> Run(std::optional<OrderOutcome> canonical) {
    const OrderBudget& budget = setup_.budget.orders;
    if (canonical) first_rejected_ = IndexOf(canonical->result);
    // A trace that is still written is worth waiting for only once.
    window_ = budget.is_still_written ? budget.events_max : std::min(setup_.window, budget.events_max);
    if (budget.is_still_written) stall_max_ = CutBudget::kUnlimited;
    if (canonical && IsRejection(canonical->result)) {
      canonical->result.orders = OrderReport{.cuts = 0, .order = {}, .is_canonical = true};
      canonical->result.orders->reached_count = canonical->result.event_count;
      furthest_ = std::move(canonical);
      if (!budget.is_still_written && DecidesCanonical()) return Conclude();
    }
    while (true) {
      if (std::optional<OrderOutcome> outcome = FindOrder(); outcome || has_failed_) return outcome;
      if (!is_interrupted_ && furthest_ && !refutation_) Refute(UINT64_MAX);
      if (!is_interrupted_ && furthest_) RefuteByMerging();
      if (has_failed_) return std::nullopt;
      if (is_interrupted_ || is_overdue() || IsFurthestRefuted() || !Widen()) return Conclude();
    }
  }

 private:
  static constexpr std::uint64_t kFirstStallMax = 30'000;  // cuts without progress; then the Refuter has its turn
  static constexpr std::uint64_t kGrowth = 8;

  // Most failing runs end here, after one more reading. A short trace is still searched for its largest cut.
  bool DecidesCanonical() {
    constexpr std::uint64_t kShortTraceMax = 150;  // items
    Refute(first_rejected_);
    has_failed_ = false;  // the search meets the error again, unless it decides before
    // Only the search shows whether the event just waits for another one of the same time.
    const bool may_wait = setup_.header.clock_error_ns && furthest_->result.explanations.front().check == Check::kGuard;
    return IsFurthestRefuted() && !may_wait && read_item_count_ > kShortTraceMax && !setup_.budget.orders.keeps_order;
  }

  // Returns a result that needs no further pass.
  std::optional<OrderOutcome> FindOrder() {
    OrderCheck::Options options{.window = window_, .stall_max = stall_max_};
    if (setup_.budget.orders.is_still_written) options.looks_from = first_rejected_;
    auto check = std::make_shared<OrderCheck>(setup_, options);
    ReadEnd end = read_(*check);
    // A violation stands if the events before the damage prove it.
    if (end == ReadEnd::kFailed && !options.looks_from && !check->has_moved()) {
      check =
          std::make_shared<OrderCheck>(setup_, OrderCheck::Options{.window = window_, .looks_from = first_rejected_});
      end = read_(*check);
    }
    has_failed_ = end == ReadEnd::kFailed;
    is_interrupted_ = end == ReadEnd::kInterrupted;
    if (has_failed_) return std::nullopt;
    OrderOutcome outcome{check->Finish(), check->States()};
    outcome.add_repairs = [setup = shared_setup_, check](CheckResult& result) { check->AddRepairs(result); };
    if (refutation_ && outcome.result.verdict == Verdict::kConforms)
      VerdictBuilder::Contradict(outcome.result, "the search over orders found one after all had been refuted");
    if (!check->unproved()) return outcome;
    has_calls_ = check->has_calls();
    splits_hidden_ = check->splits_hidden();
    is_whole_ = !check->has_moved();
    const CheckResult& unproved = *check->unproved();
    if (IsRejection(unproved) && (!furthest_ || IsFurther(unproved)))
      furthest_ = {unproved, outcome.states, outcome.add_repairs};
    last_ = std::move(outcome);
    return std::nullopt;
  }

  [[nodiscard]] bool IsFurther(const CheckResult& result) const {
    const bool is_refuted = refutation_ && refutation_->event && refutation_->event->index == IndexOf(result);
    return is_refuted || (!IsFurthestRefuted() && IndexOf(result) >= IndexOf(furthest_->result));
  }

  [[nodiscard]] bool IsFurthestRefuted() const {
    return refutation_ && (!refutation_->event || refutation_->event->index == IndexOf(furthest_->result));
  }

  [[nodiscard]] bool is_refuting_over() const { return refutation_ || has_failed_ || is_overdue(); }
  [[nodiscard]] bool is_overdue() const { return TimeLimit::IsReached(setup_.budget.time_limit); }

  void Refute(std::uint64_t last_index) {
    const Explanation& suspect = furthest_->result.explanations.front();
    Refuter::Options options{
        .window = window_, .relaxation = {.suspect = &suspect}, .last_index = last_index, .cuts_max = 4 * stall_max_};
    options.relaxation.splits_hidden = splits_hidden_;
    if (may_refute_ || suspect.name != refuted_property_) {
      may_refute_ = last_index != UINT64_MAX;
      refuted_property_ = suspect.name;
      RefuteWithAllGuards(options);
    }
    if (has_abandoned_ && (setup_.budget.hidden.actions.empty() || splits_hidden_)) RefuteLocally(options);
  }

  void RefuteByMerging() {
    const std::uint64_t focus = IndexOf(furthest_->result);
    const bool is_spent = last_->result.limit && last_->result.limit->is(LimitKind::kMaxCuts);
    if (is_refuting_over() || !is_spent || setup_.budget.orders.is_still_written ||
        furthest_->result.explanations.front().check > Check::kEffect || std::exchange(merged_focus_, focus) == focus)
      return;
    MergedRefuter refuter(setup_, focus);
    const ReadEnd end = read_(refuter);
    has_failed_ = end == ReadEnd::kFailed;
    if (const std::optional<EventReference> event = end == ReadEnd::kComplete ? refuter.Finish() : std::nullopt) {
      refutation_ = {event};
      setup_.refuted_event = event->index;
    }
    refuter_work_ += refuter.work();
  }

  void RefuteWithAllGuards(Refuter::Options options) {
    const auto run = [&] {
      setup_.overtakings.clear();
      Refuter refuter(setup_, options);
      if (!RunRefuter(refuter)) return false;
      // A short trace is searched whole, and needs no proposal.
      if (!is_whole_ && last_ && !refuter.has_abandoned()) setup_.overtakings = refuter.TakeOvertakings();
      has_new_order_ = !setup_.overtakings.empty();
      has_late_race_ = refuter.has_late_race();
      return refuter.has_abandoned();
    };
    has_abandoned_ = run();
    // The violation may rest on the bound of a hidden action.
    if (std::exchange(options.relaxation.splits_hidden, false) && !is_refuting_over()) run();
    if (is_refuting_over() || !has_abandoned_ || options.relaxation.suspect->check != Check::kInvariant) return;
    options.relaxation.checks_at_end = true;
    options.last_index = UINT64_MAX;
    run();
  }

  void RefuteLocally(Refuter::Options options) {
    options.relaxation.focus = options.last_index = IndexOf(furthest_->result);
    const std::tuple attempt(options.last_index, stall_max_, window_, is_surveyed_);
    if (std::exchange(local_attempt_, attempt) == attempt) return;
    for (const std::uint64_t radius : {0U, 8U, 32U, 128U, 512U}) {
      if (is_refuting_over()) return;
      options.relaxation.radius = radius;
      Refuter refuter(setup_, options);
      if (!RunRefuter(refuter) || !refuter.has_reached_focus() || radius >= options.last_index) return;
    }
  }

  // Returns whether the trace could be read.
  bool RunRefuter(Refuter& refuter) {
    const ReadEnd end = read_(refuter);
    has_failed_ = end == ReadEnd::kFailed;
    if (end != ReadEnd::kComplete) return false;
    refutation_ = refuter.Finish();
    is_refuter_spent_ = is_refuter_spent_ || refuter.is_spent();
    refuter_work_ += refuter.work();
    read_item_count_ = refuter.reader().item_count();
    read_counts_ = {refuter.reader().seen_count(), refuter.reader().ignored_count()};
    return true;
  }

  // Lets the next passes go on for longer where they get no further. False: that changes nothing.
  bool Persist() {
    const bool is_spent = last_->result.limit && last_->result.limit->is(LimitKind::kMaxCuts);
    if (stall_max_ == CutBudget::kUnlimited || (!is_spent && !is_refuter_spent_)) return false;
    // After a refutation the search only improves the report.
    if (refutation_ && stall_max_ > kFirstStallMax) return false;
    may_refute_ = std::exchange(is_refuter_spent_, false) || may_refute_;
    stall_max_ = stall_max_ == kFirstStallMax ? kGrowth * stall_max_ : CutBudget::kUnlimited;
    return true;
  }

  // Prepares the next try. False: there is none.
  bool Widen() {
    const std::uint64_t window_max = setup_.budget.orders.events_max;
    if (is_whole_) return Persist();
    if (std::exchange(has_new_order_, false)) return true;
    if (has_calls_ && !setup_.budget.orders.is_still_written && !std::exchange(is_surveyed_, true)) {
      CallSurvey survey;
      if (read_(survey) == ReadEnd::kComplete) setup_.unanswered_calls = survey.Finish();
      if (!setup_.unanswered_calls.empty()) {
        setup_.overtakings.clear();  // the items get other numbers
        may_refute_ = true;
        return true;
      }
    }
    if (window_ == window_max) return Persist();
    window_ = window_ > window_max / kGrowth ? window_max : window_ * kGrowth;
    may_refute_ = may_refute_ || has_late_race_;
    Persist();
    return true;
  }

  OrderOutcome Conclude() {
    if (is_overdue() && last_ && last_->result.limit) {
      LimitReached limit = setup_.budget.time_limit->Describe();
      limit.cause = last_->result.limit->cause;
      last_->result.limit = std::move(limit);
    }
    if (!furthest_) return std::move(*last_);
    CheckResult& result = furthest_->result;
    result.orders->cuts += refuter_work_;
    if (refutation_) {
      if (result.orders->is_canonical) std::tie(result.event_count, result.ignored_count) = read_counts_;
      if (!IsFurthestRefuted()) {
        const EventReference& event = *refutation_->event;
        result.AddDoubt(
            {trace::DoubtKind::kIncompleteReport,
             "another order may get past this event, but none gets past event " + EventNumber(event.index, event.id)});
      } else if (!refutation_->event) {
        result.AddDoubt({trace::DoubtKind::kIncompleteReport,
                         "another order may get past this event, but all end in a state that breaks " +
                             result.explanations.front().name});
      }
      return std::move(*furthest_);
    }
    if (!last_->result.limit) return std::move(*last_);
    result.orders->cuts = last_->result.orders->cuts;
    VerdictBuilder::HitLimit(result, *last_->result.limit, result.failed_at);
    return std::move(*furthest_);
  }

  std::shared_ptr<OrderSetup> shared_setup_;  // OrderOutcome::add_repairs keeps it
  OrderSetup& setup_;
  const ReadTrace& read_;
  std::uint64_t first_rejected_ = 0;  // by the canonical order
  std::uint64_t window_ = 0;
  std::uint64_t stall_max_ = kFirstStallMax;
  bool splits_hidden_ = false;
  bool has_failed_ = false;
  bool is_interrupted_ = false;
  bool has_calls_ = false;
  bool is_surveyed_ = false;

  std::optional<OrderOutcome> last_;      // of the last search for an order
  bool is_whole_ = false;                 // that search had the whole trace in its window
  std::optional<OrderOutcome> furthest_;  // a violation that is not proved by itself

  std::optional<Refuter::Refutation> refutation_;
  bool may_refute_ = true;        // another pass of the Refuter may have another result
  std::string refuted_property_;  // that the last one checked
  bool has_abandoned_ = false;    // with all guards it has left a part undecided
  bool is_refuter_spent_ = false;
  std::tuple<std::uint64_t, std::uint64_t, std::uint64_t, bool> local_attempt_;  // what the last local one depended on
  std::uint64_t merged_focus_ = 0;
  bool has_late_race_ = false;
  bool has_new_order_ = false;  // no search has tried its overtakings yet
  std::uint64_t refuter_work_ = 0;
  std::uint64_t read_item_count_ = 0;
  std::pair<std::uint64_t, std::uint64_t> read_counts_;  // events that it saw, and ignored
};

}  // namespace

std::optional<OrderOutcome> CheckAllOrders(OrderSetup setup, const ReadTrace& read,
                                           std::optional<OrderOutcome> canonical) {
  return AllOrders(std::move(setup), read).Run(std::move(canonical));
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
  OrderOutcome outcome = CheckAllOrders(std::move(setup), read).value();
  if (outcome.result.verdict == Verdict::kViolates) outcome.add_repairs(outcome.result);
  return std::move(outcome.result);
}

}  // namespace kelpie::refine
