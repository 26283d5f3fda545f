#include "checker/driver/refusal.h"

#include <algorithm>
#include <utility>

#include "checker/refine/checker.h"
#include "checker/refine/explain/shown_formulas.h"
#include "checker/refine/order/all_orders.h"

namespace kelpie::driver {

Refusal RefusalOf(const report::CheckCase& c, const refine::CheckResult& result) {
  Refusal refusal;
  if (result.verdict != refine::Verdict::kViolates) return refusal;
  if (result.explanations.empty()) {
    const auto violated =
        std::ranges::find(result.liveness, liveness::LivenessStatus::kViolated, &liveness::PropertyProgress::status);
    if (violated != result.liveness.end()) refusal.name = violated->name;
    return refusal;
  }
  const refine::Explanation& explanation = result.explanations.front();
  refusal.check = static_cast<int>(explanation.check);
  refusal.action = explanation.action;
  refusal.name = explanation.name;
  refusal.rule = explanation.rule;
  if (explanation.formula && explanation.rule.is_known()) refusal.formula = explanation.formula->span;
  for (const observe::Mismatch& mismatch : refine::MismatchesOf(explanation))
    refusal.places.push_back(observe::PathText(*c.program, mismatch.path));
  if (const auto* const first = eval::FirstFalseOf(explanation.conjuncts)) {
    refusal.conjunct = first->expr.index;
    if (const auto* const cause = eval::DecidingCause(first->causes)) refusal.cause = cause->expr.index;
  }
  return refusal;
}

EventJudge::Outcome EventJudge::Judge(const std::vector<trace::Event>& events, const std::vector<bool>& is_kept,
                                      std::vector<eval::State>* states) const {
  Outcome outcome;
  auto constants = observe::ReadConstants(*case_.program, header_);
  if (!constants.ok()) return outcome;
  refine::Checker checker(case_.program, header_, std::move(constants.value()), check_.budget, check_.eval,
                          check_.guards);
  if (states != nullptr) states->assign(events.size(), {});
  refine::EventReference where;
  for (std::size_t i = 0; i < events.size(); ++i) {
    if (!is_kept[i]) continue;
    where.id = events[i].id;
    where.index = i + 1;
    outcome.last = i;
    if (!checker.Feed(events[i], where)) break;
    if (states == nullptr) continue;
    std::vector<eval::State> now = checker.States();
    if (!now.empty()) (*states)[i] = std::move(now.front());
  }
  outcome.result = checker.Finish();
  return outcome;
}

refine::CheckResult EventJudge::JudgeOrders(const std::vector<trace::Event>& events,
                                            const std::vector<bool>& is_kept) const {
  auto constants = observe::ReadConstants(*case_.program, header_);
  if (!constants.ok()) return {};
  return refine::CheckAllOrders({case_.program, header_, constants.value(), check_.budget, check_.eval, check_.guards},
                                events, is_kept);
}

}  // namespace kelpie::driver
