// The configurations of one part that a search has reached, and the steps between them.
//
//   ConfigGraph graph(problem, order, budget);
//   graph.Take(graph.Root(state), local, nexts);
//
// A configuration is a cut and a state, and has one number however it is reached. Each new one, and each rejected
// step, counts as a cut of the budget. Memory: O(configurations x lanes), and the states.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checker/refine/order/order_problem.h"
#include "checker/refine/order/part/part_order.h"
#include "checker/value/id_table.h"

namespace kelpie::refine {

using ConfigId = std::uint32_t;
inline constexpr ConfigId kNoConfig = UINT32_MAX;

class ConfigGraph {
 public:
  using StateId = std::uint32_t;
  struct Config {
    StateId state = 0;
    std::uint32_t count = 0;  // items that happened, but for spare ones
    ItemId first_outside = kNoItem;
    ConfigId before = kNoConfig;  // where it was found first
    LocalId last = kNoLocal;      // that led here from there
    ConfigId root = 0;
  };

  // All outlive the object.
  ConfigGraph(const OrderProblem& problem, const PartOrder& order, CutBudget& budget)
      : problem_(problem), order_(order), budget_(budget) {}

  [[nodiscard]] ConfigId Root(const eval::State& initial);
  // Appends the configurations after an available item, the preferred one last.
  void Take(ConfigId config, LocalId local, std::vector<ConfigId>& nexts);
  // The same in two steps. The states are valid until they are asked for again.
  [[nodiscard]] std::span<const StateId> Successors(StateId state, LocalId local);
  [[nodiscard]] ConfigId After(ConfigId config, LocalId local, StateId state);
  [[nodiscard]] StateId Intern(eval::State state);

  [[nodiscard]] ConfigId size() const { return static_cast<ConfigId>(configs_.size()); }
  [[nodiscard]] const Config& operator[](ConfigId config) const { return configs_[config]; }
  // These three are valid until the graph grows.
  [[nodiscard]] Cut CutOf(ConfigId config) const { return cuts_.data() + config * order_.width(); }
  [[nodiscard]] const eval::State& state(StateId id) const { return states_[id]; }
  [[nodiscard]] const eval::State& StateOf(ConfigId config) const { return states_[configs_[config].state]; }

  void AddCuts(std::uint64_t count) {
    budget_.cuts += count;
    cut_count_ += count;
  }
  void AddBytes(std::uint64_t count) { budget_.bytes += count; }
  [[nodiscard]] std::uint64_t cut_count() const { return cut_count_; }
  // The largest Config::first_outside and Config::count, and the cuts since one of them grew.
  [[nodiscard]] ItemId reach() const { return reach_; }
  [[nodiscard]] std::uint32_t depth() const { return depth_; }
  [[nodiscard]] std::uint64_t stall() const { return cut_count_ - progress_at_; }
  void ForgetStall() { progress_at_ = cut_count_; }

 private:
  struct KnownStep {
    StateId state = 0;
    LocalId local = 0;
    std::uint32_t first = 0;  // in successors_
    std::uint32_t count = 0;
  };

  // Of the cut in cut_.
  [[nodiscard]] ConfigId Intern(StateId state, ConfigId before, LocalId last);
  [[nodiscard]] KnownStep Evaluate(StateId state, LocalId local);
  [[nodiscard]] bool ReadsOtherValue(StateId state, LocalId local) const;

  const OrderProblem& problem_;
  const PartOrder& order_;
  CutBudget& budget_;
  std::vector<Config> configs_;
  std::vector<std::uint32_t> cuts_;  // of all configurations, lane by lane
  eval::IdTable config_table_;
  std::vector<eval::State> states_;
  eval::IdTable state_table_;
  std::vector<KnownStep> steps_;  // other cuts meet the same state
  eval::IdTable step_table_;
  std::vector<StateId> successors_;
  std::vector<std::uint32_t> cut_;
  std::uint64_t cut_count_ = 0;
  std::uint64_t progress_at_ = 0;
  ItemId reach_ = 0;
  std::uint32_t depth_ = 0;
};

}  // namespace kelpie::refine
