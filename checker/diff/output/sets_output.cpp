// The outputs of a comparison of two sets of runs.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "checker/diff/number_text.h"
#include "checker/diff/output/frame.h"
#include "checker/diff/output/open_json.h"
#include "checker/diff/output/output.h"
#include "checker/diff/sets/finding_text.h"
#include "checker/diff/sets/grouping.h"
#include "checker/diff/sets/profile.h"
#include "checker/report/phrases.h"
#include "trace/diff/run_diff.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::diff {

namespace {

constexpr std::array<const char*, 2> kSetSides = {"base", "head"};
constexpr std::array<const char*, 4> kFindingChanges = {"lost", "gained", "higher", "lower"};

std::string AmountText(MeasureKind kind, double amount) {
  if (kind == MeasureKind::kRelation) return amount > 0 ? "occurs" : "never";
  if (kind == MeasureKind::kLine) return NumberText(amount) + " a run";
  return kind == MeasureKind::kLatency ? DurationText(amount)
         : IsLevel(kind)               ? NumberText(amount)
                                       : PercentText(amount);
}

std::string AmountsText(const Finding& finding) {
  const MeasureKind kind = finding.measure.kind;
  std::string text;
  for (std::size_t i = 0; i < 2; ++i) {
    const Finding::Side& side = finding.sides[i];
    text.append(i > 0 ? ", " : "").append(kSetSides[i]).append(" ");
    const std::string runs = std::to_string(side.occurrence_count) + " of " + trace::Counted(side.values.size(), "run");
    if (side.occurrence_count == 0) {
      text += "never in " + trace::Counted(side.values.size(), "run");
    } else if (kind == MeasureKind::kRelation) {
      text += "in " + runs;
    } else {
      text += AmountText(kind, side.center);
      if (kind == MeasureKind::kAction && i == 0) text += " of the steps";
      if (side.occurrence_count < side.values.size() || finding.change <= Finding::Change::kGained)
        text += " (in " + runs + ")";
    }
  }
  return text;
}

std::string ExampleText(const Example& example) {
  if (example.event == 0) return example.place;
  return "event " + std::to_string(example.event) + " (" + example.place + "): " + example.text;
}

// The significant changes that are no findings, apart from those of a machine.
struct OtherChanges {
  const char* key;
  const char* title;
  const std::vector<Finding>& findings;
};

std::array<OtherChanges, 3> OtherChangesOf(const SetComparison& comparison) {
  return {{{"faster", "Shorter, which fails only with --fail-faster", comparison.faster},
           {"accepted", "Accepted by --accept", comparison.accepted},
           {"noisy", "Within the difference between the base and --noise", comparison.noisy}}};
}

std::size_t CountFindingGroups(const std::vector<Finding>& findings) {
  return static_cast<std::size_t>(std::ranges::count_if(findings, [](const Finding& one) { return !one.cause; }));
}

// "3 findings", or "27 findings in 2 groups"
std::string GroupsText(const std::vector<Finding>& findings, const std::string& noun) {
  const std::size_t count = CountFindingGroups(findings);
  return trace::Counted(findings.size(), noun) +
         (count < findings.size() ? " in " + trace::Counted(count, "group") : "");
}

std::string SetsHeadline(const SetComparison& comparison) {
  if (!comparison.findings.empty())
    return "the head differs from the base: " + GroupsText(comparison.findings, "finding");
  // A shorter time may be a lease that ends too early, which only the user can tell from a faster step.
  if (const std::size_t count = comparison.faster.size(); count > 0)
    return "there is no finding, but " + trace::Counted(count, "time") + (count == 1 ? " is" : " are") +
           " shorter in the head";
  return comparison.accepted.empty() && comparison.noisy.empty()
             ? "no difference between the head and the base was found"
             : "no regression was found";
}

std::string SetsScope(const SetComparison& comparison) {
  return trace::Counted(comparison.run_counts[0], "base run") + ", " +
         trace::Counted(comparison.run_counts[1], "head run") + "; " +
         trace::Counted(comparison.feature_count, "feature") + " tested";
}

std::string FalseAlarmText(const SetComparison& comparison) {
  return "if the system is unchanged, at most " + PercentText(comparison.options.false_alarm_rate) +
         " of such comparisons have any finding";
}

// One change shows in many measures of one kind, so the best of each kind are chosen first. They keep their order.
// A finding that has a cause is shown with it, and is not chosen.
std::vector<const Finding*> ChooseFindings(const std::vector<Finding>& findings, std::size_t count_max) {
  std::vector<const Finding*> chosen;
  std::vector<bool> is_chosen(findings.size());
  for (const std::size_t kind_max : {std::size_t{2}, std::size_t{4}, SIZE_MAX}) {
    std::map<std::pair<MeasureKind, bool>, std::size_t> counts;
    std::set<std::tuple<std::string, std::vector<double>, std::vector<double>>> seen;
    for (std::size_t i = 0; i < findings.size() && chosen.size() < count_max; ++i) {
      const Finding& finding = findings[i];
      if (finding.cause) continue;
      // An event that logs one value in two fields gives two findings with the same numbers.
      const bool is_new = seen.emplace(finding.measure.action, finding.sides[0].values, finding.sides[1].values).second;
      if (!is_new && kind_max != SIZE_MAX) continue;
      if (++counts[{finding.measure.kind, finding.change <= Finding::Change::kGained}] > kind_max || is_chosen[i])
        continue;
      is_chosen[i] = true;
      chosen.push_back(&finding);
    }
  }
  std::sort(chosen.begin(), chosen.end());
  return chosen;
}

std::string NameText(const Finding& finding, const SetComparison& comparison) {
  return report::Pad(ChangeWord(finding), 8) + trace::PrintableLine(FindingTitle(finding, comparison));
}

std::string EffectsTitle(std::size_t count) {
  return "it explains " + trace::Counted(count, "time") + (count == 1 ? " that contains it" : " that contain it");
}

// `shown_max`: of the findings that `cause` explains.
std::string EffectsText(const std::vector<Finding>& findings, const Finding& cause, const SetComparison& comparison,
                        std::size_t shown_max) {
  const std::vector<std::size_t> effects = EffectsOf(findings, cause);
  if (effects.empty()) return "";
  std::string text = "          " + EffectsTitle(effects.size()) + (shown_max > 0 ? ":\n" : "\n");
  for (std::size_t i = 0; i < std::min(effects.size(), shown_max); ++i) {
    const Finding& effect = findings[effects[i]];
    text += "            " + NameText(effect, comparison) + "\n                    " + AmountsText(effect) + "\n";
  }
  if (shown_max > 0 && effects.size() > shown_max)
    text += "            and " + std::to_string(effects.size() - shown_max) +
            " more; --top N, --json and --html have them\n";
  return text;
}

// A dot for each run, and a bar at each side's center.
void PlotRuns(const Finding& finding, report::HtmlWriter& html) {
  constexpr double kLeft = 45;
  constexpr double kWidth = 325;
  constexpr std::size_t kDotsMax = 200;
  double low = 0;
  double high = 0;
  for (const Finding::Side& side : finding.sides) {
    for (const double value : side.values) {
      low = std::min(low, value);
      high = std::max(high, value);
    }
  }
  const auto x_of = [&](double value) { return kLeft + (high > low ? kWidth * (value - low) / (high - low) : 0); };
  BeginPlot(384, 72, AmountsText(finding), html);
  for (std::size_t i = 0; i < 2; ++i) {
    const Finding::Side& side = finding.sides[i];
    const double y = 14 + 26 * static_cast<double>(i);
    PlotText(0, y + 4, "start", kSetSides[i], html);
    PlotLine(kLeft, y, kLeft + kWidth, y, "axis", html);
    for (std::size_t run = 0; run < side.values.size(); run += 1 + side.values.size() / kDotsMax)
      PlotDot(x_of(side.values[run]), y + 3 * (static_cast<double>(run % 5) - 2), kSetSides[i], html);
    if (!side.values.empty()) PlotLine(x_of(side.center), y - 11, x_of(side.center), y + 11, "center", html);
  }
  PlotText(kLeft, 68, "start", AmountText(finding.measure.kind, low), html);
  PlotText(kLeft + kWidth, 68, "end", AmountText(finding.measure.kind, high), html);
  html.Close();
}

void WriteFinding(const Finding& finding, const SetComparison& comparison, bool is_significant,
                  report::HtmlWriter& html) {
  html.Open("section", "finding").Open("div").Open("p");
  if (is_significant) html.Put("b", "bad", ChangeWord(finding)).Text(" ");
  WriteQuoting(FindingTitle(finding, comparison), html).Close();
  html.Put("p", "soft", AmountsText(finding) + "; p = " + NumberText(finding.p_value));
  if (is_significant && finding.example)
    WriteQuoting(ExampleText(*finding.example), html.Open("p", "soft").Open("code")).Close().Close();
  html.Close();
  PlotRuns(finding, html);
  html.Close();
}

// A finding of `findings`, and below it those that it explains.
void WriteGroup(const std::vector<Finding>& findings, const Finding& cause, const SetComparison& comparison,
                bool is_significant, report::HtmlWriter& html) {
  WriteFinding(cause, comparison, is_significant, html);
  const std::vector<std::size_t> effects = EffectsOf(findings, cause);
  if (effects.empty()) return;
  html.Open("details", "effects").Put("summary", "soft", EffectsTitle(effects.size()));
  for (const std::size_t effect : effects) WriteFinding(findings[effect], comparison, is_significant, html);
  html.Close();
}

// Requires: `finding` is an element of `findings`.
void WriteFindingJson(const std::vector<Finding>& findings, const Finding& finding, trace::file::JsonBuilder& json) {
  json.Object().Key("kind").Text(NameOf(finding.measure.kind));
  json.Key("change").Text(kFindingChanges[static_cast<std::size_t>(finding.change)]);
  WriteTextOrNull(finding.measure.spec, json.Key("spec"));
  json.Key("measure").Text(ShownTitleOf(finding.measure)).Key("outcome").Text(finding.outcome);
  json.Key("p").Raw(NumberText(finding.p_value)).Key("correlation").Raw(NumberText(finding.correlation));
  for (std::size_t i = 0; i < 2; ++i) {
    const Finding::Side& side = finding.sides[i];
    json.Key(kSetSides[i]).Object().Key("center").Raw(NumberText(side.center));
    json.Key("occurs_in").Number(side.occurrence_count).Key("values").Array();
    for (const double value : side.values) json.Raw(NumberText(value));
    json.End().End();
  }
  json.Key("example");
  if (const Example* const example = finding.example.get()) {
    json.Object()
        .Key("place")
        .Text(example->place)
        .Key("index")
        .Number(example->event)
        .Key("text")
        .Text(example->text)
        .End();
  } else {
    json.Null();
  }
  json.Key("cause").Raw(finding.cause ? std::to_string(*finding.cause) : "null").Key("effects").Array();
  for (const std::size_t effect : EffectsOf(findings, finding)) json.Number(effect);
  json.End().End();
}

}  // namespace

