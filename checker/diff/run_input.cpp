#include "checker/diff/run_input.h"

#include <algorithm>
#include <utility>

#include "checker/driver/input/read_warnings.h"
#include "checker/driver/reading/settle.h"
#include "checker/driver/trace_check.h"
#include "checker/refine/time_limit.h"
#include "checker/report/text.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::diff {

namespace {

CheckOptions FollowerOptions(CheckOptions options) {
  options = driver::ForVerdictOnly(std::move(options));
  options.keeps_time_stamps = true;
  options.is_depth_first = false;
  options.is_frontier_only = true;
  options.budget.frontier_max = 1'000;  // beyond it the comparison goes on without states and guard measures
  options.budget.is_vacuity_wanted = false;
  return options;
}

bool HasAnyHeader(const driver::EventStream& events) {
  return std::ranges::any_of(events.merged().files(), &trace::order::FileFacts::has_header);
}

// Whether the lines may have happened in another order. An operation has no one place in it.
bool HasOpenOrder(driver::EventStream& events) {
  while (const trace::Event* const event = events.NextAsWritten()) {
    if (event->kind == trace::EventKind::kCall) return false;
  }
  return !events.error() && !events.merged().is_total();
}

}  // namespace

tl::unexpected<Failure> Fail(const report::CheckCase& failed) {
  return tl::unexpected<Failure>(
      {failed.result.bad_input ? failed.result.bad_input->code : "evaluation", report::CheckText(failed)});
}

RunInput::RunInput(std::string path, const DiffOptions& options) : path_(std::move(path)), options_(options) {
  trace_.emplace(path_, FollowerOptions(options.CheckOptionsOf(path_)));
}

driver::TraceInput::Opened RunInput::OpenEvents() {
  while (true) {
    driver::TraceInput::Opened events = trace_->Open(driver::TraceInput::Specs::kOptional);
    if (events || !MustRestart()) return events;
  }
}

Result<void> RunInput::NoteEvent(std::uint64_t index) const {
  const refine::Budget& budget = trace_->options().budget;
  if (refine::TimeLimit::IsReached(budget.time_limit))
    return Fail(DiffOptions::kOutOfTime, path_, budget.time_limit->Reason(), "");
  if (budget.progress == nullptr) return {};
  budget.progress->set_phase(refine::SearchProgress::Phase::kFrontier);
  budget.progress->set_event(index);
  return {};
}

Result<void> RunInput::Open(Use use) {
  if (!trace_->is_complete_file())
    return Fail("not-a-file", path(), "this comparison reads a run more than once", "save the stream in a file");
  use_ = use;
  driver::TraceInput::Opened events = OpenEvents();
  const bool has_header = events && HasAnyHeader(*events);
  const bool is_mapped = !options_.check.maps.empty();
  if (use == Use::kSet && !is_mapped && options_.check.specs.empty() && !has_header &&
      (!events || (events->NextAsWritten() == nullptr && events->error()))) {
    if (const Result<bool> is_log = OpenPlainLog(); !is_log || *is_log) return is_log.map([](bool) {});
  }
  if (!events) return Fail(events.error());
  header_ = events->merged().header();
  is_log_ = is_mapped && !has_header;
  if (!is_log_ || use == Use::kOlderSet || spec_files().size() != 1) return {};
  const bool may_guess_order = events->merged().files().size() > 1 && !header_.clock_error_ns;
  return may_guess_order || (use == Use::kSet && HasOpenOrder(*events)) ? ReadAsCheck() : Result<void>();
}

Result<bool> RunInput::OpenPlainLog() {
  driver::TraceInput log(driver::PlainLogReading(path_), FollowerOptions(options_.CheckOptionsOf(path_)));
  driver::TraceInput::Opened events = log.Open(driver::TraceInput::Specs::kOptional);
  if (!events) return Fail(events.error());
  if (HasAnyHeader(*events)) return false;
  if (events->NextAsWritten() == nullptr && events->error()) return Fail(log.UnreadableCase(*events->error()));
  trace_.emplace(events->merged().files().size() > 1 ? driver::OrderPlainLogs(log) : log.corrected_reading(),
                 FollowerOptions(options_.CheckOptionsOf(path_)));
  // No verdict depends on the order of these lines.
  using Kind = trace::DoubtKind;
  settled_ = {Kind::kGuessedNodes, Kind::kPartsAsNodes, Kind::kEqualTimes, Kind::kTimeGoesBack};
  is_log_ = true;
  const driver::TraceInput::Opened ordered = OpenEvents();
  if (!ordered) return Fail(ordered.error());
  return true;
}

Result<void> RunInput::ReadAsCheck() {
  CheckOptions options = driver::ForVerdictOnly(options_.CheckOptionsOf(path_));
  options.budget.is_vacuity_wanted = false;
  options.budget.orders.keeps_order = true;
  // This check refuses no unknown line, and so finds the order despite them.
  const report::CheckCase checked = std::move(driver::CheckTrace(path_, options, driver::LastStep::kNone).front());
  if (const auto& orders = checked.result.orders; orders && checked.result.verdict == refine::Verdict::kConforms) {
    const auto is_event = [](const refine::OrderedEvent& one) {
      return one.kind == refine::OrderedEvent::Kind::kEvent;
    };
    if (std::ranges::all_of(orders->order, is_event)) {
      for (const refine::OrderedEvent& one : orders->order) order_.push_back(one.event.index);
    }
  }
  driver::Reading reading = driver::ReadingOf(checked);
  if (!reading.stamp_order) return {};
  using Kind = trace::DoubtKind;
  for (const Kind kind : {Kind::kGuessedNodes, Kind::kPartsAsNodes, Kind::kEqualTimes}) {
    if (!driver::HasDoubt(checked.result, kind)) settled_.push_back(kind);
  }
  trace_.emplace(std::move(reading), FollowerOptions(options_.CheckOptionsOf(path_)));
  const driver::TraceInput::Opened events = OpenEvents();
  return events ? Result<void>() : Fail(events.error());
}

bool RunInput::IsSettled(const trace::Doubt& doubt) const {
  if (compares_all_lines() && (doubt.is(trace::DoubtKind::kSimilarLine) || doubt.is(trace::DoubtKind::kExcludedLine)))
    return true;
  return std::ranges::any_of(settled_, [&](trace::DoubtKind kind) { return doubt.code == trace::DoubtCode(kind); });
}

}  // namespace kelpie::diff
