#include "checker/symbolic/region.h"

#include <algorithm>

#include "checker/value/value_order.h"

namespace kelpie::symbolic {

namespace {

bool IsSameShape(const Shape& a, const Shape& b) {
  return a.kind == b.kind && a.unknown == b.unknown && eval::Same(a.value, b.value) &&
         std::ranges::equal(a.parts, b.parts, IsSameShape);
}

// These two set `leaves`, by unknown of `outer`, so that it equals the other one.
bool MatchValue(const Shape& outer, const eval::Value& value, std::vector<Linear>& leaves) {
  switch (outer.kind) {
    case Shape::Kind::kValue: return eval::Same(outer.value, value);
    case Shape::Kind::kInteger:
      if (value.is_int()) leaves[outer.unknown] = {.constant = value.as_int()};
      return value.is_int();
    case Shape::Kind::kChoice: {
      const auto options = outer.value.items();
      const auto option = std::ranges::find_if(options, [&](const auto& one) { return eval::Same(one, value); });
      leaves[outer.unknown] = {.constant = option - options.begin()};
      return option != options.end();
    }
    case Shape::Kind::kFunction:
      return value.is_function() && eval::Same(value.Domain(), outer.value) &&
             std::ranges::equal(outer.parts, value.items(), [&](const Shape& part, const eval::Value& item) {
               return MatchValue(part, item, leaves);
             });
    default: return false;
  }
}

bool MatchShape(const Shape& outer, const Shape& inner, std::vector<Linear>& leaves) {
  if (inner.kind == Shape::Kind::kValue) return MatchValue(outer, inner.value, leaves);
  if (outer.kind != inner.kind || !eval::Same(outer.value, inner.value) || outer.parts.size() != inner.parts.size())
    return false;
  if (outer.is_leaf()) leaves[outer.unknown] = Linear::Of(inner.unknown);
  for (std::size_t i = 0; i < outer.parts.size(); ++i) {
    if (!MatchShape(outer.parts[i], inner.parts[i], leaves)) return false;
  }
  return true;
}

}  // namespace

Region Region::Of(const eval::State& state) {
  Region region;
  for (const eval::Value& value : state) region.state.push_back({.value = value});
  return region;
}

std::optional<std::vector<std::int64_t>> Derivation::Undo(const std::vector<std::int64_t>& values,
                                                          const Region& earlier) const {
  LinearSystem fixed = relation;
  for (const auto& [unknown, value] : leaves)
    fixed.Fix(unknown, value.factors.empty() ? value.constant : values[value.factors.front().first]);
  return fixed.Solve(earlier.unknown_count);
}

bool Contains(const Region& outer, const Region& inner) {
  if (outer.unknown_count > outer.leaf_count)
    return HaveSameShape(outer, inner) && outer.constraints == inner.constraints;
  std::vector<Linear> leaves(outer.leaf_count);
  for (std::size_t slot = 0; slot < outer.state.size(); ++slot) {
    if (!MatchShape(outer.state[slot], inner.state[slot], leaves)) return false;
  }
  const LinearSystem wanted = outer.constraints.Substitute(leaves);
  return !wanted.is_false() && std::ranges::all_of(wanted.rows(), [&](const LinearSystem::Row& row) {
    return inner.constraints.Implies({.factors = row.factors}, row.range);
  });
}

bool HaveSameShape(const Region& a, const Region& b) {
  return a.unknown_count == b.unknown_count && std::ranges::equal(a.state, b.state, IsSameShape);
}

bool HasUnknownString(const std::vector<Shape>& shapes) {
  return std::ranges::any_of(
      shapes, [](const Shape& shape) { return shape.kind == Shape::Kind::kString || HasUnknownString(shape.parts); });
}

}  // namespace kelpie::symbolic