std::string SetsText(const SetComparison& comparison, std::size_t shown_max) {
  const int exit = comparison.exit_code();
  const std::size_t effects_max = std::max<std::size_t>(shown_max / 3, 1);  // of one finding
  std::string text = trace::diff::HeadlinePrefix(exit) + SetsHeadline(comparison) + "\n  " + SetsScope(comparison) +
                     "\n  " + FalseAlarmText(comparison) + "\n";
  const std::vector<const Finding*> shown = ChooseFindings(comparison.findings, shown_max);
  if (!shown.empty()) text += "\n";
  for (const Finding* const finding : shown) {
    text += "  " + NameText(*finding, comparison) + "\n";
    text += "          " + AmountsText(*finding) + "; p = " + NumberText(finding->p_value) + "\n";
    if (finding->example)
      text +=
          "          " + report::Shorten(ExampleText(*finding->example), 80 + finding->example->place.size()) + "\n";
    text += EffectsText(comparison.findings, *finding, comparison, effects_max);
  }
  if (const std::size_t count = CountFindingGroups(comparison.findings); shown.size() < count)
    text += "  and " + std::to_string(count - shown.size()) + " more; --top N, --json and --html have them\n";
  for (const OtherChanges& other : OtherChangesOf(comparison)) {
    constexpr std::size_t kOthersMax = 3;
    if (!other.findings.empty())
      text += "\n" + std::string(other.title) + ": " + GroupsText(other.findings, "change") + "\n";
    for (const Finding* const finding : ChooseFindings(other.findings, kOthersMax)) {
      text += "  " + NameText(*finding, comparison) + "\n          " + AmountsText(*finding) + "\n" +
              EffectsText(other.findings, *finding, comparison, 0);
    }
  }
  return text + NotesText(comparison.notes, comparison.warnings, exit, comparison.is_strict);
}

