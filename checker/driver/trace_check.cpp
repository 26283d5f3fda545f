#include "checker/driver/trace_check.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <new>
#include <utility>

#include "checker/base/assert.h"
#include "checker/driver/canonical_pass.h"
#include "checker/driver/exact_writers.h"
#include "checker/driver/guesses.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/input/trace_input.h"
#include "checker/driver/log/mapped_lines.h"
#include "checker/driver/page/pack_run.h"
#include "checker/driver/pass_basis.h"
#include "checker/driver/pass_end.h"
#include "checker/eval/work_limit.h"
#include "checker/refine/time_limit.h"
#include "checker/refine/verdict_builder.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

using report::CheckCase;

bool Conforms(const CheckCase& c) { return c.result.verdict == refine::Verdict::kConforms; }

struct Attempt {
  std::vector<CheckCase> cases;
  std::vector<SpecSide> sides;        // one for each case, if events were read
  bool has_new_files = false;         // a followed run has gained files, without which its verdict is not certain
  OrderFacts order;
  bool has_header = false;
};

// A search takes a stopped evaluation for an error of one branch, so no verdict after it can be trusted.
void ApplyTimeLimit(const refine::TimeLimit* limit, std::vector<CheckCase>& cases) {
  if (!refine::TimeLimit::IsReached(limit)) return;
  for (CheckCase& c : cases) {
    const bool is_query_stopped = c.result.limit && c.result.limit->name == "interrupted" && !os::Interrupt::is_met();
    if (!eval::WorkLimit::is_stopped() && !is_query_stopped) continue;
    c.result.explanations.clear();
    c.result.liveness.clear();
    (void)TakeDoubt(c.result, trace::DoubtKind::kBranchError);
    refine::VerdictBuilder::HitLimit(c.result, limit->Describe(), c.result.failed_at);
  }
}

Attempt CheckOnce(TraceInput& input) {
  const auto begin = std::chrono::steady_clock::now();
  const CheckOptions& options = input.options();
  TraceInput::Opened events = input.Open();
  Attempt attempt;
  if (!events) {
    attempt.cases.push_back(std::move(events.error()));
    return attempt;
  }
  if (options.requires_end) events->TrackEnd();
  const eval::WorkLimit::Stop stop(refine::TimeLimit::StopOf(options.budget.time_limit));
  CanonicalPass pass(input, *events);
  attempt.cases = pass.Run(begin);
  ApplyTimeLimit(options.budget.time_limit, attempt.cases);
  if (pass.has_run()) attempt.sides = pass.TakeSides();
  const trace::order::MergedTrace& trace = events->merged();
  attempt.has_new_files = pass.has_run() && input.HasNewFiles(trace.files());
  attempt.has_header = std::ranges::any_of(trace.files(), &trace::order::FileFacts::has_header);
  const bool is_plain_log = !input.has_log_fields() && !attempt.has_header;
  // The pass may have stopped anywhere. The rest of the trace may have warnings, and a later line of a log may show
  // that a field was the log's own all along.
  const bool may_disown =
      pass.has_run() && !options.maps.empty() && is_plain_log && input.is_complete_file() && !os::Interrupt::is_met();
  const bool is_whole = !options.follow && options.at == 0 && std::ranges::any_of(attempt.cases, Conforms);
  // Any verdict may rest on an order that an event near the end of a file overturns.
  const bool may_be_late = pass.has_run() && trace.may_have_late_events() && input.is_complete_file();
  const bool is_out_of_time = refine::TimeLimit::IsReached(options.budget.time_limit) && std::ranges::all_of(attempt.cases, [](const CheckCase& c) { return c.result.verdict == refine::Verdict::kInconclusive; });
  if (!is_out_of_time && (may_disown || is_whole || (may_be_late && !os::Interrupt::is_met()))) pass.SkipToEnd();
  const trace::Doubts doubts = trace.Warnings();
  for (std::size_t i = 0; i < attempt.cases.size(); ++i) {
    const bool is_mapped = i < attempt.sides.size() && attempt.sides[i].mapper;
    AddReadWarnings(is_mapped ? attempt.sides[i].mapper->line_doubts().WithoutDeclared(doubts) : doubts,
                    attempt.cases[i].result);
  }
  for (std::size_t i = 0; i < attempt.sides.size() && !options.skip_text; ++i) {
    const std::unique_ptr<observe::Mapping>& mapping = attempt.sides[i].mapping;
    if (mapping && mapping->refuses_other_lines()) RejectSkippedText(attempt.cases[i].result);
  }
  for (CheckCase& c : attempt.cases) {
    if (!c.result.bad_input) WarnOfUnrecordedEvents(*events, options.budget.start.has_value(), c.result);
    if (is_whole && Conforms(c) && options.windows.is_audited) AccountForInput(*events, c);
    if (const auto& end = events->end(); end && options.at == 0 && Conforms(c)) RequireEnd(*end, c.result);
  }
  const bool is_unordered = options.order == LineOrder::kDefault && !trace.is_total() &&
                            !pass.order().has_logged_order() && !trace.header().clock_error_ns;
  attempt.order.has_unordered_nodes = is_unordered || (input.has_log_fields() && trace.files().size() > 1 && !trace.header().clock_error_ns);
  attempt.order.has_left_file_order = is_unordered && pass.has_left_file_order() && trace.files().size() == 1 &&
                                      (is_plain_log || (!input.has_log_fields() && pass.order().has_operations()));
  for (CheckCase& c : attempt.cases) {
    if (Conforms(c)) c.basis = BasisOfPass(input, trace, pass.order());
  }
  return attempt;
}

