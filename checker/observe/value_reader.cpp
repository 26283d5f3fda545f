// Values of a trace as the evaluator's: at once where all is known and well formed, else part by part (pattern.h).
#include <algorithm>

#include "checker/eval/evaluator.h"
#include "checker/observe/pattern.h"
#include "checker/observe/types/variants.h"
#include "checker/value/integer.h"
#include "checker/value/value_order.h"

namespace kelpie::observe {

using eval::Value;

namespace {

// How deep values are nested in `value` that may be a variant as well as a record.
int AmbiguousDepth(const VariantTags& variants, const trace::Value& value) {
  int depth = 0;
  for (const trace::Value& element : value.elements()) depth = std::max(depth, AmbiguousDepth(variants, element));
  for (const auto& [name, field] : value.fields()) depth = std::max(depth, AmbiguousDepth(variants, field));
  for (const auto& [key, item] : value.entries())
    depth = std::max({depth, AmbiguousDepth(variants, key), AmbiguousDepth(variants, item)});
  return depth + (variants.ReadingOf(value) == VariantTags::Reading::kEither ? 1 : 0);
}

BadInput AmbiguousVariant(std::string found) {
  return {"ambiguous-variant", "the spec builds both variants and records that are written {\"tag\":..,\"value\":..}",
          std::move(found), "a value that is known to be one or the other",
          R"(write the variant as {"TAG":v} and the record as {"#map":[["tag","TAG"],["value",v]]})"};
}

}  // namespace

bool ValueReader::uses_caches() const { return evaluator_ == nullptr || evaluator_->uses_caches(); }

Value ValueReader::ReadName(const std::string& text) const {
  const Value* const known = names_.Find(text);
  return known != nullptr ? *known : ReadNewName(text);
}

Value ValueReader::ReadKey(const std::string& text) const {
  return words_.has_shared() && words_.IsShared(text) ? Value::String(text) : ReadName(text);
}

Value ValueReader::ReadNewName(const std::string& text) const {
  Value value = words_.model_values.contains(text) ? Value::ModelValue(text) : Value::String(text);
  // A trace has few distinct names; one that has many is not worth remembering, and a counted string would stay.
  constexpr std::size_t kNamesMax = std::size_t{1} << 17;
  // A long text is mostly an id, which the table of strings finds as fast.
  const bool is_short = text.size() <= TextEnds::kWholeMax;
  if (is_short && uses_caches() && names_.size() < kNamesMax && value.symbol().index() != eval::Symbol::kNoIndex)
    names_.Add(text, value);
  return value;
}

// Numbers, and names that were met before, without a call.
[[gnu::always_inline]] inline Value ValueReader::TryItem(const trace::Value& value) const {
  using Kind = trace::ValueKind;
  if (value.kind() == Kind::kInt) return Value::Int(value.as_int());
  if (value.kind() == Kind::kString || value.kind() == Kind::kModelValue) {
    const Value* const known = names_.Find(value.text());
    if (known != nullptr && (value.kind() == Kind::kString || known->kind() == eval::ValueKind::kModelValue))
      return *known;
  }
  return TryOther(value);
}

Value ValueReader::TryExact(const trace::Value& value) const { return TryItem(value); }

template <typename Entry>
Value ValueReader::TryFunction(const std::vector<Entry>& entries) const {
  if (entries.empty()) return Value::Sequence({});
  const Shape* const shape = ShapeOf(entries);
  if (shape == nullptr) return Value::Unset();
  // Copies: the shape of an item may take its place.
  const Value domain = shape->domain;
  const Value places = shape->places;
  eval::ValueBuilder items(entries.size());
  const Value* const place_of = places.is_sequence() ? places.items().data() : nullptr;
  const Entry* const written = entries.data();
  for (std::size_t i = 0, count = entries.size(); i < count; ++i) {
    Value item = TryItem(written[place_of != nullptr ? place_of[i].as_int() : i].second);
    if (item.is_unset()) return item;
    items.Add(std::move(item));
  }
  return items.TakeFunction(domain);
}

Value ValueReader::TryOther(const trace::Value& value) const {
  using Kind = trace::ValueKind;
  switch (value.kind()) {
    case Kind::kRecord:
      if (variants_) [[unlikely]] {
        const VariantTags::Reading reading = variants_->ReadingOf(value);
        if (reading == VariantTags::Reading::kEither) return Value::Unset();
        if (reading == VariantTags::Reading::kVariant) return TryFunction(variants_->AsVariant(value).fields());
      }
      return TryFunction(value.fields());
    case Kind::kMap: return TryFunction(value.entries());
    case Kind::kSet:
    case Kind::kSequence: return TryList(value);
    case Kind::kBool: return Value::Bool(value.as_bool());
    case Kind::kBigInt: return eval::ParseInteger(value.text()).value_or(Value::Unset());
    case Kind::kString: return ReadName(value.text());
    case Kind::kModelValue: {
      const Value known = ReadName(value.text());  // which mostly is it, and is found faster from now on
      return known.kind() == eval::ValueKind::kModelValue ? known : Value::ModelValue(value.text());
    }
    default: return Value::Unset();
  }
}

Value ValueReader::TryList(const trace::Value& value) const {
  eval::ValueBuilder items(value.elements().size());
  for (const trace::Value& element : value.elements()) {
    Value item = TryExact(element);
    if (item.is_unset()) return item;
    items.Add(std::move(item));
  }
  if (value.kind() == trace::ValueKind::kSequence) return items.TakeSequence();
  return eval::MakeSet({items.items().begin(), items.items().end()}).value_or(Value::Unset());
}

// --- shapes

ValueReader::Shape& ValueReader::ShapeAt(std::uint64_t hash) const {
  constexpr unsigned kBits = 8;
  if (shapes_.empty()) shapes_.resize(std::size_t{1} << kBits);
  return shapes_[hash * 0x9e3779b97f4a7c15ULL >> (64 - kBits)];
}

const ValueReader::Shape* ValueReader::ShapeOf(const std::vector<trace::Value::Field>& fields) const {
  std::uint64_t hash = static_cast<unsigned char>(fields.back().first[0]);
  for (const auto& [name, item] : fields) hash = hash * 9 + name.size();
  Shape& known = ShapeAt(hash);
  const auto is_name = [&](const trace::Value::Field& field, const TextEnds& ends) {
    return TextEnds::Of(field.first) == ends &&
           (ends.size <= TextEnds::kWholeMax || field.first == known.keys[&ends - known.ends.data()].symbol().text());
  };
  if (std::equal(fields.begin(), fields.end(), known.ends.begin(), known.ends.end(), is_name)) return &known;
  Shape written;
  for (const auto& [name, item] : fields) {
    written.keys.push_back(ReadKey(name));
    written.ends.push_back(TextEnds::Of(name));
  }
  return MakeShape(std::move(written), known);
}

const ValueReader::Shape* ValueReader::ShapeOf(const std::vector<trace::Value::Entry>& entries) const {
  eval::ValueBuilder read(entries.size());
  for (const auto& [written, item] : entries) {
    Value key = TryItem(written);
    if (key.is_unset()) return nullptr;
    read.Add(std::move(key));
  }
  const std::span<const Value> keys = read.items();
  Shape& known = ShapeAt(keys.size() << 32U ^ (keys.front().is_scalar() ? keys.front().ScalarBits() : 0));
  if (std::ranges::equal(keys, known.keys, eval::ValueSame())) return &known;
  return MakeShape({.keys = {keys.begin(), keys.end()}}, known);
}

const ValueReader::Shape* ValueReader::MakeShape(Shape written, Shape& place) const {
  const std::optional<Value> domain = eval::MakeSet(written.keys);
  const std::size_t count = written.keys.size();
  if (!domain || domain->size() != count) return nullptr;
  if (eval::FirstOtherObject(written.keys.data(), domain->items().data(), 0, count) < count) {
    std::vector<Value> places(count);
    bool is_found = false;
    for (std::size_t i = 0; i < count; ++i)
      places[domain->PlaceOf(written.keys[i], &is_found)] = Value::Int(static_cast<std::int64_t>(i));
    written.places = Value::Sequence(std::move(places));
  }
  written.domain =
      evaluator_ != nullptr && written.keys.front().is_scalar() ? evaluator_->SharedDomain(*domain) : *domain;
  if (!uses_caches()) written = {.domain = written.domain, .places = written.places};  // no keys match it
  place = std::move(written);
  return &place;
}

// --- part by part

Result<Pattern> ValueReader::ReadEntries(std::vector<std::pair<Value, const trace::Value*>> entries) const {
  std::vector<std::pair<Value, Pattern>> read;
  for (const auto& [key, value] : entries) {
    Result<Pattern> pattern = Read(*value);
    if (!pattern.ok()) return pattern;
    read.emplace_back(key, std::move(pattern.value()));
  }
  std::vector<Value> keys;
  for (const auto& [key, pattern] : read) keys.push_back(key);
  const auto distinct = eval::MakeSet(keys);
  if (!distinct || distinct->size() != read.size()) {
    return BadInput{"bad-value", "a function's arguments are not distinct values of one kind", "", "", ""};
  }
  return Pattern::Function(std::move(read));
}

Result<Pattern> ValueReader::ReadRecord(const trace::Value& value) const {
  using Reading = VariantTags::Reading;
  const Reading reading = variants_ ? variants_->ReadingOf(value) : Reading::kRecord;
  if (reading == Reading::kVariant) return Read(variants_->AsVariant(value));
  std::vector<std::pair<Value, const trace::Value*>> entries;
  for (const auto& [name, field] : value.fields()) entries.emplace_back(ReadKey(name), &field);
  Result<Pattern> record = ReadEntries(std::move(entries));
  if (reading == Reading::kRecord || !record.ok()) return record;
  // The payload is read once for each reading.
  constexpr int kNestingMax = 8;
  if (AmbiguousDepth(*variants_, value) > kNestingMax)
    return AmbiguousVariant("a value that nests more than 8 of them");
  Result<Pattern> variant = Read(variants_->AsVariant(value));
  if (!variant.ok()) return variant;
  return Pattern::Either(std::move(variant.value()), std::move(record.value()));
}

Result<Pattern> ValueReader::Read(const trace::Value& value) const {
  using Kind = trace::ValueKind;
  if (Value exact = TryExact(value); !exact.is_unset()) return Pattern::Exact(std::move(exact));
  switch (value.kind()) {
    case Kind::kBigInt:
      return BadInput{"integer-too-large", "an integer has more digits than the limit", value.text().substr(0, 20) + "...",
                      "at most " + std::to_string(eval::kIntegerDigitsMax) + " digits", "write it as a string"};
    case Kind::kSet: {
      std::vector<Value> elements;
      for (const trace::Value& element : value.elements()) {
        Result<Value> read = ReadExact(element, "an element of a set");
        if (!read.ok()) return read.error();
        elements.push_back(std::move(read.value()));
      }
      std::optional<Value> set = eval::MakeSet(std::move(elements));
      if (!set) return BadInput{"bad-value", "a set has elements that cannot be compared with one another", "", "", ""};
      return Pattern::Exact(std::move(*set));
    }
    case Kind::kSequence: {
      std::vector<std::pair<Value, const trace::Value*>> entries;
      for (std::size_t i = 0; i < value.elements().size(); ++i) {
        entries.emplace_back(Value::Int(static_cast<std::int64_t>(i) + 1), &value.elements()[i]);
      }
      return ReadEntries(std::move(entries));
    }
    case Kind::kRecord: return ReadRecord(value);
    case Kind::kMap: {
      std::vector<std::pair<Value, const trace::Value*>> entries;
      for (const auto& [key, item] : value.entries()) {
        Result<Value> read = ReadExact(key, "an argument of a function");
        if (!read.ok()) return read.error();
        entries.emplace_back(std::move(read.value()), &item);
      }
      return ReadEntries(std::move(entries));
    }
    default: return Pattern::Unknown();  // TryExact reads every other value without parts
  }
}

Result<Value> ValueReader::ReadExact(const trace::Value& value, std::string_view what, std::string_view name) const {
  if (Value exact = TryExact(value); !exact.is_unset()) return exact;
  Result<Pattern> pattern = Read(value);
  if (!pattern.ok()) return pattern.error();
  if (!pattern.value().is_exact()) {
    if (variants_ && AmbiguousDepth(*variants_, value) > 0) return AmbiguousVariant(std::string(what).append(name));
    return BadInput{"unknown-part", std::string(what).append(name) + " must be known completely", "#unknown", "a value",
                    "leave the whole fact out"};
  }
  return pattern.value().value();
}

}  // namespace kelpie::observe
