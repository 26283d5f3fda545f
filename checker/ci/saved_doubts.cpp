#include "checker/ci/saved_doubts.h"

#include <algorithm>
#include <functional>
#include <set>

#include "checker/ci/model.h"
#include "checker/report/doubted_violation.h"
#include "checker/report/json/check_report_json.h"
#include "trace/value/accepted_doubts.h"
#include "trace/value/doubt_text.h"
#include "trace/value/text.h"

namespace kelpie::ci {

namespace {

using refine::Verdict;

struct Weighing {
  std::string reason;  // why the verdict is removed; empty: it stays
  std::string lines;   // what the saved text lacks
};

using DoubtTest = std::function<bool(const trace::Doubt&)>;

// The release that wrote the field `report` has weighed the doubts of a violation itself, and knew the parts of the
// log.
bool CouldExplainSavedViolation(const trace::Doubt& doubt, const Json& check, const report::CheckReport& shown) {
  if (check.contains("report")) return false;
  refine::CheckResult result{.verdict = shown.verdict};
  if (const Json& event = check.at("event"); !event.is_null())
    result.failed_at = refine::EventReference{.file = TextField(event, "file"), .line = CountField(event, "line")};
  result.explanations.resize(ListField(check, "explanations").size());
  return report::FindExplainingDoubts(result, shown.entities.get(), {&doubt, 1}, {}).has_value();
}

// Updates the field `doubts`. `explains_violation` is asked about the saved doubts.
Weighing WeighSaved(Verdict verdict, const trace::Doubts& found, std::span<const std::string> accepted_codes,
                    const DoubtTest& explains_violation, std::string_view indent, Json& result) {
  trace::Doubts doubts = report::ReadDoubts(result);
  trace::Doubts changed;
  trace::Doubts deciding;
  for (trace::Doubt doubt : found) {
    doubt.is_accepted = trace::IsAccepted(accepted_codes, doubt.code);
    if (!doubt.is_accepted) deciding.push_back(doubt);
    const auto known = std::ranges::find(doubts, doubt.message, &trace::Doubt::message);
    // Once a verdict is removed, accepting the doubt does not bring it back.
    if (known != doubts.end() && (doubt.is_accepted || !known->is_accepted)) continue;
    result["doubts"][static_cast<std::size_t>(known - doubts.begin())] = report::DoubtToJson(doubt);
    (known == doubts.end() ? doubts.emplace_back() : *known) = changed.emplace_back(doubt);
  }
  for (std::size_t i = 0; verdict <= Verdict::kViolates && i < doubts.size(); ++i) {
    trace::Doubt& doubt = doubts[i];
    // A code that this release lacks could not be accepted.
    if (!doubt.prevents_pass(false) || !trace::FindDoubtKind(doubt.code)) continue;
    if (verdict == Verdict::kViolates && !explains_violation(doubt)) continue;
    doubt.is_accepted = trace::IsAccepted(accepted_codes, doubt.code);
    if (doubt.is_accepted) result["doubts"][i].update({{"fails_strict", false}, {"accepted", true}});
    trace::AddOnce(doubt, doubt.is_accepted ? changed : deciding);
  }
  Weighing weighing;
  for (const trace::Doubt& doubt : changed) weighing.lines.append(indent).append(trace::LabelledDoubt(doubt)) += "\n";
  if (deciding.empty() || verdict > Verdict::kViolates)
    return {"", weighing.lines + trace::RemedyLines(changed, indent)};
  std::set<std::string> codes;
  for (const trace::Doubt& doubt : deciding) codes.insert(doubt.code);
  weighing.reason = "the saved result is in doubt: " + trace::Joined(codes);
  weighing.lines.append(trace::RemedyLines(deciding, indent)).append(indent);
  weighing.lines.append(trace::AcceptanceAdvice(doubts, false)).append("\n");
  return weighing;
}

}  // namespace

void WeighSavedCheck(const trace::Doubts& found, std::span<const std::string> accepted_codes, Json& check) {
  report::CheckReport shown = report::ReadCheckReport(check);
  const auto explains = [&](const trace::Doubt& doubt) { return CouldExplainSavedViolation(doubt, check, shown); };
  const auto [reason, lines] = WeighSaved(shown.verdict, found, accepted_codes, explains, "  ", check);
  if (lines.empty()) return;
  if (!reason.empty()) {
    shown.headline = "inconclusive about " + shown.spec + ": " + reason;
    shown.text = shown.trace + shown.instance + ": " + shown.headline + "\n" +
                 (shown.is_pass() ? shown.text.substr(shown.text.find('\n') + 1) : "  not proved: " + shown.text);
    check.update(
        {{"verdict", refine::NameOf(Verdict::kInconclusive)},
         {"check", nullptr},
         {"limit", {{"name", refine::NameOf(refine::LimitKind::kDoubt)}, {"value", 0}, {"option", "--accept-doubt"}}},
         {"summary", shown.headline}});
    for (Json& explanation : check.at("explanations")) explanation["proved"] = false;
  }
  check["text"] = shown.text + lines;
  if (shown.entities) shown.whole_log_text += lines;
  if (check.contains("report")) check["report"] = report::CheckReportToJson(shown);
}

void WeighSavedComparison(const trace::Doubts& found, std::span<const std::string> accepted_codes, Json& comparison) {
  const auto never = [](const trace::Doubt&) { return false; };
  const auto [reason, lines] =
      WeighSaved(VerdictOfExit(CountField(comparison, "exit")), found, accepted_codes, never, "", comparison);
  // A summary shows only the first lines of a comparison.
  comparison["text"] = (reason.empty() ? "" : "inconclusive: " + reason + "\n") + lines + TextField(comparison, "text");
  if (!reason.empty()) comparison.update({{"exit", 2U}, {"summary", "inconclusive: " + reason}});
}

}  // namespace kelpie::ci
