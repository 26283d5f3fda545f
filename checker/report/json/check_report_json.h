// A CheckReport in the JSON of a check. What the other fields of the check do not hold is in its field `report`.
// The functions that read throw Json::exception if a field is missing or has another type.
#pragma once

#include "checker/report/check_report.h"
#include "checker/report/json/json_value.h"

namespace kelpie::report {

// The field `report`.
[[nodiscard]] Json CheckReportToJson(const CheckReport& shown);
// Takes a whole check. Without the field `report`, its `summary` and `text` stand in. Requires: it names a verdict.
[[nodiscard]] CheckReport ReadCheckReport(const Json& check);

[[nodiscard]] Json DoubtToJson(const trace::Doubt& doubt);
// The doubts of a result of any verb, in their order. The message of each includes its count.
[[nodiscard]] trace::Doubts ReadDoubts(const Json& result);

}  // namespace kelpie::report
