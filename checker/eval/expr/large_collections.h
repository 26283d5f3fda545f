// Operators on two large collections, which follow their changes as loops over the first one (cache/loop_cache.h).
//
//   if (LoopRun::IsFollowed(in, a.size())) both = FollowSetOperation(in, {id, Loop::kOperator}, op, a, b, f);
//
// Two collections that were built apart share no blocks, so to compare them costs their size. Each shares blocks with
// its own earlier value, however, so only the keys at which one of them has changed need to be compared again.
#pragma once

#include <optional>

#include "checker/eval/cache/loop_cache.h"

namespace kelpie::eval {

// As Combine (set_operations.h). Requires: LoopRun::IsFollowed.
[[nodiscard]] std::optional<Value> FollowSetOperation(Interpreter& in, Loop loop, Opcode op, const Value& a,
                                                      const Value& b, Value* f);

// Whether `whole` has each element or entry of `part`. `compare` says the same, and reports errors. Requires: the two
// are sets, or are functions.
[[nodiscard]] bool FollowInclusion(Interpreter& in, NodeId id, const Value& part, const Value& whole, Value* f,
                                   FunctionRef<bool()> compare);

// As Interpreter::EqualValues.
[[nodiscard]] inline bool AreEqual(Interpreter& in, NodeId id, const Value& a, const Value& b, Value* f) {
  if (a.size() < in.options().cached_loop_min || a.kind() != b.kind() || a.size() != b.size()) [[likely]]
    return in.EqualValues(a, b, id);
  return FollowInclusion(in, id, a, b, f, [&] { return in.EqualValues(a, b, id); });
}

}  // namespace kelpie::eval
