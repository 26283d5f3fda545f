// Arguments that an event leaves out, told by what it shows: of `now' = t` and an event that shows now, t is known.
//
//   Inversion inversion(program);
//   if (auto claim = inversion.Complete(*step.action, state, step.updates)) request.claim = &*claim;
//
// Only what must be so is taken: conjuncts that all ways through the action have. They say an argument as it stands in
// the next value of a variable: as the value, a field or component, behind EXCEPT (the key, when it is the one that
// changed; the value; `@ + n`), as what was appended, or in the element that joined a set or left it. A parameter of an
// operator on the way is what it was given. What cannot be told stays open, for the search.
// Cost: O(conjuncts `x' = e`) where something is missing, once an action for those that bind nothing.
#pragma once

#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/observe/observation.h"

namespace kelpie::refine {

class Inversion {
 public:
  explicit Inversion(const program::Program& program);
  ~Inversion();

  // The claim with all that can be told; nothing: nothing can. `updates` are about the state behind `before`.
  [[nodiscard]] std::optional<eval::ClaimedAction> Complete(const eval::ClaimedAction& claim, const eval::State& before,
                                                            const std::vector<observe::Fact>& updates);

 private:
  class Telling;
  struct Action;
  const Action& ActionOf(const program::ClaimPaths& paths);

  const program::Program& program_;
  std::unordered_map<std::uint32_t, std::unique_ptr<Action>> actions_;  // by definition
};

}  // namespace kelpie::refine
