// Takes the steps that no event reports: the actions that HiddenOptions (hidden.h) allows between two events.
//
//   HiddenSteps hidden(stepper);
//   hidden.Closure(frontier, where, &observation, result);       // before each event
//
// Each candidate keeps the chain of its hidden steps, so that the result can list them.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "checker/refine/stepper.h"

namespace kelpie::refine {

class HiddenSteps {
 public:
  // Whether hidden steps may come before an event.
  enum class Use : bool { kNone, kAny };
  // A declared action with some of its arguments.
  struct Instance {
    std::size_t action = 0;
    eval::ClaimedAction claim;
  };
  using Instances = std::vector<Instance>;

  // The stepper outlives the object.
  explicit HiddenSteps(Stepper& stepper);

  // Set if a declared action is no disjunct of Next.
  [[nodiscard]] const std::optional<observe::BadInput>& bad_input() const { return bad_input_; }
  [[nodiscard]] bool empty() const { return claims_.empty(); }
  // By declared action, without arguments.
  [[nodiscard]] const std::vector<eval::ClaimedAction>& claims() const { return claims_; }
  [[nodiscard]] bool has_rule() const { return options_.last_rule != nullptr; }
  // From now on only these instances are taken; null: all. They stay valid until the next call.
  void Restrict(const Instances* instances) { restriction_ = instances; }
  // A closure of more states reaches the limit max-frontier, however large that is.
  void set_closure_max(std::uint64_t count) { closure_max_ = count; }
  // Whether the bound of an action has kept a restricted closure from a state, since the last call.
  [[nodiscard]] bool TakeHasMetBound() { return std::exchange(has_met_bound_, false); }
  [[nodiscard]] std::uint64_t step_count() const { return step_count_; }

  // Adds all states that hidden steps lead to before the event `where`. Of an action with infinitely many steps it adds
  // a few that enable `next_event` (null, or without steps: none), and a gap. `is_counted`: the steps count for
  // coverage. Requires: !empty().
  void Closure(Frontier& frontier, const EventReference& where, const observe::Observation* next_event,
               StepResult& result, bool is_counted = false);
  // Visits the steps of one declared action that the mapping's HiddenStep allows before the event. It checks neither
  // bounds nor properties.
  void ForEachStep(const eval::State& from, std::size_t action, const observe::Observation& next_event,
                   const EventReference& where, StepResult& result,
                   eval::FunctionRef<void(const eval::Successor&)> visit);
  // Takes the candidate, whose state is the first one of `path`, through the others by hidden steps, which count for
  // coverage. False: a step is no hidden one, breaks a property or exceeds a bound.
  [[nodiscard]] bool Follow(Candidate& candidate, std::span<const eval::State> path,
                            const observe::Observation& next_event, const EventReference& where, StepResult& result);
  // Asks the solver for a few steps of `action` after which the event can happen.
  [[nodiscard]] std::vector<symbolic::Behavior> StepsEnabling(const eval::State& from,
                                                              const eval::ClaimedAction& action,
                                                              const observe::Observation& event,
                                                              const EventReference& where);
  // Sets `hidden` and `hidden_unlisted`.
  void Report(const Candidate& end, CheckResult& report) const;

 private:
  class RuleFilter;

  // The mapping's HiddenStep before the event, or after the last one. Null: there is none.
  [[nodiscard]] const observe::ObservedStep* RuleBefore(const observe::Observation* event) const;
  // Visits the steps that change the filter's state and pass it, until `visit` returns false.
  [[nodiscard]] eval::Status ForEachStep(const Instance& instance, RuleFilter& filter,
                                         eval::FunctionRef<bool(const eval::Successor&)> visit);
  [[nodiscard]] bool CanFollow(const eval::State& state, const observe::Observation& event, const StepContext& context,
                               StepResult& result);
  // The candidate after one more hidden step, which is an application of `claim` with these arguments.
  [[nodiscard]] Candidate Extend(const Candidate& from, const eval::State& next, std::size_t action,
                                 const eval::ClaimedAction& claim,
                                 std::vector<std::pair<std::string, eval::Value>> arguments,
                                 const EventReference& where);

  Stepper& stepper_;
  const HiddenOptions& options_;
  std::vector<std::unique_ptr<program::ClaimPaths>> paths_;  // by declared action
  std::vector<eval::ClaimedAction> claims_;
  Instances all_;  // the claims
  const Instances* restriction_ = nullptr;
  std::uint64_t closure_max_ = UINT64_MAX;
  std::uint64_t step_count_ = 0;  // of all closures and paths so far
  bool has_met_bound_ = false;
  bool is_endless_ = false;  // a closure under an action without a bound has overflowed, so no other is tried
  std::optional<observe::BadInput> bad_input_;
};

}  // namespace kelpie::refine
