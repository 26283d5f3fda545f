// What a search for steps read of the state, place by place, and what each step left as it was.
//
//   Reads reads;  reads.Begin(variable_count);
//   evaluator.GroupSuccessors(group, state, request, visit, &reads);     // in visit: reads.change(slot)
//   for (const Reads::Place& place : reads.places()) ...
//
// A place is a variable, a variable that is a function at one argument, whether something is in a variable that is a
// set, or how much is in a set or sequence. Places are in the order of their first reading, each once, none behind its
// whole variable. Evaluation is deterministic, so the first place is the same for all states, and each further one
// depends on nothing but what stands at those before: states that agree there have the same steps, up to what a step
// leaves as it was. Threads: one.
//
// For a variable that the caller stores in parts (SetSplit), a place may be a path such as v[p].f. If a step builds such
// a variable with a function constructor, the places that only one entry depends on are marked with that entry.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::eval {

class Reads {
 public:
  static constexpr std::size_t kPathMax = 3;
  static constexpr std::size_t kEntriesMax = 32;  // of a function that is split
  static constexpr std::uint32_t kNoEntry = UINT32_MAX;
  enum class PlaceKind : std::uint8_t { kWhole, kAt, kMember, kSize };
  struct Place {
    std::uint32_t slot = 0;
    PlaceKind kind = PlaceKind::kWhole;
    Value key;  // the argument, or the element; else unset
    std::array<Value, kPathMax - 1> inner = {Value::Unset(), Value::Unset()};  // the further arguments of a path
    std::uint32_t entry = kNoEntry;
  };
  // A part of a variable that a step changes: the value at an argument of the function, an element of the set.
  enum class PartKind : std::uint8_t { kAt, kElement, kNoElement };
  struct Part {
    PartKind kind = PartKind::kAt;
    Value key;
  };
  // How a variable of the next state was made: of what was read alone, or it is as it was but for some parts, in order.
  struct SlotChange {
    bool is_all = true;
    std::vector<Part> parts;
    std::uint32_t first_entry = kNoEntry;  // of a constructor, whose entries have consecutive numbers
  };

  // Of a variable at more than `keys_max` places of which was read, all is taken as read: looking at many places costs
  // more than it gains.
  void Begin(std::size_t slot_count, std::uint8_t keys_max = 8);
  void AddWhole(std::uint32_t slot);
  void AddAt(std::uint32_t slot, const Value& key) { Add({slot, PlaceKind::kAt, key}); }
  void AddMember(std::uint32_t slot, const Value& element) { Add({slot, PlaceKind::kMember, element}); }
  void AddSize(std::uint32_t slot) { Add({slot, PlaceKind::kSize, Value::Unset()}); }
  // Requires: `kind` is kSize, or it is kAt and the path is not empty.
  void AddPath(std::uint32_t slot, PlaceKind kind, std::span<const Value> path);
  SlotChange& change(std::uint32_t slot) { return changes_[slot]; }
  void SetAll(std::uint32_t slot, std::uint32_t first_entry = kNoEntry) {
    changes_[slot].is_all = true;
    changes_[slot].first_entry = first_entry;
  }
  void SetUnchanged(std::uint32_t slot) {
    changes_[slot].is_all = false;
    changes_[slot].parts.clear();
  }
  [[nodiscard]] std::span<const Place> places() const { return places_; }

  // By slot. It stays in force across Begin.
  void SetSplit(std::vector<bool> is_split) { is_split_ = std::move(is_split); }
  [[nodiscard]] bool is_split(std::uint32_t slot) const { return slot < is_split_.size() && is_split_[slot]; }
  // The places between these two calls belong to a new entry.
  void BeginEntry();
  void EndEntry();
  [[nodiscard]] std::uint32_t entry_count() const { return entry_count_; }

 private:
  void Add(Place&& place);

  std::vector<Place> places_;
  std::uint8_t keys_max_ = 0;
  std::vector<std::uint8_t> key_counts_;  // by slot; kWhole: all of it was read
  static constexpr std::uint8_t kWhole = UINT8_MAX;
  std::vector<SlotChange> changes_;  // by slot, of the step that is being made
  std::vector<bool> is_split_;
  std::uint32_t entry_ = kNoEntry;
  std::uint32_t entry_count_ = 0;
  std::vector<std::uint8_t> outer_key_counts_;  // from before the entry
};

}  // namespace kelpie::eval
