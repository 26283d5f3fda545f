#include "checker/diff/pair/id_rules.h"

#include <algorithm>

namespace kelpie::diff {

void IdRules::FindShape(const Step& step, StepShape& shape) const {
  shape.hash = TextHash(step.action);
  shape.ids.clear();
  shape.weight = 1;
  for (const Field& field : step.fields) {
    const bool is_argument = field.is_argument();
    std::uint64_t hash = eval::MixHash(
        TextHash(field.name), static_cast<std::uint64_t>(field.kind) * 4 + static_cast<std::uint64_t>(field.op));
    for (const eval::Value& key : field.path) hash = eval::MixHash(hash, HashOf(key, false, false, shape));
    shape.hash += eval::MixHash(
        hash, field.is_text ? ScalarHash(field.value)
                            : HashOf(field.value, is_argument && IsDeclared(field.name), is_argument, shape));
  }
}

std::uint64_t IdRules::HashOf(const eval::Value& value, bool is_declared, bool is_plain_argument,
                              StepShape& shape) const {
  constexpr std::size_t kFieldsMax = 16;
  ++shape.weight;
  if (value.is_bool()) return ScalarHash(value);
  if (value.is_scalar()) {
    const std::uint64_t hash = ScalarHash(value);
    if (is_declared || ClassOf(value)) {
      if (shape.ids.size() < StepShape::kIdsMax && std::ranges::find(shape.ids, hash) == shape.ids.end())
        shape.ids.push_back(hash);
      return 0;
    }
    // A declared id may stand in any other place, too.
    return has_declared() && !is_plain_argument ? 0 : hash;
  }
  if (!value.is_record() || value.size() > kFieldsMax) {
    shape.weight += value.size();
    return value.size();
  }
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < value.size(); ++i) {
    const eval::Value key = value.Key(i);
    if (!IsFieldName(key) || (has_declared() && !IsDeclared(key.symbol().text()))) continue;
    sum += eval::MixHash(ScalarHash(key), HashOf(value.item(i), has_declared(), false, shape));
  }
  return sum;
}

}  // namespace kelpie::diff
