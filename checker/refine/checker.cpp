#include "checker/refine/checker.h"

#include <algorithm>
#include <utility>

#include "checker/base/assert.h"
#include "checker/eval/work_meter.h"
#include "checker/observe/exchange.h"
#include "checker/observe/state_terms.h"
#include "checker/refine/backtrack/adaptive_search.h"
#include "checker/refine/frontier_search.h"
#include "checker/refine/order/item_reader.h"
#include "checker/refine/rejected_input.h"
#include "checker/refine/stepper.h"
#include "checker/refine/time_limit.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::refine {

namespace {

bool HasBranches(const observe::EventTerms& terms) {
  return terms.steps.size() == 1 && terms.steps.front()->branches() != nullptr;
}

}  // namespace

Checker::Checker(std::shared_ptr<const program::Program> program, const trace::Header& header,
                 eval::ConstantValues constants, Budget budget, eval::EvalOptions options, GuardOptions guards)
    : Checker(std::make_shared<Stepper>(std::move(program), std::move(constants), std::move(budget), std::move(options),
                                        guards),
              header) {}

Checker::Checker(std::shared_ptr<Stepper> stepper, const trace::Header& header)
    : stepper_(std::move(stepper)),
      observer_(stepper_->shared_program(), header, &stepper_->evaluator()),
      search_(std::make_unique<FrontierSearch>(*stepper_, observer_.claimed_spec())),
      adaptive_(std::make_unique<AdaptiveSearch>(*stepper_, *search_)) {
  observer_.AllowRejectedInputs();
  search_->ExpectNodes(header);
}

Checker::~Checker() = default;

bool Checker::Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms) {
  if (is_final()) {
    LookAhead(event, where, terms);
  } else {
    FeedEvent(event, where, terms);
    std::optional<EventReference>& failed_at = search_->verdict().report().failed_at;
    if (failed_at) last_where_ = where;
    // Of a line with branches the search has named the action.
    if (failed_at && failed_at->index == where.index && !HasBranches(terms)) DescribeClaim(event, *failed_at);
  }
  return wants_more();
}

void Checker::FeedEvent(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms) {
  FrontierSearch& search = *search_;
  VerdictBuilder& verdict = search.verdict();
  if (const TimeLimit* const limit = stepper_->budget().time_limit; TimeLimit::IsReached(limit))
    return verdict.HitLimit(limit->Describe(), where);
  eval::WorkMeter::Count(eval::Work::kEvent);
  search.NoteEvent(event, where, event.has_input());
  needs_orders_ = IsBeyondOneOrder(event, observer_.claimed_spec());
  if (needs_orders_) return verdict.HitLimit({"orders", 0, "a file in place of -"}, where);
  if (auto bad = observer_.Observe(event, terms, observation_)) return verdict.RejectInput(std::move(*bad), where);
  if (!observation_.is_seen) {
    ++verdict.report().ignored_count;
  } else {
    ++verdict.report().event_count;
    if (event.has_input()) [[unlikely]] {
      AdvanceByExchange(event, where);
    } else {
      adaptive_->Advance(observation_, where);
    }
    needs_orders_ = adaptive_->needs_directed_search();
    if (stepper_->is_interrupted() && (!verdict.is_final() || verdict.kind() == Verdict::kInconclusive))
      verdict.HitLimit({"interrupted", where.index - 1, "the same command"}, where);
  }
  if (!verdict.is_final()) search.NoteCut(where.id);
}

// A refusal is about all candidates, so a trace with inputs is never searched depth first.
void Checker::AdvanceByExchange(const trace::Event& event, const EventReference& where) {
  VerdictBuilder& verdict = search_->verdict();
  const observe::ObservedStep& input = observer_.rejected_input();
  if (observe::HasSystemDied(event)) return verdict.Violate(ExplainDeath(stepper_->program(), input), where);
  const bool is_refused = event.outcome == trace::Outcome::kRefused;
  if (adaptive_->has_left_frontier()) {
    if (is_refused) return verdict.HitLimit(FrontierLimit(stepper_->budget()), where);
    return adaptive_->Advance(observation_, where);
  }
  search_->Advance(observation_, where);
  if (is_refused && !verdict.is_final()) search_->RefuseInput(input, where);
}

bool Checker::EndRun() {
  if (!is_final()) search_->FinishConforming();
  return !is_final();
}

