#include "checker/value/type_signature.h"

#include "checker/value/model_value.h"

namespace kelpie::eval {

std::uint64_t TypeSignature(const Value& value) {
  constexpr std::size_t kEntriesMax = 16;
  if (value.kind() == ValueKind::kModelValue)
    return IsUntypedModelValue(value) ? kAnyType : MixHash(0, static_cast<unsigned char>(value.symbol().text()[0]));
  std::uint64_t signature = 1 + static_cast<std::uint64_t>(value.is_integer() ? ValueKind::kInt : value.kind());
  if (value.size() == 0) return signature;
  if (value.is_set()) return MixHash(signature, TypeSignature(value.Least()));
  if (value.size() > kEntriesMax)
    return MixHash(MixHash(signature, TypeSignature(value.Key(0))), TypeSignature(value.item(0)));
  for (std::size_t i = 0; i < value.size(); ++i)
    signature = MixHash(signature + value.Key(i).hash(), TypeSignature(value.item(i)));
  return signature;
}

std::uint64_t CommonType(const Value& set, std::uint64_t others) {
  constexpr std::uint64_t kMixedTypes = UINT64_MAX;
  for (const Value& element : set.items()) {
    const std::uint64_t type = TypeSignature(element);
    if (!AreOfOneType(others, type)) return kMixedTypes;
    if (others == kAnyType) others = type;
  }
  return others;
}

}  // namespace kelpie::eval
