// The steps that led to a state, read backwards to find the one that last changed a part of it.
//
//   Behavior behavior(stepper, candidate.way, where.index);
//   const std::vector<Behavior::Answer> answers = Behavior::AskAlong(moves, behavior.Path(), questions);
//
// Cost: each kept step is applied twice. Memory: one state for every few hundred steps.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/refine/explain/blame.h"
#include "checker/refine/explain/moves.h"
#include "checker/refine/explain/questions.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

class Behavior {
 public:
  struct Answer {
    BlamedElement::Origin origin = BlamedElement::Origin::kUnknown;
    EventReference event = {};
    Question asked;           // as it was after that event
    bool is_open = true;      // the change is older than the kept steps
    bool is_changed = false;  // as in BlamedElement
    bool is_partial = false;  // the event has kept some of the value
  };

  // `rejected`: the number of the event after the way. Requires: StartWay began the way; both outlive the object.
  Behavior(Stepper& stepper, const Way& way, std::uint64_t rejected);

  // Adds the rejected step, for questions about the state after it.
  void Extend(const eval::State& after, EventReference event) { last_step_ = {after, std::move(event)}; }
  // One answer for each question, which is about the last state.
  [[nodiscard]] static std::vector<Answer> AskAlong(const Moves& moves, const GivenPath& path,
                                                    const std::vector<Question>& questions);
  // It refers to this object.
  [[nodiscard]] GivenPath Path();
  // A long argument of an earlier step is then shown by its difference from the one of the same name here.
  void ContrastWith(std::vector<std::pair<std::string, eval::Value>> arguments) { claimed_ = std::move(arguments); }
  // Adds the last few steps with the entity's value. A number counts only under the same name. Returns whether
  // it has left out older ones.
  bool AddEvents(EntityHistory& entity) const;
  // The steps begin in an initial state.
  [[nodiscard]] bool is_whole() const;

  // Whether the step from `before` to `after` settles the question, which otherwise becomes one about `before`.
  static bool Settles(const Moves& moves, const eval::State& before, const eval::State& after, Answer& answer);

 private:
  [[nodiscard]] eval::State StateAt(std::size_t position);
  [[nodiscard]] EventReference Describe(std::size_t position) const;
  // Where the claim leaves the action open: names the only one that takes this step.
  void NameAction(const WayStep& step, const eval::State& before, const eval::State& after, EventReference& event);

  Stepper& stepper_;
  std::uint64_t rejected_;
  std::vector<const WayStep*> steps_;  // the first one is only a state
  std::optional<std::pair<eval::State, EventReference>> last_step_;
  std::vector<std::pair<std::string, eval::Value>> claimed_;
  std::vector<eval::State> run_starts_;  // the first state of each run of steps, as far as they were needed
  std::vector<eval::State> run_;         // the states of one run
  std::size_t run_index_ = SIZE_MAX;
};

// The name and the known arguments of a claim, into `event`. `others`: as for Behavior::ContrastWith.
void DescribeAction(const program::Program& program, const eval::ClaimedAction& claim, EventReference& event,
                    const std::vector<std::pair<std::string, eval::Value>>& others = {});
// Each known argument of a claim under its name.
[[nodiscard]] std::vector<std::pair<std::string, eval::Value>> ClaimedArguments(const program::Program& program,
                                                                                const eval::ClaimedAction& claim);

}  // namespace kelpie::refine
