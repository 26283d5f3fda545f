#include "trace/cli/strict.h"

#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_text.h"

namespace kelpie::trace::cli {

void AddAcceptDoubtOption(options::Command& command, std::vector<std::string>& codes) {
  command.Add("--accept-doubt", codes, "give a verdict despite the doubts or the advice with this code")
      .ValueName("CODE")
      .SingleValue()
      .CommaSeparated()
      .Check(CheckDoubtCode);
}

WeighedWarnings WeighWarnings(int exit, file::ReadWarnings& warnings, bool is_strict,
                              const std::vector<std::string>& accepted_codes) {
  AcceptDoubts(accepted_codes, warnings);
  WeighedWarnings weighed{file::ExitWithWarnings(exit, warnings, is_strict), DoubtLines(warnings)};
  if (weighed.exit != exit) weighed.text += AcceptanceAdvice(warnings, is_strict) + "\n";
  return weighed;
}

}  // namespace kelpie::trace::cli
