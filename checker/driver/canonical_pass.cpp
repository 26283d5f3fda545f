#include "checker/driver/canonical_pass.h"

#include <algorithm>
#include <filesystem>
#include <string>
#include <utility>

#include "checker/driver/constants/header_overrides.h"
#include "checker/driver/constants/misspelt_names.h"
#include "checker/driver/driven/driven_run.h"
#include "checker/driver/events_around.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/log/mapped_lines.h"
#include "checker/driver/order_pass.h"
#include "checker/driver/sensitivity_orders.h"
#include "checker/load/spec_loading.h"
#include "checker/os/shell_quote.h"
#include "checker/refine/verdict_builder.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

namespace {

using refine::VerdictBuilder;

bool AreAllLoaded(const std::vector<SpecSide>& sides) {
  return std::ranges::all_of(sides, [](const SpecSide& side) { return side.loaded.program != nullptr; });
}

std::vector<const resolve::ResolvedSpec*> SpecsOf(const std::vector<SpecSide>& sides) {
  std::vector<const resolve::ResolvedSpec*> specs;
  for (const SpecSide& side : sides) {
    if (side.loaded.program) specs.push_back(side.loaded.program->spec.get());
  }
  return specs;
}

std::optional<observe::BadInput> FindStrayConstant(const trace::Header& header, const std::vector<SpecSide>& sides) {
  // Where the run has more specifications than were asked for, a constant may be another one's.
  if (!AreAllLoaded(sides) || header.specs.size() > sides.size()) return std::nullopt;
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
  if (!AreAllLoaded(sides)) return std::nullopt;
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
  if (!AreAllLoaded(sides)) return std::nullopt;
  for (const refine::HiddenAction& action : hidden.actions) {
    const auto has = [&](const SpecSide& side) { return side.loaded.program->FindClaimable(action.name) != nullptr; };
    if (std::ranges::any_of(sides, has)) continue;
    std::string specs;
    for (const SpecSide& side : sides) specs += (specs.empty() ? "" : ", ") + side.loaded.program->spec->name;
    return observe::BadInput{"unknown-hidden-action", "an action that may be hidden is no disjunct of Next",
                             action.name, "the name of an action of " + specs, "see --hidden"};
  }
  return std::nullopt;
}

// A folder stands for all specifications of the run, so one that is neither there nor anywhere else was not left out
// on purpose. Empty if there is none.
std::string FindSpecWithoutFile(const TraceInput& input, const std::vector<std::string>& checked_specs) {
  const std::vector<std::string>& given = input.options().specs;
  std::error_code ignored;
  if (std::ranges::none_of(given, [&](const std::string& one) { return std::filesystem::is_directory(one, ignored); }))
    return "";
  for (const trace::SpecReference& spec : input.header().specs) {
    std::string name = spec.name.substr(0, spec.name.find('@'));
    const auto has_it = [&](const std::string& folder) {
      return std::filesystem::exists(std::filesystem::path(folder) / (name + ".tla"), ignored);
    };
    if (std::ranges::count(checked_specs, spec.name) == 0 && std::ranges::none_of(given, has_it) &&
        std::ranges::none_of(input.options().library, has_it) && load::FindSpecFile(name, input.path()).empty())
      return name;
  }
  return "";
}

}  // namespace

