// What `drive` reports beside the verdicts, which checker/report renders as it does those of a check.
#pragma once

#include <string>
#include <vector>

#include "checker/drive/options.h"
#include "checker/drive/results.h"

namespace kelpie::drive {

// The runs, the inputs, the coverage of pairs and goals, and the failing run. It ends with a line break.
[[nodiscard]] std::string RunsText(const DriveResult& result);
// The end of the adapter's log if it is at fault, and the files that were kept. It may be empty.
[[nodiscard]] std::string ClosingText(const DriveResult& result);
// What `drive --json` prints: the fields of report::CheckJson, or those of an export, and `drives`.
[[nodiscard]] std::string DriveJson(const std::vector<DriveResult>& results, bool with_coverage);
// The value of `drives`, without a line break.
[[nodiscard]] std::string RunsJson(const std::vector<DriveResult>& results);
// One line, without a line break.
[[nodiscard]] std::string ProgressText(const Progress& progress);

}  // namespace kelpie::drive
