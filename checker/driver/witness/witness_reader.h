// Reads the file of `check --witness` and validates each of its steps against the specification and the trace.
#pragma once

#include <string>

#include "checker/driver/check_options.h"
#include "checker/report/results.h"

namespace kelpie::driver {

// `is_strict` of the options is the caller's job.
[[nodiscard]] report::WitnessVerdict RecheckWitness(const std::string& file, const RecheckOptions& options);

}  // namespace kelpie::driver
