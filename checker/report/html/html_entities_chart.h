// The chart of a log's failures: over its time if each failed line has one, and otherwise over its events.
#pragma once

#include "checker/report/entity_report.h"
#include "checker/report/html/html_writer.h"

namespace kelpie::report {

// A row for all failures, and one for each of the most frequent causes. Nothing if no entity has failed.
void WriteFailureChart(const EntityReport& report, HtmlWriter& html);

}  // namespace kelpie::report
