// All configurations that the items so far may lead to, kept as a product of independent factors.
//
//   FactoredFrontier frontier(index, steps, initial_states, limits);
//   if (frontier.Take(races) == FactoredFrontier::Outcome::kEmpty) ...      // no order explains races.front()
//
// A configuration is a state and the pending items that have happened early, before an item that they race with. Most
// paths have one value in all configurations. The others belong to a factor, which lists the combinations of its
// paths and items. A step multiplies the factors that it touches, and gives up the paths and items on which all results
// agree. So the cost of an item depends on the items that race with it, and on nothing else.
// Source: Lowe, Testing for Linearizability (2017), for taking items only just in time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checker/refine/order/refute/pending_stepper.h"

namespace kelpie::refine {

class FactoredFrontier {
 public:
  static constexpr std::size_t kItemsMax = 64;        // of one step: its races and the early items of its factors
  static constexpr std::size_t kConfigsMax = 20'000;  // of one step
  enum class Outcome : std::uint8_t {
    kPossible,
    kEmpty,
    kUnknown,  // after a limit or an evaluation error; the caller must not touch the part again
  };

  // `index` and `steps` outlive the object. Joins the parts in which the initial states differ.
  FactoredFrontier(AccessIndex& index, PendingStepper& steps, const std::vector<eval::State>& initial_states);

  // `races`: as AccessIndex::AddRaces has them. Afterwards the first one has happened in all configurations. Sets
  // PendingItem::is_done of all of which that is true. An item must stay at its address until it is done.
  [[nodiscard]] Outcome Take(const std::vector<PendingItem*>& races);
  // The states, as far as they differ in these variables. Nothing: they are too many.
  [[nodiscard]] std::optional<std::vector<eval::State>> States(const std::vector<bool>& slots) const;
  // The states, as far as they differ for these items, by the numbers of the pending items that have happened in them.
  using Starts = std::map<std::vector<std::uint64_t>, std::vector<eval::State>>;
  [[nodiscard]] std::optional<Starts> StartsOf(const std::vector<PendingItem*>& items) const;
  // Of one configuration, sorted by item. Call it once, after the last step.
  [[nodiscard]] std::vector<Overtaking> TakeOvertakings();
  // Configurations that were looked at.
  [[nodiscard]] std::uint64_t work() const { return work_; }

 private:
  using Mask = std::uint64_t;  // a bit for each item
  using FactorId = std::uint64_t;
  // The overtakings of a configuration that others may lack. The last ones are shared with its ancestors.
  struct TrailNode {
    TrailNode(std::vector<Overtaking> own, std::shared_ptr<TrailNode> before)
        : overtakings(std::move(own)), earlier(std::move(before)) {}
    ~TrailNode();  // a long trail without a deep stack

    std::vector<Overtaking> overtakings;
    std::shared_ptr<TrailNode> earlier;
  };
  using Trail = std::shared_ptr<TrailNode>;
  struct Config {
    Mask done = 0;
    eval::State state;  // a factor keeps only the values of its paths
    Trail trail = {};
  };
  struct Factor {
    std::vector<PathId> paths;
    std::vector<PendingItem*> items;
    std::vector<Config> configs;
  };
  class Interleaver;

  [[nodiscard]] std::vector<FactorId> FactorsOf(const std::vector<PendingItem*>& races) const;
  void AddFactorsOf(std::uint32_t slot, std::vector<FactorId>& ids) const;
  // Adds the paths and items of a factor to `product`, which has whole states. False: a limit is reached.
  [[nodiscard]] bool Multiply(const Factor& factor, Factor& product) const;
  void Erase(FactorId id);
  static void Append(const Trail& trail, std::vector<Overtaking>& overtakings);
  // Keeps what differs among the configurations of `product`, which has whole states.
  void Store(Factor&& product);

  AccessIndex& index_;
  PendingStepper& steps_;
  eval::State state_;  // of one configuration
  std::map<FactorId, Factor> factors_;
  std::unordered_map<PathId, FactorId> factor_of_path_;
  std::unordered_map<std::uint64_t, FactorId> factor_of_item_;  // by number
  std::vector<Overtaking> overtakings_;                         // of all configurations
  FactorId factor_count_ = 0;
  std::uint64_t work_ = 0;
};

}  // namespace kelpie::refine
