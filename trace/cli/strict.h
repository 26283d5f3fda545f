// The option --accept-doubt of all verbs, and what --strict makes of the doubts of a verb that only reads.
//
//   AddAcceptDoubtOption(command, codes);
//   const int exit = ApplyStrict(0, warnings, is_strict, codes, err);     // before the warnings are printed
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

#include "trace/file/read_warning.h"
#include "trace/options/command.h"

namespace kelpie::trace::cli {

void AddAcceptDoubtOption(options::Command& command, std::vector<std::string>& codes);

// Marks the accepted warnings, and returns the exit code. If --strict fails, one line on `advice` names the option.
[[nodiscard]] int ApplyStrict(int exit, file::ReadWarnings& warnings, bool is_strict,
                              const std::vector<std::string>& accepted_codes, std::ostream& advice);

}  // namespace kelpie::trace::cli
