// Keeps the text of a line from a mapping that would notice it.
//
//   const LineUse use(*module.spec);
//   if (use.may_notice_text()) line = WithoutLineText(line);
//
// A line with structure has its text in LogLine::parts. A mapping may tell plain text from other lines by the presence
// of `text`, or may compare the whole record, so such a mapping first gets the line without it.
#pragma once

#include <optional>

#include "checker/observe/audit/field_reads.h"
#include "trace/value/event.h"

namespace kelpie::driver {

using LineUse = observe::FieldReads;

// The line without the `text` that stands beside its fields, also in `call` and `return`. Nothing if it has none.
[[nodiscard]] std::optional<trace::Event> WithoutLineText(const trace::Event& line);

}  // namespace kelpie::driver
