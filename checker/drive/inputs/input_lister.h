// The inputs that may be sent in a frontier, and the goals that they reach.
//
//   auto lister = InputLister::Make(side, greeting, goals, seed);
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
#include <set>
#include <span>
#include <string>
#include <tl/expected.hpp>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/drive/inputs/action_inputs.h"
#include "checker/drive/inputs/initial_states.h"
#include "checker/drive/results.h"
#include "checker/driver/spec_side.h"

namespace kelpie::drive {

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
                                                                                          const Greeting& greeting,
                                                                                          WantedGoals wanted,
                                                                                          std::uint64_t seed);

  // Replaces `listed`. Requires: `frontier` is not empty.
  [[nodiscard]] eval::Status List(std::span<const eval::State> frontier, std::vector<ListedInput>& listed);
  // One input in one state. Nothing: it must not be sent there.
  [[nodiscard]] std::optional<Offer> Decide(const eval::State& state, const Input& input);
  // Whether all guards of the action are probed, and in each state one or more of them forbid the input.
  [[nodiscard]] bool MustBeRefused(std::span<const eval::State> frontier, const Input& input);
  // The input that a saved run requests. Null: the adapter does not list its action with these arguments.
  [[nodiscard]] InputRef Find(const trace::Value& request);
  // As InitialStates has them.
  [[nodiscard]] eval::Result<InputRef> DrawInit() { return initial_.Draw(); }
  [[nodiscard]] InputRef FindInit(const trace::Value& state) { return initial_.Find(state, reader_); }
  // Some successors by the actions that are no inputs. An action with infinitely many has none here.
  [[nodiscard]] std::vector<eval::State> OutputSuccessors(const eval::State& state);
  // The goal of the predicate, if every candidate satisfies it.
  [[nodiscard]] std::optional<GoalId> GoalOfStates(std::span<const eval::State> frontier) const;

  // False once a list of successors was incomplete.
  [[nodiscard]] bool has_all_successors() const { return has_all_successors_; }
  [[nodiscard]] const Hello& hello() const { return hello_; }
  // 1: there are no rounds.
  [[nodiscard]] std::size_t client_count() const { return client_count_; }
  // Whether the last List drew arguments, and the actions for which any did.
  [[nodiscard]] bool has_drawn() const { return has_drawn_; }
  [[nodiscard]] const std::set<std::string>& drawn_actions() const { return drawn_actions_; }
  [[nodiscard]] bool IsDrawn(const std::string& action, const std::string& argument) const;
  // The parameters of an input that the system chooses.
  [[nodiscard]] std::set<std::string> OutputsOf(std::uint32_t action) const;
  // About the inputs that were held back. An unprobed guard is only a note if the adapter `has_probes`.
  [[nodiscard]] trace::Doubts Doubts(bool has_probes) const;
  [[nodiscard]] const InputRef& observe() const { return observe_; }
  // The list grows when a guard first forbids an input.
  [[nodiscard]] std::vector<Goal>& goals() { return goals_; }
  [[nodiscard]] eval::Evaluator& evaluator() { return stepper_.evaluator(); }

 private:
  InputLister(const driver::SpecSide& side, const Greeting& greeting, WantedGoals wanted, std::uint64_t seed);
  [[nodiscard]] std::string TextOf(resolve::ExprId formula) const;
  // The guards that are neither probed nor waited for, or an empty text.
  [[nodiscard]] std::string UnprobedGuardsText(std::uint32_t action) const;
  // Gives the kind to the guards that begin with one of the texts.
  [[nodiscard]] std::optional<observe::BadInput> SelectGuards(std::uint32_t action,
                                                              const std::vector<std::string>& texts, InputKind kind);
  // Gives a forbidden input the kind of its guard. False: the input must not be sent.
  [[nodiscard]] bool Classify(std::uint32_t action, Offer& offer) const;
  [[nodiscard]] eval::Status ListAction(std::size_t action, std::span<const eval::State> frontier);
  [[nodiscard]] InputRef Intern(std::uint32_t action, const eval::Value& arguments);
  GoalId AddGoal(GoalCount::Kind kind, const std::string& prefix, resolve::ExprId formula, bool is_wanted);
  void AddGoalsOf(std::uint32_t action, const Offer& offer, ListedInput& listed);
  void AddPredicateGoal(const eval::State& before, ListedInput& listed) const;

  const tla::SourceMap& sources_;
  Hello hello_;
  std::size_t client_count_;
  WantedGoals wanted_;
  refine::Stepper stepper_;
  eval::Constraints constraints_;
  ValueDrawer drawer_;
  InitialStates initial_;
  observe::ValueReader reader_;
  std::deque<ActionInputs> actions_;
  std::deque<program::ClaimPaths> outputs_;
  InputRef observe_;
  std::vector<std::unordered_map<eval::Value, InputRef, eval::ValueHash, eval::ValueSame>> interned_;  // by action
  std::vector<Goal> goals_;  // the gaps, then the predicate, then the guards
  std::map<std::pair<std::uint32_t, resolve::ExprId>, GoalId> goal_of_guard_;
  std::map<std::pair<std::uint32_t, resolve::ExprId>, InputKind> kind_of_guard_;
  std::set<std::string> drawn_actions_;
  bool has_drawn_ = false;
  bool has_all_successors_ = true;
  std::vector<Offer> offers_;
  std::vector<Offer> other_offers_;
};

}  // namespace kelpie::drive
