#include "checker/refine/backtrack/name_classes.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "checker/eval/work_meter.h"
#include "checker/value/value_order.h"

namespace kelpie::refine {

using eval::MixHash;
using eval::Value;
using eval::ValueKind;

namespace {

bool HasItems(const Value& value) { return value.is_set() || value.is_function(); }

// The elements of a set, the items of a sequence, or the keys and values of a function.
template <typename Visit>
void ForEachItemAndKey(const Value& value, const Visit& visit) {
  if (value.kind() == ValueKind::kFunction) visit(value.domain_ref());
  for (const Value& item : value.items()) visit(item);
}

}  // namespace

// Hashes the contexts in which each name occurs. Other names count by their color alone, so the result does not change
// under permutations that keep the colors.
class NameClasses::Contexts {
 public:
  Contexts(const NameClasses& classes, const Colors& colors) : classes_(classes), colors_(colors) {}

  [[nodiscard]] Colors Refined(std::span<const Value> values) {
    for (std::size_t i = 0; i < values.size(); ++i) {
      const std::size_t first = occurrences_.size();
      Shape(values[i]);
      Enclose(first, i);
    }
    Colors refined = colors_;
    for (const auto& [name, context] : occurrences_) refined[name] += context;
    return refined;
  }
  // Some element or entry has two names, so a refined color can refine others.
  [[nodiscard]] bool has_relations() const { return has_relations_; }

 private:
  void Enclose(std::size_t first, std::uint64_t context) {
    for (std::size_t i = first; i < occurrences_.size(); ++i)
      occurrences_[i].second = MixHash(occurrences_[i].second, context);
  }

  std::uint64_t Shape(const Value& value) {
    if (const std::optional<NameId> name = classes_.Find(value)) {
      if (classes_.ClassOf(*name).size() > 1) occurrences_.emplace_back(*name, 1);
      return colors_[*name];
    }
    if (!HasItems(value)) return value.hash();
    auto sum = static_cast<std::uint64_t>(value.kind());
    const std::span<const Value> items = value.items();
    for (std::size_t i = 0; i < items.size(); ++i) {
      const std::size_t first = occurrences_.size();
      const std::uint64_t key = value.is_set() ? 0 : Shape(value.Key(i));
      Enclose(first, 1);  // a key differs from a value
      const std::uint64_t entry = MixHash(MixHash(1, key), Shape(items[i]));
      Enclose(first, entry);
      has_relations_ = has_relations_ || occurrences_.size() > first + 1;
      sum += entry;
    }
    return MixHash(2, sum);
  }

