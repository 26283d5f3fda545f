#include "checker/refine/solver/known_places.h"

#include <optional>
#include <utility>

namespace kelpie::refine {

std::vector<symbolic::PlaceFact> KnownPlaces(const std::vector<observe::Fact>& facts, bool is_step, bool& is_told) {
  std::vector<symbolic::PlaceFact> places;
  for (const observe::Fact& fact : facts) {
    if (fact.op == trace::UpdateOp::kSet && fact.pattern.is_unknown()) continue;
    std::optional<symbolic::PlaceFact> place = ToPlace(fact);
    if (place && (is_step || place->change == symbolic::PlaceChange::kIs)) {
      places.push_back(std::move(*place));
    } else {
      is_told = false;
    }
  }
  return places;
}

}  // namespace kelpie::refine
