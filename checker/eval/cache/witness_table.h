// Lets a slow \A depend only on the witnesses of the \E that make it true.
//
//   \A r \in replies : \E m \in asks : m.ballot >= r.ballot
//
// A new member of `asks` affects no reply, and a lost one affects the replies whose witness it was. The same holds for
// a changed entry f[m]. So the body is not evaluated for a candidate that has changed or arrived while the witness
// stands, and an error of that candidate is not met. Memory: about 200 bytes a witness.
#pragma once

#include <unordered_map>

#include "checker/eval/cache/loop_table.h"

namespace kelpie::eval {

class WitnessTable final : public LoopTable {
 public:
  static constexpr Loop::Result kResult = Loop::Result::kWitnesses;

  // The set of the elements for which some \E has this witness.
  [[nodiscard]] Value ElementsOf(const Value& witness) const;

 private:
  // `value` is the sequence of the element's witnesses, or FALSE.
  void Add(const Value& row, const Value& value) override;
  void Remove(const Value& row, const Value& value) override;
  bool Finish() override { return holds_; }

  std::unordered_map<Value, Value, ValueHash, ValueSame> elements_;
  bool holds_ = true;
};

// True: the loop is that of a \A, and its body holds for all elements. False: the caller has to run the loop.
// Requires: the elements are listed, and the loop binds the last variable of its node.
[[nodiscard]] bool HoldsByWitnesses(Interpreter& in, const Loop& loop, const LoopElements& elements, Value* f);

}  // namespace kelpie::eval
