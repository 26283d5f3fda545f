#include "checker/report/check_report.h"

#include <algorithm>
#include <array>
#include <set>

#include "checker/report/basis.h"
#include "checker/report/phrases.h"
#include "checker/report/text.h"
#include "checker/report/text/entity_text.h"
#include "trace/value/doubt_text.h"
#include "trace/value/printable.h"
#include "trace/value/text.h"

namespace kelpie::report {

namespace {

void AddEntityParts(const CheckCase& c, CheckReport& shown) {
  const refine::CheckResult& r = c.result;
  shown.entities = c.entities;
  shown.do_causes_decide = !shown.is_pass() && DoCausesDecide(*c.entities, r.verdict, r.limit ? r.limit->name : "");
  shown.whole_log_text = WholeLogText(c, false);
}

void AddPendingProperties(const CheckCase& c, CheckReport& shown) {
  using enum liveness::LivenessStatus;
  std::set<std::string> names;
  // Beside failing entities, the properties of the result are those of one example.
  if (!IsByEntity(c) || CausesToExplain(*c.entities).empty()) {
    for (const liveness::PropertyProgress& property : c.result.liveness) {
      if (property.status != kSatisfied && property.status != kViolated) names.insert(property.name);
    }
  }
  if (!names.empty()) shown.pending_text = LivenessText(c);
  if (IsByEntity(c)) {
    for (const PendingEntity& entity : c.entities->pending) names.insert(entity.property);
    shown.pending_text.insert(0, PendingText(c));
  }
  for (const std::string& name : names) shown.pending_properties.push_back(trace::PrintableLine(name));
}

void AddHiddenSteps(const CheckCase& c, CheckReport& shown) {
  std::set<std::string> actions;
  shown.hidden_count = c.result.hidden_unlisted;
  for (const refine::HiddenUse& use : c.result.hidden) {
    shown.hidden_count += use.count;
    actions.insert(use.action);
  }
  for (const std::string& action : actions) shown.hidden_actions.push_back(trace::PrintableLine(action));
  shown.hidden_text = HiddenText(c);
}

enum class TallyKind : std::uint8_t { kOfVerdict, kExpectation, kAccepted };

TallyKind TallyKindOf(const CheckReport& shown) {
  if (shown.expects_violation && shown.verdict <= refine::Verdict::kViolates) return TallyKind::kExpectation;
  return shown.is_pass() && !shown.accepted_causes.empty() ? TallyKind::kAccepted : TallyKind::kOfVerdict;
}

}  // namespace

bool CheckReport::has_caveats() const {
  return hidden_count > 0 || !pending_properties.empty() || !std::ranges::all_of(doubts, &trace::Doubt::is_note);
}

CheckReport ReportOf(const CheckCase& c) {
  const refine::CheckResult& r = c.result;
  CheckReport shown{.name = trace::PrintableLine(c.name),
                    .trace = trace::PrintableLine(c.trace),
                    .spec = trace::PrintableLine(r.spec),
                    .verdict = r.verdict,
                    .failed_check = r.check ? static_cast<int>(*r.check) : 0,
                    .text = StoredCheckText(c),
                    .seconds = c.seconds,
                    .instance = trace::PrintableLine(c.instance_suffix()),
                    .headline = trace::PrintableLine(IsByEntity(c) ? EntitiesHeadline(c) : CheckSummary(c)),
                    .expects_violation = !c.expectation.empty(),
                    .event_count = r.event_count,
                    .basis = BasisLines(c),
                    .doubts = r.doubts,
                    .accepted_causes = AcceptedTitles(c)};
  if (IsByEntity(c)) AddEntityParts(c, shown);
  AddPendingProperties(c, shown);
  AddHiddenSteps(c, shown);
  return shown;
}

std::string CaveatSummary(const CheckReport& shown) {
  std::set<std::string> warnings;
  std::set<std::string> accepted;
  std::set<std::string> notes;
  for (const trace::Doubt& doubt : shown.doubts)
    (doubt.is_note ? notes : doubt.is_accepted ? accepted : warnings).insert(trace::PrintableLine(doubt.code));
  std::vector<std::string> parts;
  const auto add = [&](const char* label, const auto& names) {
    if (!names.empty()) parts.push_back(label + trace::Joined(names));
  };
  add("warning: ", warnings);
  add("accepted: ", accepted);
  add("pending: ", shown.pending_properties);
  if (shown.hidden_count > 0) {
    parts.push_back(Counted(shown.hidden_count, "hidden step") +
                    (shown.hidden_actions.empty() ? "" : " (" + trace::Joined(shown.hidden_actions) + ")"));
  }
  add("note: ", notes);
  return trace::Joined(parts, "; ");
}

std::string CaveatLines(const CheckReport& shown) {
  return shown.pending_text + shown.hidden_text + trace::DoubtLines(shown.doubts, "  ");
}

std::string PassLine(const CheckReport& shown) {
  const std::string caveats = CaveatSummary(shown);
  return shown.trace + shown.instance + ": " + shown.headline + (caveats.empty() ? "" : "; " + caveats);
}

std::vector<TallyPart> TallyOf(std::span<const CheckReport* const> reports) {
  using enum refine::Verdict;
  using enum TallyKind;
  struct Row {
    refine::Verdict verdict;
    TallyKind kind;
    const char* of_one;
    const char* of_several;
  };
  constexpr std::array kRows = {
      Row{kViolates, kOfVerdict, "violates", "violate"},
      Row{kViolates, kExpectation, "lacks the expected violation", "lack the expected violation"},
      Row{kEvaluation, kOfVerdict, "cannot be evaluated", "cannot be evaluated"},
      Row{kBadInput, kOfVerdict, "has bad input", "have bad input"},
      Row{kInconclusive, kOfVerdict, "is inconclusive", "are inconclusive"},
      Row{kConforms, kOfVerdict, "conforms", "conform"},
      Row{kConforms, kAccepted, "has only accepted violations", "have only accepted violations"},
      Row{kConforms, kExpectation, "violates as expected", "violate as expected"}};
  std::vector<TallyPart> parts;
  for (const Row& row : kRows) {
    const auto count = std::ranges::count_if(
        reports, [&](const CheckReport* one) { return one->verdict == row.verdict && TallyKindOf(*one) == row.kind; });
    if (count > 0)
      parts.push_back({row.verdict, std::to_string(count) + " " + (count == 1 ? row.of_one : row.of_several)});
  }
  return parts;
}

}  // namespace kelpie::report
