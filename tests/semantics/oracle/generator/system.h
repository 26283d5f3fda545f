// A small transition system, independent of how it is written in TLA+.
//
//   const System system = RandomSystem(random);
//   const Graph graph = BuildGraph(system, {});
//
// Its next-state relation is the disjunction over all actions of `\E binders : Action(arguments)`, conjoined with a
// step of the clock or with UNCHANGED clock.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/semantics/oracle/generator/expression.h"
#include "tests/semantics/oracle/graph.h"
#include "tests/semantics/oracle/random.h"

namespace kelpie::oracle {

struct Binder {
  std::string name;
  Expression domain;  // may depend on the state, and may be empty
  Value superset;     // of the domain in every state
};

struct Update {
  std::string variable;
  Expression value;
  bool is_choice = false;  // `value` is a set that is never empty, and the variable takes any of its elements
};

// One disjunct of an action. The variables that it does not update keep their values.
struct Branch {
  std::vector<Binder> binders;
  std::vector<Expression> guards;  // the updates have values where all of them hold
  std::vector<Update> updates;
};

struct Action {
  std::string name;
  std::vector<Binder> binders;  // in Next, around the application
  std::vector<std::string> parameters;
  std::vector<Expression> arguments;
  std::vector<Branch> branches;
  bool advances_clock = false;
  bool is_process_step = false;  // as PlusCal translates a label: the first binder and parameter are `self`
};

// An abstract counter that the system should refine: the counter starts at any value but `excluded_start`, and no step
// that changes it subtracts `excluded_step` modulo 3.
struct Refinement {
  Expression counter;
  std::size_t excluded_start = 0;
  std::size_t excluded_step = 0;
};

struct System {
  std::map<std::string, Value> initial_values;  // by variable, the clock included: a set
  Value processes;
  std::vector<Action> actions;
  std::optional<Expression> invariant;  // true of some systems, false of others; so is the refinement
  std::optional<Refinement> refinement;
};

inline const char* const kClock = "clock";
[[nodiscard]] Expression NextClock();

// The system has 8 to 200 reachable states.
[[nodiscard]] System RandomSystem(Random& random);

// The names by which a trace can claim the steps of one action. They depend on how the system is written.
struct ActionNames {
  struct Operator {
    std::string name;
    bool takes_self = false;
    bool sees_binders = true;  // false: it stands beside the action's quantifiers
  };
  std::vector<Operator> operators;                    // other than the action, that each of its steps passes through
  std::set<std::string> binders;                      // those of the action that an \E binds under their own names
  std::vector<std::set<std::string>> branch_binders;  // the same for each branch
};

struct Naming {
  std::string prefix;                       // of each action's name: "I!"
  std::vector<Binding> instance_arguments;  // in front of each action's own
  std::map<std::string, ActionNames> actions;
};

// With an empty naming, each label is the application of one action to its arguments.
[[nodiscard]] Graph BuildGraph(const System& system, const Naming& naming);

}  // namespace kelpie::oracle
