// Formulas that are looked at again by what changed since a state, or a step, in which they held: increment.h.
#include <algorithm>

#include "checker/eval/function_changes.h"
#include "checker/eval/scopes.h"

namespace kelpie::eval {

// Finds the bindings of a \A for which it reads something else than in the known state.
class Machine::ChangeFinder {
 public:
  // Into the machine's changes_.found.
  ChangeFinder(Machine& machine, const KnownPair& known, Value* f)
      : machine_(machine), known_(known), f_(f), found_(machine.changes_.found), binding_(machine.changes_.open) {
    found_.Clear();
  }

  // False: nothing can be said, or most of it changed, and going through all of it once is less.
  bool Add(const Increment::Read& read, ThroughCount& through, std::uint32_t slot, const Value& before,
           const Value& after) {
    read_ = &read;
    through_ = &through;
    binding_.count = 0;
    const std::vector<ChangedPlace>* const places =
        read.place.empty() || before.is_same_object(after) ? nullptr : machine_.changes_.steps.Of(slot, before, after);
    if (places == nullptr) return Walk(before, after, 0, 1);
    for (const ChangedPlace& place : *places) {
      if (IsRead(place) && !AddAt(place)) return false;
    }
    return true;
  }

 private:
  // Is it a place that is read, within one, or on the way there?
  [[nodiscard]] bool IsRead(const ChangedPlace& place) const {
    for (std::size_t i = std::min(read_->place.size(), place.depth); i-- > 0;) {
      const Increment::Access& access = read_->place[i];
      if (access.is_literal && !place.steps[i].IsAt(machine_.literals_[access.index])) return false;
    }
    return true;
  }

  [[gnu::noinline]] bool AddAt(const ChangedPlace& place) {
    binding_.count = 0;
    double binding_count = 1;
    const std::size_t depth = std::min(read_->place.size(), place.depth);
    for (std::size_t i = 0; i < depth; ++i) {
      const Increment::Access& access = read_->place[i];
      if (access.is_literal) continue;
      const Value& function = *place.steps[i].after;
      binding_.keys[binding_.count++] = {access.index, function.is_sequence() ? nullptr : &function.domain_ref(),
                                         place.steps[i].key()};
      binding_count *= static_cast<double>(function.size());
    }
    if (IsCovered()) return true;
    const double part = 1 / binding_count;
    return depth == read_->place.size() ? Note(part) : Walk(*place.before, *place.after, depth, part);
  }

  [[nodiscard]] bool IsCovered() const {
    for (const ChangedBinding& one : found_.all()) {
      if (one.Covers(binding_)) return true;
    }
    return false;
  }

  // `part`: of all bindings, those that have the keys that lead here.
  [[gnu::noinline]] bool Walk(const Value& before, const Value& after, std::size_t depth, double part) {
    if (before.is_same_object(after)) return true;
    if (depth == read_->place.size()) return Note(part);
    const Increment::Access& access = read_->place[depth];
    if (access.is_literal) {
      const Value& key = machine_.literals_[access.index];
      const Value* was = before.is_function() ? before.Apply(key) : nullptr;
      const Value* is = after.is_function() ? after.Apply(key) : nullptr;
      return was != nullptr && is != nullptr && Walk(*was, *is, depth + 1, part);
    }
    if (!HaveOneDomain(before, after)) return WalkEntries(before, after, depth, part);
    const Value* const domain = after.is_sequence() ? nullptr : &after.domain_ref();
    const double part_below = part / static_cast<double>(after.size());
    bool goes_on = true;
    after.ForEachChange(before, [&](std::size_t place) {
      binding_.keys[binding_.count++] = {access.index, domain, after.Key(place)};
      goes_on = Walk(before.item(place), after.item(place), depth + 1, part_below);
      --binding_.count;
      return goes_on;
    });
    return goes_on;
  }

  // Of functions that differ in their DOMAINs, too.
  bool WalkEntries(const Value& before, const Value& after, std::size_t depth, double part) {
    if (before.kind() != ValueKind::kFunction || after.kind() != ValueKind::kFunction) return false;
    const double part_below = part / static_cast<double>(std::max(before.size(), after.size()));
    const SlotId slot = read_->place[depth].index;
    return ForEachEntryChange(before, after, [&](const Value& key, const Value* was, const Value* is) {
      binding_.keys[binding_.count++] = {slot, is != nullptr ? &after.domain_ref() : nullptr, key};
      const bool is_in_both = was != nullptr && is != nullptr;
      const bool goes_on = is_in_both ? Walk(*was, *is, depth + 1, part_below) : Keep(part_below);
      --binding_.count;
      return goes_on;
    });
  }

  bool Note(double part) {
    if (read_->member) return NoteMembers();
    if (read_->through != kNoNode) {
      const bool is_asked = through_->is_worth_asking();
      ++through_->asked;
      if (is_asked && IsAsItWas()) {
        ++through_->unchanged;
        return true;
      }
    }
    return Keep(part);
  }

