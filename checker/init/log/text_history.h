// Reads calls and returns that are written as text, such as `INFO 3 :invoke :cas [1 2]`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checker/init/log/log_sample.h"
#include "tla/resolve/resolved_module.h"

namespace kelpie::init {

struct TextHistory {
  // One for each line of the log, with the fields `process`, `type`, `f` and perhaps `value`; no field for other text.
  std::vector<Line> lines;
  std::string parser;       // the name of an operator that gives these fields for a line of the log
  std::string definitions;  // its text
};

// Nothing unless most lines have a process, a phase and an operation as three words in a row, and each process
// alternates between calls and returns. Limit: the value of an operation has at most 4 words.
[[nodiscard]] std::optional<TextHistory> ReadTextHistory(const std::vector<Line>& lines,
                                                         const resolve::ResolvedSpec& spec);

}  // namespace kelpie::init
