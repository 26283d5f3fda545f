// Reads a baseline or a list of accepted findings, in any encoding that a trace may have.
#pragma once

#include <cstddef>
#include <string>

#include "checker/diff/failure.h"

namespace kelpie::diff {

// At least `size_bytes` of the file as UTF-8, or all of it.
[[nodiscard]] Result<std::string> ReadTextStart(const std::string& path, std::size_t size_bytes);

}  // namespace kelpie::diff
