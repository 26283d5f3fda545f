// The elements of sequences that grow: {s[i] : i \in 1..Len(s)}, however its operator is called.
//
//   SequenceElements memory;
//   std::optional<Value> set = memory.Of(sequence);       // nothing: some cannot be compared with one another
//
// A log or a history is looked through after each step that adds to it. What it was before is known by its length and
// its last item, so that only what was appended is put into the set.
// Memory: kEntries sequences and sets; what falls on one place replaces the other. Cost: of a sequence that was met
// before, or was appended to by Value::Appended, O(log n), and O(n) copies of handles for each item that is new; else
// O(n log n). Threads: one.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "checker/value/value.h"

namespace kelpie::eval {

class SequenceElements {
 public:
  // Requires: a sequence.
  [[nodiscard]] std::optional<Value> Of(const Value& sequence);

 private:
  static constexpr std::size_t kEntries = 256;
  static constexpr std::size_t kRememberedMin = 16;  // shorter ones are made sooner than found
  static constexpr std::size_t kAppendedMax = 4;

  struct Known {
    Value sequence;
    Value elements;
  };
  // Of the first `size` items.
  [[nodiscard]] Known& PlaceOf(const Value& sequence, std::size_t size);
  [[nodiscard]] std::optional<Value> Grown(const Value& sequence);

  std::vector<Known> known_;  // none before the first is kept
};

}  // namespace kelpie::eval
