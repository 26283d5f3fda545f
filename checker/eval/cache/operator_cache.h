// Evaluates applications of defined operators, and reuses their earlier results.
//
//   const Value value = in.cache().EvalCall(id, node, f);      // evaluated, or found
//
// A result is stored with the depth of calls that it needed. It is not reused where that depth would exceed
// EvalLimits::depth_max, so a hit never hides the error. Without EvalOptions::use_caches nothing is stored.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <vector>

#include "checker/eval/cache/call_memory.h"
#include "checker/eval/cache/filtered_sets.h"
#include "checker/eval/cache/sequence_elements.h"
#include "checker/eval/cache/state_values.h"
#include "checker/eval/context.h"

namespace kelpie::eval {

class OperatorCache {
 public:
  explicit OperatorCache(Interpreter& in);

  // An operator that is called, not inlined: by its arguments, if it reads nothing else.
  Value EvalCall(NodeId id, const Node& node, Value* f);
  // An operator of the state without parameters: by the values of the variables that it reads.
  [[gnu::noinline]] Value EvalOfState(const Node& node, Value* f);
  [[gnu::noinline]] bool ForEachOfState(const Node& node, Value* f, ElementVisitor visit);

  [[nodiscard]] FilteredSets& filters() { return filters_; }
  [[nodiscard]] SequenceElements& sequences() { return sequences_; }
  void NoteDepth(std::size_t depth) { deepest_ = std::max(deepest_, depth); }

 private:
  static constexpr int kSharedBits = 10;  // what falls on one place replaces the other
  // The value of a called operator without parameters in the present state.
  struct SharedValue {
    std::uint64_t generation = 0;
    const program::Unit* unit = nullptr;
    Value value;
  };

  StateValues::Entry* KnownOfState(const Node& node, const StateValues::Reading& reading);

  Interpreter& in_;
  std::size_t deepest_ = 0;  // the greatest call depth since the evaluation of the innermost cached result began
  std::vector<SharedValue> shared_;
  StateValues of_state_;
  CallMemory calls_;
  SequenceElements sequences_;
  FilteredSets filters_;
};

}  // namespace kelpie::eval
