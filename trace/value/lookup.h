// Finds the parts of an event by name. The result is null or an unknown value if there is no such part.
#pragma once

#include <algorithm>
#include <span>
#include <string_view>

#include "trace/value/event.h"

namespace kelpie::trace {

[[nodiscard]] inline const Value* FieldNamed(std::span<const Value::Field> fields, std::string_view name) {
  const auto field = std::ranges::find(fields, name, &Value::Field::first);
  return field != fields.end() ? &field->second : nullptr;
}

[[nodiscard]] inline const Value& MemberOf(const Value& record, std::string_view name) {
  static const Value kAbsent;
  const Value* const member = FieldNamed(record.fields(), name);
  return member != nullptr ? *member : kAbsent;
}

// The first claim that is about this specification or names none.
[[nodiscard]] inline const Claim* ClaimAbout(const Event& event, std::string_view spec) {
  for (const Claim& claim : event.claims) {
    if (claim.spec.empty() || claim.spec == spec) return &claim;
  }
  return nullptr;
}

}  // namespace kelpie::trace
