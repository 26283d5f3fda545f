// The error for a line that a mapping neither takes nor describes in IgnoredLines. It does not quote the line, because
// reports hold it.
//
//   return OtherLine{OtherLineError(), file, line}.AsError(span);
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "checker/eval/eval_error.h"
#include "checker/observe/pattern.h"

namespace kelpie::observe {

inline constexpr std::string_view kOtherLineMessage = "no rule takes this line, and IgnoredLines does not describe it";

struct OtherLine {
  BadInput bad;
  std::string file;  // of an operation: that of its call
  std::uint64_t line = 0;

  [[nodiscard]] eval::EvalError AsError(const tla::Span& declaration) const;
};

[[nodiscard]] BadInput OtherLineError();

}  // namespace kelpie::observe
