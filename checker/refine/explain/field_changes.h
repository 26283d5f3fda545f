// Other values for a field of a rejected line that only formulas of the mapping read, as in Head(queue) = event.value.
//
//   for (const FieldChange& change : ProposeFieldChanges(stepper, step, frontier)) Try(change.step);
//
// A formula cannot be inverted, so the values come from the two sides of the false equation. They are proposals: the
// search for repairs tries each, and never concludes that no other value helps.
#pragma once

#include <string>
#include <vector>

#include "checker/refine/frontier.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

struct FieldChange {
  std::string field;  // event.writes[2].value
  eval::Value logged;
  eval::Value proposed;
  observe::ObservedStep step;  // as the mapping would have made it of the changed line
};

// Whether a formula or a computed value of the step reads a field of the line.
[[nodiscard]] bool HasFieldsInFormulas(const observe::ObservedStep& step);

// At most 64. A field that is also an argument or a fact of the step is left alone.
[[nodiscard]] std::vector<FieldChange> ProposeFieldChanges(Stepper& stepper, const observe::ObservedStep& step,
                                                           const Frontier& frontier);

}  // namespace kelpie::refine
