#include "checker/init/trial/check_call.h"

#include <atomic>
#include <utility>

#include "checker/driver/log/line_listing.h"
#include "checker/driver/trace_check.h"
#include "checker/eval/work_limit.h"
#include "checker/eval/work_meter.h"
#include "checker/symbolic/solver_reuse.h"

namespace kelpie::init {

namespace {

std::atomic<std::uint64_t> ended_check_count = 0;

LinePlace PlaceOfEvent(const refine::EventReference& event) {
  return {event.file.substr(event.file.rfind('/') + 1), event.line};
}

CheckOptions OptionsOf(const CheckCall& call) {
  CheckOptions options;
  options.specs = {call.spec};
  options.maps = {call.map};
  options.config = call.config;
  options.library = call.library;
  options.guards.limits.witnesses_max = 16;  // the work limit does not count queries
  options.budget.repairs_max = 0;
  options.budget.explain_work_max = 20'000;
  options.budget.is_vacuity_wanted = false;
  options.budget.orders.cuts_max = call.cuts_max;
  options.budget.checks_properties = call.checks_properties;
  if (call.is_in_file_order) options.order = driver::LineOrder::kFile;
  return options;
}

std::string ReasonOf(const report::CheckCase& checked) {
  const refine::CheckResult& result = checked.result;
  for (const tla::Diagnostic& diagnostic : checked.diagnostics) {
    if (diagnostic.severity == tla::Severity::kError) return diagnostic.message;
  }
  if (result.error) return result.error->message;
  if (result.bad_input) return result.bad_input->message + ": " + result.bad_input->found;
  if (result.limit) return "the check reached the limit " + result.limit->name;
  if (result.explanations.empty()) return "";
  const refine::Explanation& nearest = result.explanations.front();
  if (nearest.mismatch && nearest.mismatch->expected) {
    return "the line has " + nearest.mismatch->found + ", the specification " +
           eval::ShortText(*nearest.mismatch->expected);
  }
  return nearest.name.empty() ? "" : nearest.name + " is violated";
}

std::optional<std::int64_t> ExcessOf(const refine::CheckResult& result) {
  const auto small = [](const std::optional<eval::Value>& value) {
    return value && value->is_int() && std::in_range<std::int32_t>(value->as_int()) ? std::optional(value->as_int())
                                                                                    : std::nullopt;
  };
  for (const refine::Explanation& explanation : result.explanations) {
    if (!explanation.mismatch) continue;
    const auto found = small(explanation.mismatch->found_value);
    const auto expected = small(explanation.mismatch->expected);
    if (found && expected) return *found - *expected;
  }
  return std::nullopt;
}

FirstMapping::Verdict VerdictOf(const refine::CheckResult& result) {
  using Verdict = FirstMapping::Verdict;
  if (result.verdict == refine::Verdict::kConforms) return Verdict::kConforms;
  if (result.verdict == refine::Verdict::kInconclusive) return Verdict::kInconclusive;
  // A false Assert of the specification refuses the log. It is no mistake of the mapping.
  const bool is_assertion = result.error && result.error->kind == eval::ErrorKind::kAssert;
  return result.verdict == refine::Verdict::kViolates || is_assertion ? Verdict::kViolates : Verdict::kError;
}

}  // namespace

CheckAnswer CallCheck(const CheckCall& call) {
  const std::uint64_t begin_ns = eval::WorkMeter::ns();
  const auto work_us = [begin_ns] { return (eval::WorkMeter::ns() - begin_ns) / 1'000; };
  const eval::WorkLimit limit(call.work_max);
  const eval::WorkLimit::Stop stop([&] { return work_us() > call.work_us_max; });
  // Starting solvers would be half of the cost. The last check starts its own, so that it finds what `check` will.
  std::optional<symbolic::SolverReuse> reuse;
  if (!call.tries_other_readings) reuse.emplace();
  const std::vector<report::CheckCase> cases = call.tries_other_readings
                                                   ? driver::CheckTrace(call.log, OptionsOf(call))
                                                   : driver::CheckTraceAsDeclared(call.log, OptionsOf(call));
  ++ended_check_count;
  CheckAnswer answer;
  answer.work_us = work_us();
  if (!cases.empty()) {
    const refine::CheckResult& result = cases.front().result;
    answer.verdict = VerdictOf(result);
    answer.reason = ReasonOf(cases.front());
    answer.excess = ExcessOf(result);
    answer.hidden_count = result.hidden.size();
    answer.ignored_count = result.ignored_count;
    if (result.failed_at && result.failed_at->line > 0) {
      answer.failed = PlaceOfEvent(*result.failed_at);
      answer.lines_before = std::max<std::uint64_t>(result.failed_at->index, 1) - 1;
    }
    for (const auto& [action, count] : result.coverage) {
      if (count > 0) answer.taken.insert(action);
    }
    if (result.orders && !result.orders->is_canonical) {
      answer.explained.emplace();
      for (const refine::OrderedEvent& one : result.orders->order) {
        if (one.kind == refine::OrderedEvent::Kind::kEvent) answer.explained->push_back(PlaceOfEvent(one.event));
      }
    }
  }
  if (eval::WorkLimit::is_reached() && answer.verdict != FirstMapping::Verdict::kConforms) {
    answer.verdict = FirstMapping::Verdict::kInconclusive;
    answer.reason = "init gives a check less work than `kelpie check` does";
  }
  return answer;
}

std::uint64_t EndedCheckCount() { return ended_check_count; }

void CallMapping(const CheckCall& call, const std::function<bool(const MappedLine&)>& visit) {
  // A log or a mapping that cannot be read is reported by the check of the draft.
  (void)driver::ListLines(call.log, OptionsOf(call), [&](const driver::ListedLine& line) {
    const std::string place = line.file.substr(line.file.rfind('/') + 1) + ":" + std::to_string(line.line);
    return line.rules.empty() || visit({place, line.event, line.is_other});
  });
}

}  // namespace kelpie::init