trace::file::JsonBuilder OpenSetsJson(const SetComparison& comparison, int exit) {
  trace::file::JsonBuilder json = BeginJson(kSetsFormat, trace::diff::ComparisonResultName(exit), exit);
  json.Key("base_runs").Number(comparison.run_counts[0]).Key("head_runs").Number(comparison.run_counts[1]);
  json.Key("false_alarm_rate").Raw(NumberText(comparison.options.false_alarm_rate));
  json.Key("features").Number(comparison.feature_count).Key("noise_fields").Number(comparison.noise_count);
  json.Key("id_fields").Array();
  for (const std::string& field : comparison.id_fields) json.Text(field);
  json.End().Key("findings").Array();
  for (const Finding& finding : comparison.findings) WriteFindingJson(comparison.findings, finding, json);
  json.End().Key("shifted").Array();
  for (const Finding& finding : comparison.shifted) WriteFindingJson(comparison.shifted, finding, json);
  for (const OtherChanges& other : OtherChangesOf(comparison)) {
    json.End().Key(other.key).Array();
    for (const Finding& finding : other.findings) WriteFindingJson(other.findings, finding, json);
  }
  WriteNoteFields(comparison.notes, comparison.warnings, json.End());
  return json;
}

std::string SetsJson(const SetComparison& comparison, int exit) { return CloseJson(OpenSetsJson(comparison, exit)); }

