#include "checker/refine/order/all_orders.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "checker/base/assert.h"
#include "checker/refine/abstract/abstract_refuter.h"
#include "checker/refine/event_number.h"
#include "checker/refine/first_turn.h"
#include "checker/refine/furthest_line.h"
#include "checker/refine/order/liveness/last_states.h"
#include "checker/refine/order/order_check.h"
#include "checker/refine/order/refute/refuter.h"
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

bool IsRejection(const CheckResult& result) {
  return result.verdict == Verdict::kViolates && !result.explanations.empty();
}

class AllOrders {
 public:
  AllOrders(OrderSetup setup, const ReadTrace& read, const OrderThresholds& thresholds)
      : shared_setup_(std::make_shared<OrderSetup>(std::move(setup))),
        setup_(*shared_setup_),
        read_(read),
        thresholds_(thresholds) {
    KELPIE_ASSERT(thresholds.growth > 1 && thresholds.first_stall_max > 0 && setup_.window > 0,
                  "each retry has more effort than the round before");
    setup_.sweep_stall = thresholds.sweep_stall;
    // A trace that is still written is worth waiting for only once.
    const std::uint64_t window_max = setup_.budget.orders.events_max;
    window_ = is_still_written() ? window_max : std::min(setup_.window, window_max);
    stall_max_ = is_still_written() ? CutBudget::kUnlimited : thresholds.first_stall_max;
  }

  std::optional<OrderOutcome> Run(std::optional<OrderOutcome> canonical) {
    if (canonical) first_rejected_ = FirstUnexplained(canonical->result);
    if (setup_.budget.furthest != nullptr) setup_.budget.furthest->Reach(0);
    if (canonical) Record(canonical->result);
    has_overflowed_ = canonical && !IsRejection(canonical->result)
                          ? setup_.budget.hidden.has_unbounded() || HasTooManyStates(canonical->result)
                          : !canonical && setup_.budget.hidden.has_unbounded();
    if (canonical && IsRejection(canonical->result)) {
      canonical->result.orders = OrderReport{.cuts = 0, .order = {}, .is_canonical = true};
      canonical->result.orders->reached_count = canonical->result.event_count;
      furthest_ = std::move(canonical);
    }
    if (is_first_turn()) TakeFirstTurn();
    while (!is_first_turn() && RunRound()) {
      const std::optional<Retry> retry = PrepareRetry();
      if (!retry) break;
      schedule_.retries.push_back(*retry);
    }
    if (has_failed_) return std::nullopt;
    OrderOutcome outcome = final_ ? std::move(*final_) : Conclude();
    outcome.schedule = std::move(schedule_);
    return outcome;
  }

 private:
  struct Pass {
    PassKind kind;
    bool (AllOrders::*applies)() const;
    Finding (AllOrders::*run)();
  };

  [[nodiscard]] bool is_first_turn() const {
    return setup_.budget.first_turn != nullptr && setup_.budget.first_turn->stage == FirstTurn::Stage::kRunning;
  }

  // The walk replays the behavior against the bounds and all properties. The proof holds for any bounds.
  void TakeFirstTurn() {
    if (!setup_.budget.hidden.has_unbounded()) turn_begin_ns_ = eval::WorkMeter::ns();
    schedule_.passes.push_back({PassKind::kFindHiddenSteps, FindHiddenSteps()});
    if (!final_ && MayRefuteByAbstraction())
      schedule_.passes.push_back({PassKind::kRefuteByAbstraction, RefuteByAbstraction()});
    // The next check may prove an earlier event.
    if (!is_overdue() && !IsFurthestRefuted()) refutation_.reset();
  }

