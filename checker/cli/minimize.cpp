#include "checker/cli/minimize.h"

#include <CLI/CLI.hpp>
#include <ostream>

#include "checker/cli/refusal.h"
#include "checker/cli/result_folder.h"
#include "checker/cli/smaller_trace.h"

namespace kelpie::cli {

void AddMinimizeOptions(CLI::App& app, MinimizeOptions& options) {
  app.add_option("--minimize", options.folder,
                 "a folder for the smallest trace found that is refused for the same reason as the first that violates")
      ->type_name("DIR");
  app.add_option("--minimize-events", options.events_max, "events up to the refused one that are held in memory")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  app.add_option("--minimize-tries", options.tries_max, "smaller traces to check; then the smallest so far is taken")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
}

std::string Minimize(const report::CheckCase& refused, const CheckOptions& check, const MinimizeOptions& options,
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
  CheckOptions again = check;
  again.specs = {refused.spec_file};
  again.following.reset();  // nobody writes it
  again.checkpoint = {};    // which is of the whole trace
  for (const bool is_chain : {false, true}) {
    if (const std::string error = trace.Write(is_chain); !error.empty()) return error;
    const std::vector<report::CheckCase> cases = CheckTrace(options.folder, again, sources);
    if (cases.size() != 1 || !(RefusalOf(cases.front(), cases.front().result) == trace.reason())) continue;
    return std::to_string(trace.kept_count()) + " of " + std::to_string(trace.event_count()) + " events, " +
           std::to_string(trace.facts_left_out()) + " observed places and " +
           std::to_string(trace.arguments_left_out()) + " arguments left out, refused for the same reason, in " +
           options.folder + " (" + std::to_string(trace.tries()) + " tries)" +
           (trace.is_over() ? "; a higher --minimize-tries may leave out more" : "");
  }
  return "what was written to " + options.folder + " is not refused for the same reason";
}

bool MayMinimize(const MinimizeOptions& options, std::ostream& err) {
  if (options.folder.empty()) return true;
  const std::string why = WhyNotWritten(options.folder);
  if (!why.empty()) err << "--minimize: " << why << "; name a folder that is new or empty\n";
  return why.empty();
}

void MinimizeFirst(const std::vector<report::CheckCase>& cases, const CheckOptions& check,
                   const MinimizeOptions& options, tla::SourceMap& sources, std::ostream& err) {
  for (const report::CheckCase& c : cases) {
    const bool is_refused = c.result.verdict == refine::Verdict::kViolates && c.result.failed_at &&
                            c.result.failed_at->index > 0 && c.trace != "-";
    if (!is_refused) continue;
    err << "minimized: " << Minimize(c, check, options, sources) << "\n";
    return;
  }
  err << "--minimize: no trace that can be read again is refused at an event\n";
}

}  // namespace kelpie::cli
