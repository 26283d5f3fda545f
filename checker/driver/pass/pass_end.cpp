#include "checker/driver/pass/pass_end.h"

#include <algorithm>
#include <optional>
#include <string>

#include "checker/base/assert.h"
#include "checker/refine/verdict_builder.h"
#include "trace/value/doubt_kind.h"
#include "trace/value/printable.h"

namespace kelpie::driver {

// The merge has compared its events with the readers' records, and each reader its records with the bytes of its file.
void AccountForInput(const EventStream& events, report::CheckCase& c) {
  if (const std::optional<StreamError>& error = events.error())
    return refine::VerdictBuilder::RejectInput(c.result, error->bad, error->where);
  KELPIE_ASSERT(c.result.event_count + c.result.ignored_count == events.merged().event_count(),
                "each event of a trace that conforms was checked or ignored");
  trace::file::InputCounts& counts = c.input.emplace();
  for (const trace::order::FileFacts& file : events.merged().files()) {
    KELPIE_ASSERT(file.is_read_to_end, "a trace that conforms was read to its end");
    counts += file.counts;
  }
}

void RequireEnd(const refine::RunEnd& end, refine::CheckResult& result) {
  const std::optional<refine::RunEnd::OpenNode> open = end.FindOpenNode();
  const auto pending =
      std::ranges::find(result.liveness, liveness::LivenessStatus::kPending, &liveness::PropertyProgress::status);
  if (!open && pending == result.liveness.end()) return;
  const std::string cause =
      open ? end.Describe() : "the property " + pending->name + " is pending in the order that explains the trace";
  refine::VerdictBuilder::LeaveUndecided(
      result,
      refine::LimitReached{NameOf(refine::LimitKind::kEnd), 0, "without --require-end", trace::PrintableLine(cause)});
}

bool HasCutOffLine(const trace::Doubts& of_reader, const CheckOptions& options) {
  return std::ranges::any_of(of_reader, [&](const trace::Doubt& doubt) {
    return doubt.is(trace::DoubtKind::kCutOff) && std::ranges::count(options.accepted_doubts, doubt.code) == 0;
  });
}

bool IsViolatedOnlyByEnd(const refine::CheckResult& result) {
  return result.verdict == refine::Verdict::kViolates && result.explanations.empty() &&
         std::ranges::none_of(result.liveness, [](const liveness::PropertyProgress& one) { return one.at > 0; });
}

void DoubtAssumedEnd(refine::CheckResult& result) {
  result.failed_at.reset();
  refine::VerdictBuilder::LeaveUndecided(
      result, refine::LimitReached{NameOf(refine::LimitKind::kEnd), 0, "--accept-doubt cut-off"});
}

}  // namespace kelpie::driver
