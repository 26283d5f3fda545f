// The values of terms, as far as the arguments of a claim decide them.
//
//   TermEvaluator terms(program, evaluator);
//   const program::ExpandedAction& action = terms.Begin(claim);
//   terms.Bind(action);                              // an \E, or the claimed application
//   const eval::Value key = terms.Known(term);       // unset: it depends on the state or on an unlogged value
//
// Cost: names, constants and tuples of them need no evaluation. The first other term needs a copy of the program.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/eval/evaluator.h"
#include "checker/program/expanded_action.h"
#include "checker/program/term_writer.h"

namespace kelpie::refine {

class TermEvaluator {
 public:
  using Term = program::Term;

  // Both outlive the object.
  TermEvaluator(const program::Program& program, eval::Evaluator& evaluator)
      : evaluator_(evaluator), expander_(program) {}

  // From now on all states are reachable from Init.
  void AssumeReachable() { is_reachable_ = true; }
  // Whether the set is the domain of that variable in all states.
  [[nodiscard]] bool IsDomainOf(const Term& set, std::uint32_t slot);
  // Whether a constant set, which may be infinite, is known to have the value.
  [[nodiscard]] bool Contains(const Term& set, const eval::Value& value);

  [[nodiscard]] const Term& Expand(resolve::ExprId formula);
  // The branches of Next that the claim allows, or all for null. The claim stays valid until the next call.
  [[nodiscard]] const program::ExpandedAction& Begin(const eval::ClaimedAction* claim);
  // Gives the arguments of the node the values that the claim has for them.
  void Bind(const program::ExpandedAction& binder);
  void Unbind(const program::ExpandedAction& binder);

  [[nodiscard]] eval::Value& value_of(program::NameId name) { return values_[name]; }
  // Whether all its free names have values.
  [[nodiscard]] bool IsBound(const Term& term) const;
  // These return an unset value if the term has none, or cannot be evaluated.
  [[nodiscard]] eval::Value Known(const Term& term);
  [[nodiscard]] eval::Value In(const Term& term, const eval::State& state);
  // Whether the guard is false in every state.
  [[nodiscard]] bool IsFalse(const program::ExpandedAction& guard);

  // For the formulas of a mapping: the value of an expression without free names that reads only the event.
  void set_event_reader(std::function<eval::Value(resolve::ExprId)> read) { read_event_ = std::move(read); }
  [[nodiscard]] const program::TermExpander& expander() const { return expander_; }

 private:
  [[nodiscard]] eval::Value Construct(const Term& term);
  void ResetEvaluator();
  [[nodiscard]] bool HasEnabled(const Term& term);
  // Invalid: the term cannot be evaluated with variables in place of its names.
  [[nodiscard]] resolve::ExprId Write(const Term& term);

  eval::Evaluator& evaluator_;
  program::TermExpander expander_;
  std::map<resolve::DefinitionId, program::ExpandedAction> actions_;
  std::map<resolve::ExprId, const Term*> formulas_;
  const eval::ClaimedAction* claim_ = nullptr;
  std::vector<eval::Value> values_;  // by name
  std::unordered_map<const Term*, eval::Value> constants_;
  std::function<eval::Value(resolve::ExprId)> read_event_;
  bool is_reachable_ = false;
  std::map<std::uint32_t, eval::Value> fixed_domains_;  // by slot

  // A copy of the program, which has a variable for each name.
  std::unique_ptr<program::ExprEditor> editor_;
  std::unique_ptr<program::TermWriter> writer_;
  std::unique_ptr<eval::Evaluator> edited_evaluator_;
  std::unordered_map<const Term*, resolve::ExprId> written_;
  std::unordered_map<program::NameId, std::uint32_t> slots_;
  eval::State frame_;
};

}  // namespace kelpie::refine
