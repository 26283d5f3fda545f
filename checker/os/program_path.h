// Finds the running program, so that it can find the files that were installed with it.
#pragma once

#include <string>

namespace kelpie::os {

// The file of this program, behind its symbolic links; empty if it is unknown. Threads: any.
[[nodiscard]] std::string ProgramPath();

}  // namespace kelpie::os
