// Released functions of checker/diff/output/frame.h.
#pragma once

#include <string>

#include "checker/diff/output/frame.h"
#include "checker/report/html/html_parts.h"

namespace kelpie::diff {

[[nodiscard]] inline std::string EndJson(const Notes& notes, const trace::file::ReadWarnings& warnings,
                                         trace::file::JsonBuilder& json) {
  WriteNoteFields(notes, warnings, json);
  return json.End().text() + "\n";
}

[[nodiscard]] inline report::HtmlWriter BeginPage(const std::string& headline, bool is_bad,
                                                  const std::string& subtitle) {
  report::HtmlWriter html;
  html.Open("main").Put("h1", "", kPageTitle).Put("h2", is_bad ? "bad" : "good", headline).Put("p", "tally", subtitle);
  return html;
}

[[nodiscard]] inline std::string EndPage(const Notes& notes, const trace::file::ReadWarnings& warnings,
                                         report::HtmlWriter& html) {
  WriteNotes(notes, warnings, html);
  return report::HtmlDocument(kPageTitle, "", html.Close());
}

}  // namespace kelpie::diff
