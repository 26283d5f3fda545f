#include "checker/report/html.h"

#include <algorithm>
#include <array>
#include <iterator>

#include "checker/report/basis.h"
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

std::string Headline(const CheckCase& c) {
  const refine::CheckResult& r = c.result;
  if (!c.expectation.empty()) return c.trace + ": " + c.expectation;
  if (IsByEntity(c)) return EntitiesHeadline(c);
  switch (r.verdict) {
    case Verdict::kConforms: return c.trace + (AcceptedTitles(c).empty() ? " " : ": ") + CheckSummary(c);
    case Verdict::kViolates: return r.spec + " violated at " + FailedEventText(c);
    case Verdict::kInconclusive: return "Inconclusive about " + r.spec;
    case Verdict::kEvaluation: return r.spec + " cannot be evaluated";
    case Verdict::kBadInput: return c.trace + " cannot be checked" + (r.spec.empty() ? "" : " against " + r.spec);
  }
  return "";
}

struct VerdictWords {
  Verdict verdict;
  const char* of_one;
  const char* of_several;
};

// Worst first: what somebody has to look at stands where the eye begins.
constexpr std::array<VerdictWords, 5> kRankedVerdicts = {{{Verdict::kViolates, " violates", " violate"},
                                                          {Verdict::kBadInput, " not checked", " not checked"},
                                                          {Verdict::kEvaluation, " not evaluated", " not evaluated"},
                                                          {Verdict::kInconclusive, " inconclusive", " inconclusive"},
                                                          {Verdict::kConforms, " conforms", " conform"}}};

void WriteTally(const std::vector<const CheckCase*>& cases, HtmlWriter& html) {
  html.Open("p", "tally");
  if (cases.size() == 1) {
    html.Text(cases[0]->trace).Close();
    return;
  }
  bool is_first = true;
  for (const auto& [verdict, of_one, of_several] : kRankedVerdicts) {
    const auto count = std::ranges::count(cases, verdict, [](const CheckCase* c) { return c->result.verdict; });
    if (count == 0) continue;
    html.Text(is_first ? "" : ", ")
        .Put("b", ColorOf(verdict), std::to_string(count) + (count == 1 ? of_one : of_several));
    is_first = false;
  }
  html.Text(" of " + std::to_string(cases.size()) + " checks").Close();
}

