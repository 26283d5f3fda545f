// The limits of the evaluator, and the parts of its answers that the results of a check or an exploration contain.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/value/value.h"
#include "tla/resolve/resolved_module.h"

namespace kelpie::eval {

using resolve::DefinitionId;
using resolve::ExprId;
using resolve::LocalId;

// Reaching a limit is an EvalError that names it.
struct EvalLimits {
  std::size_t depth_max = 2'000;          // --max-depth: nested operator applications
  std::size_t set_size_max = 2'000'000;   // --max-set: elements of one set or function
  std::size_t code_size_max = 4'000'000;  // nodes of one compiled expression; no option raises it
};

// Values of constants that override the model's, by ConstantId.
using ConstantValues = std::unordered_map<std::uint32_t, Value>;

// The operator whose disjunct produced a successor: the last one entered on the way from
// Next before a conjunction split the formula, with its arguments as far as they are values.
struct ActionInstance {
  DefinitionId definition;  // invalid: an unnamed disjunct
  std::vector<std::pair<std::string, Value>> arguments;
  tla::Span span;  // of the operator's name, or the disjunct
};

class FormulaInstance;  // action/formula_instance.h

// A conjunct met on the way, as failure reports show it.
struct ConjunctValue {
  enum class Truth : std::uint8_t { kTrue, kFalse, kError, kUnknown };
  // A part of the conjunct and its value, in text order. `variable` and `path` name the place
  // in the state when the part is one.
  struct Part {
    tla::Span span;
    Value value;
    std::string variable;
    std::vector<Value> path;
    bool is_primed = false;
    bool is_local = false;     // a parameter or bound variable
    bool is_indirect = false;  // a path that an operator or a quantifier reads; reports name it by its keys
  };
  // A formula that decides the truth of the one before it, or that has chosen a branch on the way.
  struct Cause {
    enum class Role : std::uint8_t {
      kReason,
      kOperand,  // of a false disjunction or a true conjunction, which needs all its operands
      kIf,
      kCase,
      kPremise,  // of an implication
      kBinding,  // an \E around the conjunct, of which no binding passes the guards
    };
    ExprId expr;  // invalid in a formula of a mapping
    std::vector<Part> parts;
    tla::Span span = {};
    bool is_true = false;
    Role role = Role::kReason;
    std::uint8_t depth = 0;  // the causes of any role but kReason have their own causes after them, one level deeper
    std::shared_ptr<FormulaInstance> instance = {};  // as in ConjunctValue
  };
  static constexpr std::size_t kCausesMax = 16;

  ExprId expr;
  Truth truth = Truth::kUnknown;
  std::vector<Part> parts;
  std::vector<Cause> causes;
  // A false `x' = e` or `UNCHANGED x` about a pinned variable: its slot, what the spec says.
  std::optional<std::uint32_t> slot;
  std::optional<Value> expected;
  // These two serve the search for the offending elements, which clears them.
  std::shared_ptr<FormulaInstance> instance = {};  // of a false conjunct; may be null
  std::vector<Cause> enclosing = {};               // each \E around it, innermost first; their truth is not known yet
};

[[nodiscard]] inline const ConjunctValue* FirstFalseOf(const std::vector<ConjunctValue>& conjuncts) {
  for (const ConjunctValue& conjunct : conjuncts) {
    if (conjunct.truth == ConjunctValue::Truth::kFalse) return &conjunct;
  }
  return nullptr;
}

// The innermost false formula that alone makes the whole one false. Null: that is the whole one.
[[nodiscard]] inline const ConjunctValue::Cause* DecidingCause(const std::vector<ConjunctValue::Cause>& causes) {
  const ConjunctValue::Cause* deciding = nullptr;
  for (const ConjunctValue::Cause& cause : causes) {
    if (cause.role != ConjunctValue::Cause::Role::kReason || cause.is_true) break;
    deciding = &cause;
  }
  return deciding;
}

// How often an expression that is a truth value by its place was evaluated, and held: in an action, for some way on.
struct TruthCount {
  ExprId expr;
  std::uint64_t evaluated_count = 0;
  std::uint64_t held_count = 0;
};

}  // namespace kelpie::eval
