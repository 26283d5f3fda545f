#include "checker/driver/pass/canonical_pass.h"

#include <algorithm>
#include <string>
#include <utility>

#include "checker/driver/driven/driven_run.h"
#include "checker/driver/events_around.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/input/search_history.h"
#include "checker/driver/log/mapped_lines.h"
#include "checker/driver/log/unknown_lines.h"
#include "checker/driver/order_pass.h"
#include "checker/driver/pass/audits.h"
#include "checker/driver/pass/parallel_specs.h"
#include "checker/driver/pass/sensitivity_orders.h"
#include "checker/os/shell_quote.h"
#include "checker/refine/verdict_builder.h"
#include "checker/symbolic/solver.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/text.h"

namespace kelpie::driver {

namespace {

using refine::VerdictBuilder;

std::optional<observe::BadInput> FindStrayConstant(const trace::Header& header, const std::vector<SpecSide>& sides) {
  // Where the run has more specifications than were asked for, a constant may be another one's.
  if (header.specs.size() > sides.size()) return std::nullopt;
  for (const auto& constant : header.constants) {
    const auto declares = [&](const SpecSide& side) {
      const program::Program& program = *side.loaded.program;
      return program.spec->FindConstant(constant.first) || program.model->switches.contains(constant.first);
    };
    if (std::ranges::any_of(sides, declares)) continue;
    return observe::BadInput{"unknown-constant", "the trace's header gives a constant that no checked spec declares",
                             constant.first, "a declared CONSTANT", ""};
  }
  return std::nullopt;
}

std::optional<observe::BadInput> FindStrayGiven(const CheckOptions& options, const std::vector<SpecSide>& sides) {
  for (const std::string& text : options.constants) {
    std::string name = text.substr(0, text.find_first_of("=<"));
    std::erase(name, ' ');
    const auto has = [&](const SpecSide& side) { return side.loaded.program->model->given.contains(name); };
    if (std::ranges::any_of(sides, has)) continue;
    return observe::BadInput{"unknown-constant", "--constant sets a constant that no checked spec declares", name,
                             "a declared CONSTANT", ""};
  }
  return std::nullopt;
}

std::optional<observe::BadInput> FindStrayHidden(const refine::HiddenOptions& hidden,
                                                 const std::vector<SpecSide>& sides) {
  for (const refine::HiddenAction& action : hidden.actions) {
    const auto has = [&](const SpecSide& side) { return side.loaded.program->FindClaimable(action.name) != nullptr; };
    if (std::ranges::any_of(sides, has)) continue;
    const std::string specs =
        trace::Joined(sides, ", ", [](const SpecSide& side) { return side.loaded.program->spec->name; });
    return observe::BadInput{"unknown-hidden-action", "an action that may be hidden is no disjunct of Next",
                             action.name, "the name of an action of " + specs, "see --hidden"};
  }
  return std::nullopt;
}

// A page keeps all steps anyway, and a resumed check lacks the arguments of earlier ones.
bool WantsBlameWindow(const TraceInput& input, const SpecSide& side) {
  const refine::Budget& budget = side.search.budget;
  return budget.finds_writers && budget.kept_steps_min == 0 && input.is_complete_file() &&
         !input.options().checkpoint.is_wanted();
}

// An ignored line takes the time of the last step of its node. If there is none, it precedes the steps above it.
bool IsMovedToFront(const trace::file::LocatedEvent& line) {
  return line.is_ignored && !line.event.hybrid_ns && line.line > line.event.id.seq;
}

}  // namespace

std::optional<observe::BadInput> FindStrayNames(const TraceInput& input, const std::vector<SpecSide>& sides) {
  if (std::ranges::any_of(sides, [](const SpecSide& side) { return !side.loaded.program; })) return std::nullopt;
  std::optional<observe::BadInput> bad = FindStrayConstant(input.header(), sides);
  if (!bad) bad = FindStrayGiven(input.options(), sides);
  return bad ? bad : FindStrayHidden(input.options().budget.hidden, sides);
}

trace::file::IsStep StepTestOf(const std::vector<SpecSide>& sides) {
  std::vector<EventMapper*> mappers;
  mappers.reserve(sides.size());
  for (const SpecSide& side : sides) mappers.push_back(side.mapper.get());
  return [mappers = std::move(mappers)](const trace::file::LocatedEvent& line) {
    return mappers.empty() ||
           std::ranges::any_of(mappers, [&](EventMapper* mapper) { return mapper == nullptr || mapper->IsStep(line); });
  };
}

CanonicalPass::CanonicalPass(TraceInput& input, EventStream& events, std::size_t thread_count)
    : input_(input),
      options_(input.options()),
      events_(events),
      thread_count_(thread_count),
      order_(events, input.options()) {}

std::vector<report::CheckCase> CanonicalPass::Run(std::chrono::steady_clock::time_point begin) {
  const std::uint64_t solver_count = symbolic::StartedSolverCount();
  for (const std::string& file : input_.spec_files()) sides_.push_back(input_.LoadSide(file));
  std::optional<observe::BadInput> bad = FindStrayNames(input_, sides_);
  if (std::ranges::any_of(sides_, [](const SpecSide& side) { return side.mapping && side.mapping->entities(); })) {
    bad = {"entities", "only `kelpie check` can use a mapping that defines Entities", "", "",
           "use a mapping without it, for a specification of all ids"};
  }
  if (!bad) bad = BeginCheckpoints();
  if (bad) return {input_.BadCase(std::move(*bad))};
  has_run_ = true;
  const bool has_unordered_logs = input_.is_order_guessed() && events_.merged().files().size() > 1 &&
                                  !events_.merged().files().front().has_header &&
                                  !events_.merged().header().clock_error_ns;
  for (SpecSide& side : sides_) {
    GoOnPastUnknownLines(side, input_.path(), options_);
    if (side.checker && WantsBlameWindow(input_, side)) side.checker->KeepBlameWindow();
    if (input_.history() != nullptr) input_.history()->Watch(side, has_unordered_logs);
  }
  if (options_.requires_end) events_.TrackEnd(StepTestOf(sides_));
  FeedSides(solver_count);
  if (ListsLinesAtOnce(input_.path(), options_) && !options_.follow && options_.at == 0) MapRest();
  std::vector<report::CheckCase> cases;
  for (SpecSide& side : sides_) {
    Conclude(side);
    if (side.mapping) KeepUnknownLines(side.mapping->unknown_kinds(), side, side.c);
    input_.KeepRotatedParts();
    if (side.mapping) QuoteFailedLine(side.c, input_.reading().lanes.reader);
    side.c.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
    cases.push_back(std::move(side.c));
  }
  cases.back().unseen_specs = input_.unseen_specs();
  return cases;
}

void CanonicalPass::SkipToEnd() {
  TakeFurthestStream();
  events_.SkipToEnd();
}

void CanonicalPass::TakeFurthestStream() {
  if (last_order_pass_ && !last_order_pass_->error() && !events_.error() &&
      last_order_pass_->where().index > events_.where().index)
    std::swap(events_, *last_order_pass_);
}

void CanonicalPass::AuditInput(std::vector<report::CheckCase>& cases) {
  if (options_.at == 0 && std::ranges::any_of(cases, Conforms, &report::CheckCase::result)) TakeFurthestStream();
  if (!has_run_) return AddReadWarnings(events_.merged().Warnings(), cases.front().result);
  for (std::size_t i = 0; i < cases.size(); ++i) {
    Audited audited{input_, events_, sides_, sides_[i], cases[i]};
    audited.has_seen_all = !options_.follow || has_seen_all_;
    AuditInputOfWholeLog(audited);
  }
}

std::optional<observe::BadInput> CanonicalPass::BeginCheckpoints() {
  const bool is_any_unusable = std::ranges::any_of(sides_, [](const SpecSide& side) { return !side.checker; });
  if (!options_.checkpoint.is_wanted() || is_any_unusable) return std::nullopt;
  if (!options_.checkpoint.file.empty() && !options_.follow) interrupt_.emplace();
  std::string search;
  for (const refine::HiddenAction& hidden : options_.budget.hidden.actions) search += "--hidden " + hidden.Text() + " ";
  if (options_.budget.start) search += "--start=" + *options_.budget.start;
  std::vector<Checkpoints::Part> parts;
  for (const SpecSide& side : sides_) {
    std::string obstacle = refine::WhyNotRemembered(*side.loaded.program, side.search.budget);
    if (options_.with_coverage) obstacle = "--coverage";
    if (options_.at > 0) obstacle = "--at";
    if (options_.is_depth_first) obstacle = "--depth-first";
    if (!obstacle.empty())
      return observe::BadInput{"no-checkpoint", "a checkpoint does not hold all that this needs", obstacle, "", ""};
    parts.push_back({side.JudgedBy(input_.header(), input_.mappings()), side.checker.get(), side.mapping.get()});
  }
  return checkpoints_.emplace(options_.checkpoint, std::move(search)).Begin(std::move(parts));
}

// A violation of one specification ends a trace that is still being written, for the others too.
bool CanonicalPass::IsOver() const {
  return options_.follow ? std::ranges::any_of(sides_, &SpecSide::is_judged)
                         : std::ranges::all_of(sides_, &SpecSide::is_over);
}

trace::Event* CanonicalPass::NextEvent() {
  trace::Event* const event = events_.Next();
  if (event == nullptr) {
    error_ = events_.error();
    has_seen_all_ = !error_ && !os::Interrupt::is_met();
  } else {
    event_count_ = events_.where().index;
    order_.Note(events_.written());
  }
  return event;
}

void CanonicalPass::FeedInParallel(std::size_t thread_count) {
  ParallelSpecs(sides_, thread_count, options_.budget.time_limit).FeedAll([&](ParallelSpecs::Placed& next) {
    trace::Event* const event = NextEvent();
    if (event == nullptr) return false;
    std::swap(next.event, *event);  // the stream reads into the memory of the old one
    next.where = events_.where();
    return true;
  });
}

// `solver_count`: symbolic::StartedSolverCount before the sides were loaded.
void CanonicalPass::FeedSides(std::uint64_t solver_count) {
  while (!IsOver()) {
    // A pipe may deliver its next event much later.
    if (event_count_ == ParallelSpecs::kEventsMin && input_.is_complete_file() &&
        ParallelSpecs::CanShare(sides_, options_))
      return FeedInParallel(symbolic::StartedSolverCount() == solver_count ? thread_count_ : 1);
    const trace::Event* const event = NextEvent();
    if (event == nullptr) return;
    const refine::EventReference& where = events_.where();
    const bool is_resumed = checkpoints_ && checkpoints_->Knows(events_.written().event);
    if (is_resumed && IsMovedToFront(events_.written())) has_moved_line_ = true;
    for (SpecSide& side : sides_) {
      if (!is_resumed && !side.is_over()) side.Feed(*event, where);
      if (options_.follow && !has_unknown_line_ && side.mapping)
        has_unknown_line_ = TellOfUnknownLine(side.mapping->unknown_kinds(), options_);
      // An error of LogInit would have ended the check that wrote the checkpoint.
      if (is_resumed && where.index == 1 && side.mapping)
        (void)side.mapping->ReadFirstLine(*event, {where.file, where.line});
    }
    if (checkpoints_ && !is_resumed) checkpoints_->After();
    if ((checkpoints_ && checkpoints_->is_over()) || where.index == options_.at) return;
  }
}

// The list of unknown lines is not to end at a violation that follows the first of them.
void CanonicalPass::MapRest() {
  if (!IsOver() || std::ranges::none_of(sides_, HasUnknownLines)) return;
  while (const trace::Event* const event = os::Interrupt::is_met() ? nullptr : NextEvent()) {
    const refine::EventReference& where = events_.where();
    for (SpecSide& side : sides_) {
      if (!HasUnknownLines(side)) continue;
      const EventMapper::Mapped mapped = side.mapper->MapLine(*event, where);
      if (mapped.ok()) side.mapping->NoteIgnored(mapped.value(), where.file, where.line, false, where.index);
    }
  }
}

void CanonicalPass::Conclude(SpecSide& side) {
  if (!side.checker) return;
  const bool was_final = side.checker->is_final();
  side.checker->DeferRepairs();
  refine::CheckResult& result = side.c.result = side.checker->Finish();
  refine::CheckResult canonical =
      refine::DependsOnOrder(result) || side.checker->needs_orders() ? result : refine::CheckResult();
  side.c.at = options_.at;
  if (options_.at > 0) side.c.frontier = side.checker->States();
  if ((side.mapping_error || !side.checker->needs_orders()) && side.CloseMapping(!error_)) return;
  if (!was_final && CloseCheckpoints(result)) return;
  std::optional<StreamError> error = was_final ? std::nullopt : error_;
  if (!error && refine::DependsOnOrder(result)) error = order_.ReadOnWhileTotal();
  if (error) return VerdictBuilder::RejectInput(result, std::move(error->bad), std::move(error->where));
  if (NeedsOrders(side, order_.IsOneOrder()) || (events_.has_scattered_group() && !options_.assume_order)) {
    if (!SearchOrders(events_, options_, std::move(canonical), side, &last_order_pass_)) return;
    if (last_order_pass_ && last_order_pass_->has_logged_order()) order_.NoteLoggedOrder();
    has_searched_orders_ = true;
    has_seen_all_ = !os::Interrupt::is_met();
  } else if (order_.is_cut_short()) {
    WithdrawViolationOfPrefix(result);
  }
  if (const trace::AuditCap* const cap = side.mapping ? side.mapping->altering_cap() : nullptr)
    result.AddDoubt(cap->DoubtAt({.file = input_.path()}));
  if (result.orders || !order_.IsOneOrder()) SearchOrdersOfAlterations(events_, options_, side);
  AddRemarks(side);
  if (IsExtendedRun(input_.header())) CheckExtendedRun(events_, side);
}

bool CanonicalPass::CloseCheckpoints(refine::CheckResult& result) const {
  if (!checkpoints_) return false;
  if (!checkpoints_->write_error().empty())
    result.AddDoubt(
        {trace::DoubtKind::kCheckpoint, "the checkpoint could not be written: " + checkpoints_->write_error()});
  if (auto bad = error_ ? std::nullopt : checkpoints_->End()) {
    VerdictBuilder::RejectInput(result, std::move(*bad), refine::EventReference());
    return true;
  }
  if (!checkpoints_->is_stopped() || options_.follow) return false;
  const std::string resume = "--resume " + os::QuotePathForShell(options_.checkpoint.file);
  VerdictBuilder::HitLimit(result, {"interrupted", event_count_, resume}, result.failed_at);
  return true;
}

void CanonicalPass::AddRemarks(SpecSide& side) const {
  const refine::CheckResult& result = side.c.result;
  Audited audited{input_, events_, sides_, side, side.c};
  audited.order = &order_;
  if (options_.follow && result.verdict == refine::Verdict::kConforms && !has_seen_all_)
    audited.unfinished_count = result.event_count + result.ignored_count;
  RunAudits(Engine::Kind::kWholeLog, AuditStage::kModel, audited);
  if (!input_.is_complete_file()) return;
  side.c.owed_since = OwedEvents(side, events_);
  if (!order_.has_logged_order()) side.c.stuck = StuckEvents(side, events_, input_.reading().lanes.reader);
}

}  // namespace kelpie::driver
