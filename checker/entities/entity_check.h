// Checks a log entity by entity, if its mapping defines Entities. README.md of this folder has the design.
#pragma once

#include <optional>
#include <string>

#include "checker/driver/check_options.h"
#include "checker/report/results.h"

namespace kelpie::entities {

// False also if a mapping cannot be read; the ordinary check reports that.
[[nodiscard]] bool IsDeclared(const std::string& trace, const CheckOptions& options);

// Nothing: no mapping defines Entities, and no option needs one. `is_strict` of the options is the caller's job.
[[nodiscard]] std::optional<report::CheckCase> CheckIfDeclared(const std::string& trace, const CheckOptions& options);

}  // namespace kelpie::entities
