// The graph of all states within the constraints, whatever SYMMETRY takes for one. States of one VIEW are one, since
// there may be infinitely many.
//
//   GraphMaker maker(evaluator, 20'000'000, std::uint64_t{4} << 30, false);
//   if (auto error = maker.Run()) ...
//   Check(maker.graph());
//
// Nothing is judged on the way. Cost: as an exploration of its own.
#pragma once

#include "checker/eval/evaluator.h"
#include "checker/eval/constraints.h"
#include "checker/explore/kept_steps.h"
#include "checker/explore/store/state_key.h"
#include "checker/explore/store/state_store.h"
#include "checker/liveness/behavior_graph.h"

namespace kelpie::explore {

class GraphMaker {
 public:
  // leaves_out_broken: without the steps that break an action property.
  GraphMaker(eval::Evaluator& evaluator, std::uint64_t states_max, std::uint64_t memory_max, bool leaves_out_broken);

  // An error of evaluation ends it.
  [[nodiscard]] eval::Status Run();
  // More than `states_max` states, or than `memory_max` bytes of them: the graph is not complete.
  [[nodiscard]] bool is_cut() const { return is_cut_; }
  [[nodiscard]] bool is_cut_by_memory() const { return is_cut_by_memory_; }
  // Belongs to the maker.
  [[nodiscard]] const liveness::BehaviorGraph& graph() const { return kept_.behavior(); }

 private:
  // Within the constraints? Not after an error.
  bool IsAllowed(const eval::Result<bool>& allowed);
  bool IsAllowed(const eval::State& state, const eval::State& next);
  // Keeps a state within the constraints: was it new? False after an error.
  bool Add(const eval::State& state);
  bool Expand(std::uint32_t index);

  eval::Evaluator& evaluator_;
  std::uint64_t states_max_;
  std::uint64_t memory_max_;
  bool leaves_out_broken_;
  eval::Constraints constraints_;
  StateKey key_;
  StateStore store_;
  StateStore::Probe probe_;
  KeptSteps kept_{true, false, false};
  eval::Status error_;
  bool is_cut_ = false;
  bool is_cut_by_memory_ = false;
};

}  // namespace kelpie::explore
