// An action as its guards, assignments and bound arguments: the form that analyses of actions read.
//
//   TermExpander expander(program);
//   const ExpandedAction put = ExpandAction(expander.ExpandClaim(paths));     // or expander.Expand(program.next)
//   for (const ExpandedAction& child : put.children) ...
//
// IF, CASE, => and [A]_v become choices between guarded actions. Conjuncts keep the order of the text. term_writer.h
// turns the terms back into expressions that can be evaluated.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/program/term.h"

namespace kelpie::program {

struct ExpandedAction {
  enum class Kind : std::uint8_t {
    kGuard,       // `term` has no prime
    kAssignment,  // `term` is x' = value(), where x is slots[0]
    kUnchanged,   // of the variables `slots`
    kOther,       // any other formula with a prime
    kAll,         // a conjunction of the children
    kAny,         // a choice among the children; without any it is FALSE
    kExists,      // binds `arguments` in its child
    kClaimed,     // the claimed application: binds `arguments`, its parameters, in its child
  };
  struct Argument {
    NameId name = 0;
    const Term* source = nullptr;  // the set of a bound variable, or what is passed for a parameter; null: no set
    bool is_component = false;     // of a tuple that is taken from the set
  };

  Kind kind = Kind::kOther;
  const Term* term = nullptr;
  ExprId written = {};        // as the formula around it has it: the application, if the term is an operator's body
  bool is_condition = false;  // of an IF, a CASE or an implication
  bool is_negated = false;    // of a condition: this branch is taken if `term` is false
  std::vector<ExpandedAction> children = {};
  std::vector<Argument> arguments = {};
  std::vector<std::uint32_t> slots = {};  // sorted: the variables that some branch assigns or leaves unchanged
  bool assigns_twice = false;             // a branch may have two such conjuncts for one variable

  [[nodiscard]] const Term& value() const { return (*term)[1]; }
};

// The expander of the term outlives the result.
[[nodiscard]] ExpandedAction ExpandAction(const Term& term, ExprId written = {});

// The names that a quantifier or another binder introduces, with their sets.
[[nodiscard]] std::vector<ExpandedAction::Argument> ArgumentsOfBinder(const Term& binder);
// One of them. Nothing: there are not so many.
[[nodiscard]] std::optional<ExpandedAction::Argument> ArgumentOfBinder(const Term& binder, std::size_t index);

// Visits the nodes that lie on every branch, parents first.
template <typename Visit>
void ForEachCommonNode(const ExpandedAction& action, const Visit& visit) {
  visit(action);
  if (action.kind == ExpandedAction::Kind::kAny && action.children.size() > 1) return;
  for (const ExpandedAction& child : action.children) ForEachCommonNode(child, visit);
}

}  // namespace kelpie::program
