// What a step may read and write of the state, whatever the state is: the ground for saying that two events commute.
//
//   FootprintFinder finder(program, evaluator);
//   Footprint footprint = finder.Of(observed_step);
//   for (const Access& access : footprint.accesses) ... access.slot, access.key, access.is_write ...
//
// Found in the expanded action, with the arguments that the event claims: x' = [x EXCEPT ![k] = e] writes x at k
// alone, s' = s \cup {m} writes m's membership in s alone. What is observed is read. Whatever is not understood is
// taken for all of a variable, or for everything: a footprint may be too large and is never too small. Definition of
// independence: docs/semantics.md.
#pragma once

#include <memory>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/observe/observation.h"
#include "checker/refine/footprint/access.h"

namespace kelpie::refine {

class TermEvaluator;

class FootprintFinder {
 public:
  // The evaluator gives constants their values; it outlives the object. `starts_in_init`: the footprints need to hold
  // only in the states that are reachable from Init.
  FootprintFinder(const program::Program& program, eval::Evaluator& evaluator, bool starts_in_init = false);
  ~FootprintFinder();

  [[nodiscard]] Footprint Of(const observe::ObservedStep& step) { return OfStep(step, true); }
  // Of an observation, which is no step.
  [[nodiscard]] Footprint OfFacts(const observe::ObservedStep& step) { return OfStep(step, false); }
  // Of all steps of an event, without the hidden steps before it.
  [[nodiscard]] Footprint OfEvent(const observe::Observation& event);
  // What each conjunct of the invariants, and each action property, looks at. Two steps that write into one of them do
  // not commute.
  [[nodiscard]] std::vector<Footprint> Judged();

  [[nodiscard]] TermEvaluator& terms() { return *terms_; }
  // The specification prints, draws or keeps registers, so all steps may do everything.
  [[nodiscard]] bool is_opaque() const { return is_opaque_; }

 private:
  [[nodiscard]] Footprint OfStep(const observe::ObservedStep& step, bool has_action);
  [[nodiscard]] Footprint OfBranches(const std::vector<std::vector<observe::ObservedStep>>& branches);
  void AddReadsOfMapping(const std::shared_ptr<const observe::StateTerms>& line, Footprint& found);

  const program::Program& program_;
  bool is_opaque_;
  std::unique_ptr<TermEvaluator> terms_;
  // The line whose formulas were read last. It keeps the mapping's module and its evaluator alive.
  std::shared_ptr<const observe::StateTerms> line_;
  std::unique_ptr<FootprintFinder> mapping_finder_;  // null until a step has formulas of a mapping
};

}  // namespace kelpie::refine
