#include "trace/cli/strict.h"

#include <ostream>

#include "trace/value/accepted_doubts.h"

namespace kelpie::trace::cli {

void AddAcceptDoubtOption(options::Command& command, std::vector<std::string>& codes) {
  command.Add("--accept-doubt", codes, "give a verdict despite the doubts or the advice with this code")
      .ValueName("CODE")
      .SingleValue()
      .CommaSeparated()
      .Check(CheckDoubtCode);
}

int ApplyStrict(int exit, file::ReadWarnings& warnings, bool is_strict, const std::vector<std::string>& accepted_codes,
                std::ostream& advice) {
  AcceptDoubts(accepted_codes, warnings);
  const int strict_exit = file::ExitWithWarnings(exit, warnings, is_strict);
  if (strict_exit != exit) advice << AcceptanceAdvice(warnings, is_strict) << "\n";
  return strict_exit;
}

}  // namespace kelpie::trace::cli
