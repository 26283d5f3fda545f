// The option --accept-doubt of all verbs, and what the doubts make of a verb that only reads.
//
//   AddAcceptDoubtOption(command, codes);
//   const WeighedWarnings weighed = WeighWarnings(0, warnings, is_strict, codes);
//   err << weighed.text;
#pragma once

#include <string>
#include <vector>

#include "trace/file/read_warning.h"
#include "trace/options/command.h"

namespace kelpie::trace::cli {

void AddAcceptDoubtOption(options::Command& command, std::vector<std::string>& codes);

struct WeighedWarnings {
  int exit = 0;
  std::string text;  // the warnings and their remedies; if they removed the success, also the option that accepts them
};

// Marks the accepted warnings. `exit`: the exit code without them.
[[nodiscard]] WeighedWarnings WeighWarnings(int exit, file::ReadWarnings& warnings, bool is_strict,
                                            const std::vector<std::string>& accepted_codes);

}  // namespace kelpie::trace::cli
