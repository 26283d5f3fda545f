#include "checker/observe/audit/other_line.h"

namespace kelpie::observe {

eval::EvalError OtherLine::AsError(const tla::Span& declaration) const {
  return {.kind = eval::ErrorKind::kNoCase,
          .message = bad.message + "; " + bad.hint,
          .span = declaration,
          .cause = eval::ErrorCause::kOtherLine};
}

BadInput OtherLineError() {
  return {.code = "other-line",
          .message = std::string(kOtherLineMessage),
          .hint = "give such lines a rule, or describe them in IgnoredLines if they are no steps"};
}

}  // namespace kelpie::observe