  bool Keep(double part) {
    if (IsCovered()) return true;
    share_ += part;
    if (share_ > 0.5) return false;
    found_.Add(binding_);
    return true;
  }

  // The operator in between does not let the change through: its value for these keys is what it was.
  [[gnu::noinline]] bool IsAsItWas() {
    const auto values = ValuesThrough();
    return values && Same(values->first, values->second);
  }

  // What is in one of the two sets only, or where the two functions differ. False: they are neither, or differ in too
  // much.
  [[gnu::noinline]] bool NoteMembers() {
    constexpr std::size_t kChangesMax = 64;
    // A set made of several variables is looked at once for each element that is asked for.
    const std::pair asked(read_->through, *read_->member);
    if (binding_.count == 0 && std::exchange(last_asked_, asked) == asked) return true;
    const auto values = ValuesThrough();
    if (!values) return false;
    const Value& was = values->first;
    const Value& is = values->second;
    const std::size_t found_max = found_.all().size() + kChangesMax;
    const auto note = [&](const Value& element) {
      ChangedBinding& found = found_.Add(binding_);
      found.keys[found.count++] = {*read_->member, nullptr, element};
      return found_.all().size() <= found_max;
    };
    bool goes_on = true;
    if (HaveOneDomain(was, is)) {
      is.ForEachChange(was, [&](std::size_t place) { return goes_on = note(is.Key(place)); });
      return goes_on;
    }
    if (!was.is_set() || !is.is_set()) return false;
    is.ForEachDifference(was, [&](const Value& element, bool) { return goes_on = note(element); });
    return goes_on;
  }

  // What stands between the read and the formula, for these keys: in the known state, and now. Nothing: it has no
  // value.
  std::optional<std::pair<Value, Value>> ValuesThrough() {
    struct Restore {
      Context& now;
      const Value* state;
      Value* next;
      std::uint64_t generation;
      void Do() const {
        now.state = state;
        now.next = next;
        now.generation = generation;
      }
      ~Restore() { Do(); }
    };
    for (std::size_t i = 0; i < binding_.count; ++i) f_[binding_.keys[i].slot] = binding_.keys[i].value;
    Context& now = machine_.now_;
    const Restore restore{now, now.state, now.next, now.generation};
    try {
      const Value is = machine_.Eval(read_->through, f_);
      now.state = known_.state;
      now.next = const_cast<Value*>(known_.next);  // only read, as in BeginEvaluation
      now.generation = known_.generation;
      const Value was = machine_.Eval(read_->through, f_);
      if (was.is_lazy() || is.is_lazy()) return std::nullopt;
      return std::pair(was, is);
    } catch (const EvalFailure&) {
      return std::nullopt;  // met again where the formula asks for it
    }
  }

  Machine& machine_;
  const KnownPair& known_;
  Value* f_;
  ChangedBindings& found_;
  ChangedBinding& binding_;
  const Increment::Read* read_ = nullptr;
  ThroughCount* through_ = nullptr;
  std::pair<NodeId, SlotId> last_asked_{kNoNode, 0};  // a set, and whose element, that were looked at for all keys
  double share_ = 0;                                  // of all bindings, those found
};

// Tests the body of a \A for all bindings that have some values.
class Machine::BindingWalk {
 public:
  BindingWalk(Machine& machine, const Increment& increment, Value* f)
      : machine_(machine), increment_(increment), bounds_(increment.bounds), f_(f) {}

  bool Holds(const ChangedBinding& fixed) {
    fixed_ = &fixed;
    return IsPlain() ? HoldsForOpen(0) : HoldsFrom(0);
  }

 private:
  static constexpr std::size_t kOpenMax = 8;
  struct Open {
    SlotId slot;
    const Value* set;
  };

  // Sets that are there already, whatever is bound: then only what has no value yet is gone through.
  bool IsPlain() {
    open_count_ = 0;
    if (bounds_.size() > kOpenMax) return false;
    for (const Increment::Bound& bound : bounds_) {
      const Node& node = machine_.nodes_[bound.set];
      const bool is_leaf = node.op == Opcode::kConstant || node.op == Opcode::kOnce || node.op == Opcode::kVariable;
      const Value* const set = is_leaf ? machine_.Leaf(node.op, node.a, f_) : nullptr;
      if (set == nullptr || !set->is_set()) return false;
      const ChangedBinding::Key* const key = fixed_->Find(bound.slot);
      if (key == nullptr) {
        open_[open_count_++] = {bound.slot, set};
      } else if (key->domain != nullptr && set->is_same_object(*key->domain)) {
        f_[bound.slot] = key->value;
      } else {
        return false;
      }
    }
    return true;
  }

