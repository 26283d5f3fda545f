// Evaluates expressions of a mapping module in states of the specification.
//
//   eval::State frame = states.Frame(event);
//   eval::Result<bool> holds = states.Holds(expr, states.Make(before, frame), states.Make(after, frame));
//
// A frame is a state of the module with values for `event` and the bound variables only. It also says whether the
// event is an operation whose result is unknown; then a formula that reads the absent result is true.
// Threads: one mapping, one thread.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/observe/mapping_formula.h"
#include "checker/observe/mapping_uses.h"
#include "checker/observe/observation.h"

namespace kelpie::observe {

// What a variable of the mapping holds until LogInit or a rule gives it a value. Reading it is an error.
inline constexpr const char* kNoValueYet = "(no value yet)";

[[nodiscard]] eval::EvalError UnsupportedForm(std::string message, const tla::Span& span, std::string hint);
[[nodiscard]] eval::EvalError AbsentFieldError(const FieldPath& field);

class MappedStates {
 public:
  // `uses`: of `module`. `result_slot`: a variable that was added to it, which no expression reads.
  MappedStates(std::shared_ptr<const Program> module, UseFinder uses, std::uint32_t result_slot,
               std::vector<MappingFormula::Existential> existentials, eval::ConstantValues constants,
               const eval::EvalOptions& options);

  [[nodiscard]] eval::State Frame(eval::Value event) const;
  [[nodiscard]] const eval::Value& EventOf(const eval::State& frame) const { return frame[event_slot_]; }
  // `log`: may be null.
  void SetEvent(eval::State& frame, eval::Value event, const trace::LogLine* log) const;
  // Another reading of the same line.
  void ReplaceEvent(eval::State& frame, eval::Value event) const { frame[event_slot_] = std::move(event); }
  [[nodiscard]] bool IsResultUnknown(const eval::State& frame) const { return frame[result_slot_].is_function(); }
  [[nodiscard]] eval::State Make(const eval::State& state, eval::State frame) const;

  // `before`, `after`: states of the module. Unset: the expression reads an absent result.
  [[nodiscard]] eval::Result<eval::Value> Evaluate(ExprId expr, const eval::State& before, const eval::State& after);
  // False where a CHOOSE of the mapping finds nothing.
  [[nodiscard]] eval::Result<bool> Holds(ExprId expr, const eval::State& before, const eval::State& after);
  // A formula that reads no state, in which values of different kinds are unequal. Nothing: it reads an absent field.
  [[nodiscard]] std::optional<eval::Result<bool>> Decide(ExprId expr, const eval::State& frame);
  [[nodiscard]] bool IsEmptyChoice(const eval::EvalError& error) const {
    return error.kind == eval::ErrorKind::kNoWitness && error.message.starts_with("CHOOSE") &&
           uses_.IsOwnText(error.span);
  }
  // The first field that the expression reads and the event lacks; null: there is none.
  [[nodiscard]] const FieldPath* AbsentField(ExprId expr, const eval::State& frame);
  // Whether the text of the expression reads absent fields, all of which may be parts of an unknown result.
  [[nodiscard]] bool ReadsAbsentResult(ExprId expr, const eval::State& frame);
  // A false formula with the values in it.
  [[nodiscard]] FalseFormula Explain(ExprId expr, const eval::State& before, const eval::State& after);

  [[nodiscard]] const Program& module() const { return *module_; }
  [[nodiscard]] UseFinder& uses() { return uses_; }
  [[nodiscard]] eval::Evaluator& evaluator() { return evaluator_; }

 private:
  // What evaluating an expression needs to know of it.
  struct Known {
    const Uses* uses = nullptr;
    eval::Value literal = eval::Value::Unset();
  };

  const Known& KnownOf(ExprId expr);
  // The value of a literal or a field, without the evaluator. Null: it is neither, or the field is absent.
  const eval::Value* Lookup(ExprId expr, const eval::State& frame);
  eval::Status CheckOwnValues(ExprId expr, const eval::State& state);
  // The absent field at which an evaluation failed; null: the error has another cause.
  const FieldPath* FieldOfError(const eval::EvalError& error, ExprId expr, const eval::State& frame);
  [[nodiscard]] bool IsOfResult(const FieldPath& absent, const eval::State& frame) const;
  Candidates RankValues(const MappingFormula::Existential& formula, eval::State before, eval::State after);
  eval::Result<bool> CompareAnyKinds(ExprId expr, const eval::State& frame, eval::EvalError refusal);
  bool FindPlace(ExprId id, const eval::State& before, const eval::State& after, eval::ConjunctValue::Part& part);
  void AddParts(ExprId id, const eval::State& before, const eval::State& after, bool is_primed,
                std::vector<eval::ConjunctValue::Part>& parts);

  std::shared_ptr<const Program> module_;
  UseFinder uses_;
  eval::Evaluator evaluator_;
  std::uint32_t event_slot_;
  std::uint32_t result_slot_;  // if the result is unknown: the sequence of the fields that are no part of it
  std::vector<MappingFormula::Existential> existentials_;
  std::vector<std::uint32_t> state_slots_;  // of the module: those that a state of the specification fills
  std::vector<Known> known_;                // by ExprId
};

}  // namespace kelpie::observe
