#include "checker/minimize/counterparts.h"

#include <algorithm>

#include "checker/value/function_changes.h"
#include "checker/value/object_hash.h"
#include "checker/value/value_order.h"

namespace kelpie::minimize {

using eval::Value;

namespace {

// Elements that a set gained; of a sequence what was put behind it.
std::vector<Value> Gained(const Value* before, const Value& after) {
  std::vector<Value> gained;
  if (before != nullptr && before->is_same_object(after)) return gained;
  if (after.is_sequence()) {
    const std::size_t known = before != nullptr && before->is_sequence() ? before->size() : 0;
    for (std::size_t i = known; i < after.size(); ++i) gained.push_back(after.item(i));
    return gained;
  }
  if (before == nullptr || !before->is_set()) return {after.items().begin(), after.items().end()};
  after.ForEachDifference(*before, [&](const Value& element, bool is_in) {
    if (is_in) gained.push_back(element);
    return true;
  });
  return gained;
}

void AddChangedKeys(const Value* before, const Value& after, std::vector<Value>& keys) {
  if (before != nullptr && before->is_same_object(after)) return;
  if (before != nullptr && eval::HaveOneDomain(*before, after)) {
    after.ForEachChange(*before, [&](std::size_t i) {
      keys.push_back(after.Key(i));
      return true;
    });
    return;
  }
  for (std::size_t i = 0; i < after.size(); ++i) keys.push_back(after.Key(i));
}

}  // namespace

Counterparts::Counterparts(const program::Program& program) {
  for (const auto& variable : program.spec->variables) variables_.push_back(Value::String(variable.name));
}

void Counterparts::Note(const Step& whole, const Step& few) {
  for (std::size_t slot = 0; slot < variables_.size(); ++slot) {
    Align({&whole.before[slot], whole.after[slot]}, {&few.before[slot], few.after[slot]}, {variables_[slot], {}, 0});
  }
}

Counterparts::Place Counterparts::Below(const Place& place, const Value& key) {
  Place below = place;
  if (key.kind() == eval::ValueKind::kString) below.name = key;
  if (below.key_count < kKeys) below.keys[below.key_count++] = key;
  return below;
}

void Counterparts::Align(const Change& whole, const Change& few, const Place& place) {
  const auto is_old = [](const Change& change) {
    return change.before != nullptr && change.before->is_same_object(change.after);
  };
  if (is_old(whole) && is_old(few)) return;
  if (whole.after.is_set() && few.after.is_set()) {
    AlignNew(Gained(whole.before, whole.after), Gained(few.before, few.after), place);
  } else if (whole.after.is_function() && few.after.is_function()) {
    AlignFunctions(whole, few, place);
  } else if (whole.after.is_integer() && few.after.is_integer()) {
    Add(whole.after, few.after, place);
  }
}

void Counterparts::AlignNew(const std::vector<Value>& whole, const std::vector<Value>& few, const Place& place) {
  for (std::size_t i = 0; i < whole.size() && i < few.size(); ++i) Align({nullptr, whole[i]}, {nullptr, few[i]}, place);
}

void Counterparts::AlignFunctions(const Change& whole, const Change& few, const Place& place) {
  // A queue or a log has other places here: what came last came last there, too.
  const bool are_sequences = whole.after.is_sequence() && few.after.is_sequence();
  if (are_sequences && whole.after.size() != few.after.size())
    return AlignNew(Gained(whole.before, whole.after), Gained(few.before, few.after), place);
  std::vector<Value> keys;
  AddChangedKeys(whole.before, whole.after, keys);
  AddChangedKeys(few.before, few.after, keys);
  const auto at = [](const Value* value, const Value& key) {
    return value != nullptr && value->is_function() ? value->Apply(key) : nullptr;
  };
  for (const Value& key : keys) {
    const Value* whole_now = whole.after.Apply(key);
    const Value* few_now = few.after.Apply(key);
    if (whole_now == nullptr || few_now == nullptr) continue;
    Align({at(whole.before, key), *whole_now}, {at(few.before, key), *few_now}, Below(place, key));
  }
  if (whole.after.is_record() || are_sequences) Add(whole.after, few.after, place);
}

void Counterparts::Add(const Value& whole, const Value& few, const Place& place) {
  constexpr std::size_t kKnownMax = 16;
  std::vector<Pair>& known = pairs_[eval::ObjectHash(whole)];
  std::erase_if(known, [&](const Pair& pair) {
    return eval::Same(pair.place.name, place.name) && pair.place.key_count == place.key_count &&
           std::equal(place.keys.begin(), place.keys.begin() + place.key_count, pair.place.keys.begin(),
                      eval::ValueSame());
  });
  if (known.size() == kKnownMax) known.erase(known.begin());
  known.push_back({whole, few, place});
}

// Part by part.
Value Counterparts::Rebuilt(const Value& value, std::string_view name, const std::vector<Value>& about) const {
  if (!value.is_function()) return value;
  Value rebuilt = value;
  for (std::size_t i = 0; i < value.size(); ++i) {
    const Value key = value.Key(i);
    const bool is_field = key.kind() == eval::ValueKind::kString;
    rebuilt = rebuilt.WithItem(i, Of(value.item(i), is_field ? key.symbol().text() : name, about).front());
  }
  return rebuilt;
}

std::vector<Value> Counterparts::Of(const Value& value, std::string_view name, const std::vector<Value>& about) const {
  constexpr std::size_t kFoundMax = 3;
  std::vector<Value> found;
  const auto add = [&](const Value& one) {
    const bool is_known =
        std::any_of(found.begin(), found.end(), [&](const Value& other) { return eval::Same(one, other); });
    if (!is_known) found.push_back(one);
  };
  if (!value.is_integer() && !value.is_function()) return {value};
  const auto known = pairs_.find(eval::ObjectHash(value));
  if (known != pairs_.end()) {
    std::vector<std::pair<int, const Value*>> by_fit;
    for (auto pair = known->second.rbegin(); pair != known->second.rend(); ++pair) {
      if (!eval::Same(pair->whole, value)) continue;
      int fit = pair->place.name.symbol().text() == name ? 4 : 0;
      for (std::size_t i = 0; i < pair->place.key_count; ++i) {
        const Value& key = pair->place.keys[i];
        const bool is_about =
            std::any_of(about.begin(), about.end(), [&](const Value& one) { return eval::Same(one, key); });
        if (key.is_name() && key.symbol() != pair->place.name.symbol()) fit += is_about ? 1 : -1;
      }
      if (fit > 0 || value.is_function()) by_fit.emplace_back(-fit, &pair->few);
    }
    std::stable_sort(by_fit.begin(), by_fit.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    for (const auto& [fit, few] : by_fit) {
      if (found.size() < kFoundMax) add(*few);
    }
  }
  add(Rebuilt(value, name, about));
  add(value);
  return found;
}

}  // namespace kelpie::minimize
