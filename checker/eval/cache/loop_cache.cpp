#include "checker/eval/cache/loop_cache.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/analysis/increment.h"
#include "checker/value/function_changes.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

namespace {

constexpr std::size_t kStaleMax = 64;  // with more changed entries, a filter starts over

// Do `depth` applications that succeeded on `earlier` give the same values on `now`?
bool Extends(const Value& now, const Value& earlier, std::size_t depth, const ExpressionShape& body) {
  if (now.is_same_object(earlier)) return true;
  if (depth == 0 || !now.is_function()) return AreOneValue(now, earlier);
  if (!earlier.is_function() || now.size() < earlier.size()) return false;
  // SubSeq counts as an application, but fails once a new key has made the sequence another function.
  if (now.kind() != earlier.kind() && std::ranges::count(body.tokens, static_cast<std::uint64_t>(Opcode::kSubSeq)) > 0)
    return false;
  bool extends = true;
  if (HaveOneDomain(earlier, now)) {
    now.ForEachChange(earlier,
                      [&](std::size_t i) { return extends = Extends(now.item(i), earlier.item(i), depth - 1, body); });
    return extends;
  }
  return ForEachEntryChange(earlier, now, [&](const Value&, const Value* was, const Value* is) {
    return was == nullptr || (is != nullptr && Extends(*is, *was, depth - 1, body));
  });
}

// Whether the loop is a filter that reads the input, a variable, only at its own element, as in {x \in S : v[x].f = n}.
bool IsReadAtElement(Interpreter& in, const Loop& loop, NodeId input) {
  const Node& filter = in.node(loop.id);
  const Node& variable = in.node(input);
  if (loop.binder == Loop::kMembership || filter.op != Opcode::kSetFilter) return false;
  if (variable.op != Opcode::kVariable && variable.op != Opcode::kNextVariable) return false;
  const Binder& binder = in.code().bound(filter)[0];
  if (binder.is_tuple) return false;
  const auto variable_count = static_cast<std::uint32_t>(in.spec().variables.size());
  const std::uint32_t slot = variable.a + (variable.op == Opcode::kNextVariable ? variable_count : 0);
  const Increment::Access at_element{.index = binder.slots[0]};
  const auto reads = FindReads(in.code(), filter.a, {binder.slots[0]}, variable_count);
  return reads && std::ranges::all_of(*reads, [&](const Increment::Read& read) {
           return read.slot != slot || (!read.place.empty() && read.place.front() == at_element);
         });
}

// A key only chooses an entry, so it leaves out what may grow or takes long to hash.
std::uint64_t MixIntoKey(std::uint64_t key, const Value& value) {
  constexpr std::size_t kItemsMax = 16;
  constexpr std::size_t kHashedItemsMax = 256;
  if (value.is_lazy() || value.is_unset()) return key;
  const bool is_small = value.is_scalar() || (value.size() <= kItemsMax && value.IsHashedWithin(kHashedItemsMax));
  return is_small ? MixHash(key, value.hash()) : key;
}

}  // namespace

LoopCache::Site& LoopCache::SiteOf(Interpreter& in, const Loop& loop, const Value* f) {
  const auto [place, is_new] = sites_.try_emplace({in.now().compiled, loop.id, loop.binder, loop.slot});
  Site& site = place->second;
  if (!is_new) return site;
  CodeFootprint footprint(in.code());
  footprint.Add(loop.id);
  site.outer_slots = footprint.FreeLocals();
  LoopBody body{.frame = f};
  if (loop.binder == Loop::kMembership) {
    body.parts = {loop.id};
  } else {
    const Node& node = in.node(loop.id);
    const std::span<const Binder> binders = in.code().bound(node);
    for (std::size_t index = 0; index < binders.size(); ++index) {
      const Binder& binder = binders[index];
      for (std::size_t slot = 0; slot < binder.slots.size(); ++slot) {
        const bool is_outer = std::pair(index, slot) < std::pair<std::size_t, std::size_t>(loop.binder, loop.slot);
        (is_outer ? site.outer_slots : body.bound).push_back(binder.slots[slot]);
      }
      const bool has_inner_slot =
          index > loop.binder || (index == loop.binder && !binder.is_tuple && loop.slot + 1 < binder.slots.size());
      if (!has_inner_slot) continue;
      if (binder.set == kNoNode) return site;
      body.parts.push_back(binder.set);
    }
    body.parts.push_back(node.a);
    if ((node.op == Opcode::kForAll || node.op == Opcode::kExists) && !binders[loop.binder].is_tuple)
      body.index = binders[loop.binder].slots[loop.slot];
  }
  site.body = FindShape(*in.now().compiled, body);
  return site;
}

const std::optional<LoopElements::Change>& LoopCache::ChangeOf(const LoopElements& earlier, const LoopElements& now) {
  if (!now.value().is_set() || !now.value().is_same_object(changed_to_) ||
      !earlier.value().is_same_object(changed_from_)) {
    change_ = now.ChangeSince(earlier);
    changed_from_ = earlier.value();
    changed_to_ = now.value();
  }
  return change_;
}

