// A set of states that may be infinite: one shape, whose unknown leaves satisfy linear constraints.
//
//   credit = u0 /\ blocked = FALSE /\ limit = u1,  with  u0 >= 0 /\ u1 - u0 >= 250
//
// A region does not grow with the number of steps that led to it. region_stepper.h computes those steps. Any function
// may throw TooComplex.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checker/symbolic/linear_system.h"
#include "checker/value/value.h"

namespace kelpie::symbolic {

// A value with unknown leaves. Checkpoints have the numbers of the kinds.
struct Shape {
  enum class Kind : std::uint8_t {
    kValue,
    kInteger,
    kString,    // its unknown is a number of StringNumbers
    kChoice,    // its unknown is a position in the sequence `value`, from 0 on
    kFunction,  // `value` is its DOMAIN
    kSet,       // two parts for each member: whether it is there, and the element
    kDistinctSet,
    kPartial,  // three parts for each member: whether it is there, the key and the value
  };

  Kind kind = Kind::kValue;
  eval::Value value = eval::Value::Bool(false);
  std::uint32_t unknown = 0;
  std::vector<Shape> parts = {};

  [[nodiscard]] bool is_leaf() const { return kind >= Kind::kInteger && kind <= Kind::kChoice; }
};

struct Region {
  std::vector<Shape> state;
  LinearSystem constraints = {};
  // Each leaf has an unknown of its own. Those that could not be eliminated follow.
  std::uint32_t leaf_count = 0;
  std::uint32_t unknown_count = 0;

  [[nodiscard]] static Region Of(const eval::State& state);
};

// How the states of a region come from those of an earlier one.
struct Derivation {
  LinearSystem relation;  // its first unknowns are those of the earlier region
  // Unknowns of `relation`, each with its value in terms of the leaves of the later region.
  std::vector<std::pair<std::uint32_t, Linear>> leaves;

  // Values of the earlier region's unknowns that lead to these. Nothing: they come from elsewhere.
  [[nodiscard]] std::optional<std::vector<std::int64_t>> Undo(const std::vector<std::int64_t>& values,
                                                              const Region& earlier) const;
};

struct DerivedRegion {
  Region region;
  Derivation derivation;
};

// False: it may not.
[[nodiscard]] bool Contains(const Region& outer, const Region& inner);
[[nodiscard]] bool HaveSameShape(const Region& a, const Region& b);
[[nodiscard]] bool HasUnknownString(const std::vector<Shape>& shapes);

}  // namespace kelpie::symbolic
