// A resolved specification and its model, made ready to be evaluated.
//
//   BuildResult built = BuildProgram(spec, model, diagnostics);
//   for (const ActionOperator& action : built.program->actions) ...
//
// Holds what is decided once and not per state: which formula is Init and which is Next,
// what each constant and overridden definition stands for, which operators name actions.
// Immutable after BuildProgram; shared by everything that evaluates.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "checker/program/log_words.h"
#include "tla/resolve/model.h"
#include "tla/resolve/resolved_module.h"
#include "tla/source/diagnostic.h"

namespace kelpie::program {

class LogSource;  // checker/eval/log_source.h

using resolve::DefinitionId;
using resolve::ExprId;
using resolve::LocalId;

// An operator that Next applies as an action (action_names.h).
struct ActionOperator {
  DefinitionId definition;
  std::string name;
  bool is_leaf = true;  // names no further action operators: what coverage counts
};

// A property of the model file, sorted by what a finite trace or a step can decide.
struct ActionProperty {
  std::string name;  // as the model file lists it
  ExprId action;     // A of [][A]_v
  ExprId subscript;  // v
};

// An INVARIANT of the model, or P of a PROPERTY []P, which says the same.
struct Invariant {
  std::string name;         // as the model file lists it
  DefinitionId definition;  // of that name
  ExprId expr;              // what must hold in every state
};

// A conjunct of a PROPERTY that no finite behavior breaks, or that only a lasso can.
struct LivenessProperty {
  std::string name;  // as the model file lists it
  ExprId expr;
};

class Program {
 public:
  std::shared_ptr<const resolve::ResolvedSpec> spec;
  std::shared_ptr<const resolve::Model> model;

  std::vector<ExprId> init;      // conjuncts of the initial predicate, in order
  ExprId next;                   // invalid when the spec has no next-state relation
  ExprId subscript;              // v of [][Next]_v; invalid for the INIT/NEXT form
  std::vector<ExprId> fairness;  // WF and SF conjuncts of the specification
  std::vector<Invariant> invariants;
  std::vector<ActionProperty> action_properties;
  std::vector<std::string> initial_properties;  // state-level PROPERTY: holds in initial states
  std::vector<ExprId> initial_property_exprs;   // beside initial_properties
  std::vector<LivenessProperty> liveness;       // the other conjuncts of properties
  std::vector<DefinitionId> constraints;
  std::vector<DefinitionId> action_constraints;
  std::vector<ActionOperator> actions;        // those that name steps, in text order of Next
  std::vector<ActionOperator> other_actions;  // an event may claim these too, but they name no step
  std::set<ExprId> helper_calls;              // applications that leave the name of the step to their caller
  std::set<ExprId> named_conjuncts;           // see IsNamedOperand
  // Set for checking traces: a random draw may have any outcome, so a search tries them all.
  bool draws_are_choices = false;
  // The last variables are those of a mapping. Next does not mention them, and each of its steps leaves them unchanged.
  std::size_t carried_count = 0;

  // A trace may hold several behaviors of one specification, whose claims name it as `Spec@instance`. Empty: one.
  std::string instance;

  // By word, as the evaluator numbers them: how early it was read (checker/eval/reading_order.h). Empty: not asked for.
  std::vector<std::uint32_t> words_as_read;
  // For LogLines of the module Kelpie. Null: no mapping uses it.
  std::shared_ptr<LogSource> log;
  // Of a mapping module and of its specification. Null: there is no mapping.
  std::shared_ptr<const LogWords> log_words;

  // By DefinitionId: what an overridden definition stands for.
  std::unordered_map<std::uint32_t, resolve::Replacement> overrides;
  // By DefinitionId: what stands for a variable of an INSTANCE has a slot behind the variables, for its next value
  // inside ENABLED.
  std::unordered_map<std::uint32_t, std::uint32_t> abstract_slots;
  // By DefinitionId: the LET that defines it; absent for top-level definitions.
  std::unordered_map<std::uint32_t, ExprId> let_of;