  // Returns whether another round may change the result.
  bool RunRound() {
    static constexpr std::array kPasses = {
        Pass{PassKind::kFindHiddenSteps, &AllOrders::MayFindHiddenSteps, &AllOrders::FindHiddenSteps},
        Pass{PassKind::kRefuteByAbstraction, &AllOrders::MayRefuteByAbstraction, &AllOrders::RefuteByAbstraction},
        Pass{PassKind::kFindHiddenSteps, &AllOrders::MayFindHiddenStepsAgain, &AllOrders::FindHiddenSteps},
        Pass{PassKind::kRefuteCanonical, &AllOrders::MayRefuteCanonical, &AllOrders::RefuteCanonical},
        Pass{PassKind::kFindOrder, &AllOrders::MayFindOrder, &AllOrders::FindOrder},
        Pass{PassKind::kRefuteByLastStates, &AllOrders::MayRefuteByLastStates, &AllOrders::RefuteByLastStates},
        Pass{PassKind::kFindLiveOrder, &AllOrders::is_liveness_open, &AllOrders::FindLiveOrder},
        Pass{PassKind::kRefuteWithAllGuards, &AllOrders::MayRefuteWithAllGuards, &AllOrders::RefuteWithAllGuards},
        Pass{PassKind::kRefuteLocally, &AllOrders::MayRefuteLocally, &AllOrders::RefuteLocally},
        Pass{PassKind::kFindHiddenSteps, &AllOrders::MayFindHiddenSteps, &AllOrders::FindHiddenSteps},
        Pass{PassKind::kRefuteByAbstraction, &AllOrders::MayRefuteByAbstraction, &AllOrders::RefuteByAbstraction},
        Pass{PassKind::kFindHiddenSteps, &AllOrders::MayFindHiddenStepsAgain, &AllOrders::FindHiddenSteps},
    };
    for (const Pass& pass : kPasses) {
      if (!(this->*pass.applies)()) continue;
      schedule_.passes.push_back({pass.kind, (this->*pass.run)()});
      if (has_failed_ || is_interrupted_ || IsDecided()) return false;
    }
    return !is_overdue();
  }

  [[nodiscard]] bool IsDecided() const {
    if (abstraction_ == Finding::kRefuted && !MayFindHiddenStepsAgain()) return true;
    return final_ || (IsFurthestRefuted() && (last_ || !ReportNeedsSearch()));
  }

  // Whether a trace is still searched once for its largest cut after the canonical order's rejection was proved.
  [[nodiscard]] bool ReportNeedsSearch() const {
    // Only the search shows whether the event just waits for another one of the same time.
    const std::optional<EventReference>& rejected = furthest_->result.failed_at;
    const bool is_observation = rejected && rejected->kind == trace::EventKind::kObserve;
    const bool may_wait = setup_.header.clock_error_ns && (suspect().check == Check::kGuard || is_observation);
    return may_wait || read_item_count_ <= thresholds_.short_trace_max || setup_.budget.orders.keeps_order;
  }

  // --- finding an order

  [[nodiscard]] bool MayFindHiddenSteps() const {
    return has_overflowed_ && directed_count_ == 0 && !refutation_ && !is_liveness_open() && !is_overdue() &&
           !setup_.budget.hidden.actions.empty();
  }

  // The first search gives up early, because a proof often costs less than the rest of it.
  [[nodiscard]] bool MayFindHiddenStepsAgain() const {
    return directed_count_ == 1 && directed_ && directed_->limit &&
           (directed_->limit->is(LimitKind::kMaxCuts) || directed_->limit->is(LimitKind::kHidden)) &&
           !IsFurthestRefuted() && !is_overdue() && !is_still_written();
  }

  Finding FindHiddenSteps() {
    constexpr std::uint64_t kFirstShare = 20;  // of --max-cuts
    const bool is_brief = directed_count_++ == 0 && !is_still_written();
    const std::uint64_t stall_max = is_brief ? setup_.budget.orders.cuts_max / kFirstShare : CutBudget::kUnlimited;
    std::optional<OrderOutcome> exhaustive = last_;  // the retries depend on how that search has ended
    const bool was_whole = is_whole_;
    const Finding finding = FindOrderWith(
        {.window = window_, .stall_max = stall_max, .is_directed = true, .turn_begin_ns = turn_begin_ns_});
    if (last_ && !final_) directed_ = last_->result;
    if (exhaustive && !exhaustive->is_directed) {
      last_ = std::move(exhaustive);
      is_whole_ = was_whole;
    }
    return finding;
  }

