// Formulas that are looked at again by what changed since a state, or a step, in which they held: increment.h.
#include <algorithm>

#include "checker/eval/incremental/change_finder.h"

namespace kelpie::eval {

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
  ChangeFinder finder(*this, known, f, changes_.found, changes_.open, &changes_.steps);
  if (increment.changed) {
    ThroughCount none;
    const std::uint32_t slot = increment.changed->slot;
    if (!finder.AddChanges(*increment.changed, none, slot, now_.state[slot], now_.next[slot]))
      return Test(increment.root, f);
  }
  if (!finder.AddAll(increment.reads, now_.compiled->through_counts.data())) return Test(increment.root, f);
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
  ChangeFinder finder(*this, known, f, changes_.found, changes_.open, &changes_.steps);
  ThroughCount none;
  return std::all_of(reads.begin(), reads.end(), [&](const Increment::Read& read) {
    return finder.AddChanges(read, none, read.slot, known.state[read.slot], now_.state[read.slot]);
  });
}

// Is it the state that FirstFalse judged last? A walk goes on from there.
bool Machine::IsLastJudged(const State& state) const {
  const State& last = last_judged_.state;
  return !options_.counts_truths && std::equal(state.begin(), state.end(), last.begin(), last.end(),
                                               [](const Value& a, const Value& b) { return a.is_same_object(b); });
}

}  // namespace kelpie::eval
