// The names that a check cannot tell apart, such as the resource managers of a commit protocol.
//
//   Symmetry symmetry(evaluator, state);
//   std::vector<NameId> mentioned = symmetry.AddEvent(observation);
//   eval::State key = symmetry.classes().Representative(state, is_pinned);
//
// Invariant: if a permutation within classes() moves no name that an added event mentions, it maps the successors of a
// state by that event to the successors of the state's image. The classes come from the text of Next, the invariants,
// the action properties and the mapping's rules. The model file's SYMMETRY is not used, because nothing verifies it.
#pragma once

#include <optional>
#include <vector>

#include "checker/observe/observation.h"
#include "checker/refine/backtrack/name_classes.h"
#include "checker/refine/backtrack/name_uses.h"

namespace kelpie::refine {

class Symmetry {
 public:
  // The evaluator outlives the object. Only the names in `state` and in the specification are ever moved.
  Symmetry(eval::Evaluator& evaluator, const eval::State& state);

  // Returns the names that the event mentions, in ascending order. The rules of a mapping may split classes.
  [[nodiscard]] std::vector<NameId> AddEvent(const observe::Observation& event);
  [[nodiscard]] const NameClasses& classes() const { return classes_; }

 private:
  Symmetry(const NameUses& uses, eval::State values);

  void Restrict(const NameUses& uses);
  void AddStep(const observe::ObservedStep& step, std::vector<NameId>& mentioned);
  void AddTerms(const observe::StateTerms& terms, std::vector<NameId>& mentioned);

  NameClasses classes_;
  std::optional<NameUseFinder> mapping_;
};

}  // namespace kelpie::refine
