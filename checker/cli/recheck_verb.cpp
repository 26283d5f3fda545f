#include <ostream>

#include "checker/cli/verb_support.h"
#include "checker/cli/verbs.h"
#include "checker/os/stack.h"
#include "checker/report/json.h"
#include "checker/report/text.h"
#include "trace/cli/strict.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_text.h"

namespace kelpie::cli {

int RunRecheck(int argc, const char* const* argv, std::ostream& out, std::ostream& err) {
  os::ExitOnStackOverflow();
  trace::options::Command command(
      "kelpie recheck",
      "Validates a behavior that `kelpie check --witness` wrote, step by step, without the search and without caches. "
      "Exit code: 0 valid, 1 rejected, 2 inconclusive, 3 bad input.");
  std::string file;
  bool is_json = false;
  RecheckOptions options;
  command.Add("WITNESS", file, "the file that `kelpie check --witness` wrote").ValueName("FILE").Required();
  command.Add("--trace", options.trace, "the trace (default: the one that the witness names)").ValueName("PATH");
  command.Add("--spec", options.spec, "the specification (default: the one that the witness names)").ValueName("FILE");
  command.Add("--config", options.config, "the model file (default: the one that the check used)").ValueName("FILE");
  command.Add("--map", options.maps, "the mapping (default: the one that the witness names)").ValueName("FILE");
  AddLibraryOption(command, options.library);
  command.AddFlag("--strict", options.is_strict,
                  "report inconclusive also for advice; a doubt does so without this option");
  trace::cli::AddAcceptDoubtOption(command, options.accepted_doubts);
  AddJsonOption(command, is_json);
  AddEvaluationOptions(command, options.evaluation);
  command.BeginGroup("Options");
  if (const auto exit = command.Parse(argc, argv, out, err)) return *exit;
  const Result<RecheckResult> result = Recheck(file, options);
  if (!result) return ReportError(result.error(), err);
  err << result->diagnostics << trace::DoubtLines(result->warnings);
  const bool is_undecided = result->outcome == RecheckResult::Outcome::kInconclusive;
  if (is_undecided && trace::PreventsPass(result->warnings, options.is_strict))
    err << trace::AcceptanceAdvice(result->warnings, options.is_strict) << "\n";
  out << (is_json ? report::RecheckJson(*result) : report::RecheckText(file, *result));
  return report::ExitOf(result->outcome);
}

}  // namespace kelpie::cli