  [[nodiscard]] bool MayFindOrder() const { return !last_ || !is_overdue(); }

  Finding FindOrder() {
    const Finding finding = FindOrderWith({.window = window_, .stall_max = stall_max_});
    has_overflowed_ = has_overflowed_ || (last_ && HasTooManyStates(last_->result));
    return finding;
  }

  Finding FindOrderWith(OrderCheck::Options options) {
    const std::uint64_t window_max = setup_.budget.orders.events_max;
    if (is_still_written()) options.looks_from = first_rejected_;
    auto check = std::make_shared<OrderCheck>(setup_, options);
    ReadEnd end = read_(*check);
    // A violation stands if the events before the damage prove it.
    if (end == ReadEnd::kFailed && !options.looks_from && !check->has_moved()) {
      options.stall_max = CutBudget::kUnlimited;
      options.looks_from = first_rejected_;
      check = std::make_shared<OrderCheck>(setup_, options);
      end = read_(*check);
    }
    has_failed_ = end == ReadEnd::kFailed;
    is_interrupted_ = end == ReadEnd::kInterrupted;
    if (has_failed_) return Finding::kUndecided;
    OrderOutcome outcome{check->Finish(), check->States()};
    outcome.is_directed = options.is_directed;
    outcome.add_repairs = [setup = shared_setup_, check](CheckResult& result) { check->AddRepairs(result); };
    if (refutation_ && (outcome.result.verdict == Verdict::kConforms || check->is_liveness_open()))
      VerdictBuilder::Contradict(outcome.result, "the search over orders found one after all had been refuted");
    if (outcome.result.orders) outcome.result.orders->is_of_first_search = !last_;
    Record(check->unproved() ? *check->unproved() : outcome.result);
    if (options.is_directed && NeedsWholeRun(*check, outcome.result) && options.window < window_max) {
      options.window = window_max;
      return FindOrderWith(options);
    }
    // A walk that overflows shows less than the directed search did, and a refuter may still decide.
    if (!check->unproved() && directed_ && outcome.result.verdict == Verdict::kInconclusive) return Finding::kUndecided;
    if (!check->unproved()) return Decide(std::move(outcome));
    has_calls_ = check->has_calls();
    if (!options.is_directed) splits_hidden_ = check->splits_hidden();
    is_whole_ = !check->has_moved();
    CheckResult unproved = *check->unproved();
    if (unproved.orders) unproved.orders->is_of_first_search = !last_;
    if (setup_.budget.orders.is_first_search_enough)
      return Decide({std::move(unproved), std::move(outcome.states), nullptr, {}, outcome.is_directed});
    if (check->is_liveness_open() && !refutation_) {
      furthest_.reset();
      liveness_violation_ = {unproved, outcome.states, outcome.add_repairs};
      is_closed_ = check->is_closed();
    }
    if (IsRejection(unproved) && (!furthest_ || IsFurther(unproved)))
      furthest_ = {unproved, outcome.states, outcome.add_repairs, {}, outcome.is_directed};
    last_ = std::move(outcome);
    return Finding::kUndecided;
  }

  // Only a directed search that holds the whole run can go back to the gap in which an obligation was missed.
  [[nodiscard]] bool NeedsWholeRun(const OrderCheck& check, const CheckResult& result) const {
    const auto violated =
        std::ranges::find(result.liveness, liveness::LivenessStatus::kViolated, &liveness::PropertyProgress::status);
    return violated != result.liveness.end() && check.has_moved() && check.is_closed() && !is_interrupted_ &&
           !is_overdue();
  }

