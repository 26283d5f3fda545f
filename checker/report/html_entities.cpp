#include "checker/report/html_entities.h"

#include "checker/report/entity_text.h"
#include "checker/report/html_parts.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

void WriteExampleBox(const EntityCause& cause, refine::Verdict of_log, bool is_open, HtmlPage& html) {
  const EntityExample& example = cause.example;
  const CheckCase& c = example.check;
  const bool is_explained = example.saved_text.empty() && c.result.verdict == refine::Verdict::kViolates;
  html.BeginBox(VerdictOfCause(cause, of_log), CauseSummary(cause), is_open);
  if (is_explained) WriteReason(c, html);
  html.BeginBody().Put("pre", "", is_explained ? ExampleLinesText(example) : ExampleText(example));
  if (is_explained && !example.hint.empty()) html.Put("p", "open", "Hint: " + example.hint);
  if (c.run) html.AddExplorer(*c.run);
  if (is_explained) {
    for (const std::string& warning : c.result.warnings) html.Put("p", "open", "Warning: " + warning);
    WriteExplanations(c, html);
    WriteStates(c, html);
    if (!c.replay.empty()) html.Put("h3", "", "Run this entity again").Put("pre", "replay", c.replay);
  }
  html.EndBox();
}

}  // namespace

void WriteCauseTable(const EntityReport& report, HtmlWriter& html) {
  if (report.causes.empty()) return;
  html.Open("table", "causes").Open("tr");
  for (const char* title : {"entities", "cause", "first", "last"}) html.Put("th", "", title);
  html.Close();
  for (const EntityCause& cause : report.causes) {
    html.Open("tr").Put("td", "", std::to_string(cause.count));
    html.Open("td").Put("code", "", trace::PrintableLine(cause.title));
    if (cause.is_accepted) html.Put("span", "soft", " (accepted)");
    html.Close().Put("td", "soft", FailurePlaceText(cause.first)).Put("td", "soft", FailurePlaceText(cause.last));
    html.Close();
  }
  html.Close();
}

void WriteCauseBoxes(const EntityReport& report, refine::Verdict of_log, HtmlPage& html) {
  const std::vector<const EntityCause*> causes = CausesToExplain(report);
  if (!causes.empty()) html.Put("h3", "", "An example of each cause");
  for (const EntityCause* cause : causes) WriteExampleBox(*cause, of_log, causes.size() == 1, html);
  if (!report.pending.empty()) html.Put("pre", "", PendingText(report));
}

}  // namespace kelpie::report
