// Shrinks a log that a mapping reads, by removing whole lines while it is rejected for the same reason.
//
//   const auto small = MinimizeLog(refused_case, check, {.folder = "small"});
//
// The result has the file names and the format of the log, unpacked. If the log has one order, the same line is
// rejected. Cost: each try writes the remaining lines, loads the specification and checks them.
#pragma once

#include <string>
#include <tl/expected.hpp>

#include "checker/driver/trace_check.h"
#include "checker/minimize/minimize_options.h"

namespace kelpie::minimize {

// The error says why no small log was written. Requires: `refused` is a violation at an event.
[[nodiscard]] tl::expected<MinimizeResult, std::string> MinimizeLog(const report::CheckCase& refused,
                                                                    const CheckOptions& check,
                                                                    const MinimizeOptions& options);

}  // namespace kelpie::minimize
