// Whether a log that is read with the reserved names of the trace format could be read with LogFields instead.
//
//   if (SuitsLogFields(log, 1'000)) ... propose a LogFields ...
//
// With LogFields, `event` is the line as written. So a rule that reads event.key for event.args.key would fail, and
// nothing would read causes, versions or updates.
#pragma once

#include <cstdint>

#include "trace/file/log/log_folder.h"

namespace kelpie::driver {

// It goes by the first `line_count` lines.
[[nodiscard]] bool SuitsLogFields(const trace::file::Log& log, std::uint64_t line_count);

}  // namespace kelpie::driver
