// Quoting for the commands that messages suggest.
#pragma once

#include <string>

namespace kelpie::os {

// A word as a shell reads it back.
[[nodiscard]] std::string QuoteForShell(const std::string& word);
// The same for a file name, which must not be taken for an option.
[[nodiscard]] std::string QuotePathForShell(const std::string& path);

}  // namespace kelpie::os
