#include "checker/diff/output/frame.h"

#include <map>
#include <utility>

#include "checker/diff/number_text.h"
#include "checker/diff/options.h"
#include "checker/diff/output/output.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_text.h"
#include "trace/value/printable.h"

namespace kelpie::diff {

std::string NotesText(const Notes& notes, const trace::file::ReadWarnings& warnings, int exit, bool is_strict) {
  std::string text;
  for (const std::string& note : notes) text.append("note: ").append(trace::PrintableLine(note)).append("\n");
  // Each run of a set may have the same warning.
  constexpr std::size_t kShownMax = 3;
  std::map<std::pair<std::string, std::string>, std::size_t> counts;  // by label and code
  trace::Doubts shown;
  for (const trace::Doubt& doubt : warnings) {
    if (++counts[{doubt.is_note ? "note: " : "warning: ", doubt.code}] <= kShownMax) shown.push_back(doubt);
  }
  text += trace::DoubtLines(shown);
  for (const auto& [kind, count] : counts) {
    if (count > kShownMax)
      text += kind.first + "--json has " + std::to_string(count - kShownMax) + " more of [" + kind.second + "]\n";
  }
  if (exit == 2 && trace::PreventsPass(warnings, is_strict))
    text += trace::AcceptanceAdvice(warnings, is_strict) + "\n";
  return text;
}

trace::file::JsonBuilder BeginJson(const char* format, const char* result, int exit) {
  trace::file::JsonBuilder json;
  json.Object().Key("format").Text(format).Key("result").Text(result).Key("exit").Raw(std::to_string(exit));
  return json;
}

void WriteNoteFields(const Notes& notes, const trace::file::ReadWarnings& warnings, trace::file::JsonBuilder& json) {
  json.Key("notes").Array();
  for (const std::string& note : notes) json.Text(note);
  trace::file::AppendWarnings(warnings, json.End().Key("warnings"));
  json.Key("error").Null();
}

std::string FailureJson(const char* format, const Failure& failure) {
  const bool is_out_of_time = failure.code == DiffOptions::kOutOfTime;
  trace::file::JsonBuilder json =
      BeginJson(format, is_out_of_time ? "inconclusive" : "bad_input", is_out_of_time ? 2 : 3);
  json.Key("error").Object().Key("code").Text(failure.code).Key("message").Text(failure.text).End();
  return json.End().text() + "\n";
}

void WriteTextOrNull(const std::string& text, trace::file::JsonBuilder& json) {
  if (text.empty()) {
    json.Null();
  } else {
    json.Text(text);
  }
}

void WriteEventPlace(const refine::EventReference& where, trace::file::JsonBuilder& json) {
  json.Key("index").Number(where.index).Key("node").Text(where.id.node);
  json.Key("incarnation").Number(where.id.incarnation).Key("seq").Number(where.id.seq).Key("file").Text(where.file);
  json.Key("line").Raw(where.line > 0 ? std::to_string(where.line) : "null");
}

void BeginComparison(const std::string& headline, int exit, const std::string& subtitle, report::HtmlPage& html) {
  using enum refine::Verdict;
  html.BeginBox(exit == 0   ? kConforms
                : exit == 1 ? kViolates
                            : kInconclusive,
                headline, true)
      .Put("p", "soft", subtitle);
  html.BeginBody();
}

report::HtmlWriter& WriteQuoting(std::string_view text, report::HtmlWriter& html) {
  while (true) {
    const std::size_t open = text.find('`');
    const std::size_t close = open == std::string_view::npos ? open : text.find('`', open + 1);
    if (close == std::string_view::npos) return html.Text(text);
    html.Text(text.substr(0, open)).Put("code", "", text.substr(open + 1, close - open - 1));
    text.remove_prefix(close + 1);
  }
}

void WriteNotes(const Notes& notes, const trace::file::ReadWarnings& warnings, report::HtmlWriter& html) {
  if (!notes.empty() || !warnings.empty()) {
    html.Put("h3", "", "Notes").Open("ul", "plain");
    for (const std::string& note : notes) WriteQuoting(note, html.Open("li")).Close();
    for (const trace::file::ReadWarning& warning : warnings) {
      const bool needs_cure = warning.prevents_pass(true);
      WriteQuoting(warning.Text() + (needs_cure ? "; to resolve it: " + warning.cure : ""), html.Open("li")).Close();
    }
    html.Close();
  }
}

void BeginPlot(int width, int height, const std::string& label, report::HtmlWriter& html) {
  html.Open("svg", "plot",
            {{"viewBox", "0 0 " + std::to_string(width) + " " + std::to_string(height)},
             {"role", "img"},
             {"aria-label", label}});
}

void PlotText(double x, double y, const char* anchor, const std::string& text, report::HtmlWriter& html) {
  html.Put("text", "", text, {{"x", NumberText(x)}, {"y", NumberText(y)}, {"text-anchor", anchor}});
}

void PlotLine(double x1, double y1, double x2, double y2, const char* classes, report::HtmlWriter& html) {
  html.Put("line", classes, "",
           {{"x1", NumberText(x1)}, {"y1", NumberText(y1)}, {"x2", NumberText(x2)}, {"y2", NumberText(y2)}});
}

void PlotDot(double x, double y, const char* classes, report::HtmlWriter& html) {
  const std::string_view kind = classes;
  html.Put("circle", classes, "",
           {{"cx", NumberText(x)},
            {"cy", NumberText(y)},
            {"r", kind == "pair"   ? "2"
                  : kind == "stop" ? "5"
                                   : "3.5"}});
}

}  // namespace kelpie::diff
