// The outputs of a comparison of two revisions of a specification.
#include <algorithm>

#include "checker/diff/number_text.h"
#include "checker/diff/output/frame.h"
#include "checker/diff/output/open_json.h"
#include "checker/diff/output/output.h"
#include "checker/report/phrases.h"
#include "trace/diff/run_diff.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::diff {

namespace {

constexpr std::array<const char*, 2> kRevisionSides = {"base", "head"};
constexpr std::array<const char*, 5> kVerdictChanges = {"newly_rejected", "newly_accepted", "other_reason", "unknown",
                                                        "none"};

std::string RevisionsHeadline(const RevisionComparison& comparison) {
  const std::size_t unknown_count = comparison.CountOf(TraceVerdicts::Change::kUnknown);
  const std::size_t changed_count = comparison.changed_count();
  const std::string all = trace::Counted(comparison.traces.size(), "trace");
  if (changed_count + unknown_count == 0) return "no verdict changes on " + all;
  return "the verdict changes on " + std::to_string(changed_count) + " of " + all +
         (unknown_count > 0 ? ", and is not known on " + std::to_string(unknown_count) : "");
}

// Traces with the same sentence are listed together.
std::string CauseText(const TraceVerdicts& one) {
  const auto& [base, head] = one.sides;
  switch (one.change) {
    case TraceVerdicts::Change::kNewlyRejected: return "newly rejected: in the head, " + head.rejection->Text();
    case TraceVerdicts::Change::kNewlyAccepted: return "newly accepted: in the base, " + base.rejection->Text();
    case TraceVerdicts::Change::kOtherReason:
      return "rejected differently: in the base, " + base.rejection->Text() + "; in the head, " +
             head.rejection->Text();
    case TraceVerdicts::Change::kUnknown: return "not known, because a check is inconclusive";
    case TraceVerdicts::Change::kNone: break;
  }
  return head.rejection ? "rejected by both, for the same reason" : "accepted by both";
}

std::vector<std::pair<std::string, std::vector<const TraceVerdicts*>>> GroupByCause(
    const RevisionComparison& comparison) {
  std::vector<std::pair<std::string, std::vector<const TraceVerdicts*>>> groups;
  for (const TraceVerdicts& one : comparison.traces) {
    const std::string cause = CauseText(one);
    auto group = std::ranges::find_if(groups, [&](const auto& known) { return known.first == cause; });
    if (group == groups.end()) group = groups.insert(group, {cause, {}});
    group->second.push_back(&one);
  }
  return groups;
}

std::string StopsText(const TraceVerdicts& one) {
  std::string text;
  for (std::size_t i = 0; i < 2; ++i) {
    const RevisionVerdict& side = one.sides[i];
    if (side.verdict == refine::Verdict::kConforms) continue;
    text.append(text.empty() ? "" : "; ");
    if (one.change >= TraceVerdicts::Change::kOtherReason) text.append(kRevisionSides[i]).append(": ");
    if (!side.rejection) {
      text += side.limit;
    } else if (side.event && side.event->index > 0) {
      text += report::EventText(*side.event) + ", " + report::Shorten(report::EventName(*side.event), 80);
    } else {
      text += "rejected without an event";
    }
  }
  return text;
}

// How far each revision accepts the trace.
void PlotProgress(const TraceVerdicts& one, report::HtmlWriter& html) {
  constexpr double kLeft = 45;
  const auto reached = [](const RevisionVerdict& side) { return side.event ? side.event->index : side.event_count; };
  const std::uint64_t last = std::max({reached(one.sides[0]), reached(one.sides[1]), std::uint64_t{1}});
  BeginPlot(384, 56, "the events that each revision accepts", html);
  for (std::size_t i = 0; i < 2; ++i) {
    const RevisionVerdict& side = one.sides[i];
    const double y = 10 + 18 * static_cast<double>(i);
    const double x = kLeft + 325 * static_cast<double>(reached(side)) / static_cast<double>(last);
    PlotText(0, y + 4, "start", kRevisionSides[i], html);
    PlotLine(kLeft, y, x, y, side.verdict == refine::Verdict::kInconclusive ? "undecided" : "accepted", html);
    if (side.rejection) PlotDot(x, y, "stop", html);
  }
  PlotText(kLeft + 325, 50, "end", "event " + std::to_string(last), html);
  html.Close();
}

}  // namespace

std::string RevisionsText(const RevisionComparison& comparison) {
  constexpr std::size_t kTracesMax = 5;
  std::string text = RevisionsHeadline(comparison) + "\n";
  for (const auto& [cause, traces] : GroupByCause(comparison)) {
    if (traces.front()->change == TraceVerdicts::Change::kNone) {
      text += "  " + cause + ": " + trace::Counted(traces.size(), "trace") + "\n";
      continue;
    }
    text += "  " + cause + "\n";
    for (std::size_t i = 0; i < std::min(traces.size(), kTracesMax); ++i)
      text += "    " + trace::PrintableLine(traces[i]->trace + ": " + StopsText(*traces[i])) + "\n";
    if (traces.size() > kTracesMax)
      text += "    and " + std::to_string(traces.size() - kTracesMax) + " more; --json and --html have them\n";
  }
  return text + NotesText(comparison.notes, comparison.warnings, comparison.exit_code(), comparison.is_strict);
}

trace::file::JsonBuilder OpenRevisionsJson(const RevisionComparison& comparison, int exit) {
  trace::file::JsonBuilder json = BeginJson(kRevisionsFormat, trace::diff::ComparisonResultName(exit), exit);
  json.Key("base").Text(comparison.spec_files[0]).Key("head").Text(comparison.spec_files[1]).Key("traces").Array();
  for (const TraceVerdicts& one : comparison.traces) {
    json.Object().Key("trace").Text(one.trace).Key("change").Text(
        kVerdictChanges[static_cast<std::size_t>(one.change)]);
    for (std::size_t i = 0; i < 2; ++i) {
      const RevisionVerdict& side = one.sides[i];
      const Rejection rejection = side.rejection.value_or(Rejection());
      json.Key(kRevisionSides[i]).Object().Key("verdict").Text(refine::NameOf(side.verdict));
      WriteTextOrNull(side.rejection ? rejection.Text() : side.limit, json.Key("reason"));
      WriteTextOrNull(rejection.conjunct, json.Key("conjunct"));
      WriteTextOrNull(rejection.place, json.Key("place"));
      if (side.event) {
        WriteEventPlace(*side.event, json.Key("event").Object());
        json.End();
      } else {
        json.Key("event").Null();
      }
      json.End();
    }
    json.End();
  }
  WriteNoteFields(comparison.notes, comparison.warnings, json.End());
  return json;
}

std::string RevisionsJson(const RevisionComparison& comparison, int exit) {
  return CloseJson(OpenRevisionsJson(comparison, exit));
}

std::string RevisionsHtml(const RevisionComparison& comparison) {
  report::HtmlPage html(kPageTitle);
  BeginComparison(RevisionsHeadline(comparison), comparison.exit_code(),
                  "base: " + comparison.spec_files[0] + ", head: " + comparison.spec_files[1], html);
  for (const auto& [cause, traces] : GroupByCause(comparison)) {
    WriteQuoting(cause, html.Open("h3")).Close();
    for (const TraceVerdicts* const one : traces) {
      html.Open("section", "finding").Open("div").Put("p", "", one->trace).Put("p", "soft", StopsText(*one)).Close();
      PlotProgress(*one, html);
      html.Close();
    }
  }
  WriteNotes(comparison.notes, comparison.warnings, html);
  return html.EndBox().Finish();
}

}  // namespace kelpie::diff
