// A behavior of an exploration, read from its store or from its counterexample as far as a report needs it.
//
//   const FoundPath path(store, index);
//   stuck.steps = StepNamer(evaluator, log).LastSteps(path);
#pragma once

#include <cstdint>
#include <vector>

#include "checker/driver/stuck/log_position.h"
#include "checker/eval/action/branch_ranking.h"
#include "checker/explore/explore_types.h"
#include "checker/report/stuck.h"

namespace kelpie::driver {

class FoundPath {
 public:
  // From an initial state to the one with this index. The store outlives the object.
  FoundPath(const explore::StateStore& store, std::uint32_t last);
  // The first `count` states. The trace outlives the object.
  FoundPath(const std::vector<explore::TraceState>& trace, std::size_t count) : trace_(&trace), count_(count) {}

  // Also the level of the last state.
  [[nodiscard]] std::size_t size() const { return count_; }
  // Its values may belong to the store, so no evaluator and no result may keep them.
  [[nodiscard]] eval::State Borrowed(std::size_t index) const;
  [[nodiscard]] eval::State StateAt(std::size_t index) const;
  [[nodiscard]] eval::State Last() const { return StateAt(count_ - 1); }

 private:
  const explore::StateStore* store_ = nullptr;
  std::vector<std::uint32_t> indices_;
  const std::vector<explore::TraceState>* trace_ = nullptr;
  std::size_t count_ = 0;
};

// Names the steps of a path by their lines in the log.
class StepNamer {
 public:
  // Both outlive the object.
  StepNamer(eval::Evaluator& evaluator, const LogPosition& log)
      : evaluator_(evaluator), log_(log), ranking_(log.variables(), nullptr) {}

  // The step that leads to the state with this index. One that leaves the cursor alone is a hidden step at its line.
  [[nodiscard]] refine::EventReference Name(const FoundPath& path, std::size_t index);
  // The last three, without the changes of the cursor.
  [[nodiscard]] std::vector<report::Stuck::Step> LastSteps(const FoundPath& path);
  // Names the steps that set the values of an explanation about the last state.
  void AddWriters(const FoundPath& path, refine::Explanation& explanation);
  // All states, with the actions as a counterexample names them.
  [[nodiscard]] std::vector<explore::TraceState> WholeBehavior(const FoundPath& path);

 private:
  eval::Evaluator& evaluator_;
  const LogPosition& log_;
  eval::BranchRanking ranking_;
};

}  // namespace kelpie::driver