void WriteSummary(const CheckCase& c, HtmlWriter& html) {
  const refine::CheckResult& r = c.result;
  const std::string name = c.name.empty() ? "" : " \u00b7 " + c.name;
  if (!c.expectation.empty()) {
    html.Put("p", "soft", "--expect-violation" + name);
  } else if (IsByEntity(c)) {
    if (const std::string reason = LogReason(c); !reason.empty()) html.Put("p", "reason", reason);
    html.Put("p", "soft", c.trace + name + " \u00b7 " + Counted(r.event_count, "event") + " in " + Seconds(c.seconds));
    for (const std::string& line : BasisLines(c)) html.Put("p", "soft", line);
    WriteCauseTable(*c.entities, html);
  } else if (r.verdict == Verdict::kConforms) {
    html.Put("p", "soft", Counted(r.event_count, "event") + " in " + Seconds(c.seconds) + name);
    for (const std::string& line : BasisLines(c)) html.Put("p", "soft", line);
    if (!r.warnings.empty()) html.Put("p", "open", Counted(r.warnings.size(), "warning"));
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
}

void WriteStuckEvents(const CheckCase& c, HtmlWriter& html) {
  if (c.stuck.empty()) return;
  html.Put("h3", "", "The next events of the other nodes are not explained either").Open("ul", "plain");
  for (const StuckEvent& next : c.stuck) html.Open("li").Put("code", "", StuckText(next)).Close();
  html.Close();
}

void WriteDetails(const CheckCase& c, HtmlPage& html) {
  if (c.run) html.AddExplorer(*c.run);
  if (c.entities && c.entities->selected) {
    const EntityExample& entity = *c.entities->selected;
    html.Put("p", "soft", "entity " + Shorten(entity.key, 200));
    if (!entity.hint.empty()) html.Put("p", "open", "Hint: " + entity.hint);
    if (entity.check.run) html.AddExplorer(*entity.check.run);
  }
  if (IsByEntity(c)) {
    WriteCauseBoxes(*c.entities, c.result.verdict, html);
  } else if (c.result.verdict == Verdict::kViolates && c.expectation.empty()) {
    WriteExplanations(c, html);
    WriteStuckEvents(c, html);
    if (!c.run && !c.around.empty()) WriteStory(c, html);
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

bool IsPlainPass(const CheckCase* c) {
  return c->result.verdict == Verdict::kConforms && c->expectation.empty() && !IsByEntity(*c) && !c->divergences;
}

// A row for each pass, which unfolds. What holds for all of them is said once.
void WritePasses(const std::vector<const CheckCase*>& passes, HtmlPage& html) {
  std::vector<std::string> common = BasisLines(*passes.front());
  for (const CheckCase* c : passes) {
    const std::vector<std::string> own = BasisLines(*c);
    std::erase_if(common, [&](const std::string& line) { return std::ranges::count(own, line) == 0; });
  }
  html.Open("section", "passes").Put("h2", "good", Counted(passes.size(), "check") + " conform");
  for (const std::string& line : common) html.Put("p", "soft", line);
  html.Open("div", "columns");
  for (const char* title : {"trace", "specification", "events", "actions", "warnings", "time"})
    html.Put("span", "", title);
  html.Close();
  for (const CheckCase* c : passes) {
    const refine::CheckResult& r = c->result;
    const auto taken = std::ranges::count_if(r.coverage, [](const auto& one) { return one.second > 0; });
    html.Open("details", "check conforms").Open("summary", "columns");
    html.Put("span", "trace", c->trace + (c->name.empty() ? "" : " \u00b7 " + c->name)).Put("span", "", r.spec);
    html.Put("span", "", std::to_string(r.event_count));
    html.Put("span", "", std::to_string(taken) + " of " + std::to_string(r.coverage.size()));
    html.Put("span", r.warnings.empty() ? "soft" : "open", std::to_string(r.warnings.size()));
    html.Put("span", "", Seconds(c->seconds));
    html.BeginBody();
    for (const std::string& line : BasisLines(*c)) {
      if (std::ranges::count(common, line) == 0) html.Put("p", "soft", line);
    }
    WriteDetails(*c, html);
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
  WriteList("Warnings:", r.warnings, html);
}

std::string CheckHtml(const std::vector<CheckCase>& cases, const std::string& title) {
  std::vector<const CheckCase*> sorted;
  for (const CheckCase& c : cases) sorted.push_back(&c);
  std::ranges::stable_sort(sorted, {}, [](const CheckCase* c) {
    return std::ranges::find(kRankedVerdicts, c->result.verdict, &VerdictWords::verdict);
  });
  const auto failing = static_cast<std::size_t>(std::count_if(
      cases.begin(), cases.end(), [](const CheckCase& c) { return c.result.verdict != Verdict::kConforms; }));
  HtmlPage html(title);
  WriteTally(sorted, html);
  constexpr std::size_t kPassBoxesMax = 2;  // more are a table
  std::vector<const CheckCase*> passes;
  std::ranges::copy_if(sorted, std::back_inserter(passes), IsPlainPass);
  const bool has_table = passes.size() > kPassBoxesMax;
  for (const CheckCase* c : sorted) {
    if (has_table && IsPlainPass(c)) continue;
    const bool is_failure = c->result.verdict != Verdict::kConforms;
    const bool is_open = cases.size() == 1 || (is_failure && failing <= HtmlPage::kOpenBoxesMax);
    WriteSummary(*c, html.BeginBox(c->result.verdict, Headline(*c), is_open));
    WriteDetails(*c, html.BeginBody());
  }
  if (has_table) WritePasses(passes, html);
  return html.Finish();
}

}  // namespace kelpie::report
