// Sections of the page of html.h, one function each.
#pragma once

#include "checker/report/html/html_writer.h"
#include "checker/report/json.h"

namespace kelpie::report {

// The files of page/, which the build embeds.
[[nodiscard]] std::string_view PageStyle();
[[nodiscard]] std::string_view ExplorerStyle();
[[nodiscard]] std::string_view ExplorerScript();
[[nodiscard]] std::string_view LoaderScript();  // starts the packed ExplorerScript()
// A whole page with PageStyle() and `more_style`.
[[nodiscard]] std::string HtmlDocument(std::string_view title, std::string_view more_style, const HtmlWriter& body,
                                       std::string_view script = {});

// One sentence: why the trace is refused, with the values that decide it.
void WriteReason(const CheckCase& c, HtmlWriter& html);
// Each conjunct with its truth, place and values; what was observed against what the spec has; repairs.
void WriteExplanations(const CheckCase& c, HtmlWriter& html);
// The part of that which one explanation has alone: its remark, its conjuncts and what they forbid.
void WriteConjuncts(const refine::Explanation& explanation, const CheckCase& c, HtmlWriter& html);
// What the event says of each place, before and after; the whole state.
void WriteStates(const CheckCase& c, HtmlWriter& html);
// Actions by how often they were taken; what the trace says nothing about.
void WriteExercised(const CheckCase& c, HtmlWriter& html);

}  // namespace kelpie::report
