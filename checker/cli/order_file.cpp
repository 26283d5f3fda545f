#include "checker/cli/order_file.h"

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <system_error>

#include "checker/driver/input/event_stream.h"
#include "checker/observe/observer.h"
#include "checker/report/order.h"
#include "trace/value/printable.h"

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

}  // namespace

bool CanBeReadAgain(const std::string& trace_path) {
  std::error_code error;
  return trace_path != "-" && !std::filesystem::is_other(trace_path, error);
}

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
    } else if (CanBeReadAgain(c.trace)) {
      appended = AppendCanonicalOrder(c, file);
    } else {
      report_none("its events were taken in canonical order, and a pipe cannot be read again");
    }
    if (!appended.ok()) return appended;
  }
  return file.Write("");
}

}  // namespace kelpie::cli
