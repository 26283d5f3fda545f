// The depth-first search of trace checking: over the states along one order, and over the orders of a part.
//
//   DepthFirstSearch<Descent> search;
//   search.main().frames.push_back(root);
//   while (search.TakeTurn(graph, must_pause) == SearchAnswer::kPaused) ...
//
// Plain backtracking is lost for long after an early wrong choice. So two descents take turns of equal length: the main
// one backtracks, and the side one tries the graph's alternative. Both begin at the root and share the failures that
// the graph remembers, so either can decide. A Descent has a vector `frames`, with one for each node of its path.
//
// The graph is acyclic, and provides:
//   bool IsGoal(const Descent&)             whether the last node ends the search
//   bool Advance(Descent&)                  does some work at the last node, and may push a successor that is not known
//                                           to fail; false: the node has no further successor
//   void Fail(Descent&)                     remembers that the last node has failed
//   bool Divert(Descent&)                   prepares the side descent for a turn; false: it has nothing to try
//   std::uint64_t TurnLength()              in the unit of work()
//   std::uint64_t work()
#pragma once

#include <cstdint>
#include <utility>

namespace kelpie::refine {

enum class SearchAnswer : std::uint8_t { kFound, kFailed, kPaused };

template <typename Descent>
class DepthFirstSearch {
 public:
  // After kFound it is the path to the goal. The search goes on from there if the goal moves.
  [[nodiscard]] Descent& main() { return main_; }
  [[nodiscard]] const Descent& main() const { return main_; }
  // Of the turn that is running, or else of the last one.
  [[nodiscard]] bool is_side_turn() const { return is_side_turn_; }

  template <typename Graph, typename MustPause>
  [[nodiscard]] SearchAnswer TakeTurn(Graph& graph, const MustPause& must_pause) {
    const std::uint64_t begin = graph.work();
    is_side_turn_ = is_side_due_ && graph.Divert(side_);
    is_side_due_ = !is_side_turn_;
    Descent& descent = is_side_turn_ ? side_ : main_;
    const std::uint64_t end = begin + graph.TurnLength();
    while (!descent.frames.empty()) {
      if (graph.IsGoal(descent)) {
        if (is_side_turn_) main_ = std::exchange(side_, {});
        is_side_due_ = false;
        return SearchAnswer::kFound;
      }
      if (graph.work() > end || must_pause()) return SearchAnswer::kPaused;
      if (graph.Advance(descent)) continue;
      graph.Fail(descent);
      descent.frames.pop_back();
    }
    return SearchAnswer::kFailed;
  }

 private:
  Descent main_;
  Descent side_;
  bool is_side_due_ = false;
  bool is_side_turn_ = false;
};

}  // namespace kelpie::refine
