#include "checker/observe/pattern.h"

#include <algorithm>

#include "checker/observe/types/conversion.h"
#include "checker/value/value_order.h"
#include "trace/value/text.h"

namespace kelpie::observe {

using eval::Value;

BadInput AmbiguousValue(const std::string& field, const std::string& readings, std::string hint) {
  return {kAmbiguousValueCode,
          field + " may mean " + readings + "; the specification has both kinds there, and refuses the first", readings,
          "a value with one reading", std::move(hint)};
}

Pattern Pattern::Exact(Value value) {
  Pattern pattern;
  pattern.AssignExact(std::move(value));
  return pattern;
}

Pattern Pattern::Function(std::vector<std::pair<Value, Pattern>> entries) {
  std::ranges::sort(entries, eval::ValueLess(), &std::pair<Value, Pattern>::first);
  if (std::ranges::all_of(entries, &Pattern::is_exact, &std::pair<Value, Pattern>::second)) {
    std::vector<std::pair<Value, Value>> exact;
    exact.reserve(entries.size());
    for (const auto& [key, pattern] : entries) exact.emplace_back(key, pattern.value_);
    return Exact(Value::FunctionFromSorted(std::move(exact)));
  }
  Pattern pattern;
  pattern.kind_ = Kind::kFunction;
  pattern.entries_ = std::move(entries);
  return pattern;
}

Pattern Pattern::Either(Pattern one, Pattern other) {
  Pattern pattern;
  pattern.kind_ = Kind::kEither;
  pattern.entries_.emplace_back(Value(), std::move(one));
  pattern.entries_.emplace_back(Value(), std::move(other));
  return pattern;
}

Pattern Pattern::AnyReading(Value written) {
  Pattern pattern = Exact(std::move(written));
  pattern.kind_ = Kind::kAnyReading;
  return pattern;
}

bool Pattern::Agrees(const Value& value) const {
  return kind_ == Kind::kExact ? eval::Same(value_, value) : AgreesInAnyReading(value);
}

bool Pattern::AgreesInAnyReading(const Value& value) const {
  switch (kind_) {
    case Kind::kUnknown: return true;
    case Kind::kExact:
    case Kind::kAnyReading: return IsReadingOf(value_, value);
    case Kind::kEither:
      return entries_[0].second.AgreesInAnyReading(value) || entries_[1].second.AgreesInAnyReading(value);
    case Kind::kFunction: break;
  }
  if (!value.is_function() || value.size() != entries_.size()) return false;
  for (const auto& [key, pattern] : entries_) {
    const Value* item = ItemAtReadingOf(key, value);
    if (item == nullptr || !pattern.AgreesInAnyReading(*item)) return false;
  }
  return true;
}

std::string Pattern::ToString() const {
  if (kind_ == Kind::kUnknown) return "?";
  if (kind_ == Kind::kExact || kind_ == Kind::kAnyReading) return eval::ToString(value_);
  if (kind_ == Kind::kEither) return entries_[0].second.ToString() + " or " + entries_[1].second.ToString();
  const auto text_of = [](const auto& entry) { return eval::ToString(entry.first) + " :> " + entry.second.ToString(); };
  return "(" + trace::Joined(entries_, " @@ ", text_of) + ")";
}

}  // namespace kelpie::observe
