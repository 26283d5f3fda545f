#include "checker/report/html/html_page.h"
#include "checker/report/html/html_parts.h"
#include "checker/report/phrases.h"
#include "checker/report/stuck.h"
#include "checker/report/text.h"
#include "checker/report/value_phrases.h"
#include "checker/value/value_order.h"

namespace kelpie::report {

namespace {

constexpr std::size_t kShownValueBytesMax = 20'000;

void WriteStuckSteps(const std::vector<Stuck::Step>& steps, HtmlWriter& html) {
  if (!steps.empty()) html.Put("h3", "", "The last steps");
  for (const Stuck::Step& step : steps) {
    html.Open("p").Put("code", "", WriterText(step.event, std::nullopt)).Close().Open("ul", "plain");
    for (const refine::ForbiddenChange& change : step.changes) html.Put("li", "", ChangeText(change));
    if (step.unlisted_count > 0) html.Put("li", "soft", "and " + Counted(step.unlisted_count, "more change"));
    html.Close();
  }
}

void WriteStuckState(const eval::State& state, const program::Program& program, HtmlWriter& html) {
  html.Put("h3", "", "The state").Open("table", "values").Open("tbody");
  for (std::size_t slot = 0; slot < state.size(); ++slot) {
    html.Open("tr").Put("td", "name", program.spec->variables[slot].name);
    html.Put("td", "value", ShownText(state[slot], kShownValueBytesMax)).Close();
  }
  html.Close().Close();
}

void WriteStuckSections(const Stuck& stuck, HtmlWriter& html) {
  if (const std::string doubt = NotProvedText(stuck); !doubt.empty()) html.Put("p", "open", doubt);
  if (stuck.line) html.Put("pre", "line", ShownText(*stuck.line, kShownValueBytesMax));
  if (!stuck.remark.empty()) html.Put("p", "", stuck.remark);
  for (std::size_t i = 0; i < stuck.explanations().size(); ++i) {
    const refine::Explanation& explanation = stuck.explanations()[i];
    html.Open("section", "explanation").Open("p", "question").Text(ExplanationTitle(stuck, i) + " ");
    html.Put("span", "place", PlaceText(*stuck.explained.sources, explanation.span)).Close();
    WriteConjuncts(explanation, stuck.explained, html);
    html.Close();
  }
  if (stuck.unlisted_count > 0) html.Put("p", "soft", "and " + Counted(stuck.unlisted_count, "more action"));
  WriteStuckSteps(stuck.steps, html);
  if (!stuck.states.empty()) WriteStuckState(stuck.states.front(), *stuck.explained.program, html);
}

}  // namespace

std::string ExploreHtml(const Exploration& explored, const program::Program& program, const tla::SourceMap& sources) {
  const int exit = ExitOf(explored.result.outcome);
  const refine::Verdict verdict = exit == 0   ? refine::Verdict::kConforms
                                  : exit == 1 ? refine::Verdict::kViolates
                                              : refine::Verdict::kInconclusive;
  const Stuck* const stuck = explored.stuck.get();
  HtmlPage html("Kelpie explore");
  const CheckReport shown{.verdict = verdict, .doubts = explored.doubts};
  html.BeginBox(shown, ExploreHeadline(explored.result, program), true);
  if (stuck != nullptr && stuck->has_position()) html.Put("p", "reason", StuckHeadline(*stuck));
  if (stuck != nullptr && stuck->kind != Stuck::Kind::kDisabled) WriteReason(stuck->explained, html);
  html.PutCaveatSummary(shown).BeginBody().PutCaveats(shown);
  if (stuck != nullptr) WriteStuckSections(*stuck, html);
  html.Put("h3", "", "The report as text").Put("pre", "", ExploreText(explored, program, sources));
  return html.EndBox().Finish();
}

}  // namespace kelpie::report
