#include "trace/value/value.h"

#include <algorithm>
#include <charconv>
#include <string_view>

#include "trace/value/text.h"

namespace kelpie::trace {

const Value::Parts& Value::NoParts() {
  static const Parts kNone;
  return kNone;
}

Value::Parts& Value::AssignParts(ValueKind kind) {
  AssignScalar(kind, 0);
  if (!parts_) parts_ = std::make_unique<Parts>();
  return *parts_;
}

Value::Value(const Value& other)
    : kind_(other.kind_),
      integer_(other.integer_),
      text_(other.text_),
      parts_(other.has_parts() ? std::make_unique<Parts>(*other.parts_) : nullptr) {}

Value& Value::operator=(const Value& other) {
  // By a copy, because `other` may be an element of *this.
  if (this != &other) *this = Value(other);
  return *this;
}

Value Value::Bool(bool value) {
  Value result;
  result.kind_ = ValueKind::kBool;
  result.integer_ = value ? 1 : 0;
  return result;
}

Value Value::Int(std::int64_t value) {
  Value result;
  result.kind_ = ValueKind::kInt;
  result.integer_ = value;
  return result;
}

Value Value::BigInt(std::string digits) {
  if (std::int64_t small = 0; ParseNumber(digits, small)) return Int(small);
  // Leading zeros would give one number several written forms.
  const std::size_t sign = digits.starts_with('-') ? 1 : 0;
  const std::size_t first = digits.find_first_not_of('0', sign);
  if (first != std::string::npos && first > sign) digits.erase(sign, first - sign);
  Value result;
  result.kind_ = ValueKind::kBigInt;
  result.text_ = std::move(digits);
  return result;
}

Value WholeNumber(std::string_view json_number) {
  constexpr std::int64_t kDigitsMax = 309;
  const std::size_t mark = std::min(json_number.find_first_of("eE"), json_number.size());
  const bool is_negative = json_number.starts_with('-');
  std::string digits(json_number.substr(0, mark).substr(is_negative ? 1 : 0));
  std::int64_t zeros = 0;  // to append
  if (const std::size_t point = digits.find('.'); point != std::string::npos) {
    digits.erase(point, 1);
    zeros = -static_cast<std::int64_t>(digits.size() - point);
  }
  digits.erase(0, digits.find_first_not_of('0'));
  if (digits.empty()) return Value::Int(0);
  for (; digits.back() == '0'; digits.pop_back()) ++zeros;
  if (mark < json_number.size()) {
    std::string_view power = json_number.substr(mark + 1);
    if (power.starts_with('+')) power.remove_prefix(1);
    std::int32_t exponent = 0;
    if (std::from_chars(power.data(), power.data() + power.size(), exponent).ec != std::errc()) return Value::Unknown();
    zeros += exponent;
  }
  if (zeros < 0 || zeros + std::ssize(digits) > kDigitsMax) return Value::Unknown();
  return Value::BigInt((is_negative ? "-" : "") + digits.append(static_cast<std::size_t>(zeros), '0'));
}

Value Value::String(std::string value) {
  Value result;
  result.kind_ = ValueKind::kString;
  result.text_ = std::move(value);
  return result;
}

Value Value::Model(std::string name) {
  Value result;
  result.kind_ = ValueKind::kModelValue;
  result.text_ = std::move(name);
  return result;
}

Value Value::Sequence(std::vector<Value> elements) {
  Value result;
  result.kind_ = ValueKind::kSequence;
  if (!elements.empty()) result.AssignParts(result.kind_).elements = std::move(elements);
  return result;
}

Value Value::Record(std::vector<Field> fields) {
  Value result;
  result.kind_ = ValueKind::kRecord;
  if (fields.empty()) return result;
  const auto by_name = [](const Field& a, const Field& b) { return a.first < b.first; };
  if (!std::is_sorted(fields.begin(), fields.end(), by_name)) std::sort(fields.begin(), fields.end(), by_name);
  result.parts_ = std::make_unique<Parts>();
  result.parts_->fields = std::move(fields);
  return result;
}

Value Value::Set(std::vector<Value> elements) {
  Value result = Sequence(std::move(elements));
  result.kind_ = ValueKind::kSet;
  return result;
}

Value Value::Map(std::vector<Entry> entries) {
  Value result;
  result.kind_ = ValueKind::kMap;
  if (!entries.empty()) result.AssignParts(result.kind_).entries = std::move(entries);
  return result;
}

Value Value::Unknown() { return Value(); }

bool operator==(const Value& a, const Value& b) {
  if (a.kind_ != b.kind_ || a.text_ != b.text_) return false;
  if (a.integer_ != b.integer_ && a.kind_ != ValueKind::kString) return false;
  if (!a.has_parts() && !b.has_parts()) return true;
  return a.elements() == b.elements() && a.fields() == b.fields() && a.entries() == b.entries();
}

}  // namespace kelpie::trace
