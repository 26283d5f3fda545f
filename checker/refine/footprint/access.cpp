#include "checker/refine/footprint/access.h"

#include <algorithm>
#include <utility>

namespace kelpie::refine {

using eval::Value;

bool Footprint::has_write() const { return is_all || std::ranges::any_of(accesses, &Access::is_write); }

bool Footprint::ConflictsWith(const Footprint& other) const {
  return is_all || other.is_all || std::ranges::any_of(accesses, [&](const Access& a) {
           return std::ranges::any_of(other.accesses,
                                      [&](const Access& b) { return (a.is_write || b.is_write) && a.Overlaps(b); });
         });
}

void Footprint::Join(const Footprint& other) {
  is_all = is_all || other.is_all;
  for (const Access& access : other.accesses) accesses.emplace_back(access).use = Access::Use::kOther;
}

void Footprint::Append(const Footprint& other) {
  is_all = is_all || other.is_all;
  accesses.insert(accesses.end(), other.accesses.begin(), other.accesses.end());
}

void Footprint::AddReadsOf(const std::vector<Footprint>& properties) {
  const std::size_t own_count = accesses.size();
  for (const Footprint& property : properties) {
    for (std::size_t i = 0; i < own_count; ++i) {
      if (!accesses[i].is_write) continue;
      const Access write = accesses[i];
      is_all = is_all || property.is_all;
      for (const Access& read : property.accesses) {
        if (!read.Overlaps(write)) continue;
        for (const Access& more : property.accesses)
          accesses.push_back({more.slot, more.is_each && read.is_each ? write.key : more.key});
      }
    }
  }
}

Value ValueOfPath(const Value& whole, const std::optional<Value>& key) {
  if (!key) return whole;
  if (whole.is_set()) return Value::Bool(whole.Contains(*key));
  const Value* const value = whole.is_function() ? whole.Apply(*key) : nullptr;
  return value != nullptr ? *value : Value::Unset();
}

// Only a write of the whole variable makes a set of a function, or a function of a set.
void SetPath(const std::optional<Value>& key, const Value& value, Value& whole) {
  const Value old = ValueOfPath(whole, key);
  if (value.is_same_object(old)) return;
  if (!key) {
    whole = value;
  } else if (whole.is_set()) {
    whole = value.as_bool() ? whole.WithElement(*key) : whole.WithoutElement(*key);
  } else if (value.is_unset()) {
    std::vector<Value> rest(whole.items().begin(), whole.items().end());
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(whole.IndexOf(*key)));
    whole = Value::Function(whole.Domain().WithoutElement(*key).InOneBlock(), std::move(rest));
  } else {
    whole = old.is_unset() ? whole.WithEntry(*key, value) : whole.With(*key, value);
  }
}

}  // namespace kelpie::refine
