// The inputs that may be sent in a frontier, and the goals that they reach.
//
//   auto lister = InputLister::Make(side, hello, goals);
//   eval::Status error = (*lister)->List(frontier, offers);
//
// An input is enabled if every candidate enables it. It is a probe if no candidate does, and in some one guard alone
// forbids it. If no input is enabled, `observe` is offered in its place.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <tl/expected.hpp>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/drive/action_inputs.h"
#include "checker/drive/results.h"
#include "checker/driver/spec_side.h"

namespace kelpie::drive {

struct Input {
  static constexpr std::uint32_t kNoAction = UINT32_MAX;

  Input(std::uint32_t action_index, eval::Value tuple, trace::Value sent, std::string line)
      : action(action_index), arguments(std::move(tuple)), request(std::move(sent)), text(std::move(line)) {}

  std::uint32_t action;   // in the Hello; kNoAction: `init` or `observe`
  eval::Value arguments;  // a tuple, in the order of the Hello
  trace::Value request;
  std::string text;  // of the request
};
using InputRef = std::shared_ptr<const Input>;

using GoalId = std::uint32_t;

// What `aim` looks for beside probes.
struct WantedGoals {
  std::string predicate_text;                         // empty: there is none
  std::function<bool(const eval::State&)> predicate;  // of --goal
  std::vector<resolve::ExprId> gaps;                  // formulas of actions that no earlier trace took
  std::vector<resolve::ExprId> guards;                // that were never false
};

struct ListedInput {
  InputRef input;
  InputKind kind = InputKind::kEnabled;
  std::vector<GoalId> goals;
  std::vector<eval::State> successors;
};

class InputLister {
 public:
  struct Goal {
    GoalCount count;
    bool is_wanted = false;  // the user has asked for it
  };

  // Fails if the hello has a name that the specification lacks. The side outlives the object.
  [[nodiscard]] static tl::expected<std::unique_ptr<InputLister>, observe::BadInput> Make(const driver::SpecSide& side,
                                                                                          const Hello& hello,
                                                                                          WantedGoals wanted);

  // Replaces `listed`. Requires: `frontier` is not empty.
  [[nodiscard]] eval::Status List(std::span<const eval::State> frontier, std::vector<ListedInput>& listed);
  // Some successors by the actions that are no inputs. An action with infinitely many has none here.
  [[nodiscard]] std::vector<eval::State> OutputSuccessors(const eval::State& state);
  // The goal of the predicate, if every candidate satisfies it.
  [[nodiscard]] std::optional<GoalId> GoalOfStates(std::span<const eval::State> frontier) const;

  // False once a list of successors was incomplete.
  [[nodiscard]] bool has_all_successors() const { return has_all_successors_; }
  [[nodiscard]] const Hello& hello() const { return hello_; }
  [[nodiscard]] const InputRef& init() const { return init_; }
  [[nodiscard]] const InputRef& observe() const { return observe_; }
  // The list grows when a guard first forbids an input.
  [[nodiscard]] std::vector<Goal>& goals() { return goals_; }
  [[nodiscard]] eval::Evaluator& evaluator() { return stepper_.evaluator(); }

 private:
  InputLister(const driver::SpecSide& side, Hello hello, WantedGoals wanted);
  [[nodiscard]] eval::Status ListAction(std::size_t action, std::span<const eval::State> frontier);
  [[nodiscard]] InputRef Intern(std::uint32_t action, const eval::Value& arguments);
  GoalId AddGoal(GoalCount::Kind kind, const std::string& prefix, resolve::ExprId formula, bool is_wanted);
  void AddGoalsOf(std::uint32_t action, const Offer& offer, ListedInput& listed);
  void AddPredicateGoal(const eval::State& before, ListedInput& listed) const;

  const tla::SourceMap& sources_;
  Hello hello_;
  WantedGoals wanted_;
  refine::Stepper stepper_;
  eval::Constraints constraints_;
  std::deque<ActionInputs> actions_;
  std::deque<program::ClaimPaths> outputs_;
  InputRef init_;
  InputRef observe_;
  std::vector<std::unordered_map<eval::Value, InputRef, eval::ValueHash, eval::ValueSame>> interned_;  // by action
  std::vector<Goal> goals_;  // the gaps, then the predicate, then the guards
  std::map<std::pair<std::uint32_t, resolve::ExprId>, GoalId> goal_of_guard_;
  bool has_all_successors_ = true;
  std::vector<Offer> offers_;
  std::vector<Offer> other_offers_;
};

}  // namespace kelpie::drive
