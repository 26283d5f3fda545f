#include "checker/init/spec/types.h"

namespace kelpie::init {

Type TypeOf(const observe::ValueType* type) {
  using observe::ValueType;
  constexpr std::uint32_t kRelevant = ValueType::kBoolean | ValueType::kInteger | ValueType::kString |
                                      ValueType::kAnyText | ValueType::kSet | ValueType::kFunction | ValueType::kRecord;
  switch (type == nullptr ? 0 : type->kinds & kRelevant) {
    case ValueType::kBoolean: return Type::kBoolean;
    case ValueType::kInteger: return Type::kInteger;
    case ValueType::kString:
    case ValueType::kAnyText:
    case ValueType::kString | ValueType::kAnyText: return Type::kName;
    case ValueType::kSet: return Type::kSet;
    case ValueType::kFunction: return Type::kSequence;
    case ValueType::kRecord:
    case ValueType::kRecord | ValueType::kFunction: return Type::kRecord;
    default: return Type::kUnknown;
  }
}

FieldTypes FieldTypesOf(const observe::ValueType* type) {
  FieldTypes fields;
  if (type == nullptr) return fields;
  for (const auto& [key, field] : type->fields) {
    if (key.kind() == eval::ValueKind::kString) fields.emplace(key.symbol().text(), TypeOf(field));
  }
  return fields;
}

}  // namespace kelpie::init
