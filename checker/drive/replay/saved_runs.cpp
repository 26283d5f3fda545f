#include "checker/drive/replay/saved_runs.h"

#include <algorithm>
#include <cmath>
#include <sstream>
#include <string_view>
#include <utility>

#include "checker/base/assert.h"
#include "checker/drive/replay/reproducer.h"
#include "checker/driver/driven/driven_run.h"
#include "checker/os/interrupt.h"
#include "checker/refine/verdict_builder.h"

namespace kelpie::drive {

namespace {

using refine::Verdict;
using refine::VerdictBuilder;

constexpr std::string_view kRateLabel = ", reproduced ";

bool IsCallEvent(const trace::Event& event) { return event.kind == trace::EventKind::kCall; }

// Runs that were saved before the header had the counts state them only in their name.
trace::Header WithRateOfName(trace::Header header) {
  std::string word;
  if (const std::size_t at = header.run.rfind(kRateLabel); at != std::string::npos && header.replay_count == 0) {
    std::istringstream(header.run.substr(at + kRateLabel.size())) >> header.reproduced_count >> word >>
        header.replay_count;
  }
  return header;
}

// With five times the mean wait, an unrepaired system passes less than 1 of 100 times.
std::uint64_t RepeatsOfSavedRun(const trace::Header& header, const std::vector<trace::Event>& events) {
  constexpr std::uint64_t kFactor = 5;
  constexpr std::uint64_t kRaceRepeatsMin = 10;
  return std::max(RepeatsFor(header.reproduced_count, header.replay_count, kFactor),
                  std::ranges::any_of(events, IsCallEvent) ? kRaceRepeatsMin : 1);
}

}  // namespace

std::string RateText(const FailedRun& failure) {
  if (failure.reproduced_count == failure.replay_count) return "";
  return std::string(kRateLabel) + std::to_string(failure.reproduced_count) + " of " +
         std::to_string(failure.replay_count);
}

void ReportFault(const AdapterFault& fault, const DriveOptions& options, refine::CheckResult& result,
                 std::optional<refine::EventReference> last) {
  result.explanations.clear();
  if (fault.kind == AdapterFault::Kind::kBadInput) {
    const refine::EventReference line{.file = kAdapterOutputName, .line = fault.line};
    VerdictBuilder::RejectInput(result, fault.error, fault.line > 0 ? std::optional(line) : std::nullopt);
    return;
  }
  result.check.reset();
  refine::LimitReached limit{"interrupted", result.event_count, "the same command"};
  if (fault.kind == AdapterFault::Kind::kTimeout) {
    limit = {
        "timeout", static_cast<std::uint64_t>(std::floor(options.timeout_seconds)), "--timeout",
        std::string(last ? "the adapter did not answer in time" : "the adapter did not write its first line in time") +
            "; does it end each line with a line break, and flush its output?"};
  }
  if (fault.is_open_call)
    limit.cause = "a call of a round did not return in time; list its action in `blocking` if it may wait";
  VerdictBuilder::HitLimit(result, std::move(limit), std::move(last));
}

void SavedRuns::Save(const std::string& file, const std::string& name, const std::vector<trace::Event>& events,
                     const FailedRun& failure) {
  const std::string shown_name = name + RateText(failure);
  trace::Header header = spec_.HeaderOf(shown_name);
  if (failure.reproduced_count != failure.replay_count) {
    header.replay_count = failure.replay_count;
    header.reproduced_count = failure.reproduced_count;
  }
  if (std::ranges::any_of(events, IsCallEvent) || std::ranges::any_of(events, driver::IsIdleEvent))
    header.run = std::string(driver::kExtendedRunPrefix) + shown_name;
  files_.Save(file, header, events);
}

report::CheckCase SavedRuns::Check(const std::string& file, const std::string& name, const Run& run,
                                   const refine::CheckResult& live, const FailedRun& failure) {
  Save(file, name, run.events, failure);
  if (!files_.error().empty()) return {};
  report::CheckCase c = files_.Check(file, spec_.check_options());
  std::optional<refine::EventReference> last;
  if (!run.events.empty()) last = {run.events.back().id, run.events.size(), c.trace, 0, run.events.size() + 1};
  if (run.listing_error) {
    c.result.bad_input.reset();
    VerdictBuilder::Fail(c.result, *run.listing_error, last);
  } else if (run.fault && !run.has(AdapterFault::Kind::kDied)) {
    ReportFault(*run.fault, options_, c.result, last);
  } else if (live.limit) {
    // A check may go on depth first where a run cannot.
    if (c.result.verdict == Verdict::kConforms) VerdictBuilder::HitLimit(c.result, *live.limit, last);
  } else if (!run.conforms && !os::Interrupt::is_met()) {
    KELPIE_ASSERT(c.result.verdict != Verdict::kConforms &&
                      (c.result.verdict == Verdict::kViolates) == (live.verdict == Verdict::kViolates),
                  "the check of a saved run repeats its verdict");
  }
  return c;
}

tl::expected<SavedRun, driver::StreamError> SavedRuns::Read(const std::string& file,
                                                            const program::Program& program) const {
  driver::EventStream stream(file, driver::MergeOptionsOf(options_.check));
  std::vector<trace::Event> events;
  std::vector<std::uint64_t> lines;
  while (const trace::Event* const event = stream.NextAsWritten()) {
    events.push_back(*event);
    lines.push_back(stream.where().line > 0 ? stream.where().line : stream.where().index);
  }
  if (const std::optional<driver::StreamError>& error = stream.error()) return tl::make_unexpected(*error);
  if (std::ranges::none_of(events, &trace::Event::has_input)) {
    return tl::make_unexpected(driver::StreamError{
        {"no-input", "no event of the trace has an `input`", "", "a run that `kelpie drive --out` has saved", ""},
        {.file = file, .line = 1}});
  }
  const trace::Header header = WithRateOfName(stream.merged().header());
  return SavedRun{MakeScript(events, lines, program), RepeatsOfSavedRun(header, events)};
}

}  // namespace kelpie::drive
