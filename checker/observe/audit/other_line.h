// The error for a line that a mapping with OtherLines == "error" neither takes nor describes in IgnoredLines.
//
//   const OtherLine line = DescribeOtherLine(event, claim, kind, place);
//   return line.AsError(span);
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "checker/eval/eval_error.h"
#include "checker/observe/mapping/line_variables.h"
#include "checker/observe/pattern.h"

namespace kelpie::observe {

// The message of every such error begins with this.
inline constexpr std::string_view kOtherLineMessage = "no rule takes this line, and IgnoredLines does not describe it";

struct OtherLine {
  BadInput bad;      // `found` is the text of the line, or else its fields
  std::string file;  // of an operation: that of its call
  std::uint64_t line = 0;
  std::string kind = {};  // op = "tick"

  [[nodiscard]] eval::EvalError AsError(const tla::Span& declaration) const;
};

// `kind`: as IgnoredLines::kind; empty if the line's field `kind` keeps it from the rules.
[[nodiscard]] OtherLine DescribeOtherLine(const trace::Event& event, const trace::Claim& claim, const std::string& kind,
                                          LinePlace place);

}  // namespace kelpie::observe
