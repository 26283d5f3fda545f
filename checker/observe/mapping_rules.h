// The rules of a mapping module: its formula `Mapping` taken apart before any event is read.
//
//   std::vector<Rule> rules = ReadRules(spec, mapping, diagnostics);
//
// `Mapping` is a disjunction; each disjunct is a rule, and each conjunct of a rule says one thing:
//   event.action = "granted"          about `event` alone: which events the rule takes
//   Acquire(event.args.client)        an operator that Next names: the action that the event claims
//   \E n : Acquire(n)                 an argument that the event does not tell
//   owner' = event.args.client        a place after the step;  owner = ... before it
//   count' = count + event.args.by    the same, computed from the state before it; so may arguments be
//   A(..) \cdot B(..)                 several actions in order
// Any other formula is kept as one that the step must satisfy (state_terms.h). Ids are those of the mapping's program.
// Immutable once read.
#pragma once

#include <string>
#include <vector>

#include "checker/program/program.h"
#include "tla/source/diagnostic.h"

namespace kelpie::observe {

using program::Program;
using resolve::ExprId;

// stock[event.shop].left: each step is an expression, or a field.
struct RulePath {
  struct Step {
    ExprId expr;        // invalid: a field
    std::string field;  // otherwise
  };
  std::string variable;
  std::vector<Step> steps;
  bool is_after = false;  // of the state after the step
};

struct RuleFact {
  RulePath path;
  ExprId value;
};

// What a rule says of a step in terms of the state before it, or of both states.
struct RuleTerms {
  struct Formula {
    ExprId expr;
    bool is_guard = false;  // about the state before the step alone
  };
  std::vector<std::pair<std::uint32_t, ExprId>> arguments;  // by index of the action's parameter
  std::vector<RuleFact> facts;                              // of the state after the step
  std::vector<Formula> formulas;                            // in text order
  std::vector<std::uint32_t> slots_read;                    // variables of the spec that any of it reads

  [[nodiscard]] bool empty() const { return arguments.empty() && facts.empty() && formulas.empty(); }
};

struct RuleStep {
  std::string action;  // empty: any step of Next
  std::vector<std::pair<std::string, ExprId>>
      arguments;                // by parameter; those that the event does not tell are missing
  std::vector<RuleFact> facts;  // the event tells where and what
  RuleTerms terms;
};

struct Rule {
  std::vector<ExprId> event_conditions;  // in text order
  std::vector<RuleStep> steps;           // several: in order, no hidden step between
  bool is_observation = false;           // it says nothing of a next state: the event is no step
  bool may_stutter = false;              // its formula is [A]_v, or A \/ UNCHANGED vars
  tla::Span span;
};

// Requires: `mapping` is the program of a module that extends the module of `spec`, with a variable `event` more and a
// definition `Mapping`. Adds an error for each rule that cannot be read, and gives the others.
[[nodiscard]] std::vector<Rule> ReadRules(const Program& spec, const Program& mapping, tla::Diagnostics& diagnostics);

}  // namespace kelpie::observe
