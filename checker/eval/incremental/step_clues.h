// What a step says of whom it is about: the keys at which it changed functions, what came into sets or left them, and
// the scalars that it wrote or overwrote.
//
//   StepClues clues;  clues.Add(before, after);       // of each variable
//   for (const Value& scalar : clues.elements()) ...
//
// They are guesses at what an \E of an action binds; who uses one tests it. Cost of Add: O(what changed).
#pragma once

#include <cstddef>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::eval {

class StepClues {
 public:
  void Add(const Value& before, const Value& after);

  // Distinct, in the order of values.
  [[nodiscard]] const std::vector<Value>& elements();
  // For \E s \in SUBSET S. Of each variable, and each depth in it: the keys, what came, what left, and both of these.
  [[nodiscard]] const std::vector<Value>& sets();

 private:
  enum Group : std::size_t { kKeys, kCame, kLeft, kBoth, kGroupCount };
  static constexpr std::size_t kDepthMax = 4;

  void Compare(const Value& before, const Value& after, std::size_t depth);
  void AddTo(Group group, std::size_t depth, const Value& element);
  void AddWithParts(const Value& value, std::size_t depth);

  std::vector<Value> elements_;
  bool is_sorted_ = true;
  std::vector<std::vector<Value>> groups_;  // of the variables so far, kDepthMax * kGroupCount each
  std::vector<Value> sets_;
};

}  // namespace kelpie::eval
