// The steps that the WF and SF conditions of a specification oblige a system to take.
//
//   FairSteps fair(evaluator);
//   for (const std::string& action : fair.OwnActions(inputs)) ... fair.IsFair(state, successor) ...
//
// A system that stays in one state for ever breaks weak and strong fairness alike.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"

namespace kelpie::driver {

class FairSteps {
 public:
  // The evaluator outlives the object.
  explicit FairSteps(eval::Evaluator& evaluator);

  // Whether a fairness condition applies the action, directly or through definitions.
  [[nodiscard]] bool Mentions(const std::string& action) const;
  // The actions that may have fair steps, and are neither one of `inputs` nor a part of one.
  [[nodiscard]] std::vector<std::string> OwnActions(const std::vector<std::string>& inputs) const;
  // Whether the step is an <<A>>_v step of some condition.
  [[nodiscard]] bool IsFair(const eval::State& state, const eval::State& next);
  // False once a condition could not be evaluated.
  [[nodiscard]] bool is_complete() const { return is_complete_; }

 private:
  void AddConditions(const eval::TemporalFormula& formula, std::uint32_t index, std::vector<eval::AtomId> premises);

  eval::Evaluator& evaluator_;
  std::vector<std::vector<eval::AtomId>> conditions_;  // each has its constant premises, and then <<A>>_v
  std::set<resolve::DefinitionId> mentioned_;
  bool is_complete_ = true;
};

}  // namespace kelpie::driver
