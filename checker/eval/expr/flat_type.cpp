#include "checker/eval/expr/flat_type.h"

#include <algorithm>
#include <memory>
#include <vector>

#include "checker/eval/expr/membership.h"
#include "checker/eval/interpreter.h"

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

// Requires: a fixed set whose parts have been made without an error.
FlatType MakeFlatType(Interpreter& in, NodeId set, Value* f) {
  const NodeId id = SetBehind(in.code(), set);
  const Node& node = in.node(id);
  FlatType type;
  switch (node.op) {
    case Opcode::kNatSet: return {.kind = TypeKind::kNumbers, .low = 0};
    case Opcode::kIntSet: return {.kind = TypeKind::kNumbers};
    case Opcode::kInterval: return {.kind = TypeKind::kNumbers, .low = in.Int(node.a, f), .high = in.Int(node.b, f)};
    case Opcode::kBooleanSet: return {.kind = TypeKind::kBooleans};
    case Opcode::kStringSet: return {.kind = TypeKind::kStrings};
    case Opcode::kRecordSet:
      type.kind = TypeKind::kRecords;
      type.set =
          in.SharedDomain(Value::SetFromSorted({in.literals() + node.a, in.literals() + node.a + node.list_size}));
      for (const NodeId field : in.code().list(node)) type.parts.push_back(MakeFlatType(in, field, f));
      return type;
    default: break;
  }
  if (!node.is_described()) {
    type.set = in.Eval(set, f);
    if (type.set.is_set() && type.set.size() > 0) type.kind = TypeKind::kListed;
  } else if (node.op == Opcode::kUnion) {
    type.kind = TypeKind::kUnion;
    type.parts = {MakeFlatType(in, node.a, f), MakeFlatType(in, node.b, f)};
  }
  return type;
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

const FlatType& FlatTypeOf(Interpreter& in, NodeId set, Value* f) {
  std::vector<std::unique_ptr<FlatType>>& all = in.now().compiled->flat_types;
  if (all.empty()) all.resize(in.code().nodes.size());
  if (all[set] != nullptr) [[likely]]
    return *all[set];
  all[set] = std::make_unique<FlatType>();
  if (!in.options().use_caches) return *all[set];
  try {
    Touch(in, set, f);
    *all[set] = MakeFlatType(in, set, f);
  } catch (const EvalFailure&) {
    // Met again where the interpreter is asked.
  }
  return *all[set];
}

}  // namespace kelpie::eval
