#include "checker/report/phrases.h"
#include "checker/report/stuck.h"
#include "checker/report/text.h"
#include "checker/report/value_phrases.h"
#include "checker/value/value_order.h"
#include "trace/value/printable.h"

namespace kelpie::report {

namespace {

std::string FileLineText(const trace::Place& place) {
  return trace::PrintableLine(place.file) + ":" + std::to_string(place.line);
}

}  // namespace

const char* NameOf(Stuck::Kind kind) {
  switch (kind) {
    case Stuck::Kind::kNoStep: return "no_step";
    case Stuck::Kind::kNoInitialState: return "no_initial_state";
    case Stuck::Kind::kFailedStep: return "failed_step";
    case Stuck::Kind::kUnfinished: return "unfinished";
    case Stuck::Kind::kWholeLog: return "whole_log";
    case Stuck::Kind::kDisabled: return "disabled";
    case Stuck::Kind::kUnknown: break;
  }
  return "unknown";
}

std::string StuckHeadline(const Stuck& stuck) {
  const std::string line = "line " + std::to_string(stuck.position);
  const auto place = stuck.places.find(stuck.position);
  const std::string where = place != stuck.places.end() ? " (" + FileLineText(place->second) + ")" : "";
  const std::string read = stuck.position <= 1 ? "no line of " + std::to_string(stuck.length) + " was read"
                                               : "the log was read up to line " + std::to_string(stuck.position - 1) +
                                                     " of " + std::to_string(stuck.length);
  switch (stuck.kind) {
    case Stuck::Kind::kNoStep: return read + "; no step takes " + line + where;
    case Stuck::Kind::kNoInitialState: return read + ", because there is no initial state";
    case Stuck::Kind::kFailedStep: return read + "; the step at " + line + " fails" + where;
    case Stuck::Kind::kUnfinished: return read + " when the search ended";
    case Stuck::Kind::kWholeLog: return "the whole log was read (" + Counted(stuck.length, "line") + ")";
    case Stuck::Kind::kDisabled:
    case Stuck::Kind::kUnknown: break;
  }
  return "";
}

std::string NotProvedText(const Stuck& stuck) {
  if (stuck.kind != Stuck::Kind::kNoStep || stuck.is_proved()) return "";
  if (!stuck.is_search_complete) return "not proved: the search ended early, and another behavior may take the line";
  return "not proved: " + std::to_string(stuck.states.size()) + " of the " + std::to_string(stuck.state_count) +
         " states that reach this line were examined, so another one may come nearer";
}

std::string ExplanationTitle(const Stuck& stuck, std::size_t index) {
  const refine::Explanation& explanation = stuck.explanations()[index];
  if (!explanation.name.empty()) {
    const bool is_invariant = explanation.check == refine::Check::kInvariant;
    return (is_invariant ? "the state breaks the invariant " : "the step breaks the property ") + explanation.name +
           (explanation.nearest_action.empty() ? "" : ", whose nearest action is " + NearestActionText(explanation));
  }
  if (stuck.kind == Stuck::Kind::kNoInitialState) return "the initial predicate is false";
  const std::string action = NearestActionText(explanation);
  if (stuck.kind == Stuck::Kind::kDisabled && explanation.nearest_action.empty()) return "this branch is not enabled";
  if (explanation.nearest_action.empty()) return index == 0 ? "the nearest branch" : "another candidate";
  if (stuck.kind == Stuck::Kind::kDisabled) return action + " is not enabled";
  return (index == 0 ? "the nearest action is " : "another candidate is ") + action;
}

namespace {

// Later guards may be false only because the first one is, so only JSON and the page show them.
void WriteStuckExplanation(const Stuck& stuck, std::size_t index, std::string& out) {
  const refine::Explanation& explanation = stuck.explanations()[index];
  const std::string place = PlaceText(*stuck.explained.sources, explanation.span);
  out += "  " + ExplanationTitle(stuck, index) + (place.empty() ? "" : "   " + place) + "\n";
  if (!explanation.remark.empty()) out += "    " + trace::PrintableLine(explanation.remark) + "\n";
  if (const auto* const first = eval::FirstFalseOf(explanation.conjuncts))
    out += ConjunctText(*first, explanation, stuck.explained);
  for (const refine::ForbiddenChange& change : explanation.changes) out += "    but " + ChangeText(change) + "\n";
}

void WriteLastSteps(const std::vector<Stuck::Step>& steps, std::string& out) {
  for (const Stuck::Step& step : steps) {
    out += "    " + WriterText(step.event, std::nullopt) + "\n";
    for (const refine::ForbiddenChange& change : step.changes) out += "        " + ChangeText(change) + "\n";
    if (step.unlisted_count > 0) out += "        and " + Counted(step.unlisted_count, "more change") + "\n";
  }
}

}  // namespace

std::string StuckReportText(const Stuck& stuck, bool names_options) {
  constexpr std::size_t kLineBytesMax = 1'000;
  std::string out;
  for (const std::string& sentence : {StuckHeadline(stuck), NotProvedText(stuck)}) {
    if (!sentence.empty()) out += "  " + sentence + "\n";
  }
  if (stuck.kind == Stuck::Kind::kNoStep && stuck.is_proved() && stuck.state_count > 1 && !stuck.explanations().empty())
    out += "  " + std::to_string(stuck.state_count) + " states reach this line, and the nearest one is shown\n";
  if (stuck.line) out += "\n  the line   " + ShownText(*stuck.line, kLineBytesMax) + "\n";
  if (!stuck.remark.empty()) out += "  " + trace::PrintableLine(stuck.remark) + "\n";
  for (std::size_t i = 0; i < stuck.explanations().size(); ++i) WriteStuckExplanation(stuck, i, out);
  if (stuck.unlisted_count > 0) out += "  and " + Counted(stuck.unlisted_count, "more action") + "\n";
  if (!stuck.steps.empty())
    out += names_options ? "\n  the last steps (--json and --dump-trace have all states):\n" : "\n  the last steps:\n";
  WriteLastSteps(stuck.steps, out);
  std::string moved;
  for (const auto& [position, place] : stuck.places) {
    if (place.line != position) moved += ", line " + std::to_string(position) + " is " + FileLineText(place);
  }
  if (!moved.empty())
    out += "  the specification numbers the lines differently from the file:" + moved.substr(1) + "\n";
  return out;
}

}  // namespace kelpie::report
