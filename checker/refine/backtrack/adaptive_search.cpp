#include "checker/refine/backtrack/adaptive_search.h"

#include <algorithm>
#include <string>
#include <utility>

#include "checker/refine/explain/branching.h"
#include "checker/refine/first_turn.h"
#include "checker/refine/furthest_line.h"
#include "checker/refine/time_limit.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

using Phase = SearchProgress::Phase;

namespace {

constexpr const char* kBacktrackLimitName = "max-backtrack";
constexpr std::uint64_t kStatesBeforeDirectedSearch = 10'000;

// Coverage and sensitivity are about all states, and effects would be repeated.
bool MeasuresAllStates(Stepper& stepper) {
  if (stepper.budget().strategy == Strategy::kFrontier) return true;  // `drive` asks once for each of its many runs
  return stepper.budget().is_sensitivity_wanted || stepper.evaluator().counts_truths() ||
         program::HasEffects(stepper.program());
}

bool ShowsWholeState(const observe::Observation& observation, std::size_t slot_count) {
  const auto pinned = observe::PinnedValues(observation.steps.back(), slot_count);
  return std::ranges::all_of(pinned, [](const auto& value) { return value.has_value(); });
}

}  // namespace

bool IsBacktrackLimit(const LimitReached& limit) { return limit.name == kBacktrackLimitName; }

AdaptiveSearch::AdaptiveSearch(Stepper& stepper, FrontierSearch& search)
    : stepper_(stepper),
      search_(search),
      budget_(stepper.budget()),
      measures_all_states_(MeasuresAllStates(stepper)),
      needs_all_states_(measures_all_states_ || !stepper.program().liveness.empty()),
      small_frontier_max_(budget_.strategy == Strategy::kDepthFirst ? 0
                          : needs_all_states_                       ? budget_.frontier_max
                                                                    : budget_.small_frontier_max) {}

Stepper& AdaptiveSearch::path_stepper() {
  if (!path_stepper_) {
    Budget budget = budget_;
    if (gives_up_early()) budget.orders.cuts_max = std::min(budget.orders.cuts_max, kStatesBeforeDirectedSearch);
    budget.frontier_max = std::max(budget.frontier_max, budget.orders.cuts_max / 10);  // successors of one state
    eval::EvalOptions options = stepper_.evaluator().options();
    options.print = nullptr;
    options.counts_truths = false;
    path_stepper_ = std::make_unique<Stepper>(stepper_.shared_program(), stepper_.constants(), std::move(budget),
                                              std::move(options), stepper_.guard_options());
  }
  return *path_stepper_;
}

void AdaptiveSearch::Advance(observe::Observation& observation, const EventReference& where) {
  if (budget_.progress != nullptr) {
    budget_.progress->set_event(where.index);
    budget_.progress->set_phase(path_ ? Phase::kBacktracking : Phase::kFrontier);
    if (!path_) budget_.progress->set_state_count(search_.frontier().size());
  }
  if (budget_.furthest != nullptr) budget_.furthest->Reach(where.index);
  if ((budget_.hidden.has_unbounded() || has_first_turn()) && observation.kind != trace::EventKind::kInit) {
    AdvanceOrHandOver(observation, where);
  } else if (budget_.strategy == Strategy::kFrontier || observation.kind == trace::EventKind::kInit) {
    search_.Advance(observation, where);
    if (is_final()) DescribeFrontierLimit(observation, where);
  } else if (path_ || PrefersPath(observation, where)) {
    AdvanceByPath(observation, where);
  } else if (!is_final() && !search_.TryAdvance(observation, where)) {
    is_overflow_known_ = true;
    AdvanceByPath(observation, where);
  }
}

// Without bounds and liveness properties, the directed search follows the small frontier in every check of a file.
bool AdaptiveSearch::has_first_turn() const {
  return budget_.first_turn != nullptr && !budget_.hidden.actions.empty() &&
         budget_.first_turn->stage == FirstTurn::Stage::kWaiting && budget_.strategy == Strategy::kAdaptive &&
         !measures_all_states_ && (needs_all_states_ || !budget_.hidden.has_unbounded());
}

