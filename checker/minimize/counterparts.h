// Which values stand in a smaller run where others stood in the whole one.
//
//   Counterparts counterparts(program);
//   counterparts.Note({whole_before, whole_after}, {few_before, few_after});       // event by event
//   for (const eval::Value& version : counterparts.Of(eleven, "version", {n1})) ...
//
// After ten renewals a session has the version 11, and of a run that has two of them, 3: at that place, 3 is for 11. So
// a request that names 11 names 3 there. Numbers are also found by the name and the keys of their places, since one
// number stands at many.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "checker/program/program.h"
#include "checker/value/value.h"

namespace kelpie::minimize {

class Counterparts {
 public:
  struct Step {
    const eval::State& before;
    const eval::State& after;  // the same state where nothing happened
  };

  explicit Counterparts(const program::Program& program);

  // Cost: what changed in either run, and the items of small functions.
  void Note(const Step& whole, const Step& few);
  // What may stand for this value, of a field or argument of that name and of an event about these things. First what
  // fits best; the value itself is always among them.
  [[nodiscard]] std::vector<eval::Value> Of(const eval::Value& value, std::string_view name,
                                            const std::vector<eval::Value>& about) const;

 private:
  static constexpr std::size_t kKeys = 2;  // of a place: the first ones
  struct Place {
    eval::Value name;  // the last field on its path, or the variable
    std::array<eval::Value, kKeys> keys;
    std::size_t key_count = 0;
  };
  struct Pair {
    eval::Value whole;
    eval::Value few;
    Place place;
  };
  struct Change {
    const eval::Value* before = nullptr;  // null: it was not there
    const eval::Value& after;
  };

  void Align(const Change& whole, const Change& few, const Place& place);
  void AlignFunctions(const Change& whole, const Change& few, const Place& place);
  void AlignNew(const std::vector<eval::Value>& whole, const std::vector<eval::Value>& few, const Place& place);
  void Add(const eval::Value& whole, const eval::Value& few, const Place& place);
  [[nodiscard]] static Place Below(const Place& place, const eval::Value& key);
  [[nodiscard]] eval::Value Rebuilt(const eval::Value& value, std::string_view name,
                                    const std::vector<eval::Value>& about) const;

  std::vector<eval::Value> variables_;
  std::unordered_map<std::uint64_t, std::vector<Pair>> pairs_;  // by the hash of `whole`; the latest is the last
};

}  // namespace kelpie::minimize
