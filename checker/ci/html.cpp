#include <algorithm>

#include "checker/ci/formats.h"
#include "checker/report/html/html_entities.h"
#include "checker/report/html/html_page.h"
#include "checker/report/phrases.h"

namespace kelpie::ci {

namespace {

using report::HtmlPage;

void WriteEntityCheck(const Check& check, bool is_open, HtmlPage& html) {
  html.BeginBox(check, check.trace + check.instance + ": " + check.headline, is_open);
  if (!check.is_pass() && !check.do_causes_decide && check.findings.front().message != check.headline)
    html.Put("p", "reason", check.findings.front().message);
  html.Put("p", "soft",
           report::Counted(check.event_count, "event") + (check.name.empty() ? "" : " \u00b7 " + check.name));
  for (const std::string& line : check.basis) html.Put("p", "soft", line);
  report::WriteCauseTable(*check.entities, html);
  report::WriteCauseBoxes(*check.entities, check.verdict, html.PutCaveatSummary(check).BeginBody());
  html.Put("h3", "", "The whole log").Put("pre", "", check.whole_log_text);
  html.EndBox();
}

void WriteCheck(const Check& check, bool is_open, HtmlPage& html) {
  if (check.entities) return WriteEntityCheck(check, is_open, html);
  const bool conforms = check.is_pass();
  const bool is_plain = !check.is_comparison && !check.expects_violation && check.accepted_causes.empty();
  html.BeginBox(check,
                conforms ? check.trace + (is_plain ? " " : ": ") + check.headline : check.findings.front().message,
                is_open);
  html.Put("p", "soft",
           (conforms ? report::Counted(check.event_count, "event") : check.trace) +
               (check.name.empty() ? "" : " \u00b7 " + check.name));
  for (const std::string& line : check.basis) html.Put("p", "soft", line);
  html.PutCaveatSummary(check).BeginBody().Put("pre", "", check.text);
  if (!conforms) {
    html.Open("ul", "plain");
    for (const Location& location : check.findings.front().locations) {
      if (!location.label.empty())
        html.Open("li").Put("code", "", LocationText(location)).Text(": " + location.label).Close();
    }
    html.Close();
  }
  html.EndBox();
}

void WriteCoverage(const Coverage& coverage, HtmlPage& html) {
  html.Put("h3", "",
           "Coverage of " + SpecLabel(coverage.name, coverage.spec) + " over " +
               report::Counted(coverage.trace_count, "trace"));
  html.Put("p", "soft",
           CoveredText(coverage.actions) + " actions taken, " + CoveredText(coverage.conditions) +
               " conditions true, " + CoveredText(coverage.guards) + " guards false");
  html.Open("ul", "plain");
  for (const Coverage::Gap& gap : coverage.gaps) {
    html.Open("li").Text(gap.kind + ": ").Put("code", "", gap.text);
    if (gap.location) html.Text(" ").Put("span", "soft", LocationText(*gap.location));
    html.Close();
  }
  html.Close();
}

}  // namespace

std::string Html(const Model& model, const std::string& title) {
  std::vector<const Check*> checks;
  checks.reserve(model.checks.size());
  for (const Check& check : model.checks) checks.push_back(&check);
  std::ranges::stable_sort(checks, {}, [](const Check* check) {
    return std::pair(check->verdict != refine::Verdict::kViolates, check->verdict == refine::Verdict::kConforms);
  });
  HtmlPage html(title);
  html.Open("p", "tally").Text(TallyHeading(model));
  html.PutTally(model.reports()).Close();
  for (std::size_t i = 0; i < checks.size(); ++i)
    WriteCheck(*checks[i], i < HtmlPage::kOpenBoxesMax && checks[i]->verdict != refine::Verdict::kConforms, html);
  for (const std::string& line : model.unseen) html.Put("p", "soft", line);
  if (model.coverage) {
    for (const Coverage& coverage : *model.coverage) WriteCoverage(coverage, html);
  }
  return html.Finish();
}

}  // namespace kelpie::ci
