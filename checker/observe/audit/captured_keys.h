// The patterns of a mapping whose groups it reads. `Captures(text, pattern) # <<>>` only tests a line, and so does a
// definition of that call if each of its uses is such a test.
#pragma once

#include <string_view>

#include "tla/resolve/resolved_module.h"

namespace kelpie::observe {

[[nodiscard]] bool ReadsCaptures(const resolve::ResolvedSpec& module);

// Whether a string of the module has `key=`, other than the patterns that only test a line.
[[nodiscard]] bool HasPatternWithKey(const resolve::ResolvedSpec& module, std::string_view key);

}  // namespace kelpie::observe
