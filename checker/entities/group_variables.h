// The variables in which parked entities must agree, to take the lines about all entities in one group.
//
//   variables.Add(side.observation());
//   if (variables.is_shared()[slot]) ...
//
// Any other variable occurs in the actions of these lines only as unchanged. EntityDone does not read it, and no
// conjunct of an invariant reads it together with a shared variable. So the step is the same for each value that it has
// had.
#pragma once

#include <set>
#include <vector>

#include "checker/entities/entity_checker.h"

namespace kelpie::entities {

class GroupVariables {
 public:
  // `checker` outlives the object.
  explicit GroupVariables(EntityChecker& checker);

  void Add(const observe::Observation& line);
  [[nodiscard]] const std::vector<bool>& is_shared() const { return is_shared_; }  // by slot

 private:
  const program::Program& spec_;
  std::vector<program::PredicatePart> invariants_;
  std::set<resolve::DefinitionId> actions_;  // that were added
  std::vector<bool> is_shared_;
};

}  // namespace kelpie::entities
