#include "checker/observe/audit/other_value.h"

#include "checker/observe/event_value.h"
#include "checker/value/integer.h"
#include "checker/value/value_order.h"

namespace kelpie::observe {

std::optional<eval::Value> OtherValue(const eval::Value& value, const std::vector<eval::Value>& names,
                                      std::uint64_t turn) {
  switch (value.kind()) {
    case eval::ValueKind::kBool: return eval::Value::Bool(!value.as_bool());
    case eval::ValueKind::kInt:
    case eval::ValueKind::kBigInt:
      return ComputeInteger(eval::IntegerOp::kAdd, value, eval::Value::Int(turn % 2 == 0 ? 1 : -1));
    case eval::ValueKind::kSet:
      if (value.size() == 0) return std::nullopt;
      return value.WithoutElement(value.items()[turn % value.size()]);
    case eval::ValueKind::kString:
    case eval::ValueKind::kModelValue:
      for (std::size_t i = 0; i < names.size(); ++i) {
        if (const eval::Value& other = names[(turn + i) % names.size()]; !eval::Same(other, value)) return other;
      }
      return std::nullopt;
    default: return std::nullopt;
  }
}

std::optional<trace::Value> OtherValue(const trace::Value& value, const std::vector<trace::Value>& names,
                                       std::uint64_t turn) {
  const ValueReader reader({});
  std::vector<eval::Value> read_names;
  for (const trace::Value& name : names) {
    if (eval::Value read = reader.TryExact(name); !read.is_unset()) read_names.push_back(std::move(read));
  }
  const eval::Value read = reader.TryExact(value);
  const std::optional<eval::Value> other = read.is_unset() ? std::nullopt : OtherValue(read, read_names, turn);
  return other ? std::optional(ToTrace(*other)) : std::nullopt;
}

}  // namespace kelpie::observe