// Where time stamps order all files, it does not matter which of them are nodes.
void DropGuessedNodes(const trace::file::StampOrder* order, refine::CheckResult& result) {
  if (order == nullptr || order->clocks.size() < order->log_count || HasDoubt(result, trace::DoubtKind::kEqualTimes))
    return;
  TakeDoubt(result, trace::DoubtKind::kGuessedNodes);
  TakeDoubt(result, trace::DoubtKind::kPartsAsNodes);
}

Attempt CheckWithRestarts(TraceInput& input) {
  input.AllowEarlyNarrowing();
  input.AllowWindowedMerge();
  Attempt attempt = CheckOnce(input);
  while (input.LearnedOwnField() || input.FoundScattered() || attempt.has_new_files ||
         input.NeedsAllStates(attempt.cases))
    attempt = CheckOnce(input);
  for (CheckCase& c : attempt.cases) {
    c.reading = std::make_shared<const trace::order::MergeOptions>(input.reading());
    DropGuessedNodes(input.reading().lanes.reader.stamp_order.get(), c.result);
  }
  return attempt;
}

bool MayGuessOrderOfFiles(const TraceInput& input) {
  std::error_code ignored;
  return !input.options().maps.empty() && input.options().order == LineOrder::kDefault && input.is_complete_file() &&
         std::filesystem::is_directory(input.path(), ignored);
}

Attempt CheckInStampOrder(TraceInput& input, const trace::file::StampOrder& stamps) {
  auto order = std::make_shared<trace::file::StampOrder>(stamps);
  order->sorts_lines = false;
  input.Adjust([order](trace::file::ReaderOptions& reader) { reader.stamp_order = order; });
  Attempt attempt = CheckWithRestarts(input);
  // Stamps that order nothing are no guess.
  for (CheckCase& c : attempt.cases) TakeDoubt(c.result, trace::DoubtKind::kEqualTimes);
  return attempt;
}

// The logs of a folder are concurrent unless the user says otherwise. An order that follows their time stamps is one of
// those orders and far cheaper to find. If no order conforms, it is the one in which the guilty line fails first.
Attempt CheckInBestOrder(TraceInput& input, Guesses& guesses) {
  const bool is_open = input.may_check_again() && MayGuessOrderOfFiles(input) && input.Open();
  const std::optional<trace::file::StampOrder> stamps = is_open ? guesses.stamps() : std::nullopt;
  if (!stamps || stamps->clocks.size() < 2) return CheckWithRestarts(input);
  const auto verdicts_of = [](const Attempt& attempt) {
    std::vector<refine::Verdict> verdicts;
    verdicts.reserve(attempt.cases.size());
    for (const CheckCase& c : attempt.cases) verdicts.push_back(c.result.verdict);
    return verdicts;
  };
  Attempt attempt = CheckInStampOrder(input, *stamps);
  if (std::ranges::all_of(attempt.cases, Conforms)) return attempt;
  const std::vector<refine::Verdict> by_stamps = verdicts_of(attempt);
  input.Adjust(nullptr);
  attempt = CheckWithRestarts(input);
  const bool do_agree = by_stamps == verdicts_of(attempt) && std::ranges::count(by_stamps, refine::Verdict::kViolates) > 0;
  if (do_agree && !refine::TimeLimit::IsReached(input.options().budget.time_limit) && !os::Interrupt::is_met())
    return CheckInStampOrder(input, *stamps);
  return attempt;
}

