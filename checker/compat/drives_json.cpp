#include "checker/compat/drives_json.h"

#include "checker/base/assert.h"
#include "checker/drive/output.h"
#include "checker/report/json/json_value.h"

namespace kelpie::drive {

// NOLINTNEXTLINE(performance-unnecessary-value-param): the released signature
std::string WithDrivesJson(std::string check_json, const std::vector<DriveResult>& results) {
  const report::Json verdicts = report::Json::parse(check_json, nullptr, false);
  KELPIE_ASSERT(verdicts.is_object(), "the result of a check is a JSON object");
  return report::JsonDocument(verdicts, "drives", RunsJson(results));
}

}  // namespace kelpie::drive
