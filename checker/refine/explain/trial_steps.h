// The steps that a search for repairs tries, within its limits, and whether any may have been missed.
//
//   const std::uint64_t gaps_before = steps.gap_count();
//   steps.ForEach(state, step, visit);
//   const bool is_complete = steps.gap_count() == gaps_before;
//
// A gap is an evaluation error, a limit, or an infinite set that the solver did not exhaust.
#pragma once

#include <cstdint>

#include "checker/refine/explain/repairs.h"
#include "checker/refine/hidden_steps.h"
#include "checker/refine/stepper.h"

namespace kelpie::refine {

class TrialSteps {
 public:
  using Visitor = eval::Evaluator::SuccessorVisitor;
  static constexpr std::uint64_t kQueriesMax = 500;  // to the solver, those that prune the paths of one step included

  // The references outlive the object.
  TrialSteps(Stepper& stepper, HiddenSteps& hidden);
  ~TrialSteps();
  TrialSteps(const TrialSteps&) = delete;
  TrialSteps& operator=(const TrialSteps&) = delete;

  // The steps from a state that agree with what was observed and break no invariant or property.
  void ForEach(const eval::State& state, const observe::ObservedStep& step, const Visitor& visit);
  // The same of an unreported action. Of infinitely many steps it visits a few for `event` (null: none): those with
  // its values as arguments, or those that the solver finds to enable it.
  void ForEachBefore(const MetEvent* event, const eval::State& state, const observe::ObservedStep& step,
                     const Visitor& visit, bool asks_solver = false);
  [[nodiscard]] bool IsObserved(const eval::State& state, const observe::ObservedStep& observation);
  // The states, and those that declared hidden steps lead to before an event.
  [[nodiscard]] Frontier WithHidden(Frontier from, const MetEvent& event);

  void NoteGap() { ++gap_count_; }
  // From here on an infinite set is a gap.
  void StopSolving() { may_solve_ = false; }
  [[nodiscard]] std::uint64_t gap_count() const { return gap_count_; }
  [[nodiscard]] bool is_out_of_states() const { return seen_count_ > stepper_.budget().repairs_max; }
  [[nodiscard]] bool is_out_of_queries() const;
  // A search with the solver was too large for its share of the work.
  [[nodiscard]] bool has_cut_solver() const { return has_cut_solver_; }
  // No further search can find anything.
  [[nodiscard]] bool is_spent() const;

 private:
  void ForEachGuess(const observe::ObservedStep& event, const eval::State& state, observe::ObservedStep step,
                    const Visitor& visit);
  [[nodiscard]] bool MaySeeMore();
  [[nodiscard]] bool MaySolve();
  void RunSolver(eval::FunctionRef<void()> solve);
  [[nodiscard]] Visitor Checked(const eval::State& state, const observe::ObservedStep& step, const Visitor& visit);
  // False: an infinite set ended the search.
  [[nodiscard]] bool Enumerate(const eval::State& state, const observe::ObservedStep& step, const Visitor& visit);

  Stepper& stepper_;
  HiddenSteps& hidden_;
  std::uint64_t seen_count_ = 0;
  std::uint64_t gap_count_ = 0;
  symbolic::SolverCounts counts_before_;
  bool may_solve_;
  bool has_cut_solver_ = false;
};

}  // namespace kelpie::refine
