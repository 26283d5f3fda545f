// Checks invariants and action properties by what changed since a state, or a step, in which they held.
//
//   Result<std::optional<std::size_t>> broken = checker.FirstFalse(invariants, state, &known);
//
// A pure invariant is skipped if no variable that it reads has changed. analysis/increment.h says which formulas are
// checked by parts. All others are evaluated whole, as is every formula without EvalOptions::use_caches.
#pragma once

#include <optional>
#include <span>

#include "checker/eval/incremental/change_finder.h"
#include "checker/eval/incremental/margins.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

class IncrementalChecker {
 public:
  explicit IncrementalChecker(Interpreter& in) : in_(in), margins_(in.spec().variables.size()) {}

  // As in Evaluator.
  Result<std::optional<std::size_t>> FirstFalse(std::span<const ExprId> exprs, const State& state, const State* known);
  Result<bool> HoldsSince(ExprId formula, const State& state, const State& next, const State& known_state,
                          const State& known_next);

 private:
  bool HoldsSince(const Increment& increment, const KnownPair& known, Value* f);
  bool ForAllHoldsSince(const Increment& increment, const KnownPair& known, Value* f);
  bool IsTypedSince(const Increment& increment, const KnownPair& known, Value* f);
  bool FindChanges(std::span<const Increment::Read> reads, const KnownPair& known, Value* f);
  [[nodiscard]] bool IsLastJudged(const State& state) const;
  void KeepMargins(Interpreter::Entry& entry, std::span<const ExprId> exprs, const State& known, const State& state,
                   Moves moves);

  Interpreter& in_;
  State last_judged_;      // by FirstFalse
  ChangedBindings found_;  // reused from one call to the next
  ChangedBinding open_;    // that is being made
  Margins margins_;        // of the walk that FirstFalse follows
};

}  // namespace kelpie::eval