  // Takes a result that no further pass would change.
  Finding Decide(OrderOutcome outcome) {
    const Verdict verdict = outcome.result.verdict;
    final_ = std::move(outcome);
    if (verdict == Verdict::kConforms) return Finding::kFound;
    return verdict == Verdict::kViolates ? Finding::kRefuted : Finding::kUndecided;
  }

  [[nodiscard]] bool IsFurther(const CheckResult& result) const {
    const bool is_refuted = refutation_ && refutation_->event && refutation_->event->index == FirstUnexplained(result);
    return is_refuted || (!IsFurthestRefuted() && FirstUnexplained(result) >= FirstUnexplained(furthest_->result));
  }

  // --- liveness

  [[nodiscard]] bool is_liveness_open() const { return liveness_violation_.has_value(); }

  [[nodiscard]] bool MayRefuteByLastStates() const {
    return is_liveness_open() && is_closed_ && setup_.budget.hidden.actions.empty();
  }

  Finding RefuteByLastStates() {
    const std::uint64_t window_max = setup_.budget.orders.events_max;
    for (const std::uint64_t window : {window_, window_max}) {
      Refuter refuter(setup_, {.window = window,
                               .relaxation = {.checks_at_end = true},
                               .cuts_max = thresholds_.refuter_share * stall_max_});
      if (!RunRefuter(refuter)) break;
      if (std::exchange(refutation_, std::nullopt))
        VerdictBuilder::Contradict(last_->result, "the Refuter has refuted all orders after one was found");
      const std::vector<bool> may_hold = FindPossibleProperties(setup_, refuter);
      if (!std::ranges::all_of(may_hold, std::identity())) return ViolateLiveness(may_hold);
      if (!refuter.has_late_race() || window == window_max) break;
    }
    return Finding::kUndecided;
  }

  Finding FindLiveOrder() {
    OrderCheck check(setup_, {.meets_liveness = true});
    const ReadEnd end = read_(check);
    has_failed_ = end == ReadEnd::kFailed;
    is_interrupted_ = end == ReadEnd::kInterrupted;
    if (end != ReadEnd::kComplete) return Finding::kUndecided;
    OrderOutcome outcome{check.Finish(), check.States()};
    const LivenessAnswer& answer = check.liveness();
    if (answer.finding == Finding::kFound) return Decide(std::move(outcome));
    refuter_work_ += answer.cuts;
    if (answer.finding == Finding::kRefuted) return ViolateLiveness(answer.may_hold);
    CheckResult& result = liveness_violation_->result;
    if (answer.error) {
      VerdictBuilder::Fail(result, *answer.error, result.failed_at);
    } else if (std::optional<LimitReached>& limit = outcome.result.limit) {
      limit->cause = "the order found violates a liveness property, and other orders were not ruled out";
      if (answer.wide_property) {
        limit->cause +=
            "; " + setup_.program->liveness[*answer.wide_property].name +
            " reads a whole variable or has fairness; a property of the form \\A id \\in Ids : P(id) ~> Q(id)"
            " or \\A id \\in Ids : <>[]P(id) is decided id by id";
      }
      VerdictBuilder::HitLimit(result, *limit, result.failed_at);
    } else {
      return Decide(std::move(outcome));  // the trace has changed since the last reading
    }
    return Decide(std::move(*liveness_violation_));
  }

  // No order satisfies all properties, and the report shows the one that was found. `may_hold`: by property.
  Finding ViolateLiveness(const std::vector<bool>& may_hold) {
    CheckResult& result = liveness_violation_->result;
    KELPIE_ASSERT(result.liveness.size() == may_hold.size(), "the report lists every liveness property");
    result.orders->cuts += refuter_work_;
    for (std::size_t i = 0; i < may_hold.size(); ++i) {
      const liveness::PropertyProgress& property = result.liveness[i];
      if (!may_hold[i] || property.status != liveness::LivenessStatus::kViolated) continue;
      result.AddDoubt({trace::DoubtKind::kIncompleteReport,
                       "another order may satisfy " + property.name + ", but none satisfies all liveness properties"});
    }
    return Decide(std::move(*liveness_violation_));
  }

