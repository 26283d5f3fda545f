// Whether a trace may be checked again, or beside another one, and what that costs.
#pragma once

#include <cstdint>
#include <string>

#include "checker/driver/check_options.h"

namespace kelpie::driver {

// Whether the specification may run programs or write files.
[[nodiscard]] bool AllowsSideEffects(const CheckOptions& options);
// The unpacked size of a file or a folder. What cannot be read counts as empty; the check reports it.
[[nodiscard]] std::uint64_t EstimateTraceBytes(const std::string& trace);

}  // namespace kelpie::driver
