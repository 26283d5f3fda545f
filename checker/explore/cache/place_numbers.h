// What stands at places of a state, told by small numbers, each place looked at once a state.
//
//   PlaceNumbers places(variable_count);
//   places.Begin(state, row);
//   const PlaceNumbers::Id id = places.Add(place_that_was_read);       // eval::Reads
//   const std::uint32_t number = places.At(id);                        // equal numbers: equal values
//
// Actions ask for the same few places again and again (pc[p], by every action of p). Finding a part of a value leads
// through its memory; its number lies in one list, and stays as it is while the variable does. Numbers are given in the
// order in which values come up, so that most are small.
// Requires: states of one StateStore, whose equal parts are one object, with the numbers of their values. Memory: 16
// bytes a value at a place, bounded by is_full. Threads: one.
#pragma once

#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "checker/eval/action/reads.h"

namespace kelpie::explore {

class PlaceNumbers {
 public:
  using Id = std::uint32_t;
  static constexpr std::uint32_t kNone = UINT32_MAX;

  // Of states with so many variables; of steps: those of the next state stand behind them.
  enum class Of : std::uint8_t { kStates, kSteps };
  explicit PlaceNumbers(std::size_t variable_count, Of of = Of::kStates);

  // The state that is asked from now on; it and its row live until the next one.
  void Begin(const eval::State& state, std::span<const std::uint32_t> row);
  // The same of the state after it.
  void BeginNext(const eval::State& next, std::span<const std::uint32_t> row);
  [[nodiscard]] std::size_t slot_count() const { return row_.size(); }

  // kNone: it is no such place in this state, or its values are too many.
  [[nodiscard]] std::uint32_t At(Id id) {
    const Looked& looked = looked_[id];
    return looked.age == ages_[looked.slot] ? looked.number : Look(id);
  }
  // The same of the elements of a variable that is a set, in their order.
  [[nodiscard]] std::span<const std::uint32_t> Elements(std::uint32_t slot);

  [[nodiscard]] Id Add(const eval::Reads::Place& place);

  // There were so many places and values that all should be forgotten.
  [[nodiscard]] bool is_full() const { return value_count_ > kValuesMax || places_.size() > kPlacesMax; }
  // Ids and numbers mean nothing any more.
  void Clear();

 private:
  static constexpr std::size_t kPlacesMax = std::size_t{1} << 15;
  static constexpr std::size_t kValuesMax = std::size_t{1} << 19;
  static constexpr std::uint32_t kValuesOfPlaceMax = 1U << 16;
  static constexpr std::uint32_t kByRow = 1U << 30;  // of values beyond: the number that the store gave them

  // Tells a value from all others that may stand at a place.
  struct Identity {
    std::int64_t bits = 0;
    std::uint32_t kind = UINT32_MAX;
    friend bool operator==(const Identity&, const Identity&) = default;
  };
  struct Known {
    Identity identity;
    std::uint32_t number = kNone;
  };
  struct Place {
    eval::Reads::PlaceKind kind = eval::Reads::PlaceKind::kWhole;
    bool is_object = false;  // the key is the store's object: no other one is equal to it
    std::uint32_t hint = 0;  // where the key was found last
    eval::Value key;
    Identity last;  // what stands at a place often is what stood there before
    std::uint32_t last_number = kNone;
    std::uint32_t value_count = 0;
    std::vector<Known> known;  // by hash
  };
  // What is read again and again, close together.
  struct Looked {
    std::uint32_t slot = 0;
    std::uint32_t age = 0;  // of the variable when it was looked at
    std::uint32_t number = kNone;
  };
  struct Members {
    Place place;
    std::uint32_t age = 0;
    std::vector<std::uint32_t> numbers;
  };

  static Identity IdentityOf(const eval::Value* value);
  std::uint32_t Look(Id id);
  std::uint32_t NumberOf(Place& place, const eval::Value& value, std::uint32_t row_number);
  static std::uint32_t IsMember(Place& place, const eval::Value& set);
  // `beyond`: the number of what is one too many.
  std::uint32_t Numbered(Place& place, const Identity& identity, std::uint32_t beyond);
  static std::size_t EntryOf(const std::vector<Known>& known, const Identity& identity);

  void Enter(std::size_t first, std::span<const std::uint32_t> row);
  [[nodiscard]] const eval::Value& ValueOf(std::uint32_t slot) const {
    return slot < variable_count_ ? state_[slot] : next_[slot - variable_count_];
  }

  const std::size_t variable_count_;
  const eval::Value* state_ = nullptr;
  const eval::Value* next_ = nullptr;
  std::vector<std::uint32_t> row_;                  // by slot
  std::vector<std::uint32_t> ages_;                 // by slot: grows when the variable changes
  std::vector<Looked> looked_;                      // by Id
  std::vector<Place> places_;                       // by Id
  std::vector<Members> members_;                    // by slot
  std::unordered_multimap<std::uint64_t, Id> ids_;  // by hash
  std::size_t value_count_ = 0;
};

}  // namespace kelpie::explore