  // --- refuting all orders

  [[nodiscard]] bool IsFurthestRefuted() const {
    KELPIE_ASSERT(!refutation_ || furthest_, "a refutation has a rejection that explains it");
    return refutation_ && (!refutation_->event || refutation_->event->index == FirstUnexplained(furthest_->result));
  }

  [[nodiscard]] bool is_refuting_over() const { return refutation_ || has_failed_ || is_overdue(); }
  [[nodiscard]] bool is_overdue() const { return TimeLimit::IsReached(setup_.budget.time_limit); }
  [[nodiscard]] bool is_still_written() const { return setup_.budget.orders.is_still_written; }
  [[nodiscard]] bool is_search_spent() const {
    return last_->result.limit && last_->result.limit->is(LimitKind::kMaxCuts);
  }
  [[nodiscard]] const Explanation& suspect() const { return furthest_->result.explanations.front(); }
  [[nodiscard]] Finding RefuterFinding() const { return refutation_ ? Finding::kRefuted : Finding::kUndecided; }

  [[nodiscard]] Refuter::Options RefuterOptions(std::uint64_t last_index) const {
    return {.window = window_,
            .relaxation = {.suspect = &suspect(), .splits_hidden = splits_hidden_},
            .last_index = last_index,
            .cuts_max = thresholds_.refuter_share * stall_max_};
  }

  [[nodiscard]] bool MayRefuteCanonical() const {
    return furthest_ && !last_ && !is_still_written() && !setup_.budget.orders.is_first_search_enough;
  }

  // Reads the trace only as far as the rejected event needs.
  // Most races are between near items. A narrow window then finds the same, reads less beyond the rejected event, and
  // stays in the processor's cache. False: the whole window may find more.
  bool TryNarrowWindow() {
    constexpr std::uint64_t kNarrowWindow = 256;
    if (window_ <= kNarrowWindow || splits_hidden_) return false;
    Refuter::Options options = RefuterOptions(first_rejected_);
    options.window = kNarrowWindow;
    options.is_trial = true;
    Refuter refuter(setup_, options);
    const std::uint64_t earlier_work = refuter_work_;
    const bool was_spent = is_refuter_spent_;
    if (!RunRefuter(refuter) || refutation_ || !(refuter.has_late_race() || refuter.has_abandoned())) return true;
    refuter_work_ = earlier_work;
    is_refuter_spent_ = was_spent;
    return false;
  }

  Finding RefuteCanonical() {
    if (!TryNarrowWindow()) RefuteUpTo(first_rejected_);
    if (MayRefuteLocally()) RefuteLocally();
    has_failed_ = false;  // the search meets the error again, unless it decides before
    return RefuterFinding();
  }

  [[nodiscard]] bool MayRefuteWithAllGuards() const {
    return furthest_ && !refutation_ && (may_refute_ || !tried_properties_.contains(suspect().name));
  }

  Finding RefuteWithAllGuards() {
    RefuteUpTo(UINT64_MAX);
    return RefuterFinding();
  }

  void RefuteUpTo(std::uint64_t last_index) {
    if (std::exchange(may_refute_, last_index != UINT64_MAX)) tried_properties_.clear();
    tried_properties_.insert(suspect().name);
    Refuter::Options options = RefuterOptions(last_index);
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
    if (is_refuting_over() || !has_abandoned_ || suspect().check != Check::kInvariant) return;
    options.relaxation.checks_at_end = true;
    options.last_index = UINT64_MAX;
    run();
  }

  // All that the result of a local refutation depends on.
  using LocalAttempt = std::tuple<std::uint64_t, std::uint64_t, std::uint64_t, bool>;
  [[nodiscard]] LocalAttempt NextLocalAttempt() const {
    return {FirstUnexplained(furthest_->result), stall_max_, window_, is_surveyed_};
  }

