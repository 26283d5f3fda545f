#include "checker/eval/incremental/step_changes.h"

#include "checker/value/function_changes.h"

namespace kelpie::eval {

bool StepChanges::Add(const Value& before, const Value& after, ChangedPlace& way, std::vector<ChangedPlace>& places) {
  ChangedPlace::Step& step = way.steps[way.depth++];
  bool goes_on = true;
  after.ForEachChange(before, [&](std::size_t index) {
    step = {&before, &after, index};
    way.before = &before.item(index);
    way.after = &after.item(index);
    if (way.depth < way.steps.size() && HaveOneDomain(*way.before, *way.after))
      return goes_on = Add(*way.before, *way.after, way, places);
    places.push_back(way);
    return goes_on = places.size() <= kPlacesMax;
  });
  --way.depth;
  return goes_on;
}

const std::vector<ChangedPlace>* StepChanges::Find(Variable& variable, const Value& before, const Value& after) {
  if (!HaveOneDomain(before, after)) return nullptr;
  Known& known = variable.known[variable.found_count++ % variable.known.size()];
  known.before = before;
  known.after = after;
  known.question = question_;
  known.places.clear();
  ChangedPlace way{};
  known.is_told = Add(known.before, known.after, way, known.places);
  return known.is_told ? &known.places : nullptr;
}

}  // namespace kelpie::eval
