#include "checker/observe/types/conversion.h"

#include <algorithm>
#include <map>
#include <utility>

#include "checker/observe/types/value_text.h"
#include "checker/value/integer.h"
#include "checker/value/value_order.h"

namespace kelpie::observe {

using eval::Value;

namespace {

std::optional<Value> IntegerOfKey(const Value& key) {
  return key.kind() == eval::ValueKind::kString ? eval::ParseInteger(key.symbol().text()) : std::nullopt;
}

bool AreReadingsOfElements(const Value& written, const Value& set) {
  const std::span<const Value> elements = set.items();
  std::vector<bool> is_met(elements.size());
  for (const Value& one : written.items()) {
    bool is_found = false;
    const std::size_t place = set.PlaceOf(one, &is_found);
    if (is_found) is_met[place] = true;
    for (std::size_t i = 0; !one.is_scalar() && i < elements.size(); ++i) {
      if (IsReadingOf(one, elements[i])) is_met[i] = is_found = true;
    }
    if (!is_found) return false;
  }
  return written.size() >= elements.size() && std::ranges::find(is_met, false) == is_met.end();
}

}  // namespace

bool MayNeedConversion(const trace::Value& value) {
  switch (value.kind()) {
    case trace::ValueKind::kSequence: return true;
    case trace::ValueKind::kSet: return std::ranges::any_of(value.elements(), MayNeedConversion);
    case trace::ValueKind::kRecord:
      for (const auto& [name, field] : value.fields()) {
        if (MayBeIntegerKey(name) || (field.kind() >= trace::ValueKind::kSequence && MayNeedConversion(field)))
          return true;
      }
      return value.fields().empty();
    case trace::ValueKind::kMap:
      for (const auto& [key, item] : value.entries()) {
        if (MayNeedConversion(key) || MayNeedConversion(item)) return true;
      }
      return false;
    default: return false;
  }
}

bool HasSharedWord(const trace::Value& value, const program::LogWords& words) {
  const auto has = [&](const trace::Value& part) { return HasSharedWord(part, words); };
  return (value.kind() == trace::ValueKind::kString && words.IsShared(value.text())) ||
         std::ranges::any_of(value.elements(), has) ||
         std::ranges::any_of(value.fields(), [&](const auto& f) { return words.IsShared(f.first) || has(f.second); }) ||
         std::ranges::any_of(value.entries(), [&](const auto& e) { return has(e.first) || has(e.second); });
}

const Value* ItemAtReadingOf(const Value& key, const Value& function) {
  if (const Value* const item = function.Apply(key)) return item;
  const std::optional<Value> integer = IntegerOfKey(key);
  return integer && ToString(*integer) == key.symbol().text() ? function.Apply(*integer) : nullptr;
}

bool IsReadingOf(const Value& written, const Value& actual) {
  if (eval::Same(written, actual)) return true;
  if (actual.is_set()) return (written.is_sequence() || written.is_set()) && AreReadingsOfElements(written, actual);
  if (!written.is_function() || !actual.is_function() || written.size() != actual.size()) return false;
  for (std::size_t i = 0; i < written.size(); ++i) {
    const Value* const item = ItemAtReadingOf(written.Key(i), actual);
    if (item == nullptr || !IsReadingOf(written.item(i), *item)) return false;
  }
  return true;
}

Value Conversion::Apply(const Value& value, const ValueType* type) {
  if (type == nullptr) return value;
  switch (value.kind()) {
    case eval::ValueKind::kString: return IsShared(value) ? ConvertWord(value, *type) : ConvertText(value, *type);
    case eval::ValueKind::kModelValue:
      if (IsText(value, type)) return Value::String(value.symbol().text());
      return IsShared(value) ? ConvertWord(value, *type) : value;
    case eval::ValueKind::kBool: return ConvertBoolean(value, *type);
    case eval::ValueKind::kInt:
    case eval::ValueKind::kBigInt: {
      const bool is_text = options_.reads_text && type->Has(ValueType::kNumberText) &&
                           !type->Has(ValueType::kInteger | ValueType::kOpen);
      return is_text ? Value::String(ToString(value)) : value;
    }
    case eval::ValueKind::kSet: return ToSet(value, *type);
    case eval::ValueKind::kSequence: return ConvertArray(value, *type);
    case eval::ValueKind::kFunction: return ConvertFunction(value, *type);
    default: return value;
  }
}

Value Conversion::Choose(const Value& written, const Value& other) {
  if (!ambiguity_ || (written.is_scalar() && !ambiguity_->written.is_scalar())) ambiguity_ = {path_, written, other};
  return options_.takes_other ? other : written;
}

Value Conversion::ConvertText(const Value& text, const ValueType& type) {
  for (const auto& [written, integer] : options_.whole_floats) {
    if (written.is_same_object(text) && type.Has(ValueType::kInteger))
      return type.Has(ValueType::kNumberText) ? Choose(text, integer) : integer;
  }
  if (options_.reads_booleans && type.Has(ValueType::kBoolean)) {
    const unsigned spelling = SpellingOfBoolean(text.symbol().text());
    if (spelling != 0 && !type.Has(spelling | ValueType::kValueText | ValueType::kOpen))
      return Value::Bool(text.symbol().text() == BooleanText(true, spelling));
  }
  const unsigned kinds = options_.reads_text ? KindsOfValueText(text.symbol().text()) : 0;
  const unsigned as_written = kinds == ValueType::kInteger ? ValueType::kNumberText : ValueType::kValueText;
  if (!type.Has(kinds) || type.Has(as_written | ValueType::kOpen)) return text;
  const std::optional<trace::Value> parsed = ParseValueText(text.symbol().text());
  Value value = parsed ? options_.reader->TryExact(*parsed) : Value::Unset();
  if (value.is_unset()) return text;
  if (!has_shared_ && !options_.reads_words) return value;
  return Conversion({.reader = options_.reader, .reads_words = options_.reads_words}).Apply(value, &type);
}

// The spelling of a literal at that place comes before that of JSON.
Value Conversion::ConvertBoolean(const Value& truth, const ValueType& type) const {
  if (!options_.reads_booleans || type.Has(ValueType::kBoolean | ValueType::kOpen)) return truth;
  for (const unsigned spelling : {ValueType::kLowerBoolean, ValueType::kUpperBoolean, ValueType::kTitleBoolean}) {
    if (type.Has(spelling)) return Value::String(BooleanText(truth.as_bool(), spelling));
  }
  return type.Has(ValueType::kAnyText) ? Value::String(BooleanText(truth.as_bool(), ValueType::kLowerBoolean)) : truth;
}

// Whether a model value can only be the string of its name. A null is no word of the log.
bool Conversion::IsText(const Value& word, const ValueType* type) const {
  if (!options_.reads_words || word.kind() != eval::ValueKind::kModelValue || type == nullptr ||
      !type->Has(ValueType::kAnyText) || type->Has(ValueType::kAnyModelValue | ValueType::kOpen))
    return false;
  const std::string& text = word.symbol().text();
  return text != program::kLogNull && options_.reader->words().model_values.contains(text) &&
         !std::binary_search(type->model_values.begin(), type->model_values.end(), word, eval::ValueLess());
}

bool Conversion::IsShared(const Value& value) const {
  return has_shared_ && value.is_name() && options_.reader->words().IsShared(value.symbol().text());
}

// A model value that the log wrote as one stays, since only a string can stand for both.
Value Conversion::ConvertWord(const Value& word, const ValueType& type) {
  const std::string& text = word.symbol().text();
  const program::LogWords& words = options_.reader->words();
  const bool is_string = word.kind() == eval::ValueKind::kString;
  if (!is_string && !words.model_values.contains(text)) return word;
  const bool may_be_string =
      type.Has(ValueType::kSharedString) || (words.strings.contains(text) && type.Has(ValueType::kSharedLiteral));
  const bool may_be_model_value = type.Has(ValueType::kSharedModelValue);
  if (!(is_string ? may_be_model_value : may_be_string)) return word;
  const Value other = is_string ? Value::ModelValue(text) : Value::String(text);
  return may_be_string && may_be_model_value ? Choose(word, other) : other;
}

Value Conversion::ConvertWordKey(const Value& key, const ValueType& function) {
  const std::string& text = key.symbol().text();
  const program::LogWords& words = options_.reader->words();
  const bool may_be_either = key.kind() == eval::ValueKind::kString || words.model_values.contains(text);
  Value name = Value::String(text);
  const auto is_field = [&](const auto& field) { return field.first.is_same_object(name); };
  if (may_be_either && std::ranges::any_of(function.fields, is_field)) return name;
  const ValueType* const type = function.key;
  if (type != nullptr && type->Has(ValueType::kSharedModelValue | ValueType::kSharedString))
    return ConvertWord(key, *type);
  if (function.Has(ValueType::kRecord)) return may_be_either ? name : key;
  return type != nullptr && type->Has(ValueType::kOpen) ? options_.reader->ReadName(text) : key;
}

Value Conversion::ApplyToKey(const Value& key, const ValueType* function) {
  const ValueType* const type = function != nullptr ? function->key : nullptr;
  if (IsText(key, type)) return Value::String(key.symbol().text());
  if (function != nullptr && IsShared(key)) return ConvertWordKey(key, *function);
  if (type == nullptr || !key.is_scalar()) return Apply(key, type);
  const bool may_be_integer =
      type->Has(ValueType::kInteger) || (type->Has(ValueType::kOpen) && !type->Has(ValueType::kNumberText));
  const std::optional<Value> integer = may_be_integer ? IntegerOfKey(key) : std::nullopt;
  if (!integer) return key;
  const bool is_certain =
      type->Has(ValueType::kInteger) && !type->Has(ValueType::kNumberText) && ToString(*integer) == key.symbol().text();
  return is_certain ? *integer : Choose(key, *integer);
}

// An array whose elements cannot be compared is no set, and stays as it is.
Value Conversion::ToSet(const Value& collection, const ValueType& type) {
  std::vector<Value> elements;
  elements.reserve(collection.size());
  for (const Value& element : collection.items()) elements.push_back(Apply(element, type.element));
  const std::size_t count = elements.size();
  if (collection.is_set() && eval::FirstOtherObject(elements.data(), collection.items().data(), 0, count) == count)
    return collection;
  return eval::MakeSet(std::move(elements)).value_or(collection);
}

Value Conversion::ConvertArray(const Value& array, const ValueType& type) {
  const bool is_set = type.Has(ValueType::kSet);
  const bool is_function = type.Has(ValueType::kFunction);
  if (is_set && !is_function) return ToSet(array, type);
  if (is_set || (type.Has(ValueType::kOpen) && !is_function)) {
    Value set = Conversion(options_).ToSet(array, type);
    if (set.is_set() && Choose(array, set).is_set()) return set;
  }
  return ConvertFunction(array, type);
}

Value Conversion::ConvertFunction(const Value& function, const ValueType& type) {
  std::map<std::size_t, std::pair<Value, Value>> changed;  // by position
  for (std::size_t i = 0; i < function.size(); ++i) {
    const Value& item = function.item(i);
    const bool is_plain = item.is_scalar() && !converts_scalars_;
    if (is_plain && (type.key == nullptr || function.is_sequence())) continue;
    const Value written_key = function.Key(i);
    Value key = ApplyToKey(written_key, &type);
    Value converted = item;
    if (!is_plain) {
      path_.push_back(written_key);
      converted = Apply(item, type.At(key));
      path_.pop_back();
    }
    if (!key.is_same_object(written_key) || !converted.is_same_object(item))
      changed.emplace(i, std::pair(std::move(key), std::move(converted)));
  }
  if (changed.empty()) return function;
  std::map<Value, Value, eval::ValueLess> entries;
  for (std::size_t i = 0; i < function.size(); ++i) {
    const auto entry = changed.find(i);
    entries.insert(entry != changed.end() ? entry->second : std::pair(function.Key(i), function.item(i)));
  }
  std::vector<Value> keys;
  std::vector<Value> items;
  for (const auto& [key, item] : entries) {
    keys.push_back(key);
    items.push_back(item);
  }
  const std::optional<Value> domain = eval::MakeSet(std::move(keys));
  return domain && domain->size() == function.size() ? Value::Function(*domain, std::move(items)) : function;
}

}  // namespace kelpie::observe
