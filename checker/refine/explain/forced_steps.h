// The steps that an action would take in spite of its guards, each with its branch and its bound variables.
//
//   ForcedSteps forced(stepper);
//   forced.ForEach(claim, state, [&](const ForcedSteps::Instance& one, const eval::Successor& next) { return true; });
//   forced.GuardedEvaluator(one).Successors(state, {.claim = &one.claim, .nearest = &miss}, ...);
//
// A guard that a LET names is also true where the effect uses that name, as `grant` is in the reply of a Raft server.
// Limits: 256 branches of an action, and 10,000 instances in a state. Cost: up to two copies of the specification for
// each branch.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "checker/refine/footprint/term_evaluator.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

// The false guards of an instance, with each conjunct inside an operator counted for itself.
struct FalseGuardCounts {
  std::uint32_t of_arguments = 0;  // they read no variable, so no step can make them true
  std::uint32_t of_state = 0;

  // NOLINTNEXTLINE(modernize-use-nullptr): clang-tidy 14 takes the comparison with 0 for one with a pointer
  friend auto operator<=>(const FalseGuardCounts&, const FalseGuardCounts&) = default;
};

class ForcedSteps {
 public:
  struct Branch;
  struct Instance {
    Branch* branch = nullptr;
    eval::ClaimedAction claim;  // its hints are the values of the bound variables, as far as their sets can be listed
    FalseGuardCounts false_guards = {};
  };
  // False: no more steps are wanted.
  using Visitor = eval::FunctionRef<bool(const Instance&, const eval::Successor&)>;

  // The stepper outlives the object.
  explicit ForcedSteps(Stepper& stepper);
  ~ForcedSteps();
  ForcedSteps(const ForcedSteps&) = delete;
  ForcedSteps& operator=(const ForcedSteps&) = delete;

  // The instances with the fewest false guards come first.
  void ForEach(const eval::ClaimedAction& action, const eval::State& before, Visitor visit);
  // The instance with the arguments of one of its steps. Of a group of actions it claims the member that took the step.
  // The claim is valid while this object exists.
  [[nodiscard]] eval::ClaimedAction ClaimOf(const Instance& instance, const eval::ActionInstance& step);
  // Of the specification with its guards, and without the other branches.
  [[nodiscard]] eval::Evaluator& GuardedEvaluator(const Instance& instance);
  [[nodiscard]] bool has_met_limit() const { return has_met_limit_; }

 private:
  [[nodiscard]] std::vector<Branch>& BranchesOf(const eval::ClaimedAction& action);
  // Binds and tests the nodes of the instance's branch from `index` on.
  void AddInstances(Instance instance, std::size_t index, const eval::State& state, std::vector<Instance>& instances);
  // The same from one argument of an \E on.
  void BindFrom(const Instance& instance, std::size_t index, std::size_t argument, const eval::State& state,
                std::vector<Instance>& instances);
  [[nodiscard]] std::unique_ptr<eval::Evaluator> MakeEvaluator(std::shared_ptr<const program::Program> program);

  Stepper& stepper_;
  TermEvaluator terms_;
  std::map<resolve::DefinitionId, std::vector<Branch>> branches_;  // by action
  std::map<resolve::DefinitionId, program::ClaimPaths> member_paths_;
  bool has_met_limit_ = false;
};

}  // namespace kelpie::refine
