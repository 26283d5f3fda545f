// Which pending items read and write which paths of the state, for the Refuter.
//
//   if (!index.Add(item, footprint)) ...                 // it races with items that were taken without it
//   std::vector<PendingItem*> races = {&due};
//   if (index.AddRaces(races, 64)) ...
//   index.Remove(due);
//
// Two items conflict if one writes a path that the other reads or writes. They race if they conflict and neither
// precedes the other. Paths that some item uses together form a part; items of different parts never conflict.
// Cost: O(chains) for each access, and the races that are found. Memory: the pending items, and all paths.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/refine/footprint/relaxed_step.h"
#include "checker/refine/hidden_steps.h"
#include "checker/refine/order/item_reader.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using PathId = std::uint32_t;
struct PendingItem;

// Two reads commute, and so do two additions of relaxed steps.
enum class UseMode : std::uint8_t { kRead, kAdd, kWrite };

// An access of an item, and a node in the list of its path.
struct PathUse {
  PathId path = 0;
  UseMode mode = UseMode::kRead;
  PendingItem* item = nullptr;
  PathUse* next = nullptr;

  [[nodiscard]] bool is_write() const { return mode != UseMode::kRead; }
};

struct PendingItem : ItemContent {
  ItemRef stamp;
  Footprint footprint;
  std::unique_ptr<RelaxedStep> relaxed;            // null: it keeps all its guards
  const HiddenSteps::Instances* hidden = nullptr;  // that may come before it; null: all
  bool is_near = false;                            // the focus of a local refutation
  bool checks_suspect = false;
  std::vector<PathUse> uses;
  bool is_quiet = true;                  // it writes nothing
  bool is_done = false;                  // it has happened in all configurations
  std::uint64_t found_for = UINT64_MAX;  // the last item among whose races it was found
};

class AccessIndex {
 public:
  // A variable, or its value at one key, as Access has them.
  struct Path {
    std::uint32_t slot = 0;
    std::optional<eval::Value> key;
  };

  explicit AccessIndex(std::size_t slot_count);

  // Sets the uses of an item.
  void Describe(PendingItem& item);
  // Would the item have been among the races of one that was taken before it was known? `part`: only its writes into
  // that part count.
  [[nodiscard]] bool IsLate(const PendingItem& item, std::optional<PathId> part = std::nullopt);
  // Requires: items are added in the order of their numbers, and stay at their addresses until they are removed.
  void Add(PendingItem& item);
  void Remove(PendingItem& item);

  // `races` has the item that is due, the earliest required one. Appends the items that may come before it and conflict
  // with it, or with one that was appended. Returns false if they are more than `count_max`.
  [[nodiscard]] bool AddRaces(std::vector<PendingItem*>& races, std::size_t count_max, bool is_transitive);
  // The due item is taken with these races.
  void NoteTaken(const std::vector<PendingItem*>& races);

  // Makes one part of the item's paths, or of two.
  void JoinParts(const PendingItem& item);
  void JoinParts(PathId a, PathId b);
  [[nodiscard]] PathId PartOf(PathId path);
  // Nothing is known about an abandoned part, or about a part that is joined with one.
  void Abandon(PathId path) { nodes_[PartOf(path)].is_abandoned = true; }
  [[nodiscard]] bool IsAbandoned(PathId path) { return nodes_[PartOf(path)].is_abandoned; }

  [[nodiscard]] const Path& path(PathId id) const { return nodes_[id].path; }
  [[nodiscard]] static PathId WholeOf(std::uint32_t slot) { return slot; }
  // False for the uses that only list an item under "some key of this variable".
  [[nodiscard]] bool is_real(PathId id) const { return id < slots_.size() || id >= 2 * slots_.size(); }

 private:
  // The readers or the writers of a path that are in one chain, in their order.
  struct Lane {
    std::uint32_t chain = 0;
    UseMode mode = UseMode::kRead;
    std::uint32_t taken_count = 0;  // of the chain: up to the last due item that had such an access among its races
    PathUse* first = nullptr;
    PathUse* last = nullptr;
    // The clock of the first item. Most lanes are settled by it, and the way to it costs three cache misses.
    std::span<const std::uint32_t> first_clock = {};

    void SetFirst(PathUse* use) {
      first = use;
      if (use != nullptr) first_clock = use->item->stamp->clock;
    }
    [[nodiscard]] bool IsAfter(const ItemStamp& item) const {
      return chain != ItemStamp::kNoChain && item.chain < first_clock.size() && first_clock[item.chain] > item.position;
    }
  };
  struct Node {
    Path path;
    std::vector<Lane> lanes;
    PathId parent = 0;  // of the union-find structure of parts
    bool is_abandoned = false;
  };
  struct Slot {
    std::unordered_map<eval::Value, PathId, eval::ValueHash, eval::ValueSame> keys;
    bool is_used_whole = false;  // all its keys are in one part
  };

  [[nodiscard]] PathId AnyKeyOf(std::uint32_t slot) const { return static_cast<PathId>(slots_.size() + slot); }
  [[nodiscard]] PathId Intern(const Access& access);
  [[nodiscard]] Lane& LaneOf(const PathUse& use, std::uint32_t chain);
  template <typename Visit>
  void ForEachConflict(const PathUse& use, const Visit& visit) const;

  std::vector<Slot> slots_;
  std::vector<Node> nodes_;  // by PathId: each variable whole, each variable at some key, and then single keys
};

}  // namespace kelpie::refine
