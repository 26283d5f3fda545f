#include "checker/explore/liveness_judge.h"

#include <algorithm>

#include "checker/explore/action_of_step.h"
#include "checker/explore/graph_maker.h"
#include "checker/explore/monitor.h"
#include "checker/explore/outcome.h"
#include "checker/liveness/liveness_checker.h"

namespace kelpie::explore {

namespace {

// By state: how many states waited to be expanded when it had been. States are numbered as they are expanded.
std::vector<std::uint32_t> WaitingBehind(const liveness::BehaviorGraph& graph) {
  std::vector<bool> is_found(graph.size());
  std::uint32_t found_count = 0;
  const auto find = [&](std::uint32_t state) {
    if (!is_found[state]) ++found_count;
    is_found[state] = true;
  };
  for (const std::uint32_t state : graph.initial) find(state);
  std::vector<std::uint32_t> waiting(graph.size());
  for (std::uint32_t s = 0; s < graph.size(); ++s) {
    for (std::uint64_t step = graph.offsets[s]; step < graph.offsets[s + 1]; ++step) find(graph.targets[step]);
    waiting[s] = found_count - s - 1;
  }
  return waiting;
}

bool AsksWhatRuns(const program::Program& program) {
  return std::ranges::count(program.spec->exprs, resolve::Builtin::kTlcGet, &resolve::Expr::builtin) > 0;
}

}  // namespace

bool LivenessJudge::JudgeAll(const liveness::BehaviorGraph& graph, bool is_whole, bool leaves_out_broken) {
  running_.LookAtUnknown();
  running_.behavior = nullptr;
  if (is_whole) return Judge(graph);
  GraphMaker maker(evaluator_, options_.states_max, graph.bytes_left(0), leaves_out_broken);
  if (auto error = maker.Run()) return FailWithError(result_, *error);
  if (maker.is_cut_by_memory()) return FailAtLimit(result_, "--max-memory", options_.memory_max >> 20);
  if (maker.is_cut()) return FailAtLimit(result_, "--max-states", options_.states_max);
  return Judge(maker.graph());
}

bool LivenessJudge::JudgePart(const liveness::BehaviorGraph& graph) {
  next_size_ = graph.size() * kGrowth;
  try {
    const liveness::LivenessResult found = liveness::CheckLiveness(evaluator_, graph, options_.liveness);
    return found.outcome != liveness::LivenessOutcome::kViolated || TellViolation(graph, found);
  } catch (const liveness::MemoryLimitReached&) {
    return true;
  }
}

bool LivenessJudge::Judge(const liveness::BehaviorGraph& graph) {
  liveness::LivenessOptions options = options_.liveness;
  // Specifications that follow a log ask so whether a state was the only one, and whether there was one at all.
  const auto waiting = AsksWhatRuns(evaluator_.program()) ? WaitingBehind(graph) : std::vector<std::uint32_t>();
  Progress progress{.generated_count = result_.generated_count, .distinct_count = graph.size(), .depth = result_.depth};
  options.look_at = [&](std::uint32_t s) {
    if (!waiting.empty()) running_.queue_count = waiting[s];
    if (options_.liveness.look_at) options_.liveness.look_at(s);
    ++progress.liveness_count;
    if (options_.monitor != nullptr && options_.monitor->is_due()) (void)options_.monitor->Report(progress);
  };
  const liveness::LivenessResult found = liveness::LivenessChecker(evaluator_, options).CheckWhole(graph);
  result_.lacks_fair_behavior = found.lacks_fair_behavior;
  is_decided_ = found.outcome == liveness::LivenessOutcome::kHolds;
  switch (found.outcome) {
    case liveness::LivenessOutcome::kHolds: return true;
    case liveness::LivenessOutcome::kLimit: return FailAtLimit(result_, "--max-tableau", options_.liveness.tableau_max);
    case liveness::LivenessOutcome::kEvaluation:
      if (found.state) result_.trace.push_back({graph.state(*found.state), {}, {}});
      return FailWithError(result_, *found.error);
    case liveness::LivenessOutcome::kViolated: return TellViolation(graph, found);
  }
  return false;
}

// Always false.
bool LivenessJudge::TellViolation(const liveness::BehaviorGraph& graph, const liveness::LivenessResult& found) {
  is_decided_ = true;
  for (const std::uint32_t index : found.lasso.states) behaviors_.Add(graph.state(index), result_.trace);
  result_.is_safety_violation = found.is_safety;
  result_.loop_to = found.lasso.loop_to;
  result_.loop_action = ActionOfStep(evaluator_, result_.trace.back().state, result_.trace[*result_.loop_to].state);
  return Fail(result_, Outcome::kProperty, found.violated);
}

}  // namespace kelpie::explore
