// Lets a loop over a large collection visit only the elements that are new since its last run.
//
//   if (LoopRun::IsWorthIt(in, set, elements)) {
//     LoopRun run(in, {.id = forall}, elements, f);
//     if (run.pending().ForEach(in, f, holds)) run.Keep(Value::Bool(true));
//   }
//
// The body gives its old result for an old element if each of its inputs (expression_shape.h) is unchanged. An input
// that the body only applies, such as a log, may also have gained entries: the last run had no error, so it read none
// of them. So invariants, filters and images of a growing log, history or bag cost by what a step added.
// A quantifier over a range may also compare its variable with a value that has changed, such as the length of the log.
// It then visits the indices from the lesser of the old and the new value on.
//
// A loop remembers one run for each value of the variables that are bound around it. All loops together keep about two
// million items alive, and the largest run once for each loop; beyond that they forget everything.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <unordered_map>
#include <vector>

#include "checker/eval/cache/expression_shape.h"
#include "checker/eval/cache/interval_cache.h"
#include "checker/eval/expr/loop_elements.h"

namespace kelpie::eval {

struct Loop {
  // Of the loop that asks whether each element is in the set `id`.
  static constexpr std::uint32_t kMembership = UINT32_MAX;

  NodeId id = kNoNode;       // a node with binders
  std::uint32_t binder = 0;  // the loop binds this variable, and its body all later ones
  std::uint32_t slot = 0;
};

class LoopCache {
 public:
  [[nodiscard]] IntervalCache& intervals() { return intervals_; }

 private:
  friend class LoopRun;

  struct Entry {
    LoopElements elements;
    std::vector<Value> inputs;  // and then the thresholds
    Value result = Value::Unset();
    std::size_t depth = 0;  // operators nested inside the body
    std::size_t held_count = 0;
  };
  struct Site {
    std::optional<ExpressionShape> body;               // nothing: it cannot be cached
    std::vector<SlotId> outer_slots;                   // the variables that are bound around the loop
    std::unordered_map<std::uint64_t, Entry> entries;  // by a hash of their values
    const Entry* newest = nullptr;
  };

  Site& SiteOf(Interpreter& in, const Loop& loop, const Value* f);
  // An inner loop asks for the same change once for each value of the outer variable.
  const std::optional<LoopElements::Change>& ChangeOf(const LoopElements& earlier, const LoopElements& now);
  void Insert(Site& site, std::uint64_t key, Entry entry);

  std::map<std::tuple<const Compiled*, NodeId, std::uint32_t, std::uint32_t>, Site> sites_;
  std::size_t held_count_ = 0;
  std::size_t largest_count_ = 0;  // that one entry has held
  IntervalCache intervals_;
  Value changed_from_;
  Value changed_to_;
  std::optional<LoopElements::Change> change_;
};

// One evaluation of a loop.
class LoopRun {
 public:
  [[nodiscard]] static bool IsWorthIt(const Interpreter& in, std::size_t element_count) {
    return element_count >= in.options().cached_loop_min && in.options().use_caches;
  }
  // `set` is the node that gave the elements. A constant set never gains any.
  [[nodiscard]] static bool IsWorthIt(const Interpreter& in, NodeId set, const LoopElements& elements) {
    return IsWorthIt(in, elements.size()) && in.node(set).op != Opcode::kOnce && in.node(set).op != Opcode::kConstant;
  }
  // Requires: the elements are listed, and outlive the run.
  LoopRun(Interpreter& in, const Loop& loop, const LoopElements& elements, Value* f);

  // The result of the earlier run that this one continues. Unset: there is none, and all elements are pending.
  [[nodiscard]] const Value& earlier_result() const { return earlier_result_; }
  [[nodiscard]] const LoopElements& pending() const { return change_.added; }
  // As LoopElements::Change::removed.
  [[nodiscard]] const Value& removed() const { return change_.removed; }
  // Requires: the body has been evaluated without an error for all elements, in this run or in earlier ones.
  void Keep(Value result);

 private:
  [[nodiscard]] bool FindInputs(Value* f);
  // The least index for which a comparison with a threshold may have another result; INT64_MAX: none. Nothing: any may.
  [[nodiscard]] std::optional<std::int64_t> FirstCrossed(const LoopCache::Entry& earlier) const;

  Interpreter& in_;
  const LoopElements& elements_;
  OperatorCache::DepthScope depth_;
  LoopCache::Site& site_;
  bool is_cacheable_ = false;
  std::uint64_t key_ = 0;
  std::vector<Value> inputs_;
  Value earlier_result_ = Value::Unset();
  LoopElements::Change change_;
};

}  // namespace kelpie::eval
