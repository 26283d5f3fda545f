// Writes runs of the specification as ITF files, for test drivers that compare whole states (--export).
//
//   tl::expected<DriveResult, std::string> result = ExportRuns(options);
//
// Every action is an input, with all its parameters. The strategies choose as they do for an adapter, and a random
// successor stands for the answer.
#pragma once

#include <string>
#include <tl/expected.hpp>

#include "checker/drive/options.h"
#include "checker/drive/results.h"

namespace kelpie::drive {

// The result has a case only if the specification cannot be used. Requires: `export_folder` is set.
[[nodiscard]] tl::expected<DriveResult, std::string> ExportRuns(const DriveOptions& options);

}  // namespace kelpie::drive
