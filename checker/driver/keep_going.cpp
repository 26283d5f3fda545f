#include "checker/driver/keep_going.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

#include "checker/driver/driven/driven_run.h"
#include "checker/driver/entity_options.h"
#include "checker/driver/events_around.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/input/search_history.h"
#include "checker/driver/log/mapped_lines.h"
#include "checker/driver/log/unknown_lines.h"
#include "checker/driver/pass/audits.h"
#include "checker/driver/pass/canonical_pass.h"
#include "checker/driver/pass/pass_basis.h"
#include "checker/driver/repeat/repeated_check.h"
#include "checker/eval/work_limit.h"
#include "checker/observe/exchange.h"
#include "checker/refine/order/item_reader.h"
#include "checker/refine/recovery/recovering_search.h"
#include "checker/refine/time_limit.h"
#include "checker/report/divergences.h"
#include "checker/report/entity_causes.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

constexpr const char* kSeveralOrders =
    "the lines have several possible orders; `clock_error` in LogFields orders them by their time stamps, and "
    "--assume-order checks only one";

using refine::RecoveryStop;
using report::Divergences;

RecoveryStop StopForOperations(const refine::EventReference& where) {
  return {RecoveryStop::kOperations, "the trace has calls and returns, refused inputs or lost events", where};
}

CheckOptions OptionsForDivergences(const CheckOptions& given) {
  constexpr std::uint64_t kKeptSteps = 256;  // for the writers that the examples name
  CheckOptions options = ForVerdictOnly(given);
  options.with_coverage = given.with_coverage;
  options.budget.kept_steps_min = kKeptSteps;
  return options;
}

// One more pass over the trace, for one specification.
class DivergencePass {
 public:
  DivergencePass(const TraceInput& first, const report::CheckCase& proved, Divergences& found)
      : input_(first.corrected_reading(), OptionsForDivergences(first.options()), {.is_corrected = true}),
        events_(input_.Open()),
        accepted_(first.options().entities.get()),
        proved_(proved),
        found_(found) {}

  void Run(std::size_t index) {
    for (const std::string& file : input_.spec_files()) sides_.push_back(input_.LoadSide(file));
    if (!events_ || index >= sides_.size() || !sides_[index].checker) {
      found_.stop = {RecoveryStop::kInput, "the trace or its specification has changed during the check"};
      return;
    }
    side_ = &sides_[index];
    WatchSlowFormulas(*side_);
    GoOnPastUnknownLines(*side_, input_.path(), input_.options());
    if (input_.options().requires_end) events_->TrackEnd(StepTestOf(sides_));
    order_ = std::make_unique<OrderEvidence>(*events_, input_.options());
    const eval::WorkLimit::Stop stop(refine::TimeLimit::StopOf(input_.options().budget.time_limit));
    const refine::SplitProgram split = refine::SplitFormulas(*side_->loaded.program);
    side_->c.program = split.program;  // the explanations name its expressions
    const SearchSettings& settings = side_->search;
    refine::Budget budget = settings.budget;
    budget.finds_former_titles = false;
    refine::Stepper stepper(split.program, side_->constants, budget, settings.eval, settings.guards);
    const auto clock_error_ns = found_.has_one_order ? std::nullopt : events_->merged().header().clock_error_ns;
    refine::RecoveringSearch search(stepper, split, input_.header(), clock_error_ns, ProvedIndex(),
                                    {[this](const refine::CheckResult& finding) { return Add(finding); },
                                     [this](const refine::CheckResult& finding) { return IsKnown(finding); }});
    Read(search);
    side_->c.result = search.Finish();
    side_->c.result.way = nullptr;  // its claims point into the search
    found_.counts = search.counts();
    if (search.stop()) found_.stop = search.stop();
  }

  // The result without the rejected lines, with the audits of a pass. Requires: Run has come to the end of the trace.
  [[nodiscard]] report::CheckCase Conclude() {
    using trace::DoubtKind;
    report::CheckCase& c = side_->c;
    // These may be about guessed states.
    for (const DoubtKind kind : {DoubtKind::kBranchError, DoubtKind::kSpecBreaksProperty}) TakeDoubt(c.result, kind);
    side_->CloseMapping(true);
    Audited audited{input_, *events_, sides_, *side_, c, std::nullopt, order_.get(), /*has_seen_all=*/true};
    RunAudits(Engine::Kind::kWholeLog, AuditStage::kModel, audited);
    AuditInputOfWholeLog(audited);
    const trace::Doubts doubts = c.result.doubts;
    for (const trace::Doubt& doubt : proved_.result.doubts) {
      if (std::ranges::count(doubts, doubt.code, &trace::Doubt::code) == 0) c.result.AddDoubt(doubt);
    }
    c.owed_since = OwedEvents(*side_, *events_);
    c.reading = proved_.reading;
    c.unseen_specs = proved_.unseen_specs;
    if (Conforms(c.result)) c.basis = BasisOfPass(input_, events_->merged(), report::Basis::Order::kLogged);
    return std::move(c);
  }

