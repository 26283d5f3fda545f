// What a report says about the lines of a log that a mapping reads: the text of the failed one, and those that an inner
// condition excluded.
#pragma once

#include <string>

#include "checker/driver/check_options.h"
#include "checker/driver/input/event_mapper.h"
#include "checker/observe/audit/mapping_audit.h"
#include "checker/report/results.h"
#include "trace/file/located_event.h"

namespace kelpie::driver {

// The fields of a line as JSON, for a log that cannot be read again.
[[nodiscard]] std::string FieldsText(const trace::Event& event);

// Reads the line at which the check ended into `line_text`. Leaves that as it is for a pipe.
void QuoteFailedLine(report::CheckCase& c, const trace::file::ReaderOptions& options);

// Such a line looks as if a rule took it, so the user must learn that it was not checked.
void WarnOfExcludedLines(report::CheckCase& c, const tla::SourceMap& sources);

// Adds what the verdict rests on, and the warnings of the audit.
void AddAudit(observe::MappingAudit& audit, const tla::SourceMap& sources, refine::CheckResult& result);

inline constexpr std::size_t kQuotedBytesMax = 2'000;
// The first line of a text, or the first of that line's records, shortened.
[[nodiscard]] std::string QuoteRecord(const std::string& text);
// The line of an event as it is written, shortened. Empty if its file has no lines or cannot be read.
[[nodiscard]] std::string LineOf(const refine::EventReference& event, const trace::file::ReaderOptions& options);

// Text in a file with a header never reaches the mapping. This rejects a pass that has skipped some, unless the
// mapping has OtherLines == "ignored".
void RejectSkippedText(refine::CheckResult& result);

}  // namespace kelpie::driver
