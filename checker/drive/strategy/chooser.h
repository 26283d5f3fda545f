// The strategies random, cover and aim.
//
//   Strategies strategies(graph, options);
//   Chooser chooser(strategies);                 // one for each adapter
//   chooser.BeginRun(number, depth);
//   while (const Choice* choice = chooser.Next(answer, position)) ...
//
// Invariant: the choices depend on the seed and on the answers, and never on a clock.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/drive/options.h"
#include "checker/drive/strategy/aim_planner.h"
#include "checker/drive/strategy/cover_planner.h"
#include "checker/drive/strategy/input_graph.h"

namespace kelpie::drive {

// What the runs of all adapters share.
struct Strategies {
  // The graph outlives the object.
  Strategies(InputGraph& known, const DriveOptions& options, std::size_t actions);

  // Explores the rest of the model if all runs were made and the system lets none reach a further pair. Nothing with
  // the strategy random.
  [[nodiscard]] std::optional<PairCoverage> FinishCoverage(bool are_runs_complete);

  InputGraph& graph;
  Strategy strategy;
  std::uint64_t depth_max;
  std::size_t action_count;
  Random random;
  CoverPlanner cover{graph};
  AimPlanner aim{graph, random};
  std::uint64_t request_count = 0;  // since the graph was last explored
  std::uint64_t last_new_run = 0;   // that tried a pair for the first time
};

class Chooser {
 public:
  // The strategies outlive the object.
  explicit Chooser(Strategies& shared) : shared_(shared), graph_(shared.graph) {}

  // `number` counts from 1.
  void BeginRun(std::uint64_t number, std::uint64_t depth);
  // `answer`: the events for the last request, which have led to `position`. Null: no input follows.
  [[nodiscard]] const Choice* Next(std::span<const trace::Event> answer, const PositionRef& position);
  // By the weights of this run alone, and blocking inputs too. Null: there is no input.
  [[nodiscard]] const Choice* DrawForClient(const Position& position);

 private:
  void Start(const Position& position);
  [[nodiscard]] const Choice* Choose(const Position& position);
  [[nodiscard]] const Choice* FollowTrip(const Position& position);
  [[nodiscard]] const Choice* Cover(const Position& position);
  // Among the choices that `is_eligible` accepts, by the weights of this run. Null: there is none.
  template <typename IsEligible>
  [[nodiscard]] const Choice* Draw(const Position& position, const IsEligible& is_eligible, bool may_block = false);
  [[nodiscard]] std::uint32_t TriesOf(const Choice& choice) const;

  Strategies& shared_;
  InputGraph& graph_;
  std::uint64_t number_ = 0;
  std::uint64_t remaining_ = 0;
  bool has_tried_new_ = false;
  std::vector<std::uint64_t> weights_;  // of the inputs of each action, of its probes, and of `observe`
  std::vector<std::uint32_t> counts_;   // of the eligible choices, like the weights
  std::optional<Trip> trip_;
  PositionRef position_;  // null: the run has not begun
  const Choice* sent_ = nullptr;
};

}  // namespace kelpie::drive
