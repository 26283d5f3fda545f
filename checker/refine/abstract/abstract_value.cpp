#include "checker/refine/abstract/abstract_value.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>

#include "checker/base/assert.h"

namespace kelpie::refine {

using eval::Value;

struct AbstractValue::Node {
  std::variant<Values, Range, Function, Members> form;
};

template <typename Form>
AbstractValue AbstractValue::Make(Form form) {
  AbstractValue made;
  made.node_ = std::make_shared<const Node>(Node{std::move(form)});
  return made;
}

template <typename Form>
const Form* AbstractValue::Get() const {
  return node_ ? std::get_if<Form>(&node_->form) : nullptr;
}

// --- construction

AbstractValue AbstractValue::None() {
  static const AbstractValue none = OneOf({});
  return none;
}

AbstractValue AbstractValue::Of(Value value) {
  return value.is_unset() || value.is_lazy() ? AbstractValue() : OneOf({std::move(value)});
}

AbstractValue AbstractValue::OneOf(Values values) { return Make(std::move(values)); }

AbstractValue AbstractValue::Between(Range range) {
  // A bound stays clear of the two numbers that mean none.
  range = {std::clamp(range.low, -kUnbounded, kUnbounded - 2), std::clamp(range.high, 2 - kUnbounded, kUnbounded)};
  if (range.low > range.high) return None();
  return range.low == range.high ? Of(Value::Int(range.low)) : Make(range);
}

AbstractValue AbstractValue::Like(Function function) {
  std::vector<std::pair<Value, Value>> known;
  for (const auto& [key, value] : function.entries) {
    if (value.is_none()) return value;
    if (function.is_whole && value.exact() != nullptr) known.emplace_back(key, *value.exact());
  }
  if (function.is_whole && known.size() == function.entries.size())
    return Of(Value::FunctionFromSorted(std::move(known)));
  return function.entries.empty() ? AbstractValue() : Make(std::move(function));
}

AbstractValue AbstractValue::SetAmong(const Members& members) {
  Members kept;
  for (const AbstractValue& member : members) {
    if (member.is_none() || std::ranges::any_of(kept, [&](const auto& one) { return one.Covers(member); })) continue;
    std::erase_if(kept, [&](const AbstractValue& one) { return member.Covers(one); });
    kept.push_back(member);
    if (kept.size() <= kMembersMax) continue;
    kept[1] = Join(kept[0], kept[1]);
    kept.erase(kept.begin());
  }
  return kept.empty() ? Of(Value::SetFromSorted({})) : Make(std::move(kept));
}

AbstractValue FunctionWith(const Value& key, const AbstractValue& value) {
  return AbstractValue::Like({.entries = {{key, value}}});
}

// --- views

const AbstractValue::Values* AbstractValue::listed() const { return Get<Values>(); }

const Value* AbstractValue::exact() const {
  return listed() != nullptr && listed()->size() == 1 ? &listed()->front() : nullptr;
}

std::optional<AbstractValue::Range> AbstractValue::AsRange() const {
  if (const auto* const range = Get<Range>()) return *range;
  const auto is_small = [](const Value& value) {
    return value.is_int() && value.as_int() > -kUnbounded / 2 && value.as_int() < kUnbounded / 2;
  };
  if (listed() == nullptr || is_none() || !std::ranges::all_of(*listed(), is_small)) return std::nullopt;
  return Range{listed()->front().as_int(), listed()->back().as_int()};
}

std::optional<AbstractValue::Function> AbstractValue::AsFunction() const {
  if (const auto* const function = Get<Function>()) return *function;
  const Value* const value = exact();
  if (value == nullptr || !value->is_function() || value->size() > kPartsMax) return std::nullopt;
  Function function{.entries = {}, .is_whole = true};
  for (std::size_t i = 0; i < value->size(); ++i) function.entries.emplace(value->Key(i), Of(value->item(i)));
  return function;
}

std::optional<AbstractValue::Members> AbstractValue::AsMembers() const {
  if (const auto* const members = Get<Members>()) return *members;
  if (listed() == nullptr) return std::nullopt;
  Members members;
  for (const Value& set : *listed()) {
    if (!set.is_set() || set.size() > kPartsMax) return std::nullopt;
    for (const Value& element : set.items()) members.push_back(Of(element));
  }
  return members;
}

// --- questions

bool AbstractValue::Contains(const Value& value) const {
  if (is_any()) return true;
  if (listed() != nullptr) return std::ranges::binary_search(*listed(), value, eval::ValueLess());
  if (const auto* const range = Get<Range>()) {
    if (!value.is_integer()) return false;
    if (!value.is_int()) return value.symbol().text()[0] == '-' ? range->low == -kUnbounded : range->high == kUnbounded;
    const std::int64_t number = std::clamp(value.as_int(), -kUnbounded, kUnbounded);
    return range->low <= number && number <= range->high;
  }
  if (const auto* const function = Get<Function>()) {
    return value.is_function() && (!function->is_whole || value.size() == function->entries.size()) &&
           std::ranges::all_of(function->entries, [&](const auto& entry) {
             const Value* const part = value.Apply(entry.first);
             return part != nullptr && entry.second.Contains(*part);
           });
  }
  return value.is_set() && std::ranges::all_of(value.items(), [&](const Value& element) {
           return std::ranges::any_of(*Get<Members>(), [&](const auto& member) { return member.Contains(element); });
         });
}

bool AbstractValue::Covers(const AbstractValue& other) const {
  if (is_any() || node_ == other.node_) return true;
  if (other.listed() != nullptr)
    return std::ranges::all_of(*other.listed(), [&](const Value& value) { return Contains(value); });
  if (other.is_any() || node_->form.index() != other.node_->form.index()) return false;
  if (const auto* const range = Get<Range>())
    return range->low <= other.Get<Range>()->low && other.Get<Range>()->high <= range->high;
  if (const auto* const function = Get<Function>()) {
    const Function& inner = *other.Get<Function>();
    if (function->is_whole && (!inner.is_whole || inner.entries.size() != function->entries.size())) return false;
    return std::ranges::all_of(function->entries, [&](const auto& entry) {
      const auto found = inner.entries.find(entry.first);
      return found != inner.entries.end() && entry.second.Covers(found->second);
    });
  }
  return std::ranges::all_of(*other.Get<Members>(), [&](const AbstractValue& inner) {
    return std::ranges::any_of(*Get<Members>(), [&](const AbstractValue& member) { return member.Covers(inner); });
  });
}

AbstractValue AbstractValue::Without(const Value& value) const {
  if (listed() != nullptr) {
    Values rest = *listed();
    std::erase_if(rest, [&](const Value& one) { return eval::Same(one, value); });
    return OneOf(std::move(rest));
  }
  const auto* const range = Get<Range>();
  if (range == nullptr || !Of(value).AsRange()) return *this;
  return Between(
      {range->low + (range->low == value.as_int() ? 1 : 0), range->high - (range->high == value.as_int() ? 1 : 0)});
}

AbstractValue AbstractValue::At(const AbstractValue& key) const {
  AbstractValue found = None();
  const auto* const function = Get<Function>();
  if (key.listed() == nullptr || (function == nullptr && listed() == nullptr)) return {};
  for (const Value& argument : *key.listed()) {
    if (function != nullptr) {
      const auto entry = function->entries.find(argument);
      found = Join(found, entry != function->entries.end() ? entry->second : AbstractValue());
      continue;
    }
    for (const Value& value : *listed()) {
      const Value* const part = value.is_function() ? value.Apply(argument) : nullptr;
      found = Join(found, part != nullptr ? Of(*part) : AbstractValue());
    }
  }
  return found;
}

// --- the lattice

AbstractValue AbstractValue::Unite(const AbstractValue& old, const AbstractValue& added, bool widens) {
  if (old.Covers(added)) return old;
  if (old.is_none() || (!widens && added.Covers(old))) return added;
  const std::optional<Function> function = old.AsFunction();
  if (const std::optional<Function> other = function ? added.AsFunction() : std::nullopt) {
    Function common;
    for (const auto& [key, value] : function->entries) {
      const auto found = other->entries.find(key);
      if (found != other->entries.end()) common.entries.emplace(key, Unite(value, found->second, widens));
    }
    common.is_whole = function->is_whole && other->is_whole &&
                      common.entries.size() == std::max(function->entries.size(), other->entries.size());
    return Like(std::move(common));
  }
  if (old.listed() != nullptr && added.listed() != nullptr) {
    Values both;
    std::ranges::set_union(*old.listed(), *added.listed(), std::back_inserter(both), eval::ValueLess());
    if (both.size() <= kListedMax) return OneOf(std::move(both));
  }
  if (const auto range = old.AsRange(), other = added.AsRange(); range && other) {
    const Range reach = widens ? Range() : *other;
    return Between(
        {other->low < range->low ? reach.low : range->low, other->high > range->high ? reach.high : range->high});
  }
  std::optional<Members> members = old.AsMembers();
  const std::optional<Members> more = added.AsMembers();
  if (!members || !more || (widens && old.listed() == nullptr)) return {};
  members->insert(members->end(), more->begin(), more->end());
  return SetAmong(*members);
}

AbstractValue Join(const AbstractValue& one, const AbstractValue& other) {
  return AbstractValue::Unite(one, other, false);
}

AbstractValue Widen(const AbstractValue& old, const AbstractValue& added) {
  return AbstractValue::Unite(old, added, true);
}

AbstractValue Meet(const AbstractValue& one, const AbstractValue& other) {
  if (other.Covers(one)) return one;
  if (one.Covers(other)) return other;
  if (one.listed() != nullptr) {
    AbstractValue::Values kept;
    std::ranges::copy_if(*one.listed(), std::back_inserter(kept),
                         [&](const Value& value) { return other.Contains(value); });
    return AbstractValue::OneOf(std::move(kept));
  }
  if (other.listed() != nullptr) return Meet(other, one);
  if (one.node_->form.index() != other.node_->form.index()) return AbstractValue::None();
  if (const auto range = one.AsRange(), second = other.AsRange(); range && second)
    return AbstractValue::Between({std::max(range->low, second->low), std::min(range->high, second->high)});
  std::optional<AbstractValue::Function> both = one.AsFunction();
  if (!both) return one;  // two sets
  const auto& added = *other.Get<AbstractValue::Function>();
  const std::size_t own_count = both->entries.size();
  for (const auto& [key, value] : added.entries) both->entries[key] = Meet(both->entries[key], value);
  const std::size_t count = both->entries.size();
  if ((both->is_whole && count > own_count) || (added.is_whole && count > added.entries.size()))
    return AbstractValue::None();
  both->is_whole = both->is_whole || added.is_whole;
  return AbstractValue::Like(std::move(*both));
}

void JoinInto(AbstractState& state, const AbstractState& other) {
  KELPIE_ASSERT(state.size() == other.size(), "both are states of one module");
  for (std::size_t slot = 0; slot < state.size(); ++slot) state[slot] = Join(state[slot], other[slot]);
}

}  // namespace kelpie::refine
