// The successors of one candidate by a line for which a mapping has branches (observe/state_terms.h).
//
//   BranchSearch search(&stepper, line, context, result);
//   search.Run(candidate, next);
//
// A depth-first search through each branch: it solves the goals of a step, lets the Stepper take the step as a claim,
// and goes on from each successor. Every step of a branch is checked as a step of an event is. Each round of a Repeat
// tries all its options, once for each state that it begins in.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <tuple>
#include <vector>

#include "checker/observe/state_terms.h"
#include "checker/refine/repeat_options.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

class BranchSearch {
 public:
  // Where the branch ended that came furthest.
  struct Miss {
    std::tuple<std::size_t, int, std::size_t> progress;  // steps taken; the phase within a step; goals solved
    Candidate from;
    observe::ObservedStep step;
    bool is_observation = false;
    std::optional<observe::FalseFormula> formula;  // absent: the step itself was refused
    std::optional<eval::State> after;
    std::optional<Check> furthest_failed;
    std::optional<observe::Mismatch> impossible;
    std::size_t step_count = 0;  // of the branch
  };
  // Completes the candidate `to`, which has its state and action. The step is null for an observation.
  using Linker = std::function<void(const Candidate& from, const observe::ObservedStep* step, Candidate& to)>;

  // `stepper`: may be null if all steps are observations. All arguments outlive the object.
  BranchSearch(Stepper* stepper, const observe::ObservedStep& line, const StepContext& context, StepResult& result)
      : stepper_(stepper), line_(line), context_(context), result_(result), options_(*observe::BranchesOf(line)) {}

  void set_linker(Linker linker) { linker_ = std::move(linker); }
  // Keeps the nearest miss of all later runs there.
  void set_nearest(std::optional<Miss>* nearest) { nearest_ = nearest; }
  // With set_nearest: the first kRefusedMax steps whose goals hold and that are refused go there, near or not.
  static constexpr std::size_t kRefusedMax = 256;
  void set_refused_steps(std::vector<Miss>* refused) { refused_ = refused; }
  // The action of the steps that name none. It outlives the object.
  void set_default_action(const eval::ClaimedAction* action) { default_action_ = action; }
  // Follows only these states, the first of which is the candidate's. They outlive the object.
  void set_path(std::span<const eval::State> path) { path_ = path; }

  // Appends to `next`. Equal successors may remain. Stops with a gap if they are too many.
  void Run(const Candidate& from, Frontier& next);

 private:
  // The goals of one step that are being solved.
  struct Phase {
    std::size_t at = 0;  // the step
    const Candidate& from;
    std::span<const observe::Goal> goals;
    bool is_late = false;
    eval::FunctionRef<void()> then;
  };

  struct Rounds;  // of one pass through a Repeat

  void Enter(std::size_t at, const Candidate& from);
  void EnterRound(std::size_t at, const Candidate& from);
  // False: the round has begun so before, or with too many states.
  bool IsNewRound(const observe::PlannedStep& plan, std::size_t at, const Candidate& from);
  void Begin(std::size_t at, const Candidate& from);
  void Take(std::size_t at, const Candidate& from, const observe::StateTerms::DeferredError* deferred);
  void Leave(std::size_t at, const Candidate& from, const observe::ObservedStep& step, Candidate to);
  void Solve(const Phase& phase, std::size_t index, const eval::EvalError* pending);
  // The goals from `index` on stay unsolved.
  void FailAt(const Phase& phase, std::size_t index, const eval::EvalError& error);
  eval::Result<std::vector<eval::Value>> ValuesOf(const observe::Goal& goal);
  eval::Result<std::vector<eval::Value>> ArgumentsOf(const observe::ObservedStep& step, const observe::Goal& goal);
  void Assign(const observe::Goal& goal, const eval::Value& value);
  // Null: an earlier miss is at least as near.
  Miss* NoteMiss(std::size_t at, const Candidate& from, int phase, std::size_t solved);
  // False: one of the values passes the tests that follow the goal, or there is no test.
  bool NoteNearestValue(const Phase& phase, std::size_t index, const std::vector<eval::Value>& values);
  std::vector<std::optional<eval::Value>> PinToPath(std::size_t at, observe::ObservedStep& step) const;
  void NoteFalseGoal(const Phase& phase, std::size_t index);
  // How many steps lie before this one of the branch. The options of earlier rounds may have had other lengths.
  [[nodiscard]] std::size_t DepthOf(std::size_t at) const { return round_depth_ + at - round_at_; }
  // `at`: as a goal counts the states.
  [[nodiscard]] eval::State ModuleState(std::size_t at) const {
    return mapped_->Make(states_[plan_begin_ + at], frame_);
  }

  Stepper* stepper_;
  const observe::ObservedStep& line_;
  const StepContext& context_;
  StepResult& result_;
  RepeatOptions options_;
  Linker linker_;
  const eval::ClaimedAction* default_action_ = nullptr;
  std::optional<Miss>* nearest_ = nullptr;
  std::vector<Miss>* refused_ = nullptr;
  std::span<const eval::State> path_;  // empty: any states
  // Of the run.
  Frontier* next_ = nullptr;
  std::size_t first_found_ = 0;  // in next_
  bool is_stopped_ = false;
  // Of the branch.
  const std::vector<observe::ObservedStep>* steps_ = nullptr;
  observe::MappedStates* mapped_ = nullptr;
  std::vector<eval::State> states_;  // before each step, and after the last
  eval::State frame_;
  std::size_t plan_begin_ = 0;  // StateTerms::first_step of the present step
  Rounds* rounds_ = nullptr;    // of the last Repeat that has begun
  std::size_t round_at_ = 0;    // the step with which the last round has begun
  std::size_t round_depth_ = 0;
};

}  // namespace kelpie::refine