// The verdicts are final here.
void AddRepairs(const CheckOptions& options, Attempt& attempt) {
  const auto violates = [](const CheckCase& c) { return c.result.verdict == refine::Verdict::kViolates; };
  if (options.budget.repairs_max == 0 || std::ranges::none_of(attempt.cases, violates)) return;
  if (options.budget.progress != nullptr) options.budget.progress->set_phase(refine::SearchProgress::Phase::kRepairs);
  if (options.before_repairs) options.before_repairs(attempt.cases);
  for (std::size_t i = 0; i < attempt.sides.size(); ++i) {
    refine::CheckResult& result = attempt.cases[i].result;
    const SpecSide& side = attempt.sides[i];
    if (!violates(attempt.cases[i])) continue;
    try {
      if (side.add_repairs) {
        side.add_repairs(result);
      } else {
        side.checker->AddRepairs(result);
      }
    } catch (const std::bad_alloc&) {
      result.AddDoubt({trace::DoubtKind::kIncompleteReport, "no repairs are shown: the system has no more memory"});
    }
  }
}

std::vector<CheckCase> CheckInput(TraceInput&& input) {
  const auto begin = std::chrono::steady_clock::now();
  input.AllowOtherReadings();
  Guesses guesses(input, [](TraceInput& other) { return CheckWithRestarts(other).cases; });
  Attempt attempt = CheckInBestOrder(input, guesses);
  guesses.CompareOrder(attempt.order, attempt.cases);
  guesses.CompareProcesses(attempt.cases);
  if (!attempt.has_header) guesses.CompareFiles(attempt.cases);
  guesses.CompareSets(attempt.cases);
  AddExactWriters(input, [](TraceInput& again) { return CheckWithRestarts(again).cases; }, attempt.cases);
  AddRepairs(input.options(), attempt);
  for (std::size_t i = 0; input.options().page.is_wanted && i < attempt.sides.size(); ++i)
    AddPackedRun(attempt.sides[i], input.options(), attempt.cases[i]);
  const std::chrono::duration<double> spent = std::chrono::steady_clock::now() - begin;
  for (CheckCase& one : attempt.cases) one.seconds = spent.count();
  return std::move(attempt.cases);
}

// --at counts events as the report of the whole check does.
void ReadAsWholeCheck(TraceInput& input) {
  CheckOptions options = ForVerdictOnly(input.options());
  options.at = 0;
  const auto reading = CheckInput(TraceInput(input.path(), std::move(options))).front().reading;
  if (!reading || !reading->lanes.reader.stamp_order || reading->lanes.reader.stamp_order->is_declared) return;
  input.Adjust([reading](trace::file::ReaderOptions& reader) { reader.stamp_order = reading->lanes.reader.stamp_order; });
}

}  // namespace

std::vector<CheckCase> CheckTraceAsDeclared(const std::string& path, const CheckOptions& options) {
  TraceInput input(path, options);
  return CheckWithRestarts(input).cases;
}

std::vector<CheckCase> CheckTrace(const std::string& path, const CheckOptions& options) {
  if (!options.follow) {
    TraceInput input(path, options);
    if (options.at > 0 && MayGuessOrderOfFiles(input)) ReadAsWholeCheck(input);
    return CheckInput(std::move(input));
  }
  Following following;
  return FollowTrace(path, options, following);
}

std::vector<CheckCase> FollowTrace(const std::string& path, const CheckOptions& options, Following& following) {
  return CheckInput(TraceInput(path, options, &following));
}

}  // namespace kelpie::driver
