#include "checker/refine/order/outlook/key_supply.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace kelpie::refine {

namespace {

struct SupplyOfKey {
  std::vector<LocalId> takers;  // required ones
  std::vector<LocalId> adders;
};

struct SupplyOfVariable {
  std::vector<LocalId> adders;  // of any key
  std::map<eval::Value, SupplyOfKey, eval::ValueLess> keys;
};

bool MayAddKey(const Access& access) { return access.is_write && access.member != Access::Member::kRemoved; }

bool TakesKey(const Footprint& footprint, const Access& read) {
  const auto removes = [&](const Access& write) {
    return write.member == Access::Member::kRemoved && write.is_certain && write.key && write.Overlaps(read);
  };
  const auto adds = [&](const Access& write) { return MayAddKey(write) && write.Overlaps(read); };
  return read.member == Access::Member::kRequired && std::ranges::any_of(footprint.accesses, removes) &&
         std::ranges::none_of(footprint.accesses, adds);
}

bool MayHaveKey(const eval::Value& whole, const eval::Value& key) {
  return whole.is_set() ? whole.Contains(key) : !whole.is_function() || whole.Apply(key) != nullptr;
}

std::map<std::uint32_t, SupplyOfVariable> FindSupplies(const OrderProblem& problem, const PartOrder& order) {
  std::map<std::uint32_t, SupplyOfVariable> variables;
  const auto footprint_of = [&](LocalId local) -> const Footprint& { return problem.footprints[order[local].item]; };
  for (LocalId local = 0; local < order.size(); ++local) {
    for (const Access& access : footprint_of(local).accesses) {
      if (order.is_optional(local) || !TakesKey(footprint_of(local), access)) continue;
      std::vector<LocalId>& takers = variables[access.slot].keys[*access.key].takers;
      if (takers.empty() || takers.back() != local) takers.push_back(local);
    }
  }
  for (LocalId local = 0; local < order.size(); ++local) {
    if (order.is_optional(local) && problem.setup.overlooked == OverlookedDependence::kLostKeys) continue;
    for (const Access& access : footprint_of(local).accesses) {
      const auto variable = MayAddKey(access) ? variables.find(access.slot) : variables.end();
      if (variable == variables.end()) continue;
      (access.key ? variable->second.keys[*access.key].adders : variable->second.adders).push_back(local);
    }
  }
  return variables;
}

}  // namespace

ItemId FindUnsuppliedKey(const OrderProblem& problem, const PartOrder& order, const eval::State& initial,
                         ItemId horizon) {
  constexpr std::size_t kComparisonsMax = 4'000'000;
  std::size_t comparison_count = 0;
  for (auto& [slot, variable] : FindSupplies(problem, order)) {
    for (auto& [key, supply] : variable.keys) {
      if (supply.takers.empty()) continue;
      std::vector<LocalId>& later = supply.adders;  // than all takers so far
      later.insert(later.end(), variable.adders.begin(), variable.adders.end());
      std::size_t left_count = MayHaveKey(initial[slot], key) ? 1 : 0;
      for (const LocalId taker : supply.takers) {
        comparison_count += later.size();
        if (comparison_count > kComparisonsMax) return horizon;
        left_count += std::erase_if(later, [&](LocalId adder) { return !order.Precedes(taker, adder); });
        if (left_count-- > 0) continue;
        horizon = std::min(horizon, order[taker].item);
        break;
      }
    }
  }
  return horizon;
}

}  // namespace kelpie::refine
