#include "checker/eval/incremental/incremental_checker.h"

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "checker/eval/cache/element_index.h"
#include "checker/eval/expr/enumeration.h"
#include "checker/eval/expr/membership.h"
#include "checker/eval/formula_costs.h"
#include "checker/eval/incremental/change_finder.h"
#include "checker/eval/incremental/given_step.h"
#include "checker/eval/incremental/margins.h"
#include "checker/eval/interpreter.h"
#include "checker/value/function_changes.h"

namespace kelpie::eval {

namespace {

// Tests the body of a \A for all bindings that have some values.
class BindingWalk {
 public:
  BindingWalk(Interpreter& in, const Increment& increment, Value* f)
      : in_(in), increment_(increment), bounds_(increment.bounds), f_(f) {}

  bool Holds(const ChangedBinding& fixed) {
    fixed_ = &fixed;
    if (const std::optional<bool> holds = HoldsForSelected()) return *holds;
    return IsPlain() ? HoldsForOpen(0) : HoldsFrom(0);
  }

 private:
  static constexpr std::size_t kOpenMax = 8;
  struct Open {
    SlotId slot;
    const Value* set;
  };

  // Of \A a, b \in S : a.id = b.id => ..., with a value for one of the two: an index has the values of the other.
  // Nothing: another number of variables is open, or the index does not narrow them.
  std::optional<bool> HoldsForSelected() {
    if (bounds_.size() < 2 || fixed_->count + 1 != bounds_.size() || !LoopRun::IsFollowed(in_)) return std::nullopt;
    const auto open = std::ranges::find(bounds_, nullptr, [this](const auto& one) { return fixed_->Find(one.slot); });
    if (open == bounds_.end() || in_.node(open->set).is_described()) return std::nullopt;
    LoopElements elements;
    std::vector<Increment::Bound> lessened;  // b \in S \ {a} is decided once a has a value
    try {
      for (auto bound = bounds_.begin(); bound != bounds_.end(); ++bound) {
        if (bound == open) {
          elements = LoopElements(in_, open->set, f_);
          if (!LoopRun::IsWorthIt(in_, elements.size())) return std::nullopt;
          continue;
        }
        const ChangedBinding::Key* const key = fixed_->Find(bound->slot);
        const Node* const minus = bound > open ? AsSetWithoutFew(in_.code(), bound->set) : nullptr;
        const NodeId set = minus != nullptr ? minus->a : bound->set;
        if (key == nullptr || (bound > open && std::ranges::binary_search(in_.CapturedSlots(set), open->slot)))
          return std::nullopt;
        if (minus != nullptr) lessened.push_back(*bound);
        if (!Contains(in_, set, f_, key->value, bound->quantifier)) return true;
        f_[bound->slot] = key->value;
      }
    } catch (const EvalFailure&) {
      return std::nullopt;  // the walk meets the error if it gets that far
    }
    const std::size_t size = elements.size();
    SelectElements(in_, LoopOf(in_, open->quantifier, open->slot), elements, f_, increment_.body);
    if (elements.size() == size) return std::nullopt;
    return elements.ForEach(in_, f_, [&](const Value& element) {
      in_.CountAsked();
      f_[open->slot] = element;
      const auto is_left_out = [this](const Increment::Bound& bound) {
        return !Contains(in_, bound.set, f_, f_[bound.slot], bound.quantifier);
      };
      return std::ranges::any_of(lessened, is_left_out) || in_.Test(increment_.body, f_);
    });
  }

