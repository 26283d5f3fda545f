#include "checker/report/html.h"

#include <algorithm>
#include <array>
#include <iterator>

#include "checker/report/check_report.h"
#include "checker/report/divergences.h"
#include "checker/report/text/entity_text.h"
#include "checker/report/html/html_entities.h"
#include "checker/report/html/html_page.h"
#include "checker/report/html/html_parts.h"
#include "checker/report/phrases.h"
#include "checker/report/text.h"

namespace kelpie::report {

using refine::Verdict;

namespace {

struct ShownCase {
  const CheckCase* check;
  CheckReport report;
};

std::string Headline(const CheckCase& c, const CheckReport& shown) {
  const refine::CheckResult& r = c.result;
  if (shown.expects_violation) return c.trace + ": " + shown.headline;
  if (IsByEntity(c)) return shown.headline;
  switch (r.verdict) {
    case Verdict::kConforms: return c.trace + (shown.accepted_causes.empty() ? " " : ": ") + shown.headline;
    case Verdict::kViolates: return r.spec + " violated at " + FailedEventText(c);
    case Verdict::kInconclusive: return "Inconclusive about " + r.spec;
    case Verdict::kEvaluation: return r.spec + " cannot be evaluated";
    case Verdict::kBadInput: return c.trace + " cannot be checked" + (r.spec.empty() ? "" : " against " + r.spec);
  }
  return "";
}

void WriteTally(const std::vector<ShownCase>& cases, HtmlPage& html) {
  html.Open("p", "tally");
  if (cases.size() == 1) {
    html.Text(cases[0].check->trace).Close();
    return;
  }
  std::vector<const CheckReport*> reports;
  for (const ShownCase& one : cases) reports.push_back(&one.report);
  html.PutTally(reports).Text(" of " + std::to_string(cases.size()) + " checks").Close();
}

void WriteSummary(const CheckCase& c, const CheckReport& shown, HtmlPage& html) {
  const refine::CheckResult& r = c.result;
  const std::string name = c.name.empty() ? "" : " \u00b7 " + c.name;
  if (!c.expectation.empty()) {
    html.Put("p", "soft", "--expect-violation" + name);
  } else if (IsByEntity(c)) {
    if (const std::string reason = LogReason(c); !reason.empty()) html.Put("p", "reason", reason);
    html.Put("p", "soft", c.trace + name + " \u00b7 " + Counted(r.event_count, "event") + " in " + Seconds(c.seconds));
    for (const std::string& line : shown.basis) html.Put("p", "soft", line);
    WriteCauseTable(*c.entities, html);
  } else if (r.verdict == Verdict::kConforms) {
    html.Put("p", "soft", Counted(r.event_count, "event") + " in " + Seconds(c.seconds) + name);
    for (const std::string& line : shown.basis) html.Put("p", "soft", line);
  } else if (r.verdict == Verdict::kViolates) {
    WriteReason(c, html);
    html.Open("p", "soft");
    if (r.failed_at && r.failed_at->id.seq > 0) {
      html.Put("code", "event", EventName(*r.failed_at)).Text(" \u00b7 ");
    }
    html.Text(c.trace + name).Close();
  } else {
    html.Put("p", "reason", NoVerdictReason(c)).Put("p", "soft", c.trace + name);
  }
  html.PutCaveatSummary(shown);
}

void WriteStuckEvents(const CheckCase& c, HtmlWriter& html) {
  if (c.stuck.empty()) return;
  html.Put("h3", "", "The next events of the other nodes are not explained either").Open("ul", "plain");
  for (const StuckEvent& next : c.stuck) html.Open("li").Put("code", "", StuckText(next)).Close();
  html.Close();
}

void WriteDetails(const CheckCase& c, const CheckReport& shown, HtmlPage& html) {
  const bool is_explained = IsByEntity(c) || (shown.verdict == Verdict::kViolates && !shown.expects_violation);
  // Otherwise the whole text follows.
  if (is_explained || shown.is_pass()) html.PutCaveats(shown);
  if (c.run) html.AddExplorer(*c.run);
  if (c.entities && c.entities->selected) {
    const EntityExample& entity = *c.entities->selected;
    html.Put("p", "soft", "entity " + Shorten(entity.key, 200));
    if (!entity.hint.empty()) html.Put("p", "open", "Hint: " + entity.hint);
    if (entity.check.run) html.AddExplorer(*entity.check.run);
  }
  if (IsByEntity(c)) {
    WriteCauseBoxes(*c.entities, c.result.verdict, html);
  } else if (is_explained) {
    WriteExplanations(c, html);
    WriteStuckEvents(c, html);
    WriteStates(c, html);
  } else if (c.result.verdict != Verdict::kConforms) {
    html.Put("pre", "", CheckText(c));
  }
  if (DivergencesOf(c) != nullptr && c.result.verdict <= Verdict::kViolates)
    html.Put("h3", "", "All divergences").Put("pre", "", DivergencesText(c));
  if (c.program) WriteExercised(c, html);
  if (!c.replay.empty()) html.Put("h3", "", "Run it again").Put("pre", "replay", c.replay);
  html.EndBox();
}

bool IsPlainPass(const ShownCase& one) {
  return one.report.is_pass() && !one.report.expects_violation && !IsByEntity(*one.check) && !one.check->divergences;
}

// A row for each pass, which unfolds. What holds for all of them is said once.
void WritePasses(const std::vector<ShownCase>& passes, HtmlPage& html) {
  std::vector<std::string> common = passes.front().report.basis;
  bool has_caveats = false;
  for (const ShownCase& pass : passes) {
    const std::vector<std::string>& own = pass.report.basis;
    has_caveats = has_caveats || pass.report.has_caveats();
    std::erase_if(common, [&](const std::string& line) { return std::ranges::count(own, line) == 0; });
  }
  html.Open("section", "passes").Put("h2", has_caveats ? "open" : "good", Counted(passes.size(), "check") + " conform");
  for (const std::string& line : common) html.Put("p", "soft", line);
  html.Open("div", "columns");
  for (const char* title : {"trace", "specification", "events", "actions", "caveats", "time"})
    html.Put("span", "", title);
  html.Close();
  for (const auto& [c, shown] : passes) {
    const refine::CheckResult& r = c->result;
    const auto taken = std::ranges::count_if(r.coverage, [](const auto& one) { return one.second > 0; });
    html.Open("details", shown.has_caveats() ? "check conforms qualified" : "check conforms").Open("summary", "columns");
    html.Put("span", "trace", c->trace + (c->name.empty() ? "" : " \u00b7 " + c->name)).Put("span", "", r.spec);
    html.Put("span", "", std::to_string(r.event_count));
    html.Put("span", "", std::to_string(taken) + " of " + std::to_string(r.coverage.size()));
    html.Put("span", shown.has_caveats() ? "open" : "soft", shown.has_caveats() ? "yes" : "no",
             {{"title", CaveatSummary(shown)}});
    html.Put("span", "", Seconds(c->seconds));
    html.BeginBody();
    for (const std::string& line : shown.basis) {
      if (std::ranges::count(common, line) == 0) html.Put("p", "soft", line);
    }
    WriteDetails(*c, shown, html);
  }
  html.Close();
}

void WriteList(const char* what, const std::vector<std::string>& items, HtmlWriter& html) {
  if (items.empty()) return;
  html.Open("p").Text(what);
  for (std::size_t i = 0; i < items.size(); ++i) html.Text(i > 0 ? ", " : " ").Put("code", "", items[i]);
  html.Close();
}

}  // namespace

void WriteExercised(const CheckCase& c, HtmlWriter& html) {
  const refine::CheckResult& r = c.result;
  std::vector<std::pair<std::string, std::uint64_t>> actions(r.coverage.begin(), r.coverage.end());
  std::stable_sort(actions.begin(), actions.end(), [](const auto& a, const auto& b) { return a.second > b.second; });
  const std::uint64_t most = actions.empty() ? 0 : actions.front().second;
  html.Put("h3", "", "What the trace exercised");
  html.Put("p", "soft",
           Counted(ReachedCount(r), "event") + " checked, " + std::to_string(r.ignored_count) +
               " not about this specification; at most " + Counted(r.frontier_max, "state") + " at a time");
  html.Open("div", "actions");
  for (const auto& [name, count] : actions) {
    if (count == 0) continue;
    html.Put("code", "action", name).Put("span", "count", std::to_string(count));
    html.Open("span").Put("span", "bar", "",
                          {{"style", "display:block;width:" + std::to_string(1 + 99 * count / most) + "%"}});
    html.Close();
  }
  html.Close();
  WriteList("Never taken:", r.vacuity.never_taken, html);
  const UnloggedNames unlogged = UnloggedNamesOf(r);
  WriteList("Never taken, and declared as not logged:", unlogged.actions, html);
  WriteList("Invariants that held vacuously, and that only unlogged actions exercise:", unlogged.invariants, html);
  WriteList("Invariants whose premise was never true, which say nothing here:", r.vacuity.trivial_invariants, html);
  WriteList("Fields that no check reads:", {r.basis.unread_fields.begin(), r.basis.unread_fields.end()}, html);
  std::vector<std::string> ignored;
  for (const observe::IgnoredLines& lines : c.ignored)
    ignored.push_back(lines.kind + " (" + std::to_string(lines.count) + ")");
  WriteList("Lines that the mapping ignores:", ignored, html);
}

std::string CheckHtml(const std::vector<CheckCase>& cases, const std::string& title) {
  // Worst first: what somebody has to look at stands where the eye begins.
  constexpr std::array kRanks = {Verdict::kViolates, Verdict::kBadInput, Verdict::kEvaluation, Verdict::kInconclusive,
                                 Verdict::kConforms};
  std::vector<ShownCase> sorted;
  for (const Verdict verdict : kRanks) {
    for (const CheckCase& c : cases) {
      if (c.result.verdict == verdict) sorted.push_back({&c, ReportOf(c)});
    }
  }
  const auto failing = static_cast<std::size_t>(std::count_if(
      cases.begin(), cases.end(), [](const CheckCase& c) { return c.result.verdict != Verdict::kConforms; }));
  HtmlPage html(title);
  WriteTally(sorted, html);
  constexpr std::size_t kPassBoxesMax = 2;  // more are a table
  std::vector<ShownCase> passes;
  std::ranges::copy_if(sorted, std::back_inserter(passes), IsPlainPass);
  const bool has_table = passes.size() > kPassBoxesMax;
  for (const ShownCase& one : sorted) {
    if (has_table && IsPlainPass(one)) continue;
    const auto& [c, shown] = one;
    const bool is_open = cases.size() == 1 || (!shown.is_pass() && failing <= HtmlPage::kOpenBoxesMax);
    WriteSummary(*c, shown, html.BeginBox(shown, Headline(*c, shown), is_open));
    WriteDetails(*c, shown, html.BeginBody());
  }
  if (has_table) WritePasses(passes, html);
  return html.Finish();
}

}  // namespace kelpie::report
