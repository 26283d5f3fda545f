#include "checker/refine/order/outlook/look_ahead.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

namespace kelpie::refine {

namespace {

struct UsesOfPath {
  PathOutlook::Uses writes;
  PathOutlook::Uses reads;
  PathOutlook::Uses length_reads;
  PathOutlook::Uses head_reads;
  bool has_unknown_write = false;
  bool has_other_read = false;

  void Add(LocalId local, const Access& access, OverlookedDependence overlooked) {
    const auto add_to = [&](PathOutlook::Uses& uses) {
      uses.push_back({local, static_cast<std::uint32_t>(uses.size()), &access});
    };
    if (access.is_write) {
      // After several stores of one step the path has the value of one of them.
      if (!writes.empty() && writes.back().local == local) {
        has_unknown_write = has_unknown_write || access.use != Access::Use::kStores ||
                            writes.back().access->use != Access::Use::kStores;
        if (overlooked == OverlookedDependence::kSecondStores) return;
      }
      add_to(writes);
    } else if (access.use == Access::Use::kEquals) {
      add_to(reads);
    } else if (access.use != Access::Use::kPresence) {
      has_other_read = true;
      if (access.use == Access::Use::kLength) add_to(length_reads);
      if (access.use == Access::Use::kHead) add_to(head_reads);
    }
  }
};

struct UsesOfVariable {
  UsesOfPath whole;
  std::map<eval::Value, UsesOfPath, eval::ValueLess> keys;

  // A read of the whole value reads each key. Of too many such reads the last ones count.
  void AddKeyReads(std::deque<Access>& accesses) {
    constexpr std::size_t kKeyReadsMax = 100'000;
    if (!whole.writes.empty() || whole.reads.empty() || keys.empty()) return;
    const auto last = std::span(whole.reads).last(std::min(whole.reads.size(), kKeyReadsMax / keys.size() + 1));
    for (auto& [key, uses] : keys) {
      if (uses.writes.empty() || uses.has_unknown_write) continue;
      for (const PathOutlook::Use& read : last) {
        Access access = *read.access;
        access.key = key;
        access.operand = ValueOfPath(access.operand, key);
        if (!access.operand.is_unset())
          uses.reads.push_back({read.local, 0, &accesses.emplace_back(std::move(access))});
      }
      std::ranges::stable_sort(uses.reads, {}, &PathOutlook::Use::local);
      for (std::uint32_t i = 0; i < uses.reads.size(); ++i) uses.reads[i].index = i;
    }
  }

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

LookAhead::LookAhead(const OrderProblem& problem, const PartOrder& order)
    : problem_(problem), order_(order), written_(order.size()) {
  constexpr std::size_t kMergedPathsMax = 8;  // each costs a search for every configuration
  const OverlookedDependence overlooked = problem.setup.overlooked;
  std::map<std::uint32_t, UsesOfVariable> variables;
  for (LocalId local = 0; local < order.size(); ++local) {
    const Footprint& footprint = problem.footprints[order[local].item];
    is_complete_ = !footprint.is_all;
    is_blind_ = footprint.is_all;
    if (is_blind_) return;
    for (const Access& access : footprint.accesses) {
      UsesOfVariable& variable = variables[access.slot];
      (access.key ? variable.keys[*access.key] : variable.whole).Add(local, access, overlooked);
    }
  }
  for (auto& [slot, variable] : variables) {
    variable.AddKeyReads(key_reads_);
    for (const UsesOfPath* uses : variable.Paths()) {
      if (uses->writes.empty()) continue;
      if (!uses->has_unknown_write) AddQueue(uses->writes, uses->head_reads);
      if (!uses->has_unknown_write && !uses->length_reads.empty()) AddPath(uses->writes, uses->length_reads);
      const bool is_known = !uses->has_unknown_write && AddPath(uses->writes, uses->reads);
      is_complete_ = is_complete_ && is_known && !uses->has_other_read;
      if (!is_known) continue;
      const bool has_other_reader = uses->has_other_read || IsReadByProperty(problem, *paths_.back().access);
      if ((!has_other_reader || overlooked == OverlookedDependence::kOtherReaders) &&
          compared_only_.size() < kMergedPathsMax)
        compared_only_.push_back(static_cast<std::uint32_t>(paths_.size() - 1));
    }
  }
}

bool LookAhead::AddPath(const PathOutlook::Uses& writes, const PathOutlook::Uses& reads) {
  auto outlook = PathOutlook::Of(order_, writes, reads, problem_.setup.overlooked);
  if (!outlook) return false;
  const auto index = static_cast<std::uint32_t>(paths_.size());
  Path& path = paths_.emplace_back(Path{writes.front().access, std::move(outlook)});
  for (const PathOutlook::Use& read : reads) {
    if (!order_.is_optional(read.local)) path.required_reads.Add(order_, read);
  }
  if (path.required_reads.lanes().empty()) return true;
  for (const PathOutlook::Use& write : writes) {
    if (written_[write.local].empty() || written_[write.local].back() != index) written_[write.local].push_back(index);
  }
  return true;
}

void LookAhead::AddQueue(const PathOutlook::Uses& writes, const PathOutlook::Uses& head_reads) {
  if (head_reads.empty() || !QueueOutlook::AppliesTo(writes)) return;
  written_queues_.resize(order_.size());
  for (const PathOutlook::Use& write : writes)
    written_queues_[write.local].push_back(static_cast<std::uint32_t>(queues_.size()));
  queues_.emplace_back(order_, writes, head_reads, problem_.setup.overlooked);
}

std::vector<bool> LookAhead::FindNeeded(const eval::State& state) const {
  std::vector<bool> is_needed(order_.size());
  for (const QueueOutlook& queue : queues_) queue.MarkNeeded(state, is_needed);
  for (const Path& path : paths_) {
    const eval::Value value = ValueOfPath(state[path.access->slot], path.access->key);
    if (value.is_unset()) continue;
    for (const LaneUses::Lane& lane : path.required_reads.lanes()) {
      for (const LaneUses::Entry& read : lane.entries) {
        if (const LocalId source = path.outlook->OnlySourceOf(read.use, value); source != kNoLocal)
          is_needed[source] = true;
      }
    }
  }
  return is_needed;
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
    if (is_blind_) return kNoItem;
    for (const Path& path : paths_) first = FindUnreachableOn(path, cut, state, last, first);
    for (const QueueOutlook& queue : queues_)
      first = queue.FindUnreachable(cut, state, std::min(first, queue.FindUnsupplied(state)));
  } else {
    if (!queues_.empty()) {
      for (const std::uint32_t index : written_queues_[last]) first = queues_[index].FindUnreachable(cut, state, first);
    }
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
