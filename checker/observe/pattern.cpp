#include "checker/observe/pattern.h"

#include <algorithm>

#include "checker/value/value_order.h"

namespace kelpie::observe {

using eval::Value;

Pattern Pattern::Exact(Value value) {
  Pattern pattern;
  pattern.AssignExact(std::move(value));
  return pattern;
}

Pattern Pattern::Function(std::vector<std::pair<Value, Pattern>> entries) {
  std::sort(entries.begin(), entries.end(),
            [](const auto& a, const auto& b) { return eval::Compare(a.first, b.first) < 0; });
  const bool is_exact =
      std::all_of(entries.begin(), entries.end(), [](const auto& entry) { return entry.second.is_exact(); });
  if (is_exact) {
    std::vector<Value> keys;
    std::vector<Value> values;
    for (auto& [key, pattern] : entries) {
      keys.push_back(key);
      values.push_back(pattern.value_);
    }
    return Exact(Value::Function(Value::SetFromSorted(std::move(keys)), std::move(values)));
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

bool Pattern::Agrees(const Value& value) const {
  switch (kind_) {
    case Kind::kUnknown: return true;
    case Kind::kExact: return eval::Same(value_, value);
    case Kind::kEither: return entries_[0].second.Agrees(value) || entries_[1].second.Agrees(value);
    case Kind::kFunction: break;
  }
  if (!value.is_function() || value.size() != entries_.size()) return false;
  for (const auto& [key, pattern] : entries_) {
    const Value* item = value.Apply(key);
    if (item == nullptr || !pattern.Agrees(*item)) return false;
  }
  return true;
}

std::string Pattern::ToString() const {
  if (kind_ == Kind::kUnknown) return "?";
  if (kind_ == Kind::kExact) return eval::ToString(value_);
  if (kind_ == Kind::kEither) return entries_[0].second.ToString() + " or " + entries_[1].second.ToString();
  std::string out = "(";
  for (const auto& [key, pattern] : entries_) {
    if (out.size() > 1) out += " @@ ";
    out += eval::ToString(key) + " :> " + pattern.ToString();
  }
  return out + ")";
}

}  // namespace kelpie::observe