  // The result of a later cause, with the counts of the whole pass.
  [[nodiscard]] report::CheckCase FailWith(report::CheckCase c) const {
    const refine::CheckResult& whole = side_->c.result;
    c.result.spec = whole.spec;
    c.result.event_count = whole.event_count;
    c.result.ignored_count = whole.ignored_count;
    c.result.coverage = whole.coverage;
    c.result.vacuity = whole.vacuity;
    c.result.SetDoubts(proved_.result.doubts);
    c.reading = proved_.reading;
    return c;
  }

  [[nodiscard]] const SpecSide* side() const { return side_; }

 private:
  [[nodiscard]] std::uint64_t ProvedIndex() const {
    const refine::CheckResult& result = proved_.result;
    return Violates(result) && result.failed_at ? result.failed_at->index : 0;
  }

  void Read(refine::RecoveringSearch& search) {
    const refine::Budget& budget = input_.options().budget;
    const std::string spec = observe::ClaimedSpec(*side_->loaded.program, input_.header());
    const refine::EventReference& where = events_->where();
    const auto feed = [&](const trace::Event& event, const observe::EventTerms& terms) {
      if (refine::IsBeyondOneOrder(event, spec) || observe::IsInputRejected(event)) {
        found_.stop = StopForOperations(where);
      } else {
        search.Feed(event, where, terms);
        if (search.stop()) found_.stop = search.stop();
      }
    };
    for (const trace::Event* event = events_->Next(); event != nullptr; event = events_->Next()) {
      order_->Note(events_->written());
      if (budget.progress != nullptr) budget.progress->set_event(where.index);
      if (found_.has_one_order && !order_->IsOneOrder()) {
        found_.stop = {RecoveryStop::kOrders, kSeveralOrders, where};
      } else if (!side_->mapper) {
        feed(*event, {});
      } else if (const EventMapper::Mapped mapped = side_->mapper->MapLine(*event, where); mapped.ok()) {
        side_->mapping->NoteIgnored(mapped.value(), where.file, where.line, false, where.index);
        feed(mapped.value().event, mapped.value().terms);
      } else {
        AddMappingError(mapped.error(), where);
      }
      if (refine::TimeLimit::IsReached(budget.time_limit))
        found_.stop = {RecoveryStop::kLimit, budget.time_limit->Reason(), where};
      if (found_.stop) return;
    }
    if (const std::optional<StreamError>& error = events_->error())
      found_.stop = {RecoveryStop::kInput, "the rest of the trace cannot be read: " + error->bad.message, where};
  }

  void AddMappingError(const eval::EvalError& error, const refine::EventReference& where) {
    refine::CheckResult finding;
    refine::VerdictBuilder::Fail(finding, error, where);
    Add(finding);
  }

  [[nodiscard]] bool IsKnown(const refine::CheckResult& finding) const {
    report::CheckCase c = side_->c;
    c.result = finding;
    const std::string title = report::NarrowCauseTitle(c);
    return std::ranges::count(found_.causes, title, &report::EntityCause::title) > 0;
  }

  // Returns whether --accept covers the cause.
  bool Add(const refine::CheckResult& finding) {
    const refine::EventReference where = finding.failed_at.value_or(events_->where());
    const bool is_proved = where.index == ProvedIndex() && !std::exchange(has_added_proved_, true);
    report::CheckCase c = is_proved ? proved_ : side_->c;
    if (!is_proved) c.result = finding;
    // No former title counts here: only entities have stored files with those, and one may stand for several faults.
    std::string title = report::NarrowCauseTitle(c);
    // With a title of its own, a consequence can be accepted without the same fault at a known element.
    if (std::ranges::any_of(finding.explanations, &refine::Explanation::has_unknown_element))
      title.insert(0, "possibly a consequence: ");
    const report::EntityFailure failure{"", finding.verdict, title, where.file, where.line, where.index};
    std::vector<report::EntityCause>& causes = found_.causes;
    auto cause = std::ranges::find(causes, title, &report::EntityCause::title);
    if (cause == causes.end()) {
      if (side_->mapping) QuoteFailedLine(c, input_.reading().lanes.reader);
      cause = causes.insert(is_proved ? causes.begin() : cause,
                            {title, finding.verdict, false, 0, failure, failure, {.check = std::move(c)}});
      if (causes.size() == Divergences::kCausesMax)
        found_.stop = {RecoveryStop::kLimit, "it lists at most 500 causes", where};
    }
    if (cause->count == 0 || cause->last.index != where.index) {
      ++cause->count;
      cause->last = failure;
      if (found_.findings.size() < report::EntityReport::kFailuresMax) found_.findings.push_back(failure);
    }
    const auto covers = [&](const EntityOptions::Acceptance& one) { return report::CoversTitle(one.cause, title); };
    return Violates(finding) && accepted_ != nullptr && std::ranges::any_of(accepted_->accepted, covers);
  }

  TraceInput input_;
  TraceInput::Opened events_;
  const EntityOptions* accepted_;  // may be null
  const report::CheckCase& proved_;
  Divergences& found_;
  std::vector<SpecSide> sides_;
  SpecSide* side_ = nullptr;
  bool has_added_proved_ = false;  // its line may have further findings
  std::unique_ptr<OrderEvidence> order_;
};