void LoopCache::Insert(Site& site, std::uint64_t key, Entry entry) {
  constexpr std::size_t kHeldMax = std::size_t{1} << 21;
  constexpr std::size_t kItemsPerEntry = 8;
  // The entries of one state share its collections, so only the first of them counts these.
  const auto count = [&](const Value& value, const Value* of_newest) {
    if (of_newest == nullptr || !value.is_same_object(*of_newest)) entry.held_count += value.size();
  };
  const Entry* const newest = site.newest;
  entry.held_count = kItemsPerEntry + entry.inputs.size() + entry.result.size();
  count(entry.elements.value(), newest != nullptr ? &newest->elements.value() : nullptr);
  for (std::size_t i = 0; i < entry.inputs.size(); ++i)
    count(entry.inputs[i], newest != nullptr ? &newest->inputs[i] : nullptr);
  largest_count_ = std::max(largest_count_, entry.held_count);
  if (held_count_ > kHeldMax + sites_.size() * largest_count_) {
    for (auto& [loop, one] : sites_) {
      one.entries.clear();
      one.newest = nullptr;
    }
    held_count_ = 0;
  }
  Entry& place = site.entries[key];
  held_count_ += entry.held_count - place.held_count;
  site.newest = &(place = std::move(entry));
}

LoopRun::LoopRun(Interpreter& in, const Loop& loop, const LoopElements& elements, Value* f)
    : in_(in),
      elements_(elements),
      depth_(in.cache(), in.now().depth),
      site_(in.loops().SiteOf(in, loop, f)),
      change_{elements} {
  is_cacheable_ = FindInputs(f);
  if (!is_cacheable_) return;
  for (const SlotId slot : site_.outer_slots) key_ = MixIntoKey(key_, f[slot]);
  // The sequences of [S -> Seq(T)] have no bound variable that tells them apart.
  if (elements.value().is_sequence() && !elements.value().is_grown()) key_ = MixIntoKey(key_, elements.value().item(0));
  const auto found = site_.entries.find(key_);
  if (found == site_.entries.end()) return;
  const LoopCache::Entry& earlier = found->second;
  if (in.now().depth + earlier.depth >= in.options().limits.depth_max) return;
  const Value& set = elements.value();
  const bool is_same_set = set.is_set() && set.is_same_object(earlier.elements.value());
  Value stale = Value::SetFromSorted({});  // the elements whose entries have changed
  for (std::size_t i = 0; i < site_.body->inputs.size(); ++i) {
    const Value& input = inputs_[i];
    if (Extends(input, earlier.inputs[i], site_.body->applied_counts[i], *site_.body)) continue;
    if (!is_same_set || !HaveOneDomain(earlier.inputs[i], input) || !IsReadAtElement(in, loop, site_.body->inputs[i]))
      return;
    input.ForEachChange(earlier.inputs[i], [&](std::size_t place) {
      if (const Value key = input.Key(place); set.Contains(key)) stale = stale.WithElement(key);
      return stale.size() <= kStaleMax;
    });
    if (stale.size() > kStaleMax) return;
  }
  const std::optional<std::int64_t> crossed = FirstCrossed(earlier);
  const bool is_range = elements.value().is_unset();
  if (!crossed || (*crossed != INT64_MAX && !is_range)) return;
  const std::optional<LoopElements::Change>& change = in.loops().ChangeOf(earlier.elements, elements);
  if (!change) return;
  change_ = stale.size() > 0 ? LoopElements::Change{LoopElements(stale), stale} : *change;
  if (*crossed != INT64_MAX) change_.added = elements.RangeFrom(*crossed, change_.added);
  earlier_result_ = earlier.result;
  in.cache().NoteDepth(in.now().depth + earlier.depth);
}

// Finding the inputs records every read that the body can make, so the record does not depend on what is cached. A rule
// is no input, because it may read any variable.
bool LoopRun::FindInputs(Value* f) {
  if (!site_.body) return false;
  inputs_.reserve(site_.body->inputs.size() + site_.body->thresholds.size());
  const auto add = [&](NodeId input) {
    const Value* value = in_.Find(input, f);
    if (value == nullptr || value->is_lazy()) return false;
    inputs_.push_back(*value);
    return true;
  };
  return std::ranges::all_of(site_.body->inputs, add) &&
         std::ranges::all_of(site_.body->thresholds, add, &ExpressionShape::Threshold::node);
}

std::optional<std::int64_t> LoopRun::FirstCrossed(const LoopCache::Entry& earlier) const {
  constexpr std::int64_t kThresholdMax = std::int64_t{1} << 62;
  const ExpressionShape& body = *site_.body;
  std::int64_t first = INT64_MAX;
  for (std::size_t i = 0; i < body.thresholds.size(); ++i) {
    Value was = earlier.inputs[body.inputs.size() + i];
    Value is = inputs_[body.inputs.size() + i];
    if (body.thresholds[i].is_domain) {
      if (HaveOneDomain(was, is)) continue;
      if (!was.is_sequence() || !is.is_sequence()) return std::nullopt;
      was = Value::Int(static_cast<std::int64_t>(was.size()));
      is = Value::Int(static_cast<std::int64_t>(is.size()));
    }
    if (AreOneValue(was, is)) continue;
    if (!was.is_int() || !is.is_int()) return std::nullopt;
    const std::int64_t least = std::min(was.as_int(), is.as_int());
    if (least < -kThresholdMax || least > kThresholdMax) return std::nullopt;
    first = std::min(first, least - body.offset_max);
  }
  return first;
}

void LoopRun::Keep(Value result) {
  if (is_cacheable_)
    in_.loops().Insert(site_, key_, {elements_, std::move(inputs_), std::move(result), depth_.nested()});
}

}  // namespace kelpie::eval
