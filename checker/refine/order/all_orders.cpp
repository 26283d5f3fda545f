#include "checker/refine/order/all_orders.h"

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <utility>

#include "checker/refine/event_number.h"
#include "checker/refine/order/order_check.h"
#include "checker/refine/order/refuter.h"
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

std::uint64_t IndexOf(const CheckResult& result) { return result.failed_at ? result.failed_at->index : 0; }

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
    is_first_try_ = !budget.is_still_written;
    if (canonical && IsRejection(canonical->result)) {
      canonical->result.orders = OrderReport{.cuts = 0, .order = {}, .is_canonical = true};
      furthest_ = std::move(canonical);
      if (is_first_try_ && DecidesCanonical()) return Conclude();
    }
    while (true) {
      if (std::optional<OrderOutcome> outcome = FindOrder(); outcome || has_failed_) return outcome;
      if (!is_interrupted_ && furthest_ && !refutation_) Refute(UINT64_MAX);
      if (has_failed_) return std::nullopt;
      if (is_interrupted_ || IsFurthestRefuted() || !Widen()) return Conclude();
    }
  }

 private:
  // Most failing runs end here, after one more reading. A short trace is still searched for its largest cut.
  bool DecidesCanonical() {
    constexpr std::uint64_t kShortTraceMax = 150;  // items
    Refute(first_rejected_);
    has_failed_ = false;  // the search meets the error again, unless it decides before
    return IsFurthestRefuted() && read_item_count_ > kShortTraceMax && !setup_.budget.orders.keeps_order;
  }

  // Returns a result that needs no further pass.
  std::optional<OrderOutcome> FindOrder() {
    constexpr std::uint64_t kCutsOfFirstTry = 250'000;      // then the Refuter has its turn
    constexpr std::uint64_t kCutsAfterRefutation = 30'000;  // the search only improves the report
    OrderCheck::Options options{.window = window_};
    if (setup_.budget.orders.is_still_written) options.looks_from = first_rejected_;
    if (is_first_try_) options.cuts_max = refutation_ ? kCutsAfterRefutation : kCutsOfFirstTry;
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
      throw Disagreement("the search over orders found one after all had been refuted");
    if (!check->unproved()) return outcome;
    has_calls_ = check->has_calls();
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

  void Refute(std::uint64_t last_index) {
    const Explanation& suspect = furthest_->result.explanations.front();
    if (!may_refute_ && suspect.name == refuted_property_) return;
    Refuter::Options options{.window = window_, .suspect = &suspect};
    options.last_index = last_index;
    const bool has_abandoned = RunRefuter(options);
    if (!refutation_ && !has_failed_ && has_abandoned && suspect.check == Check::kInvariant) {
      options.checks_at_end = true;
      options.last_index = UINT64_MAX;
      RunRefuter(options);
    }
    may_refute_ = last_index != UINT64_MAX;
    refuted_property_ = suspect.name;
  }

  // Returns whether it has abandoned a part.
  bool RunRefuter(const Refuter::Options& options) {
    setup_.overtakings.clear();
    Refuter refuter(setup_, options);
    const ReadEnd end = read_(refuter);
    has_failed_ = end == ReadEnd::kFailed;
    if (end != ReadEnd::kComplete) return false;
    refutation_ = refuter.Finish();
    // A short trace is searched whole, and needs no proposal.
    if (!is_whole_ && last_ && !refuter.has_abandoned()) setup_.overtakings = refuter.TakeOvertakings();
    has_new_order_ = !setup_.overtakings.empty();
    has_late_race_ = refuter.has_late_race();
    refuter_work_ += refuter.work();
    read_item_count_ = refuter.reader().item_count();
    read_counts_ = {refuter.reader().seen_count(), refuter.reader().ignored_count()};
    return refuter.has_abandoned();
  }

  // Prepares the next try. False: there is none.
  bool Widen() {
    constexpr std::uint64_t kFactor = 8;
    const std::uint64_t window_max = setup_.budget.orders.events_max;
    const bool is_spent = last_->result.limit && last_->result.limit->is(LimitKind::kMaxCuts);
    if (is_whole_) return std::exchange(is_first_try_, false) && is_spent;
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
    if (window_ == window_max) return std::exchange(is_first_try_, false) && is_spent;
    window_ = window_ > window_max / kFactor ? window_max : window_ * kFactor;
    may_refute_ = may_refute_ || has_late_race_;
    is_first_try_ = false;
    return true;
  }

  OrderOutcome Conclude() {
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
  bool is_first_try_ = true;  // the search for an order gets only a part of its budget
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