trace::file::JsonBuilder OpenSavedJson(const RunSet& base, int exit) {
  trace::file::JsonBuilder json = BeginJson(kSetsFormat, exit == 0 ? "saved" : "inconclusive", exit);
  WriteNoteFields({}, base.warnings, json.Key("base_runs").Number(base.run_count));
  return json;
}

std::string SavedJson(const RunSet& base, int exit) { return CloseJson(OpenSavedJson(base, exit)); }

std::string SetsHtml(const SetComparison& comparison) {
  constexpr std::size_t kFirstCount = 12;
  constexpr std::size_t kPlotsMax = 500;
  report::HtmlPage html(kPageTitle);
  const int exit = comparison.exit_code();
  BeginComparison(trace::diff::HeadlinePrefix(exit) + SetsHeadline(comparison), exit,
                  SetsScope(comparison) + "; " + FalseAlarmText(comparison) + ". Each dot is a run.", html);
  const std::vector<const Finding*> first = ChooseFindings(comparison.findings, kFirstCount);
  for (const Finding* const finding : first) WriteGroup(comparison.findings, *finding, comparison, true, html);
  if (const std::size_t count = CountFindingGroups(comparison.findings); first.size() < count) {
    html.Open("details").Put("summary", "", trace::Counted(count - first.size(), "more finding"));
    for (const Finding* const finding : ChooseFindings(comparison.findings, kPlotsMax)) {
      if (!std::binary_search(first.begin(), first.end(), finding))
        WriteGroup(comparison.findings, *finding, comparison, true, html);
    }
    if (count > kPlotsMax) html.Put("p", "soft", "--json has the rest.");
    html.Close();
  }
  if (!comparison.shifted.empty()) html.Put("h3", "", "Latencies that changed only as the others did");
  for (const Finding* const finding : ChooseFindings(comparison.shifted, kFirstCount))
    WriteFinding(*finding, comparison, false, html);
  for (const OtherChanges& other : OtherChangesOf(comparison)) {
    if (!other.findings.empty()) html.Put("h3", "", other.title);
    for (const Finding* const finding : ChooseFindings(other.findings, kFirstCount))
      WriteGroup(other.findings, *finding, comparison, false, html);
  }
  if (!comparison.actions.empty()) html.Put("h3", "", "The share of each action");
  for (const Finding& action : comparison.actions) WriteFinding(action, comparison, false, html);
  WriteNotes(comparison.notes, comparison.warnings, html);
  return html.EndBox().Finish();
}

}  // namespace kelpie::diff
