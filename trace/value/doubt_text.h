// Doubts as every verb prints them.
//
//   warning: run.jsonl:3: the last line is incomplete [cut-off]
//   note: the header sets N [header-constant]
//   to resolve cut-off: check the trace when its writer has finished, or remove the incomplete end
//
// The text is printable, and each line ends with a line break.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "trace/value/doubt.h"

namespace kelpie::trace {

// "warning: file:line: message [code]", or "note: ...", without a line break.
[[nodiscard]] std::string LabelledDoubt(const Doubt& doubt);

// Each distinct remedy of the doubts and the advice that are not accepted. The later lines of a remedy are indented
// further, and have no label, so that they can be pasted.
[[nodiscard]] std::string RemedyLines(std::span<const Doubt> doubts, std::string_view indent = {});

// A line for each doubt, and then the remedies.
[[nodiscard]] std::string DoubtLines(std::span<const Doubt> doubts, std::string_view indent = {});

}  // namespace kelpie::trace
