// The steps of one run from its oldest unmatched one on, as far as they were read, with indexes to find partners.
//
//   if (window.Fill(1)) if (const Slot* head = window.head()) ... window.MarkMatched(*head);
//
// Matched steps stay until all before them are matched, because the causal order leads through them. A pointer to a
// slot is valid until that slot is matched.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "checker/diff/pair/id_rules.h"
#include "checker/diff/step_reader.h"
#include "checker/refine/order/footprint.h"

namespace kelpie::diff {

struct Slot;
// Slots in the order of the run. The first is unmatched; others may be matched.
using SlotList = std::deque<Slot*>;

// The steps of one node.
struct Lane {
  SlotList slots;
  std::uint64_t removed_count = 0;  // matched steps before the first slot
  std::uint64_t hole_count = 0;     // matched slots
};

struct Slot {
  Step step;
  StepShape shape;
  Lane* lane = nullptr;
  bool is_matched = false;
  std::optional<refine::Footprint> footprint;  // computed when it is first needed
  std::uint64_t visit = 0;                     // for searches through the causal order
};

class StepWindow {
 public:
  // The window stops growing when its steps hold about this many values, whatever Fill is asked for.
  static constexpr std::size_t kWeightMax = 1'000'000;

  StepWindow(StepReader& reader, const IdRules& rules) : reader_(reader), rules_(rules) {}

  // Reads until the window has `count` slots, or the run ends.
  [[nodiscard]] Result<void> Fill(std::size_t count);
  void MarkMatched(Slot& slot);

  // Null: there is none.
  [[nodiscard]] Slot* head() const { return slots_.empty() ? nullptr : slots_.front().get(); }
  [[nodiscard]] Slot* Find(std::uint64_t number) const;
  [[nodiscard]] const Lane* FindLane(const std::string& node) const;
  [[nodiscard]] const SlotList& WithShape(std::uint64_t hash) { return Lookup(by_shape_, hash); }
  [[nodiscard]] const SlotList& WithId(std::uint64_t id) { return Lookup(by_id_, id); }
  [[nodiscard]] bool is_at_end() const { return is_at_end_; }

 private:
  using Index = std::unordered_map<std::uint64_t, SlotList>;

  // Runs that are in step never ask, so slots are indexed only on demand.
  [[nodiscard]] const SlotList& Lookup(Index& index, std::uint64_t key);
  static void DropMatched(Index& index, std::uint64_t key);

  StepReader& reader_;
  const IdRules& rules_;
  std::deque<std::unique_ptr<Slot>> slots_;
  std::vector<std::unique_ptr<Slot>> spare_;
  std::unordered_map<std::string, Lane> lanes_;
  Index by_shape_;
  Index by_id_;
  std::uint64_t indexed_count_ = 0;  // the number of the last step that Lookup has seen
  std::size_t weight_ = 0;
  bool is_at_end_ = false;
  const SlotList none_;
};

}  // namespace kelpie::diff
