// The trace of KelpieNodeOutside: the tools' own records beside those of the nodes, and the starts on defective data.
//
//   const std::string problem = WriteOutsideTrace(run, tool_timeout_ms, "run/records", "run/outside");
#pragma once

#include <cstdint>
#include <string>

#include "impl/torture/torture_run.h"

namespace kelpie::torture {

// Returns what went wrong, or an empty string.
[[nodiscard]] std::string WriteOutsideTrace(const TortureRun& run, std::int64_t tool_timeout_ms,
                                            const std::string& records, const std::string& out);

}  // namespace kelpie::torture
