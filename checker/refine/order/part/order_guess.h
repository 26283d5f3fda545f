// Guesses the order of concurrent steps that store distinct values, from the events that mention those values later.
//
//   OrderGuess guess(problem, order, graph, twins);
//   if (guess.MustWait(local, cut)) ...
//
// A value is rare if few items mention it. Its owner is the only one of them that puts it into the initial state, and
// the others are its readers. A probe runs just the items of two rare values from the initial state. If that works
// only with one owner first, the other one waits for it. In a queue, this finds the order of two insertions from their
// removals, long before those are due. A guess may be wrong, so it must never refute.
#pragma once

#include <cstdint>
#include <optional>
#include <unordered_map>
#include <vector>

#include "checker/refine/order/part/config_graph.h"
#include "checker/refine/order/part/twins.h"

namespace kelpie::refine {

class OrderGuess {
 public:
  enum class Role : std::uint8_t {
    kOther,
    kGuarded,  // the initial state rejects it
    kWriter,   // it changes the initial state, and owns no rare value
    kOwner,
    kReader,
  };
  // What a step does to the rare values in the state.
  enum class Removal : std::uint8_t { kNone, kOfUnread, kOfAwaited };

  // All outlive the object. Probes count as cuts of the graph. Requires: the problem has probes.
  OrderGuess(const OrderProblem& problem, const PartOrder& order, ConfigGraph& graph, const Twins& twins);

  [[nodiscard]] Role role(LocalId local) const { return items_[local].role; }
  // Whether it is required, or stores a value that a required item reads.
  [[nodiscard]] bool is_needed(LocalId local) const {
    return !order_.is_optional(local) || !items_[local].readers.empty();
  }
  [[nodiscard]] bool MustWait(LocalId owner, Cut cut);
  // For values that are not rare: greedily takes only the steps that store nothing, back to the initial state. Returns
  // a hash of all items that have happened then, or nothing if a step is rejected before.
  [[nodiscard]] std::optional<std::uint64_t> Consume(ConfigId config, ItemId horizon);
  [[nodiscard]] Removal RemovalBy(ConfigId before, ConfigId after) const;

 private:
  struct Item {
    Role role = Role::kOther;
    std::vector<LocalId> readers = {};
    std::vector<LocalId> earlier = {};            // owners that it waits for
    std::vector<std::uint32_t> probed_from = {};  // by lane: the owners from this position on have been probed
  };

  void AssignRoles(const eval::Value& value, const std::vector<LocalId>& mentions);
  void AssignUnknownReaders();
  [[nodiscard]] Frontier Step(const eval::State& state, LocalId local);
  [[nodiscard]] std::optional<ConfigGraph::StateId> GreedyStep(ConfigGraph::StateId state, LocalId local);
  [[nodiscard]] bool WorksInOrder(LocalId first, LocalId second);
  [[nodiscard]] bool Completes(const std::vector<LocalId>& locals, std::uint32_t done, const eval::State& state);

  const OrderProblem& problem_;
  const PartOrder& order_;
  ConfigGraph& graph_;
  const Twins& twins_;
  std::vector<Item> items_;
  std::vector<Frontier> first_steps_;  // by item: from the initial state
  std::unordered_map<eval::Value, std::vector<LocalId>, eval::ValueHash, eval::ValueSame> mentions_;
  std::unordered_map<std::uint64_t, std::optional<ConfigGraph::StateId>> greedy_steps_;  // by state and first twin
  std::size_t probe_steps_left_ = 0;
};

}  // namespace kelpie::refine
