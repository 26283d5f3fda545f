// What is kept of a refused event and its neighbours, until it is known how it could be mended.
#include "checker/refine/explain/repairs.h"

#include <utility>

#include "checker/eval/work_limit.h"
#include "checker/refine/explain/repair_search.h"

namespace kelpie::refine {

const char* NameOf(RepairKind kind) {
  switch (kind) {
    case RepairKind::kValue: return "value";
    case RepairKind::kArgument: return "argument";
    case RepairKind::kSwap: return "swap";
    case RepairKind::kWithout: return "without";
    case RepairKind::kHidden: return "hidden";
    case RepairKind::kOtherAction: return "other_action";
  }
  return "";
}

bool Checker::wants_more() const {
  if (!is_final_) return true;
  const bool is_any_refused = refused_.event.index != 0 && refused_.is_alone;
  return is_any_refused && !refused_.is_closed && refused_.ahead.size() < RefusedEvent::kAheadMax;
}

void Checker::Refuse(const observe::ObservedStep& step, const EventReference& where, bool is_observation) {
  if (budget_.repairs_max > 0) refused_.event = MetEvent{where.index, is_observation, step, {}, where.id};
}

// What is more than one step, or none, ends the view.
void Checker::Foresee(observe::Observation observation, const EventReference& where) {
  if (!wants_more() || !observation.is_seen) return;
  const bool is_observation = observation.kind == trace::EventKind::kObserve;
  const bool is_step = observation.kind == trace::EventKind::kStep && observation.steps.front().is_disjunct;
  refused_.is_closed = observation.steps.size() != 1 || (!is_step && !is_observation);
  if (refused_.is_closed) return;
  refused_.ahead.push_back({where.index, is_observation, std::move(observation.steps.front()), {}, where.id});
}

bool Checker::LookAhead(const trace::Event& event, const EventReference& where, const observe::EventTerms& terms) {
  if (!wants_more()) return false;
  auto observation = observer_.Observe(event);
  refused_.is_closed = !observation.ok() || needs_orders_;
  if (refused_.is_closed) return false;
  for (std::size_t i = 0; i < terms.size(); ++i) observation.value().steps[i].terms = terms[i];
  Foresee(std::move(observation.value()), where);
  return wants_more();
}

void Checker::TryRepairs() {
  if (refused_.event.index == 0 || frontier_.empty()) return;
  const CheckResult told = result_;
  const Frontier refused_in = frontier_;
  is_final_ = false;
  const eval::WorkLimit limit(budget_.explain_work_max);
  Repairs search(*this);
  std::vector<Repair> repairs = search.Find();
  is_final_ = true;
  result_ = told;
  frontier_ = refused_in;
  result_.repairs = std::move(repairs);
  step_error_.reset();
  if (eval::WorkLimit::is_reached()) WarnOfWorkLimit("not all repairs were tried");
  if (search.is_out_of_queries()) {
    result_.warnings.push_back("not all repairs were tried: the solver is asked at most " +
                               std::to_string(TrialSteps::kQueriesMax) + " times for them");
  }
  if (!search.is_cut_off()) return;
  result_.warnings.push_back("not all repairs were tried: the limit repairs (" + std::to_string(budget_.repairs_max) +
                             ") was reached; raise it with --repairs");
}

}  // namespace kelpie::refine
