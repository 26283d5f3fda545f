// What a step may read and write of the state. Two steps commute unless one writes what the other one uses.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/value/value_order.h"

namespace kelpie::refine {

// A path is a variable, a function at one key that it may lack, or whether a set has one element.
struct Access {
  // What the text shows about an access to a path that has a value.
  enum class Use : std::uint8_t {
    kOther,
    kPresence,  // reads only whether the function has the key
    kEquals,    // the step is rejected unless the value before it is the operand
    kLength,    // the step is rejected unless the length of the value before it is the operand, an integer
    kStores,    // writes the operand
    kAdds,      // adds the operand, an integer
    kAppends,   // extends a sequence or a string by the operand
    kHead,      // the step is rejected unless the sequence before it begins with the operand
    kDrops,     // removes the first element of a sequence
  };

  std::uint32_t slot = 0;
  std::optional<eval::Value> key = {};  // absent: the whole variable
  bool is_write = false;
  bool is_each = false;    // of an invariant \A k : P(k), which holds or fails for each k by itself: the path at k
  bool reads_old = false;  // of a write: the new value is computed from the old one
  bool is_certain = true;  // false: only some branches of the step have it
  Use use = Use::kOther;
  eval::Value operand = {};

  [[nodiscard]] bool Covers(const Access& other) const {
    return slot == other.slot && (!key || (other.key && eval::Same(*key, *other.key)));
  }
  [[nodiscard]] bool Overlaps(const Access& other) const { return Covers(other) || other.Covers(*this); }
};

struct Footprint {
  bool is_all = false;  // may read and write everything
  std::vector<Access> accesses = {};

  [[nodiscard]] bool has_write() const;
  [[nodiscard]] bool ConflictsWith(const Footprint& other) const;
  // Adds the paths of another step, as Use::kOther.
  void Join(const Footprint& other);
  // Adds the accesses of another step as they are.
  void Append(const Footprint& other);
  // A step that writes into what a property reads is accepted or not by all that the property reads.
  void AddReadsOf(const std::vector<Footprint>& properties);
};

// The value of a function at the key, or whether a set has it. Unset: there is none.
[[nodiscard]] eval::Value ValueOfPath(const eval::Value& whole, const std::optional<eval::Value>& key);
// Gives the path a value as ValueOfPath returns it, which may add or remove the key.
void SetPath(const std::optional<eval::Value>& key, const eval::Value& value, eval::Value& whole);

}  // namespace kelpie::refine
