// The parts of a page about a log that was checked entity by entity.
#pragma once

#include "checker/report/entity_report.h"
#include "checker/report/html/html_page.h"

namespace kelpie::report {

// Nothing if no entity has failed.
void WriteCauseTable(const EntityReport& report, HtmlWriter& html);
// The chart, the failing keys, a box for each cause with its example, and the pending obligations. An example that was
// read from JSON is text.
void WriteCauseBoxes(const EntityReport& report, refine::Verdict of_log, HtmlPage& html);

}  // namespace kelpie::report