  // The definition that applications of `id` really mean.
  [[nodiscard]] DefinitionId Effective(DefinitionId id) const;
  // What the model puts in place of a built-in where it is used; null: nothing. is_instanced: Expr has it.
  [[nodiscard]] const resolve::Replacement* Replaces(resolve::Builtin builtin, bool is_instanced) const;
  // What the model puts in place of a constant; null: nothing. The header of a trace may override it.
  [[nodiscard]] const resolve::Replacement* Replaces(resolve::ConstantId constant) const;
  // Whether the model gives a value, a table or a built-in for `id`, so that no body says what it means.
  [[nodiscard]] bool IsReplacedByValue(DefinitionId id) const { return overrides.contains(Effective(id).index); }
  // The body that applications of `id` evaluate.
  [[nodiscard]] ExprId Body(DefinitionId id) const { return spec->definition(Effective(id)).body; }
  [[nodiscard]] const resolve::Expr& expr(ExprId id) const { return spec->expr(id); }
  // The definition of that name that Next names as an action, if any.
  [[nodiscard]] const ActionOperator* FindAction(std::string_view name) const;
  // The action that an event of that name claims: also one of other_actions, or what the model puts in a name's place.
  [[nodiscard]] const ActionOperator* FindClaimable(std::string_view name) const;
  // Variables, and what stands for variables.
  [[nodiscard]] std::size_t slot_count() const { return spec->variables.size() + abstract_slots.size(); }
  [[nodiscard]] bool IsCarried(std::size_t slot) const { return slot + carried_count >= spec->variables.size(); }
  [[nodiscard]] std::string SlotName(std::uint32_t slot) const;
  [[nodiscard]] bool check_deadlock() const { return model->check_deadlock.value_or(true); }
};

// Splits the specification. Returns nothing exactly when it added an error to `diagnostics`:
// no initial predicate, no next-state relation, or a property of a form that cannot be split.
[[nodiscard]] std::shared_ptr<const Program> BuildProgram(std::shared_ptr<const resolve::ResolvedSpec> spec,
                                                          std::shared_ptr<const resolve::Model> model,
                                                          tla::Diagnostics& diagnostics);

// A predicate, or a conjunct of one, and the variables that its truth depends on, by slot.
struct PredicatePart {
  std::size_t source = 0;  // which predicate it is a conjunct of
  ExprId expr;
  std::vector<std::uint32_t> slots;  // sorted
  bool is_pure = true;               // its truth depends on nothing else, and evaluating it does nothing else
};

// The invariants taken apart at their top-level conjunctions, in order: after a step only the
// parts that read a changed variable need to be looked at again. `source` is the index in Program::invariants.
[[nodiscard]] std::vector<PredicatePart> SplitInvariants(const Program& program);
// The same of Program::constraints.
[[nodiscard]] std::vector<PredicatePart> SplitConstraints(const Program& program);
// The actions of Program::action_properties, each as a whole; a variable is read where it is primed too.
[[nodiscard]] std::vector<PredicatePart> PropertyActions(const Program& program);

// Whether evaluating states and steps does more than give a value, or gives another one each time: Print, TLCSet,
// TLCGet, random choices. Their order can be seen then.
[[nodiscard]] bool HasEffects(const Program& program);

// Where Next applies an action operator, and where its arguments come from.
struct ClaimPaths {
  DefinitionId definition;
  // Binder -> index of the operator's parameter that every application below it is given it for, by LocalId.
  std::unordered_map<std::uint32_t, std::size_t> parameter_of_binder;
  // Names of bound variables on the way to the operator and in its body, by LocalId.
  std::unordered_map<std::uint32_t, std::string> bound_names;
  // Expressions from which an application of the operator may be reached in action position.
  std::vector<std::uint8_t> reaches;
  std::set<std::string> repeated_names;  // of bound_names: those that one branch may bind more than once
  bool is_next = false;                  // the operator's body is the next-state relation itself
  bool is_nested = false;                // an application of the operator may contain another one
  // Every branch passes the expressions of `reaches` and the binders above at most once, so that an analysis of the
  // text may use them without following the claim.
  bool is_direct = true;
};

[[nodiscard]] ClaimPaths FindClaimPaths(const Program& program, DefinitionId action);

// Do the operators below operand `index` of this conjunction name the step? The sole action-level operand does, as in
// `guard /\ A`, and so does one of Program::named_conjuncts.
[[nodiscard]] bool IsNamedOperand(const Program& program, const resolve::Expr& conjunction, std::size_t index);

}  // namespace kelpie::program
