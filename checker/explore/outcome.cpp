#include "checker/explore/outcome.h"

#include <algorithm>

namespace kelpie::explore {

Outcome OutcomeOf(const eval::EvalError& error) {
  return error.kind == eval::ErrorKind::kAssert ? Outcome::kAssert : Outcome::kEvaluation;
}

Violation& CountViolation(ExploreResult& result, Outcome outcome, const std::string& violated) {
  const auto known = std::find_if(result.violations.begin(), result.violations.end(),
                                  [&](const Violation& v) { return v.outcome == outcome && v.violated == violated; });
  if (known == result.violations.end()) return result.violations.emplace_back(Violation{outcome, violated, 1, {}});
  ++known->count;
  return *known;
}

void TellFirstViolation(ExploreResult& result) {
  const Violation& first = result.violations.front();
  Fail(result, first.outcome, first.violated);
  result.trace = first.trace;
}

void CopyValues(ExploreResult& result) {
  const auto copy = [](std::vector<TraceState>& trace) {
    for (TraceState& entry : trace) {
      for (eval::Value& value : entry.state) value = value.Copied();
      if (entry.alias) entry.alias = entry.alias->Copied();
      if (!entry.action) continue;
      for (auto& argument : entry.action->arguments) argument.second = argument.second.Copied();
    }
  };
  copy(result.trace);
  if (result.loop_action) {
    for (auto& argument : result.loop_action->arguments) argument.second = argument.second.Copied();
  }
  for (Violation& violation : result.violations) copy(violation.trace);
}

}  // namespace kelpie::explore
