// Which logged heads a sequence can still get, if each of its writers appends known elements or removes the head.
//
//   if (QueueOutlook::AppliesTo(writes)) queue.emplace(order, writes, head_reads, overlooked);
//   if (queue->FindUnreachable(cut, state, horizon) < horizon) ...        // no order from here gets past that read
//
// Elements reach the head in their order. So a wrong order of two appends fails at once, and not when they are due.
// Cost of a question: O(length x lanes).
#pragma once

#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <vector>

#include "checker/refine/order/outlook/path_outlook.h"

namespace kelpie::refine {

class QueueOutlook {
 public:
  [[nodiscard]] static bool AppliesTo(const PathOutlook::Uses& writes);
  // Requires: `writes` has all writes of the path in the part, at most one for each item. The order and the accesses
  // outlive the object.
  QueueOutlook(const PartOrder& order, const PathOutlook::Uses& writes, const PathOutlook::Uses& head_reads,
               OverlookedDependence overlooked);

  // A required read before `horizon` that no order from the cut gets past; else `horizon`.
  [[nodiscard]] ItemId FindUnreachable(Cut cut, const eval::State& state, ItemId horizon) const;
  // The first required item that removes a value more often than it can be there; else kNoItem. In these two, `state`
  // is that before all items.
  [[nodiscard]] ItemId FindUnsupplied(const eval::State& state) const;
  // Marks, by item, the only append of each value that a required item reads.
  void MarkNeeded(const eval::State& state, std::vector<bool>& is_needed) const;

 private:
  struct Element {
    std::vector<LocalId> appends = {};
    std::vector<LocalId> drops = {};        // that may remove it, and no other value
    std::vector<std::uint32_t> reads = {};  // indexes of reads_
    // Where the sequence of the question with this number has it.
    mutable std::uint64_t question = 0;
    mutable std::size_t first = 0;
    mutable std::size_t last = 0;
  };
  struct Read {  // of a required item
    LocalId local = 0;
    const Element* element = nullptr;
    bool drops = false;  // for certain
  };

  // Fills `queue_`. Returns false if the path is no sequence, or too long.
  [[nodiscard]] bool Locate(const eval::State& state) const;
  [[nodiscard]] bool IsQueued(const Element& element) const { return element.question == question_; }
  [[nodiscard]] bool MayBeAppended(const Read& read, Cut cut) const;
  // Moves each lane of `next_` past the reads that need at most `count` elements removed, by themselves or before them.
  [[nodiscard]] ItemId SkipReads(std::size_t count, Cut cut, ItemId horizon) const;
  // Null: the lane has no more.
  [[nodiscard]] const Read* NextRead(std::size_t lane) const;
  [[nodiscard]] std::size_t CountUnnamedDrops(const Read& read, Cut cut) const;

  const PartOrder& order_;
  const Access& path_;
  std::unordered_map<eval::Value, Element, eval::ValueHash, eval::ValueSame> elements_;
  Element unknown_;  // stands for each value that no item names
  std::vector<Read> reads_;
  LaneUses read_lanes_;     // Use::index is one of reads_
  LaneUses unnamed_drops_;  // that may remove any value
  mutable std::uint64_t question_ = 0;
  mutable std::vector<const Element*> queue_;
  mutable std::vector<std::size_t> next_;  // by lane of read_lanes_: an index of its entries
};

}  // namespace kelpie::refine
