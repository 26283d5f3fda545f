// Lets a loop over a large collection visit only the elements that a change concerns.
//
//   if (LoopRun::IsWorthIt(in, set, elements)) {
//     LoopRun run(in, {.id = forall}, elements, f);
//     if (run.pending().ForEach(in, f, holds)) run.Keep(Value::Bool(true));
//   }
//
// The body gives its old result for an old element unless something that it may read for that element has changed
// (loop_reads.h, affected_elements.h). So the pending elements are the new ones and the affected ones. The last run had
// no error, and the pending elements are visited in their order, so the first error is that of the whole loop.
// Source: the maintenance of views in databases; Gupta and Mumick, Maintenance of Materialized Views (1995).
//
// A loop remembers one run for each value of the variables that are bound around it. All loops together keep about two
// million items alive, and the largest run once for each loop; beyond that, the loop that holds most forgets its older
// runs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <unordered_map>
#include <vector>

#include "checker/eval/cache/interval_cache.h"
#include "checker/eval/cache/loop_reads.h"
#include "checker/eval/expr/loop_elements.h"

namespace kelpie::eval {

class LoopTable;  // loop_table.h

struct Loop {
  // In place of a binder: the loop asks whether each element is in the set `id`, or whether some value for each is; or
  // it is the work of the operator `id`, whose operator argument gets the element as its parameter `slot`.
  static constexpr std::uint32_t kMembership = UINT32_MAX;
  static constexpr std::uint32_t kMembershipOfItems = UINT32_MAX - 1;
  static constexpr std::uint32_t kOperator = UINT32_MAX - 2;
  static constexpr std::uint32_t kNoParameter = UINT32_MAX;
  // A node may have a loop for each kind of result.
  enum class Result : std::uint8_t { kOwn, kInclusion, kIndex, kImage, kSum, kWitnesses };

  NodeId id = kNoNode;       // a node with binders
  std::uint32_t binder = 0;  // the loop binds this variable, and its body all later ones
  std::uint32_t slot = 0;
  // The result does not depend on the elements themselves, so a loop over a queue may move along with the items.
  bool may_shift = false;
  NodeId at = kNoNode;  // the formula whose free variables tell runs apart, if it is not `id`
  Result result = Result::kOwn;
  const LoopBody* body = nullptr;  // in place of the node's own; it outlives the cache
};

// The tests by which an index groups the elements of a loop (element_index.h).
struct IndexPlan {
  std::vector<ElementTest> tests;  // empty: the loop has no index
  LoopBody body;
  // The tests up to the first that reads the element, if that one passes only where two functions differ.
  std::vector<ElementTest> tests_to_difference = {};
};

// How a loop finds the elements that matter to it (loop_selection.h).
struct LoopPlan {
  struct Alternative {
    std::vector<IndexPlan> stages;  // each has the tests of those before it, and indexes what they have selected
    std::vector<ElementTests::Branch> branches;
  };

  // The normal form and the witnesses cost time and memory, so only a loop with many long runs uses them.
  [[nodiscard]] bool is_slow() const { return long_run_count >= slow_from; }

  IndexPlan first_tests;
  std::vector<Alternative> alternatives;      // empty until the loop is slow
  std::optional<std::set<NodeId>> witnessed;  // the parts of the body that lead to an \E (witness_table.h)
  std::size_t long_run_count = 0;
  std::size_t slow_from = 0;
  std::size_t large_selection_count = 0;  // the runs for which the normal form has left many elements
};

// A key only chooses a run, so it leaves out what may grow or takes long to hash.
[[nodiscard]] std::uint64_t MixIntoKey(std::uint64_t key, const Value& value);

class LoopCache {
 public:
  using Place = std::tuple<const Compiled*, NodeId, std::uint32_t, std::uint32_t, NodeId>;

  [[nodiscard]] IntervalCache& intervals() { return intervals_; }
  // By the loop, its binder and slot, and the node that the plan begins at.
  [[nodiscard]] std::map<Place, IndexPlan>& plans() { return plans_; }
  [[nodiscard]] std::map<Place, LoopPlan>& loop_plans() { return loop_plans_; }
  // Where the value that a set is being asked for lies in the whole one. It tells the sequences of [S -> Seq(T)] apart.
  [[nodiscard]] std::uint64_t& path() { return path_; }

 private:
  friend class LoopRun;

  struct Entry {
    LoopElements elements;
    std::vector<Value> inputs;       // and then the operands
    std::vector<LoopElements> sets;  // of the selections
    Value result = Value::Unset();
    std::shared_ptr<LoopTable> table;
    std::optional<std::uint64_t> element_type;  // as in AffectedElements
    std::size_t depth = 0;                      // operators nested inside the body
    std::size_t held_count = 0;
  };
  struct Site {
    std::optional<LoopReads> reads;                                     // nothing: it cannot be cached
    std::vector<SlotId> outer_slots;                                    // the variables that are bound around the loop
    std::unordered_map<std::uint64_t, std::shared_ptr<Entry>> entries;  // by a hash of their values
    std::weak_ptr<Entry> newest;
    std::size_t held_count = 0;
    std::size_t back_off = 1;  // the runs that go without a table before another one is built
    std::size_t runs_without_table = 0;
    std::vector<NodeId> row_keys;  // these stand for the outer variables that only choose the set, as in log[owner[c]]
  };