  const NameClasses& classes_;
  const Colors& colors_;
  std::vector<std::pair<NameId, std::uint64_t>> occurrences_;
  bool has_relations_ = false;
};

NameClasses::NameClasses(std::span<const Value> values) {
  for (const Value& value : values) AddNames(value);
  class_of_.resize(names_.size());
  classes_.push_back(Identity());
  Split([](NameId, const Value& name) { return static_cast<std::uint64_t>(name.kind()); });
}

void NameClasses::AddNames(const Value& value) {
  if (names_.size() == kNamesMax) return;
  ForEachItemAndKey(value, [this](const Value& part) { AddNames(part); });
  if (!value.is_name() || Find(value)) return;
  const auto is_known = [](NameId) { return false; };
  (void)table_.IdOf(MixHash(0, value.ScalarBits()), is_known, [&] { names_.push_back(value); });
}

std::optional<NameId> NameClasses::Find(const Value& value) const {
  eval::WorkMeter::Count(eval::Work::kRenamed);
  if (!value.is_name()) return std::nullopt;
  return table_.Find(MixHash(0, value.ScalarBits()), [&](NameId known) { return eval::Same(names_[known], value); });
}

void NameClasses::FindNames(const Value& value, std::vector<NameId>& found) const {
  if (const std::optional<NameId> name = Find(value)) found.push_back(*name);
  ForEachItemAndKey(value, [&](const Value& part) { FindNames(part, found); });
}

// --- classes

void NameClasses::Regroup(eval::FunctionRef<bool(NameId, NameId)> belong_together) {
  std::vector<std::vector<NameId>> groups;
  for (const std::vector<NameId>& members : classes_) {
    const std::size_t first = groups.size();
    for (const NameId name : members) {
      std::size_t group = first;
      while (group < groups.size() && !belong_together(groups[group].front(), name)) ++group;
      if (group == groups.size()) groups.emplace_back();
      groups[group].push_back(name);
      class_of_[name] = group;
    }
  }
  classes_ = std::move(groups);
}

void NameClasses::Split(eval::FunctionRef<std::uint64_t(NameId, const Value&)> key) {
  Regroup([&](NameId a, NameId b) { return key(a, names_[a]) == key(b, names_[b]); });
}

// The swaps with one member generate all permutations of a class. Colors only save comparisons that would fail.
void NameClasses::Preserve(const Value& value) {
  std::vector<NameId> found;
  FindNames(value, found);
  if (std::ranges::all_of(found, [this](NameId name) { return ClassOf(name).size() == 1; })) return;
  std::vector<bool> occurs(names_.size());
  for (const NameId name : found) occurs[name] = true;
  const Colors uniform(names_.size());
  const Colors colors = Contexts(*this, uniform).Refined({&value, 1});
  Regroup([&](NameId a, NameId b) {
    return (!occurs[a] && !occurs[b]) || (colors[a] == colors[b] && eval::Same(Swapped({value}, a, b).front(), value));
  });
}

// --- permutations

NameClasses::Permutation NameClasses::Identity() const {
  Permutation identity(names_.size());
  std::iota(identity.begin(), identity.end(), 0);
  return identity;
}

Value NameClasses::Permuted(const Value& value, const Permutation& permutation) const {
  if (const std::optional<NameId> name = Find(value)) return names_[permutation[*name]];
  if (!HasItems(value)) return value;
  const bool has_keys = value.kind() == ValueKind::kFunction;
  std::vector<std::pair<Value, Value>> entries;  // of a set or sequence: each item first
  entries.reserve(value.size());
  bool is_changed = false;
  const auto image = [&](const Value& part) {
    Value permuted = Permuted(part, permutation);
    is_changed = is_changed || !permuted.is_same_object(part);
    return permuted;
  };
  for (const Value& item : value.items()) {
    Value first = image(has_keys ? value.Key(entries.size()) : item);
    entries.emplace_back(std::move(first), has_keys ? image(item) : Value());
  }
  if (!is_changed) return value;
  if (!value.is_sequence()) std::ranges::sort(entries, eval::ValueLess(), &std::pair<Value, Value>::first);
  if (has_keys) return Value::FunctionFromSorted(std::move(entries));
  eval::ValueBuilder items(entries.size());
  for (auto& entry : entries) items.Add(std::move(entry.first));
  return value.is_sequence() ? items.TakeSequence() : items.TakeSet();
}

eval::State NameClasses::Permuted(eval::State state, const Permutation& permutation) const {
  for (Value& value : state) value = Permuted(value, permutation);
  return state;
}

eval::State NameClasses::Swapped(const eval::State& state, NameId a, NameId b) const {
  Permutation swap = Identity();
  std::swap(swap[a], swap[b]);
  return Permuted(state, swap);
}

// Color refinement, then the names of each class are sorted by color.
eval::State NameClasses::Representative(const eval::State& state, const std::vector<bool>& is_pinned) const {
  constexpr int kRoundsMax = 3;
  Colors colors(names_.size());
  for (NameId name = 0; name < names_.size(); ++name)
    colors[name] = MixHash(3, is_pinned[name] ? classes_.size() + name : class_of_[name]);
  for (int round = 0; round < kRoundsMax; ++round) {
    Contexts contexts(*this, colors);
    colors = contexts.Refined(state);
    if (!contexts.has_relations()) break;
  }
  Permutation permutation = Identity();
  std::vector<NameId> targets;
  std::vector<NameId> sources;
  for (const std::vector<NameId>& members : classes_) {
    targets = members;
    std::erase_if(targets, [&](NameId name) { return is_pinned[name]; });
    sources = targets;
    std::ranges::sort(sources, {}, [&](NameId name) { return std::pair(colors[name], name); });
    for (std::size_t i = 0; i < sources.size(); ++i) permutation[sources[i]] = targets[i];
  }
  return Permuted(state, permutation);
}

}  // namespace kelpie::refine
