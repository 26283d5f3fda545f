// Liveness of an exploration: the steps that it kept, judged as a graph.
//
//   LivenessJudge judge(evaluator, running, behaviors, options, result);
//   if (!judge.JudgeSoFar(graph)) ...             // after each state; the result tells why
//   if (!judge.JudgeAll(graph, is_plain)) ...     // when everything else holds
//
// What breaks a property among the states that were expanded breaks it whatever else there is: so models too large to
// be explored, and infinite ones, are found to be wrong. That part is judged when it has kGrowth times as many states
// as the last time, so that all such judgements together look at a third of the states that the last one does, and the
// result is the same in every run.
#pragma once

#include "checker/eval/running.h"
#include "checker/explore/explorer.h"
#include "checker/explore/found_behaviors.h"

namespace kelpie::explore {

class LivenessJudge {
 public:
  LivenessJudge(eval::Evaluator& evaluator, eval::RunningExploration& running, FoundBehaviors& behaviors,
                const ExploreOptions& options, ExploreResult& result)
      : evaluator_(evaluator), running_(running), behaviors_(behaviors), options_(options), result_(result) {}

  // On the graph of the states that were expanded, when there are enough of them. What is not decided, and errors of
  // evaluation, are left to JudgeAll. False: a property is violated.
  bool JudgeSoFar(const liveness::BehaviorGraph& graph) { return graph.size() < next_size_ || JudgePart(graph); }
  // On the graph of all states. What SYMMETRY leaves out may be what breaks a property, so that with it (`is_whole` is
  // false) the graph is made again: without the steps that break an action property, if those are left out. False: a
  // property is violated, or was not decided.
  bool JudgeAll(const liveness::BehaviorGraph& graph, bool is_whole, bool leaves_out_broken);
  // The size at which JudgeSoFar looks next; for checkpoints.
  [[nodiscard]] std::uint64_t& next_size() { return next_size_; }
  // Every property was decided.
  [[nodiscard]] bool is_decided() const { return is_decided_; }

 private:
  static constexpr std::uint64_t kSizeMin = std::uint64_t{1} << 16;  // smaller ones are judged once, at the end
  static constexpr std::uint64_t kGrowth = 4;

  bool JudgePart(const liveness::BehaviorGraph& graph);
  bool Judge(const liveness::BehaviorGraph& graph);
  bool TellViolation(const liveness::BehaviorGraph& graph, const liveness::LivenessResult& found);

  eval::Evaluator& evaluator_;
  eval::RunningExploration& running_;
  FoundBehaviors& behaviors_;
  const ExploreOptions& options_;
  ExploreResult& result_;
  std::uint64_t next_size_ = kSizeMin;
  bool is_decided_ = false;
};

}  // namespace kelpie::explore