  Site& SiteOf(Interpreter& in, const Loop& loop, const Value* f);
  // An inner loop asks for the same change once for each value of the outer variable.
  const std::optional<LoopElements::Change>& ChangeOf(const LoopElements& earlier, const LoopElements& now,
                                                      std::int64_t shift);
  void Insert(const Interpreter& in, Site& site, std::uint64_t key, Entry entry);
  void Erase(Site& site, std::uint64_t key);
  void ForgetOlderRuns();

  std::map<std::tuple<Place, Loop::Result, const LoopBody*, bool>, Site> sites_;
  std::map<Place, IndexPlan> plans_;
  std::size_t held_count_ = 0;
  std::size_t largest_count_ = 0;  // that one entry has held
  std::uint64_t path_ = 0;
  IntervalCache intervals_;
  LoopElements changed_from_;
  LoopElements changed_to_;
  std::optional<LoopElements::Change> change_;
  std::map<Place, LoopPlan> loop_plans_;
};

// One evaluation of a loop.
class LoopRun {
 public:
  [[nodiscard]] static bool IsWorthIt(const Interpreter& in, std::size_t element_count) {
    return element_count >= in.options().cached_loop_min && in.options().use_caches;
  }
  // `set` is the node that gave the elements. A constant set gains none, but along one behavior few of the entries that
  // are read for them change.
  [[nodiscard]] static bool IsWorthIt(const Interpreter& in, NodeId set, const LoopElements& elements) {
    return IsWorthIt(in, elements.size()) &&
           (IsFollowed(in) || (in.node(set).op != Opcode::kOnce && in.node(set).op != Opcode::kConstant));
  }
  // Whether the evaluator follows one behavior, so that tables and indexes pay. While reads are recorded they are off,
  // because the record must not depend on what is cached.
  [[nodiscard]] static bool IsFollowed(const Interpreter& in) {
    return in.options().follows_changes() && in.options().use_caches && in.now().reads == nullptr;
  }
  // The same for a loop whose work for each element is small.
  [[nodiscard]] static bool IsFollowed(const Interpreter& in, std::size_t element_count) {
    constexpr std::size_t kCheapFactor = 4;
    return element_count > kCheapFactor * (in.options().cached_loop_min - 1) && IsFollowed(in);
  }

  // The loop also asks each operand for the element: a set for membership, and a function for its entry.
  // Requires: the elements are listed, and outlive the run.
  LoopRun(Interpreter& in, const Loop& loop, const LoopElements& elements, Value* f,
          std::span<const Value> operands = {});

  // Whether this run continues an earlier one. Otherwise all elements are pending, and none of the following is valid.
  [[nodiscard]] bool goes_on() const { return earlier_ != nullptr; }
  [[nodiscard]] const LoopElements& pending() const { return goes_on() ? pending_ : now_.elements; }
  [[nodiscard]] const Value& earlier_result() const { return earlier_->result; }
  // The set of the earlier elements that are gone or pending.
  [[nodiscard]] const Value& removed() const { return removed_; }
  // The keys at which something has changed, whether or not they are elements.
  [[nodiscard]] std::span<const Value> changed_keys() const { return changed_keys_; }
  // What was subtracted from the earlier elements, because a queue has lost so many items.
  [[nodiscard]] std::int64_t shift() const { return shift_; }
  // Nothing that the loop reads is another object.
  [[nodiscard]] bool is_unchanged() const { return is_unchanged_; }

  // The table of the earlier run, which the caller may change. Null: there is none, and all elements are pending.
  [[nodiscard]] std::shared_ptr<LoopTable> TakeTable();
  // Whether the caller should build a table. A loop whose tables do not last gets one less and less often.
  [[nodiscard]] bool MayBuildTable();

  // Requires: the body has been evaluated without an error for all elements, in this run or in earlier ones.
  void Keep(Value result, std::shared_ptr<LoopTable> table = nullptr);
  // The next run starts over.
  void Forget() {
    site_.newest.reset();
    in_.loops().Erase(site_, key_);
  }

 private:
  void FindEarlier(const Loop& loop, Value* f, std::span<const Value> operands);
  [[nodiscard]] bool FindInputs(Value* f);
  [[nodiscard]] bool FindChange(const Loop& loop, const LoopCache::Entry& earlier, Value* f);
  [[nodiscard]] std::int64_t FindShift(const LoopCache::Entry& earlier) const;

  Interpreter& in_;
  OperatorCache::DepthScope depth_;
  LoopCache::Site& site_;
  bool is_cacheable_ = false;
  bool is_unchanged_ = false;
  std::uint64_t key_ = 0;
  LoopCache::Entry now_;
  std::shared_ptr<LoopCache::Entry> earlier_;
  LoopElements pending_;
  Value removed_;
  std::vector<Value> changed_keys_;
  std::int64_t shift_ = 0;
};

}  // namespace kelpie::eval