  [[nodiscard]] bool MayRefuteLocally() const {
    return has_abandoned_ && !is_refuting_over() && (setup_.budget.hidden.actions.empty() || splits_hidden_) &&
           local_attempt_ != NextLocalAttempt();
  }

  Finding RefuteLocally() {
    local_attempt_ = NextLocalAttempt();
    const std::uint64_t focus = FirstUnexplained(furthest_->result);
    Refuter::Options options = RefuterOptions(focus);
    options.relaxation.focus = focus;
    options.cuts_max = thresholds_.local_share * stall_max_;
    for (const std::uint64_t radius : thresholds_.radii) {
      options.relaxation.radius = radius;
      Refuter refuter(setup_, options);
      if (!RunRefuter(refuter) || is_refuting_over() || !refuter.has_reached_focus() || radius >= focus) break;
    }
    return RefuterFinding();
  }

  [[nodiscard]] bool MayRefuteByAbstraction() const {
    return directed_ && !abstraction_ && furthest_ && !is_refuting_over() && !is_still_written();
  }

  Finding RefuteByAbstraction() {
    AbstractRefuter refuter(
        setup_, turn_begin_ns_ ? FirstTurn::PatienceNs(*turn_begin_ns_, eval::WorkMeter::ns()) : UINT64_MAX / 2);
    const ReadEnd end = read_(refuter);
    has_failed_ = end == ReadEnd::kFailed;
    const std::optional<EventReference> event = end == ReadEnd::kComplete ? refuter.Finish() : std::nullopt;
    if (event) refutation_ = {event};
    refuter_work_ += refuter.cut_count();
    return *(abstraction_ = RefuterFinding());
  }

  // Returns whether the trace could be read.
  bool RunRefuter(Refuter& refuter) {
    KELPIE_ASSERT(!refutation_, "no pass replaces a refutation");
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

  // --- retries

  // Lets the next passes go on for longer where they get no further. Nothing: that would not help.
  std::optional<Retry> LengthenStall() {
    if (stall_max_ == CutBudget::kUnlimited || (!is_search_spent() && !is_refuter_spent_)) return std::nullopt;
    const bool is_first = stall_max_ == thresholds_.first_stall_max;
    // After a refutation the search only improves the report.
    if (refutation_ && !is_first) return std::nullopt;
    may_refute_ = std::exchange(is_refuter_spent_, false) || may_refute_;
    stall_max_ = is_first ? thresholds_.growth * stall_max_ : CutBudget::kUnlimited;
    return Retry::kLongerStall;
  }

  // Nothing: another round would end as this one did.
  std::optional<Retry> PrepareRetry() {
    KELPIE_ASSERT(last_.has_value(), "every round that does not decide has searched for an order");
    const std::uint64_t window_max = setup_.budget.orders.events_max;
    if (is_whole_) return LengthenStall();
    if (std::exchange(has_new_order_, false)) return Retry::kProposedOrder;
    if (has_calls_ && !is_still_written() && !std::exchange(is_surveyed_, true)) {
      CallSurvey survey;
      if (read_(survey) == ReadEnd::kComplete) setup_.unanswered_calls = survey.Finish();
      if (!setup_.unanswered_calls.empty()) {
        setup_.overtakings.clear();  // the items get other numbers
        may_refute_ = true;
        return Retry::kUnansweredCalls;
      }
    }
    if (window_ == window_max) return LengthenStall();
    window_ = window_ > window_max / thresholds_.growth ? window_max : window_ * thresholds_.growth;
    may_refute_ = may_refute_ || has_late_race_;
    LengthenStall();
    return Retry::kWiderWindow;
  }

  // --- the result, if no pass has a final one

  [[nodiscard]] std::string DescribeLaterRefutation() const {
    if (!refutation_->event)
      return "another order may get past this event, but all end in a state that breaks " + suspect().name;
    const EventReference& event = *refutation_->event;
    if (abstraction_ != Finding::kRefuted)
      return "another order may get past this event, but none gets past event " + EventNumber(event);
    return "other hidden steps may get past this event, but none get past event " + EventNumber(event) +
           " in any order";
  }

  // Other limits, such as that of the window, name an event that the search need not have come to.
  void Record(const CheckResult& result) const {
    const bool is_reached = result.verdict == Verdict::kViolates || !result.explanations.empty() ||
                            (result.limit && (HasTooManyStates(result) || is_overdue()));
    if (setup_.budget.furthest != nullptr && is_reached) setup_.budget.furthest->Offer(result);
  }

  OrderOutcome Conclude() {
    KELPIE_ASSERT(last_ || refutation_, "the trace was searched or refuted");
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
      if (!IsFurthestRefuted() || !refutation_->event) {
        result.AddDoubt(trace::Doubt(trace::DoubtKind::kIncompleteReport, DescribeLaterRefutation())
                            .WithKey(std::string(kFirstSuspectKey)));
      }
      return std::move(*furthest_);
    }
    if (!last_->result.limit) return std::move(*last_);
    if (directed_ && directed_->limit && HasTooManyStates(last_->result) &&
        FirstUnexplained(*directed_) >= FirstUnexplained(result) && !is_overdue())
      last_->result.limit = directed_->limit;
    result.orders->cuts = std::max(last_->result.orders->cuts, directed_ ? directed_->orders->cuts : 0);
    VerdictBuilder::HitLimit(result, *last_->result.limit, result.failed_at);
    return std::move(*furthest_);
  }

