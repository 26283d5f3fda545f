// Gives a large loop that reads no unknown to the concrete interpreter, which visits only what a step has changed.
//
//   ConcreteLoops loops(program, constants, options);
//   if (std::optional<Value> value = loops.Evaluate(code, forall, frame, state)) return *value;
//
// The symbolic evaluator would reach the same plain value, and no term would come of it. So a loop stays with the
// symbolic evaluator if its body could read an integer or a Boolean of the state, which the solver must decide about.
// That does not hold for a very large loop, whose terms would make the check quadratic in the length of the run.
// The interpreter is not the one that confirms witnesses, and shares no cache with it. Threads: one.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>

#include "checker/eval/evaluator.h"
#include "checker/symbolic/sym_value.h"

namespace kelpie::symbolic {

[[nodiscard]] inline bool IsLiftable(const Value& value) { return value.is_int() || value.is_bool(); }

// Whether the node is a variable or a part of one, such as `f[x].field`.
[[nodiscard]] inline bool IsPlaceOfState(const program::Code& code, program::NodeId id) {
  while (code.node(id).op == program::Opcode::kApply) id = code.node(id).a;
  return code.node(id).op == program::Opcode::kVariable;
}

class ConcreteLoops {
 public:
  // Of `options`, only those about caches apply. Requires: the program outlives this.
  ConcreteLoops(const program::Program& program, eval::ConstantValues constants, const eval::EvalOptions& options);
  ~ConcreteLoops();
  ConcreteLoops(const ConcreteLoops&) = delete;
  ConcreteLoops& operator=(const ConcreteLoops&) = delete;

  [[nodiscard]] bool IsLarge(std::size_t element_count) const {
    return options_.use_caches && element_count >= options_.cached_loop_min;
  }
  [[nodiscard]] bool IsVeryLarge(std::size_t element_count) const { return IsLarge(element_count / 4); }
  // Returns the value of a quantifier, a filter, an image or a function. None: it reads something else, or it fails.
  // Requires: `code` is Next, compiled with the default limits, and the loop's one set has no unknown.
  [[nodiscard]] std::optional<Value> Evaluate(const program::Code& code, program::NodeId loop, const Frame& frame,
                                              const eval::State& state, bool is_very_large);
  // The elements of a very large set for which the leading guards of an action's \E may hold, in its first variable.
  // None: they are not few. Requires: as above.
  [[nodiscard]] std::optional<Value> Select(program::NodeId exists, const Frame& frame, const eval::State& state);

 private:
  class Machine;

  Machine& machine();

  const program::Program& program_;
  eval::ConstantValues constants_;
  eval::EvalOptions options_;
  std::unique_ptr<Machine> machine_;  // made for the first loop
};

}  // namespace kelpie::symbolic