  bool HoldsForOpen(std::size_t index) {
    if (index == open_count_) return machine_.TestWhole(increment_.body, f_);
    const Open& open = open_[index];
    const bool is_last = index + 1 == open_count_;
    // As in HasDecisive: a test that is the same for all values, and where it is false all hold.
    bool is_asked_first = is_last && open.slot == bounds_.back().slot && increment_.once != kNoNode;
    for (const Value& element : open.set->items()) {
      ++machine_.asked_count_;
      f_[open.slot] = element;
      if (std::exchange(is_asked_first, false) && !machine_.TestWhole(increment_.once, f_)) return true;
      if (!(is_last ? machine_.TestWhole(increment_.body, f_) : HoldsForOpen(index + 1))) return false;
    }
    return true;
  }

  [[gnu::noinline]] bool HoldsFrom(std::size_t index) {
    if (index == bounds_.size()) return machine_.TestWhole(increment_.body, f_);
    const Increment::Bound& bound = bounds_[index];
    const ChangedBinding::Key* const key = fixed_->Find(bound.slot);
    NodeId once = index + 1 == bounds_.size() && key == nullptr ? increment_.once : kNoNode;
    bool is_decided = false;
    const auto go = [&](const Value& element) {
      if (is_decided) return true;
      ++machine_.asked_count_;
      f_[bound.slot] = element;
      if (once != kNoNode && !machine_.Test(std::exchange(once, kNoNode), f_)) return is_decided = true;
      return HoldsFrom(index + 1);
    };
    const Value* const place = machine_.nodes_[bound.set].is_place() ? machine_.Place(bound.set, f_) : nullptr;
    if (key != nullptr) {
      const bool is_domain = place != nullptr && key->domain != nullptr && place->is_same_object(*key->domain);
      return (!is_domain && !machine_.Contains(bound.set, f_, key->value, bound.quantifier)) || go(key->value);
    }
    if (place == nullptr || !place->is_set()) return machine_.ForEach(bound.set, f_, go);
    const Value set = *place;  // a copy: what is evaluated may replace the place
    return std::all_of(set.items().begin(), set.items().end(), go);
  }

  Machine& machine_;
  const Increment& increment_;
  const std::vector<Increment::Bound>& bounds_;
  Value* f_;
  const ChangedBinding* fixed_ = nullptr;
  std::array<Open, kOpenMax> open_;
  std::size_t open_count_ = 0;
};

bool Machine::ForAllHoldsSince(const Increment& increment, const KnownPair& known, Value* f) {
  ChangeFinder finder(*this, known, f);
  if (increment.changed) {
    ThroughCount none;
    const std::uint32_t slot = increment.changed->slot;
    if (!finder.Add(*increment.changed, none, slot, now_.state[slot], now_.next[slot])) return Test(increment.root, f);
  }
  const auto variable_count = static_cast<std::uint32_t>(spec_.variables.size());
  ThroughCount* through = now_.compiled->through_counts.data();
  for (const Increment::Read& read : increment.reads) {
    const bool is_next = read.slot >= variable_count;
    const std::uint32_t slot = is_next ? read.slot - variable_count : read.slot;
    const Value& before = (is_next ? known.next : known.state)[slot];
    const Value& after = (is_next ? now_.next : now_.state)[slot];
    if (!after.is_same_object(before) && !finder.Add(read, *through, slot, before, after))
      return Test(increment.root, f);
    ++through;
  }
  BindingWalk walk(*this, increment, f);
  for (const ChangedBinding& one : changes_.found.all()) {
    if (!walk.Holds(one)) return false;
  }
  return true;
}

// Requires: the formula holds in `known`.
bool Machine::HoldsSince(const Increment& increment, const KnownPair& known, Value* f) {
  if (increment.form == Increment::Form::kWhole) return Test(increment.root, f);
  if (increment.form == Increment::Form::kForAll) return ForAllHoldsSince(increment, known, f);
  return IsTypedSince(increment, known, f);
}

// Into changes_.found: the bindings for which something is read in the present state that is not what it was. False: it
// may be all.
bool Machine::FindChanges(std::span<const Increment::Read> reads, const KnownPair& known, Value* f) {
  ChangeFinder finder(*this, known, f);
  ThroughCount none;
  return std::all_of(reads.begin(), reads.end(), [&](const Increment::Read& read) {
    return finder.Add(read, none, read.slot, known.state[read.slot], now_.state[read.slot]);
  });
}

// Is it the state that FirstFalse judged last? A walk goes on from there.
bool Machine::IsLastJudged(const State& state) const {
  const State& last = last_judged_.state;
  return !options_.counts_truths && std::equal(state.begin(), state.end(), last.begin(), last.end(),
                                               [](const Value& a, const Value& b) { return a.is_same_object(b); });
}

}  // namespace kelpie::eval
