// Large functions that gain keys, as a map does by @@, or lose them: a search tree of the entries, beside a DOMAIN that
// is a changed set.
#include <optional>
#include <vector>

#include "checker/value/restriction.h"
#include "checker/value/search_tree.h"
#include "checker/value/value.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

Value::Rep* Value::Rep::MakeGrown(Value root, Value domain, std::int64_t age) {
  Rep* made = Make(kIndirectBlockCount);
  made->Push(Unset());
  made->Push(std::move(root));
  made->Push(Int(age));
  made->tree_shift = kGrown;
  made->count = static_cast<std::uint32_t>(domain.size());
  made->domain = std::move(domain);
  return made;
}

std::size_t Value::IndexInGrown(const Value& argument) const { return search_tree::IndexOf(search_root(), argument); }

Value Value::KeyInGrown(std::size_t index) const { return search_tree::At(search_root(), index).key; }

// A block is faster to read, so a function that has stopped growing becomes one again.
Value Value::GrownWithItem(std::size_t index, Value value) const {
  const Rep& self = rep();
  const std::int64_t age = self.items()[2].as_int() + 1;
  constexpr std::int64_t kEntriesPerChange = 32;  // copying so many costs what the search tree adds to a change
  if (age * kEntriesPerChange > std::int64_t{self.count}) return InOwnBlock().WithItem(index, std::move(value));
  const search_tree::Entry old = search_tree::At(search_root(), index);
  const std::uint64_t sum = self.is_hashed ? self.sum - TermOf(old.key, old.item) + TermOf(old.key, value) : 0;
  Rep* made = Rep::MakeGrown(search_tree::WithItem(search_root(), index, std::move(value)), self.domain, age);
  made->sum = sum;
  made->is_hashed = self.is_hashed;
  return {kind(), made};
}

namespace {

// Sorted distinct integers from 1 to n are exactly 1..n.
ValueKind KindOfGrown(const Value& root, std::size_t size) {
  const bool is_from_one = Same(search_tree::At(root, 0).key, Value::Int(1)) &&
                           Same(search_tree::At(root, size - 1).key, Value::Int(static_cast<std::int64_t>(size)));
  return is_from_one ? ValueKind::kSequence : ValueKind::kFunction;
}

}  // namespace

Value Value::WithoutEntry(const Value& key) const {
  const Value* const old = Apply(key);
  const Value root = search_tree::WithoutEntry(is_grown() ? search_root() : search_tree::Build(*this), key);
  const Rep& self = rep();
  Rep* made = Rep::MakeGrown(root, Domain().WithoutElement(key), 0);
  made->sum = self.is_hashed ? self.sum - TermOf(key, *old) : 0;
  made->is_hashed = self.is_hashed;
  return {KindOfGrown(root, size() - 1), made};
}

Value Value::WithEntry(const Value& key, Value value) const {
  const Rep& self = rep();
  const auto size_after = static_cast<std::int64_t>(size() + 1);
  if (is_sequence() && !is_grown() && Same(key, Int(size_after))) return Appended(value);
  const Value domain = Domain();
  // Only some sizes begin a search tree, so that a map which is also copied at times mostly stays a block.
  constexpr std::size_t kBeginEvery = 15;
  if (!is_grown() && (size() <= kBlockMax || size() % kBeginEvery != 0)) {
    bool is_found = false;
    const std::size_t at = domain.PlaceOf(key, &is_found);
    const std::span<const Value> old = items();
    ValueBuilder values(size() + 1);
    values.rep_->PushAll(old.first(at));
    values.Add(std::move(value));
    values.rep_->PushAll(old.subspan(at));
    return values.TakeFunction(domain.Spliced(kNowhere, &key, at));
  }
  const std::uint64_t sum = self.is_hashed ? self.sum + TermOf(key, value) : 0;
  const Value root =
      search_tree::WithEntry(is_grown() ? search_root() : search_tree::Build(*this), key, std::move(value));
  Rep* made = Rep::MakeGrown(root, domain.WithElement(key), 0);
  made->sum = sum;
  made->is_hashed = self.is_hashed;
  return {KindOfGrown(root, size() + 1), made};
}

std::optional<Value> RestrictByFewKeys(const Value& function, const Value& domain) {
  constexpr std::size_t kEntriesPerRemoval = 64;
  if (function.kind() != ValueKind::kFunction || domain.size() < Value::kBlockMax || domain.size() > function.size() ||
      (function.size() - domain.size()) * kEntriesPerRemoval > function.size())
    return std::nullopt;
  std::vector<Value> removed;
  bool is_subset = true;
  domain.ForEachDifference(function.Domain(), [&](const Value& key, bool is_new) {
    removed.push_back(key);
    return is_subset = !is_new;
  });
  if (!is_subset) return std::nullopt;
  Value rest = function;
  for (const Value& key : removed) rest = rest.WithoutEntry(key);
  return rest;
}

}  // namespace kelpie::eval
