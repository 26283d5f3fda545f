#include "checker/refine/order/refute/access_index.h"

#include <algorithm>
#include <utility>

namespace kelpie::refine {

AccessIndex::AccessIndex(std::size_t slot_count) : slots_(slot_count), nodes_(2 * slot_count) {
  for (PathId id = 0; id < nodes_.size(); ++id) {
    nodes_[id].path.slot = static_cast<std::uint32_t>(id % slot_count);
    nodes_[id].parent = id;
  }
}

// --- paths and parts

PathId AccessIndex::Intern(const Access& access) {
  if (!access.key) return WholeOf(access.slot);
  Slot& slot = slots_[access.slot];
  const auto [known, is_new] = slot.keys.try_emplace(*access.key, static_cast<PathId>(nodes_.size()));
  if (is_new) {
    const PathId parent = slot.is_used_whole ? WholeOf(access.slot) : known->second;
    nodes_.push_back({.path = {access.slot, access.key}, .lanes = {}, .parent = parent});
  }
  return known->second;
}

void AccessIndex::Describe(PendingItem& item) {
  const Footprint& footprint = item.footprint;
  const auto add = [&](PathId path, UseMode mode) {
    const auto known = std::ranges::find(item.uses, path, &PathUse::path);
    PathUse& use = known != item.uses.end() ? *known : item.uses.emplace_back(PathUse{path, mode, &item});
    if (use.mode != mode) use.mode = UseMode::kWrite;
    item.is_quiet = item.is_quiet && !use.is_write();
  };
  item.uses.reserve(2 * footprint.accesses.size());
  for (std::uint32_t slot = 0; footprint.is_all && slot < slots_.size(); ++slot) add(WholeOf(slot), UseMode::kWrite);
  for (std::size_t i = 0; !footprint.is_all && i < footprint.accesses.size(); ++i) {
    const Access& access = footprint.accesses[i];
    const bool commutes = item.relaxed && item.relaxed->Commutes(access);
    const UseMode mode = commutes ? UseMode::kAdd : access.is_write ? UseMode::kWrite : UseMode::kRead;
    add(Intern(access), mode);
    if (access.key) add(AnyKeyOf(access.slot), mode);
  }
}

PathId AccessIndex::PartOf(PathId path) {
  while (nodes_[path].parent != path) path = nodes_[path].parent = nodes_[nodes_[path].parent].parent;
  return path;
}

void AccessIndex::JoinParts(PathId a, PathId b) {
  const auto [root, other] = std::minmax({PartOf(a), PartOf(b)});
  nodes_[other].parent = root;
  nodes_[root].is_abandoned = nodes_[root].is_abandoned || nodes_[other].is_abandoned;
  for (const PathId path : {a, b}) {
    if (path >= slots_.size() || std::exchange(slots_[path].is_used_whole, true)) continue;
    for (const auto& [key, id] : slots_[path].keys) JoinParts(path, id);
  }
}

void AccessIndex::JoinParts(const PendingItem& item) {
  for (const PathUse& use : item.uses) {
    if (is_real(use.path)) JoinParts(item.uses.front().path, use.path);
  }
}

// --- lanes

AccessIndex::Lane& AccessIndex::LaneOf(const PathUse& use, std::uint32_t chain) {
  std::vector<Lane>& lanes = nodes_[use.path].lanes;
  const auto known =
      std::ranges::find_if(lanes, [&](const Lane& lane) { return lane.chain == chain && lane.mode == use.mode; });
  return known != lanes.end() ? *known : lanes.emplace_back(Lane{.chain = chain, .mode = use.mode});
}

void AccessIndex::Add(PendingItem& item) {
  for (PathUse& use : item.uses) {
    Lane& lane = LaneOf(use, item.stamp->chain);
    if (lane.first == nullptr) {
      lane.SetFirst(&use);
    } else {
      lane.last->next = &use;
    }
    lane.last = &use;
  }
}

// A required item is the first of its lanes.
void AccessIndex::Remove(PendingItem& item) {
  for (PathUse& use : item.uses) {
    Lane& lane = LaneOf(use, item.stamp->chain);
    PathUse* before = nullptr;
    for (PathUse* at = lane.first; at != &use; at = at->next) before = at;
    if (before == nullptr) {
      lane.SetFirst(use.next);
    } else {
      before->next = use.next;
    }
    if (lane.last == &use) lane.last = before;
  }
}

template <typename Visit>
void AccessIndex::ForEachConflict(const PathUse& use, const Visit& visit) const {
  if (!is_real(use.path)) return;
  const Path& path = nodes_[use.path].path;
  for (const PathId other : {use.path, path.key ? WholeOf(path.slot) : AnyKeyOf(path.slot)}) {
    for (const Lane& lane : nodes_[other].lanes) {
      if (use.mode == UseMode::kWrite || use.mode != lane.mode) visit(lane);
    }
  }
}

// --- races

bool AccessIndex::IsLate(const PendingItem& item, std::optional<PathId> part) {
  bool is_late = false;
  for (const PathUse& use : item.uses) {
    // The keys of a variable join the part of the whole only when an item that uses the whole is added.
    const Path& path = nodes_[use.path].path;
    if (part && (!use.is_write() || (path.key && PartOf(use.path) != PartOf(*part)))) continue;
    ForEachConflict(use, [&](const Lane& lane) {
      is_late = is_late || (lane.taken_count > 0 && !item.stamp->Follows(lane.chain, lane.taken_count - 1));
    });
  }
  return is_late;
}

bool AccessIndex::AddRaces(std::vector<PendingItem*>& races, std::size_t count_max, bool is_transitive) {
  const ItemStamp& due = *races.front()->stamp;
  races.front()->found_for = due.number;
  for (std::size_t i = 0; i < (is_transitive ? races.size() : 1) && races.size() <= count_max; ++i) {
    const PendingItem& member = *races[i];
    const auto add = [&](const Lane& lane) {
      if (lane.first == nullptr || lane.IsAfter(due)) return;
      for (const PathUse* at = lane.first; at != nullptr && races.size() <= count_max; at = at->next) {
        PendingItem& other = *at->item;
        if (other.stamp->Follows(due) || other.stamp->Follows(*member.stamp)) {
          if (!other.is_optional) return;  // and so do all later ones of its chain
        } else if (!other.is_done && std::exchange(other.found_for, due.number) != due.number) {
          races.push_back(&other);
        }
      }
    };
    for (const PathUse& use : member.uses) ForEachConflict(use, add);
  }
  return races.size() <= count_max;
}

void AccessIndex::NoteTaken(const std::vector<PendingItem*>& races) {
  constexpr std::size_t kLanesMin = 4;  // fewer are not worth pruning
  const ItemStamp& due = *races.front()->stamp;
  for (const PendingItem* member : races) {
    for (const PathUse& use : member->uses) {
      // Whatever follows the due item follows its predecessors, so their marks are no longer needed.
      std::vector<Lane>& lanes = nodes_[use.path].lanes;
      if (use.mode == UseMode::kWrite && lanes.size() > kLanesMin && is_real(use.path)) {
        std::erase_if(lanes, [&](const Lane& lane) {
          return lane.first == nullptr && (lane.taken_count == 0 || due.Follows(lane.chain, lane.taken_count - 1));
        });
      }
      LaneOf(use, due.chain).taken_count = due.position + 1;
    }
  }
}

}  // namespace kelpie::refine