  std::shared_ptr<OrderSetup> shared_setup_;  // OrderOutcome::add_repairs keeps it
  OrderSetup& setup_;
  const ReadTrace& read_;
  const OrderThresholds& thresholds_;
  Schedule schedule_;
  std::uint64_t first_rejected_ = 0;  // by the canonical order
  std::uint64_t window_ = 0;
  std::uint64_t stall_max_ = 0;
  bool splits_hidden_ = false;
  bool has_failed_ = false;
  bool is_interrupted_ = false;
  bool has_calls_ = false;
  bool is_surveyed_ = false;

  std::optional<OrderOutcome> final_;
  std::optional<OrderOutcome> last_;                // of the last search for an order
  bool is_whole_ = false;                           // that search had the whole trace in its window
  std::optional<OrderOutcome> furthest_;            // a violation that is not proved by itself
  std::optional<OrderOutcome> liveness_violation_;  // an order of all events that violates a liveness property
  bool is_closed_ = false;                          // with `liveness_violation_`: the run has ended

  bool has_overflowed_ = false;                 // a search has met too many states
  std::optional<std::uint64_t> turn_begin_ns_;  // of a first turn with bounds
  int directed_count_ = 0;                      // of the searches so far
  std::optional<CheckResult> directed_;         // where the directed search has ended

  std::optional<Refuter::Refutation> refutation_;
  bool may_refute_ = true;  // another pass of the Refuter may have another result
  // Since `may_refute_` was last set. Two suspects can propose each other's orders, so each gets only one pass.
  std::set<std::string> tried_properties_;
  bool has_abandoned_ = false;  // with all guards it has left a part undecided
  bool is_refuter_spent_ = false;
  LocalAttempt local_attempt_;  // the last one
  std::optional<Finding> abstraction_;  // what the AbstractRefuter has found; one pass is enough
  bool has_late_race_ = false;
  bool has_new_order_ = false;  // no search has tried its overtakings yet
  std::uint64_t refuter_work_ = 0;
  std::uint64_t read_item_count_ = 0;
  std::pair<std::uint64_t, std::uint64_t> read_counts_;  // events that it saw, and ignored
};

}  // namespace

std::optional<OrderOutcome> CheckAllOrders(OrderSetup setup, const ReadTrace& read,
                                           std::optional<OrderOutcome> canonical, const OrderThresholds& thresholds) {
  return AllOrders(std::move(setup), read, thresholds).Run(std::move(canonical));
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
