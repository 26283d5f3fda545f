#include "checker/eval/expr/flat_type.h"

#include "checker/eval/scopes.h"

namespace kelpie::eval {

namespace {

InType YesIf(bool is_in) { return is_in ? InType::kYes : InType::kNo; }

// Fields are mostly numbers and names: without a call.
[[gnu::always_inline]] inline InType HasField(const FlatType& type, const Value& value) {
  if (type.kind == TypeKind::kNumbers && value.is_int())
    return YesIf(type.low <= value.as_int() && value.as_int() <= type.high);
  if (type.kind == TypeKind::kListed && AreNamesWithoutType(type.set.SomeElement(), value))
    return YesIf(type.set.Contains(value));
  return type.Has(value);
}

InType HasRecord(const FlatType& type, const Value& value) {
  if (value.kind() != ValueKind::kFunction) return InType::kAsk;
  const Value& names = value.domain_ref();
  if (!Same(names, type.set)) return value.is_record() ? InType::kNo : InType::kAsk;
  const FlatType* part = type.parts.data();
  for (const Value& field : value.items()) {
    if (const InType answer = HasField(*part++, field); answer != InType::kYes) return answer;
  }
  return InType::kYes;
}

}  // namespace

InType FlatType::Has(const Value& value) const {
  switch (kind) {
    case TypeKind::kNumbers: return value.is_int() ? HasField(*this, value) : InType::kAsk;
    case TypeKind::kBooleans: return value.is_bool() ? InType::kYes : InType::kAsk;
    case TypeKind::kStrings: return value.kind() == ValueKind::kString ? InType::kYes : InType::kAsk;
    case TypeKind::kListed: return MayBeAskedFor(set, value) ? YesIf(set.Contains(value)) : InType::kAsk;
    case TypeKind::kRecords: return HasRecord(*this, value);
    case TypeKind::kUnion:
      for (const FlatType& part : parts) {
        if (const InType answer = part.Has(value); answer != InType::kNo) return answer;
      }
      return InType::kNo;
    case TypeKind::kOther: break;
  }
  return InType::kAsk;
}

// Requires: a fixed set whose parts have been made without an error.
FlatType Machine::MakeFlatType(NodeId set, Value* f) {
  const NodeId id = SetBehind(*code_, set);
  const Node& node = nodes_[id];
  FlatType type;
  switch (node.op) {
    case Opcode::kNatSet: return {.kind = TypeKind::kNumbers, .low = 0};
    case Opcode::kIntSet: return {.kind = TypeKind::kNumbers};
    case Opcode::kInterval: return {.kind = TypeKind::kNumbers, .low = Int(node.a, f), .high = Int(node.b, f)};
    case Opcode::kBooleanSet: return {.kind = TypeKind::kBooleans};
    case Opcode::kStringSet: return {.kind = TypeKind::kStrings};
    case Opcode::kRecordSet:
      type.kind = TypeKind::kRecords;
      type.set = SharedDomain(Value::SetFromSorted({literals_ + node.a, literals_ + node.a + node.list_size}));
      for (const NodeId field : code_->list(node)) type.parts.push_back(MakeFlatType(field, f));
      return type;
    default: break;
  }
  if (!node.is_described()) {
    type.set = Eval(set, f);
    if (type.set.is_set() && type.set.size() > 0) type.kind = TypeKind::kListed;
  } else if (node.op == Opcode::kUnion) {
    type.kind = TypeKind::kUnion;
    type.parts = {MakeFlatType(node.a, f), MakeFlatType(node.b, f)};
  }
  return type;
}

const FlatType& Machine::FlatTypeOf(NodeId set, Value* f) {
  std::vector<std::unique_ptr<FlatType>>& all = now_.compiled->flat_types;
  if (all.empty()) all.resize(code_->nodes.size());
  if (all[set] != nullptr) [[likely]]
    return *all[set];
  all[set] = std::make_unique<FlatType>();
  try {
    Touch(set, f);
    *all[set] = MakeFlatType(set, f);
  } catch (const EvalFailure&) {
    // Met again where the machine is asked.
  }
  return *all[set];
}

}  // namespace kelpie::eval