// Without a bound, a depth-first search would never leave the first gap.
void AdaptiveSearch::AdvanceOrHandOver(observe::Observation& observation, const EventReference& where) {
  if (!search_.is_started()) search_.Start(observation, where);
  if (is_final()) return;
  const bool stays_small = (has_first_turn() || gives_up_early()) && !search_.is_sample();
  if (!stays_small || search_.width() <= budget_.small_frontier_max) {
    search_.set_closure_max(stays_small ? 2 * budget_.small_frontier_max : UINT64_MAX);
    const bool fits = search_.TryAdvance(observation, where);
    search_.set_closure_max(UINT64_MAX);
    if (fits) return;
  }
  if (has_first_turn()) budget_.first_turn->stage = FirstTurn::Stage::kRunning;
  needs_directed_search_ = true;
  LimitReached limit = FrontierLimit(budget_);
  if (budget_.hidden.has_unbounded()) {
    limit.cause =
        "hidden steps without a bound may lead to endless states, and only the check of a whole file, without "
        "Entities, can search among those; a bound or a HiddenStep can limit them";
  }
  search_.verdict().HitLimit(std::move(limit), where);
}

bool AdaptiveSearch::PrefersPath(const observe::Observation& observation, const EventReference& where) {
  if (!search_.is_started()) search_.Start(observation, where);
  const std::size_t width = needs_all_states_ ? search_.frontier().size() : search_.width();
  return width > small_frontier_max_ && !is_final() && !search_.is_sample();
}

void AdaptiveSearch::AdvanceByPath(const observe::Observation& observation, const EventReference& where) {
  if (budget_.progress != nullptr) budget_.progress->set_phase(Phase::kBacktracking);
  if (!std::ranges::all_of(observation.steps, &observe::ObservedStep::is_disjunct)) {  // no state helps
    RecordPath();
    FollowPath(0);
    observe::Observation rejected = observation;
    if (!is_final()) search_.Advance(rejected, where);
    return;
  }
  pending_.push_back({observation, where});
  // The FrontierSearch has a solver for infinite sets, so it gets a chance before all samples are tried.
  const bool stops_at_gap = !is_narrowed_ && !is_overflow_known_;
  PathSearch::Outcome outcome = path_ ? path_->Extend(stops_at_gap) : Restart(stops_at_gap);
  const bool follows_sample =
      outcome == PathSearch::Outcome::kFound && path_->gap() != nullptr && budget_.strategy == Strategy::kAdaptive;
  if (stops_at_gap && (outcome == PathSearch::Outcome::kIncomplete || follows_sample)) {
    RecordPath();
    if (FollowFrontier(0)) return;
    outcome = Restart(false);
  }
  if (outcome != PathSearch::Outcome::kFound) return Conclude(outcome);
  if (ShowsWholeState(observation, stepper_.program().spec->variables.size())) {
    RecordPath();
    FollowPath(0);
    is_narrowed_ = false;
  } else if (pending_.size() / 2 >= budget_.backtrack_max ||
             (pending_.size() > 1 &&
              path_->state_count() > search_.frontier().size() + path_stepper().budget().orders.cuts_max / 2)) {
    Shrink();
  }
}

PathSearch::Outcome AdaptiveSearch::Restart(bool stops_at_gap) {
  std::vector<eval::State> roots = StatesOf(search_.frontier());
  std::stable_partition(roots.begin(), roots.end(),
                        [&](const eval::State& root) { return !root_.empty() && eval::SameState(root, root_); });
  path_ = std::make_unique<PathSearch>(path_stepper(), pending_, roots);
  return path_->Extend(stops_at_gap);
}

// Hands over the older half of the events, and the others too if the frontier has become small again.
void AdaptiveSearch::Shrink() {
  if (!is_narrowed_) narrowing_cause_ = DescribeWidest();
  RecordPath();
  const std::size_t kept_count = pending_.size() / 2;
  constexpr std::uint64_t kWorkPerEvent = 8;
  const bool may_narrow_early = has_taken_shortcut_ != nullptr && !needs_all_states_;
  if (!FollowFrontier(kept_count, may_narrow_early ? kWorkPerEvent * (pending_.size() - kept_count) : UINT64_MAX)) {
    if (may_narrow_early && !is_narrowed_ && !is_overflow_known_) *has_taken_shortcut_ = is_narrowed_early_ = true;
    is_narrowed_ = true;
    FollowPath(kept_count);
  }
  while (!pending_.empty() && !is_final() &&
         (search_.frontier().size() <= small_frontier_max_ || search_.is_sample()) &&
         FollowFrontier(pending_.size() - 1)) {
  }
  if (pending_.empty() || is_final()) return;
  if (const PathSearch::Outcome outcome = Restart(false); outcome != PathSearch::Outcome::kFound) Conclude(outcome);
}

