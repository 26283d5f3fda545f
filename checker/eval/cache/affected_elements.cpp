#include "checker/eval/cache/affected_elements.h"

#include <algorithm>
#include <utility>

#include "checker/eval/cache/element_index.h"
#include "checker/eval/cache/witness_table.h"
#include "checker/eval/reading_order.h"
#include "checker/value/function_changes.h"
#include "checker/value/type_signature.h"

namespace kelpie::eval {

namespace {

// The member by which a test of membership decides whether it refuses a value. Unset: there is none.
Value SampleOf(const Value& collection) {
  if (collection.size() == 0) return Value::Unset();
  return collection.is_set() ? collection.SomeElement() : collection.Key(0);
}

// Whether a CHOOSE meets the common members of both sets in one order. That order changes with the number of members
// from the first one with a string on (reading_order.h).
bool HaveOneOrderOfChoice(const WordPlaces& words, const LoopElements& earlier, const LoopElements& now) {
  const auto is_sorted = [&](const LoopElements& set) {
    if (set.size() == 0 || set.is_range()) return true;
    const Value& least = set.value().Least();
    return (least.is_int() && set.value().Greatest().is_int()) ||
           (set.size() > kOrderedAsReadMax && IsOrderedAsRead(words, least));
  };
  return words.empty() || std::max(earlier.size(), now.size()) <= kOrderedAsReadMax ||
         (is_sorted(earlier) && is_sorted(now));
}

}  // namespace

bool AffectedElements::AddInputs(std::span<const Value> earlier, std::span<const Value> now) {
  inputs_ = now;
  for (std::size_t i = reads_.inputs.size(); i < now.size(); ++i) {
    const Use use{now[i].is_set() ? Use::Kind::kMember : Use::Kind::kEntry, {Key::Kind::kElement}};
    if (!Compare(use, 0, earlier[i], now[i])) return false;
  }
  return std::ranges::all_of(reads_.uses,
                             [&](const Use& use) { return Compare(use, 0, earlier[use.input], now[use.input]); });
}

std::vector<Value> AffectedElements::TakeKeys() {
  std::ranges::sort(keys_, ValueLess());
  keys_.erase(std::unique(keys_.begin(), keys_.end(), ValueSame()), keys_.end());
  return std::move(keys_);
}

bool AffectedElements::Compare(const Use& use, std::size_t depth, const Value& was, const Value& is) {
  const bool is_shifted = shift_ != 0 && use.is_item();
  if (is_shifted && !(was.is_sequence() && is.is_sequence())) return false;
  if (was.is_same_object(is) && !is_shifted) return true;
  const bool are_functions = was.is_function() && is.is_function();
  if (depth == use.way.size()) {
    if (use.kind >= Use::Kind::kLimit) return CompareLimits(use, was, is);
    if (use.kind == Use::Kind::kEntry && are_functions) return CompareEntries(use, was, is);
    const bool has_members = use.kind == Use::Kind::kKey ? are_functions : was.is_set() && is.is_set();
    if (has_members && (use.kind == Use::Kind::kKey || use.kind == Use::Kind::kMember))
      return CompareMembers(use, was, is);
  }
  if (depth == use.way.size() || !are_functions) return AreOneValue(was, is);
  if (reads_.observes_kinds && was.kind() != is.kind()) return false;
  const auto compare = [&](const Value& /*key*/, const Value* before, const Value* after) {
    if (before == nullptr) return after == nullptr || !reads_.observes_errors;
    return after != nullptr && Compare(use, depth + 1, *before, *after);
  };
  const Value& step = use.way[depth];
  return step.is_unset() ? ForEachEntryChange(was, is, compare) : compare(step, was.Apply(step), is.Apply(step));
}

bool AffectedElements::CompareEntries(const Use& use, const Value& was, const Value& is) {
  const auto add = [&](const Value& key, const Value* before, const Value* after) {
    if (before == nullptr && !reads_.observes_errors) return true;
    if (use.of_entry && before != nullptr && after != nullptr && IsSharedByMany(use.key, key))
      return Compare(*use.of_entry, 0, *before, *after);
    return use.offset == 0 ? AddKey(use.key, key) : key.is_int() && AddKeysAround(use, key.as_int(), key.as_int());
  };
  if (shift_ == 0 || !use.is_item()) return ForEachEntryChange(was, is, add);
  return in_.options().overlooked == EvalOptions::Overlooked::kShift || ForEachItemChange(was, is, shift_, add);
}

bool AffectedElements::CompareMembers(const Use& use, const Value& was, const Value& is) {
  const Value sample = SampleOf(is);
  const Value old_sample = SampleOf(was);
  const bool is_alike = sample.is_unset() || sample.is_same_object(old_sample) ||
                        (old_sample.is_scalar() && TypeSignature(sample) == TypeSignature(old_sample));
  if (!is_alike && !AreComparable(use.key, sample)) return false;
  const auto add = [&](const Value& member, bool is_new) {
    if (!is_new && in_.options().overlooked == EvalOptions::Overlooked::kLostMembers) return true;
    return (is_new ? use.is_required : IsFoundElsewhere(use, member)) || AddKey(use.key, member);
  };
  const auto keys_of = [](const Value& one) { return one.is_set() ? LoopElements(one) : LoopElements::KeysOf(one); };
  const LoopElements before = keys_of(was);
  const LoopElements after = keys_of(is);
  if (before.is_range() || after.is_range()) {
    const std::optional<LoopElements::Change> change = after.ChangeSince(before);
    return change && std::ranges::all_of(change->added.items(), [&](const Value& one) { return add(one, true); }) &&
           std::ranges::all_of(change->removed.items(), [&](const Value& one) { return add(one, false); });
  }
  bool goes_on = true;
  after.value().ForEachDifference(before.value(),
                                  [&](const Value& member, bool is_new) { return goes_on = add(member, is_new); });
  return goes_on;
}

bool AffectedElements::IsFoundElsewhere(const Use& use, const Value& member) const {
  const auto may_ask = [&](std::size_t input) {
    return inputs_[input].is_set() && MayBeAskedFor(inputs_[input], member);
  };
  return std::ranges::all_of(use.alternatives, may_ask) &&
         std::ranges::any_of(use.alternatives, [&](std::size_t input) { return inputs_[input].Contains(member); });
}

bool AffectedElements::CompareLimits(const Use& use, Value was, Value is) {
  if (use.kind == Use::Kind::kLength) {
    if (HaveOneDomain(was, is)) return true;
    if (!was.is_sequence() || !is.is_sequence() || was.size() == 0) return false;
    was = Value::Int(std::ssize(was));
    is = Value::Int(std::ssize(is));
  }
  if (AreOneValue(was, is)) return true;
  if (use.is_equality) return AreComparable(use.key, is) && AddKey(use.key, was) && AddKey(use.key, is);
  if (!was.is_int() || !is.is_int()) return false;
  const auto [least, greatest] = std::minmax({was.as_int(), is.as_int()});
  if (use.is_required && is.as_int() == (use.is_lower ? least : greatest)) return true;
  return AddKeysAround(use, least, greatest);
}

bool AffectedElements::AddKeysAround(const Use& use, std::int64_t least, std::int64_t greatest) {
  constexpr std::int64_t kLimitMax = std::int64_t{1} << 62;
  if (least < -kLimitMax || greatest > kLimitMax) return false;
  for (std::int64_t i = least - use.offset; i <= greatest + use.offset; ++i) {
    if (!AddKey(use.key, Value::Int(i))) return false;
  }
  return true;
}

bool AffectedElements::AddSelections(std::span<const LoopElements> earlier, std::span<const LoopElements> now) {
  try {
    for (std::size_t i = 0; i < now.size(); ++i) {
      if (now[i].IsSameObject(earlier[i])) continue;
      if (reads_.selections[i].is_choice && !HaveOneOrderOfChoice(in_.program().words_as_read, earlier[i], now[i]))
        return false;
      const std::optional<LoopElements::Change> change = now[i].ChangeSince(earlier[i]);
      const auto add = [&](const Value& member) { return AddMember(reads_.selections[i], earlier[i], member); };
      if (!change || !std::ranges::all_of(change->removed.items(), add) ||
          !std::ranges::all_of(change->added.items(), add))
        return false;
    }
    return true;
  } catch (const EvalFailure&) {
    return false;  // the loop meets the error if it gets that far
  }
}

// The index lacks the elements whose key has an error. They cannot reach the inner loop if the earlier set had a member
// that passes the tests, because the earlier run would then have met that error.
bool AffectedElements::AddMember(const LoopReads::Selection& selection, const LoopElements& earlier,
                                 const Value& member) {
  std::uint64_t types = 0;
  const Value key = KeyOfMember(selection, member, types);
  if (key.is_unset()) return true;
  Value passed = earlier.Contains(member) ? member : std::exchange(selection.last_passed, member);
  if (earlier.size() > 0 && (passed.is_unset() || !earlier.Contains(passed))) passed = earlier.SomeElement();
  std::uint64_t old_types = 0;
  const bool was_reached =
      earlier.size() > 0 && !KeyOfMember(selection, passed, old_types).is_unset() && old_types == types;
  return (was_reached || in_.options().overlooked == EvalOptions::Overlooked::kKeyErrors) &&
         AreComparable(selection.key, key) && AddKey(selection.key, key);
}

Value AffectedElements::KeyOfMember(const LoopReads::Selection& selection, const Value& member, std::uint64_t& types) {
  for (const SlotId slot : reads_.memo_slots) f_[slot] = Value::Unset();
  in_.Bind(*selection.binder, selection.slot, member, f_);
  const auto passes = [this](const ElementTest& test) { return in_.Test(test.node, f_) == test.truth; };
  if (!std::ranges::all_of(selection.tests, passes)) return Value::Unset();
  for (const NodeId key : selection.compared) types = MixHash(types, TypeSignature(in_.Finite(key, f_)));
  return in_.Finite(selection.key_of_member, f_);
}

bool AffectedElements::AreComparable(const Key& key, const Value& value) {
  if (key.kind == Key::Kind::kAny || !key.path.empty()) return false;
  if (key.kind == Key::Kind::kWitness) return true;  // it is taken from the set, and not sought in it
  if (key.kind == Key::Kind::kElement) {
    if (!element_type_)
      element_type_ = elements_.is_range() ? TypeSignature(Value::Int(0)) : CommonType(elements_.value());
    return AreOfOneType(*element_type_, TypeSignature(value));
  }
  const ElementIndex* const index = IndexOf(key);
  return index != nullptr && index->Select({&value, 1}).has_value() && index->Unkeyed().size() == 0;
}

bool AffectedElements::AddKey(const Key& key, const Value& changed) {
  if (key.kind == Key::Kind::kAny) return false;
  const Value* part = &changed;
  for (const Value& step : key.path) {
    part = part->is_function() ? part->Apply(step) : nullptr;
    if (part == nullptr) return true;  // no element has such a key
  }
  if (key.kind == Key::Kind::kElement) return Add(*part);
  const bool is_witness = key.kind == Key::Kind::kWitness;
  const ElementIndex* const index = is_witness ? nullptr : IndexOf(key);
  if (is_witness ? witnesses_ == nullptr : index == nullptr) return false;
  const Value found = is_witness ? witnesses_->ElementsOf(*part) : index->Select({part, 1}).value_or(index->Unkeyed());
  return ++change_count_ <= elements_.size() &&
         std::ranges::all_of(found.items(), [this](const Value& element) { return Add(element); });
}

bool AffectedElements::IsSharedByMany(const Key& key, const Value& value) {
  if (key.kind == Key::Kind::kWitness)
    return witnesses_ != nullptr && witnesses_->ElementsOf(value).size() > in_.options().cached_loop_min;
  const ElementIndex* const index = key.path.empty() ? IndexOf(key) : nullptr;
  const std::optional<Value> found = index != nullptr ? index->Select({&value, 1}) : std::nullopt;
  return found && found->size() > in_.options().cached_loop_min;
}

bool AffectedElements::Add(Value element) {
  keys_.push_back(std::move(element));
  return keys_.size() <= elements_.size() / 2 + kAlwaysAllowed;
}

const ElementIndex* AffectedElements::IndexOf(const Key& key) {
  const auto [place, is_new] = indexes_.try_emplace(key.node);
  if (is_new) place->second = IndexByKey(in_, loop_, key.node, reads_.memo_slots, elements_, f_);
  return place->second.get();
}

}  // namespace kelpie::eval
