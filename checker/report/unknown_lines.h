// The lines that a mapping neither takes nor declares: the list of their kinds, and an IgnoredLines to paste.
//
//   out << ChecksText(cases) << UnknownLinesText(cases);
//
// The list quotes the log, so it is only for the terminal. No report and no JSON may hold it.
#pragma once

#include <memory>
#include <span>
#include <string>

#include "checker/observe/audit/unknown_kinds.h"
#include "checker/report/results.h"

namespace kelpie::report {

struct UnknownLines {
  observe::UnknownKinds kinds;
  std::shared_ptr<const program::Program> mapping;
  std::shared_ptr<const tla::SourceMap> sources;  // of both
  std::shared_ptr<const CheckCase> without = {};  // of a refusal: the result if they were declared; null: it passes
};

// One list for all cases of each mapping. Empty if no case has such lines.
[[nodiscard]] std::string UnknownLinesText(std::span<const CheckCase> cases);

}  // namespace kelpie::report