void AdaptiveSearch::RecordPath() {
  if (!path_) return;
  std::vector<eval::State> path = path_->Path();
  root_ = std::move(path.front());
  for (std::size_t i = 0; i < pending_.size(); ++i)
    pending_[i].after = i + 1 < path.size() ? std::move(path[i + 1]) : eval::State();
  path_.reset();
}

void AdaptiveSearch::FollowPath(std::size_t kept_count) {
  for (; pending_.size() > kept_count && !is_final(); pending_.pop_front()) {
    PendingEvent& event = pending_.front();
    has_followed_path_ = true;
    is_overflow_known_ = false;
    search_.Narrow(root_);
    search_.AdvanceTo(event.after, event.observation, event.where, WitnessKind::kStep, HiddenStepsBefore(event));
    root_ = std::move(event.after);
    if (is_final()) DescribeFrontierLimit(event.observation, event.where);
    if (search_.verdict().kind() == Verdict::kViolates) {
      search_.verdict().Contradict("the depth-first search found a path that is rejected at event " +
                                   std::to_string(event.where.index));
    }
  }
}

HiddenSteps::Use AdaptiveSearch::HiddenStepsBefore(const PendingEvent& event) {
  if (budget_.hidden.actions.empty() || needs_all_states_) return HiddenSteps::Use::kAny;
  if (!path_steps_) path_steps_ = std::make_unique<EventStepper>(path_stepper());
  const Frontier direct = path_steps_->After(root_, event.observation, event.where, HiddenSteps::Use::kNone);
  const auto is_next = [&](const Candidate& next) { return eval::SameState(next.state, event.after); };
  return std::ranges::any_of(direct, is_next) ? HiddenSteps::Use::kNone : HiddenSteps::Use::kAny;
}

bool AdaptiveSearch::FollowFrontier(std::size_t kept_count, std::uint64_t work_max) {
  if (is_narrowed_ || is_overflow_known_) return false;
  for (std::uint64_t work = 0; pending_.size() > kept_count && !is_final(); pending_.pop_front()) {
    work += search_.width();
    if (work > work_max && !search_.is_sample()) return false;
    PendingEvent& event = pending_.front();
    is_overflow_known_ = !search_.TryAdvance(event.observation, event.where);
    if (is_overflow_known_) return false;
    root_ = std::move(event.after);
  }
  return true;
}

// --- verdicts

std::optional<LimitReached> AdaptiveSearch::LimitOf(PathSearch::Outcome outcome) {
  std::optional<LimitReached> limit;
  const LimitReached* const gap = path_->gap();
  const bool is_spent = outcome == PathSearch::Outcome::kSpent || (gap != nullptr && gap->name == "max-frontier");
  if (is_spent) {
    limit = {"max-cuts", budget_.orders.cuts_max, "--max-cuts"};
    if (TimeLimit::IsReached(budget_.time_limit)) limit = budget_.time_limit->Describe();
  } else if (gap != nullptr) {
    return *gap;
  } else if (is_narrowed_) {
    limit = {kBacktrackLimitName, budget_.backtrack_max, "--max-backtrack"};
  }
  if (limit) limit->cause = is_spent ? DescribeWidest() : narrowing_cause_;
  return limit;
}

std::string AdaptiveSearch::DescribeWidest() {
  const PathSearch::Branching widest = path_->widest();
  const std::string text =
      DescribeBranching(path_stepper(), {*widest.state}, widest.event->observation, widest.event->where);
  return text.empty() ? DescribeCandidates(stepper_.program(), StatesOf(search_.frontier())) : text;
}

