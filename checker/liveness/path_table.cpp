#include "checker/liveness/path_table.h"

#include <algorithm>

#include "checker/base/assert.h"
#include "checker/value/function_changes.h"
#include "checker/value/model_value.h"

namespace kelpie::liveness {

using eval::Value;

namespace {

// Whether the same values can be compared with both.
bool HaveOneShape(const Value& a, const Value& b) {
  if (eval::HaveOneDomain(a, b)) return std::ranges::equal(a.items(), b.items(), HaveOneShape);
  if (!a.is_scalar()) return eval::Same(a, b);
  return a.kind() == b.kind() && eval::IsUntypedModelValue(a) == eval::IsUntypedModelValue(b) &&
         eval::Equal(a, b).has_value();
}

// Whether a value can be compared with every value that has the shape of the sample.
bool IsComparable(const Value& value, const Value& sample) {
  if (eval::HaveOneDomain(value, sample)) return std::ranges::equal(value.items(), sample.items(), IsComparable);
  return eval::Equal(value, sample).has_value();
}

// A test of membership fails if its key cannot be compared with the element that MayBeAskedFor picks.
bool MayBeTested(const Value& collection, const std::vector<Value>& samples) {
  if (samples.empty() || collection.size() == 0) return true;
  const Value element = collection.is_set()        ? collection.SomeElement()
                        : collection.is_sequence() ? Value::Int(1)
                                                   : collection.domain_ref().SomeElement();
  return std::ranges::all_of(samples, [&](const Value& sample) { return IsComparable(element, sample); });
}

}  // namespace

PathTable::PathTable(std::size_t variable_count, std::size_t size_max, bool has_step_atoms)
    : nodes_(variable_count), size_max_(variable_count + size_max), has_step_atoms_(has_step_atoms) {}

bool PathTable::AddSample(PathId id, const Value& key) {
  constexpr std::size_t kSamplesMax = 8;
  std::vector<Value>& samples = nodes_[id].samples;
  if (std::ranges::any_of(samples, [&](const Value& sample) { return HaveOneShape(sample, key); })) return true;
  if (samples.size() == kSamplesMax) return false;
  samples.push_back(key);
  return true;
}

PathId PathTable::Add(const eval::StatePath& path) {
  PathId id = path.variable;
  for (const Value& key : path.keys) {
    if (path.is_membership && &key == &path.keys.back() && !AddSample(id, key)) break;
    if (nodes_.size() == size_max_ && !nodes_[id].children.contains(key)) break;
    id = nodes_[id].children.try_emplace(key, static_cast<PathId>(nodes_.size())).first->second;
    if (id == nodes_.size()) nodes_.emplace_back();
  }
  return id;
}

void PathTable::AddChanged(const eval::State& before, const eval::State& after, std::vector<PathId>& changed) const {
  KELPIE_ASSERT(before.size() == after.size() && after.size() <= nodes_.size(), "both states have the variables");
  for (PathId variable = 0; variable < after.size(); ++variable) {
    if (before[variable].is_same_object(after[variable])) continue;
    if (has_step_atoms_ && !eval::Equal(before[variable], after[variable])) {
      for (PathId id = 0; id < nodes_.size(); ++id) changed.push_back(id);
      return;
    }
    AddChanged(variable, before[variable], after[variable], changed);
  }
}

void PathTable::AddChanged(PathId id, const Value& before, const Value& after, std::vector<PathId>& changed) const {
  const Node& node = nodes_[id];
  const bool have_entries = (before.is_set() && after.is_set()) || (before.is_function() && after.is_function());
  if (node.children.empty() || !have_entries || !MayBeTested(after, node.samples)) return AddAllFrom(id, changed);
  changed.push_back(id);
  const auto add = [&](const Value& key, const Value* was, const Value* is) {
    const auto child = node.children.find(key);
    if (child == node.children.end()) return true;
    if (was != nullptr && is != nullptr) {
      AddChanged(child->second, *was, *is, changed);
    } else {
      AddAllFrom(child->second, changed);
    }
    return true;
  };
  if (after.is_set()) {
    after.ForEachDifference(before, [&](const Value& element, bool) { return add(element, nullptr, nullptr); });
  } else if (!(before.is_grown() && after.is_grown()) && eval::HaveOneDomain(before, after)) {
    after.ForEachChange(before, [&](std::size_t i) { return add(after.Key(i), &before.item(i), &after.item(i)); });
  } else {
    eval::ForEachEntryChange(before, after, add);
  }
}

void PathTable::AddAllFrom(PathId id, std::vector<PathId>& changed) const {
  changed.push_back(id);
  for (const auto& [key, child] : nodes_[id].children) AddAllFrom(child, changed);
}

}  // namespace kelpie::liveness
