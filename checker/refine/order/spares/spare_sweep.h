// Looks for an order with few spare effects, by a beam search that widens where it gets no further.
//
//   SpareSweep sweep(problem, order, graph, failures, twins, root);
//   if (sweep.Run(must_pause)) ... sweep.PathBack() ...
//
// At a dead end, a depth-first search tries all sequences of spare effects before it changes the last required step.
// This search keeps the untried moves of each level, which is the number of required items that have happened. A sweep
// tries a few moves on each of the last levels, first those with the fewest spare effects, and of these the one that
// was called last. Each sweep that reaches no new level is followed by one that is twice as long and twice as wide,
// and every second one allows one more spare effect. An effect whose value a required item reads counts as required.
// It leaves out orders, so it never refutes. What it finds consists of ordinary steps of the graph.
#pragma once

#include <cstddef>
#include <cstdint>
#include <queue>
#include <unordered_map>
#include <vector>

#include "checker/refine/order/part/known_failures.h"
#include "checker/refine/order/part/twins.h"

namespace kelpie::refine {

class SpareSweep {
 public:
  struct Node {
    ConfigId config = 0;
    LocalId taken = kNoLocal;  // that led here
    std::uint32_t parent = 0;
  };

  // All references outlive the object. Requires: `failures` has a look-ahead, and `root` has the empty cut.
  SpareSweep(const OrderProblem& problem, const PartOrder& order, ConfigGraph& graph, KnownFailures& failures,
             const Twins& twins, ConfigId root);

  // Returns true once all required items before the horizon have happened; false if it pauses or has no move left.
  [[nodiscard]] bool Run(eval::FunctionRef<bool()> must_pause);
  // From the end of the order to the root. Requires: Run has returned true.
  [[nodiscard]] std::vector<Node> PathBack() const;
  // The highest level that it has reached.
  [[nodiscard]] std::size_t front() const { return levels_.size() - 1; }

 private:
  struct Move {
    std::uint32_t cost = 0;  // spare effects of the order after it
    std::uint32_t node = 0;
    LocalId local = 0;
    std::uint32_t turn = 0;  // among the moves of its node

    // Whether the other one is tried first.
    bool operator<(const Move& other) const;
  };

  [[nodiscard]] bool is_costly(LocalId local) const { return order_.is_spare(local) && !is_needed_[local]; }
  // Returns whether the configuration is new and may lead on.
  bool Enter(const Node& node, std::size_t level, std::uint32_t cost);
  void AddMoves(std::size_t level, std::uint32_t cost);
  // Goes to the next level, or begins the next sweep.
  void LeaveLevel();

  const OrderProblem& problem_;
  const PartOrder& order_;
  ConfigGraph& graph_;
  KnownFailures& failures_;
  const Twins& twins_;
  std::vector<bool> is_needed_;  // by item
  std::vector<Node> nodes_;
  std::vector<bool> is_visited_;                                  // by configuration
  std::unordered_map<std::uint64_t, std::uint32_t> least_costs_;  // by KnownFailures::HashWithoutSpares
  std::vector<std::priority_queue<Move>> levels_;
  std::uint32_t front_cost_ = 0;   // of the first configuration on the highest level
  std::uint32_t sweep_count_ = 0;  // since that was reached
  std::size_t level_ = 0;          // of the present sweep
  std::size_t entered_count_ = 0;  // from that level
  bool is_found_ = false;
  std::vector<LocalId> available_;  // these two are kept for their memory
  std::vector<ConfigId> nexts_;
};

}  // namespace kelpie::refine
