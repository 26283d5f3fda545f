#include "checker/minimize/minimize.h"

#include "checker/base/assert.h"
#include "checker/driver/refusal.h"
#include "checker/minimize/smaller_log.h"
#include "checker/minimize/smaller_trace.h"

namespace kelpie::minimize {

tl::expected<MinimizeResult, std::string> Minimize(const report::CheckCase& refused, const CheckOptions& check,
                                                   const MinimizeOptions& options) {
  using Failure = tl::unexpected<std::string>;
  KELPIE_ASSERT(refused.result.failed_at && refused.reading, "the check rejected an event of the trace");
  if (refused.result.failed_at->index > options.events_max) {
    return Failure("the limit of " + std::to_string(options.events_max) +
                   " events was reached; raise it with --minimize-events");
  }
  if (!check.maps.empty()) return MinimizeLog(refused, check, options);
  SmallerTrace trace(refused, check, options);
  if (const std::string error = trace.Load(); !error.empty()) return Failure(error);
  if (!trace.FailsWithEnoughRoom(driver::SearchSettingsOf(check)))
    return Failure("taken in canonical order, the trace is refused for another reason");
  trace.Run();
  // Judged as anybody would who is given the small trace. Where events are concurrent their order may have mattered.
  CheckOptions again = driver::ForVerdictOnly(check);
  again.specs = {refused.spec_file + refused.instance_suffix()};
  for (const bool is_chain : {false, true}) {
    if (const std::string error = trace.Write(is_chain); !error.empty()) return Failure(error);
    const std::vector<report::CheckCase> cases = driver::CheckTrace(options.folder, again);
    if (cases.size() != 1 || !(driver::RefusalOf(cases.front(), cases.front().result) == trace.reason())) continue;
    return MinimizeResult{trace.kept_count(),         trace.event_count(), trace.facts_left_out(),
                          trace.arguments_left_out(), trace.tries(),       trace.is_over()};
  }
  return Failure("what was written to " + options.folder + " is not refused for the same reason");
}

}  // namespace kelpie::minimize