// Marks the causes that --accept names, and returns the notes about its lines.
trace::Doubts AcceptDivergences(const Attempt& attempt, Divergences& found) {
  trace::Doubts notes;
  const EntityOptions* const options = attempt.input->options().entities.get();
  if (options == nullptr) return notes;
  for (const auto& [title, place] : options->accepted) {
    trace::Doubt note = report::AcceptCauses(title, place, found.causes);
    const auto is_narrower = [&listed = title](const report::EntityCause& cause) {
      return cause.title != listed && report::CoversTitle(listed, report::TitlesOf(cause));
    };
    // The table of causes shows what an exact title accepts.
    if (note.is(trace::DoubtKind::kListedCause) && std::ranges::none_of(found.causes, is_narrower)) continue;
    // The rest of the trace, or another specification, may need the title.
    if (note.is(trace::DoubtKind::kListedCause) || (!found.stop && attempt.cases.size() == 1))
      notes.push_back(std::move(note));
  }
  return notes;
}

void FindDivergences(Attempt& attempt, std::size_t index, Divergences& found) {
  report::CheckCase& c = attempt.cases[index];
  DivergencePass pass(*attempt.input, c, found);
  const auto begin = std::chrono::steady_clock::now() - std::chrono::duration<double>(c.seconds);
  pass.Run(index);
  const std::chrono::duration<double> spent = std::chrono::steady_clock::now() - begin;
  trace::Doubts doubts = AcceptDivergences(attempt, found);
  const auto other = std::ranges::find(found.causes, false, &report::EntityCause::is_accepted);
  if (Violates(c.result) && other != found.causes.begin() && (other != found.causes.end() || !found.stop)) {
    c = other == found.causes.end() ? pass.Conclude() : pass.FailWith(other->example.check);
    const report::EntityFailure& first = found.causes.front().first;
    doubts.push_back({trace::DoubtKind::kAcceptedCause,
                      {.file = first.file, .line = first.line},
                      "this line is rejected for a cause that --accept names, so the states after it are guessed"});
  }
  if (pass.side() != nullptr && pass.side()->mapping)
    KeepUnknownLines(pass.side()->mapping->unknown_kinds(), *pass.side(), c);
  if (pass.side() != nullptr) NoteSlowFormula(*pass.side(), spent.count(), c);
  for (trace::Doubt& doubt : doubts) c.result.AddDoubt(std::move(doubt));
}

}  // namespace

void PlanSecondPass(const TraceInput& input, const EventStream& events, const OrderEvidence& order,
                    const SpecSide& side, report::CheckCase& c) {
  const CheckOptions& options = input.options();
  const refine::CheckResult& result = c.result;
  if (!side.checker || !result.failed_at || result.failed_at->index == 0 || options.at > 0) return;
  const bool violates = Violates(result);
  const bool has_clock = events.merged().header().clock_error_ns.has_value();
  // Only after a violation has the pass read far enough to know the order.
  Divergences outlook{.has_one_order = order.IsOneOrder() && (violates || !has_clock || options.assume_order)};
  if (!input.is_complete_file() || options.checkpoint.is_wanted() || AllowsSideEffects(options)) {
    outlook.stop = {
        RecoveryStop::kInput,
        "it checks the trace again, which a pipe, --follow, a checkpoint, --allow-exec and --allow-write rule out"};
  } else if (violates && result.explanations.empty()) {
    outlook.stop = {RecoveryStop::kLiveness, "a liveness property is violated, and no line is rejected"};
  } else if ((order.has_operations() && result.orders) || result.check == refine::Check::kInput ||
             IsExtendedRun(input.header()) || events.merged().missing_causes() > 0) {
    outlook.stop = StopForOperations({});
  } else if ((!outlook.has_one_order && !has_clock) || (events.has_scattered_group() && !options.assume_order)) {
    outlook.stop = {RecoveryStop::kOrders, kSeveralOrders};
  } else if (violates && events.merged().event_count() > result.failed_at->index && !side.checker->needs_orders() &&
             result.failed_at->kind != trace::EventKind::kInit && side.checker->can_list_states()) {
    outlook.scope = Divergences::Scope::kOffered;
  }
  c.divergences = std::make_shared<const Divergences>(std::move(outlook));
}

void AddDivergences(Attempt& attempt) {
  if (!attempt.input->options().keeps_going) return;
  for (std::size_t i = 0; i < attempt.cases.size(); ++i) {
    report::CheckCase& c = attempt.cases[i];
    Divergences found = c.divergences ? *c.divergences : Divergences();
    if (Conforms(c.result)) {
      for (trace::Doubt& note : AcceptDivergences(attempt, found)) c.result.AddDoubt(std::move(note));
      continue;
    }
    if (!c.divergences) continue;
    found.scope = Divergences::Scope::kAll;
    if (c.result.verdict == refine::Verdict::kInconclusive)
      found.stop = {RecoveryStop::kLimit, "the check itself is inconclusive"};
    if (!found.stop) FindDivergences(attempt, i, found);
    c.divergences = std::make_shared<const Divergences>(std::move(found));
  }
}

}  // namespace kelpie::driver
