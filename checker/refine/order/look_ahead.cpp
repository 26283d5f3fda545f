#include "checker/refine/order/look_ahead.h"

#include <algorithm>
#include <map>
#include <utility>

namespace kelpie::refine {

namespace {

struct UsesOfPath {
  PathOutlook::Uses writes;
  PathOutlook::Uses reads;
  bool has_unknown_write = false;
  bool has_other_read = false;

  void Add(LocalId local, const Access& access) {
    if (access.is_write) {
      has_unknown_write = has_unknown_write || (!writes.empty() && writes.back().local == local);
      writes.push_back({local, &access});
    } else if (access.use == Access::Use::kEquals) {
      reads.push_back({local, &access});
    } else if (access.use != Access::Use::kPresence) {
      has_other_read = true;
    }
  }
};

struct UsesOfVariable {
  UsesOfPath whole;
  std::map<eval::Value, UsesOfPath, eval::ValueLess> keys;

  // A use of the whole is an unknown use of each key, and the other way round.
  std::vector<UsesOfPath*> Paths() {
    std::vector<UsesOfPath*> paths = {&whole};
    for (auto& [key, uses] : keys) {
      uses.has_unknown_write = uses.has_unknown_write || !whole.writes.empty();
      uses.has_other_read = uses.has_other_read || whole.has_other_read || !whole.reads.empty();
      whole.has_unknown_write = whole.has_unknown_write || !uses.writes.empty();
      paths.push_back(&uses);
    }
    whole.has_other_read = whole.has_other_read || !keys.empty();
    return paths;
  }
};

bool IsReadByProperty(const OrderProblem& problem, const Access& write) {
  return std::ranges::any_of(problem.properties,
                             [&](const Footprint& property) { return property.ConflictsWith({.accesses = {write}}); });
}

}  // namespace

LookAhead::LookAhead(const OrderProblem& problem, const PartOrder& order) : order_(order), written_(order.size()) {
  constexpr std::size_t kMergedPathsMax = 8;  // each costs a search for every configuration
  std::map<std::uint32_t, UsesOfVariable> variables;
  for (LocalId local = 0; local < order.size(); ++local) {
    const Footprint& footprint = problem.footprints[order[local].item];
    is_complete_ = !footprint.is_all;
    if (footprint.is_all) return;
    for (const Access& access : footprint.accesses) {
      UsesOfVariable& variable = variables[access.slot];
      (access.key ? variable.keys[*access.key] : variable.whole).Add(local, access);
    }
  }
  for (auto& [slot, variable] : variables) {
    for (const UsesOfPath* uses : variable.Paths()) {
      if (uses->writes.empty()) continue;
      auto outlook = uses->has_unknown_write ? nullptr : PathOutlook::Of(order, uses->writes, uses->reads);
      is_complete_ = is_complete_ && outlook && !uses->has_other_read;
      if (!outlook) continue;
      const auto index = static_cast<std::uint32_t>(paths_.size());
      Path& path = paths_.emplace_back(Path{uses->writes.front().access, std::move(outlook)});
      for (const PathOutlook::Use& write : uses->writes) written_[write.local].push_back(index);
      for (const PathOutlook::Use& read : uses->reads) {
        if (!order.is_optional(read.local)) path.required_reads.Add(order, read);
      }
      const bool has_other_reader = uses->has_other_read || IsReadByProperty(problem, *path.access);
      if ((!has_other_reader || problem.setup.overlooked == OverlookedDependence::kOtherReaders) &&
          compared_only_.size() < kMergedPathsMax)
        compared_only_.push_back(index);
    }
  }
}

ItemId LookAhead::FindUnreachableOn(const Path& path, Cut cut, const eval::State& state, LocalId last,
                                    ItemId horizon) const {
  const eval::Value value = ValueOfPath(state[path.access->slot], path.access->key);
  if (value.is_unset()) return horizon;
  const bool skips_future = last != kNoLocal && !path.outlook->depends_on_order();
  for (const LaneUses::Lane& lane : path.required_reads.lanes()) {
    for (std::size_t i = lane.FirstOutside(cut); i < lane.entries.size(); ++i) {
      const PathOutlook::Use& read = lane.entries[i].use;
      if (order_[read.local].item >= horizon || (skips_future && order_.Precedes(last, read.local))) break;
      if (!path.outlook->CanReach(read, cut, value)) horizon = order_[read.local].item;
      if (last != kNoLocal) break;
    }
  }
  return horizon;
}

ItemId LookAhead::FindUnreachable(Cut cut, const eval::State& state, LocalId last, ItemId horizon) const {
  ItemId first = horizon;
  if (last == kNoLocal) {
    for (const Path& path : paths_) first = FindUnreachableOn(path, cut, state, last, first);
  } else {
    for (const std::uint32_t index : written_[last]) first = FindUnreachableOn(paths_[index], cut, state, last, first);
  }
  return first < horizon ? first : kNoItem;
}

eval::State LookAhead::WithoutUnread(Cut cut, const eval::State& state) const {
  eval::State merged;
  for (const std::uint32_t index : compared_only_) {
    const Access& access = *paths_[index].access;
    const eval::Value value = ValueOfPath(state[access.slot], access.key);
    if (value.is_unset() || (access.key && state[access.slot].is_set()) || !paths_[index].outlook->IsUnread(cut, value))
      continue;
    if (merged.empty()) merged = state;
    SetPath(access.key, unread_, merged[access.slot]);
  }
  return merged;
}

}  // namespace kelpie::refine
