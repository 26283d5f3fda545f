// Finds the times at which a formula about a clock may change its value.
//
//   ClockCuts cuts(program, constants, slot_of_now);
//   cuts.AddPredicate(invariant);                    // due => now <= issued + 300
//   cuts.Compile(options);
//   eval::Status error = cuts.Narrow(state, interval);       // interval.high is issued + 301 if `due`
//
// A *cut* is a time at which a comparison of the clock has another truth than one unit earlier. The formulas are
// rewritten once into an expression for the set of their cuts, which leaves out the comparisons that evaluation does
// not reach in the state. While the clock and its next value stay between two cuts and no other variable changes, each
// formula is evaluated in the same way. Any other use of the clock is an error in the states that reach it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "checker/eval/evaluator.h"
#include "checker/program/expr_editor.h"

namespace kelpie::entities {

struct TimeInterval {
  std::int64_t low = INT64_MIN;
  std::int64_t high = INT64_MAX;  // exclusive

  [[nodiscard]] bool Has(std::int64_t time) const { return low <= time && time < high; }
};

class ClockCuts {
 public:
  using ExprId = resolve::ExprId;

  ClockCuts(const program::Program& program, eval::ConstantValues constants, std::uint32_t clock);

  // The steps of Next that apply the action. Requires: observe::FindClockOf gives the clock.
  void AddTick(resolve::DefinitionId action);
  // Whether Next allows a step of the action.
  void AddEnabled(resolve::DefinitionId action);
  void AddPredicate(ExprId predicate);
  void AddTemporal(ExprId formula);
  // For the steps that change only the clock. Where it is false of them, the interval has only the present time.
  void AddActionProperty(const program::ActionProperty& property);
  void Compile(const eval::EvalOptions& options);

  // To the cuts on both sides of the state's clock. Requires: the clock is an integer of 64 bits.
  [[nodiscard]] eval::Status Narrow(eval::State state, TimeInterval& interval);

  // A formula compares the clock with its next value, so the interval is one for ticks that do not go back.
  [[nodiscard]] bool is_ordered() const { return is_ordered_; }
  // The same, and it is one for ticks that go forward.
  [[nodiscard]] bool is_strict() const { return is_strict_; }
  // In every state, a tick changes only the clock, and is allowed exactly if any rising series of ticks up to it is.
  [[nodiscard]] bool do_ticks_compose() const { return do_ticks_compose_; }

 private:
  // What is known of the next state: nothing, the clock, or that only the clock changes.
  enum class Next : std::uint8_t { kUnknown, kClock, kAll };
  // An integer that is `of_clock` times the clock, plus `of_next` times its next value, plus what reads neither.
  struct Slope {
    int of_clock = 0;
    int of_next = 0;
  };

  [[nodiscard]] ExprId StepsOf(ExprId id, resolve::DefinitionId action, const program::ClaimPaths* tick);
  // Inlines definitions down to the clock, and puts the variable `next_` in place of the primed clock.
  [[nodiscard]] ExprId Open(ExprId id, Next next, bool is_primed = false);
  // Null: the model file does not replace the name, or the header of the trace gives it a value.
  [[nodiscard]] const resolve::Replacement* ReplacementOf(const resolve::Expr& name) const;
  // Follows definitions and the replacements of the model file.
  [[nodiscard]] resolve::Expr ResolveSet(resolve::Expr set);
  [[nodiscard]] ExprId OpenMembership(const resolve::Expr& e);
  // Invalid: it has none. `id`, here and below, is a result of Open.
  [[nodiscard]] ExprId CutsOf(ExprId id);
  [[nodiscard]] ExprId CutsOfSeries(const resolve::Expr& e, bool goes_on_if);
  [[nodiscard]] ExprId CutsOfBinder(const resolve::Expr& e);
  // Nothing: it is no comparison with a slope of 1 or -1.
  [[nodiscard]] std::optional<ExprId> CutsOfComparison(const resolve::Expr& e);
  [[nodiscard]] std::optional<Slope> SlopeOf(ExprId id);
  [[nodiscard]] std::optional<Slope> SlopeOfComparison(const resolve::Expr& e);
  // `is_predicate`: it is known to hold before the ticks.
  [[nodiscard]] bool Composes(ExprId id, bool is_predicate);

  [[nodiscard]] bool ReadsClock(ExprId id);
  [[nodiscard]] bool IsTest(ExprId id) const { return editor_.expr(id).level <= resolve::Level::kState; }
  [[nodiscard]] bool IsInlinable(const resolve::Expr& e) const;
  [[nodiscard]] ExprId Inline(resolve::Expr application);
  [[nodiscard]] ExprId Number(std::int64_t value);
  [[nodiscard]] ExprId Union(ExprId a, ExprId b);
  [[nodiscard]] ExprId If(ExprId test, ExprId then, ExprId otherwise);
  [[nodiscard]] ExprId Undecided(const tla::Span& span);

  program::ExprEditor editor_;
  const program::Program& program_ = *editor_.program();
  eval::ConstantValues constants_;
  std::size_t exprs_max_;  // definitions are not inlined beyond it
  std::uint32_t clock_;
  std::uint32_t next_;
  std::map<ExprId, bool> reads_clock_;
  ExprId cuts_;
  std::optional<eval::Evaluator> evaluator_;
  bool is_ordered_ = false;
  bool is_strict_ = false;
  bool do_ticks_compose_ = true;
};

}  // namespace kelpie::entities
