// A depth-first search that tries only the orders that OrderGuess suggests.
//
//   GuessedDescent descent(problem, order, graph, twins, root);
//   if (descent.Run(horizon, must_pause)) ... descent.frames() ...
//
// A step that is accepted here and not in the initial state, or that changes nothing, is taken at once and without an
// alternative. That leaves out orders, so the descent keeps its failures to itself.
// What it finds consists of ordinary steps of the graph.
#pragma once

#include <cstddef>
#include <unordered_set>
#include <vector>

#include "checker/refine/order/part/order_guess.h"
#include "checker/refine/order/part/twins.h"

namespace kelpie::refine {

class GuessedDescent {
 public:
  struct Frame {
    ConfigId config = 0;
    LocalId taken = kNoLocal;           // that leads to the next frame
    std::vector<LocalId> choices = {};  // in these two the last one comes first
    std::vector<ConfigId> nexts = {};
  };

  // All references outlive the object.
  GuessedDescent(const OrderProblem& problem, const PartOrder& order, ConfigGraph& graph, const Twins& twins,
                 ConfigId root);

  // Returns true once all required items before the horizon have happened.
  [[nodiscard]] bool Run(ItemId horizon, eval::FunctionRef<bool()> must_pause);
  // From the root on. Empty: it has nothing left to try.
  [[nodiscard]] const std::vector<Frame>& frames() const { return frames_; }
  [[nodiscard]] std::size_t depth_max() const { return depth_max_; }

 private:
  void Enter(ConfigId config);

  const PartOrder& order_;
  ConfigGraph& graph_;
  const Twins& twins_;
  OrderGuess guess_;
  ConfigId root_;
  bool expects_consumption_ = true;         // of OrderGuess::Consume; if that finds nothing, it begins again without
  std::unordered_set<std::uint64_t> ends_;  // its results; orders with the same one are likely to have the same future
  std::vector<Frame> frames_;
  std::vector<bool> is_visited_;  // by configuration
  std::vector<LocalId> available_;
  std::size_t depth_max_ = 0;
};

}  // namespace kelpie::refine
