#include "checker/cli/report_files.h"

#include <algorithm>
#include <ostream>

#include "checker/cli/verb_support.h"
#include "checker/driver/input/event_stream.h"
#include "checker/observe/observer.h"
#include "checker/report/entity_report.h"
#include "checker/report/html.h"
#include "checker/report/junit.h"
#include "checker/report/order.h"
#include "checker/report/packed_run.h"
#include "checker/report/witness.h"
#include "trace/file/run.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::cli {

namespace {

// The number of events at the start of the canonical order that the specification explains.
std::uint64_t ExplainedEventCount(const refine::CheckResult& result) {
  if (result.verdict == refine::Verdict::kConforms) return result.event_count + result.ignored_count;
  const bool has_prefix = result.verdict != refine::Verdict::kBadInput && result.failed_at;
  return has_prefix ? std::max<std::uint64_t>(result.failed_at->index, 1) - 1 : 0;
}

trace::Status AppendCanonicalOrder(const report::CheckCase& c, trace::io::OutputFile& file) {
  constexpr std::size_t kBufferSizeBytes = std::size_t{1} << 16U;
  driver::EventStream events(c.trace, *c.reading);
  const std::string claimed_spec = events.is_open() ? observe::ClaimedSpec(*c.program, events.merged().header()) : "";
  const std::uint64_t event_count = ExplainedEventCount(c.result);
  refine::OrderedEvent ordered;
  std::string lines;
  while (events.where().index < event_count && events.NextAsWritten() != nullptr) {
    ordered.event = events.where();
    for (const trace::Claim& claim : events.written().event.claims) {
      if (claim.spec.empty() || claim.spec == claimed_spec) ordered.event.action = claim.action;
    }
    lines += report::OrderLine(c, ordered);
    if (lines.size() < kBufferSizeBytes) continue;
    if (trace::Status appended = file.Append(lines); !appended.ok()) return appended;
    lines.clear();
  }
  if (const auto& error = events.error(); error && error->cause) return *error->cause;
  return file.Append(lines);
}

// A check that searched other orders has its order in its result. Any other check took the events in canonical order
// and did not keep them, so its trace is read again.
trace::Status WriteOrders(const std::vector<report::CheckCase>& cases, trace::io::OutputFile& file, std::ostream& err) {
  for (const report::CheckCase& c : cases) {
    if (c.result.limit && c.result.limit->is(refine::LimitKind::kCoverage)) continue;  // the result of several traces
    const auto report_none = [&](const char* reason) {
      err << "--write-order: no order of " << trace::PrintableLine(c.trace) << " is written: " << reason << "\n";
    };
    trace::Status appended;
    const bool has_order = c.result.orders && !c.result.orders->is_canonical;
    if (c.divergences && c.result.verdict == refine::Verdict::kConforms) {
      report_none("it has rejected lines, whose causes --accept names");
    } else if (has_order ? c.result.orders->order.empty() : !c.program || ExplainedEventCount(c.result) == 0) {
      report_none("the check explained no event");
    } else if (has_order) {
      std::string lines;
      for (const refine::OrderedEvent& ordered : c.result.orders->order) lines += report::OrderLine(c, ordered);
      appended = file.Append(lines);
    } else if (!trace::file::IsReadOnce(c.trace)) {
      appended = AppendCanonicalOrder(c, file);
    } else {
      report_none("its events were taken in canonical order, and a pipe cannot be read again");
    }
    if (!appended.ok()) return appended;
  }
  return file.Write("");
}

const report::PackedRun* FirstRunOf(const TraceResult& c) {
  if (!c.entities) return c.run.get();
  if (c.entities->selected) return c.entities->selected->check.run.get();
  return c.entities->causes.empty() ? nullptr : c.entities->causes.front().example.check.run.get();
}

}  // namespace

std::vector<trace::io::PlannedOutput> ReportPaths::outputs() const {
  std::vector<trace::io::PlannedOutput> outputs = {
      {"--junit", junit}, {"--html", html}, {"--witness", witness}, {"--write-order", order}};
  std::erase_if(outputs, [](const trace::io::PlannedOutput& output) { return output.path.empty(); });
  return outputs;
}

std::string FindExpressionError(const std::vector<TraceResult>& cases) {
  std::vector<std::string> errors;
  for (const TraceResult& c : cases) {
    const report::PackedRun* const run = FirstRunOf(c);
    if (run == nullptr) continue;
    const std::vector<std::string>& own = run->expression_errors;
    if (errors.empty()) errors = own;
    for (std::size_t i = 0; i < own.size() && i < errors.size(); ++i) {
      if (own[i].empty()) errors[i].clear();
    }
  }
  return trace::Joined(errors, "");
}

bool ReportFiles::Open(std::ostream& err) {
  const auto prepare = [&err](const std::string& path, std::optional<trace::io::OutputFile>& file) {
    return path.empty() || Succeeded(file.emplace(path).Prepare(), err);
  };
  return prepare(paths_.junit, junit_file_) && prepare(paths_.html, html_file_) &&
         prepare(paths_.witness, witness_file_) && prepare(paths_.order, order_file_);
}

bool ReportFiles::Write(const std::vector<TraceResult>& cases, const CheckOptions& options, std::ostream& err) {
  bool is_written = !junit_file_ || Succeeded(junit_file_->Write(report::CheckJUnit(cases)), err);
  if (order_file_) is_written &= Succeeded(WriteOrders(cases, *order_file_, err), err);
  if (html_file_) {
    const std::string error = FindExpressionError(cases);
    err << error;
    is_written &= error.empty();
    is_written &= Succeeded(html_file_->Write(report::CheckHtml(cases, paths_.html_title)), err);
  }
  if (witness_file_) {
    const char* const order = options.order == driver::LineOrder::kFile     ? "file"
                              : options.order == driver::LineOrder::kCausal ? "causal"
                                                                            : "";
    const std::string lines =
        report::WitnessLines(cases, {options.config, options.budget.hidden.actions, options.salvage, options.skip_text,
                                     options.maps, order, options.budget.assumes_end});
    if (lines.empty()) {
      err << "--witness: no trace conforms, so there is no behavior to write\n";
    } else {
      is_written &= Succeeded(witness_file_->Write(lines), err);
    }
  }
  return is_written;
}

}  // namespace kelpie::cli
