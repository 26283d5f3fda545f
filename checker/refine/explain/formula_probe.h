// Asks whether a formula of an explanation would have the other truth in another state of the specification.
//
//   const std::optional<FormulaProbe> probe = FormulaProbe::Of(conjunct.instance, false, spec, state, {});
//   if (probe && probe->Holds(earlier_state) == true) ...
//
// A variable that the rejected step leaves unchanged stays unchanged. Any other one keeps its next value.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "checker/eval/action/formula_instance.h"
#include "checker/eval/eval_types.h"

namespace kelpie::refine {

class FormulaProbe {
 public:
  // Nothing: the instance is null, is not about `state`, or lacks that truth there. The variables `fixed`, such as the
  // cursor of a log, keep their values in every state.
  [[nodiscard]] static std::optional<FormulaProbe> Of(std::shared_ptr<eval::FormulaInstance> instance, bool truth,
                                                      const resolve::ResolvedSpec& spec, const eval::State& state,
                                                      std::span<const std::uint32_t> fixed);

  // Whether it has the truth that the rejected step needs. Nothing: the evaluation fails.
  [[nodiscard]] std::optional<bool> Holds(const eval::State& before) const { return Holds(before, after_); }
  [[nodiscard]] std::optional<bool> Holds(const eval::State& before, const eval::State& after) const;

  [[nodiscard]] const eval::State& before() const { return before_; }
  // Only the variables that the step is known to change have a value.
  [[nodiscard]] const eval::State& after() const { return after_; }

 private:
  struct Variable {
    std::uint32_t slot = 0;
    std::uint32_t instance_slot = 0;  // a mapping has its own order of the variables
  };

  std::shared_ptr<eval::FormulaInstance> instance_;
  bool truth_ = false;
  std::vector<Variable> variables_;
  eval::State before_;
  eval::State after_;
};

// Lets the instances of a conjunct own the evaluator that has made them.
void KeepAlive(const std::shared_ptr<void>& evaluator, const eval::ConjunctValue& conjunct);

}  // namespace kelpie::refine
