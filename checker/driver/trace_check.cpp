#include "checker/driver/trace_check.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "checker/base/allocation_failure.h"
#include "checker/base/assert.h"
#include "checker/driver/input/read_warnings.h"
#include "checker/driver/input/search_history.h"
#include "checker/driver/input/trace_input.h"
#include "checker/driver/keep_going.h"
#include "checker/driver/log/mapped_lines.h"
#include "checker/driver/log/unknown_lines.h"
#include "checker/driver/page/pack_run.h"
#include "checker/driver/pass/canonical_pass.h"
#include "checker/driver/pass/pass_basis.h"
#include "checker/driver/reading/settle.h"
#include "checker/driver/repeat/exact_writers.h"
#include "checker/driver/repeat/repeated_check.h"
#include "checker/driver/settings.h"
#include "checker/eval/work_limit.h"
#include "checker/refine/open_obligations.h"
#include "checker/refine/time_limit.h"
#include "checker/refine/verdict_builder.h"
#include "checker/report/divergences.h"
#include "checker/symbolic/solver.h"
#include "trace/file/run.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_kind.h"

namespace kelpie::driver {

namespace {

using report::CheckCase;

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

Attempt CheckOnce(TraceInput& input, std::size_t thread_count) {
  const auto begin = std::chrono::steady_clock::now();
  const CheckOptions& options = input.options();
  TraceInput::Opened events = input.Open();
  Attempt attempt;
  if (!events) {
    attempt.cases.push_back(std::move(events.error()));
    return attempt;
  }
  const eval::WorkLimit::Stop stop(refine::TimeLimit::StopOf(options.budget.time_limit));
  CanonicalPass pass(input, *events, thread_count);
  attempt.cases = pass.Run(begin);
  ApplyTimeLimit(options.budget.time_limit, attempt.cases);
  const trace::order::MergedTrace& trace = events->merged();
  attempt.has_new_files = pass.has_run() && input.HasNewFiles(trace.files());
  attempt.has_outdated_checkpoint = pass.has_outdated_checkpoint();
  attempt.has_header = std::ranges::any_of(trace.files(), &trace::order::FileFacts::has_header);
  const bool is_plain_log = !input.has_log_fields() && !attempt.has_header;
  // The pass may have stopped anywhere. The rest of the trace may have warnings. A later line of a log may show that a
  // field was the log's own all along, or that a violation comes only of the order of the lines.
  const bool needs_later_lines = pass.has_run() && !options.maps.empty() && !attempt.has_header && input.is_complete_file() &&
                                 (is_plain_log || (options.at == 0 && HasResult(attempt, Violates)));
  const bool is_whole = !options.follow && options.at == 0 && HasResult(attempt, Conforms);
  // Any verdict may rest on an order that an event near the end of a file overturns.
  const bool may_be_late = pass.has_run() && trace.may_have_late_events() &&
                           (input.is_complete_file() || (!options.follow && input.reading().lanes.reader.stamp_order));
  const bool is_out_of_time = refine::TimeLimit::IsReached(options.budget.time_limit) && std::ranges::all_of(attempt.cases, [](const CheckCase& c) { return c.result.verdict == refine::Verdict::kInconclusive; });
  if (!is_out_of_time && (is_whole || ((needs_later_lines || may_be_late) && !os::Interrupt::is_met()))) pass.SkipToEnd();
  pass.AuditInput(attempt.cases);
  if (pass.has_run()) attempt.sides = pass.TakeSides();
  for (std::size_t i = 0; i < attempt.sides.size(); ++i) {
    CheckCase& c = attempt.cases[i];
    if (!Conforms(c.result)) PlanSecondPass(input, *events, pass.order(), attempt.sides[i], c);
    if (!input.history()->Conclude(options, attempt.sides[i], c)) continue;
    c.stuck.clear();
    c.rejected = nullptr;
    if (attempt.sides[i].mapping) QuoteFailedLine(c, input.reading().lanes.reader);
  }
  const bool is_unordered = options.order == LineOrder::kDefault && !trace.is_total() &&
                            !pass.order().has_logged_order() && !trace.header().clock_error_ns;
  attempt.has_unordered_nodes = is_unordered || (input.has_log_fields() && trace.files().size() > 1 && !trace.header().clock_error_ns);
  attempt.has_left_file_order = is_unordered && pass.has_left_file_order() && trace.files().size() == 1 &&
                                      (is_plain_log || (!input.has_log_fields() && pass.order().has_operations()));
  attempt.is_start_assumed = static_cast<bool>(attempt.cases.front().result.assumed_start);
  using Order = report::Basis::Order;
  for (CheckCase& c : attempt.cases) {
    if (Conforms(c.result))
      c.basis = BasisOfPass(input, trace, pass.order().has_logged_order() ? Order::kLogged : Order::kUnordered);
  }
  return attempt;
}

Engine WholeLogEngine() {
  return {Engine::Kind::kWholeLog, [](TraceInput& input) {
            Attempt attempt;
            try {
              attempt = CheckOnce(input, input.options().spec_jobs);
            } catch (const symbolic::SolverBan::Breach&) {
              attempt = CheckOnce(input, 1);
            }
            for (CheckCase& c : attempt.cases)
              c.reading = std::make_shared<const trace::order::MergeOptions>(input.reading());
            return attempt;
          }};
}

// The verdicts are final here.
void AddRepairs(const CheckOptions& options, Attempt& attempt) {
  if (options.budget.repairs_max == 0 || !HasResult(attempt, Violates)) return;
  if (options.budget.progress != nullptr) options.budget.progress->set_phase(refine::SearchProgress::Phase::kRepairs);
  const auto has_unknown_lines = [](const CheckCase& c) { return c.unknown != nullptr; };
  if (options.before_repairs && std::ranges::none_of(attempt.cases, has_unknown_lines)) options.before_repairs(attempt.cases);
  for (std::size_t i = 0; i < attempt.sides.size(); ++i) {
    refine::CheckResult& result = attempt.cases[i].result;
    const SpecSide& side = attempt.sides[i];
    if (!Violates(result) || report::IsFirstCauseAccepted(attempt.cases[i])) continue;
    try {
      if (side.add_repairs) {
        side.add_repairs(result);
      } else {
        side.checker->AddRepairs(result);
      }
    } catch (const std::exception& error) {
      if (!base::IsOutOfMemory(error)) throw;
      result.AddDoubt({trace::DoubtKind::kIncompleteReport, "no repairs are shown: the system has no more memory"});
    }
  }
}

// Another order, or hidden steps, may meet the obligations that are open in the behavior that was found. Only a search
// that knows of the end looks for those.
void CloseObligations(const std::string& path, const CheckOptions& options, Attempt& attempt) {
  if (options.at > 0 || options.follow || options.checkpoint.is_wanted() || AllowsSideEffects(options) ||
      trace::IsAccepted(options.accepted_doubts, trace::DoubtCode(trace::DoubtKind::kOpenObligation)))
    return;
  std::vector<CheckCase> ended;
  for (std::size_t i = 0; i < attempt.sides.size(); ++i) {
    CheckCase& c = attempt.cases[i];
    const bool has_others = c.result.orders || (c.basis && c.basis->order != report::Basis::Order::kOne) ||
                            !attempt.sides[i].search.budget.hidden.actions.empty();
    if (!has_others || !refine::HasOpenObligation(c.result) || !attempt.input->is_complete_file()) continue;
    if (ended.empty()) {
      CheckOptions with_end = ForVerdictOnly(options);
      with_end.keeps_going = options.keeps_going;
      with_end.budget.assumes_end = true;
      ended = CheckTrace(path, with_end, LastStep::kNone);
    }
    const auto is_met = [](const auto& one) { return one.status == liveness::LivenessStatus::kSatisfied; };
    if (i >= ended.size() || !Conforms(ended[i].result) || !std::ranges::all_of(ended[i].result.liveness, is_met))
      continue;
    for (liveness::PropertyProgress& property : c.result.liveness) property.owed.clear();
    for (const trace::Doubt& doubt : ended[i].result.doubts) {
      if (doubt.is(trace::DoubtKind::kHiddenAtEnd)) c.result.AddDoubt(doubt);
    }
  }
}

}  // namespace

std::vector<CheckCase> CheckTrace(const std::string& path, const CheckOptions& options, LastStep last,
                                  Following* following) {
  std::optional<Following> with_signals;
  if (options.follow && following == nullptr) following = &with_signals.emplace();
  const auto begin = std::chrono::steady_clock::now();
  const Engine engine = WholeLogEngine();
  Attempt attempt = Settle(engine, path, options, following);
  for (std::size_t i = 0; i < attempt.sides.size(); ++i)
    NoteSlowFormula(attempt.sides[i], attempt.cases[i].seconds, attempt.cases[i]);
  AddExactWriters(engine, attempt);
  AddDivergences(attempt);
  if (last == LastStep::kDoubtObligations) {
    CloseObligations(path, options, attempt);
    ListUnknownLines(attempt);
  }
  AddRepairs(options, attempt);
  for (std::size_t i = 0; options.page.is_wanted && i < attempt.sides.size(); ++i) {
    CheckCase& c = attempt.cases[i];
    // A result of the second pass has no behavior to show.
    if (c.program == attempt.sides[i].loaded.program) AddPackedRun(attempt.sides[i], options, c);
  }
  const std::chrono::duration<double> spent = std::chrono::steady_clock::now() - begin;
  constexpr std::chrono::seconds kSlowAfter(5);
  for (CheckCase& one : attempt.cases) {
    one.seconds = spent.count();
    if (spent <= kSlowAfter) one.slow_formula.reset();
    if (last == LastStep::kRefuseUnknownLines) RefuseUnknownLines(one);
    if (last == LastStep::kDoubtObligations && options.at == 0) refine::DoubtOpenObligations(one.result, 0, options.follow);
  }
  return std::move(attempt.cases);
}

std::vector<CheckCase> CheckTraceAsDeclared(const std::string& path, const CheckOptions& options) {
  std::vector<CheckCase> cases = CheckTraceAs({path}, options);
  std::ranges::for_each(cases, RefuseUnknownLines);
  return cases;
}

std::vector<CheckCase> CheckTraceAs(const Reading& reading, const CheckOptions& options) {
  return RunEngine(WholeLogEngine(), reading, options).cases;
}

}  // namespace kelpie::driver
