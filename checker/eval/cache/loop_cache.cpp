#include "checker/eval/cache/loop_cache.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "checker/eval/analysis/code_footprint.h"
#include "checker/eval/analysis/code_places.h"
#include "checker/eval/cache/affected_elements.h"
#include "checker/eval/cache/loop_selection.h"
#include "checker/eval/cache/witness_table.h"
#include "checker/eval/expr/set_operations.h"
#include "checker/eval/scoped_value.h"
#include "checker/value/type_signature.h"
#include "checker/value/value_order.h"

namespace kelpie::eval {

std::uint64_t MixIntoKey(std::uint64_t key, const Value& value) {
  constexpr std::size_t kItemsMax = 16;
  constexpr std::size_t kHashedItemsMax = 256;
  if (value.is_lazy() || value.is_unset()) return key;
  const bool is_small = value.is_scalar() || (value.size() <= kItemsMax && value.IsHashedWithin(kHashedItemsMax));
  return is_small ? MixHash(key, value.hash()) : key;
}

namespace {

LoopBody BodyOfOperator(const Code& code, const Loop& loop) {
  LoopBody body;
  program::ForEachChild(code, code.node(loop.id), [&](NodeId child) {
    const Node& lambda = code.node(child);
    if (lambda.op != Opcode::kLambda) return;
    body.parts.push_back(lambda.a);
    body.bound.insert(body.bound.end(), code.list(lambda).begin(), code.list(lambda).end());
    if (loop.slot < lambda.list_size) body.element = {code.list(lambda)[loop.slot]};
  });
  return body;
}

// Adds to `outer_slots` the variables that the node binds before the loop's own.
LoopBody BodyOfBinder(const Code& code, const Loop& loop, std::vector<SlotId>& outer_slots) {
  const std::span<const Binder> binders = code.bound(code.node(loop.id));
  LoopBody body{.element = SlotsOfElement(binders[loop.binder], loop.slot),
                .is_tuple = binders[loop.binder].is_tuple,
                .can_be_indexed = true,
                .rest = loop.id,
                .rest_binder = loop.binder,
                .rest_slot = loop.slot + 1,
                .keeps_witnesses = loop.result == Loop::Result::kWitnesses};
  for (std::size_t index = 0; index < binders.size(); ++index) {
    for (std::size_t slot = 0; slot < binders[index].slots.size(); ++slot) {
      const bool is_outer = std::pair(index, slot) < std::pair<std::size_t, std::size_t>(loop.binder, loop.slot);
      (is_outer ? outer_slots : body.bound).push_back(binders[index].slots[slot]);
    }
  }
  return body;
}

// The free variables of the set and of the tests. Those that only say which group is wanted share one index.
// So do all t in S \ {t}, because two such sets differ little.
std::vector<SlotId> OuterSlotsOfIndex(const Code& code, const Loop& loop) {
  CodeFootprint footprint(code);
  const NodeId set = code.bound(code.node(loop.id))[loop.binder].set;
  const Node* const minus = AsSetWithoutFew(code, set);
  footprint.Add(minus != nullptr ? minus->a : set);
  for (const NodeId part : loop.body->parts) footprint.Add(part);
  std::vector<SlotId> slots = footprint.FreeLocals();
  std::erase_if(slots, [&](SlotId slot) { return std::ranges::count(loop.body->bound, slot) > 0; });
  return slots;
}

// Visits each node once, and its children if `visit` returns true.
void ForEachNodeBelow(const Code& code, std::vector<NodeId> open, FunctionRef<bool(NodeId)> visit) {
  for (std::set<NodeId> seen; !open.empty();) {
    const NodeId id = open.back();
    open.pop_back();
    if (seen.insert(id).second && visit(id))
      program::ForEachChild(code, code.node(id), [&](NodeId child) { open.push_back(child); });
  }
}

// A loop over log[owner[c]] needs one run for each owner, and not one for each c. This returns such keys, and removes
// from `outer_slots` the variables that the loop reads only through them.
std::vector<NodeId> TakeRowKeys(const Code& code, const Loop& loop, std::vector<SlotId>& outer_slots) {
  const NodeId set = code.bound(code.node(loop.id))[loop.binder].set;
  std::set<NodeId> keys;
  std::set<SlotId> replaced;
  ForEachNodeBelow(code, {set}, [&](NodeId id) {
    if (code.node(id).op != Opcode::kApply) return true;
    const NodeId key = BehindNames(code, code.node(id).b);
    if (code.node(key).op != Opcode::kApply || !code.node(key).is_place()) return true;
    const CodeFootprint footprint(code, key);
    if (!footprint.is_clean() || footprint.ReadsOtherLocals({outer_slots.begin(), outer_slots.end()})) return true;
    keys.insert(key);
    for (const SlotId slot : footprint.FreeLocals()) replaced.insert(slot);
    return true;
  });
  if (replaced.empty()) return {};
  std::vector<NodeId> parts = loop.body != nullptr ? loop.body->parts : std::vector{loop.id};
  parts.push_back(set);
  ForEachNodeBelow(code, std::move(parts), [&](NodeId id) {
    if (code.node(id).op == Opcode::kLocal) replaced.erase(code.node(id).a);
    return !keys.contains(id);
  });
  if (std::erase_if(outer_slots, [&](SlotId slot) { return replaced.contains(slot); }) == 0) return {};
  return {keys.begin(), keys.end()};
}

}  // namespace

LoopCache::Site& LoopCache::SiteOf(Interpreter& in, const Loop& loop, const Value* f) {
  const bool is_followed = LoopRun::IsFollowed(in);
  const auto [place, is_new] = sites_.try_emplace(
      {{in.now().compiled, loop.id, loop.binder, loop.slot, loop.at}, loop.result, loop.body, is_followed});
  Site& site = place->second;
  if (!is_new) return site;
  const CodeFootprint footprint(in.code(), loop.at != kNoNode ? loop.at : loop.id);
  site.outer_slots = loop.body != nullptr ? OuterSlotsOfIndex(in.code(), loop) : footprint.FreeLocals();
  LoopBody body;
  if (loop.body != nullptr) {
    body = *loop.body;
  } else if (loop.binder == Loop::kOperator) {
    body = BodyOfOperator(in.code(), loop);
  } else if (loop.binder == Loop::kMembership || loop.binder == Loop::kMembershipOfItems) {
    body = {.asked = loop.id, .asks_for_element = loop.binder == Loop::kMembership};
  } else {
    body = BodyOfBinder(in.code(), loop, site.outer_slots);
  }
  if (is_followed && loop.binder < Loop::kOperator) site.row_keys = TakeRowKeys(in.code(), loop, site.outer_slots);
  site.reads = FindLoopReads(*in.now().compiled, body, f, is_followed);
  return site;
}

const std::optional<LoopElements::Change>& LoopCache::ChangeOf(const LoopElements& earlier, const LoopElements& now,
                                                               std::int64_t shift) {
  if (now.is_range() || !now.IsSameObject(changed_to_) || !earlier.IsSameObject(changed_from_)) {
    change_ = now.ChangeSince(earlier, shift);
    changed_from_ = earlier;
    changed_to_ = now;
  }
  return change_;
}

void LoopCache::Insert(const Interpreter& in, Site& site, std::uint64_t key, Entry entry) {
  constexpr std::size_t kHeldMax = std::size_t{1} << 21;
  constexpr std::size_t kItemsPerEntry = 8;
  constexpr std::size_t kItemsPerRow = 6;  // of a table
  // The entries of one state share its collections, so only the first of them counts these.
  const auto count = [&](const Value& value, const Value* of_newest) {
    if (of_newest == nullptr || !value.is_same_object(*of_newest)) entry.held_count += value.size();
  };
  const std::shared_ptr<const Entry> newest = site.newest.lock();
  entry.held_count = kItemsPerEntry + entry.inputs.size() + entry.result.size() +
                     (entry.table ? kItemsPerRow * entry.elements.size() : 0);
  count(entry.elements.value(), newest ? &newest->elements.value() : nullptr);
  for (std::size_t i = 0; i < entry.inputs.size(); ++i)
    count(entry.inputs[i], newest && i < newest->inputs.size() ? &newest->inputs[i] : nullptr);
  for (std::size_t i = 0; i < entry.sets.size(); ++i)
    count(entry.sets[i].value(), newest ? &newest->sets[i].value() : nullptr);
  largest_count_ = std::max(largest_count_, entry.held_count);
  if (held_count_ > std::min(in.CachedItemsMax(), kHeldMax) + sites_.size() * largest_count_) ForgetOlderRuns();
  std::shared_ptr<Entry>& place = site.entries[key];
  const std::size_t added_count = entry.held_count - (place ? place->held_count : 0);
  held_count_ += added_count;
  site.held_count += added_count;
  site.newest = place = std::make_shared<Entry>(std::move(entry));
}

// A loop inside an action with parameters leaves a run for each step. It must not displace the runs of other loops.
void LoopCache::ForgetOlderRuns() {
  Site& fullest = std::ranges::max_element(sites_, {}, [](const auto& one) { return one.second.held_count; })->second;
  const std::shared_ptr<Entry> newest = fullest.newest.lock();
  std::erase_if(fullest.entries, [&](const auto& one) { return one.second != newest; });
  held_count_ -= std::exchange(fullest.held_count, fullest.entries.empty() ? 0 : newest->held_count);
  held_count_ += fullest.held_count;
}

void LoopCache::Erase(Site& site, std::uint64_t key) {
  const auto erased = site.entries.extract(key);
  if (!erased) return;
  held_count_ -= erased.mapped()->held_count;
  site.held_count -= erased.mapped()->held_count;
}

LoopRun::LoopRun(Interpreter& in, const Loop& loop, const LoopElements& elements, Value* f,
                 std::span<const Value> operands)
    : in_(in), depth_(in.cache(), in.now().depth), site_(in.loops().SiteOf(in, loop, f)), now_{elements} {
  FindEarlier(loop, f, operands);
  // A filter never ends early.
  if (loop.result == Loop::Result::kOwn && loop.binder == 0 && in.node(loop.id).op == Opcode::kSetFilter)
    NoteVisits(in, loop, pending().size());
}

void LoopRun::FindEarlier(const Loop& loop, Value* f, std::span<const Value> operands) {
  is_cacheable_ = FindInputs(f);
  if (!is_cacheable_) return;
  now_.inputs.insert(now_.inputs.end(), operands.begin(), operands.end());
  key_ = in_.loops().path();
  for (const SlotId slot : site_.outer_slots) {
    // SubSeq(a, 1, i) = SubSeq(b, 1, i) goes on from the comparison for another i.
    const bool is_position = loop.result == Loop::Result::kInclusion && f[slot].is_int() &&
                             static_cast<std::size_t>(f[slot].as_int()) >= now_.elements.size();
    if (!is_position) key_ = MixIntoKey(key_, f[slot]);
  }
  for (const NodeId row_key : site_.row_keys) {
    if (const Value* const row = in_.Find(row_key, f)) key_ = MixIntoKey(key_, *row);
  }
  const auto found = site_.entries.find(key_);
  // An inner loop may replace the entry.
  std::shared_ptr<LoopCache::Entry> earlier = found != site_.entries.end() ? found->second : nullptr;
  // The operands of an operator may differ little although the parameters of the action are new.
  if (!earlier && loop.binder == Loop::kOperator && loop.result <= Loop::Result::kInclusion)
    earlier = site_.newest.lock();
  if (!earlier) return;
  if (in_.now().depth + earlier->depth >= in_.options().limits.depth_max || !FindChange(loop, *earlier, f)) return;
  in_.cache().NoteDepth(in_.now().depth + earlier->depth);
  earlier_ = std::move(earlier);
}

// Finding the inputs records every read that the body can make, so the record does not depend on what is cached. A rule
// is no input, because it may read any variable.
bool LoopRun::FindInputs(Value* f) {
  if (!site_.reads) return false;
  const LoopReads& reads = *site_.reads;
  for (const SlotId slot : reads.memo_slots) f[slot] = Value::Unset();
  now_.inputs.reserve(reads.inputs.size());
  try {
    for (const LoopReads::Input& input : reads.inputs) {
      const Value* const found = input.is_computed ? nullptr : in_.Find(input.node, f);
      if (found == nullptr && !input.is_computed) return false;
      if (now_.inputs.emplace_back(found != nullptr ? *found : in_.Eval(input.node, f)).is_lazy()) return false;
    }
    return std::ranges::all_of(reads.selections, [&](const LoopReads::Selection& selection) {
      return now_.sets.emplace_back(in_, selection.set, f).is_listed();
    });
  } catch (const EvalFailure&) {
    return false;  // the loop meets the error if it gets that far
  }
}

// The first sequence whose items the loop reads decides. Any shift is sound, because the items are then compared.
std::int64_t LoopRun::FindShift(const LoopCache::Entry& earlier) const {
  if (!site_.reads || site_.reads->reads_position || !now_.elements.is_range()) return 0;
  const auto item = std::ranges::find_if(site_.reads->uses, &LoopReads::Use::is_item);
  const std::size_t input = item != site_.reads->uses.end() ? item->input : site_.reads->inputs.size();
  if (input == now_.inputs.size() || !now_.inputs[input].is_sequence() || !earlier.inputs[input].is_sequence())
    return 0;
  return static_cast<std::int64_t>(now_.inputs[input].slice_offset() - earlier.inputs[input].slice_offset());
}

bool LoopRun::FindChange(const Loop& loop, const LoopCache::Entry& earlier, Value* f) {
  if (!site_.reads || now_.inputs.size() != earlier.inputs.size()) return false;
  const LoopElements& elements = now_.elements;
  const auto is_same = [](const Value& a, const Value& b) { return a.is_same_object(b); };
  const bool has_same_inputs = std::ranges::equal(now_.inputs, earlier.inputs, is_same) &&
                               std::ranges::equal(now_.sets, earlier.sets, &LoopElements::IsSameObject);
  if (!has_same_inputs && loop.may_shift) shift_ = FindShift(earlier);
  const std::optional<LoopElements::Change> change = in_.loops().ChangeOf(earlier.elements, elements, shift_);
  if (!change) return false;
  std::optional<std::uint64_t> element_type;
  if (earlier.element_type) element_type = CommonType(change->added, *earlier.element_type);
  if (!has_same_inputs) {
    const ScopedValue of_this_run(in_.loops().path(), key_);  // for the indexes of its elements
    AffectedElements affected(in_, loop, *site_.reads, elements, f, shift_);
    affected.element_type() = element_type;
    if (loop.result == WitnessTable::kResult)
      affected.set_witnesses(static_cast<const WitnessTable*>(earlier.table.get()));
    if (!affected.AddInputs(earlier.inputs, now_.inputs) || !affected.AddSelections(earlier.sets, now_.sets))
      return false;
    changed_keys_ = affected.TakeKeys();
    element_type = affected.element_type();
  }
  now_.element_type = element_type;
  is_unchanged_ = has_same_inputs && elements.IsSameObject(earlier.elements);
  std::vector<Value> affected;
  for (const Value& key : changed_keys_) {
    if (elements.Contains(key) && !change->added.Contains(key)) affected.push_back(key);
  }
  pending_ = LoopElements(change->added);
  removed_ = change->removed;
  if (affected.empty()) return true;
  const Value changed = Value::SetFromSorted(std::move(affected));
  pending_ = LoopElements(CombineComparable(Opcode::kUnion, change->added, changed));
  removed_ = CombineComparable(Opcode::kUnion, change->removed, changed);
  return true;
}

std::shared_ptr<LoopTable> LoopRun::TakeTable() {
  if (!earlier_ || !earlier_->table ||
      pending_.size() + removed_.size() > now_.elements.size() / 2 + AffectedElements::kAlwaysAllowed) {
    earlier_.reset();
    is_unchanged_ = false;
    shift_ = 0;
    return nullptr;
  }
  site_.back_off -= (site_.back_off + 7) / 8;
  return is_unchanged_ ? earlier_->table : std::move(earlier_->table);
}

bool LoopRun::MayBuildTable() {
  constexpr std::size_t kBackOffFactor = 8;
  Forget();
  if (!is_cacheable_ || site_.runs_without_table++ < site_.back_off) return false;
  site_.runs_without_table = 0;
  site_.back_off =
      std::min(2 * site_.back_off + 4, std::max(kBackOffFactor * in_.options().cached_loop_min, now_.elements.size()));
  return true;
}

void LoopRun::Keep(Value result, std::shared_ptr<LoopTable> table) {
  if (!is_cacheable_ || (is_unchanged_ && result.is_same_object(earlier_result()))) return;
  in_.loops().Insert(in_, site_, key_,
                     {now_.elements, std::move(now_.inputs), std::move(now_.sets), std::move(result), std::move(table),
                      now_.element_type, depth_.nested()});
}

}  // namespace kelpie::eval
