// Reads a text file as editors and shells save it.
#pragma once

#include <cstdint>
#include <string>

#include "checker/ci/expected.h"

namespace kelpie::ci {

// Returns UTF-8 without a byte order mark. A file in UTF-16 needs such a mark.
[[nodiscard]] Expected<std::string> ReadInputFile(const std::string& path, std::uint64_t size_mib_max);

}  // namespace kelpie::ci
