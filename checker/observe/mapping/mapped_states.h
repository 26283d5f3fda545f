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
#include <string_view>
#include <utility>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/observe/mapping/formula_inspector.h"
#include "checker/observe/mapping/mapping_formula.h"
#include "checker/observe/mapping/mapping_uses.h"
#include "checker/observe/observation.h"

namespace kelpie::observe {

// What a variable of the mapping holds until LogInit or a rule gives it a value. Reading it is an error.
inline constexpr const char* kNoValueYet = "(no value yet)";

[[nodiscard]] eval::EvalError UnsupportedForm(std::string message, const tla::Span& span, std::string hint);
[[nodiscard]] eval::EvalError AbsentFieldError(const FieldPath& field);
// Whether the value is LogNull, or has it as a part.
[[nodiscard]] bool HasLogNull(const eval::Value& value);

class MappedStates {
 public:
  // A condition that compares a field with fixed values.
  struct FieldTest {
    const FieldPath* field = nullptr;
    std::vector<eval::Value> values;
    bool is_negated = false;
  };
  // A condition Matches(event.f, "text") whose pattern matches only itself.
  struct TextSearch {
    const FieldPath* field = nullptr;  // null: the condition has another form
    std::string_view text;
  };
  // The first time that the operands of a condition are equal, or differ only in kind, as 7 and "007" do.
  struct Comparison {
    ExprId expr;
    bool is_equal = false;
    eval::Value left = {};
    eval::Value right = {};
  };
  // While one exists, no Comparison is noted.
  class Unnoted {
   public:
    explicit Unnoted(MappedStates& states) : states_(states), was_noting_(std::exchange(states.is_noting_, false)) {}
    ~Unnoted() { states_.is_noting_ = was_noting_; }
    Unnoted(const Unnoted&) = delete;
    Unnoted& operator=(const Unnoted&) = delete;

   private:
    MappedStates& states_;
    bool was_noting_;
  };

  // `uses`: of `module`. `result_slot`: a variable that was added to it, which no expression reads.
  MappedStates(std::shared_ptr<const Program> module, UseFinder uses, std::uint32_t result_slot,
               std::vector<MappingFormula::Existential> existentials, UnfoldedOperators unfolded,
               eval::ConstantValues constants, const eval::EvalOptions& options);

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
  // The same in three-valued logic, for conditions joined by /\, \/ and ~. Nothing: it is unknown, or an error.
  [[nodiscard]] std::optional<bool> DecideWhole(ExprId expr, const eval::State& frame);
  [[nodiscard]] std::optional<FieldTest> FieldTestOf(ExprId condition);
  [[nodiscard]] TextSearch TextSearchOf(ExprId condition) { return KnownOf(condition).search; }
  [[nodiscard]] bool has_comparisons() const { return !comparisons_.empty(); }
  [[nodiscard]] std::vector<Comparison> TakeComparisons() { return std::exchange(comparisons_, {}); }
  // From now on a value or a false formula that depends on a null is an error, unless the mapping has a value for null.
  void ExpectNulls() { refuses_nulls_ = module_->log_words->refuses_nulls(); }
  [[nodiscard]] bool IsEmptyChoice(const eval::EvalError& error) const {
    return error.cause == eval::ErrorCause::kEmptyChoice && uses_.IsOwnText(error.span);
  }
  // The first field that the expression reads and the event lacks; null: there is none.
  [[nodiscard]] const FieldPath* AbsentField(ExprId expr, const eval::State& frame);
  // Whether the text of the expression reads absent fields, all of which may be parts of an unknown result.
  [[nodiscard]] bool ReadsAbsentResult(ExprId expr, const eval::State& frame);
  // A false formula with the values in it.
  [[nodiscard]] FalseFormula Explain(ExprId expr, const eval::State& before, const eval::State& after);
  // For states of the module.
  [[nodiscard]] std::unique_ptr<FormulaInspector> MakeInspector() const;

  [[nodiscard]] const Program& module() const { return *module_; }
  [[nodiscard]] UseFinder& uses() { return uses_; }
  [[nodiscard]] eval::Evaluator& evaluator() { return evaluator_; }

 private:
  // What evaluating an expression needs to know of it.
  struct Known {
    const Uses* uses = nullptr;
    eval::Value literal = eval::Value::Unset();
    TextSearch search;
    bool was_equal = false;  // these two: as a Comparison has said
    bool was_nearly_equal = false;
  };

  const Known& KnownOf(ExprId expr);
  [[nodiscard]] bool IsFixedValue(ExprId expr) const;
  bool Compare(ExprId expr, bool is_equation, const eval::Value& left, const eval::Value& right);
  // The part of the line in a formula whose value has a null; invalid if there is none.
  ExprId FindNull(ExprId expr, const eval::State& frame);
  [[nodiscard]] eval::EvalError NullError(ExprId expr) const;
  // The value of a literal or a field, without the evaluator. Null: it is neither, or the field is absent.
  const eval::Value* Lookup(ExprId expr, const eval::State& frame);
  eval::Status CheckOwnValues(ExprId expr, const eval::State& state);
  // The absent field at which an evaluation failed; null: the error has another cause.
  const FieldPath* FieldOfError(const eval::EvalError& error, ExprId expr, const eval::State& frame);
  [[nodiscard]] bool IsOfResult(const FieldPath& absent, const eval::State& frame) const;
  Candidates RankValues(const MappingFormula::Existential& formula, eval::State before, eval::State after);
  eval::Result<bool> CompareAnyKinds(ExprId expr, const eval::State& frame, eval::EvalError refusal);

  std::shared_ptr<const Program> module_;
  UseFinder uses_;
  eval::ConstantValues constants_;
  eval::Evaluator evaluator_;
  std::uint32_t event_slot_;
  std::uint32_t result_slot_;  // if the result is unknown: the sequence of the fields that are no part of it
  std::vector<MappingFormula::Existential> existentials_;
  UnfoldedOperators unfolded_;
  std::vector<std::uint32_t> state_slots_;  // of the module: those that a state of the specification fills
  std::vector<Known> known_;                // by ExprId
  std::vector<Comparison> comparisons_;
  bool is_noting_ = true;
  bool refuses_nulls_ = false;
};

}  // namespace kelpie::observe
