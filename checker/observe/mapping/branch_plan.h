// How one branch of a mapping is evaluated: its steps, and the order in which its formulas bind and test values.
//
//   eval::Result<BranchPlan> plan = PlanBranch(spec, states, formula, branch, false);
//
// A branch of n steps passes the states 0 to n. What the event alone determines becomes a claim, as a trace would write
// it, so that the search, its explanations and the solver treat both alike. The order of the conjuncts in the text
// never decides whether a branch can be evaluated. Ids and slots are those of the module.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "checker/eval/eval_error.h"
#include "checker/observe/mapping/branch_selector.h"

namespace kelpie::observe {

// stock[event.shop].left: each step is an expression, or a field.
struct RulePath {
  struct Step {
    ExprId expr;        // invalid: a field
    std::string field;  // otherwise
  };
  std::uint32_t slot = 0;
  std::vector<Step> steps;
  bool is_after = false;  // of the state after the step
};

struct RuleFact {
  RulePath path;
  ExprId value;
};

struct RuleArgument {
  std::uint32_t position = 0;
  ExprId value;
};

// One conjunct that is tested, or that gives a variable its values.
struct Goal {
  enum class Kind : std::uint8_t {
    kTest,
    kEqual,      // the variable in `slot` is `source`
    kMember,     // it is an element of `source`
    kArguments,  // `unknown` are bound variables: they take the values with which Next applies the step's action
  };
  Kind kind = Kind::kTest;
  ExprId expr;
  std::uint32_t from = 0;  // the states that its unprimed and its primed variables read
  std::uint32_t to = 0;
  ExprId source = {};
  std::uint32_t slot = 0;  // a bound variable, or one of the mapping in the state `to`
  std::vector<RuleArgument> known = {};
  std::vector<RuleArgument> unknown = {};
};

// One count of Repeat(A \/ B, low, high) has the branches A \cdot A \cdot ... and B \cdot B \cdot ..., its *options*.
// They also stand for all mixed sequences: a search may go over to another option wherever a *round*, or factor,
// begins.
struct Repetition {
  Branch context;                          // the branch without these rounds; it is equal in all options
  std::vector<std::uint32_t> outer_slots;  // the bound variables that the context uses
  std::vector<std::uint32_t> round_steps;  // the first step of each round
  std::uint32_t plan_size = 0;             // in steps
};

struct PlannedStep {
  std::string action;  // empty: any step of Next, or an observation
  bool is_observation = false;
  // Computed from the event.
  std::vector<std::pair<std::string, ExprId>> arguments;
  std::vector<RuleFact> facts;
  // Computed from the state before the step, in this order.
  std::vector<Goal> goals;
  std::vector<RuleArgument> computed_arguments;
  std::vector<RuleFact> computed_facts;  // about the state after it
  // Evaluated once the state after it is known, in this order.
  std::vector<ExprId> formulas;
  std::vector<Goal> late_goals;
  std::vector<ExprId> state_reads;                         // the expressions by which the computed parts read the state
  std::vector<ExprId> conjuncts;                           // of a branch that is one observation: all its leaves
  std::shared_ptr<const Repetition> repetition = nullptr;  // null: no round begins with this step
  std::uint32_t round = 0;

  [[nodiscard]] bool is_computed() const {
    return !goals.empty() || !computed_arguments.empty() || !computed_facts.empty() || !formulas.empty() ||
           !late_goals.empty();
  }
};

struct BranchPlan {
  std::vector<PlannedStep> steps;
  // It is one observation or a sequence of steps, and no step needs a value from another one or from a search.
  bool is_claim = false;
  bool assigns = false;         // a variable of the mapping
  std::vector<ExprId> leaves;   // of the branch
  std::vector<ExprId> actions;  // those of them that apply an action or Next
  std::vector<ExprId> tests;    // those of them that decide an IF
};

// The error names a form that is not supported. `is_hidden`: the branch is about a hidden step, so without a prime it
// is still no observation.
[[nodiscard]] eval::Result<BranchPlan> PlanBranch(const Program& spec, MappedStates& states,
                                                  const MappingFormula& formula, const Branch& branch, bool is_hidden);

}  // namespace kelpie::observe
