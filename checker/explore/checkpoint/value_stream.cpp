#include "checker/explore/checkpoint/value_stream.h"

#include <algorithm>
#include <protozero/buffer_string.hpp>
#include <protozero/varint.hpp>
#include <utility>

#include "checker/value/integer.h"
#include "checker/value/value_order.h"

namespace kelpie::explore {

namespace {

// A value starts with one of these numbers, or with kFirstReference plus the number of an earlier value.
enum ValueTag : std::uint8_t {
  kFalseTag,
  kTrueTag,
  kIntTag,
  kStringTag,
  kModelValueTag,
  kBigIntTag,
  kSetTag,
  kSequenceTag,
  kFunctionTag,
  kFirstReference,
};

constexpr std::size_t kStreamBufferBytes = std::size_t{1} << 20U;
constexpr std::size_t kValueNestingMax = 20'000;  // the greatest --max-depth

[[noreturn]] void ThrowDamaged() { throw BadCheckpoint{"it is damaged"}; }

ValueTag TagOfValue(const eval::Value& value) {
  switch (value.kind()) {
    case eval::ValueKind::kBool: return value.as_bool() ? kTrueTag : kFalseTag;
    case eval::ValueKind::kInt: return kIntTag;
    case eval::ValueKind::kString: return kStringTag;
    case eval::ValueKind::kModelValue: return kModelValueTag;
    case eval::ValueKind::kBigInt: return kBigIntTag;
    case eval::ValueKind::kSet: return kSetTag;
    case eval::ValueKind::kSequence: return kSequenceTag;
    case eval::ValueKind::kFunction: return kFunctionTag;
    default: throw BadCheckpoint{"a register holds a set or function that cannot be listed"};
  }
}

}  // namespace

void ValueWriter::Number(std::uint64_t number) {
  protozero::add_varint_to_buffer(&buffer_, number);
  if (buffer_.size() >= kStreamBufferBytes) Flush();
}

void ValueWriter::Text(std::string_view text) {
  Number(text.size());
  buffer_ += text;
}

void ValueWriter::Value(const eval::Value& value) {
  const ValueTag tag = TagOfValue(value);
  if (tag <= kIntTag) {
    Number(tag);
    if (tag == kIntTag) Number(protozero::encode_zigzag64(value.as_int()));
    return;
  }
  auto& numbers = value.is_scalar() ? name_numbers_ : object_numbers_;
  const std::uint64_t key = value.is_scalar() ? value.ScalarBits() : value.Identity();
  if (const auto known = numbers.find(key); known != numbers.end()) return Number(kFirstReference + known->second);
  Number(tag);
  if (value.is_scalar()) {
    Text(value.symbol().text());
  } else {
    if (tag == kFunctionTag) Value(value.domain_ref());
    Number(value.size());
    for (const eval::Value& item : value.items()) Value(item);
  }
  numbers.emplace(key, numbered_.size());
  numbered_.push_back(value);
}

void ValueWriter::State(const eval::State& state) {
  for (const eval::Value& value : state) Value(value);
}

void ValueWriter::Flush() {
  sink_(buffer_);
  buffer_.clear();
}

std::uint64_t ValueReader::Number() {
  try {
    const char* next = rest_.data();
    const std::uint64_t number = protozero::decode_varint(&next, next + rest_.size());
    rest_.remove_prefix(next - rest_.data());
    return number;
  } catch (const protozero::exception&) {
    ThrowDamaged();
  }
}

std::uint32_t ValueReader::Below(std::uint64_t end) {
  const std::uint64_t number = Number();
  if (number >= end || number > UINT32_MAX) ThrowDamaged();
  return static_cast<std::uint32_t>(number);
}

std::size_t ValueReader::Count() {
  const std::uint64_t count = Number();
  if (count > rest_.size()) ThrowDamaged();
  return count;
}

std::string ValueReader::Text() {
  const std::size_t size = Count();
  std::string text(rest_.substr(0, size));
  rest_.remove_prefix(size);
  return text;
}

eval::State ValueReader::State(std::size_t variable_count) {
  eval::State state(variable_count);
  for (eval::Value& value : state) value = Value();
  return state;
}

eval::Value ValueReader::ValueAt(std::size_t depth) {
  const std::uint64_t tag = Number();
  switch (tag) {
    case kFalseTag:
    case kTrueTag: return eval::Value::Bool(tag == kTrueTag);
    case kIntTag: return eval::Value::Int(protozero::decode_zigzag64(Number()));
    case kStringTag: return numbered_.emplace_back(eval::Value::String(Text()));
    case kModelValueTag: return numbered_.emplace_back(eval::Value::ModelValue(Text()));
    case kBigIntTag: {
      const std::optional<eval::Value> integer = eval::ParseInteger(Text());
      if (!integer) ThrowDamaged();
      return numbered_.emplace_back(*integer);
    }
    case kSetTag: return numbered_.emplace_back(Collection(eval::ValueKind::kSet, depth));
    case kSequenceTag: return numbered_.emplace_back(Collection(eval::ValueKind::kSequence, depth));
    case kFunctionTag: return numbered_.emplace_back(Collection(eval::ValueKind::kFunction, depth));
    default:
      if (tag - kFirstReference >= numbered_.size()) ThrowDamaged();
      return numbered_[tag - kFirstReference];
  }
}

eval::Value ValueReader::Collection(eval::ValueKind kind, std::size_t depth) {
  if (depth > kValueNestingMax) ThrowDamaged();
  const eval::Value domain = kind == eval::ValueKind::kFunction ? ValueAt(depth + 1) : eval::Value();
  std::vector<eval::Value> items;
  for (std::size_t count = Count(); count > 0; --count) items.push_back(ValueAt(depth + 1));
  if (kind == eval::ValueKind::kSequence) return eval::Value::Sequence(std::move(items));
  if (kind == eval::ValueKind::kFunction) {
    if (!domain.is_set() || domain.size() != items.size()) ThrowDamaged();
    return eval::Value::Function(domain, std::move(items));
  }
  const auto is_unordered = [](const eval::Value& a, const eval::Value& b) { return eval::Compare(a, b) >= 0; };
  if (std::adjacent_find(items.begin(), items.end(), is_unordered) != items.end()) ThrowDamaged();
  return eval::Value::SetFromSorted(std::move(items));
}

}  // namespace kelpie::explore
