// The configurations of a part from which no order reaches the horizon.
//
//   if (failures.BandOf(config, band) >= band) ...      // no need to search from there
//   failures.Note(config, band);
//
// A failure holds for a band: the orders in which no item comes more than so many places early. Besides those that a
// search notes, a configuration fails if the look-ahead rules it out, if it differs from a failed one only in values
// that nothing reads, or if it differs from one only in having used more spare effects.
#pragma once

#include <cstdint>
#include <optional>
#include <unordered_map>
#include <vector>

#include "checker/refine/order/outlook/look_ahead.h"
#include "checker/refine/order/part/config_graph.h"

namespace kelpie::refine {

inline constexpr std::uint32_t kAllOrders = UINT32_MAX;  // as a band

class KnownFailures {
 public:
  // The references outlive the object.
  KnownFailures(const PartOrder& order, ConfigGraph& graph, ItemId horizon)
      : order_(order), graph_(graph), horizon_(horizon) {}

  const LookAhead& StartLookAhead(const OrderProblem& problem) { return ahead_.emplace(problem, order_); }

  // The widest band in which it is known to fail, or 0. It stops looking once it knows that of `wanted`.
  [[nodiscard]] std::uint32_t BandOf(ConfigId config, std::uint32_t wanted);
  // `is_example`: configurations with fewer spare effects are compared with it.
  void Note(ConfigId config, std::uint32_t band, bool is_example = true);

  // No order from the configuration gets past this required item, which is before the horizon.
  void NoteUnreachable(ConfigId config, ItemId item);
  // Equal for configurations that differ only in unread values and spare effects. Requires: BandOf was asked.
  [[nodiscard]] std::uint64_t HashWithoutSpares(ConfigId config) const;
  // Requires: it has been started.
  [[nodiscard]] const LookAhead& look_ahead() const { return *ahead_; }

  [[nodiscard]] ItemId horizon() const { return horizon_; }
  // Forgets the failures that may rest on an item from the new horizon on. Cost: O(configurations).
  void SetHorizon(ItemId horizon);
  // The last read that has been found unreachable from a configuration.
  [[nodiscard]] std::optional<ItemId> last_unreachable() const { return last_unreachable_; }

 private:
  struct Failure {
    std::uint32_t band = 0;
    ItemId last_needed = 0;                 // the failure holds for every horizon after this item
    ConfigGraph::StateId merged_state = 0;  // LookAhead::WithoutUnread; valid with `is_merged`
    bool is_merged = false;
    bool is_looked_at = false;
  };

  [[nodiscard]] Failure& FailureOf(ConfigId config);
  void LookAt(ConfigId config);
  [[nodiscard]] ConfigGraph::StateId StateOf(ConfigId config) const;
  void Inherit(ConfigId config);

  const PartOrder& order_;
  ConfigGraph& graph_;
  ItemId horizon_;
  std::optional<LookAhead> ahead_;
  std::optional<ItemId> last_unreachable_;
  ItemId last_needed_ = 0;                                             // of all failures
  std::vector<Failure> failures_;                                      // by configuration
  std::unordered_map<std::uint64_t, std::vector<ConfigId>> examples_;  // by HashWithoutSpares
};

}  // namespace kelpie::refine