void AdaptiveSearch::Conclude(PathSearch::Outcome outcome) {
  constexpr std::size_t kExplainedMax = 64;
  const std::optional<LimitReached> limit = LimitOf(outcome);
  const eval::Status error = outcome == PathSearch::Outcome::kIncomplete ? path_->error() : std::nullopt;
  const std::vector<eval::State>& furthest = path_->furthest_states();
  const std::vector candidates(
      furthest.begin(), furthest.begin() + static_cast<std::ptrdiff_t>(std::min(furthest.size(), kExplainedMax)));
  // States that were dropped early come back in a second check, which explains a violation better.
  needs_directed_search_ =
      limit && !error && gives_up_early() && (limit->is(LimitKind::kMaxCuts) || (is_narrowed_ && !is_narrowed_early_));
  if (needs_directed_search_) {
    *has_taken_shortcut_ = true;
    if (const PendingEvent& last = pending_.back();
        budget_.furthest != nullptr && path_->Path().size() == pending_.size())
      budget_.furthest->OfferRejection(stepper_, candidates.front(), last.observation, last.where);
    return search_.verdict().HitLimit(*limit, pending_.back().where);
  }
  // The whole frontier gives the better explanation, and may decide what the limit on states has left open.
  const bool tries_frontier = outcome != PathSearch::Outcome::kRefuted || path_->FitsIn(budget_.frontier_max);
  RecordPath();
  if (tries_frontier && FollowFrontier(0)) return;
  const auto is_open = [](const PendingEvent& event) { return event.after.empty(); };
  FollowPath(static_cast<std::size_t>(std::ranges::count_if(pending_, is_open)));
  if (is_final()) return;
  if (error) return search_.verdict().Fail(*error, pending_.front().where);
  if (!limit) return Reject(candidates);
  // The path that got furthest shows why it ends.
  PendingEvent& event = pending_.front();
  search_.Narrow(root_);
  (void)search_.TryAdvance(event.observation, event.where);
  search_.verdict().HitLimitAfterRejection(*limit, event.where);
}

void AdaptiveSearch::Reject(const std::vector<eval::State>& candidates) {
  PendingEvent& event = pending_.front();
  is_rejected_by_path_ = true;
  search_.Narrow(root_);
  // The hidden steps of many candidates might overflow the frontier.
  if (budget_.hidden.actions.empty()) search_.AddCandidates(candidates);
  search_.Advance(event.observation, event.where);
  if (!is_final()) {
    search_.verdict().Contradict("the depth-first search found no path to event " + std::to_string(event.where.index) +
                                 ", and the frontier accepts it");
  }
}

void AdaptiveSearch::DescribeFrontierLimit(const observe::Observation& observation, const EventReference& where) {
  std::optional<LimitReached>& limit = search_.verdict().report().limit;
  if (!limit || !limit->is(LimitKind::kMaxFrontier)) return;
  const std::vector<eval::State> states = StatesOf(search_.frontier());
  if (observation.kind != trace::EventKind::kInit && states.size() <= budget_.frontier_max)
    limit->cause = DescribeBranching(path_stepper(), states, observation, where);
  if (limit->cause.empty()) limit->cause = DescribeCandidates(stepper_.program(), states);
}

void AdaptiveSearch::Finish() {
  if (budget_.furthest != nullptr) budget_.furthest->Reach(0);
  if (!is_final()) {
    RecordPath();
    // Only the frontier finds the fewest hidden steps, which is worth a little time.
    constexpr std::uint64_t kFewestWorkMax = 4'000;
    const bool seeks_fewest = !budget_.hidden.actions.empty() && budget_.strategy == Strategy::kAdaptive;
    if (!seeks_fewest || !FollowFrontier(0, kFewestWorkMax)) FollowPath(0);
  }
  search_.Finish();
  VerdictBuilder& verdict = search_.verdict();
  CheckResult& report = verdict.report();
  if (verdict.kind() != Verdict::kViolates) return;
  // Another path may satisfy the liveness property, and a repair may help in another state.
  if (has_followed_path_ && report.explanations.empty()) {
    verdict.LeaveUndecided(budget_.strategy == Strategy::kDepthFirst
                               ? LimitReached{"orders", 1, "a check without --depth-first"}
                               : FrontierLimit(budget_));
  }
  if (!is_rejected_by_path_) return;
  std::erase_if(report.repairs, [](const Repair& repair) { return !repair.helps; });
  verdict.Warn(trace::DoubtKind::kIncompleteReport,
               "many states explain the events before this one; none accepts it, and the report shows only some");
}

}  // namespace kelpie::refine
