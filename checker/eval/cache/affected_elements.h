// Finds the elements of a loop for which its body may read something else than in an earlier run.
//
//   AffectedElements affected(in, loop, reads, elements, f, 0);
//   if (affected.AddInputs(earlier_inputs, inputs)) keys = affected.TakeKeys();
//
// It compares each input with its earlier value along each use (loop_reads.h), and takes a changed key back to the
// elements: directly, or by an index of the keys that they compute. A function that is only applied may have gained
// entries, because the earlier run had no error and so read none of them.
// Cost: O(changes * log n) where the inputs were made from their earlier values.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "checker/eval/cache/loop_cache.h"

namespace kelpie::eval {

class ElementIndex;  // element_index.h
class WitnessTable;  // witness_table.h

class AffectedElements {
 public:
  static constexpr std::size_t kAlwaysAllowed = 8;  // affected elements, beside half of all

  // `shift`: as LoopRun::shift.
  AffectedElements(Interpreter& in, const Loop& loop, const LoopReads& reads, const LoopElements& elements, Value* f,
                   std::int64_t shift)
      : in_(in), loop_(loop), reads_(reads), elements_(elements), f_(f), shift_(shift) {}

  // False: any element may be affected, or about half of them are. Behind the inputs stand the operands of the loop.
  [[nodiscard]] bool AddInputs(std::span<const Value> earlier, std::span<const Value> now);
  [[nodiscard]] bool AddSelections(std::span<const LoopElements> earlier, std::span<const LoopElements> now);
  // The CommonType of the elements. It is found when it is first needed, unless the caller sets it.
  [[nodiscard]] std::optional<std::uint64_t>& element_type() { return element_type_; }
  // Those of the earlier run. May be null.
  void set_witnesses(const WitnessTable* witnesses) { witnesses_ = witnesses; }
  // Sorted and distinct. They include the affected elements, and maybe other values.
  [[nodiscard]] std::vector<Value> TakeKeys();

 private:
  using Key = LoopReads::Key;
  using Use = LoopReads::Use;

  // `depth`: the steps of the use's way that lead to these values.
  bool Compare(const Use& use, std::size_t depth, const Value& was, const Value& is);
  bool CompareEntries(const Use& use, const Value& was, const Value& is);
  bool CompareMembers(const Use& use, const Value& was, const Value& is);
  bool IsFoundElsewhere(const Use& use, const Value& member) const;
  bool CompareLimits(const Use& use, Value was, Value is);
  bool AddMember(const LoopReads::Selection& selection, const LoopElements& earlier, const Value& member);
  // Unset: the member does not pass the tests. It mixes the types of the other keys into `types`. Throws EvalFailure.
  Value KeyOfMember(const LoopReads::Selection& selection, const Value& member, std::uint64_t& types);
  // Whether the keys of all elements can be compared with a value.
  bool AreComparable(const Key& key, const Value& value);
  bool AddKeysAround(const Use& use, std::int64_t least, std::int64_t greatest);
  bool AddKey(const Key& key, const Value& changed);
  bool IsSharedByMany(const Key& key, const Value& value);
  bool Add(Value element);
  // Null: there is none at present.
  const ElementIndex* IndexOf(const Key& key);

  Interpreter& in_;
  const Loop& loop_;
  const LoopReads& reads_;
  const LoopElements& elements_;
  Value* f_;
  std::int64_t shift_;
  std::span<const Value> inputs_;  // their present values, during AddInputs
  std::optional<std::uint64_t> element_type_;
  std::vector<Value> keys_;
  std::size_t change_count_ = 0;
  std::map<NodeId, std::shared_ptr<const ElementIndex>> indexes_;
  const WitnessTable* witnesses_ = nullptr;
};

}  // namespace kelpie::eval
