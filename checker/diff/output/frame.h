// What the outputs of all three comparisons begin and end with.
#pragma once

#include <string>
#include <vector>

#include "checker/refine/verdict.h"
#include "checker/report/html/html_page.h"
#include "trace/file/json_builder.h"
#include "trace/file/read_warning.h"

namespace kelpie::diff {

using Notes = std::vector<std::string>;

// With the remedies, and for the exit code 2 with the option that accepts the doubts.
[[nodiscard]] std::string NotesText(const Notes& notes, const trace::file::ReadWarnings& warnings, int exit,
                                    bool is_strict);

[[nodiscard]] trace::file::JsonBuilder BeginJson(const char* format, const char* result, int exit);
// These two write fields of the open object.
void WriteNoteFields(const Notes& notes, const trace::file::ReadWarnings& warnings, trace::file::JsonBuilder& json);
void WriteEventPlace(const refine::EventReference& where, trace::file::JsonBuilder& json);
void WriteTextOrNull(const std::string& text, trace::file::JsonBuilder& json);

inline constexpr const char* kPageTitle = "Kelpie diff";
// Begins the body of an open box, in the color of the exit code.
void BeginComparison(const std::string& headline, int exit, const std::string& subtitle, report::HtmlPage& html);
// Writes what the text has between two backticks as code, without them.
report::HtmlWriter& WriteQuoting(std::string_view text, report::HtmlWriter& html);
void WriteNotes(const Notes& notes, const trace::file::ReadWarnings& warnings, report::HtmlWriter& html);
// Opens an svg element that scales to its container. `label` is for screen readers.
void BeginPlot(int width, int height, const std::string& label, report::HtmlWriter& html);
// `anchor`: start, middle or end.
void PlotText(double x, double y, const char* anchor, const std::string& text, report::HtmlWriter& html);
void PlotLine(double x1, double y1, double x2, double y2, const char* classes, report::HtmlWriter& html);
void PlotDot(double x, double y, const char* classes, report::HtmlWriter& html);

}  // namespace kelpie::diff
