// Infers from Init and Next what kinds of value a specification has in its variables, parameters and constants.
//
//   TypeInference types(program, evaluator, {words, constants});
//   const ValueType* members = types.OfVariable(slot);
//
// Whatever is compared, assigned or passed is unified (type_graph.h). Each application of a definition is inferred on
// its own, so that an operator or a constant such as Nil does not join the types of its users. A specification that
// exceeds kWorkMax, or nests deeper than kDepthMax, has only open types.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/observe/types/type_graph.h"
#include "checker/program/program.h"

namespace kelpie::observe {

class TypeInference {
 public:
  using Id = TypeGraph::Id;
  static constexpr std::size_t kWorkMax = 2'000'000;  // expressions visited, and type variables
  static constexpr std::size_t kDepthMax = 1'000;

  struct Context {
    program::LogWords words;
    eval::ConstantValues constants;  // of the trace's header, which replace those of the model file
    bool is_of_mapping = false;      // see value_type.h
  };

  // Both outlive the object. `evaluator` gives the constants that the text does not determine; null: none is known.
  TypeInference(const program::Program& program, eval::Evaluator* evaluator, Context context);

  // Infers one more formula, in which the variable in `slot` has a type of its own, and returns that type's variable.
  // Requires: no type was asked for yet.
  Id AddFormula(resolve::ExprId formula, std::uint32_t slot);

  [[nodiscard]] const ValueType* Of(std::vector<Id> ids);
  [[nodiscard]] const ValueType* OfVariable(std::uint32_t slot) { return Of({variables_[slot]}); }
  [[nodiscard]] const ValueType* OfConstant(resolve::ConstantId id) { return Of(constant_uses_[id.index]); }
  // Of parameters of actions, and of variables that \E binds in them.
  [[nodiscard]] const ValueType* OfLocals(std::span<const std::uint32_t> locals);
  // The strings in those formulas that are also names of model values, each with its type's variable.
  [[nodiscard]] const std::vector<std::pair<resolve::ExprId, Id>>& shared_literals() const { return shared_literals_; }

 private:
  class Signature;
  struct Argument {
    Id type = TypeGraph::kNone;
    resolve::ExprId op = {};  // of an operator argument
  };
  using Arguments = std::vector<Argument>;

  Id Infer(resolve::ExprId id);
  Id InferKind(const resolve::Expr& e);
  Id InferString(resolve::ExprId id);
  Id TypeOfValue(const eval::Value& value);
  Id InferCollection(const resolve::Expr& e);
  Id InferExcept(const resolve::Expr& e);
  Id Bind(const resolve::Expr& binder);
  Id ItemAt(Id function, resolve::ExprId key);
  Id SetOf(Id element);
  Arguments InferArguments(const resolve::Expr& e);
  Id Call(resolve::ExprId op, const Arguments& args);
  Id Apply(resolve::DefinitionId id, const Arguments& args);
  Id ApplyBuiltin(const resolve::Expr& e, const Arguments& args);
  Id ApplyConstant(resolve::ConstantId id, const Arguments& args);
  Id ApplyReplacement(const resolve::Replacement& replacement, const Arguments& args);
  Id ApplySignature(resolve::Builtin builtin, const Arguments& args);
  Id TypeOfTerm(const resolve::ModelTerm& term);
  Id Open();

  const program::Program& program_;
  eval::Evaluator* evaluator_;
  Context context_;
  TypeGraph graph_;
  std::vector<std::pair<resolve::ExprId, Id>> shared_literals_;
  std::vector<Id> variables_;                   // by slot
  Arguments locals_;                            // by LocalId: the latest binding
  std::vector<std::vector<Id>> local_uses_;     // by LocalId: all bindings in Next
  std::vector<std::vector<Id>> constant_uses_;  // by ConstantId
  std::map<std::uint32_t, Id> constant_values_;
  std::map<std::uint32_t, Id> active_;  // by DefinitionId: the result of an application that is being inferred
  std::map<std::uint32_t, Id> known_;   // by DefinitionId: of one without parameters
  bool is_next_inferred_ = false;
  bool is_exhausted_ = false;
  std::size_t work_ = 0;
  std::size_t depth_ = 0;
  std::size_t open_count_ = 0;
};

}  // namespace kelpie::observe
