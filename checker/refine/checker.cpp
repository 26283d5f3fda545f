#include "checker/refine/checker.h"

#include <utility>

#include "checker/observe/state_terms.h"
#include "checker/refine/backtrack/adaptive_search.h"
#include "checker/refine/frontier_search.h"
#include "checker/refine/order/order_items.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

namespace {

bool HasBranches(const observe::EventTerms& terms) {
  return terms.steps.size() == 1 && terms.steps.front()->branches() != nullptr;
}

}  // namespace

Checker::Checker(std::shared_ptr<const program::Program> program, const trace::Header& header,
                 eval::ConstantValues constants, Budget budget, eval::EvalOptions options, GuardOptions guards)
    : stepper_(std::make_unique<Stepper>(program, std::move(constants), std::move(budget), std::move(options), guards)),
      observer_(std::move(program), header, &stepper_->evaluator()),
      search_(std::make_unique<FrontierSearch>(*stepper_, observer_.claimed_spec())),
      adaptive_(std::make_unique<AdaptiveSearch>(*stepper_, *search_)) {}

Checker::~Checker() = default;

bool Checker::Feed(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms) {
  if (is_final()) {
    LookAhead(event, where, terms);
  } else {
    FeedEvent(event, where, terms);
    std::optional<EventReference>& failed_at = search_->verdict().report().failed_at;
    // Of a line with branches the search has named the action.
    if (failed_at && failed_at->index == where.index && !HasBranches(terms)) DescribeClaim(event, *failed_at);
  }
  return wants_more();
}

void Checker::FeedEvent(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms) {
  FrontierSearch& search = *search_;
  VerdictBuilder& verdict = search.verdict();
  search.NoteEvent(event, where, false, false);
  needs_orders_ = IsBeyondOneOrder(event, observer_.claimed_spec());
  if (needs_orders_) return verdict.HitLimit({"orders", 0, "a file in place of -"}, where);
  if (auto bad = observer_.Observe(event, terms, observation_)) return verdict.RejectInput(std::move(*bad), where);
  if (!observation_.is_seen) {
    ++verdict.report().ignored_count;
  } else {
    ++verdict.report().event_count;
    adaptive_->Advance(observation_, where);
    if (stepper_->is_interrupted() && (!verdict.is_final() || verdict.kind() == Verdict::kInconclusive))
      verdict.HitLimit({"interrupted", where.index - 1, "the same command"}, where);
  }
  if (!verdict.is_final()) search.NoteCut(where.id);
}

void Checker::LookAhead(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms) {
  if (!wants_more()) return;
  observe::Observation observation;
  if (observer_.Observe(event, terms, observation)) return search_->history().StopLookAhead();
  search_->history().LookAhead(std::move(observation), where);
}

CheckResult Checker::Finish() {
  adaptive_->Finish();
  return search_->verdict().Build();
}

void Checker::AllowEarlyNarrowing(bool& has_narrowed) { adaptive_->AllowEarlyNarrowing(has_narrowed); }
bool Checker::is_final() const { return search_->verdict().is_final(); }
bool Checker::wants_more() const { return !is_final() || search_->history().wants_look_ahead(); }
std::vector<eval::State> Checker::States() const { return StatesOf(search_->frontier()); }
Checkpoint Checker::Remember() const { return search_->Save(); }
void Checker::GoOnFrom(Checkpoint known) { search_->Restore(std::move(known)); }
std::uint64_t Checker::event_count() const { return search_->verdict().report().event_count; }
std::uint64_t Checker::asked_count() const { return stepper_->evaluator().asked_count(); }

void Checker::DescribeClaim(const trace::Event& event, EventReference& where) const {
  refine::DescribeClaim(stepper_->program(), observer_.claimed_spec(), event, where);
}

std::string WhyNotRemembered(const program::Program& program, const Budget& budget) {
  if (!program.liveness.empty()) return "the liveness property " + program.liveness.front().name;
  if (budget.is_witness_wanted) return "--witness";
  return budget.is_sensitivity_wanted ? "--sensitivity" : "";
}

}  // namespace kelpie::refine
