#include "checker/minimize/minimize.h"

#include "checker/minimize/refusal.h"
#include "checker/minimize/smaller_trace.h"

namespace kelpie::minimize {

std::string Minimize(const report::CheckCase& refused, const driver::CheckOptions& check, const MinimizeOptions& options,
                     tla::SourceMap& sources) {
  if (!check.maps.empty()) return "not done: traces that a mapping reads are not made smaller yet";
  if (refused.result.failed_at->index > options.events_max) {
    return "the limit of " + std::to_string(options.events_max) +
           " events was reached; raise it with --minimize-events";
  }
  SmallerTrace trace(refused, check, options);
  if (const std::string error = trace.Load(); !error.empty()) return error;
  if (!trace.FailsWithEnoughRoom(check)) return "taken in canonical order, the trace is refused for another reason";
  trace.Run();
  // Judged as anybody would who is given the small trace. Where events are concurrent their order may have mattered.
  driver::CheckOptions again = check;
  again.specs = {refused.spec_file};
  again.following.reset();  // nobody writes it
  again.checkpoint = {};    // which is of the whole trace
  for (const bool is_chain : {false, true}) {
    if (const std::string error = trace.Write(is_chain); !error.empty()) return error;
    const std::vector<report::CheckCase> cases = driver::CheckTrace(options.folder, again, sources);
    if (cases.size() != 1 || !(RefusalOf(cases.front(), cases.front().result) == trace.reason())) continue;
    return std::to_string(trace.kept_count()) + " of " + std::to_string(trace.event_count()) + " events, " +
           std::to_string(trace.facts_left_out()) + " observed places and " +
           std::to_string(trace.arguments_left_out()) + " arguments left out, refused for the same reason, in " +
           options.folder + " (" + std::to_string(trace.tries()) + " tries)" +
           (trace.is_over() ? "; a higher --minimize-tries may leave out more" : "");
  }
  return "what was written to " + options.folder + " is not refused for the same reason";
}

}  // namespace kelpie::minimize
