// What a trace exercised, counted along one behavior that explains it. Steps of candidates that die are not counted.
//
//   CoverageTracker coverage(program, constants, evaluator);
//   coverage.Advance(frontier, step, next, true);         // for each step of the trace
//   coverage.Report(&next.front(), result);               // once, at the end
//
// A step is counted when all candidates descend from it. Until then it is pending, in a chain that its candidate holds.
// Where candidates stay apart, the older part of each chain is folded into counts of its own.
// Invariant: a candidate's coverage is the counts at the root of its chain, or else the committed counts, plus the
// steps of the chain.
// Cost: O(frontier) a step, and no allocation while there is one candidate. Memory: O(frontier * kFoldInterval).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "checker/eval/evaluator.h"
#include "checker/observe/observation.h"
#include "checker/refine/frontier.h"
#include "checker/refine/verdict.h"

namespace kelpie::refine {

class CoverageTracker {
 public:
  using ActionCounts = std::map<std::string, std::uint64_t>;
  static constexpr std::size_t kFoldInterval = 32;  // steps

  // Pairs, guards and conditions are tracked if the evaluator counts truths. It outlives this object.
  CoverageTracker(const std::shared_ptr<const program::Program>& program, const eval::ConstantValues& constants,
                  eval::Evaluator& evaluator);
  ~CoverageTracker();
  CoverageTracker(const CoverageTracker&) = delete;
  CoverageTracker& operator=(const CoverageTracker&) = delete;

  // Called before Next is evaluated in a state that may be on no explaining behavior. From then on the conditions of
  // Next are counted by evaluating the counted steps again.
  void NoteBranching();
  // `next` was reached from `frontier` by the step, as Candidate::parent and Candidate::action say. `is_complete`: the
  // search will never go back to an earlier candidate.
  void Advance(const Frontier& frontier, const observe::ObservedStep& step, Frontier& next, bool is_complete);
  // The same for one candidate, of a search that may go back.
  void Extend(const Candidate& from, const observe::ObservedStep& step, Candidate& to);
  // The same, for a search that ends each event with CountFirst.
  void AddStep(const Candidate& from, const observe::ObservedStep& step, Candidate& to);
  // Counts a hidden step to `to`, which has the pending steps of the candidate before it.
  static void AddHiddenStep(resolve::DefinitionId action, Candidate& to);
  // Ends an event whose steps were each added by one of these two, of a search that never goes back.
  void EndEvent(Frontier& next);

  // For many runs that take turns: counts the steps of the first candidate at once. Each other candidate keeps a
  // correction, which is counted if it ever becomes the first. Corrections leave out hidden steps.
  void CountFirst(Frontier& frontier);
  // By action: the steps of the candidate less those that are counted, modulo 2^64. Null: there is no difference.
  // Requires: no step was added since CountFirst.
  [[nodiscard]] static const ActionCounts* CorrectionOf(const Candidate& candidate);
  static void SetCorrection(ActionCounts correction, Candidate& candidate);

  // Counts the steps up to `end` (null: none). The next step is the first of another behavior.
  void EndRun(const Candidate* end);

  // For checkpoints. Null: the steps that all candidates have in common.
  [[nodiscard]] ActionCounts CountsOf(const Candidate* candidate) const;
  void Restore(const ActionCounts& counts, Candidate* candidate);

  // Sets `coverage`, `pairs`, `possible_pairs`, `guards` and `truths`. Ends the tracking.
  void Report(const Candidate* end, CheckResult& result);

 private:
  class Counter;

  void Fold(const Frontier& frontier, bool is_complete);

  std::unique_ptr<Counter> counter_;
  std::size_t unfolded_count_ = 0;  // steps since the last fold
};

}  // namespace kelpie::refine