std::optional<observe::BadInput> FindStrayNames(const TraceInput& input, const std::vector<SpecSide>& sides) {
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

CanonicalPass::CanonicalPass(TraceInput& input, EventStream& events)
    : input_(input), options_(input.options()), events_(events), order_(events, input.options()) {}

std::vector<report::CheckCase> CanonicalPass::Run(std::chrono::steady_clock::time_point begin) {
  for (const std::string& file : input_.spec_files()) sides_.push_back(input_.LoadSide(file));
  std::optional<observe::BadInput> bad = FindStrayNames(input_, sides_);
  if (std::ranges::any_of(sides_, [](const SpecSide& side) { return side.mapping && side.mapping->entities(); })) {
    bad = {"entities", "only `kelpie check` can use a mapping that defines Entities", "", "",
           "use a mapping without it, for a specification of all ids"};
  }
  if (!bad) bad = BeginCheckpoints();
  if (bad) return {input_.BadCase(std::move(*bad))};
  has_run_ = true;
  if (options_.requires_end) events_.TrackEnd(StepTestOf(sides_));
  FeedSides();
  std::vector<report::CheckCase> cases;
  for (SpecSide& side : sides_) {
    Conclude(side);
    input_.KeepRotatedParts();
    if (side.mapper) AddLineDoubts(*side.mapper, options_, side.c.result);
    WarnOfExcludedLines(side.c, *side.c.sources);
    if (side.mapping) QuoteFailedLine(side.c, input_.reading().lanes.reader);
    side.c.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
    cases.push_back(std::move(side.c));
  }
  cases.back().unseen_specs = input_.unseen_specs();
  WarnOfUnusedEvents(cases);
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

void CanonicalPass::WarnOfUnusedEvents(std::vector<report::CheckCase>& cases) {
  const auto conforms = [](const report::CheckCase& c) { return c.result.verdict == refine::Verdict::kConforms; };
  if (options_.at > 0 || std::ranges::none_of(cases, conforms)) return;
  TakeFurthestStream();
  std::vector<std::string> checked_specs;
  for (const report::CheckCase& c : cases) {
    if (c.program) checked_specs.push_back(observe::ClaimedSpec(*c.program, input_.header()));
  }
  const std::string lost_spec = FindSpecWithoutFile(input_, checked_specs);
  // A mapping gets the claims for any specification, and the report lists those that it ignores.
  const bool is_mapped = std::ranges::any_of(sides_, [](const SpecSide& side) { return side.mapping != nullptr; });
  for (report::CheckCase& c : cases) {
    if (!conforms(c)) continue;
    if (!is_mapped) WarnOfUncheckedClaims(events_, checked_specs, c.result);
    if (!is_mapped && !lost_spec.empty()) {
      c.result.AddDoubt({trace::DoubtKind::kUncheckedClaim,
                         {.file = input_.path()},
                         "the header lists the specification " + trace::QuotedString(lost_spec) +
                             ", which the folder of --spec does not have, so nothing checks its claims"});
    }
    if (options_.follow && !has_seen_all_) continue;
    WarnOfSilentNodes(events_, c.result);
    if (options_.follow) WarnOfUnknownEnd(input_.path(), events_, c.result);
  }
}

std::optional<observe::BadInput> CanonicalPass::BeginCheckpoints() {
  const bool is_any_unusable = std::ranges::any_of(sides_, [](const SpecSide& side) { return !side.checker; });
  if (!options_.checkpoint.is_wanted() || is_any_unusable) return std::nullopt;
  if (!options_.checkpoint.file.empty() && !options_.follow) interrupt_.emplace();
  std::string search;
  for (const refine::HiddenAction& hidden : options_.budget.hidden.actions)
    search += "--hidden " + hidden.name + ":" + std::to_string(hidden.times_max) + " ";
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

void CanonicalPass::FeedSides() {
  while (!IsOver()) {
    const trace::Event* const event = events_.Next();
    if (event == nullptr) {
      error_ = events_.error();
      has_seen_all_ = !error_ && !os::Interrupt::is_met();
      return;
    }
    const refine::EventReference& where = events_.where();
    event_count_ = where.index;
    order_.Note(events_.written());
    const bool is_resumed = checkpoints_ && checkpoints_->Knows(events_.written().event);
    for (SpecSide& side : sides_) {
      if (!is_resumed && !side.is_over()) side.Feed(*event, where);
      // An error of LogInit would have ended the check that wrote the checkpoint.
      if (is_resumed && where.index == 1 && side.mapping)
        (void)side.mapping->ReadFirstLine(*event, {where.file, where.line});
    }
    if (checkpoints_ && !is_resumed) checkpoints_->After();
    if ((checkpoints_ && checkpoints_->is_over()) || where.index == options_.at) return;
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
  refine::CheckResult& result = side.c.result;
  const trace::order::MergedTrace& trace = events_.merged();
  if (options_.follow && result.verdict == refine::Verdict::kConforms && !has_seen_all_)
    result.AddDoubt({trace::DoubtKind::kUnfinishedTrace, "the trace goes on: this is about its first " +
                                                             std::to_string(result.event_count + result.ignored_count) +
                                                             " events"});
  side.ListIgnored();
  for (const trace::Doubt& doubt : FindHeaderOverrides(side.loaded, input_.header(), side.constants, side.search.eval,
                                                       *side.c.sources, !options_.config.empty()))
    result.AddDoubt(doubt);
  for (const trace::Doubt& doubt : FindMissingDigests(side.loaded, input_.header(), *side.c.sources))
    result.AddDoubt(doubt);
  for (const trace::Doubt& doubt : FindMisspeltConstants(side.loaded, input_.header(), input_.path(), SpecsOf(sides_)))
    result.AddDoubt(doubt);
  for (const auto& [asked, file] : input_.replaced_specs()) {
    if (file != side.c.spec_file) continue;
    result.AddDoubt({trace::DoubtKind::kReplacedSpec, "the trace has no events of " + asked +
                                                          ", so neither it nor its model file was checked; " +
                                                          result.spec + " was, which REPLACES it"});
  }
  if (input_.is_complete_file()) {
    side.c.owed_since = OwedEvents(side, events_);
    if (!order_.has_logged_order()) side.c.stuck = StuckEvents(side, events_, input_.reading().lanes.reader);
  }
  if (order_.has_unused_clock() && (result.orders || !trace.is_total()) && !result.bad_input)
    WarnOfUnusedClock(input_.has_log_fields(), result);
  if (const auto& place = order_.untimed_event(); place && !order_.has_logged_order() && !trace.is_total())
    result.AddDoubt({trace::DoubtKind::kUntimedNode, *place,
                     "clocks order this run, and this event has no hybrid_ns, so it was tried at any time"});
  ListUnreadDigest(trace.header(), result);
}

}  // namespace kelpie::driver
