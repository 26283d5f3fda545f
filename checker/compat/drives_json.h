// The released form of DriveJson.
#pragma once

#include <string>
#include <vector>

#include "checker/drive/results.h"

namespace kelpie::drive {

// `check_json`, the text of report::CheckJson, with the field `drives`. Requires: it is a JSON object.
[[nodiscard]] std::string WithDrivesJson(std::string check_json, const std::vector<DriveResult>& results);

}  // namespace kelpie::drive