void Checker::BeginRun() {
  KELPIE_ASSERT(stepper_->budget().strategy == Strategy::kFrontier, "only the frontier has no pending events");
  constexpr std::size_t kWarningsMax = 20;  // each run may repeat them, with other event numbers
  CheckResult earlier = std::move(search_->verdict().report());
  adaptive_.reset();
  search_ = std::make_unique<FrontierSearch>(*stepper_, observer_.claimed_spec(), search_->TakeTotals());
  adaptive_ = std::make_unique<AdaptiveSearch>(*stepper_, *search_);
  CheckResult& report = search_->verdict().report();
  report.event_count = earlier.event_count;
  report.ignored_count = earlier.ignored_count;
  report.frontier_max = earlier.frontier_max;
  report.is_complete = earlier.is_complete;
  for (trace::Doubt& doubt : earlier.doubts) {
    if (report.doubts.size() < kWarningsMax || !doubt.is_note) report.AddDoubt(std::move(doubt));
  }
}

void Checker::LookAhead(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms) {
  if (!wants_more()) return;
  observe::Observation observation;
  if (observe::IsInputRejected(event) || observer_.Observe(event, terms, observation))
    return search_->history().StopLookAhead();
  search_->history().LookAhead(std::move(observation), where);
}

CheckResult Checker::Finish() {
  adaptive_->Finish();
  return search_->verdict().Build();
}

void Checker::AllowEarlyNarrowing(bool& has_narrowed) { adaptive_->AllowShortcuts(has_narrowed); }
void Checker::DeferRepairs() { search_->DeferRepairs(); }

void Checker::AddRepairs(CheckResult& result) {
  search_->AddRepairs(result);
  if (adaptive_->is_rejected_by_path()) std::erase_if(result.repairs, [](const Repair& one) { return !one.helps; });
}

void Checker::KeepBlameWindow() { search_->history().KeepBlameWindow(); }

std::optional<CheckResult> Checker::ExplainWithSteps(std::uint64_t step_count_max) {
  const History& history = search_->history();
  const std::optional<EventReference>& failed_at = search_->verdict().report().failed_at;
  if (!history.blame_window() || adaptive_->has_left_frontier() || !failed_at || failed_at->index != last_where_.index)
    return std::nullopt;
  return history.blame_window()->Replay(*stepper_, history.recent(), observation_, last_where_, step_count_max);
}

bool Checker::is_final() const { return search_->verdict().is_final(); }
bool Checker::wants_more() const { return !is_final() || search_->history().wants_look_ahead(); }
std::vector<eval::State> Checker::States() const { return StatesOf(search_->frontier()); }
bool Checker::HasAllStates(bool may_solve) {
  if (may_solve && !is_final()) search_->CompleteSample();
  const auto is_error = [](const trace::Doubt& one) {
    return trace::FindDoubtKind(one.code) == trace::DoubtKind::kBranchError;
  };
  VerdictBuilder& verdict = search_->verdict();
  return !search_->is_sample() && !verdict.incomplete() && std::ranges::none_of(verdict.report().doubts, is_error);
}

bool Checker::can_list_states() const {
  return !search_->frontier().empty() && !search_->is_sample() && !adaptive_->has_left_frontier();
}

Checkpoint Checker::Remember() const { return search_->Save(); }
const InvariantSet& Checker::untested_invariants() const { return search_->vacuity().untested(); }
void Checker::GoOnFrom(Checkpoint known) { search_->Restore(std::move(known)); }
std::uint64_t Checker::event_count() const { return search_->verdict().report().event_count; }
std::uint64_t Checker::asked_count() const { return stepper_->evaluator().asked_count(); }

void Checker::DescribeClaim(const trace::Event& event, EventReference& where) const {
  if (observe::IsInputRejected(event)) {
    const trace::Event request{.claims = {observe::RequestedClaim(event.input)}};
    if (!request.claims.front().action.empty())
      return refine::DescribeClaim(stepper_->program(), observer_.claimed_spec(), request, where);
  }
  refine::DescribeClaim(stepper_->program(), observer_.claimed_spec(), event, where);
}

std::string WhyNotRemembered(const program::Program& program, const Budget& budget) {
  if (!program.liveness.empty()) return "the liveness property " + program.liveness.front().name;
  if (budget.is_witness_wanted) return "--witness";
  return budget.is_sensitivity_wanted ? "--sensitivity" : "";
}

}  // namespace kelpie::refine
