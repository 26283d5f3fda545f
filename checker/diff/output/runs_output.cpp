// The outputs of a comparison of two runs.
#include <algorithm>

#include "checker/diff/number_text.h"
#include "checker/diff/output/frame.h"
#include "checker/diff/output/open_json.h"
#include "checker/diff/output/output.h"
#include "checker/diff/step.h"
#include "checker/report/packed_run.h"
#include "checker/report/phrases.h"
#include "trace/diff/run_diff.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::diff {

namespace {

using report::Pad;
using report::Shorten;

constexpr std::array<const char*, 2> kRunSides = {"left", "right"};
constexpr std::array<const char*, 4> kDivergenceNames = {"changed", "reordered", "only_left", "only_right"};

std::string RunsHeadline(const SpecComparison& spec) {
  if (!spec.divergence)
    return "the runs are equal under " + spec.spec + ": " + trace::Counted(spec.matched_count, "step");
  return "the runs differ under " + spec.spec + " after " + trace::Counted(spec.matched_count, "equal step");
}

// What was left aside, as a sentence; may be empty.
std::string AllowancesText(const SpecComparison& spec) {
  std::string text;
  if (spec.moved_count > 0) text = trace::Counted(spec.moved_count, "step") + " in another order";
  if (spec.renamed_count == 0) return text;
  text += (text.empty() ? "" : "; ") + trace::Counted(spec.renamed_count, "id") + " renamed: ";
  const auto text_of = [](const RenamedId& id) { return Shorten(id.left, 24) + " is " + Shorten(id.right, 24); };
  text += trace::Joined(spec.first_renamed, ", ", text_of);
  return text + (spec.renamed_count > spec.first_renamed.size() ? ", ..." : "");
}

std::string DivergenceSentence(const Divergence& divergence) {
  switch (divergence.kind) {
    case Divergence::Kind::kChanged:
      return divergence.differences.empty() ? "they take different steps"
                                            : "they take the same action with different values";
    case Divergence::Kind::kReordered: return "they take these two steps in opposite orders, and the order matters";
    case Divergence::Kind::kOnlyLeft:
    case Divergence::Kind::kOnlyRight: break;
  }
  const std::size_t has = divergence.kind == Divergence::Kind::kOnlyLeft ? 0 : 1;
  const std::string other = kRunSides[1 - has];
  if (divergence.sides[1 - has].has_ended)
    return "the " + other + " run ends, and the " + kRunSides[has] + " one goes on";
  return std::string("only the ") + kRunSides[has] + " run takes this step" +
         (divergence.is_window_cut ? ", as far as --max-reorder lets the " + other + " one be searched" : "");
}

std::string WhereText(const ShownStep& step) {
  return "event " + std::to_string(step.where.index) + " (" + PlaceText(step.where) + ")";
}

std::string GivenText(const std::string& value) { return value.empty() ? "not given" : value; }

std::string BeforeText(const StateRow& row, std::size_t length_max) {
  if (row.before[0] == row.before[1] || row.before[0].empty() || row.before[1].empty())
    return Shorten(row.before[row.before[0].empty() ? 1 : 0], length_max);
  return Shorten(row.before[0], length_max / 2) + " / " + Shorten(row.before[1], length_max / 2);
}

// Cuts the common beginning of two long values, so that their difference is on the screen.
std::array<std::string, 2> AtDifference(std::array<std::string, 2> values, std::size_t length_max) {
  const auto common = static_cast<std::size_t>(std::ranges::mismatch(values[0], values[1]).in1 - values[0].begin());
  const bool is_cut =
      values[0] != values[1] && common + 10 > length_max && std::max(values[0].size(), values[1].size()) > length_max;
  const std::size_t cut = is_cut ? trace::Utf8Prefix(values[0], common - length_max / 2).size() : 0;
  for (std::string& value : values) value = Shorten((is_cut ? "..." : "") + value.substr(cut), length_max);
  return values;
}

std::string StatesText(const std::vector<StateRow>& rows) {
  constexpr std::size_t kLinesMax = 16;
  constexpr std::size_t kCellMax = 24;
  constexpr std::size_t kLongMax = 88;
  if (rows.empty()) return "";
  const auto is_short = [](const StateRow& row) {
    return BeforeText(row, 1'000).size() <= kCellMax && row.after[0].size() <= kCellMax &&
           row.after[1].size() <= kCellMax;
  };
  std::array<std::size_t, 3> widths = {5, 6, 10};
  for (std::size_t i = 0; i < std::min(rows.size(), kLinesMax); ++i) {
    widths[0] = std::max(widths[0], Shorten(rows[i].place, 36).size());
    if (!is_short(rows[i])) continue;
    widths[1] = std::max(widths[1], BeforeText(rows[i], 1'000).size());
    widths[2] = std::max(widths[2], rows[i].after[0].size());
  }
  const auto line = [&widths](const char* mark, const std::string& place, const std::string& before,
                              const std::array<std::string, 2>& after) {
    std::string text =
        mark + Pad(place, widths[0] + 2) + Pad(before, widths[1] + 2) + Pad(after[0], widths[2] + 2) + after[1];
    return text.erase(text.find_last_not_of(' ') + 1) + "\n";
  };
  std::string text = "\n" + line("    ", "state", "before", {"after left", "after right"});
  std::size_t shown_count = 0;
  for (; shown_count < rows.size() && static_cast<std::size_t>(std::ranges::count(text, '\n')) < kLinesMax;
       ++shown_count) {
    const StateRow& row = rows[shown_count];
    const char* const mark = row.is_different ? "  > " : "    ";
    const std::string place = Shorten(row.place, 36);
    if (is_short(row)) {
      text += line(mark, place, BeforeText(row, 1'000), row.after);
    } else if (!row.is_changed) {
      text += line(mark, place, BeforeText(row, kLongMax + 4 - widths[0]), {});
    } else {
      const std::array<std::string, 2> after = AtDifference(row.after, kLongMax - 6);
      text.append(mark).append(place).append("\n");
      if (after[0] == after[1]) {
        text += "        after both   " + after[0] + "\n";
        continue;
      }
      text += "        before       " + BeforeText(row, kLongMax - 6) + "\n";
      if (!after[0].empty()) text += "        after left   " + after[0] + "\n";
      if (!after[1].empty()) text += "        after right  " + after[1] + "\n";
    }
  }
  if (shown_count < rows.size())
    text += "    and " + std::to_string(rows.size() - shown_count) + " more; --json and --html have them\n";
  return text;
}

std::string DivergenceText(const Divergence& divergence) {
  constexpr std::size_t kDifferencesMax = 4;
  std::string text = "  " + DivergenceSentence(divergence) + "\n\n";
  for (std::size_t i = 0; i < 2; ++i) {
    const Divergence::Side& side = divergence.sides[i];
    if (side.step) {
      text += "  " + Pad(kRunSides[i], 7) + Shorten(side.step->text, 100) + "\n";
      text += "         " + trace::PrintableLine(WhereText(*side.step)) + "\n";
    }
    if (side.step && !side.remark.empty()) text += "         " + side.remark + "\n";
  }
  if (!divergence.differences.empty()) text += "\n";
  for (std::size_t i = 0; i < std::min(divergence.differences.size(), kDifferencesMax); ++i) {
    const Divergence::Difference& difference = divergence.differences[i];
    const std::array<std::string, 2> values =
        AtDifference({GivenText(difference.values[0]), GivenText(difference.values[1])}, 88);
    text += "  " + Shorten(difference.field, 60);
    text += values[0].size() + values[1].size() <= 50
                ? " is " + values[0] + " on the left and " + values[1] + " on the right\n"
                : "\n    left   " + values[0] + "\n    right  " + values[1] + "\n";
    if (!difference.remark.empty()) text += "    " + trace::PrintableLine(difference.remark) + "\n";
  }
  if (divergence.differences.size() > kDifferencesMax)
    text += "  and " + trace::Counted(divergence.differences.size() - kDifferencesMax, "more field") + "\n";
  return text + StatesText(divergence.states);
}

void WriteDivergence(const Divergence& divergence, trace::file::JsonBuilder& json) {
  json.Object().Key("kind").Text(kDivergenceNames[static_cast<std::size_t>(divergence.kind)]);
  json.Key("window_cut").Boolean(divergence.is_window_cut);
  for (std::size_t i = 0; i < 2; ++i) {
    const Divergence::Side& side = divergence.sides[i];
    json.Key(kRunSides[i]);
    if (!side.step) {
      json.Null();
      continue;
    }
    WriteEventPlace(side.step->where, json.Object());
    WriteTextOrNull(side.remark,
                    json.Key("action").Text(side.step->action).Key("text").Text(side.step->text).Key("remark"));
    json.End();
  }
  json.Key("fields").Array();
  for (const Divergence::Difference& difference : divergence.differences) {
    json.Object().Key("field").Text(difference.field);
    for (std::size_t i = 0; i < 2; ++i) WriteTextOrNull(difference.values[i], json.Key(kRunSides[i]));
    json.End();
  }
  json.End().Key("states").Array();
  for (const StateRow& row : divergence.states) {
    json.Object().Key("place").Text(row.place).Key("differs").Boolean(row.is_different);
    for (std::size_t i = 0; i < 2; ++i) {
      WriteTextOrNull(row.before[i], json.Key(kRunSides[i]).Object().Key("before"));
      WriteTextOrNull(row.after[i], json.Key("after"));
      json.End();
    }
    json.End();
  }
  json.End().End();
}

// PairingData of report/page/data.js.
std::string PairingJson(const RunComparison& comparison, const ExploredRuns& runs) {
  const SpecComparison& spec = comparison.specs.front();
  trace::file::JsonBuilder json;
  json.Object().Key("names").Array().Text(comparison.runs[0]).Text(comparison.runs[1]).End();
  json.Key("equalCount").Number(spec.matched_count).Key("pairs").Array();
  std::pair<std::uint64_t, std::uint64_t> last = {};
  for (const auto& pair : spec.alignment) {
    if (pair.first < runs[0]->first_event && pair.second < runs[1]->first_event) continue;
    json.Raw(std::to_string(static_cast<std::int64_t>(pair.first - last.first)));
    json.Raw(std::to_string(static_cast<std::int64_t>(pair.second - last.second)));
    last = pair;
  }
  json.End();
  if (!spec.divergence) return json.End().text();
  json.Key("divergence").Object().Key("events").Array();
  for (const Divergence::Side& side : spec.divergence->sides) json.Number(side.step ? side.step->where.index : 0);
  json.End().Key("fields").Array();
  for (const Divergence::Difference& difference : spec.divergence->differences)
    json.Array().Text(difference.field).Text(difference.values[0]).Text(difference.values[1]).End();
  return json.End().End().End().text();
}

void WriteExplorers(const RunComparison& comparison, const ExploredRuns& runs, report::HtmlPage& html) {
  if (runs[0] && runs[1] && html.AddAlignedRuns(*runs[0], *runs[1], PairingJson(comparison, runs))) return;
  for (std::size_t i = 0; i < 2; ++i) {
    if (!runs[i]) continue;
    const SpecComparison& spec = comparison.specs.front();
    html.Put("h3", "", kRunSides[i] + (": " + comparison.runs[i]));
    html.AddExplorer(*runs[i], spec.divergence && spec.divergence->sides[i].step ? DivergingEvent(spec, i) : 0);
  }
}

void WriteDivergingSteps(const Divergence& divergence, report::HtmlWriter& html) {
  constexpr std::size_t kValueMax = 60;
  html.Open("p", "reason").Text(DivergenceSentence(divergence));
  if (!divergence.differences.empty()) {
    const Divergence::Difference& first = divergence.differences.front();
    const auto values = AtDifference({GivenText(first.values[0]), GivenText(first.values[1])}, kValueMax);
    html.Text(": ").Put("code", "", first.field).Text(" is ").Put("code", "", values[0]).Text(" on the left and ");
    html.Put("code", "", values[1]).Text(" on the right");
    if (!first.remark.empty()) html.Text("; " + first.remark);
  }
  html.Close().Open("table", "steps");
  for (std::size_t i = 0; i < 2; ++i) {
    const Divergence::Side& side = divergence.sides[i];
    if (!side.step) continue;
    WriteQuoting(side.step->text, html.Open("tr").Put("th", "", kRunSides[i]).Open("td").Open("code")).Close();
    html.Put("span", "soft", " \u00b7 " + WhereText(*side.step));
    if (!side.remark.empty()) WriteQuoting(side.remark, html.Open("div", "open")).Close();
    html.Close().Close();
  }
  html.Close();
}

void WriteDifferences(const Divergence& divergence, report::HtmlWriter& html) {
  const auto begin_table = [&html](const char* heading, std::initializer_list<const char*> columns) {
    html.Put("h3", "", heading).Open("table", "state").Open("tr");
    for (const char* column : columns) html.Put("th", "", column);
    html.Close();
  };
  if (!divergence.differences.empty()) begin_table("Fields that differ", {"field", "left", "right"});
  for (const Divergence::Difference& difference : divergence.differences) {
    html.Open("tr", "differs").Put("td", "", difference.field);
    for (std::size_t i = 0; i < 2; ++i) html.Put("td", "", GivenText(difference.values[i]), {{"title", kRunSides[i]}});
    html.Close();
  }
  if (!divergence.differences.empty()) html.Close();
  if (divergence.states.empty()) return;
  begin_table("States", {"place", "before", "after left", "after right"});
  for (const StateRow& row : divergence.states) {
    html.Open("tr", row.is_different ? "differs" : "").Put("td", "", row.place);
    if (row.is_changed) {
      html.Put("td", "", BeforeText(row, 400), {{"title", "before"}});
      html.Put("td", "changes", row.after[0], {{"title", "after left"}})
          .Put("td", "changes", row.after[1], {{"title", "after right"}});
    } else {
      html.Put("td", "", BeforeText(row, 2'000), {{"title", "unchanged"}, {"colspan", "3"}});
    }
    html.Close();
  }
  html.Close();
}

void PlotAlignment(const SpecComparison& spec, report::HtmlWriter& html) {
  constexpr double kLeft = 70;
  constexpr double kBottom = 200;
  if (spec.alignment.empty()) return;
  std::pair<std::uint64_t, std::uint64_t> stop = spec.alignment.back();
  if (spec.divergence && spec.divergence->sides[0].step) stop.first = spec.divergence->sides[0].step->where.index;
  if (spec.divergence && spec.divergence->sides[1].step) stop.second = spec.divergence->sides[1].step->where.index;
  std::uint64_t last = std::max(stop.first, stop.second);
  for (const auto& [left, right] : spec.alignment) last = std::max({last, left, right});
  const auto dot = [&](const std::pair<std::uint64_t, std::uint64_t>& pair, const char* classes) {
    const auto scale = static_cast<double>(last);
    PlotDot(kLeft + 420 * static_cast<double>(pair.first) / scale,
            kBottom - 190 * static_cast<double>(pair.second) / scale, classes, html);
  };
  html.Put("h3", "", "Alignment");
  html.Put(
      "p", "soft",
      "Each dot is a pair of equal steps. A dot off the diagonal is a step that the runs have in different places.");
  BeginPlot(510, 235, "event numbers of paired steps", html);
  PlotLine(kLeft, kBottom, kLeft + 420, kBottom, "axis", html);
  PlotLine(kLeft, kBottom, kLeft, 10, "axis", html);
  PlotText(kLeft + 420, kBottom + 15, "end", std::to_string(last), html);
  PlotText(kLeft - 6, 16, "end", std::to_string(last), html);
  PlotText(kLeft + 210, kBottom + 28, "middle", "left event", html);
  PlotText(kLeft - 6, 105, "end", "right event", html);
  constexpr std::uint64_t kDotsMax = 512;
  std::vector<bool> has_dot(kDotsMax + 1);
  for (const auto& pair : spec.alignment) {
    const std::uint64_t column = pair.first * kDotsMax / last;
    if (!has_dot[column]) dot(pair, "pair");
    has_dot[column] = true;
  }
  if (spec.divergence) dot(stop, "stop");
  html.Close();
}

}  // namespace

std::string RunsText(const RunComparison& comparison) {
  const int exit = comparison.exit_code();
  std::string text = trace::diff::HeadlinePrefix(exit);
  for (const SpecComparison& spec : comparison.specs) {
    const bool is_first = &spec == comparison.specs.data();
    text += (is_first || !comparison.has_divergence() || &spec != &comparison.specs[1] ? "" : "\n") +
            RunsHeadline(spec) + "\n";
    if (const std::string allowances = AllowancesText(spec); !allowances.empty()) text += "  " + allowances + "\n";
    if (is_first && spec.divergence) text += DivergenceText(*spec.divergence);
  }
  return text + NotesText(comparison.notes, comparison.warnings, exit, comparison.is_strict);
}

trace::file::JsonBuilder OpenRunsJson(const RunComparison& comparison, int exit) {
  trace::file::JsonBuilder json = BeginJson(kRunsFormat, trace::diff::ComparisonResultName(exit), exit);
  json.Key("left").Text(comparison.runs[0]).Key("right").Text(comparison.runs[1]).Key("specs").Array();
  for (const SpecComparison& spec : comparison.specs) {
    json.Object().Key("spec").Text(spec.spec).Key("equal_steps").Number(spec.matched_count);
    json.Key("moved_steps").Number(spec.moved_count).Key("renamed_ids").Number(spec.renamed_count).Key("divergence");
    if (spec.divergence) {
      WriteDivergence(*spec.divergence, json);
    } else {
      json.Null();
    }
    json.End();
  }
  WriteNoteFields(comparison.notes, comparison.warnings, json.End());
  return json;
}

std::string RunsJson(const RunComparison& comparison, int exit) { return CloseJson(OpenRunsJson(comparison, exit)); }

std::string RunsHtml(const RunComparison& comparison, const ExploredRuns& runs) {
  report::HtmlPage html(kPageTitle);
  for (const SpecComparison& spec : comparison.specs) {
    const int exit = trace::diff::ExitOfComparison(!spec.divergence, comparison.warnings, comparison.is_strict);
    BeginComparison(trace::diff::HeadlinePrefix(exit) + RunsHeadline(spec), exit,
                    "left: " + comparison.runs[0] + ", right: " + comparison.runs[1], html);
    if (spec.divergence) WriteDivergingSteps(*spec.divergence, html);
    if (&spec == comparison.specs.data()) WriteExplorers(comparison, runs, html);
    html.Put("p", "soft", AllowancesText(spec));
    if (spec.divergence) WriteDifferences(*spec.divergence, html);
    PlotAlignment(spec, html);
    html.EndBox();
  }
  WriteNotes(comparison.notes, comparison.warnings, html);
  return html.Finish();
}

std::uint64_t DivergingEvent(const SpecComparison& spec, std::size_t side) {
  if (!spec.divergence) return 0;
  const std::optional<ShownStep>& step = spec.divergence->sides[side].step;
  return step ? step->where.index : spec.last_paired[side];
}

}  // namespace kelpie::diff