  // Sets that are there already, whatever is bound: then only what has no value yet is gone through.
  bool IsPlain() {
    open_count_ = 0;
    if (bounds_.size() > kOpenMax) return false;
    for (const Increment::Bound& bound : bounds_) {
      const Node& node = in_.node(bound.set);
      const bool is_leaf = node.op == Opcode::kConstant || node.op == Opcode::kOnce || node.op == Opcode::kVariable;
      const Value* const set = is_leaf ? in_.Leaf(node.op, node.a, f_) : nullptr;
      if (set == nullptr || !set->is_set()) return false;
      const ChangedBinding::Key* const key = fixed_->Find(bound.slot);
      if (key == nullptr) {
        if (LoopRun::IsFollowed(in_, set->size()) && IsWholeLoop(static_cast<std::size_t>(&bound - bounds_.data())))
          return false;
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
    if (index == open_count_) return in_.Test(increment_.body, f_);
    const Open& open = open_[index];
    const bool is_last = index + 1 == open_count_;
    // As in HasDecisive: a test that is the same for all values, and where it is false all hold.
    bool is_asked_first = is_last && open.slot == bounds_.back().slot && increment_.once != kNoNode;
    const CostScope cost(in_, increment_.root, open.set->size());
    for (const Value& element : open.set->items()) {
      in_.CountAsked();
      f_[open.slot] = element;
      if (std::exchange(is_asked_first, false) && !in_.Test(increment_.once, f_)) return true;
      if (!(is_last ? in_.Test(increment_.body, f_) : HoldsForOpen(index + 1))) return false;
    }
    return true;
  }

  // Does a quantifier over a computed or a large set begin here, of which no variable is given? It follows the change
  // by itself.
  [[nodiscard]] bool IsWholeLoop(std::size_t index) const {
    if (index == 0 || bounds_[index].quantifier == bounds_[index - 1].quantifier) return false;
    if (const Node& set = in_.node(bounds_[index].set); set.op == Opcode::kOnce || set.op == Opcode::kConstant) {
      const Value* const constant = in_.Leaf(set.op, set.a, f_);
      if (constant == nullptr || !LoopRun::IsFollowed(in_, constant->size())) return false;
    }
    return std::none_of(bounds_.begin() + static_cast<std::ptrdiff_t>(index), bounds_.end(),
                        [this](const Increment::Bound& bound) { return fixed_->Find(bound.slot) != nullptr; });
  }

  [[gnu::noinline]] bool HoldsFrom(std::size_t index) {
    if (index == bounds_.size()) return in_.Test(increment_.body, f_);
    const Increment::Bound& bound = bounds_[index];
    if (IsWholeLoop(index)) return in_.Test(bound.quantifier, f_);
    const ChangedBinding::Key* const key = fixed_->Find(bound.slot);
    NodeId once = index + 1 == bounds_.size() && key == nullptr ? increment_.once : kNoNode;
    bool is_decided = false;
    const auto go = [&](const Value& element) {
      if (is_decided) return true;
      in_.CountAsked();
      f_[bound.slot] = element;
      if (once != kNoNode && !in_.Test(std::exchange(once, kNoNode), f_)) return is_decided = true;
      return HoldsFrom(index + 1);
    };
    const Value* const place = in_.node(bound.set).is_place() ? in_.Place(bound.set, f_) : nullptr;
    if (key != nullptr) {
      const bool is_domain = place != nullptr && key->domain != nullptr && place->is_same_object(*key->domain);
      return (!is_domain && !Contains(in_, bound.set, f_, key->value, bound.quantifier)) || go(key->value);
    }
    const CostScope cost(in_, increment_.root, place != nullptr ? place->size() : CostScope::kUnlisted);
    if (place == nullptr || !place->is_set()) return ForEach(in_, bound.set, f_, go);
    const Value set = *place;  // a copy: what is evaluated may replace the place
    return std::all_of(set.items().begin(), set.items().end(), go);
  }

  Interpreter& in_;
  const Increment& increment_;
  const std::vector<Increment::Bound>& bounds_;
  Value* f_;
  const ChangedBinding* fixed_ = nullptr;
  std::array<Open, kOpenMax> open_;
  std::size_t open_count_ = 0;
};

// Of a set that says by itself what each item of a function is, among those of one DOMAIN; kNoNode: it is another set.
NodeId SetOfItem(const Code& code, const Node& set, std::size_t index) {
  switch (set.op) {
    case Opcode::kFunctionSet: return set.b;
    case Opcode::kSeqSet: return set.a;
    case Opcode::kRecordSet: return code.lists[set.list + index];
    default: return kNoNode;
  }
}

// The same of v \subseteq S. Requires: it held of `before`.
bool IsSubsetSince(Interpreter& in, NodeId set, Value* f, const Value& before, const Value& after, NodeId at) {
  bool is_subset = true;
  after.ForEachDifference(before, [&](const Value& element, bool is_in) {
    return is_subset = !is_in || Contains(in, set, f, element, at);
  });
  return is_subset;
}

// Is `after` in a set? Requires: `before` is, and the set reads no variable.
bool ContainsSince(Interpreter& in, NodeId set, Value* f, const Value& before, const Value& after, NodeId at) {
  if (before.is_same_object(after)) return true;
  const Node& node = in.node(DescriptionOf(in, set));
  if (node.op == Opcode::kPowerSet && before.is_set() && after.is_set())
    return IsSubsetSince(in, node.a, f, before, after, at);
  if (node.op == Opcode::kSeqSet && before.is_sequence() && after.is_sequence() && before.size() > 0) {
    const auto shift = static_cast<std::ptrdiff_t>(after.slice_offset() - before.slice_offset());
    return ForEachItemChange(before, after, shift, [&](const Value&, const Value*, const Value* item) {
      return item == nullptr || Contains(in, node.a, f, *item, at);
    });
  }
  if (SetOfItem(in.code(), node, 0) == kNoNode || !HaveOneDomain(before, after)) return Contains(in, set, f, after, at);
  if (LoopRun::IsFollowed(in) && !AreCheapToCompare(before, after)) {
    // Another table has taken its place. The loop goes on from the last such table that was edited, or that was not.
    const bool is_edited = after.is_grown() || !after.tree_parts().empty();
    return ContainsPart(in, set, f, after, is_edited ? 1 : 0, at);
  }
  bool is_in = true;
  after.ForEachChange(before, [&](std::size_t place) {
    const NodeId item_set = SetOfItem(in.code(), node, place);
    const Value& item = after.item(place);
    return is_in = item.is_scalar() ? Contains(in, item_set, f, item, at)
                                    : ContainsSince(in, item_set, f, before.item(place), item, at);
  });
  return is_in;
}

}  // namespace

Result<std::optional<std::size_t>> IncrementalChecker::FirstFalse(std::span<const ExprId> exprs, const State& state,
                                                                  const State* known) {
  Interpreter::Entry entry(in_);
  try {
    if (!in_.options().use_caches) known = nullptr;
    const bool is_walk = known != nullptr && IsLastJudged(*known);
    const std::uint64_t generation = known != nullptr ? in_.NewGeneration() : 0;
    const std::uint64_t changed = known != nullptr ? ChangedBits(*known, state) : 0;
    const Moves moves = is_walk ? margins_.Since(*known, state, changed) : Moves();
    const KnownPair pair{known != nullptr ? known->data() : nullptr, nullptr, generation, changed};
    in_.now().state = state.data();
    for (std::size_t i = 0; i < exprs.size(); ++i) {
      Compiled& compiled = in_.CompiledFor(exprs[i], Mode::kStep);
      if (known != nullptr && compiled.is_pure &&
          ((compiled.variables & changed) == 0 || (is_walk && margins_.MayLeaveOut(compiled, moves))))
        continue;
      Value* f = entry.Start(compiled);
      const bool holds =
          known != nullptr ? HoldsSince(compiled.increment, pair, f) : in_.Test(in_.code().units[0].body, f);
      if (!holds) return std::optional<std::size_t>(i);
    }
    if (known != nullptr) {
      if (is_walk) {
        KeepMargins(entry, exprs, *known, state, moves);
        ForEachVariable(changed, state.size(), [&](std::uint32_t slot) { last_judged_[slot] = state[slot]; });
      } else {
        margins_.Interrupt();
        CopyChanged(state, last_judged_);
      }
    }
    return std::optional<std::size_t>();
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

Result<bool> IncrementalChecker::HoldsSince(ExprId formula, const State& state, const State& next,
                                            const State& known_state, const State& known_next) {
  Interpreter::Entry entry(in_);
  try {
    Value* f = in_.BeginEvaluation(entry, formula, &state, &next);
    if (!in_.options().use_caches || in_.now().compiled->increment.form == Increment::Form::kWhole)
      return HoldsOfStep(in_, entry, formula, state, next);
    return HoldsSince(in_.now().compiled->increment, {known_state.data(), known_next.data(), in_.NewGeneration()}, f);
  } catch (EvalFailure& failure) {
    return std::move(failure.error);
  }
}

void IncrementalChecker::KeepMargins(Interpreter::Entry& entry, std::span<const ExprId> exprs, const State& known,
                                     const State& state, Moves moves) {
  if (margins_.Follow(known, state)) {
    for (Compiled* compiled : margins_.judged) compiled->comparisons.reset();
    margins_.judged.clear();
  }
  if (!margins_.is_wanted()) return;
  bool is_whole = !margins_.is_made() || moves.has_left;
  for (const ExprId expr : exprs) {
    Compiled& compiled = in_.CompiledFor(expr, Mode::kStep);
    if (compiled.comparisons != nullptr || !compiled.is_pure) continue;
    compiled.comparisons = std::make_unique<Comparisons>(FindComparisons(*compiled.code, margins_.IsMoving()));
    margins_.judged.push_back(&compiled);
    is_whole = true;
  }
  if (is_whole) margins_.Open(state);
  if (!margins_.is_made()) return;
  const KnownPair pair{known.data(), nullptr, 0};
  try {
    for (Compiled* compiled : margins_.judged) {
      for (const Comparison& comparison : compiled->comparisons->all) {
        if (!is_whole && (comparison.variables & moves.outside) == 0) continue;
        Value* f = entry.Start(*compiled);
        in_.now().state = state.data();
        if (is_whole || !FindChanges(comparison.reads, pair, f)) {
          NarrowFor(in_, margins_, comparison, 0, nullptr, f);
          continue;
        }
        for (const ChangedBinding& changed : found_.all()) NarrowFor(in_, margins_, comparison, 0, &changed, f);
      }
    }
  } catch (const EvalFailure&) {
    margins_.Interrupt();  // such as what is too large: whoever judges the predicate next may meet it
  }
}

bool IncrementalChecker::ForAllHoldsSince(const Increment& increment, const KnownPair& known, Value* f) {
  ChangeFinder finder(in_, known, f, found_, open_);
  if (LoopRun::IsFollowed(in_)) finder.SkipReplacedRows();
  if (increment.changed) {
    ThroughCount none;
    const std::uint32_t slot = increment.changed->slot;
    if (!finder.AddChanges(*increment.changed, none, in_.now().state[slot], in_.now().next[slot]))
      return in_.Test(increment.root, f);
  }
  if (!finder.AddAll(increment.reads, in_.now().compiled->through_counts.data())) return in_.Test(increment.root, f);
  BindingWalk walk(in_, increment, f);
  try {
    return std::ranges::all_of(found_.all(), [&](const ChangedBinding& one) { return walk.Holds(one); });
  } catch (const EvalFailure&) {
    if (WorkLimit::is_reached()) throw;
  }
  // A changed key may be of a type that the formula itself never compares with its set.
  return in_.Test(increment.root, f);
}

// Requires: the formula holds in `known`.
bool IncrementalChecker::HoldsSince(const Increment& increment, const KnownPair& known, Value* f) {
  if (increment.form == Increment::Form::kWhole) return in_.Test(increment.root, f);
  if (increment.form == Increment::Form::kForAll) return ForAllHoldsSince(increment, known, f);
  return IsTypedSince(increment, known, f);
}

// Into changes_.found: the bindings for which something is read in the present state that is not what it was. False: it
// may be all.
bool IncrementalChecker::FindChanges(std::span<const Increment::Read> reads, const KnownPair& known, Value* f) {
  ChangeFinder finder(in_, known, f, found_, open_);
  ThroughCount none;
  return std::all_of(reads.begin(), reads.end(), [&](const Increment::Read& read) {
    return finder.AddChanges(read, none, known.state[read.slot], in_.now().state[read.slot]);
  });
}

// Is it the state that FirstFalse judged last? A walk goes on from there.
bool IncrementalChecker::IsLastJudged(const State& state) const {
  const State& last = last_judged_;
  return !in_.options().counts_truths && std::equal(state.begin(), state.end(), last.begin(), last.end(),
                                                    [](const Value& a, const Value& b) { return a.is_same_object(b); });
}

// Of v \in [S -> T] and v \subseteq S. Requires: it holds in `known`.
bool IncrementalChecker::IsTypedSince(const Increment& increment, const KnownPair& known, Value* f) {
  const NodeId at = increment.root;
  const Node& root = in_.node(at);
  const std::uint32_t slot = in_.node(root.a).a;
  const Value& before = known.state[slot];
  const Value& after = in_.now().state[slot];
  if (before.is_same_object(after)) return true;
  if (increment.form == Increment::Form::kSubset)
    return before.is_set() && after.is_set() ? IsSubsetSince(in_, root.b, f, before, after, at) : in_.Test(at, f);
  return ContainsSince(in_, root.b, f, before, after, at);
}

}  // namespace kelpie::eval
