// Looks inside a formula: it binds the names of quantifiers, operators and LET, so that each inner part has a value.
//
//   FormulaInspector inspector(program, constants, options, sources, unfolded);
//   inspector.SetStates(before, after);
//   if (inspector.TruthOf({formula}) == false) inspector.AddParts({formula}, parts);
//
// A bound name becomes a variable of a copy of the program. An evaluation that fails gives no value, and is no error.
// Cost: a copy of the program, and a new evaluator whenever a formula is opened for the first time. It is not meant for
// what every event needs.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/observe/mapping/mapping_formula.h"
#include "checker/observe/observation.h"
#include "checker/program/expr_editor.h"

namespace kelpie::observe {

class FormulaInspector {
 public:
  using ExprId = resolve::ExprId;
  using Part = eval::ConjunctValue::Part;
  // Where the value of a variable comes from. The bits of an expression are those of its variables.
  using Sources = std::uint8_t;
  static constexpr Sources kState = 1;
  static constexpr Sources kLine = 2;
  static constexpr Sources kBound = 4;
  static constexpr Sources kBoundByState = 8;  // its set depends on the state

  // An expression without free names.
  struct Term {
    ExprId id;
    bool is_primed = false;  // it stands under a prime

    [[nodiscard]] Term With(ExprId part) const { return {part, is_primed}; }
  };
  struct Quantifier {
    struct Variable {
      std::uint32_t slot = 0;
      std::optional<resolve::LocalId> local;  // nothing: it is a tuple of names
      tla::Span span;                         // of `x \in S`
      ExprId set;                             // these two are invalid if it has no set
      ExprId membership;
    };
    std::vector<Variable> variables;
    ExprId body;
  };
  // The two sides of an equation. Any other formula is compared with TRUE.
  struct Comparison {
    eval::Value left;
    eval::Value right;
  };

  // `sources`: one for each variable of the program. `unfolded`: outlives the object.
  FormulaInspector(const program::Program& program, eval::ConstantValues constants, eval::EvalOptions options,
                   std::vector<Sources> sources, const UnfoldedOperators& unfolded);

  void SetStates(eval::State before, eval::State after);
  // Visits the first few hundred conjuncts inside the formula, one for each element of a \A: as they are in the step,
  // and as they would be if nothing changed.
  void ForEachComparison(ExprId formula, const std::function<void(const Comparison&, const Comparison&)>& visit);

  [[nodiscard]] const program::Program& program() const { return *editor_.program(); }
  // A copy, because opening a formula moves the expressions.
  [[nodiscard]] resolve::Expr expr(ExprId id) const { return editor_.expr(id); }
  [[nodiscard]] Sources SourcesOf(ExprId id);
  [[nodiscard]] std::optional<eval::Value> ValueOf(Term term);
  [[nodiscard]] std::optional<bool> TruthOf(Term term);
  // The term with the present values of its bound names. It may outlive the inspector.
  [[nodiscard]] std::shared_ptr<eval::FormulaInstance> InstanceOf(Term term) const;
  // The value of the term itself, then those of the places and names in it.
  void AddValue(Term term, std::vector<Part>& parts);
  void AddParts(Term term, std::vector<Part>& parts);
  // The inside of a prime, a label, a LET or an application, or the branch that an IF or a CASE takes.
  [[nodiscard]] std::optional<Term> Enter(Term term);
  // Nothing unless the term stands for an application that a mapping has unfolded.
  [[nodiscard]] std::optional<Term> UnfoldedBody(Term term) const;
  // The body of a LET or an application, with the arguments in place of the parameters. It evaluates nothing.
  [[nodiscard]] ExprId Expand(ExprId id);
  // Requires: `id` binds names in its operand, as \A, \E, CHOOSE and constructors do. The reference stays valid.
  [[nodiscard]] const Quantifier& Open(ExprId id);
  void Assign(std::uint32_t slot, const eval::Value& value) { before_[slot] = after_[slot] = value; }
  // Binds the variables so that the body has that truth, and adds their values. Nothing: no binding does.
  [[nodiscard]] std::optional<Term> FindWitness(Term term, bool truth, std::vector<Part>& bound);
  // Nothing unless it is an equation.
  [[nodiscard]] std::optional<FalseFormula::Sides> SidesOf(Term term);
  // Appends the variables for the names of one bound, and returns the value of each name.
  std::vector<ExprId> AddVariables(const resolve::Bound& bound, ExprId set,
                                   std::vector<Quantifier::Variable>& variables);
  [[nodiscard]] program::ExprEditor& editor() { return editor_; }

 private:
  struct Application {
    std::vector<std::pair<std::uint32_t, ExprId>> arguments;  // the slot of a parameter, and its operand
    ExprId body;
  };

  [[nodiscard]] std::optional<eval::Value> Evaluate(ExprId id, const eval::State& before, const eval::State& after);
  std::uint32_t AddVariable(Sources sources);
  [[nodiscard]] Term EnterApplication(Term term);
  // Binds the variables from `index` on, until `visit` returns true. Returns whether it did.
  bool FindBinding(Term term, const Quantifier& quantifier, std::size_t index, const std::function<bool()>& visit);
  void AddUses(ExprId id, std::uint32_t slot, std::vector<Part>& parts);
  void VisitComparisons(Term term, std::size_t& left,
                        const std::function<void(const Comparison&, const Comparison&)>& visit);
  [[nodiscard]] std::optional<Part> PartOf(Term term);
  void AddNamed(std::optional<Part> part, std::vector<Part>& parts) const;
  bool FindPlace(Term term, Part& part);
  [[nodiscard]] bool IsComputed(ExprId id) const;

  program::ExprEditor editor_;
  eval::ConstantValues constants_;
  eval::EvalOptions options_;
  std::vector<Sources> sources_;  // by slot
  std::size_t own_slots_begin_;
  const UnfoldedOperators& unfolded_;
  bool is_in_body_ = false;  // AddParts has passed an unfolded application
  std::unique_ptr<eval::Evaluator> evaluator_;
  std::size_t evaluator_expr_count_ = 0;  // the evaluator knows no later expression
  eval::State before_;
  eval::State after_;
  std::map<ExprId, Sources> known_sources_;
  std::map<ExprId, Quantifier> quantifiers_;
  std::map<ExprId, ExprId> expansions_;
  std::map<ExprId, Application> applications_;
};

}  // namespace kelpie::observe
