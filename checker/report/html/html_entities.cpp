#include "checker/report/html/html_entities.h"

#include <map>
#include <string_view>
#include <vector>

#include "checker/report/html/html_entities_chart.h"
#include "checker/report/html/html_parts.h"
#include "checker/report/phrases.h"
#include "checker/report/text/entity_text.h"
#include "trace/value/doubt_text.h"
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
    if (!c.result.doubts.empty()) html.Put("pre", "caveats", trace::DoubtLines(c.result.doubts));
    WriteExplanations(c, html);
    WriteStates(c, html);
    if (!c.replay.empty()) html.Put("h3", "", "Run this entity again").Put("pre", "replay", c.replay);
  }
  html.EndBox();
}

using ListedFailures = std::vector<const EntityFailure*>;

// By title, in the order of the log. Each cause knows its first and last failure, also beyond the report's list.
std::map<std::string_view, ListedFailures> ListFailuresByCause(const EntityReport& report) {
  std::map<std::string_view, ListedFailures> listed;
  for (const EntityFailure& failure : report.failures) listed[failure.cause].push_back(&failure);
  for (const EntityCause& cause : report.causes) {
    ListedFailures& own = listed[cause.title];
    for (const EntityFailure* const known : {&cause.first, &cause.last}) {
      if (own.empty() || own.back()->Precedes(*known)) own.push_back(known);
    }
  }
  return listed;
}

std::string FailingKeyText(const EntityFailure& failure) {
  if (LacksKey(failure.key, failure.verdict)) return "(no key)";
  return failure.key.empty() ? "(empty key)" : trace::PrintableLine(failure.key);
}

void WriteKeysOfCause(const EntityCause& cause, const ListedFailures& listed, HtmlWriter& html) {
  constexpr std::size_t kOpenKeysMax = 24;
  html.OpenDetails("failing-keys", listed.size() <= kOpenKeysMax);
  const bool is_whole = listed.size() >= cause.count;
  html.Open("summary").Put("code", "", trace::PrintableLine(cause.title)).Text(" ");
  html.Put("span", is_whole ? "soft" : "open",
           (is_whole ? "" : std::to_string(listed.size()) + " of ") + Counted(cause.count, "failure") +
               (is_whole ? "" : " listed") + (cause.is_accepted ? ", accepted" : ""));
  html.Close().Open("ul");
  for (const EntityFailure* const failure : listed) {
    if (!is_whole && failure == listed.back())
      html.Put("li", "open", std::to_string(cause.count - listed.size()) + " not listed");
    html.Open("li").Put("code", "", FailingKeyText(*failure)).Text(" ");
    html.Put("span", "", FailurePlaceText(*failure)).Close();
  }
  html.Close().Close();
}

void WriteFailingKeys(const EntityReport& report, HtmlWriter& html) {
  if (report.causes.empty()) return;
  std::map<std::string_view, ListedFailures> listed = ListFailuresByCause(report);
  std::uint64_t count = 0;
  std::uint64_t listed_count = 0;
  for (const EntityCause& cause : report.causes) {
    count += cause.count;
    listed_count += listed[cause.title].size();
  }
  html.Put("h3", "", "Failing keys");
  if (listed_count < count) {
    html.Open("p", "open unlisted");
    html.Text("Only " + std::to_string(listed_count) + " of the " + std::to_string(count) +
              " failures are listed: the first " + std::to_string(report.failures.size()) +
              " of the log, and the first and the last of each cause. A key that is not here may have failed too. ");
    html.Put("code", "", "kelpie check --write-failures FILE").Text(" writes them all.").Close();
  }
  html.Open("p", "soft").Text(listed_count < count ? "" : "Every failure is listed, with its line. ");
  html.Text("Use the browser's search to find a key, and ").Put("code", "", "kelpie check --entity=KEY");
  html.Text(" to explain it.").Close();
  for (const EntityCause& cause : report.causes) WriteKeysOfCause(cause, listed[cause.title], html);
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
  WriteFailureChart(report, html);
  WriteFailingKeys(report, html);
  const std::vector<const EntityCause*> causes = CausesToExplain(report);
  if (!causes.empty()) html.Put("h3", "", "An example of each cause");
  for (const EntityCause* cause : causes) WriteExampleBox(*cause, of_log, causes.size() == 1, html);
}

}  // namespace kelpie::report
