#include "checker/refine/coverage/alteration.h"

#include <algorithm>
#include <map>
#include <utility>

namespace kelpie::refine {

void Alteration::ApplyTo(observe::Observation& observation) const {
  if (!step) {
    observation.is_seen = false;
  } else if (!position) {
    observation.kind = trace::EventKind::kStep;
    observation.steps = {*step};
  } else {
    observe::ObservedStep& real = observation.steps[std::min(*position, observation.steps.size() - 1)];
    real.reads = step->reads;
    real.updates = step->updates;
    if (!real.action || !step->action) return;
    real.action->parameters = step->action->parameters;
    real.action->bound = step->action->bound;
  }
}

std::vector<SensitivityCount> CountAlterations(std::span<const Alteration> alterations) {
  std::map<std::string, SensitivityCount> by_place;
  for (const Alteration& one : alterations) {
    SensitivityCount& count = by_place[one.place];
    count.place = one.place;
    ++count.tried;
    if (one.answer == Alteration::Answer::kUndecided || one.answer == Alteration::Answer::kUnfollowed)
      ++count.undecided;
    if (one.answer != Alteration::Answer::kRejected) continue;
    ++count.rejected;
    if (one.is_late) ++count.late;
  }
  std::vector<SensitivityCount> counts;
  counts.reserve(by_place.size());
  for (auto& [place, count] : by_place) counts.push_back(std::move(count));
  return counts;
}

}  // namespace kelpie::refine
