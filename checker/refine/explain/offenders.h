// Finds the few elements of a collection without which a false formula would hold. It only asks the evaluator, so it
// works for any operator.
//
//   for (const Offender& offender : FindOffenders(probe, path, false, witnesses, is_scan_skipped)) ...
//
// Delta debugging shrinks the collection to a core in which the formula is still false. That costs about as much as
// three evaluations of the whole. The offenders are the part of the cores that has to go from the whole collection.
// There is none if something is missing, or if any of many elements would do, as for a count above its bound.
#pragma once

#include <functional>
#include <span>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/refine/explain/formula_probe.h"

namespace kelpie::refine {

struct Offender {
  observe::StatePath container;
  eval::Value key;  // the element of a set, the key of a function or the position in a sequence
  bool is_one_of_many = false;
  // Of a key or a position: whether the formula would also be false with this other value there.
  std::function<bool(const eval::Value&)> offends_with = {};
};

// Searches the collection at the path and those nested in it, in the state before the step or after it. `suspects` are
// tried first. The caller bounds the search with an eval::WorkLimit. Requires: the path has a value in that state.
// Sets `is_scan_skipped` if that limit does not allow for removing each element in turn.
[[nodiscard]] std::vector<Offender> FindOffenders(const FormulaProbe& probe, const observe::StatePath& path,
                                                  bool is_after, std::span<const eval::Value> suspects,
                                                  bool& is_scan_skipped);

}  // namespace kelpie::refine
