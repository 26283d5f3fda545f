// The expanded form of an input action, and the part that each of its names plays in a request.
//
//   const ActionForm form(stepper, paths, {"t", "k"}, marks);
//   if (form.role(argument.name).input) ...
//
// The form has the branches of Next that apply the action. If Next applies it in another way, such as under \A or
// twice in one conjunction, the form is the action's own body.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checker/drive/inputs/drawn_set.h"
#include "checker/program/expanded_action.h"

namespace kelpie::drive {

class ActionForm {
 public:
  struct Role {
    std::optional<std::size_t> input;  // the argument of the request that gives its value
    bool is_recorded = false;          // the request has its name; otherwise it is only passed for such a parameter
    bool is_output = false;            // the system chooses its value
    std::optional<DrawnSet> large;     // the set of an input or output, if that is not listed
    bool is_state_range = false;       // of an input: a..b, whose size depends on the state
  };

  // `marks`: formulas whose use a step records. Requires: FindArgument knows each of `arguments`.
  ActionForm(refine::Stepper& stepper, program::ClaimPaths paths, std::vector<std::string> arguments,
             const std::vector<resolve::ExprId>& marks);
  ActionForm(const ActionForm&) = delete;
  ActionForm& operator=(const ActionForm&) = delete;

  [[nodiscard]] const program::TermExpander& expander() const { return expander_; }
  [[nodiscard]] const program::ClaimPaths& paths() const { return paths_; }
  [[nodiscard]] const program::ExpandedAction& root() const { return root_; }
  [[nodiscard]] bool is_body() const { return is_body_; }
  [[nodiscard]] const Role& role(program::NameId name) const { return roles_[name]; }
  // By argument, as FindArgument answers.
  [[nodiscard]] const std::vector<std::size_t>& parameters() const { return parameters_; }
  // The expressions of the marks' terms.
  [[nodiscard]] const std::vector<resolve::ExprId>& marks() const { return marks_; }
  // Each guard, and whether it is an equation that gives an output, and so forbids no input.
  [[nodiscard]] const std::map<resolve::ExprId, bool>& guards() const { return guards_; }
  // The size of the largest set of an output that is not listed, or 0.
  [[nodiscard]] double output_size() const { return output_size_; }

  [[nodiscard]] bool IsLargeInput(std::size_t input) const;
  // Whether a child is a guard: a conjunct without primes. The application of a predicate is one guard.
  [[nodiscard]] bool IsGuard(const program::ExpandedAction& parent, const program::ExpandedAction& child) const;

 private:
  // `is_taken`: the node is part of the step, and not a choice on the way to the action.
  void AssignRoles(const program::ExpandedAction& node, bool is_taken);
  void AssignBound(const program::ExpandedAction::Argument& bound, bool is_taken);
  [[nodiscard]] std::optional<std::size_t> InputOfParameter(std::size_t parameter) const;
  [[nodiscard]] bool ReadsOutput(const program::Term& term) const;

  refine::Stepper& stepper_;
  program::ClaimPaths paths_;
  std::vector<std::string> arguments_;
  std::vector<std::size_t> parameters_;
  program::TermExpander expander_;
  program::ExpandedAction root_;
  bool is_body_ = false;
  std::vector<Role> roles_;
  std::vector<resolve::ExprId> marks_;
  std::map<resolve::ExprId, bool> guards_;
  double output_size_ = 0;
};

}  // namespace kelpie::drive
