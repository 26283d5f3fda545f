// Finds the bindings of a \A, of a function or of a filter for which it reads something else than in a known state.
//
//   ChangeFinder finder(interpreter, known, f, found, open);
//   if (finder.AddAll(increment.reads, counts)) ...        // found.all(): values of some of the bound names, each
//
// Cost: O(what changed x the reads of it), and what operators in between cost for those keys. Threads: one.
#pragma once

#include <algorithm>
#include <optional>
#include <span>
#include <utility>

#include "checker/eval/incremental/changed_bindings.h"
#include "checker/eval/interpreter.h"

namespace kelpie::eval {

// A state, or the two of a step, of which a formula is known to hold.
struct KnownPair {
  const Value* state = nullptr;
  const Value* next = nullptr;
  std::uint64_t generation = 0;        // of `state`
  std::uint64_t changed = UINT64_MAX;  // variables that may be other objects now, as VariableBit has them
};

class ChangeFinder {
 public:
  // `open` is room to work in.
  ChangeFinder(Interpreter& in, const KnownPair& known, Value* f, ChangedBindings& found, ChangedBinding& open)
      : in_(in), known_(known), f_(f), found_(found), binding_(open) {
    found_.Clear();
  }

  // A large row that another table has replaced, as in [rows EXCEPT ![t] = table], then counts as changed as a whole.
  void SkipReplacedRows() { skips_replaced_rows_ = true; }

  // False: nothing can be said, or most of it changed, and going through all of it once is less.
  bool AddChanges(const Increment::Read& read, ThroughCount& through, const Value& before, const Value& after);

  // The same of all that is read; `through` has a count for each.
  bool AddAll(std::span<const Increment::Read> reads, ThroughCount* through) {
    for (const Increment::Read& read : reads) {
      ThroughCount& count = *through++;
      if ((read.variables & known_.changed) == 0) continue;
      if (read.derived != kNoNode) [[unlikely]] {
        if (!AddDerived(read, count)) return false;
        continue;
      }
      const auto [before, after] = VariableAt(read.slot);
      if (!after.is_same_object(before) && !AddChanges(read, count, before, after)) return false;
    }
    return true;
  }

 private:
  struct Variable {
    const Value& before;
    const Value& after;
  };
  // As Increment::Read::slot numbers them.
  [[nodiscard, gnu::always_inline]] Variable VariableAt(std::uint32_t number) const {
    const bool is_next = number >= variable_count_;
    const std::uint32_t slot = is_next ? number - variable_count_ : number;
    const Context& now = in_.now();
    return {(is_next ? known_.next : known_.state)[slot], (is_next ? now.next : now.state)[slot]};
  }

  bool AddDerived(const Increment::Read& read, ThroughCount& through);
  [[nodiscard, gnu::always_inline]] bool IsCovered() const {
    // By the first ones, or a step that changes many keys would cost their square. What is found twice is asked twice.
    constexpr std::size_t kComparedMax = 32;
    for (const ChangedBinding& one : found_.all().first(std::min(found_.all().size(), kComparedMax))) {
      if (one.Covers(binding_)) return true;
    }
    return false;
  }
  [[gnu::noinline]] bool Walk(const Value& before, const Value& after, std::size_t depth, double part);
  bool WalkEntry(const Value& key, const Value* domain, const Value* was, const Value* is, std::size_t depth,
                 double part);
  bool WalkOtherShape(std::size_t depth, double part);
  [[gnu::always_inline]] inline bool Note(double part);
  bool Keep(double part) { return IsCovered() || KeepNew(part); }
  bool KeepNew(double part);
  [[gnu::noinline]] bool IsAsItWas();
  [[gnu::noinline]] bool NoteMembers();
  [[gnu::noinline]] bool NoteSelected(const Value& before, const Value& after, double part);
  std::optional<std::pair<Value, Value>> ValuesThenAndNow(NodeId id);

  Interpreter& in_;
  const KnownPair& known_;
  Value* f_;
  ChangedBindings& found_;
  ChangedBinding& binding_;
  const std::uint32_t variable_count_ = static_cast<std::uint32_t>(in_.spec().variables.size());
  bool skips_replaced_rows_ = false;
  const Increment::Read* read_ = nullptr;
  ThroughCount* through_ = nullptr;
  std::pair<NodeId, SlotId> last_asked_{kNoNode, 0};  // a set, and whose element, that were looked at for all keys
  double share_ = 0;                                  // of all bindings, those found
};

}  // namespace kelpie::eval
